# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service starts when `replicas: 0` is deleted. One that another client has stopped stays stopped."""

import pytest
from fakes.releases import CheckedStack, http_server

from .test_whole_entries import WEB, Swarm

STOPPED = {**WEB, "replicas": 0}
WAYS = {
    "inventory": Swarm.site,
    "role": Swarm.play,
    "module": lambda swarm, entry: swarm.run("services", swarm.engine, {"services": [{**entry, "exact": True}]}),
}


@pytest.fixture
def swarm(run_module):
    return Swarm(run_module)


@pytest.fixture
def shop(run_module, tmp_path):
    with http_server() as server:
        yield CheckedStack(run_module, server, tmp_path)


def scale(swarm, replicas):
    swarm.task({"name": "web", "replicas": replicas})


@pytest.mark.parametrize("way", WAYS.values(), ids=WAYS)
@pytest.mark.parametrize("earlier", [[], [WEB], [{**WEB, "replicas": 3}]], ids=["new", "one replica", "three replicas"])
def test_a_service_starts_when_its_line_is_deleted(swarm, way, earlier):
    for entry in (*earlier, STOPPED, WEB):
        result = way(swarm, entry)
        assert (result["failed"], result["changed"]) == (False, True), result.get("msg")
        assert not way(swarm, entry)["changed"]
    assert swarm.options()["replicas"] == 1


@pytest.mark.parametrize("earlier", [[], [STOPPED]], ids=["never stopped", "started again"])
@pytest.mark.parametrize("replicas", [0, 3])
def test_the_number_of_another_client_stays(swarm, earlier, replicas):
    for entry in (*earlier, WEB):
        swarm.converge(entry)
    scale(swarm, replicas)
    swarm.converge({**WEB, "image": "shop:2"})
    assert swarm.options()["replicas"] == replicas


def test_the_line_counts_also_if_the_service_was_already_stopped(swarm):
    swarm.converge(WEB)
    scale(swarm, 0)
    stopped = swarm.document()

    swarm.converge(STOPPED)
    assert swarm.document() == stopped

    swarm.converge(WEB)
    assert swarm.options()["replicas"] == 1


def test_a_stop_ends_also_if_another_client_has_started_the_service(swarm):
    swarm.converge(STOPPED)
    scale(swarm, 3)
    swarm.converge(WEB)
    assert swarm.options()["replicas"] == 3

    scale(swarm, 0)
    assert not swarm.site(WEB)["changed"]


def test_the_record_goes_with_its_service(swarm):
    swarm.converge(STOPPED)
    swarm.converge({"name": "web", "state": "absent"})
    assert swarm.engine.get("/configs") == []


@pytest.mark.parametrize("failed", [[], ["crash"], ["bad"]], ids=["at once", "after a crash", "after a failed check"])
def test_a_compose_service_starts_when_its_line_is_deleted(shop, failed):
    assert not shop.deploy("1")["failed"]
    shop.web["deploy"]["replicas"] = 0
    assert not shop.deploy("1")["failed"] and not shop.deploy("2")["failed"]
    del shop.web["deploy"]["replicas"]
    for tag in failed:
        assert shop.deploy(tag)["failed"]

    assert not shop.deploy("3")["failed"]

    assert (shop.replicas(), shop.running()) == (1, {"web": "3"}) and not shop.deploy("3")["changed"]
