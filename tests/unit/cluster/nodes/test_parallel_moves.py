# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves that run at the same time do not let a node join two networks at once."""

import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import waiting
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_move as applying
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.move import Move, is_moving

NAMES = ("web", "shop")


class Swarm:
    """A new task is `preparing` for some looks, and runs only when both moves have begun. So the moves must overlap."""

    def __init__(self, preparing: int) -> None:
        self.specs = {
            name: {"Name": name, "Labels": {}, "TaskTemplate": {}, "UpdateConfig": {}, "Mode": {"Replicated": {}}} for name in NAMES
        }
        self.looks: dict[str, int] = {}
        self.preparing = preparing
        self.preparing_at_begin: list[int] = []

    def get(self, path: str, query: Any = None) -> Any:
        if path != "/tasks":
            name = path.removeprefix("/services/")
            return {"ID": name, "Version": {"Index": 1}, "Spec": self.specs[name]}
        (name,) = query["filters"]["service"]
        if name not in self.looks:
            return [task("old", "running")]
        self.looks[name] += 1
        if len(self.looks) == len(NAMES):
            return [task("new", "running")]
        return [task("old", "running"), task("new", "preparing" if self.looks[name] <= self.preparing else "starting")]

    def do(self, call: Any) -> None:
        name = call.body["Name"]
        self.specs[name] = call.body
        if is_moving(call.body):
            self.preparing_at_begin.append(sum(looks <= self.preparing for looks in self.looks.values()))
            self.looks[name] = 0


def task(age: str, state: str) -> dict[str, Any]:
    return {"ID": age, "Slot": 1, "Spec": {}, "NodeID": f"{age} node", "DesiredState": "running", "Status": {"State": state}}


@pytest.mark.parametrize(("preparing", "seconds", "at_begin"), [(5, 60, [0, 0]), (10**9, 0.1, [0, 1])], ids=["networks", "slow pull"])
def test_a_move_begins_when_the_tasks_of_the_last_one_have_their_networks(
    monkeypatch: pytest.MonkeyPatch, preparing: int, seconds: float, at_begin: list[int]
) -> None:
    monkeypatch.setattr(waiting, "time", SimpleNamespace(sleep=lambda _seconds: time.sleep(0.01)))
    monkeypatch.setattr(applying, "JOIN_SECONDS", seconds)
    swarm = Swarm(preparing)
    with ThreadPoolExecutor(len(NAMES)) as pool:
        list(pool.map(lambda name: applying.apply_move(swarm, Move(name, ("old node",), 1), 120), NAMES))
    assert swarm.preparing_at_begin == at_begin
    assert not any(map(is_moving, swarm.specs.values()))
