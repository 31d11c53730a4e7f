# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""On which nodes a published port leads to which service."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from ...module_utils._services.spec.ports import merge_ports, parse_ports, show_ports
from .._members.placement import service_may_run

type Shown = Mapping[str, Any]


@dataclass(frozen=True)
class Swarm:
    """The nodes, the services and the running tasks, as `cluster_info` lists them."""

    nodes: Sequence[Shown]
    services: Sequence[Shown]
    tasks: Sequence[Shown]

    @cached_property
    def by_name(self) -> dict[str, Shown]:
        return {service["name"]: service for service in self.services}

    @cached_property
    def _places(self) -> set[tuple[str, str]]:
        return {(task["service"], task["node_id"]) for task in self.tasks}

    @cached_property
    def _nodes(self) -> dict[str, Shown]:
        return {node["id"]: node for node in self.nodes}

    @cached_property
    def _modes(self) -> dict[int, dict[str, str]]:
        modes: dict[int, dict[str, str]] = {}
        for service in self.services:
            for port in service["ports"]:
                if port["protocol"] == "tcp":
                    modes.setdefault(port.get("published_port", 0), {})[service["name"]] = port["mode"]
        return modes

    def publishers(self, port: int) -> Mapping[str, str]:
        """Return the services that publish a TCP port, each with its mode."""
        return self._modes.get(port, {})

    def can_run(self, service: str, node_id: str) -> bool:
        """Return whether no constraint is known to keep a service from a node."""
        return node_id in self._nodes and service_may_run(self.by_name[service], self._nodes[node_id])

    def answering(self, node_id: str, port: int) -> list[str]:
        """Return the service that has a port of a node now, if there is one."""
        return [name for name, mode in self.publishers(port).items() if mode == "ingress" or (name, node_id) in self._places]

    def possible(self, node_id: str, port: int) -> list[str]:
        """Return the service that has a port of a node now, or else those whose next task can take it."""
        return self.answering(node_id, port) or [name for name in self.publishers(port) if self.can_run(name, node_id)]

    def has_rival(self, service: str, node_id: str, port: int) -> bool:
        """Return whether a port of a node can lead to another service. Docker gives no other one a port that the service has."""
        if service in self.answering(node_id, port):
            return False
        return any(name != service for name in self.possible(node_id, port))

    def is_complete(self, service: str) -> bool:
        """Return whether all tasks of a service run. A task that still starts can have its port already."""
        found = self.by_name[service]
        return bool(found.get("running", 0) == found.get("desired", 0))

    def after(self, entries: Sequence[Shown]) -> Swarm:
        """Return the swarm after a deploy of these entries. An option that an entry lacks stays."""
        services = dict(self.by_name)
        for entry in entries:
            name = entry["name"]
            if entry.get("state") == "absent":
                services.pop(name, None)
                continue
            given = {option: entry[option] for option in ("labels", "placement") if entry.get(option) is not None}
            if entry.get("publish") is not None:
                # a port that Docker has chosen stays
                current = parse_ports(services.get(name, {}).get("ports", ()))
                given["ports"] = show_ports(merge_ports(parse_ports(entry["publish"]), current))
            services[name] = {"name": name, "ports": [], **services.get(name, {}), **given}
        later = replace(self, services=list(services.values()))
        staying = [task for task in self.tasks if task["service"] in services and later.can_run(task["service"], task["node_id"])]
        return replace(later, tasks=staying)
