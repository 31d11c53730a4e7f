# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake Engine that notes when a task starts beside one with other publishing modes, which real Engines get wrong."""

from dataclasses import dataclass, field

from .engine import FakeEngine, Json


@dataclass
class EndpointEngine(FakeEngine):
    """`faults` has what a real swarm would show."""

    faults: set[str] = field(default_factory=set)
    modes: dict[str, str] = field(default_factory=dict)
    """The endpoint mode of each task."""

    def on_placed(self, task: Json, service: Json, beside: int) -> None:
        self.modes[task["ID"]] = service["Spec"]["EndpointSpec"]["Mode"]
        for old in self.managed().tasks:
            if old["Status"]["State"] == "running":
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
