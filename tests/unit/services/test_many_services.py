# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secrets, configs and networks of many services: one update for each service, and no list for each of them."""

from collections import Counter
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.engine import FakeEngine
from fakes.module import Runner

from ..base.core.test_reconcile import furnished

FEW, MANY = 5, 50


def used(count: int, run_module: Runner) -> FakeEngine:
    """A swarm with `count` services that all use one secret, one config and the network back."""
    engine = furnished()
    for kind in ("secrets", "configs"):
        assert run_module(kind, engine, {kind: [{"name": kind, "content": "before"}]})["changed"]
    references: dict[str, Any] = {kind: [{"source": kind}] for kind in ("secrets", "configs")}
    services = [{"name": f"s{number}", "image": "x:1", "networks": [{"name": "back"}], **references} for number in range(count)]
    assert not run_module("services", engine, {"services": services})["failed"]
    return engine


def counted(engine: FakeEngine) -> Counter[str]:
    """The calls from now on: changes, and complete lists by path. Lists with a filter for single objects do not count."""
    calls: Counter[str] = Counter()
    do = engine.do

    def count(call: Call) -> Any:
        if not {"id", "service"} & set(call.query.get("filters") or ()):
            calls[call.path if call.method == "GET" else "changes"] += 1
        return do(call)

    engine.do = count  # type: ignore[method-assign]
    return calls


@pytest.mark.parametrize("kind", ["secrets", "configs"])
def test_new_object_needs_no_list_for_each_service(kind: str, run_module: Runner) -> None:
    lists = []
    for number in (FEW, MANY):
        engine = used(number, run_module)
        calls = counted(engine)
        result = run_module(kind, engine, {kind: [{"name": kind, "content": "after"}]})
        assert (result["failed"], calls.pop("changes")) == (False, number + 1), "the new object, and the update of each service"
        lists.append(dict(calls))
    assert lists[0] == lists[1]
    assert max(lists[0].values()) < FEW


def test_only_the_tasks_of_a_starting_service_are_read_during_the_wait(run_module: Runner) -> None:
    lists = []
    for slow in (20, 50):
        engine = used(FEW, run_module)
        engine.delays.task_start = slow
        calls = counted(engine)
        assert not run_module("services", engine, {"services": [{"name": "slow", "image": "x:1"}]})["failed"]
        lists.append(dict(calls))
    assert lists[0] == lists[1]


def test_network_replacement_needs_a_bounded_number_of_lists(run_module: Runner) -> None:
    """This does not depend on how long the tasks take. While a service moves, only this service and the nodes are read."""
    lists = {}
    for number in (2, 6):
        for slow in (3, 60):
            engine = used(number, run_module)
            engine.delays.task_start = slow
            calls = counted(engine)
            options = {"networks": [{"name": "back", "encrypted": False, "replace": "rolling"}], "wait_timeout": 600}
            assert not run_module("networks", engine, options)["failed"]
            changes, _nodes = calls.pop("changes"), calls.pop("/nodes")
            assert max(calls.values()) <= 2 * changes + FEW, calls
            lists[number, slow] = dict(calls)
    assert lists[2, 3] == lists[2, 60] and lists[6, 3] == lists[6, 60]
