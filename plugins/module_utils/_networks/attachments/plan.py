# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of attachments: connect standalone containers to networks, and disconnect them."""

from __future__ import annotations

import ipaddress
from collections import Counter
from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from ..._base.core.item import Item, grouped
from ..._base.core.plan import Call, Plan, Problem, Step, kept_in_gap
from ..._base.core.table import Json, differences, write
from ..definitions.model import SHORT_ID
from ..definitions.traits import Traits
from .model import ATTACHMENT, Container, RequestedAttachment, attachment_name, read_attachment

NEW = "(new)"
"""The address of an attachment that is only planned."""


@dataclass(frozen=True)
class NetworkInfo:
    """A network. A worker needs this information from a manager: its own Engine lists an overlay network only if a container uses it.

    `addresses` has the addresses of standalone containers on the network by the ID of the container. None if no manager was asked.
    `node_local` is true for a network of the swarm that each node creates for itself, such as one with the driver macvlan.
    """

    attachable: bool
    swarm: bool
    subnets: tuple[str, ...] = ()
    addresses: Mapping[str, str] | None = None
    id: str = ""
    node_local: bool = False
    traits: Traits | None = None


@dataclass(frozen=True)
class Attachments:
    """The requested containers that exist on this host, and the networks, by name. If `complete`, there are no other networks.

    `former` has the containers as this run first found them. One of its attempts can have disconnected a container.
    """

    containers: Mapping[str, Container] = field(default_factory=dict)
    networks: Mapping[str, NetworkInfo] = field(default_factory=dict)
    complete: bool = False
    former: Mapping[str, Container] = field(default_factory=dict)

    @cached_property
    def by_start_of_id(self) -> dict[str, list[str]]:
        """The sorted names of the networks by each beginning of their ID."""
        return grouped((info.id[:end], name) for name, info in sorted(self.networks.items()) for end in range(len(info.id) + 1))


@dataclass(frozen=True)
class Connect(Call):
    """The call that connects a container to `network`. The path can have the ID of the network instead of its name."""

    network: str = ""


def plan_attachments(
    requested: Sequence[RequestedAttachment], exclusive: bool, current: Attachments, has_gap: bool = False
) -> Plan[Attachments]:
    """First disconnect containers, so that their addresses are free. Then connect containers, and start those that failed to start.

    A container that must be connected again is disconnected just before that. So a failure does not affect the other containers. If another
    container needs its address, it is disconnected first.
    """
    problems: list[Problem] = []
    disconnects: list[Step] = []
    connects: list[Step] = []
    after = dict(current.containers)
    released = _released_addresses(requested, current)
    needed = Counter((network, item.values.get("ipv4_address")) for _name, network, item in requested)
    for name, network, item in requested:
        container = current.containers.get(name)
        problems += _problems(name, network, item, current, released.get(network, set()))
        if container is None or problems:
            continue
        existing = read_attachment(container, network) if network in container.networks else None
        if item.state == "absent":
            if existing:
                problems += ambiguous_name(item, container, network, current)
                disconnects.append(_disconnect_step(container, network))
            after[name] = _without(after[name], network)
            continue
        changes = _describe_changes(item, container, existing, current.networks.get(network))
        if changes is None:
            continue
        if existing:
            address = existing.document.get("IPAddress")
            by_others = needed[network, address] - (item.values.get("ipv4_address") == address)
            steps = disconnects if by_others else connects
            steps.append(_disconnect_step(container, network, changes))
        problems += ambiguous_name(item, container, network, current)
        step = _connect_or_restore_step(container, current.former.get(name, container), network, item, current)
        connects.append(step)
        after[name] = _with(after[name], network, step.call.body["EndpointConfig"])
    kept = tuple(kept_in_gap(step.item) for step in _unlisted(requested, current, dict(after))) if exclusive and has_gap else ()
    if exclusive and not has_gap:
        disconnects += _unlisted(requested, current, after)
    starts = [_start_step(container) for container in current.containers.values() if _must_start(container)]
    after = {name: _started(container) if _must_start(container) else container for name, container in after.items()}
    return Plan(current, replace(current, containers=after), (*disconnects, *connects, *starts), tuple(problems), faults=kept)


def _must_start(container: Container) -> bool:
    return bool(container.start_error) and not container.task


