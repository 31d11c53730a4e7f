# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates and cutovers of a database without a pin, ended at each write to the Engine and repeated."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

import pytest
from fakes.loose_database import BAD, FIRST, LooseDatabase, served
from fakes.module import Runner
from fakes.sweep import Served, State, extents, sweep

from .test_releases import slow

GOOD = "postgres:17.1"


@dataclass
class Deploy:
    run: Callable[[], bool]
    read: Callable[[], State]
    requested: Served
    after_failure: Served | None


@extents
@pytest.mark.parametrize(
    ("image", "endpoint_mode", "pinned", "last_update"),
    [
        (GOOD, "dnsrr", None, "completed"),
        slow(GOOD, "dnsrr", True, "paused"),
        slow(GOOD, "vip", None, "paused"),
        slow(BAD, "dnsrr", None, "completed"),
        slow(BAD, "dnsrr", True, "completed"),
        slow(BAD, "vip", None, "paused"),
    ],
)
def test_the_database_stays_on_its_node(complete, image, endpoint_mode, pinned, last_update):
    def start(writes):
        database = LooseDatabase(Runner(writes.monkeypatch))
        (service,) = database.engine.managed().services.values()
        service["UpdateStatus"] = {"State": last_update}
        writes.watch_engine(database.engine)
        deploy = partial(database.deploy, image, endpoint_mode, pinned=pinned)
        return Deploy(deploy, database.read, served(image, endpoint_mode), served(FIRST, "vip") if image == BAD else None)

    assert sweep(start, complete) == []
