# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks that fail a run although it has not made them worse. They roll nothing back, and leave no release unverified."""

from collections.abc import Sequence

from ....module_utils._base.core.wording import list_names
from ....module_utils._services.http_checks.answers import BLOCKED, FAILED, STOPPED, UNSENT, Answer, describe
from ....module_utils._services.http_checks.check_results import CheckResults
from ..._model.run import Run
from .answers import (
    answers_for_all,
    checked_services,
    defined_services,
    defined_stacks,
    is_whole_site,
    untested,
    url_checks,
)

REPEAT_SECONDS = 10
"""A check that failed before the run gets no longer than this, since the run has not changed its service."""
LATER_PLAY = "If a later play of this run deploys it, end the last play with the role prune, and set `swarm_prune_follows: true`."
NOT_SENT = "The run has not sent the checks, because no manager could send them before its changes. Run again when a manager answers."


def judged_checks(run: Run, note: CheckResults, answers: Sequence[Answer]) -> list[Answer]:
    """Return the answers of the checks for which a release answers."""
    checked = set(checked_services(run))
    # a URL without a stack or a service can need each of them
    has_all = answers_for_all(run)
    stacks = {**(note.stacks or {}), **defined_stacks(run)}
    urls = {name for name, check in url_checks(run).items() if has_all or check.owners(stacks) & checked}
    return [answer for answer in answers if answer.is_check and (answer.service in checked or answer.name in urls)]


def faulty_checks(run: Run, note: CheckResults, answers: Sequence[Answer]) -> list[Answer]:
    """Return the answers that are faults. A deploy has already demanded its own checks, unless they cannot be sent."""
    judged = judged_checks(run, note, answers)
    faulty = untested([answer for answer in judged if answer.state in (UNSENT, BLOCKED)], judged)
    if is_whole_site(run):
        faulty += [answer for answer in judged if answer.state == FAILED]
    return faulty


def check_faults(run: Run, note: CheckResults, answers: Sequence[Answer]) -> list[str]:
    """Return a fault for each check that fails or cannot be sent at the end of a release."""
    faulty = faulty_checks(run, note, answers)
    failed = [answer for answer in faulty if answer.state == FAILED]
    unsent = describe(answer for answer in faulty if answer.state != FAILED)
    faults = [f"{line}. Correct the service or its check. The playbook doctor finds the cause." for line in describe(failed)]
    if run.plan and not {answer.service for answer in failed} <= {"", *defined_stacks(run)}:
        faults[-1] += f" {LATER_PLAY}"
    faults += [f"{line}. If the port has a limit, add `peers` to its sources. Otherwise, check another port, or a URL." for line in unsent]
    stopped = _stopped_by_others(run, note, judged_checks(run, note, answers)) if is_whole_site(run) else []
    if stopped:
        fix = "Write `replicas` in the inventory or the Compose file: the number to run, or 0 to stay stopped."
        faults.append(f"service {list_names(stopped)}: its checks cannot be sent, because it has 0 replicas. {fix}")
    return faults


def _stopped_by_others(run: Run, note: CheckResults, answers: Sequence[Answer]) -> list[str]:
    """Return the checked services that have 0 replicas, although the inventory does not say so."""
    urls = url_checks(run)
    unasked: set[str] = set()
    for answer in answers:
        if answer.state == STOPPED:
            unasked |= urls[answer.name].owners(note.stacks or {}) if answer.name in urls else {answer.service}
    services = defined_services(run)
    decided = {service["name"] for service in services if service.get("replicas") is not None or service.get("state") == "absent"}
    return sorted(unasked.intersection(note.stopped, (service["name"] for service in services)).difference(decided, note.drained))
