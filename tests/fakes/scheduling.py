# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake Engine that notes where each task starts, and beside how many others."""

from dataclasses import dataclass, field

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from . import versions
from .engine import FakeEngine, Json


@dataclass(frozen=True)
class Start:
    """The start of a task. `sources` has its mounts by target, and `beside` the number of other tasks of its service on its node."""

    hostname: str
    sources: dict[str, str]
    beside: int


@dataclass
class SchedulingEngine(FakeEngine):
    """A new task gets the first suitable node unless a test sets `spreads`, so a task that nothing holds leaves its data."""

    starts: list[Start] = field(default_factory=list)
    spreads: bool = False
    prefers_last_node: bool = False
    forgets_earlier_jobs: bool = False

    @classmethod
    def with_three_nodes(cls, version: str = versions.NEWEST) -> SchedulingEngine:
        engine = cls(version=version)
        engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
        for number in (2, 3):
            engine.add_worker(f"10.0.0.1{number}", f"node{number}")
        return engine

    def on_placed(self, task: Json, service: Json, beside: int) -> None:
        sources = {mount["Target"]: mount.get("Source", "") for mount in task["Spec"]["ContainerSpec"].get("Mounts") or ()}
        self.starts.append(Start(self.managed().nodes[task["NodeID"]]["Description"]["Hostname"], sources, beside))
