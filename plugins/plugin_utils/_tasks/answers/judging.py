# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the last answers of a comparison: it verifies the release, or fails the task after the rollback."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace

from ansible.utils.display import Display

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.lock_holder import LOST
from ....module_utils._base.core.table import Json
from ....module_utils._services.http_checks.answers import Answer
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults, url_targets, with_owners
from ....module_utils._services.http_checks.silent_ports import SilentPort, silent_lines, with_rollback
from ..._roles.checks_role import answers as rules
from ..._roles.checks_role import released_ports
from ..._roles.checks_role.failed_checks import end_with_failed_checks, released_services, stopped_by_rollback
from ..._roles.checks_role.faults import check_faults, faulty_checks
from ..._runtime.lock_keeper import LockState
from ..._runtime.output import FAULTS, SILENT_PORTS, warn_once
from ..task import refusal
from .sending import Requests
from .waiting import await_services


def judge(requests: Requests, request: CheckRequest, answers: list[Answer], silent_ports: Sequence[SilentPort], verified: bool) -> Json:
    """Return the failure of the task if an answer is worse than in the baseline. Otherwise, the release is verified."""
    run, comparison = requests.run, requests.comparison
    before = request.before or CheckResults()
    named = {answer.name for answer in faulty_checks(run, before, answers)} if comparison.reports_faults else set()
    warn_once(rules.warnings_after(before, [answer for answer in answers if answer.name not in named]))
    failed = rules.worse_answers(before, answers)
    urls = rules.url_checks(run)
    now = before
    if any(answer.name in urls or requests.shows_logs() for answer in failed):
        # another deploy can have begun during the wait
        now = requests.look_again(request, failed, before)
        relevant = {target.answer.name for target in url_targets(urls, request, now)}
        failed = [answer for answer in failed if answer.name in relevant or answer.name not in urls]
    if failed:
        return _fail(requests, request, failed, replace(now, answers=answers, silent_ports=silent_ports))
    if any(port.listens for port in request.failing_ports(silent_ports)):
        # the program can have begun to listen after the last request
        silent_ports = released_ports.still_silent(before, silent_ports, await_services(requests, request))
    dead = request.failing_ports(silent_ports)
    if dead:
        broken = released_ports.broken_services(comparison.baseline(), dead)
        return _end_release(requests, released_ports.failure_message(with_rollback(dead, stopped_by_rollback(run, broken))), broken)
    if not verified and comparison.services_to_verify():
        requests.ask_services(CheckRequest(ports=False, only_services=[], verifies=comparison.services_to_verify()), is_last=True)
    faults = check_faults(run, before, answers) if comparison.reports_faults else []
    return {SILENT_PORTS: silent_lines(silent_ports), **({FAULTS: faults} if faults else {})}


def _fail(requests: Requests, request: CheckRequest, failed: list[Answer], now: CheckResults) -> Json:
    """Return the failure of the task, after the rollback of the services whose checks or ports this release has broken."""
    run = requests.run
    show_logs(now)
    baseline = requests.comparison.baseline()
    worse = rules.worse_answers(baseline, failed)
    if not requests.comparison.is_release:
        return {**refusal(requests.action, [rules.failure_message(failed, baseline, request.seconds)]), "failed_before": not worse}
    urls = rules.url_checks(run)
    failing = {answer.service for answer in with_owners(worse, urls, rules.defined_stacks(run))}
    failing |= rules.without_answer(worse, now.answers)
    stopped = stopped_by_rollback(run, failing)
    message = rules.failure_message(failed, baseline, request.seconds, can_wait=not stopped)
    if any(answer.name in urls and not urls[answer.name].owner for answer in worse):
        message += " " + rules.unowned_url_advice(request.changed_by_others(now))
    _note_broken(requests, worse)
    causes = silent_lines([port for port in with_rollback(now.silent_ports, stopped) if port.cause])
    return _end_release(requests, "\n".join([message, *causes]), failing)


def _end_release(requests: Requests, message: str, failing: Collection[str]) -> Json:
    ended = end_with_failed_checks(requests.run, message, failing, requests.run_services)
    return {**refusal(requests.action, [ended["msg"]]), "changed": bool(ended.get("changed"))}


def _note_broken(requests: Requests, worse: list[Answer]) -> None:
    """Add the broken ports and checks of other services to the record of a release. Otherwise, a retry would accept them."""
    released = released_services(requests.run)
    # the baseline also demands what the unverified release of another service broke before this run
    new = rules.worse_answers(requests.comparison.noted(), worse)
    broken = sorted({answer.name for answer in new if answer.service and answer.service not in released})
    _since, lock = LockState().read()
    if released and broken and lock != LOST:
        with suppress(SwarmError):
            requests.ask_services(CheckRequest(ports=False, only_services=[], blamed=released, broken=broken))


def show_logs(results: CheckResults) -> None:
    """Print the logs behind the failed checks."""
    for service, lines in results.logs.items():
        if lines:
            quoted = [f"  | {line}" for line in lines]
            Display().display("\n".join([f"{service}: a check fails. The log of a task ends with:", *quoted]))
