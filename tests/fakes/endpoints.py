# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake Engine that notes when a task starts beside one with other publishing modes, which real Engines get wrong."""

from dataclasses import dataclass, field

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.placement import meets

from .engine import FakeEngine, Json


@dataclass
class EndpointEngine(FakeEngine):
    """`faults` has what a real swarm would show."""

    faults: set[str] = field(default_factory=set)
    modes: dict[str, str] = field(default_factory=dict)
    """The endpoint mode of each task."""

    def _run_tasks(self, service: Json) -> None:
        swarm = self.managed()
        spec = service["Spec"]
        constraints = (spec["TaskTemplate"].get("Placement") or {}).get("Constraints") or ()
        if not all(meets(text, read_node(self.node)) for text in constraints):
            service = {**service, "Spec": {**spec, "Mode": {"Replicated": {"Replicas": 0}}}}
        running = [task for task in swarm.tasks if task["Status"]["State"] == "running"]
        super()._run_tasks(service)
        for task in swarm.tasks:
            if task["ID"] not in self.modes:
                self.modes[task["ID"]] = spec["EndpointSpec"]["Mode"]
                for old in running:
                    self._compare(task, old)

    def _compare(self, new: Json, old: Json) -> None:
        if _ports(new, "host") & _ports(old, "ingress"):
            self.faults.add("address already in use")
        if new["ServiceID"] == old["ServiceID"] and self._names(new) != self._names(old):
            self.faults.add("wrong DNS records")

    def _names(self, task: Json) -> list[object]:
        return [(self.modes[task["ID"]], network.get("Aliases")) for network in task["Spec"].get("Networks") or ()]


def _ports(task: Json, mode: str) -> set[int]:
    return {port["PublishedPort"] for port in task["Endpoint"] if port["PublishMode"] == mode and port.get("PublishedPort")}
