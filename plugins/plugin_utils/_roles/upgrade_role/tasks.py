# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the roles reboot and upgrade: workers in batches, then the managers one at a time, and the leader last."""

import re
from collections.abc import Iterable, Mapping

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._hosts.daemon.series import untested_lines
from ....module_utils._hosts.daemon.upgrade import RECORD
from ..._model.run import Run
from ..._model.tasks import VERIFY, Outcome, decision, last_lines
from ..._results.operations import MAINTENANCE_PLAN, MAINTENANCE_WORK
from ..engine_role.restarts import incompatible_versions
from ..maintenance_role.turns import Operation, listed_nodes, plan_turns

REASONS = {"reboot": "the reboot", "upgrade": "the upgrade"}


def batch_size(name: str, value: object, workers: int) -> int:
    """Return the number of workers in a batch, from a number or a share such as "25%". Raises SwarmError."""
    found = re.fullmatch(r"([1-9]\d*)|([1-9]\d?|100) ?%", str(value).strip())
    if not found:
        raise SwarmError(f"{name}: {value!r} is not a number of workers or a share of them. Use a value such as 1, 5 or 25%.")
    return int(found[1]) if found[1] else max(1, workers * int(found[2]) // 100)


def plan_batches(run: Run, role: str) -> Json:
    """Return the plan for the role maintenance."""
    own = run.own
    found = {name: run.site[name].result(MAINTENANCE_WORK) for name in run.active}
    workers = sum(node["role"] == "worker" for node in listed_nodes(run))
    reasons = {name: REASONS[role] if result["work"] else "" for name, result in found.items()}
    versions = {name: result["engine_version"] for name, result in found.items()}
    operation = Operation(
        role,
        "upgrade",
        "work",
        reasons,
        own.value(f"{role}_wait_timeout"),
        descriptions={name: result["work"] for name, result in found.items()},
        allow_interruption=bool(own.value(f"{role}_allow_interruption")),
        batch_size=batch_size(f"{role}_batch_size", own.value(f"{role}_batch_size"), workers),
        rebalance=bool(own.value(f"{role}_rebalance")),
        require_traffic=True,
        versions=versions,
        # they differ between the hosts, so the module _upgrade has checked them
        starts=(),
    )
    plan = plan_turns(run, operation)
    lines = list(plan["summary"])
    lines += [f"{name}: skipped, because it is not in the swarm" for name in found if name not in plan["members"]]
    if role == "reboot":
        lines += [f"{name}: an interrupted run has already rebooted it" for name, result in found.items() if not result["work"]]
    problems, warnings = incompatible_versions(run, versions)
    lines += warnings
    lines += untested_lines(versions[name] for name in plan["members"])
    if not lines:
        lines.append("No host needs an upgrade.")
    if operation.rebalance:
        lines.append("At the end: spread the tasks evenly")
    all_problems = [*plan["problems"], *problems, *_own_host(run, plan["members"], found)]
    return {**plan, "problems": all_problems, "summary": lines, "record": RECORD}


def _own_host(run: Run, members: Iterable[str], found: Mapping[str, Mapping[str, object]]) -> list[str]:
    """Return a problem if the controller would reboot, which Ansible refuses."""
    local = [host for host in members if run.site[host].text("ansible_connection").rpartition(".")[2] == "local"]
    text = "{0}: Ansible runs on this host, and cannot reboot it. Run the playbook on another host, or add --limit '!{0}'."
    return [text.format(host) for host in local if found[host]["action"] == "reboot"]


def _outcome(run: Run, verb: str) -> Outcome:
    plan = run.result(MAINTENANCE_PLAN)
    hosts = [host for step in plan["steps"] for host in step["hosts"]]
    omitted = [f"{host}: it is not in the swarm." for host in run.active if host not in plan["members"]]
    if not hosts:
        return Outcome([f"No host was {verb}."], omitted)
    return Outcome([f"{verb.capitalize()} {', '.join(hosts)}."], omitted, [VERIFY])


@decision()
def plan_reboot(run: Run) -> Json:
    """Plan the batches of the role reboot."""
    return plan_batches(run, "reboot")


@last_lines()
def reboot_outcome(run: Run) -> Outcome:
    """Name the hosts that were rebooted."""
    return _outcome(run, "rebooted")


@decision()
def plan_upgrade(run: Run) -> Json:
    """Plan the batches of the role upgrade."""
    return plan_batches(run, "upgrade")


@last_lines()
def upgrade_outcome(run: Run) -> Outcome:
    """Name the hosts that were upgraded."""
    return _outcome(run, "upgraded")
