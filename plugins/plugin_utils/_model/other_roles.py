# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables that belong to other roles in the same inventory."""

from __future__ import annotations

from collections.abc import Collection, Mapping

IGNORED = "swarm_ignored_variables"
HINT = f"If it belongs to another role, add its name to {IGNORED}."
FOREIGN_VALUES: Mapping[str, tuple[str, ...]] = {"firewall_state": ("started", "stopped", "restarted", "reloaded")}
"""With one of these values, a variable is that of a public role. geerlingguy.firewall has the state of its service in firewall_state."""
SECOND_NAMES = {"firewall_state": "swarm_firewall_state"}
"""These come first, since the role has a default for its own name."""
PARSED_ROLES = (
    *("attachments", "cluster", "containers", "firewall", "host", "images", "ingress"),
    *("networks", "nodes", "preflight", "services", "stacks", "volume_backups", "volumes"),
)
"""The roles whose tasks get their variables from `Variables`, except for those that end as in READ_BY_TASKS."""
READ_BY_TASKS = ("_manager", "_wait_timeout", "cluster_settings", "cluster_unlock_key", "preflight_seconds")
ROLES_OF_SITE = (*PARSED_ROLES, "engine", "live_manager")


def ignore_problem(name: str, role: str, running: Collection[str]) -> str:
    """Return why a run cannot ignore this variable of a role. Empty if it can. Nothing hides a variable from a template in a task."""
    if role in PARSED_ROLES and not name.endswith(READ_BY_TASKS):
        return ""
    if role not in ROLES_OF_SITE and role not in running:
        return ""
    return f"{name}: the role {role} reads this variable in spite of {IGNORED}. Rename your variable, or set ours with -e {name}=VALUE."
