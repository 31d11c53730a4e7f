# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of the role checks: note the baseline, compare with it, or only read the answers.

A step begins on the manager. If another node must send some checks, it continues there as an `errand`, and ends with `collect`.
"""

import time
from dataclasses import asdict, replace

from ansible.utils.display import Display

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._services.http_checks.answers import BLOCKED, FAILED, Answer, describe, read_answers, show_answers
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults, RemoteCheck
from ....module_utils._services.http_checks.silent_ports import SilentPort, read_silent_ports
from ....module_utils._services.releases.release import Release
from ..._model.run import Run
from ..._results.common import CHECKS_SENT
from ..._results.objects import CHECKS_COMPARED, CHECKS_NOTES
from ..._roles.checks_role import answers as rules
from ..._roles.checks_role.demands import demanding_note
from ..._roles.checks_role.early_checks import is_settled, kept_baseline
from ..._roles.checks_role.faults import NOT_SENT, faulty_checks
from ..._runtime.output import FAULTS, warn_once
from ..._runtime.this_run import begin_operation
from .comparison import Comparison, Mode
from .judging import judge, show_logs
from .sending import Requests
from .waiting import await_all, await_services

NOTE = "note"
COMPARE = "compare"
READ = "read"


def run_step(requests: Requests, step: str, options: Json) -> Json:
    """Return the result of the task. Its `notes` have one baseline for each scope."""
    notes = dict(requests.run.result(CHECKS_NOTES).get("notes", {}))
    if step == COMPARE:
        result = _compare(requests, options) if requests.comparison.scope in notes else _without_baseline(requests.comparison)
    else:
        result = _note(requests, step, options, notes)
    return result if result.get("failed") else {"errands": [], "notes": notes, **result}


def _note(requests: Requests, step: str, options: Json, notes: Json) -> Json:
    """Ask once, and add the answers to the `notes`."""
    run, comparison = requests.run, requests.comparison
    if step == NOTE and not options.get("errand") and comparison.changes_swarm():
        begin_operation(requests.action, requests.variables)
    if step == NOTE and not rules.compares(run):
        return {}
    request = rules.first_request(run, ports=step == NOTE)
    errands: list[Json] = []
    if options.get("errand"):
        return _run_errand(requests, request, options["errand"])
    if options.get("collect"):
        earlier = comparison.noted()
        answers, _silent_ports = _collected(run)
    else:
        early = kept_baseline(request) if comparison.mode is Mode.SITE_RELEASE else None
        try:
            results, urls = await_all(requests, request, time.monotonic(), early)
        except SwarmError as error:
            # this run can be the repair
            Display().warning(f"{error} The run continues without them.")
            notes.pop(comparison.scope, None)
            return {"found": [], "failing": [str(error)]}
        errands, unsent, _silent_ports = _errands(run, results, {})
        earlier = replace(results, answers=(), remote_checks=(), warnings=())
        answers = [*results.answers, *urls, *unsent]
    noted = replace(earlier, answers=[*earlier.answers, *answers])
    notes[comparison.scope] = noted.shown()
    if step == READ:
        return {"errands": errands, **_found(requests, request, noted, answers)}
    tolerated = set(demanding_note(run, comparison.baseline(noted), Release()).answers)
    if comparison.reports_faults:
        # the end of the run judges these
        tolerated.difference_update(faulty_checks(run, noted, answers))
    warn_once(rules.warnings_before([answer for answer in answers if answer in tolerated], request.deployed))
    return {"errands": errands}


def _found(requests: Requests, request: CheckRequest, noted: CheckResults, answers: list[Answer]) -> Json:
    """Return the results of a step that only reads, and show the logs behind those of the new `answers` that fail."""
    failed = [answer for answer in answers if answer.state == FAILED]
    if failed and requests.shows_logs():
        show_logs(requests.look_again(request, failed, noted))
    results = rules.check_results(noted.answers)
    return {"found": show_answers(results), "failing": describe(answer for answer in results if answer.state in (FAILED, BLOCKED))}


def _without_baseline(comparison: Comparison) -> Json:
    """Return the result of a comparison that cannot take place."""
    run = comparison.run
    is_owed = comparison.mode is Mode.SITE_RELEASE and comparison.reports_faults and rules.sends_checks(run)
    return {FAULTS: [NOT_SENT]} if is_owed else {}


def _compare(requests: Requests, options: Json) -> Json:
    """Wait until nothing is worse than in the baseline, and judge the answers."""
    run, comparison = requests.run, requests.comparison
    if not rules.compares(run):
        return {}
    if comparison.mode is Mode.SITE_RELEASE and is_settled(run, comparison.baseline()):
        return {}
    request = comparison.request(bool(options.get("removes_nodes")))
    if options.get("errand"):
        return _run_errand(requests, request, options["errand"])
    if options.get("collect"):
        answers, silent_ports = _collected(run)
        answers += read_answers(run.result(CHECKS_COMPARED)["answers"])
        silent_ports += read_silent_ports(run.result(CHECKS_COMPARED)["silent_ports"])
        return judge(requests, request, answers, silent_ports, verified=False)
    began = time.monotonic()
    results, urls = await_all(requests, request, began, None)
    # the other nodes wait for a slow program until the same deadline, unless the run fails anyway
    fails = rules.worse_answers(request.before or CheckResults(), results.answers)
    errands, unsent, untested_ports = _errands(run, results, {} if fails else {"began": began})
    answers = [*results.answers, *urls, *unsent]
    silent_ports = [*results.silent_ports, *untested_ports]
    if errands:
        # one verdict for all: a URL fails together with the service behind it, which can need a rollback
        return {"errands": errands, "answers": show_answers(answers), "silent_ports": list(map(asdict, silent_ports))}
    return judge(requests, request, answers, silent_ports, results.verified)


def _errands(run: Run, results: CheckResults, waiting: Json) -> tuple[list[Json], list[Answer], list[SilentPort]]:
    """Return the remote checks with their hosts, and the answers and the silent ports of those that have no host."""
    errands: list[Json] = []
    answers: list[Answer] = []
    silent_ports: list[SilentPort] = []
    for remote_check in results.remote_checks:
        host = rules.remote_check_host(run, remote_check)
        if host:
            errands.append({"host": host, "caller": run.caller, **waiting, **asdict(remote_check)})
        else:
            answers += rules.unsent(remote_check, f"the inventory has no host for the node {remote_check.hostname}")
            silent_ports += remote_check.silent_ports
    return errands, answers, silent_ports


def _run_errand(requests: Requests, request: CheckRequest, errand: Json) -> Json:
    results = await_services(requests, replace(request, remote_check=RemoteCheck.read(errand)), began=errand.get("began"))
    return {"check_results": results.shown()}


def _collected(run: Run) -> tuple[list[Answer], list[SilentPort]]:
    """Return the answers and the silent ports of the remote checks."""
    answers: list[Answer] = []
    silent_ports: list[SilentPort] = []
    for result in run.result(CHECKS_SENT)["results"]:
        errand = result["__checks_errand"]
        if "check_results" in result:
            results = CheckResults.read(result["check_results"])
            answers += results.answers
            silent_ports += results.silent_ports
        else:
            remote_check = RemoteCheck.read(errand)
            answers += rules.unsent(remote_check, f"Ansible cannot run a module on {errand['host']}")
            silent_ports += remote_check.silent_ports
    return answers, silent_ports
