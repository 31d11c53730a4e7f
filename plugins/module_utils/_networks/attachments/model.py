# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The attachment of a container to a network, as in POST /networks/{name}/connect and GET /containers/{id}/json."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ..._base.core.errors import InvalidOption, at, place_of, placed
from ..._base.core.item import Item, parse_items
from ..._base.core.table import Kind, Row, Table, read
from ..._base.core.values import NAMES, address
from ..definitions.model import SHORT_ID


def _ipv4(value: Any) -> str:
    if value == "":
        return ""
    parsed = address(value)
    if ipaddress.ip_address(parsed).version != 4:
        raise ValueError("an IPv4 address")
    return parsed


ATTACHMENT: Table = (
    Row("aliases", "Aliases", NAMES, absent=()),
    Row("ipv4_address", "IPAMConfig/IPv4Address", Kind("str", _ipv4), absent=""),
)


@dataclass(frozen=True)
class Container:
    """A container of this host.

    `networks` has its attachments by the name of the network, as the Engine's JSON. `mode` is its network mode. `task` is true if it
    belongs to a service. `start_error` is set if its restart policy requires a start at boot, and this start has failed.
    """

    id: str
    name: str
    running: bool
    mode: str = "default"
    task: bool = False
    start_error: str = ""
    networks: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)


class RequestedAttachment(NamedTuple):
    """One entry of the option `attachments`."""

    container: str
    network: str
    item: Item


def read_container(document: Mapping[str, Any], task_label: str) -> Container:
    """Return a container from GET /containers/{id}/json."""
    state: Mapping[str, Any] = document.get("State") or {}
    host: Mapping[str, Any] = document.get("HostConfig") or {}
    policy = str((host.get("RestartPolicy") or {}).get("Name") or "")
    running = bool(state.get("Running"))
    # the policy on-failure does not start a container at boot
    start_error = str(state.get("Error") or "") if not running and policy in ("always", "unless-stopped") else ""
    endpoints = (document.get("NetworkSettings") or {}).get("Networks") or {}
    return Container(
        id=str(document["Id"]),
        name=str(document["Name"]).lstrip("/"),
        running=running,
        mode=str(host.get("NetworkMode") or "default"),
        task=task_label in ((document.get("Config") or {}).get("Labels") or {}),
        start_error=start_error,
        networks={name: endpoint or {} for name, endpoint in endpoints.items()},
    )


def read_attachment(container: Container, network: str) -> Item:
    """Return the current attachment of a container to a network.

    Before API 1.45, the Engine adds the short ID of the container to the aliases.
    """
    document = dict(container.networks[network])
    document["Aliases"] = [alias for alias in document.get("Aliases") or () if alias != container.id[:SHORT_ID]]
    return Item(attachment_name(container.name, network), read(ATTACHMENT, document), id=container.id, document=document)


def attachment_name(container: str, network: str) -> str:
    """Return the name of an attachment in messages and steps: "db on front"."""
    return f"{container} on {network}"


def parse_attachments(entries: Sequence[Mapping[str, Any]]) -> tuple[RequestedAttachment, ...]:
    """Return the requested attachments. Raises InvalidOption, also for duplicate entries and addresses."""
    named = [{**entry, "name": attachment_name(str(entry["container"]), str(entry["network"]))} for entry in entries]
    items = parse_items(ATTACHMENT, named, "attachments")
    requested = tuple(RequestedAttachment(str(entry["container"]), str(entry["network"]), item) for entry, item in zip(entries, items))
    _check_addresses(requested)
    return requested


def _check_addresses(requested: Iterable[RequestedAttachment]) -> None:
    """Raise InvalidOption if two containers on one network have the same address."""
    owners: dict[tuple[str, str], str] = {}
    for _container, network, item in requested:
        ipv4_address = item.values.get("ipv4_address")
        if ipv4_address and item.state == "present":
            owner = owners.setdefault((network, ipv4_address), item.where)
            if owner != item.where:
                fix = placed(place_of(owner), f"{owner} has the same one")
                raise InvalidOption(at(item.where, "ipv4_address"), "a different address for each container", ipv4_address, fix)
