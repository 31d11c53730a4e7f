# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The placement of tasks: constraints, preferences and platforms, and whether a node meets them.

This follows swarmkit: manager/constraint/constraint.go, and the platform filter in manager/scheduler/filter.go.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._base.core.constraint import (
    ARCHITECTURE,
    ENGINE_LABELS,
    HOSTNAME,
    ID,
    IP,
    KEYS,
    LABEL_PREFIXES,
    NODE_LABELS,
    OS,
    ROLE,
    Constraint,
    canonical,
)
from ..._base.core.item import Item
from ..._base.core.records import Records
from ..._base.core.table import Kind, Row, Unfit, dig
from ..._base.core.values import TEXT, words
from ..._cluster.nodes.model import as_one_machine, has_rejoined

ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
_LABELS = {NODE_LABELS: ("Spec", "Labels"), ENGINE_LABELS: ("Description", "Engine", "Labels")}


def constraints(value: Any) -> tuple[str, ...]:
    """Parse a set of constraints such as "node.role == worker". Raises Unfit for an invalid constraint or an unknown key."""
    found = []
    for index, word in enumerate(words(value)):
        constraint = Constraint.parse(word)
        if not constraint.key:
            raise Unfit("a constraint such as node.labels.zone == a, with == or !=", f"[{index}]", word)
        if not constraint.has_known_key:
            label_keys = [f"{prefix}NAME" for prefix in LABEL_PREFIXES]
            raise Unfit("one of " + ", ".join((*KEYS, *label_keys)), f"[{index}]", constraint.key)
        found.append(str(constraint))
    return tuple(sorted(set(found)))


def _read(value: Sequence[str]) -> tuple[str, ...]:
    return tuple(sorted({canonical(constraint) for constraint in value}))


CONSTRAINTS = Kind("list", constraints, list, _read, list, elements="str")


PREFERENCES = Records((Row("spread", "Spread/SpreadDescriptor", TEXT),), ("spread",), ordered=True)
PLATFORMS = Records((Row("os", "OS", TEXT, absent=""), Row("architecture", "Architecture", TEXT, absent="")), ("os", "architecture"))


def _facts(node: Item) -> dict[str, str]:
    """Return the properties of a node that constraints can use, by key."""
    document = node.document
    return {
        ID: node.id,
        HOSTNAME: str(dig(document, ("Description", "Hostname")) or ""),
        ROLE: str(node.values["role"]),
        OS: str(dig(document, ("Description", "Platform", "OS")) or ""),
        ARCHITECTURE: str(dig(document, ("Description", "Platform", "Architecture")) or ""),
    }


def _has_value(constraint: Constraint, node: Item) -> bool:
    """Return whether the node has the value of a constraint, in any case. Raises ValueError for a malformed address."""
    if constraint.key == IP:
        subnet = ipaddress.ip_network(constraint.value, strict=False)
        address = str(dig(node.document, ("Status", "Addr")) or "")
        return bool(address) and ipaddress.ip_address(address) in subnet
    found = dig(node.document, (*_LABELS[constraint.key], constraint.label)) if constraint.label else _facts(node)[constraint.key]
    return str(found or "").lower() == constraint.value.lower()


def meets(text: str, node: Item) -> bool:
    """Return whether the node meets a constraint. No node meets an invalid one, with either operator."""
    constraint = Constraint.parse(text)
    try:
        return constraint.has_known_key and _has_value(constraint, node) == (constraint.operator == "==")
    except ValueError:
        return False


def matching_nodes(constraints: Sequence[str], nodes: Iterable[Item], platforms: Sequence[Mapping[str, Any]] = ()) -> list[Item]:
    """Return the nodes that meet all constraints and have one of the platforms.

    The old node of a host keeps its hostname, role and labels, but never runs a task again. Only its ID still means it.
    """
    found = [node for node in nodes if all(meets(text, node) for text in constraints) and has_platform(platforms, node)]
    if not any(Constraint.parse(text).requires(ID) for text in constraints):
        found = [node for node in found if not has_rejoined(node)]
    return list(as_one_machine(found))


def drained_services(services: Iterable[Mapping[str, Any]], nodes: Sequence[Item]) -> list[str]:
    """Return the services that can run only on drained nodes."""
    drained = {node.id for node in nodes if node.values["availability"] == "drain"}
    if not drained:
        return []
    names = []
    for service in services:
        placement = service["Spec"]["TaskTemplate"].get("Placement") or {}
        suitable = {node.id for node in matching_nodes(placement.get("Constraints") or (), nodes)}
        if suitable and suitable <= drained:
            names.append(service["Spec"]["Name"])
    return names


def hostname_hint(constraints: Sequence[str], nodes: Sequence[Item]) -> str:
    """Return a sentence with the hostnames of the nodes if a constraint asks for a hostname that none has; otherwise empty."""
    hostnames = sorted({_facts(node)[HOSTNAME] for node in nodes} - {""})
    for constraint in constraints:
        if hostnames and Constraint.parse(constraint).requires(HOSTNAME) and not any(meets(constraint, node) for node in nodes):
            return f" Docker compares the hostname, not the name in the inventory. The hostnames are {', '.join(hostnames)}."
    return ""


def has_platform(platforms: Sequence[Mapping[str, Any]], node: Item) -> bool:
    """Return whether the node has one of the platforms. An empty part matches every node, and so does an empty list."""
    facts = _facts(node)
    system, architecture = facts[OS], _architecture(facts[ARCHITECTURE])
    for platform in platforms:
        if platform.get("os") in (None, "", system) and _architecture(platform.get("architecture") or "") in ("", architecture):
            return True
    return not platforms


def _architecture(name: str) -> str:
    return ARCHITECTURES.get(name, name)
