# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits for ports and checks, and shows meanwhile which of them fail."""

import time
from collections.abc import Callable, Sequence
from dataclasses import replace

from ansible.utils.display import Display

from ....module_utils._services.http_checks.answers import Answer, describe, has_passed
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults
from ..._roles.checks_role import answers as rules
from ..._roles.checks_role import released_ports
from ..._runtime.output import warn_once
from .sending import Requests

FIRST_SECONDS, LATER_SECONDS = 3.0, 30.0
"""How long a wait can be silent: at its start, and between two lines."""


def await_aloud(
    ask: Callable[[float], Sequence[Answer]], note: CheckResults | None, seconds: float, has_failed: bool = False
) -> list[Answer]:
    """Return the answers as soon as none is worse than in the note, or after `seconds`. `ask` waits for the time that it gets.

    After a failure, a single pass does not end the wait. `has_failed` says that there was one before it.
    """
    if note is None:
        return list(ask(seconds))
    deadline = time.monotonic() + seconds
    remaining = max(seconds, 0.0)
    part = min(FIRST_SECONDS, remaining)
    rounds = [False] if has_failed else []
    while True:
        answers = list(ask(part))
        worse = rules.worse_answers(note, answers)
        rounds.append(not worse)
        if has_passed(rounds):
            return answers
        if not worse:
            continue
        remaining = min(remaining - part, deadline - time.monotonic())
        if remaining <= 0:
            return answers
        Display().display(f"Waiting for up to {remaining:.0f} s: {'; '.join(describe(worse))}.")
        part = min(LATER_SECONDS, remaining)


def await_all(requests: Requests, request: CheckRequest, began: float, early: CheckResults | None) -> tuple[CheckResults, list[Answer]]:
    """Return the results of the manager, and the answers of the URLs. Both have one deadline, which counts from when the task `began`."""
    run = requests.run
    # if the URLs answer at once, the same run of the module can record the verification
    urls = requests.ask_urls(request, rules.expected_services(run, request.before), 0) if request.before else []
    urls_work = request.before is not None and not rules.worse_answers(request.before, urls)
    verifies = requests.comparison.services_to_verify() if urls_work else []
    results = CheckResults()
    if run.live_manager:
        results = await_services(requests, replace(request, verifies=verifies), early, urls_work, began)
    warn_once(results.warnings)
    if urls_work:
        return results, urls
    seconds = began + request.seconds - time.monotonic()
    return replace(results, verified=False), _await_urls(requests, request, results, seconds)


def _await_urls(requests: Requests, request: CheckRequest, results: CheckResults, seconds: float) -> list[Answer]:
    """Wait for the URLs. In a long wait, a rollback can take the lock."""
    is_offered = False

    def ask(part: float) -> list[Answer]:
        nonlocal is_offered
        if part > FIRST_SECONDS:
            is_offered = True
            requests.offer_lock(only_waits=True)
        return requests.ask_urls(request, results, part)

    urls = await_aloud(ask, request.before, seconds, has_failed=True)
    if is_offered:
        requests.offer_lock(only_waits=False)
    return urls


def await_services(
    requests: Requests, request: CheckRequest, early: CheckResults | None = None, is_last: bool = False, began: float | None = None
) -> CheckResults:
    """Run the module until nothing is worse or the time is over. It cannot print while it waits, so it runs several times.

    The `early` results count as its first run. The time of a program that listens nowhere counts from when the comparison `began`.
    """
    rounds: list[CheckResults] = []

    def ask(seconds: float) -> Sequence[Answer]:
        if rounds:
            # after a failure, one run of the module does not verify a release
            rounds.append(replace(requests.ask_services(replace(request, seconds=seconds, verifies=[])), verified=False))
        else:
            rounds.append(early or requests.ask_services(replace(request, seconds=seconds), is_last))
        return rounds[-1].answers

    answers = await_aloud(ask, request.before, request.seconds)
    overruled = set(rounds[-1].overruled)
    dead = request.failing_ports(rounds[-1].all_silent_ports)
    if dead and request.before and not rules.worse_answers(request.before, answers):
        elapsed = None if began is None else time.monotonic() - began
        longer, line = released_ports.longer_wait(requests.run, request, dead, elapsed)
        if line:
            Display().display(line)
            rounds.append(requests.ask_services(longer))
            overruled |= rounds[-1].changed_since(rounds[-2]).intersection(port.service for port in dead)
    released_ports.check_other_clients(request, {*overruled, *rounds[-1].overruled})
    return rounds[-1]
