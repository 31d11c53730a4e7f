# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows the plans of all hosts as one table. Runs on the controller only."""

from dataclasses import replace
from typing import Any
from uuid import uuid4

from ansible.module_utils.secrets import mask_secrets
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.deploys import announce, route_problems, with_edge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.limits import blocked_edges
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.masking import masking_warning
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import APPLIED, INCOMPLETE, NOT_APPLIED, SitePlan, untested
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.host_results import host_results, rescued_before_plan, without_rescued
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import grouped
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.scope import NOTHING, scope_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import SITE_PLAN
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review import gates as reviews
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.diffs import diff_lines, object_diffs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import lacking_text, render, shown_changes, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import with_comparison
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import isolated_manager
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.exclusive import ROLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.unlisted_nodes import unlisted_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.prune_role.calls import record_role
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.tasks import LATER
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import handles_failure, hosts_in_limit
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.command_plays import runs_alone
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import censored_message
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import (
    FAULTS,
    count_warnings,
    in_site_of_user,
    leave_out,
    readable,
    recall,
    remember,
    show_result,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.waves import written_services
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.project_layout import for_this_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, planning_run, refusal

COMPLETED = {"role": "site", "tasks": "completed"}
RECORD = {"role": "live_manager", "tasks": "applied"}
"""The last file of a run that has a saved plan, or unreachable hosts to name again."""


class ActionModule(ActionBase):
    """Combines the results of `host_plan`."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("path", "_applied"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the plan. Fails if it has problems, if it is not the approved one, or only faults are left."""
        super().run(tmp, task_vars)
        path, checking = self._task.args.get("path") or "", self._task.check_mode
        if self._task.args.get("_applied"):
            return self._record(without_rescued(current_run(self, task_vars or {})), path)
        run = planning_run(self, task_vars or {})
        has_rescue = in_site_of_user(task_vars or {}) and handles_failure(self._task)
        if has_rescue and (failed := rescued_before_plan(run)):
            return refusal(self, [f"{', '.join(failed)}: the run has failed there, so the plan is incomplete. Nothing was changed."])
        plan = self._with_scope(run, reviews.reviewed_plan(run))
        blocked, maybe_blocked = blocked_edges(run) if "firewall" in plan.roles else ([], [])
        plan = replace(plan, problems=(*plan.problems, *route_problems(run), *blocked), warnings=(*plan.warnings, *maybe_blocked))
        edge_lines, edge_warnings = announce(run, plan, hosts_in_limit(self._task))
        warnings = tuple(map(censored_message, (*plan.warnings, *edge_warnings)))
        plan = replace(plan, warnings=warnings, problems=tuple(map(censored_message, plan.problems)))
        plan = replace(plan, faults=tuple(map(censored_message, plan.faults)), notes=tuple(map(censored_message, plan.notes)))
        diffs = object_diffs({host: result["plans"] for host, result in host_results(run).items()}) if self._task.diff else []
        # Ansible shows a diff only for a task that has changed something
        _show(run, plan, [] if checking else diffs, edge_lines)
        for text in untested(run, plan) if checking and not plan.problems else ():
            Display().display(f"Not tested yet: {text}", color="cyan")
        # each plan is made in check mode
        includes = [] if checking else with_comparison(replace(run, check_mode=False), with_edge(run, plan))
        try:
            review = reviews.read_review(run, path)
            gate = reviews.Gate(summary(plan)) if plan.problems else reviews.judge(review, plan)
            outcome = _outcome(applies=not (checking or gate.refusal), has_work=bool(includes))
            reviews.write_plan(review, plan, diffs, gate.status, outcome)
        except SwarmError as error:
            return refusal(self, [f"{error} Nothing was changed."])
        if gate.refusal:
            return refusal(self, [gate.refusal])
        if gate.note:
            Display().display(gate.note, color="green")
        for role in ROLES:
            record_role(run, role, run.hosts.manager or run.host)
        unlisted = unlisted_nodes(run)
        leave_out(isolated_manager(run))
        if not includes:
            # the run ends here, and the summary of the plan is its result
            show_result((), unlisted.open_ports, for_this_project(unlisted.removals, self._task, task_vars or {}))
            if plan.faults:
                return refusal(self, plan.faults)
        remember(FAULTS, plan.faults)
        call = str(uuid4()) if includes and has_rescue else ""
        if call:
            includes.append(COMPLETED)
        if includes and (path or plan.unplanned):
            includes.append(RECORD)
        files = {"_includes": includes, "_files": grouped(run, includes), "_call": call}
        kept = {**_kept(run, plan), "_open_ports": [*unlisted.open_ports], "_removals": [*unlisted.removals], "_notes": [*plan.notes]}
        return {"changed": bool(plan.changes) and checking, "roles": plan.roles, "diff": diffs, **files, **kept}

    def _with_scope(self, run: Run, plan: SitePlan) -> SitePlan:
        """Refuse tags and a limit that leave out the work. Beside other plays, they can be meant for these."""
        found = scope_problems(run)
        if found and runs_alone(self._loader):
            return replace(plan, problems=(*plan.problems, *found))
        return replace(plan, warnings=(*plan.warnings, *found)) if plan.scope == NOTHING else plan

    def _record(self, run: Run, path: str) -> dict[str, Any]:
        """Record the plan as applied, after the last phase. A host that failed since the plan can lack its changes."""
        before = run.result(SITE_PLAN)
        if set(before["_planned"]) - set(run.active):
            return {"changed": False}
        try:
            # a fault fails the run after this task
            if path and not recall(FAULTS):
                reviews.record_applied(path)
        except SwarmError as error:
            return refusal(self, [str(error)])
        if before["_unplanned"]:
            Display().warning(f"The plan was applied. These hosts are unreachable, and not part of it: {', '.join(before['_unplanned'])}.")
        return {"changed": False}


def _outcome(applies: bool, has_work: bool) -> str:
    """Return the outcome that a saved plan has before the first phase."""
    if not applies:
        return NOT_APPLIED
    return INCOMPLETE if has_work else APPLIED


def _kept(run: Run, plan: SitePlan) -> dict[str, Any]:
    """Return what the later tasks need."""
    awaited = {}
    changed: set[str] = set()
    for result in host_results(run).values():
        for phase_plan in result["plans"].values():
            changed |= written_services(phase_plan)
            if phase_plan.get("awaited"):
                awaited[phase_plan["phase"]] = phase_plan["awaited"]
    done = [text for text in (_done(plan), plan.scope, lacking_text(plan)) if text]
    services = {"_awaited": awaited, "_changed_services": sorted(changed)}
    return {"_planned": [*run.active], "_unplanned": [*plan.unplanned], **services, "_done": done}


def _done(plan: SitePlan) -> str:
    """Return the result of the playbook, if it applies the whole plan."""
    applied = replace(plan, changes=tuple(change for change in plan.changes if change.phase not in LATER.values()))
    count = len(shown_changes(applied, details=Display().verbosity > 0))
    if not count:
        return f"No change was needed for {plan.subject or 'the swarm'}."
    noun = "change" if count == 1 else "changes"
    return f"Applied the plan for {plan.subject or 'the swarm'}: {count} {noun}."


def _show(run: Run, plan: SitePlan, diffs: list[dict[str, Any]], edge_lines: list[str]) -> None:
    lines = render(plan, details=Display().verbosity > 0)
    if plan.problems:
        # Ansible shows the summary of a failure
        lines = lines[:-1]
    lines += [(censored_message(line), "cyan") for line in edge_lines]
    for line, color in lines:
        Display().display(line, color=color or None)
    count_warnings(plan.warnings, plan.without_hosts)
    for diff in diffs:
        Display().display(f"\n{diff['after_header']}")
        for line in diff_lines(diff):
            Display().display(line, color={"+": "green", "-": "red"}.get(line[0]))
    warning = masking_warning("\n".join(line for line, _color in lines), run.site[run.hosts.manager or run.host].raw, mask_secrets)
    if warning:
        Display().warning(warning)
