# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why the old and the new tasks of a service must not run together.

An Engine creates the load balancer of a service, its DNS records and its ports for the first task
that it learns of, and keeps them until the last task has ended (moby libnetwork: addServiceBinding).
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..spec.model import PREDEFINED
from ..spec.names import aliases_of
from ..spec.ports import Port, read_ports
from ..spec.suspended_ports import mesh_ports, restore_ports
from ..spec.tasks import ingress_networks, is_running, of_template
from .engines import KEEPS_OLD_ALIASES, MISCOUNTS_TASKS, NEEDS_FREE_PORT, SHARES_PORT_RULES, nodes_with

PORT_IN_USE = re.compile("address already in use|port is already allocated")


@dataclass(frozen=True)
class Conflict:
    """`reason` is a fact about Docker. With `old_aliases`, these names are all that a rolling update leaves wrong."""

    reason: str
    old_aliases: frozenset[tuple[str, str]] = frozenset()
    """The network and the name of each."""


@dataclass(frozen=True)
class Update:
    """The update of a `service` to `spec`. `networks` has the name of each network by its ID."""

    service: Document
    spec: Document
    tasks: Sequence[Document]
    nodes: Sequence[Item]
    networks: Mapping[str, str]

    @property
    def running(self) -> list[Document]:
        return [task for task in self.tasks if is_running(task)]


def published(spec: Document, mode: str) -> dict[str, Port]:
    """Return the fixed ports of a spec in one mode, by names such as "8080/tcp"."""
    ports = read_ports(dig(restore_ports(spec), ("EndpointSpec", "Ports")) or ())
    return {f"{port.published}/{port.protocol}": port for port in ports if port.published and port.mode == mode}


def reused_ports(service: Document, spec: Document) -> set[str]:
    """Return the ports of a new spec that old tasks of the service can have in the routing mesh."""
    held = published(service["Spec"], "ingress") | published(service.get("PreviousSpec") or {}, "ingress")
    return held.keys() & (published(spec, "host") | published(spec, "ingress"))


def miscounting_nodes(tasks: Sequence[Document], nodes: Sequence[Item]) -> list[Item]:
    """Return the nodes on which these tasks have failed so often at a port that other tasks can lose their network."""
    failures: Counter[tuple[str, str]] = Counter()
    for task in filter(_failed_at_port, tasks):
        failures.update((task["NodeID"], attachment["Network"]["ID"]) for attachment in task.get("NetworksAttachments") or ())
    # the load balancer of the network makes up for one failure
    affected = {node for (node, _network), count in failures.items() if count > 1}
    return [node for node in nodes_with(MISCOUNTS_TASKS, nodes) if node.id in affected]


def _failed_at_port(task: Document) -> bool:
    return bool(PORT_IN_USE.search(task["Status"].get("Err") or ""))


def starts_first(spec: Document) -> bool:
    return bool(dig(spec, ("UpdateConfig", "Order")) == "start-first")


def can_conflict(before: Document, after: Document, networks: Mapping[str, str]) -> bool:
    """Return False if the two specs alone show that there is no conflict."""
    if published(before, "host") or published(after, "host") or _with_new_target(before, after):
        return True
    return _mode(before) != _mode(after) or aliases_of(before, networks) != aliases_of(after, networks)


def find_conflicts(update: Update) -> list[Conflict]:
    """Return what a rolling update would get wrong."""
    return [*_port_conflicts(update), *_name_conflicts(update)]


def blocking_tasks(service: Document, tasks: Sequence[Document]) -> list[Document]:
    """Return the old tasks for which the routing mesh keeps a port that the service now has in host mode."""
    spec = service["Spec"]
    ports = published(spec, "host").keys()
    if not ports:
        return []
    old = [task for task in tasks if is_running(task) and ingress_networks(task)]
    if mesh_ports(spec.get("EndpointSpec")):
        old = [task for task in old if not of_template(service, [task])]
    # a retry and Docker's own rollback overwrite the previous spec
    has_failed = any(map(_failed_at_port, of_template(service, tasks)))
    if has_failed or ports & published(service.get("PreviousSpec") or {}, "ingress"):
        return old
    return []


def _port_conflicts(update: Update) -> Iterator[Conflict]:
    before = update.service["Spec"]
    held = published({"EndpointSpec": update.service.get("Endpoint")}, "ingress") | published(before, "ingress")
    if blocking_tasks(update.service, update.tasks):
        held |= published(before, "host")
    to_host = held.keys() & published(update.spec, "host")
    # after a failed update to the routing mesh, only the tasks in host mode can be left
    if to_host and (not update.running or any(map(ingress_networks, update.running))):
        yield Conflict(f"the routing mesh keeps port {_listed(to_host)} on all nodes until the last old task has ended")
    to_mesh = published(before, "host").keys() & published(update.spec, "ingress")
    if to_mesh and starts_first(update.spec) and nodes_with(NEEDS_FREE_PORT, update.nodes):
        yield Conflict(f"with start-first, the routing mesh does not get port {_listed(to_mesh)} from an old task")
    redirected = _with_new_target(before, update.spec)
    if redirected and nodes_with(SHARES_PORT_RULES, update.nodes):
        yield Conflict(f"port {_listed(redirected)} gets a new target_port, and Docker would leave it closed after a rolling update")


def _with_new_target(before: Document, after: Document) -> list[str]:
    old = published(before, "ingress")
    return [name for name, port in published(after, "ingress").items() if old.get(name, port) != port]


def _name_conflicts(update: Update) -> Iterator[Conflict]:
    before = update.service["Spec"]
    old = aliases_of(before, update.networks)
    new = aliases_of(update.spec, update.networks)
    common = (old.keys() & new.keys()) - PREDEFINED
    if not common:
        return
    if _mode(before) != _mode(update.spec):
        yield Conflict("Docker's DNS does not follow a new endpoint_mode while an old task runs")
        return
    if _mode(before) == "dnsrr" or not nodes_with(KEEPS_OLD_ALIASES, update.nodes):
        return
    old_aliases = {(network, alias) for network in common for alias in old[network]}
    new_aliases = {(network, alias) for network in common for alias in new[network]}
    reason = "before Engine 29.5, Docker's DNS does not follow a change of aliases while an old task runs"
    if new_aliases - old_aliases:
        yield Conflict(reason)
    elif old_aliases - new_aliases:
        yield Conflict(reason, frozenset(old_aliases - new_aliases))


def _mode(spec: Document) -> str:
    return str(dig(spec, ("EndpointSpec", "Mode")) or "vip")


def _listed(ports: Collection[str]) -> str:
    return " ".join(sorted(ports))
