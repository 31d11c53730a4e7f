# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the role `engine` that span hosts: which nodes of the swarm restart, and in which order."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._core.table import Json
from ...module_utils._daemon.read_saved_availability import SavedAvailability
from .._hosts.engine_versions import broken_encryption
from .._hosts.rolling_restart import DRAINED, has_room, plan_restarts, read_hosts, running_services, show_restarts, why_not_now
from .cluster import joins, must_restart
from .hosts import other_manager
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
    versions = {host["host"]: host.get("_engine_version", "") for host in _hosts(run) if host["reason"]}
    # during repairs, tasks may not start on other nodes yet
    spreads = run.own.value("engine_rebalance") and run.own.engine_restart == DRAINED and "engine_repairs" not in run.own.raw
    return {
        **show_restarts(plan),
        "problems": [*map(str, plan.problems), *incompatible_versions(run, versions)],
        "running_services": running_services(swarm.get("services", ())),
        "batches": [[restart.node_id] for restart in plan.restarts if restart.drain],
        "rebalance": bool(spreads and plan.restarts and not run.check_mode),
    }


def incompatible_versions(run: Run, versions: Mapping[str, str]) -> list[str]:
    """The problem if an upgrade breaks encrypted networks. `versions` has the new Engine of each host, "" if it stays."""
    new = {run.info_of(name)["membership"]["node_id"]: version for name, version in versions.items() if version}
    if not (new and run.live_manager and run.hosts.encrypted) or run.own.value("engine_allow_incompatible"):
        return []
    return [*map(str, broken_encryption(run.info_of(run.live_manager)["nodes"], new))]


def _planned(run: Run, phase: str) -> dict[str, Json]:
    """The results of a phase in the plan of `site`, for the active nodes."""
    plans = {name: run.site[name].result("site_host_plan").get("plans", {}).get(phase) for name in run.active}
    return {name: plan["results"] for name, plan in plans.items() if plan and run.info_of(name)["membership"]["state"] == "active"}


def planned_drains(run: Run) -> Json | None:
    """The options of the module _drain_impact for the plan of `site`. None if it drains no node."""
    drains = run.own.engine_restart == DRAINED
    keys = {
        "engine": ("_restart_reason",) if drains else (),
        "gwbridge": ("needs_drain",),
        "firewall": ("starts_firewalld", "missing_docker_rules"),
    }
    hosts = [name for phase, own in keys.items() for name, results in _planned(run, phase).items() if any(map(results.get, own))]
    hosts += [name for name in run.active if drains and run.selects("cluster") and must_restart(run, name)]
    batches = [[run.info_of(name)["membership"]["node_id"]] for name in dict.fromkeys(hosts)]
    return {"batches": batches} if batches and run.live_manager else None


def planned_restarts(run: Run) -> Json:
    """For the plan of `site`: the `problems` for which the roles would refuse a restart later, and the downtimes as `warnings`."""
    engines = {name: results for name, results in _planned(run, "engine").items() if results.get("_restart_reason")}
    problems = incompatible_versions(run, {name: results.get("_engine_version", "") for name, results in engines.items()})
    # the roles start stopped Engines and unlock managers first, so the majority is not known yet
    if run.live_manager and all(run.info_of(name)["membership"]["state"] not in ("unknown", "locked") for name in run.active):
        problems += _majority_problems(run, {name: results["_restart_reason"] for name, results in engines.items()})
    return {"problems": problems, "warnings": run.result("site_drains").get("downtimes", [])}


def _majority_problems(run: Run, reasons: Mapping[str, str]) -> Iterator[str]:
    """`reasons` are those of the role engine. The role cluster repairs nodes after new managers have joined."""
    nodes = run.info_of(run.live_manager)["nodes"]
    if run.selects("cluster") and not any(joins(run, name) == "manager" for name in run.active):
        reasons = {**{name: must_restart(run, name) for name in run.active if run.site[name].engine_restart != "never"}, **reasons}
    hosts = read_hosts([{"host": name, "membership": run.info_of(name)["membership"], "reason": why} for name, why in reasons.items()])
    yield from map(str, plan_restarts(hosts, nodes, allow_interruption=run.own.engine_allow_interruption).problems)
    for phase, key, reason in (("gwbridge", "needs_drain", "the new docker_gwbridge"), ("firewall", "starts_firewalld", "firewalld")):
        for name, results in _planned(run, phase).items():
            lost = results.get(key) and why_not_now(nodes, run.info_of(name)["membership"]["node_id"])
            if lost:
                yield f"{name}: Docker must restart for {reason}, but {lost}. Start the other managers, and run again."


def one_restart(run: Run, config: Mapping[str, Any]) -> Json:
    """The variables of the role maintenance for a restart of Docker on this host. `config` is what daemon_config has returned there."""
    node_id, nodes = run.info["membership"]["node_id"], run.info_of(run.live_manager)["nodes"]
    saved = SavedAvailability(config["saved_availability"], config["saved_node_id"]).of(node_id)
    current = next((str(node["availability"]) for node in nodes if node["id"] == node_id), "")
    drain = current != "drain" and has_room(nodes, node_id)
    found = {"node_id": node_id, "manager": other_manager(run, run.host), "availability": saved or current, "drain": drain}
    return {
        **found,
        "drained": current == "drain",
        "batches": [[node_id]] if drain else [],
        "services": running_services(run.info_of(run.live_manager).get("services", ())),
    }


def firewall_restart(run: Run) -> Json:
    """Why Docker restarts on this host. Without a live manager, the swarm has no majority that this could cost."""
    lost = ", ".join(run.result("firewall_docker")["lost"])
    reason = f"rules that a reload of firewalld removed: {lost}" if lost else "the start of firewalld"
    if run.info.get("membership", {}).get("state") != "active" or not run.live_manager:
        return {"in_swarm": False, "manager": run.host}
    summary = [f"{run.host}: restart Docker for {reason}"]
    return {**one_restart(run, run.result("firewall_engine")), "in_swarm": True, "reason": reason, "summary": summary}


def backup_restart(run: Run) -> Json:
    """The stop of Docker for a backup."""
    found = one_restart(run, run.result("backup_engine"))
    found = found if run.own.value("backup_drain") else {**found, "drain": False, "batches": []}
    staying = "it is already drained" if found["drained"] else "its tasks stop and start again"
    impact = "its tasks move to other nodes" if found["drain"] else staying
    return {**found, "summary": [f"{run.host}: stop Docker, create the archive, and start Docker ({impact})"]}
