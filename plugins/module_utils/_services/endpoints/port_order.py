# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of updates that move a published port between services: the swarm refuses a port that another service still publishes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step, Wait
from ..spec.ports import with_chosen

Ports = Mapping[tuple[int, str], str]
"""The mode of each published port, by number and protocol."""


@dataclass(frozen=True)
class PortRelease(Wait):
    """A wait until the tasks have ended that these `services` (IDs) had before the run."""

    services: tuple[str, ...] = ()


def with_releases(steps: Sequence[Step], before: Mapping[str, Item], after: Mapping[str, Item]) -> list[Step]:
    """Return the steps, with a wait before each service that takes a port of the routing mesh into host mode.

    The swarm frees the port with the step of its old service, but the nodes keep it until its last task has ended.
    """
    holders: dict[tuple[int, str], Item] = {}
    ordered = []
    for step in steps:
        if step.action != "remove":
            taken = [port for port, mode in _ports(after[step.name]).items() if mode == "host" and port in holders]
            if taken:
                ordered.append(_release(step, {holders[port].id: holders[port].name for port in taken}))
        if step.action != "create":
            service = before[step.name]
            holders.update({port: service for port, mode in _ports(service).items() if mode == "ingress"})
        ordered.append(step)
    return ordered


def _release(step: Step, holders: Mapping[str, str]) -> Step:
    until = f"the old tasks of {', '.join(holders.values())} have released the ports that {step.item} needs"
    wait = PortRelease(until, tuple(holders))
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


def _ports(item: Item) -> Ports:
    return {
        (port.published, port.protocol): port.mode
        for port in with_chosen(item.values.get("publish") or (), item.document)
        if port.published
    }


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
