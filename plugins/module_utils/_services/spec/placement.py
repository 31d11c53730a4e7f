# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The placement of tasks: constraints, preferences and platforms, and whether a node meets them.

This follows swarmkit: manager/constraint/constraint.go, and the platform filter in manager/scheduler/filter.go.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._base.core.item import Item
from ..._base.core.records import Records
from ..._base.core.table import Kind, Row, Unfit, dig
from ..._base.core.values import TEXT, words
from ..._cluster.nodes.model import as_one_machine, has_rejoined

KEYS = ("node.id", "node.hostname", "node.ip", "node.role", "node.platform.os", "node.platform.arch")
LABEL_PREFIXES = ("node.labels.", "engine.labels.")
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
_CONSTRAINT = re.compile(r"\s*([A-Za-z_][A-Za-z0-9\-_.]+)\s*(==|!=)\s*([A-Za-z0-9:\-_\s.*()?+\[\]\\^$|/]+)")


def _split(constraint: str) -> tuple[str, str, str] | None:
    """Split a constraint into key, operator and value; None if the Engine would refuse it."""
    match = _CONSTRAINT.fullmatch(constraint)
    return (match.group(1), match.group(2), match.group(3).strip()) if match and match.group(3).strip() else None


def _canonical(constraint: str) -> str:
    parts = _split(constraint)
    return " ".join(parts) if parts else constraint


def constraints(value: Any) -> tuple[str, ...]:
    """Parse a set of constraints such as "node.role == worker". Raises Unfit for an invalid constraint or an unknown key."""
    found = []
    for index, word in enumerate(words(value)):
        parts = _split(word)
        if parts is None:
            raise Unfit("a constraint such as node.labels.zone == a, with == or !=", f"[{index}]", word)
        key = parts[0].lower()
        if key not in KEYS and not any(key.startswith(prefix) and len(key) > len(prefix) for prefix in LABEL_PREFIXES):
            label_keys = [f"{prefix}NAME" for prefix in LABEL_PREFIXES]
            raise Unfit("one of " + ", ".join((*KEYS, *label_keys)), f"[{index}]", parts[0])
        found.append(" ".join(parts))
    return tuple(sorted(set(found)))


def _read(value: Sequence[str]) -> tuple[str, ...]:
    return tuple(sorted({_canonical(constraint) for constraint in value}))


CONSTRAINTS = Kind("list", constraints, list, _read, list, elements="str")


PREFERENCES = Records((Row("spread", "Spread/SpreadDescriptor", TEXT),), ("spread",), ordered=True)
PLATFORMS = Records((Row("os", "OS", TEXT, absent=""), Row("architecture", "Architecture", TEXT, absent="")), ("os", "architecture"))


def _facts(node: Item) -> dict[str, str]:
    """Return the properties of a node that constraints can use, by key in lower case."""
    document = node.document
    return {
        "node.id": node.id,
        "node.hostname": str(dig(document, ("Description", "Hostname")) or ""),
        "node.role": str(node.values["role"]),
        "node.platform.os": str(dig(document, ("Description", "Platform", "OS")) or ""),
        "node.platform.arch": str(dig(document, ("Description", "Platform", "Architecture")) or ""),
    }


def _holds(key: str, requested: str, node: Item) -> bool:
    """Return whether the property `key` of the node has this value. The case matters only in the names of labels."""
    lowered = key.lower()
    if lowered == "node.ip":
        try:
            address = ipaddress.ip_address(str(dig(node.document, ("Status", "Addr")) or ""))
            return address in ipaddress.ip_network(requested, strict=False)
        except ValueError:
            return False
    if lowered.startswith("node.labels."):
        found = dig(node.document, ("Spec", "Labels")) or {}
        return str(found.get(key[len("node.labels.") :]) or "").lower() == requested.lower()
    if lowered.startswith("engine.labels."):
        found = dig(node.document, ("Description", "Engine", "Labels")) or {}
        return str(found.get(key[len("engine.labels.") :]) or "").lower() == requested.lower()
    facts = _facts(node)
    return lowered in facts and facts[lowered].lower() == requested.lower()


def meets(constraint: str, node: Item) -> bool:
    """Return whether the node meets a constraint. No node meets an invalid one."""
    parts = _split(constraint)
    if parts is None:
        return False
    key, operator, requested = parts
    return _holds(key, requested, node) == (operator == "==")


def matching_nodes(constraints: Sequence[str], nodes: Iterable[Item], platforms: Sequence[Mapping[str, Any]] = ()) -> list[Item]:
    """Return the nodes that meet all constraints and have one of the platforms.

    The old node of a host keeps its hostname, role and labels, but never runs a task again. Only its ID still means it.
    """
    found = [node for node in nodes if all(meets(text, node) for text in constraints) and has_platform(platforms, node)]
    if not any(_canonical(text).startswith("node.id ==") for text in constraints):
        found = [node for node in found if not has_rejoined(node)]
    return list(as_one_machine(found))


def hostname_hint(constraints: Sequence[str], nodes: Sequence[Item]) -> str:
    """Return a sentence with the hostnames of the nodes if a constraint asks for a hostname that none has; otherwise empty."""
    hostnames = sorted({_facts(node)["node.hostname"] for node in nodes} - {""})
    for constraint in constraints:
        key, operator, _requested = _split(constraint) or ("", "", "")
        asks_for_hostname = key.lower() == "node.hostname" and operator == "=="
        if hostnames and asks_for_hostname and not any(meets(constraint, node) for node in nodes):
            return f" Docker compares the hostname, not the name in the inventory. The hostnames are {', '.join(hostnames)}."
    return ""


def has_platform(platforms: Sequence[Mapping[str, Any]], node: Item) -> bool:
    """Return whether the node has one of the platforms. An empty part matches every node, and so does an empty list."""
    facts = _facts(node)
    system, architecture = facts["node.platform.os"], _architecture(facts["node.platform.arch"])
    for platform in platforms:
        if platform.get("os") in (None, "", system) and _architecture(platform.get("architecture") or "") in ("", architecture):
            return True
    return not platforms


def _architecture(name: str) -> str:
    return ARCHITECTURES.get(name, name)
