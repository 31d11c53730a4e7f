# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warns about the limits of the routing mesh when a plan opens a port. No order of steps avoids them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from ..._base.core.item import Item
from ..._base.core.table import dig
from ..._base.core.wording import list_names
from ..http_checks.model import Check
from ..spec.ports import Port, published_ports, ranges
from .engines import CLOSES_OTHER_PORTS, DROPS_DATAGRAMS, HAS_INGRESS_CHAIN, nodes_with


def mesh_warnings(before: Sequence[Item], after: Sequence[Item], nodes: Sequence[Item], checks: Iterable[Check]) -> Iterator[str]:
    """Yield the warnings for the services `after` a plan. `checks` show on which ports services listen."""
    old = _mesh(before)
    requested = _mesh(after)
    new = requested.keys() - old.keys()
    if not new:
        return
    others = {requested[port] for port in requested.keys() - new} - {requested[port] for port in new}
    if others and nodes_with(CLOSES_OTHER_PORTS, nodes):
        yield (
            f"{_named(new)}: while this Engine opens a port of the routing mesh, a few new connections to "
            f"{list_names(sorted(others))} can time out. docs/deploy/updates.md has a rule that prevents this."
        )
    udp = [port for port in new if port.protocol == "udp"]
    if udp and nodes_with(DROPS_DATAGRAMS, nodes):
        yield (
            f"{_named(udp)}: before Engine 28, the routing mesh drops UDP datagrams for a moment whenever a node gets a network. "
            "If the clients do not send them again, upgrade Docker."
        )
    with_chain = nodes_with(HAS_INGRESS_CHAIN, nodes)
    if any(":" in (dig(node.document, ("Status", "Addr")) or "") for node in with_chain):
        yield f"{_named(new)}: before Engine 29.8, the routing mesh does not serve IPv6 clients. For these, use `mode: host`."
    if with_chain:
        yield from _opened_to_containers(new, after, checks)


def _opened_to_containers(new: Iterable[Port], services: Sequence[Item], checks: Iterable[Check]) -> Iterator[str]:
    private = {service.name for service in services if not service.values["publish"]}
    numbers = {port.published for port in new if port.protocol == "tcp"}
    for number, name in sorted({(check.port, check.service) for check in checks if check.service in private and check.port in numbers}):
        yield (
            f"port {number}: the routing mesh opens this number between all containers of a node, and service {name} listens on it. "
            "To keep that service private to its networks, publish another port."
        )


def _mesh(services: Sequence[Item]) -> dict[Port, str]:
    return {port: service.name for service in services for port in published_ports(service) if port.mode == "ingress"}


def _named(ports: Iterable[Port]) -> str:
    numbers = {port.published for port in ports}
    noun = "ports" if len(numbers) > 1 else "port"
    return f"{noun} {', '.join(ranges(numbers).split())}"
