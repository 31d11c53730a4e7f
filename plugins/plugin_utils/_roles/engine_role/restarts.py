# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the role `engine` that span hosts: which nodes of the swarm restart, and what the plan of `site` says about it."""

from collections.abc import Iterator, Mapping

from ....module_utils._base.core.table import Json
from ....module_utils._cluster.nodes.stale import without_stale
from ..._members.engine_versions import broken_encryption, broken_ipv6
from ..._members.rolling_restart import DRAINED, plan_restarts, read_hosts, why_not_now
from ..._model.node_names import node_names
from ..._model.run import Run
from ..._results.common import SITE_DRAINS, SITE_HOST_PLAN
from ..cluster_role.tasks import joins, must_restart
from ..maintenance_role.unlock_key import unsaved_key_problems
from ..registry_logins import registry_logins
from .host_updates import pending_version, update_warnings
from .joining_engines import newer_engine_messages, version_at_join


def incompatible_versions(run: Run, versions: Mapping[str, str]) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings if an upgrade breaks networks.

    `versions` has the Engine that the run installs on each host. With "", the host starts the one that is already installed.
    """
    versions = {name: version or pending_version(run, name) for name, version in versions.items()}
    new = {run.info_of(name)["membership"]["node_id"]: version for name, version in versions.items() if version}
    if not (new and run.live_manager):
        return [], []
    manager = run.info_of(run.live_manager)
    names = node_names(run, manager["nodes"])
    nodes = [{**node, "hostname": names[node["id"]]} for node in without_stale(manager["nodes"])]
    ipv6 = manager.get("overlays", {}).get("_ipv6")
    problems, warnings = broken_ipv6(ipv6, nodes, new) if ipv6 else ([], [])
    if run.own.value("engine_allow_incompatible"):
        return [], [*map(str, problems + warnings)]
    if run.hosts.encrypted:
        problems += broken_encryption(nodes, new)
    return [*map(str, problems)], [*map(str, warnings)]


def _planned(run: Run, phase: str) -> dict[str, Json]:
    """Return the results of a phase in the plan of `site`, for the active nodes."""
    plans = {name: run.site[name].result(SITE_HOST_PLAN).get("plans", {}).get(phase) for name in run.active}
    return {name: plan["results"] for name, plan in plans.items() if plan and run.info_of(name)["membership"]["state"] == "active"}


def planned_drains(run: Run) -> Json | None:
    """Return the options of the module _drain_impact for the plan of `site`. None if it drains no node."""
    drains = run.own.engine_restart == DRAINED
    keys = {
        "engine": ("_restart_reason",) if drains else (),
        "gwbridge": ("needs_drain",),
        "firewall": ("_restarts_docker", "missing_docker_rules"),
    }
    hosts = [name for phase, own in keys.items() for name, results in _planned(run, phase).items() if any(map(results.get, own))]
    hosts += [name for name in run.active if drains and run.selects("cluster") and must_restart(run, name)]
    batches = [[run.info_of(name)["membership"]["node_id"]] for name in dict.fromkeys(hosts)]
    saved = [name for name, results in _planned(run, "engine").items() if results.get("saved_availability")]
    resumed = [run.info_of(name)["membership"]["node_id"] for name in saved]
    if not (batches and run.live_manager):
        return None
    return {"batches": batches, "resumed": resumed, "allow_interruption": bool(run.own.engine_allow_interruption), **registry_logins(run)}


def planned_restarts(run: Run) -> Json:
    """Return for the plan of `site` the `problems` that would stop a restart later, and the downtimes as `warnings`."""
    engines = {name: results for name, results in _planned(run, "engine").items() if results.get("_restart_reason")}
    versions = {name: results.get("_engine_version", "") for name, results in engines.items()}
    problems, warnings = incompatible_versions(run, versions)
    harms, doubts = newer_engine_messages(run, "active")
    problems += harms
    warnings += doubts
    warnings += update_warnings(run, {name: version_at_join(run, name) for name in run.active})
    # the roles start stopped Engines and unlock managers first, so the majority is not known yet
    if run.live_manager and all(run.info_of(name)["membership"]["state"] not in ("unknown", "locked") for name in run.active):
        problems += _majority_problems(run, {name: results["_restart_reason"] for name, results in engines.items()})
    drains = run.result(SITE_DRAINS)
    problems += drains.get("problems", ())
    warnings += drains.get("downtimes", ())
    return {"problems": problems, "warnings": warnings}


def _majority_problems(run: Run, reasons: Mapping[str, str]) -> Iterator[str]:
    """Yield the restarts that would lose the quorum.

    `reasons` are those of the role engine. The role cluster repairs nodes after new managers have joined.
    """
    nodes = run.info_of(run.live_manager)["nodes"]
    if run.selects("cluster") and not any(joins(run, name) == "manager" for name in run.active):
        repairs = {name: must_restart(run, name) for name in run.active if run.site[name].engine_restart != "never"}
        reasons = {**repairs, **reasons}
    yield from unsaved_key_problems(run, [name for name, why in reasons.items() if why])
    hosts = read_hosts([{"host": name, "membership": run.info_of(name)["membership"], "reason": why} for name, why in reasons.items()])
    yield from map(str, plan_restarts(hosts, nodes, allow_interruption=run.own.engine_allow_interruption).problems)
    for phase, key, reason in (("gwbridge", "needs_drain", "the new docker_gwbridge"), ("firewall", "_restarts_docker", "firewalld")):
        for name, results in _planned(run, phase).items():
            lost = results.get(key) and why_not_now(nodes, run.info_of(name)["membership"]["node_id"])
            if lost:
                yield f"{name}: Docker must restart for {reason}, but {lost}. Start the other managers, and run again."
