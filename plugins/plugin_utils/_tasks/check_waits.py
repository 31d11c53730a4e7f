# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits for ports and checks, and shows meanwhile which of them fail."""

import time
from collections.abc import Callable, Sequence

from ansible.utils.display import Display

from ...module_utils._services.http_checks.answers import Answer, describe, has_passed
from ...module_utils._services.http_checks.check_results import CheckResults
from .._roles.checks_role.answers import worse_answers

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
        worse = worse_answers(note, answers)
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
