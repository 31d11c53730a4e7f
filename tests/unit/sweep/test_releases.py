# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A good release, a bad release and its rollback, ended at each write to the Engine and repeated."""

from dataclasses import dataclass

import pytest
from fakes.module import Runner
from fakes.releases import CheckedStack, http_server
from fakes.sweep import Served, State, extents, sweep


@dataclass
class Deploy:
    shop: CheckedStack
    requested: Served
    after_failure: Served | None

    def run(self) -> bool:
        return not self.shop.deploy(self.requested.version)["failed"]

    def read(self) -> State:
        running = self.shop.running()
        versions = {running.get(name, "nothing") for name in self.shop.services}
        return State(Served(" and ".join(sorted(versions)), answers=self.shop.answers()), leftovers=self.shop.configs())


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.slow)


@extents
@pytest.mark.parametrize(
    ("on_failure", "order", "canceled", "tag"),
    [
        ("rollback", "stop-first", "", "2"),
        ("rollback", "stop-first", "", "bad"),
        slow("rollback", "start-first", "", "bad"),
        slow("rollback", "stop-first", "", "crash"),
        slow("rollback", "stop-first", "stuck", "2"),
        slow("rollback", "stop-first", "stuck", "bad"),
        slow("rollback_all", "stop-first", "", "2"),
        slow("rollback_all", "stop-first", "", "bad"),
    ],
)
def test_the_repeated_deploy_completes_a_good_release_and_reverts_a_bad_one(tmp_path, complete, on_failure, order, canceled, tag):
    def start(writes):
        shop = CheckedStack(Runner(writes.monkeypatch), server, tmp_path, on_failure)
        shop.web["deploy"]["update_config"] = {"order": order}
        if on_failure == "rollback_all":
            shop.add_api()
        assert not shop.deploy("1")["failed"]
        if canceled:
            shop.cancel(canceled)
        writes.watch_engine(shop.engine)
        return Deploy(shop, Served(tag), None if tag == "2" else Served("1"))

    with http_server() as server:
        assert sweep(start, complete) == []
