# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A hundred networks and a hundred services in one run each. The next run needs as many calls as for five."""

from typing import Any

import pytest
from fakes.module import Runner

from .subjects import IMAGE, Subject

FEW, MANY = 5, 100
CALLS_OF_A_READ = 6
"""This host, services, networks, nodes and tasks, and one in reserve."""


def networks(count: int) -> list[dict[str, Any]]:
    return [
        {"name": f"contract-{number:03}", "subnets": [{"subnet": f"10.80.{number}.0/24"}], "attachable": True} for number in range(count)
    ]


def services(count: int, replicas: int) -> list[dict[str, Any]]:
    return [
        {"name": f"bulk-{number:03}", "image": IMAGE, "replicas": replicas, "labels": {"number": str(number)}} for number in range(count)
    ]


@pytest.fixture
def swarm(subject: Subject) -> Subject:
    """A new swarm for each test, since they count its objects."""
    subject.reset()
    subject.init()
    return subject


def steps_of_run(swarm: Subject, run_module: Runner, module: str, entries: list[dict[str, Any]], **options: Any) -> list[Any]:
    """Run a module that must succeed, and return its steps."""
    result = run_module(module, swarm.engine, {module: entries, "wait_timeout": 400, **options})
    assert not result["failed"], result["msg"]
    assert result["changed"] == bool(result["steps"])
    return result["steps"]


def calls_of_unchanged_run(swarm: Subject, run_module: Runner, module: str, entries: list[dict[str, Any]]) -> int:
    before = swarm.engine.calls
    assert steps_of_run(swarm, run_module, module, entries) == []
    return swarm.engine.calls - before


def test_one_run_creates_all_networks_and_the_calls_of_the_next_do_not_grow(swarm: Subject, run_module: Runner) -> None:
    calls = {}
    for count, missing in ((FEW, FEW), (MANY, MANY - FEW)):
        requested = networks(count)
        assert len(steps_of_run(swarm, run_module, "networks", requested)) == missing
        calls[count] = calls_of_unchanged_run(swarm, run_module, "networks", requested)
        pools = {network["Name"]: network["IPAM"]["Config"] for network in swarm.get("/networks")}
        for network in requested:
            assert pools[network["name"]][0]["Subnet"] == network["subnets"][0]["subnet"]
    assert calls[FEW] == calls[MANY] <= CALLS_OF_A_READ


def test_exclusive_removes_networks_that_are_not_in_the_list(swarm: Subject, run_module: Runner) -> None:
    steps_of_run(swarm, run_module, "networks", networks(MANY))
    assert len(steps_of_run(swarm, run_module, "networks", networks(1), exclusive=True)) == MANY - 1
    swarm.until(swarm.names, lambda names: [name for name in names if name.startswith("contract-")] == ["contract-000"])


def test_one_run_creates_all_services_and_the_calls_of_the_next_do_not_grow(swarm: Subject, run_module: Runner) -> None:
    """The lab cannot run a hundred containers. There, the services have no tasks, and the wait needs the same calls."""
    replicas = 0 if swarm.pause else 1
    calls = {}
    for count in (FEW, MANY):
        requested = services(count, replicas)
        before = swarm.engine.calls
        assert len(steps_of_run(swarm, run_module, "services", requested)) == count
        reads = swarm.engine.calls - before - count
        assert reads <= 6 * CALLS_OF_A_READ, "a read before the changes and some after them, each with a few lists"
        calls[count] = calls_of_unchanged_run(swarm, run_module, "services", requested)
        changed = [{**service, "labels": {"number": "none"}} for service in requested]
        assert len(steps_of_run(swarm, run_module, "services", changed)) == count
    assert calls[FEW] == calls[MANY] <= CALLS_OF_A_READ


def test_exclusive_removes_services_that_are_not_in_the_list(swarm: Subject, run_module: Runner) -> None:
    steps_of_run(swarm, run_module, "services", services(MANY, 0))
    steps = steps_of_run(swarm, run_module, "services", services(1, 0), exclusive=True)
    assert [step["action"] for step in steps].count("remove") == MANY - 1
    assert [service["Spec"]["Name"] for service in swarm.get("/services")] == ["bulk-000"]
