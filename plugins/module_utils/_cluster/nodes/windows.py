# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Windows nodes. The modules do not run on them, and they cannot take part in an encrypted network."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .model import WINDOWS
from .stale import without_stale

WINDOWS_REASON = "it is a Windows node, and the tests run only on Linux"


def untested_nodes(nodes: Iterable[Mapping[str, Any]], tested: Iterable[str]) -> list[dict[str, str]]:
    """Return the nodes of `cluster_info` whose ID is not in `tested`, each with the reason. A stale one needs no test."""
    ids = set(tested)
    untested = []
    for node in sorted(without_stale(list(nodes)), key=lambda node: str(node["hostname"])):
        if node["id"] not in ids:
            reason = WINDOWS_REASON if node.get("os") == WINDOWS else "no host of this run is this node"
            untested.append({"node": str(node["hostname"]), "os": str(node.get("os") or ""), "reason": reason})
    return untested
