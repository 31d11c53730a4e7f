# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Limits come from the inventory. A port opens on all nodes, and no run can tell what a task would have set on another one."""

from collections.abc import Iterator
from typing import Any

from ...module_utils._base.core.wording import list_names
from .._model.run import Run
from .._model.site import used_variables
from .._roles.services_role.ports import requested_ports
from .._runtime.ansible_internals import inventory_variables

LIMITS = ("swarm_published", "firewall_published")


def loaded_limit_problems(task: Any, run: Run, manager: str) -> list[str]:
    """Return a problem if a role publishes ports, and tasks have changed the limits for only some of the nodes."""
    if "firewall" in run.skipped_tags:
        return []
    batch = run.site[run.caller].raw["ansible_play_batch"]
    outside = [host for host in run.site.groups.hosts if host not in batch]
    if not outside or not requested_ports(run.site[manager]):
        return []
    lacking = list(_lacking(task, run, outside))
    if not lacking:
        return []
    names, hosts = (list_names(list(dict.fromkeys(column))) for column in zip(*lacking, strict=False))
    reason = f"tasks such as include_vars or set_fact have changed the limits of ports, but have not run on {hosts}"
    return [f"{names}: {reason}. Move {names} to group_vars, or run this play on all nodes without `serial`."]


def _lacking(task: Any, run: Run, outside: list[str]) -> Iterator[tuple[str, str]]:
    """Yield each variable of the limits that a task has set, with a host that lacks this value."""
    names = dict.fromkeys(LIMITS)
    for host in (*run.active, *outside):
        for limits in LIMITS:
            names.update(dict.fromkeys(used_variables(run.site[host].raw, limits)))
    # unlike the variables of a task, these lack those of the play, which all nodes get
    hostvars = run.site[run.caller].raw["hostvars"]
    others = {host: hostvars.raw_get(host) for host in outside}
    for host in run.active:
        own = hostvars.raw_get(host)
        differing = [(name, other) for name in names for other in outside if name in own and own[name] != others[other].get(name)]
        of_inventory = inventory_variables(task, host) if differing else {}
        yield from ((name, other) for name, other in differing if own[name] != of_inventory.get(name))
