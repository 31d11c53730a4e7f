# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of the steps that recreate a network while services use it.

The services move to a parallel network, and then back to the new network with the old name. The module stores nothing between two runs: it
reads the stage from the state of the swarm, so that a run continues where another one was interrupted.

A container resolves a name on its networks in a fixed order: non-internal networks first, then by the name of the network. It uses the
first answer. A virtual IP is in the answers of a network until the last task of its service has left this network. But a task that is
stopping gets no new connections. So a service can leave a network only if no client would still use its address there:

- On the way to the parallel network: this network is the first one by name, and all services join it before the first one leaves the old
  one. Engine 29 publishes an alias a moment before its load balancer works. So a service that joins gets the old addresses of the services
  with aliases that join after it in its hosts file, and leaves before them.
- On the way back: when a service joins the new network, its hosts file gets the addresses of the services that have joined before it. The
  services leave the parallel network in the same order. So a client that could still resolve a name there has the new address already.
- All four passes have the same order. So a client that resolves a name only when it starts never has an address that disappears before the
  client is replaced.

A full network has no address for a task that joins the parallel one. There, each service switches networks in one update, and reaches the
others again when they have switched, too. The way back is the same.

Standalone containers move, too. They leave a network only when all services and containers are on the other one. They join the new network
before the services, whose tasks could take their fixed addresses.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

OLD, MISSING, NEW = "old", "missing", "new"
CREATE_PARALLEL, JOIN, LEAVE, REMOVE, CREATE = "create parallel", "join", "leave", "remove", "create"
RESTORE_SETTINGS, REMOVE_PARALLEL = "restore settings", "remove parallel"
CONNECT, DISCONNECT = "connect", "disconnect"
SWITCH = "switch"


@dataclass(frozen=True)
class ServiceNetworks:
    """The networks of one service: whether it is on the old or new network (`on_network`), and on the parallel one (`on_parallel`).

    `known` are the services whose addresses on that network are in its hosts file. If its own update settings are not `suitable` for the
    move, they are saved until the end (`settings_saved`). `vip` is false if its name resolves to the addresses of its tasks (dnsrr).
    """

    name: str
    on_network: bool
    on_parallel: bool = False
    known: frozenset[str] = field(default_factory=frozenset)
    settings_saved: bool = False
    suitable: bool = True
    vip: bool = True
    has_aliases: bool = False


@dataclass(frozen=True)
class Stage:
    """The progress of a replacement: the network (old, missing or new), whether the parallel one exists, and the services in order.

    `on_network` and `on_parallel` have the IDs of the standalone containers on the two networks.
    """

    network: str
    parallel: bool
    services: tuple[ServiceNetworks, ...] = ()
    on_network: frozenset[str] = frozenset()
    on_parallel: frozenset[str] = frozenset()
    is_direct: bool = False
    """Whether the services leave the old network in the update in which they join the parallel one."""


@dataclass(frozen=True)
class Action:
    """One action, with the name of the service that it changes."""

    kind: str
    service: str = ""


def next_action(stage: Stage) -> Action | None:
    """Return the next action, or None if the replacement is complete."""
    if stage.network == OLD:
        return _move_away(stage)
    if stage.network == MISSING:
        return Action(CREATE)
    return _move_back(stage)


def _move_away(stage: Stage) -> Action:
    remaining = [service for service in stage.services if service.on_network]
    if not remaining and not stage.on_network:
        return Action(REMOVE)
    if not stage.parallel:
        return Action(CREATE_PARALLEL)
    if stage.is_direct and remaining:
        return Action(CONNECT) if stage.on_network - stage.on_parallel else Action(SWITCH, remaining[0].name)
    joining = [service for service in remaining if not service.on_parallel]
    if joining:
        return Action(JOIN, joining[0].name)
    if stage.on_network:
        return Action(CONNECT if stage.on_network - stage.on_parallel else DISCONNECT)
    unknown = [service for service in remaining if not any(service.name in other.known for other in remaining)]
    return Action(LEAVE, (unknown or remaining)[0].name)


def _move_back(stage: Stage) -> Action | None:
    remaining = [service for service in stage.services if service.on_parallel]
    joining = [service for service in remaining if not service.on_network]
    if stage.on_parallel - stage.on_network:
        return Action(CONNECT)
    if joining:
        return Action(JOIN, joining[0].name)
    if stage.on_parallel:
        return Action(DISCONNECT)
    if remaining:
        return Action(LEAVE, _first_to_leave(remaining).name)
    changed = [service for service in stage.services if service.settings_saved]
    if changed:
        return Action(RESTORE_SETTINGS, changed[0].name)
    return Action(REMOVE_PARALLEL) if stage.parallel else None


def _first_to_leave(remaining: list[ServiceNetworks]) -> ServiceNetworks:
    """Return the first service that no other one would resolve on the parallel network. If there is none, the first service."""
    for service in remaining:
        if not service.vip or all(service.name in other.known for other in remaining if other is not service):
            return service
    return remaining[0]


def after_action(stage: Stage, action: Action) -> Stage:
    """Return the stage after an action."""
    if action.kind in (JOIN, LEAVE, SWITCH, RESTORE_SETTINGS):
        services = tuple(_changed(service, action.kind, stage) if service.name == action.service else service for service in stage.services)
        return replace(stage, services=services)
    if action.kind == CONNECT:
        return replace(stage, on_network=stage.on_network | stage.on_parallel, on_parallel=stage.on_network | stage.on_parallel)
    if action.kind == DISCONNECT:
        return replace(stage, on_network=frozenset()) if stage.network == OLD else replace(stage, on_parallel=frozenset())
    if action.kind in (CREATE_PARALLEL, REMOVE_PARALLEL):
        return replace(stage, parallel=action.kind == CREATE_PARALLEL)
    return replace(stage, network=NEW if action.kind == CREATE else MISSING)


def _changed(service: ServiceNetworks, kind: str, stage: Stage) -> ServiceNetworks:
    if kind == RESTORE_SETTINGS:
        return replace(service, settings_saved=False)
    settings_saved = service.settings_saved or not service.suitable
    if kind == SWITCH:
        return replace(service, on_network=False, on_parallel=True, known=frozenset(), settings_saved=settings_saved)
    if kind == LEAVE:
        return replace(service, on_network=stage.network != OLD, on_parallel=stage.network == OLD, known=frozenset())
    known = known_after_join(service.name, stage)
    return replace(service, on_network=True, on_parallel=True, known=known, settings_saved=settings_saved)


def known_after_join(name: str, stage: Stage) -> frozenset[str]:
    """Return the services whose addresses on the old or new network a service gets in its hosts file when it joins its second network."""
    others = [other for other in stage.services if other.name != name and other.on_network and other.vip]
    if stage.network == OLD:
        others = [other for other in others if other.has_aliases and not other.on_parallel]
    return frozenset(other.name for other in others)


def remaining_actions(stage: Stage) -> Iterator[tuple[Stage, Action]]:
    """Yield all actions until the end, each with the stage before it."""
    while True:
        action = next_action(stage)
        if action is None:
            return
        yield stage, action
        stage = after_action(stage, action)


def parallel_name(name: str) -> str:
    """Return the name of the parallel network. It sorts before `name`, so that containers on both networks resolve names on it first.

    No name sorts before "0", the lowest name that the Engine accepts. Then only the hosts files on the way back help.
    """
    prefix = "0-"
    while not f"{prefix}parallel-to-{name}" < name and len(prefix) <= len(name):
        prefix += "-"
    return f"{prefix}parallel-to-{name}"
