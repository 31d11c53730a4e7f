# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The operations of the roles engine, host, firewall and backup that stop Docker on a node. `turns.py` plans them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from ...module_utils._base.core.table import Json
from ...module_utils._hosts.daemon.zones import RELOAD, RESTART
from .._members.rolling_restart import DRAINED
from .._model.run import Run
from .._runtime.ansible_internals import extra_variables
from .engine_role.restarts import engine_hosts, incompatible_versions
from .maintenance_role.next_starts import zone_problems
from .maintenance_role.turns import Operation, plan_turns


def engine(run: Run) -> Json:
    """Plan the restarts for new settings or packages of the Engine, and for the repairs of other roles."""
    hosts = engine_hosts(run)
    own = run.own
    repair = "engine_repairs" in own.raw
    reasons = {host["host"]: host["reason"] for host in hosts}
    operation = Operation(
        "engine",
        "engine",
        "upgrade",
        reasons,
        own.value("engine_wait_timeout"),
        method=own.engine_restart,
        allow_interruption=bool(own.engine_allow_interruption),
        # during repairs, tasks may not start on other nodes yet
        rebalance=bool(own.value("engine_rebalance")) and own.engine_restart == DRAINED and not repair,
        repair=repair,
        versions={host["host"]: host.get("_next_engine", "") for host in hosts},
    )
    plan = plan_turns(run, operation)
    versions = {host["host"]: host.get("_engine_version", "") for host in hosts if host["reason"]}
    # a node that needs a repair is worse off without it
    problems, warnings = incompatible_versions(run, {name: version for name, version in versions.items() if version or not repair})
    summary = [*plan["summary"], *warnings]
    return {
        **plan,
        "problems": plan["problems"] + list(problems),
        "summary": summary or ["No Engine in the swarm needs a restart."],
        "rebalance": plan["rebalance"] and bool(plan["steps"]),
    }


def gwbridge(run: Run) -> Json:
    """Plan the replacement of docker_gwbridge.

    The module recreates the bridge only on a drained node, also if no other node accepts its tasks.
    """
    differing = [name for name in run.active if run.site[name].result("host_gwbridge_result").get("needs_drain")]
    operation = Operation(
        "maintenance",
        "host",
        "replace",
        _reasons(run, dict.fromkeys(differing, "the new docker_gwbridge")),
        run.own.host_wait_timeout,
        descriptions=dict.fromkeys(differing, "recreate docker_gwbridge"),
        allow_interruption=run.own.value("maintenance_allow_interruption"),
    )
    plan = plan_turns(run, operation)
    steps = [{**step, "drain": True} for step in plan["steps"]]
    return {**plan, "undrained": [], "steps": steps}


def firewall(run: Run) -> Json:
    """Plan the restart on this host alone. If no manager can drain it, the plan has only `problems`."""
    starts_firewalld = run.result("firewall_result").get("left", {}).get("start")
    starts = (RELOAD,) if starts_firewalld else (RESTART,)
    if not run.live_manager or run.info.get("membership", {}).get("state") != "active":
        return {"problems": zone_problems(run, [run.host], starts)}
    lost = ", ".join(run.result("firewall_docker")["lost"])
    reason = f"rules that a reload or flush removed: {lost}" if lost else "the start of firewalld"
    operation = Operation(
        "maintenance",
        "firewall",
        "restart",
        {run.host: reason},
        run.own.value("maintenance_wait_timeout"),
        descriptions={run.host: f"restart Docker for {reason}"},
        allow_interruption=run.own.value("maintenance_allow_interruption"),
        repair=True,
        starts=starts,
    )
    return plan_turns(run, operation)


def backup_manager(run: Run) -> Json:
    """Return the `host` for a backup.

    Services with local data are down while their manager stops, and a stop of the leader costs an election.
    """
    data = Counter(node for service in run.result("backup_swarm").get("services", {}).values() for node in service["data"])
    leaders = {node["id"] for node in run.info_of(run.live_manager)["nodes"] if node["leader"]}

    def cost(host: str) -> tuple[bool, int, bool]:
        node = run.info_of(host)["membership"]["node_id"]
        # --limit alone does not make the leader stop
        return host not in run.active or (run.limited and node in leaders), data[node], node in leaders

    best = min(run.view["managers"], key=cost)
    # an inventory can use this name for its backup server
    is_other = run.own.source("backup_node") == "backup_node" and run.own.text("backup_node") not in ("", *run.site.groups.managers)
    if is_other and "backup_node" not in extra_variables():
        return {"host": best, "warnings": [f"backup_node is not a manager of the inventory, so the backup is made on {best}."]}
    return {"host": run.own.value("backup_node") or best}


def backup(run: Run) -> Json:
    """Plan the stop of Docker on one manager. The module backup already checked the majority."""
    host = run.own.text("backup_host")
    own = run.site[host]
    operation = Operation(
        "backup",
        "backup",
        "archive",
        _reasons(run, {host: "the backup"}),
        own.value("backup_wait_timeout"),
        descriptions={host: "stop Docker, create the archive, and start Docker"},
        method=DRAINED if own.value("backup_drain") else "direct",
        allow_interruption=bool(own.value("backup_allow_interruption")),
    )
    return plan_turns(run, operation)


def _reasons(run: Run, reasons: Mapping[str, str]) -> dict[str, str]:
    return {name: reasons.get(name, "") for name in run.active}
