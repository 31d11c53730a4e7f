# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What it costs to open a port of the routing mesh. No order of steps avoids that, so it is the impact of the step."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item, grouped
from ..._base.core.plan import Plan, Step
from ..._base.core.table import dig
from ..._base.core.wording import list_names
from ..http_checks.model import Check
from ..spec.ports import Port, published_ports
from .engines import CLOSES_OTHER_PORTS, DROPS_DATAGRAMS, HAS_INGRESS_CHAIN, nodes_with


def with_impacts(step: Step, impacts: Iterable[str]) -> Step:
    return replace(step, impact="; ".join(filter(None, [step.impact, *impacts])))


def with_mesh_impacts(plan: Plan[Any], checks: Collection[Check]) -> Plan[Any]:
    """Return a plan of services with the limits of its new ports. `checks` show on which ports services listen."""
    old, requested = _mesh(plan.before.items), _mesh(plan.after.items)
    new: dict[str, list[Port]] = {}
    for port in requested.keys() - old.keys():
        new.setdefault(requested[port], []).append(port)
    others = sorted(set(requested.values()).difference(new))
    private = {service.name for service in plan.after.items if not service.values["publish"]}
    listening = grouped((check.port, check.service) for check in checks if check.service in private)
    steps = []
    for step in plan.steps:
        # an update without an impact starts no task
        opens = step.name in new and (step.action == "create" or (step.action == "update" and step.impact))
        steps.append(with_impacts(step, _limits(new[step.name], others, plan.after, listening)) if opens else step)
    return replace(plan, steps=tuple(steps))


def _limits(new: Sequence[Port], others: Sequence[str], after: Any, listening: Mapping[int, Sequence[str]]) -> Iterator[str]:
    if others and nodes_with(CLOSES_OTHER_PORTS, after.nodes):
        yield f"a few new connections to {list_names(others)} can time out while the port opens"
    if any(port.protocol == "udp" for port in new) and nodes_with(DROPS_DATAGRAMS, after.nodes):
        yield "before Engine 28, the routing mesh drops UDP datagrams for a moment whenever a node gets a network"
    with_chain = nodes_with(HAS_INGRESS_CHAIN, after.nodes)
    if any(":" in (dig(node.document, ("Status", "Addr")) or "") for node in with_chain):
        yield "before Engine 29.8, IPv6 clients need `mode: host`"
    if with_chain:
        yield from _opened_to_containers(new, listening)


def _opened_to_containers(new: Iterable[Port], listening: Mapping[int, Sequence[str]]) -> Iterator[str]:
    """`listening` has the services without a published port, by the port of their check."""
    numbers = {port.published for port in new if port.protocol == "tcp"}
    for number in sorted(numbers):
        for name in sorted(set(listening.get(number, ()))):
            yield f"opens port {number} between all containers of a node, and service {name} listens on it"


def _mesh(services: Sequence[Item]) -> dict[Port, str]:
    return {port: service.name for service in services for port in published_ports(service) if port.mode == "ingress"}
