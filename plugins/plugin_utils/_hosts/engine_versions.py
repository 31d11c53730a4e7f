# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The versions of the Engine between which encrypted networks pass no traffic (moby/moby#51798)."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._core.plan import Problem


def has_other_spi(version: tuple[int, ...]) -> bool:
    """Whether this version calculates other IPsec SPIs than all earlier and later ones."""
    return (29, 0, 0) <= version <= (29, 2, 0) or (25, 0, 13) <= version <= (25, 0, 14)


def _kind(version: str) -> bool:
    return has_other_spi(tuple(map(int, re.findall(r"\d+", version)[:3])))


def broken_encryption(nodes: Sequence[Mapping[str, Any]], new: Mapping[str, str]) -> list[Problem]:
    """A problem if nodes that can talk now could not during or after an upgrade. `new` has the new versions, by node ID.

    An upgrade that ends a mix of the two kinds is the repair.
    """
    current = {node["id"]: str(node["engine_version"]) for node in nodes if node["engine_version"]}
    changing = [
        node for node in nodes if node["id"] in current and _kind(new.get(node["id"]) or current[node["id"]]) != _kind(current[node["id"]])
    ]
    mixed_before = len({*map(_kind, current.values())}) > 1
    mixed_after = len({_kind(new.get(node) or version) for node, version in current.items()}) > 1
    if not changing or len(current) < 2 or (mixed_before and not mixed_after):
        return []
    old, target = current[changing[0]["id"]], new[changing[0]["id"]]
    reason = f"encrypted networks pass no traffic between Docker {old} and {target} (moby/moby#51798)"
    accept = "set engine_allow_incompatible: true to accept an outage of these networks until all nodes are upgraded"
    fix = f"set engine_version to 29.2.1 or newer, or to 25.0.15 or newer for 25.0. Or {accept}" if _kind(target) else accept
    return [Problem(", ".join(str(node["hostname"]) for node in changing), reason, fix)]