def _released_addresses(requested: Sequence[RequestedAttachment], current: Attachments) -> dict[str, set[str]]:
    """Return the IDs of containers that release their address before others connect, by network. They leave it, or get another address."""
    released: dict[str, set[str]] = {}
    for name, network, item in requested:
        container = current.containers.get(name)
        if container is not None and network in container.networks:
            new, old = item.values.get("ipv4_address"), container.networks[network].get("IPAddress")
            if item.state == "absent" or (new and new != old):
                released.setdefault(network, set()).add(container.id)
    return released


def _problems(name: str, network: str, item: Item, current: Attachments, released: Set[str]) -> list[Problem]:
    container = current.containers.get(name)
    if container is None:
        missing = Problem(item.where, f"this host has no container {name}", "Create it first, or remove this entry")
        return [] if item.state == "absent" else [missing]
    if container.task:
        return [Problem(item.where, f"{name} is a task of a service", "Add the network to the networks of the service instead")]
    if item.state == "absent":
        return []
    if container.mode in ("host", "none") or container.mode.startswith("container:"):
        reason = f"{name} has the network mode {container.mode}, and cannot connect to other networks"
        return [Problem(item.where, reason, "Create the container again without this mode")]
    return network_problems(container, network, item, current, released)


def network_problems(container: Container, network: str, item: Item, current: Attachments, released: Set[str]) -> list[Problem]:
    """Return why a container cannot be on a network. The containers with the `released` IDs give up their addresses before."""
    info = current.networks.get(network)
    if info is None:
        usable = ", ".join(sorted(name for name, other in current.networks.items() if other.swarm and other.attachable))
        fix = f"Use an attachable network: {usable}" if usable else "Create an attachable network first"
        return [Problem(item.where, f"there is no network {network}", fix, "planned_networks")] if current.complete else []
    if not info.attachable:
        fix = "Set `attachable: true` for the network. Docker must recreate an existing network for this"
        return [Problem(item.where, f"network {network} is not attachable", fix)]
    requested = item.values.get("ipv4_address")
    if info.node_local and (requested or item.values.get("ipv6_address")):
        # the Engine replaces the address with that of the swarm, which assigns none (moby daemon/container_operations.go)
        reason = f"Docker ignores a fixed address on network {network}, which belongs to the swarm, but is no overlay network"
        return [Problem(item.where, reason, "Use a local network with the same driver, in swarm_local_networks")]
    if not requested:
        return []
    if info.subnets and not any(ipaddress.ip_address(requested) in ipaddress.ip_network(subnet) for subnet in info.subnets):
        reason = f"ipv4_address {requested} is not in a subnet of network {network}"
        return [Problem(item.where, reason, f"Use an address in {', '.join(info.subnets)}")]
    owners = sorted(identity for identity, address in (info.addresses or {}).items() if address == requested)
    owner = next((identity for identity in owners if identity != container.id and identity not in released), None)
    if owner:
        reason = f"ipv4_address {requested} is in use by container {owner[:SHORT_ID]}"
        return [Problem(item.where, reason, "Use another address, or disconnect that container first")]
    return []


def _network_with_similar_id(network: str, current: Attachments) -> str:
    """Return the network whose ID begins with the name of this one, or "".

    If no container on a host uses a network of the swarm, the Engine first looks for an ID that begins with its name, and connects the
    container to that network (seen with Engine 20.10).
    """
    return next((name for name in current.by_start_of_id.get(network, ()) if name != network), "")


def ambiguous_name(item: Item, container: Container, network: str, current: Attachments) -> list[Problem]:
    """Return a problem if a network must be given by its ID, but cannot be.

    That is so if its ID is unknown, or if a stopped container would keep the ID as the name.
    """
    other, info = _network_with_similar_id(network, current), current.networks.get(network)
    if not other or (container.running and info is not None and info.id):
        return []
    reason = f"the ID of network {other} begins with {network}, so Docker would use that network"
    if container.running:
        return [Problem(item.where, reason, "Set the option `cluster_info`, which has the IDs of the networks")]
    return [Problem(item.where, f"{reason} while {container.name} is stopped", f"Start {container.name} first, or rename the network")]


def _describe_changes(item: Item, container: Container, existing: Item | None, info: NetworkInfo | None) -> str | None:
    """Return why a container must be connected (again), or None if its attachment has the requested values."""
    if existing is None:
        return ""
    changes = differences(ATTACHMENT, item.values, existing.values)
    if changes:
        return "; ".join(map(str, changes))
    return address_fault(container, existing.document, info)


