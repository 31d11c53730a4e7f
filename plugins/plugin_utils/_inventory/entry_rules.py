# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules for an entry that the inventory and the options of a task share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._cluster.nodes.stale import MANAGER_ADDRESS

CAPITAL_BOOLEAN = "Ansible begins the text of a boolean with a capital letter. Put the value in quotes."
BOOLEAN_PROGRAM = "YAML reads the name of this program as a boolean. Put it in quotes."
REMOVALS = {
    "healthcheck": "{test: []} or {disable: true}",
    "limits": "{memory: 0}",
    "reservations": "{memory: 0}",
    "placement": "{constraints: []}",
    "logging": "{driver: '', options: {}}",
    "dns": "{nameservers: []}",
}
"""How to remove a setting of these options."""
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


def empty_mappings(entry: Mapping[str, Any], options: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning for each option of a service or a container that is {}, which removes nothing."""
    if "image" not in options or entry.get("exact"):
        return
    for name, value in entry.items():
        if value == {} and options.get(name, {}).get("options"):
            fix = "Set each option that must change."
            if name in REMOVALS:
                fix = f"To remove a setting, name it, as in {REMOVALS[name]}."
            yield f"{name} is empty, so its current settings stay. {fix}"
