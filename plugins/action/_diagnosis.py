# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the evidence of all hosts, and shows the findings. Runs on the controller only."""

import json
import time
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.formats import versioned
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import Cluster, read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import Answer, read_answers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import collect_checks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.cases import TASKS, Case
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import (
    ADDRESS,
    HINT,
    NAME,
    NOT_CHECKED,
    Finding,
    Note,
    same_problem,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.restarts import restarts_last
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_firewall import check_firewall, firewall_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_floating import check_floating
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.investigation import investigate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.checks_access import check_access
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.counts import plan_counts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_applications import (
    checks_to_repeat,
    undeployed_owners,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_standalone import check_standalone
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.answers import check_routes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.junit import doctor_junit
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.metrics import doctor_metrics
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.diagnosis import CHECKS_FOUND, DOCTOR_CHECKS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.evidence import all_evidence
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.files import replace_file, write_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run


class ActionModule(ActionBase):
    """Reads the results of the module `evidence` from the variables of the hosts."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("confirm", "last", "path", "junit", "metrics", "fail", "_plan_checks"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the findings. Fails if there are any, unless `fail` is false."""
        super().run(tmp, task_vars)
        evidence = all_evidence(task_vars or {})
        cluster = read_cluster(evidence)
        variables = task_vars or {}
        if self._task.args.get("_plan_checks"):
            return self._plan_checks(cluster, variables)
        defined, notes = self._against_inventory(cluster, variables)
        planned = DOCTOR_CHECKS.of(variables)
        answers = read_answers(CHECKS_FOUND.of(variables)["results"]) if planned.get("send") else []
        notes += [Note(NOT_CHECKED, "swarm", "checks", problem) for problem in planned.get("problems", ())]
        cases = [*find_causes(cluster, answers, planned.get("undeployed")), *defined]
        findings = investigate(cluster, cases)
        earlier = self._task.args.get("confirm")
        known = set(map(same_problem, earlier or ()))
        # the longer watch of the second reading can find the cause of a symptom of the first one
        repeated = [case for case in cases if known.intersection(_problems_of(case))]
        confirmed = [finding for case, finding in zip(cases, findings, strict=False) if case in repeated]
        if findings and not confirmed and (earlier is None or not self._task.args.get("last", True)):
            return {
                "findings": [finding.shown() for finding in findings],
                "notes": [],
                "confirmed": False,
                "_count": plan_counts(cluster, cases),
                "_repeat": checks_to_repeat(cluster, planned.get("checks", ()), answers),
            }
        notes += find_notes(cluster, repeated, answers)
        for case in cases:
            # a task can make an attempt too rarely for both readings
            if case not in repeated and (case.services or not confirmed):
                notes.append(_seen_once("last", vars(case.finding)))
        current = {same_problem(vars(finding)) for finding in findings}
        for finding in earlier or ():
            if finding["id"] in (NAME, ADDRESS) and same_problem(finding) not in current:
                notes.append(_seen_once("earlier", finding))
        return self._show(restarts_last(cluster, confirmed, notes), evidence, notes, answers)

    def _plan_checks(self, cluster: Cluster, variables: dict[str, Any]) -> dict[str, Any]:
        """Decide whether there are checks to send, and from which manager. A mistake in them must not stop a diagnosis."""
        try:
            run = current_run(self, variables)
            settings = run.site[cluster.live or run.host]
            problems = settings.problems_of(*VARIABLES)
            entries = settings.value("swarm_checks") or ()
            exist = bool(entries) or any(service["has_check"] for service in cluster.services)
            checks = {} if problems else collect_checks(entries, {}).by_name
        except (SwarmError, AnsibleError) as error:
            return {"send": False, "problems": [str(error)]}
        of_services = [check.without_secrets() for check in checks.values() if check.service]
        return {
            "send": exist and not problems,
            "manager": cluster.live,
            "problems": problems,
            "checks": of_services,
            "undeployed": undeployed_owners(cluster, checks),
        }

    def _against_inventory(self, cluster: Cluster, variables: dict[str, Any]) -> tuple[list[Case], list[Note]]:
        """Run the checks that need the inventory. A mistake there must not stop a diagnosis."""
        try:
            run = current_run(self, variables)
            refused = check_access(cluster, run)
            cases = [*check_firewall(cluster, run), *check_floating(cluster, run), *check_standalone(cluster, run)]
            cases += [Case(finding, TASKS, proven=True) for finding in refused]
            route_cases, route_notes = check_routes(run)
            return [*cases, *route_cases], [*firewall_notes(cluster), *route_notes]
        except (SwarmError, AnsibleError) as error:
            return [], [Note(NOT_CHECKED, "swarm", "firewall, floating addresses, standalone containers, teams", str(error))]

    def _show(
        self, findings: Sequence[Finding], evidence: dict[str, Any], notes: Sequence[Note], answers: Sequence[Answer]
    ) -> dict[str, Any]:
        for line, color in render(findings, evidence, Display().verbosity > 0, notes, answers):
            Display().display(line, color=color or None)
        options = self._task.args
        shown = [finding.shown() for finding in findings]
        noted = [note.shown() for note in notes]
        try:
            if options.get("path"):
                report = [versioned("report", finding) for finding in shown]
                write_file(options["path"], json.dumps(report, indent=2) + "\n", "the findings")
            if options.get("junit"):
                write_file(options["junit"], doctor_junit(shown, evidence, noted), "the findings")
            if options.get("metrics"):
                metrics = doctor_metrics(read_cluster(evidence), findings, notes, time.time(), answers)
                replace_file(options["metrics"], metrics, "the metrics")
        except SwarmError as error:
            return {"failed": True, "msg": str(error)}
        if findings and options.get("fail", True):
            # Ansible would print the findings again
            return {"failed": True, "msg": summary(findings, evidence)}
        return {"findings": shown, "notes": noted, "confirmed": True}


def _problems_of(case: Case) -> list[object]:
    """Return what identifies the cause of a case and its symptoms in another diagnosis."""
    return [same_problem(vars(finding)) for finding in (case.finding, *case.symptoms)]


def _seen_once(which: str, finding: Mapping[str, Any]) -> Note:
    text = f"only the {which} diagnosis found: {finding['seen']}"
    if finding["subject"].startswith("service "):
        text += f". Cause: {finding['cause']}"
    return Note(HINT, finding["host"], finding["subject"], text, is_failure=which == "last")