def address_fault(container: Container, endpoint: Mapping[str, Any], info: NetworkInfo | None) -> str | None:
    """Return what is wrong with the address of a running container on a network of the swarm, None if nothing."""
    address = str(endpoint.get("IPAddress") or "")
    if not container.running or info is None or not info.swarm or info.node_local or address == NEW:
        return None
    if not address:
        return "it has no address"
    if info.addresses is not None and info.addresses.get(container.id) != address:
        # after an attempt that timed out, the container keeps an address that the swarm can assign to others
        return f"its address {address} is not registered in the swarm"
    return None


def _endpoint_config(item: Item, existing: Item | None) -> Json:
    """Return the EndpointConfig of the request: the requested options, and the other settings of the current attachment."""
    document = existing.document if existing else {}
    kept = {key: document[key] for key in ("Aliases", "IPAMConfig", "DriverOpts", "Links", "GwPriority") if document.get(key)}
    body = write(ATTACHMENT, item.values, kept)
    ipam = {name: value for name, value in (body.pop("IPAMConfig", None) or {}).items() if value}
    return {**body, "IPAMConfig": ipam} if ipam else body


def _connect_or_restore_step(container: Container, former: Container, network: str, item: Item, current: Attachments) -> Step:
    """Return the step that connects a container as requested.

    If Docker refuses that, the step restores the old attachment, if there was one.
    """
    old = next((read_attachment(state, network) for state in (container, former) if network in state.networks), None)
    step = _connect_step(container, network, _endpoint_config(item, old), current)
    if old is None:
        return step
    restored = {**step.call.body, "EndpointConfig": _endpoint_config(replace(item, values={}), old)}
    return replace(step, restore=replace(step.call, body=restored))


def _connect_step(container: Container, network: str, body: Json, current: Attachments) -> Step:
    address = (body.get("IPAMConfig") or {}).get("IPv4Address")
    details = []
    if body.get("Aliases"):
        details.append(f"aliases {', '.join(body['Aliases'])}")
    if address:
        details.append(f"address {address}")
    description = f"connect container {container.name} to network {network}"
    if details:
        description += f" ({'; '.join(details)})"
    by_id = _network_with_similar_id(network, current) and network in current.networks
    target = current.networks[network].id if by_id else network
    call = Connect("POST", f"/networks/{target}/connect", body={"Container": container.id, "EndpointConfig": body}, network=network)
    return Step("connect", attachment_name(container.name, network), description, call)


def _disconnect_step(container: Container, network: str, changes: str = "") -> Step:
    reason = f" and connect it again: {changes}" if changes else ""
    description = f"disconnect container {container.name} from network {network}{reason}"
    call = Call("POST", f"/networks/{network}/disconnect", body={"Container": container.id})
    impact = "connections over this network are interrupted" if container.running else ""
    return Step("disconnect", attachment_name(container.name, network), description, call, impact)


def _start_step(container: Container) -> Step:
    description = f"start container {container.name}, which failed to start: {container.start_error}"
    return Step("start", f"container {container.name}", description, Call("POST", f"/containers/{container.id}/start"))


def _unlisted(requested: Sequence[RequestedAttachment], current: Attachments, after: dict[str, Container]) -> list[Step]:
    """Return the steps that disconnect the listed containers from all other networks of the swarm. Updates `after`."""
    listed = {(name, network) for name, network, _item in requested}
    steps = []
    for name, container in current.containers.items():
        for network in container.networks:
            info = current.networks.get(network)
            if info is not None and info.swarm and (name, network) not in listed and not container.task:
                steps.append(_disconnect_step(container, network))
                after[name] = _without(after[name], network)
    return steps


def _without(container: Container, network: str) -> Container:
    return replace(container, networks={name: endpoint for name, endpoint in container.networks.items() if name != network})


def _with(container: Container, network: str, body: Mapping[str, Any]) -> Container:
    return replace(container, networks={**container.networks, network: {**body, "IPAddress": NEW}})


def _started(container: Container) -> Container:
    networks = {name: {**endpoint, "IPAddress": NEW} for name, endpoint in container.networks.items()}
    return replace(container, running=True, start_error="", networks=networks)
