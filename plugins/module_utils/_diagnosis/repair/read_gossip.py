# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out whether the only manager stays outside of the gossip after its restart.

It calls no other node, and each of these calls only the managers that it knew at its own start (moby, rejoinClusterBootStrap).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.waiting import look_until
from ..._base.engine.balancers import OVERLAYS
from ..._base.engine.client import Engine
from ..._cluster.nodes.model import platform
from ..._cluster.nodes.read import list_nodes, show_node

CALLED_WITHIN = 70.0
"""A node that knows this manager calls it once a minute."""


def nodes_to_call(engine: Engine) -> list[str]:
    """Wait until another node calls this manager. If none does, return the addresses of those that are ready."""
    unheard = look_until(lambda: _unheard(engine), lambda nodes: not nodes, CALLED_WITHIN, pause=2)
    return [node["address"] for node in unheard if node["state"] == "ready"]


def _unheard(engine: Engine) -> list[Mapping[str, Any]]:
    """Return the other nodes that can be up, if no other manager runs and this one has no peer. Each node is on the ingress network."""
    try:
        swarm = engine.get("/info")["Swarm"]
        nodes = list_nodes(engine)
        ingress = [network["Id"] for network in engine.get("/networks", OVERLAYS) or () if network.get("Ingress")]
        peers = [peer["IP"] for network in ingress for peer in engine.get(f"/networks/{network}").get("Peers") or ()]
    except SwarmError:  # without these facts, nothing justifies the call
        return []
    others = [show_node(node) for node in nodes if node.id != swarm["NodeID"] and platform(node) == "linux"]
    if not ingress or set(peers) - {swarm["NodeAddr"]} or any(node["reachability"] == "reachable" for node in others):
        return []
    return [node for node in others if node["state"] != "down"]
