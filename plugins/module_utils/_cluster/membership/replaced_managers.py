# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Managers whose address another one has taken, as after a new installation of their host.

Docker lists such a manager as reachable, because its address answers. It never votes, but the
majority grows with it (moby/moby#34722).
"""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.plan import Call, Step
from ..._base.core.table import Document


def replaced_managers(nodes: Sequence[Document]) -> dict[str, str]:
    """Return the IDs of these managers in GET /nodes, each with the ID of its successor."""
    by_address: dict[str, list[Document]] = {}
    for node in nodes:
        address = (node.get("ManagerStatus") or {}).get("Addr")
        if address:
            by_address.setdefault(address, []).append(node)
    replaced = {}
    for managers in by_address.values():
        *others, successor = sorted(managers, key=_signs_of_life)
        replaced.update({node["ID"]: successor["ID"] for node in others})
    return replaced


def _signs_of_life(node: Document) -> tuple[bool, bool, str]:
    """Rank a manager. After an election, no node is ready for some seconds."""
    is_ready = (node.get("Status") or {}).get("State") == "ready"
    return bool(node["ManagerStatus"].get("Leader")), is_ready, str(node.get("CreatedAt") or "")


def describe_demotion(node_id: str) -> str:
    """Return the description of the step that takes the vote of such a manager."""
    return f"demote the old node {node_id} of this host, which still counts for the majority"


def demotion_steps(nodes: Sequence[Document], own_id: str) -> tuple[Step, ...]:
    """Return the steps that demote the managers whose address this one has taken."""
    successors = replaced_managers(nodes)
    steps = []
    for node in nodes:
        if successors.get(node["ID"]) == own_id and node["Spec"]["Role"] == "manager":
            query = {"version": node["Version"]["Index"]}
            call = Call("POST", f"/nodes/{node['ID']}/update", query, {**node["Spec"], "Role": "worker"})
            steps.append(Step("demote", "membership", describe_demotion(node["ID"]), call))
    return tuple(steps)
