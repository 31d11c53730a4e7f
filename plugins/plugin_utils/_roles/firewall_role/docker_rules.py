# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the role firewall does if a reload or a flush has removed rules of Docker."""

from ....module_utils._base.core.table import Json
from ....module_utils._hosts.daemon.zones import RELOAD, RESTART
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.hosts import FIREWALL_DOCKER, FIREWALL_RESULT
from ..maintenance_role.turns import Operation, plan_turns, zone_problems


def after_docker_rules(run: Run, result: Json) -> Json:
    """Add the rules of Docker that are still `lost`, and whether others are `returning`, so that a wait can spare the restart."""
    before = run.result(FIREWALL_RESULT)
    if not before["left"].get("at_risk"):
        return {**result, "lost": [], "returning": False, "stops": False}
    existed = before.get("docker_rules", ()) if before.get("reloads_firewalld") else ()
    gone = [rule for rule in existed if rule not in result.get("docker_rules", ())]
    gone += result.get("missing_docker_rules", ())
    removed = before.get("lost_docker_rules", ())
    if not before.get("reloads_firewalld"):
        # Docker restores rules only after the signal of a reload
        gone += removed
    known = {*before.get("missing_docker_rules", ()), *removed}
    stops = bool(gone) and not run.own.firewall_restart_docker
    returning = bool(gone) and set(gone) != known
    return {**result, "changed": False, "lost": list(dict.fromkeys(gone)), "returning": returning, "stops": stops}


@module_task(after=after_docker_rules)
def await_docker_rules(run: Run) -> Json | None:
    """Return the options that, in check mode, only read which rules of Docker exist."""
    result = run.result(FIREWALL_RESULT)
    return {"state": "absent", "backend": result["backend"], "_without_swarm": True} if result["left"].get("at_risk") else None


@decision()
def plan_firewall_restart(run: Run) -> Json:
    """Plan the restart on this host alone. If no manager can drain it, the plan has only `problems`."""
    starts_firewalld = run.result(FIREWALL_RESULT).get("left", {}).get("start")
    starts = (RELOAD,) if starts_firewalld else (RESTART,)
    if not run.live_manager or run.info.get("membership", {}).get("state") != "active":
        return {"problems": zone_problems(run, [run.host], starts, {})}
    lost = ", ".join(run.result(FIREWALL_DOCKER)["lost"])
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
