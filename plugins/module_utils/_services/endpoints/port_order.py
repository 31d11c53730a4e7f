# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of updates that move a published port between services: the swarm refuses a port that another service still publishes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step, Wait
from ..spec.ports import Port, published_ports
from .engines import SHARES_PORT_RULES, nodes_with

Ports = Mapping[tuple[int, str], str]
"""The mode of each published port, by number and protocol."""


@dataclass(frozen=True)
class PortRelease(Wait):
    """A wait until the tasks have ended that these `services` (IDs) had before the run."""

    services: tuple[str, ...] = ()
    ports: tuple[str, ...] = ()


def with_releases(steps: Sequence[Step], before: Mapping[str, Item], after: Mapping[str, Item], nodes: Sequence[Item]) -> list[Step]:
    """Return the steps, with a wait before each service that cannot share a port of the routing mesh with its last owner.

    The swarm frees the port with the step of that service, but the nodes keep it until its last task has ended.
    """
    shares_rules = bool(nodes_with(SHARES_PORT_RULES, nodes))
    held: dict[tuple[int, str], tuple[Port, Item]] = {}
    ordered = []
    for step in steps:
        holders = {}
        ports = []
        requested = {} if step.action == "remove" else _by_number(after[step.name])
        for number in sorted(requested.keys() & held.keys()):
            old, holder = held[number]
            if requested[number].mode == "host" or (shares_rules and requested[number] != old):
                holders[holder.id] = holder.name
                ports.append(f"{old.published}/{old.protocol}")
        if holders:
            ordered.append(_release(step, holders, ports))
        ordered.append(step)
        if step.action != "create":
            service = before[step.name]
            held.update({number: (port, service) for number, port in _by_number(service).items() if port.mode == "ingress"})
    return ordered


def _release(step: Step, holders: Mapping[str, str], ports: Sequence[str]) -> Step:
    until = f"the old tasks of {', '.join(holders.values())} have released the ports that {step.item} needs"
    wait = PortRelease(until, tuple(holders), tuple(ports))
    return Step("wait", step.item, str(wait), wait, "these ports are closed until its new tasks run")


def order_updates(
    updates: Sequence[Step], before: Mapping[str, Item], after: Mapping[str, Item], stage: int
) -> tuple[list[Step], list[Problem]]:
    """Return the updates in stages, from `stage` on: a service gets a port after the other service has released it.

    If services exchange their ports in a circle, there is no such order, and the result has a problem.
    """
    steps = {step.name: step for step in updates}
    current = {name: _ports(before[name]) for name in steps}
    requested = {name: _ports(after[name]) for name in steps}
    released: dict[tuple[int, str], list[tuple[str, str]]] = {}
    for name, ports in current.items():
        for port, mode in ports.items():
            if requested[name].get(port) != mode:
                released.setdefault(port, []).append((name, mode))
    waiting = {name: _awaited(current[name], requested[name], released) - {name} for name in steps}
    ordered: list[Step] = []
    while waiting:
        ready = {name: steps[name] for name, others in waiting.items() if not others & waiting.keys()}
        if not ready:
            return list(updates), [_circle(waiting)]
        ordered += [replace(step, stage=stage) for step in ready.values()]
        waiting = {name: others for name, others in waiting.items() if name not in ready}
        stage += 1
    return ordered, []


def _by_number(item: Item) -> dict[tuple[int, str], Port]:
    return {(port.published, port.protocol): port for port in published_ports(item)}


def _ports(item: Item) -> Ports:
    return {number: port.mode for number, port in _by_number(item).items()}


def _awaited(current: Ports, requested: Ports, released: Mapping[tuple[int, str], Sequence[tuple[str, str]]]) -> set[str]:
    """Return the services that release a port which a service will publish. `released` has the services and their modes, by port."""
    new = {port: mode for port, mode in requested.items() if current.get(port) != mode}
    return {other for port, mode in new.items() for other, its_mode in released.get(port, ()) if "ingress" in (mode, its_mode)}


def _circle(waiting: Mapping[str, set[str]]) -> Problem:
    """Return the problem for services that wait for each other, without those that only wait for one of them."""
    names = set(waiting)
    while True:
        awaited = {other for name in names for other in waiting[name] & names}
        if awaited == names:
            break
        names = awaited
    return Problem(
        f"services {', '.join(sorted(names))}",
        "they exchange published ports, and Docker refuses a port that another service still publishes",
        "first remove the port from one of these services, and run again. Then set its new port",
    )
