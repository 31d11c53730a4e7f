# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Private filters with the decisions of the roles maintenance and drain."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _maintenance
short_description: "Internal: A decision of the roles maintenance and drain"
version_added: 1.1.0
author: The meshwork.swarm contributors (@meshwork)
description: Private. It can change in any release.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._core.formats import write_words
from ansible_collections.meshwork.swarm.plugins.module_utils._core.renames import ROLES, stored_names, warning
from ansible_collections.meshwork.swarm.plugins.plugin_utils._hosts.rolling_restart import why_not_now

Node = Mapping[str, Any]


def node_status(nodes: Sequence[Node], node_id: str) -> dict[str, Any]:
    """The `state` of one of the nodes of cluster_info, whether it is a `manager`, and whether it is `back` in the swarm."""
    node = next((each for each in nodes if each["id"] == node_id), {"state": "", "role": ""})
    manager = node["role"] == "manager"
    back = node["state"] == "ready" and (not manager or node["reachability"] == "reachable")
    return {"state": node["state"], "manager": manager, "back": back}


def majority_lost(nodes: Sequence[Node], node_id: str, allow_interruption: object = None) -> str:
    """Why a node must not stop now, "" if it can. With `-e`, the option is text."""
    return why_not_now(nodes, node_id, None if allow_interruption is None else boolean(allow_interruption))


def saved_availability(availability: str, node_id: str) -> str:
    """The text of the file with the availability that a node gets back."""
    return write_words("availability", (availability, node_id)) + "\n"


def node_entries(nodes: Sequence[Node], availability: str = "") -> list[dict[str, str]]:
    """The option of the module nodes that gives each node this availability, or else its own."""
    return [{"id": node["node_id"], "name": node["host"], "availability": availability or node["availability"]} for node in nodes]


def server_names(nodes: Sequence[Node], listed: Sequence[Node]) -> list[str]:
    """The names that these nodes can have in HAProxy. `listed` are the nodes of cluster_info."""
    ids = [node["node_id"] for node in nodes]
    return [*ids, *(node["hostname"] for node in listed if node["id"] in ids)]


def traffic_seconds(wait_timeout: str, required: bool) -> int:
    """How long to wait for the routing mesh. A node that works needs a few seconds."""
    return min(int(wait_timeout), 120 if required else 30)


def may_restart(engine_restart: str) -> bool:
    """Whether a module can restart Docker."""
    return engine_restart != "never"


def renamed_role(old: str) -> str:
    """Today's name of a role. Shows the warning about the old one."""
    new = ROLES[old]
    Display().warning(warning("", f"The role {old} (variables {old}_*)", f"{new} (variables {new}_*)"))
    return f"meshwork.swarm.{new}"


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Filters by name."""
        functions = (node_status, majority_lost, saved_availability, node_entries, server_names, traffic_seconds, may_restart, renamed_role)
        return {"_stored_names": lambda name: list(stored_names(name)), **{f"_{each.__name__}": each for each in functions}}
