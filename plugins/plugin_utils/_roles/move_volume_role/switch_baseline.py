# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects the baseline of the role checks with the one that a restore stores in its history."""

from __future__ import annotations

from dataclasses import replace

from ....module_utils._services.http_checks.answers import FAILED, PASSED
from ....module_utils._services.http_checks.check_results import CheckResults
from ..._model.run import Run
from ..._results.objects import CHECKS_NOTES
from ..checks_role.answers import switch_options


def passed_checks(run: Run) -> tuple[str, ...]:
    """Name the ports and checks of the baseline that have passed, and have failed on no node."""
    answers = run.result(CHECKS_NOTES).get("notes", {}).get("run", {}).get("answers", ())
    passed = {answer["name"] for answer in answers if answer["state"] == PASSED}
    failed = {answer["name"] for answer in answers if answer["state"] == FAILED}
    return tuple(sorted(passed - failed))


def with_stored_baseline(run: Run, baseline: CheckResults) -> CheckResults:
    """Return the baseline in which those checks have passed that the current step of a restore or a move demands."""
    names = switch_options(run).get("must_pass", ())
    answers = []
    for answer in baseline.answers:
        is_demanded = answer.name in names and answer.state == FAILED
        answers.append(replace(answer, state=PASSED) if is_demanded else answer)
    return replace(baseline, answers=answers)
