# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A hundred networks and a hundred services in one run each. The next run needs as many calls as for five."""

from __future__ import annotations

import time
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


@pytest.fixture(scope="module")
def calls() -> dict[int, int]:
    """The number of calls of an unchanged run, by the number of networks."""
    return {}


@pytest.mark.parametrize("count", [FEW, MANY])
def test_one_run_creates_all_networks_and_the_next_changes_nothing(
    count: int, swarm: Subject, run_module: Runner, calls: dict[int, int]
) -> None:
    requested = {"networks": networks(count), "wait_timeout": 400}
    first = run_module("networks", swarm.engine, requested)
    assert (first["failed"], len(first["steps"])) == (False, count if count == FEW else MANY - FEW), first.get("msg")
    before = swarm.engine.calls
    again = run_module("networks", swarm.engine, requested)
    calls[count] = swarm.engine.calls - before
    assert (again["failed"], again["changed"], again["steps"]) == (False, False, [])
    allocated = {each["Name"]: each["IPAM"]["Config"] for each in swarm.get("/networks") if each["Name"].startswith("contract-")}
    assert [allocated[each["name"]][0]["Subnet"] for each in networks(count)] == [f"10.80.{number}.0/24" for number in range(count)]


def test_number_of_calls_does_not_grow_with_the_networks(calls: dict[int, int], capsys: pytest.CaptureFixture[str]) -> None:
    with capsys.disabled():
        print(f" calls of a converged run: {calls}")
    assert set(calls) == {FEW, MANY}
    assert calls[FEW] == calls[MANY] <= 6


def test_exclusive_removes_networks_that_are_not_in_the_list(swarm: Subject, run_module: Runner) -> None:
    result = run_module("networks", swarm.engine, {"networks": networks(1), "exclusive": True, "wait_timeout": 400})
    assert (result["failed"], len(result["steps"])) == (False, MANY - 1), result.get("msg")
    swarm.until(swarm.names, lambda names: [name for name in names if name.startswith("contract-")] == ["contract-000"])


def services(count: int, replicas: int) -> list[dict[str, Any]]:
    return [
        {"name": f"bulk-{number:03}", "image": IMAGE, "replicas": replicas, "labels": {"number": str(number)}} for number in range(count)
    ]


@pytest.fixture(scope="module")
def service_calls() -> dict[int, int]:
    """The number of calls of an unchanged run, by the number of services."""
    return {}


@pytest.mark.parametrize("count", [FEW, MANY])
def test_one_run_creates_all_services_and_the_next_changes_nothing(
    count: int, swarm: Subject, run_module: Runner, service_calls: dict[int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    """The lab cannot run a hundred containers. There, the services have no tasks, and the wait needs the same calls."""
    requested = {"services": services(count, 0 if swarm.pause else 1), "wait_timeout": 400}
    before, began = swarm.engine.calls, time.monotonic()
    first = run_module("services", swarm.engine, requested)
    seconds, used = time.monotonic() - began, swarm.engine.calls - before
    assert (first["failed"], len(first["steps"])) == (False, count), first.get("msg")
    assert used - count <= 6 * CALLS_OF_A_READ, "a read before the changes and some after them, each with a few lists"
    before = swarm.engine.calls
    again = run_module("services", swarm.engine, requested)
    service_calls[count] = swarm.engine.calls - before
    assert (again["failed"], again["changed"], again["steps"]) == (False, False, [])
    changed = [{**each, "labels": {"number": "none"}} for each in requested["services"]]
    began = time.monotonic()
    result = run_module("services", swarm.engine, {**requested, "services": changed})
    assert (result["failed"], len(result["steps"])) == (False, count), result.get("msg")
    with capsys.disabled():
        print(f" {count} created in {seconds:.1f} s, {count} changed in {time.monotonic() - began:.1f} s", end="")


def test_number_of_calls_does_not_grow_with_the_services(service_calls: dict[int, int], capsys: pytest.CaptureFixture[str]) -> None:
    with capsys.disabled():
        print(f" calls of a converged run: {service_calls}")
    assert set(service_calls) == {FEW, MANY}
    assert service_calls[FEW] == service_calls[MANY] <= CALLS_OF_A_READ


def test_exclusive_removes_services_that_are_not_in_the_list(swarm: Subject, run_module: Runner) -> None:
    result = run_module("services", swarm.engine, {"services": services(1, 0), "exclusive": True, "wait_timeout": 400})
    assert (result["failed"], len([step for step in result["steps"] if step["action"] == "remove"])) == (False, MANY - 1), result.get("msg")
    assert [each["Spec"]["Name"] for each in swarm.get("/services")] == ["bulk-000"]
