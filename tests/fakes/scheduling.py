# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake Engine whose tasks follow the constraints and the update order, and that notes which tasks run together."""

from dataclasses import dataclass, field

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.placement import meets

from . import documents
from .engine import FakeEngine, Json


@dataclass(frozen=True)
class Start:
    """The start of a task. `sources` has its mounts by target, and `beside` the number of other tasks of its service on its node."""

    hostname: str
    sources: dict[str, str]
    beside: int


@dataclass
class SchedulingEngine(FakeEngine):
    """A new task gets the first suitable node. With `spreads`, it gets the one with the fewest tasks of its service, as in Docker."""

    starts: list[Start] = field(default_factory=list)
    spreads: bool = False

    @classmethod
    def with_three_nodes(cls) -> SchedulingEngine:
        engine = cls(api=(1, 52))
        engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
        join = {"RemoteAddrs": [engine.address], "JoinToken": engine.managed().cluster["JoinTokens"]["Worker"]}
        for number in (2, 3):
            FakeEngine(f"10.0.0.1{number}", f"node{number}", hosts=engine.hosts).do(Call("POST", "/swarm/join", body=join))
        return engine

    def _run_tasks(self, service: Json) -> None:
        swarm = self.managed()
        spec = service["Spec"]
        constraints = (spec["TaskTemplate"].get("Placement") or {}).get("Constraints") or ()
        up = {key: node for key, node in swarm.nodes.items() if node["Status"]["State"] != "down"}
        nodes = {key: node for key, node in up.items() if all(meets(text, read_node(node)) for text in constraints)}
        requested = documents.requested_tasks(service, nodes) if nodes else []
        old = [task for task in swarm.tasks if task["ServiceID"] == service["ID"] and task["DesiredState"] == "running"]
        kept = [task for task in old if task["NodeID"] in nodes and has_template(task, service)][: len(requested)]
        section = "RollbackConfig" if self.done[-1].query.get("rollback") else "UpdateConfig"
        starts_first = (spec.get(section) or {}).get("Order") == "start-first"
        occupied = [task["NodeID"] for task in (old if starts_first else kept)]
        sources = {mount["Target"]: mount.get("Source", "") for mount in spec["TaskTemplate"]["ContainerSpec"].get("Mounts") or ()}
        for slot, global_node in requested[len(kept) :]:
            chosen = min(nodes, key=occupied.count) if self.spreads else next(iter(nodes))
            node = chosen if slot else global_node
            self.starts.append(Start(nodes[node]["Description"]["Hostname"], sources, occupied.count(node)))
            occupied.append(node)
            swarm.begin(service, slot, node)
        for task in old:
            if task not in kept:
                task["DesiredState"] = "shutdown"
                swarm.stopping.append((swarm.now, task))
        swarm.end_tasks()


def has_template(task: Json, service: Json) -> bool:
    """Whether a task differs from its service at most in the placement (swarmkit: IsTaskDirty)."""
    template = service["Spec"]["TaskTemplate"]
    placement = {"Placement": template["Placement"]} if "Placement" in template else {}
    return documents.fits({**task, "Spec": {**task["Spec"], **placement}}, service)
