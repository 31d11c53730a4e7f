# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the role `engine` that span hosts: which nodes of the swarm restart, and in which order."""

from __future__ import annotations

from ...module_utils._core.table import Json
from .._hosts.rolling_restart import plan_restarts, read_hosts, running_services, show_restarts
from .run import Run


def _hosts(run: Run) -> list[Json]:
    """What daemon_config has returned on each host, with the `reason` for its restart. Other roles give theirs in `engine_repairs`."""
    repairs = run.own.template(run.own.raw.get("engine_repairs") or {})
    hosts = []
    for name in run.active:
        found = run.site[name].result("engine_config")
        repair = repairs.get(name, "") if repairs and found["member"] and run.site[name].engine_restart != "never" else ""
        hosts.append({**found, "host": name, "reason": found.get("_restart_reason", repair)})
    return hosts


def waiting(run: Run) -> Json:
    """Whether `any` node must restart, or has an availability to restore. The role does the latter also with engine_restart: never."""
    return {"any": any(host["reason"] or host["saved_availability"] for host in _hosts(run))}


def restarts(run: Run) -> Json:
    """The restarts in their order, as the filter `restart_plan` returns them."""
    swarm = run.info_of(run.live_manager) if run.live_manager else {}
    hosts = read_hosts([{**host, "membership": run.info_of(host["host"])["membership"]} for host in _hosts(run)])
    plan = plan_restarts(hosts, swarm.get("nodes", ()), run.own.engine_restart, run.own.engine_allow_interruption, run.view["managers"])
    return {**show_restarts(plan), "running_services": running_services(swarm.get("services", ()))}
