# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules for an entry that the inventory and the options of a task share."""

from collections.abc import Mapping
from typing import Any

from ...module_utils._cluster.nodes.stale import MANAGER_ADDRESS
from .._compose.schema import misplaced_option, resembles_encrypted

BOOLEAN = "YAML reads this value as a boolean, whose text is True or False. Put it in quotes, or add `| string` to its template."
STATUS = (
    ("id", "ports", "vips", "running", "desired", "stable", "completed"),
    ("id", "capacity", "ingress"),
    ("id", "ingress"),
    ("hostname", "address", "state", "leader", "reachability", "engine_version", "os"),
    ("hostname", "address", "state", "leader", "reachability", "engine_version"),
    ("object", "old_objects"),
    ("object",),
)
"""What the modules return beside the options of services, networks, nodes, and secrets or configs."""


def ignored_driver_option(entry: Mapping[str, Any], options: Mapping[str, Any]) -> str:
    """Return the problem of a network with a driver option such as `encrypt` or `attachable`, which Docker stores and ignores."""
    driver_opts = entry.get("driver_opts")
    # a plugin can have options of any name
    driver = entry.get("driver") or "overlay"
    if "encrypted" not in options or driver not in ("overlay", "bridge", "macvlan", "ipvlan") or not isinstance(driver_opts, Mapping):
        return ""
    for name, value in driver_opts.items():
        if driver == "overlay" and resembles_encrypted(str(name)):
            return f"the driver option {name} does not encrypt the network. Remove it, and write `encrypted: true`."
        if name in options and (problem := misplaced_option(name, value)):
            return problem
    return ""


def without_status(entry: Mapping[str, Any], options: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the options of an entry that a module returned. In any other entry, `ports` is a mistake."""
    for names in STATUS:
        if all(name in entry for name in names):
            return _without(entry, *names, MANAGER_ADDRESS)
    if "restart" in options and "restart" in entry and isinstance(entry.get("running"), bool):
        state = "present" if entry["running"] else "stopped"
        return {"state": state, **_without(entry, "running")}
    return entry


def _without(entry: Mapping[str, Any], *names: str) -> dict[str, Any]:
    return {name: value for name, value in entry.items() if name not in names}
