# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A check that passes once between failures has not passed, also if the controller splits a wait into parts."""

import itertools

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import FAILED, PASSED, Answer
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.check_results import CheckResults
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.waiting import await_aloud


@pytest.mark.parametrize(
    ("states", "has_failed", "result"),
    [
        ([PASSED, FAILED], False, PASSED),
        ([PASSED, FAILED], True, FAILED),
        ([FAILED, PASSED, PASSED], False, FAILED),
        ([FAILED, PASSED, PASSED, PASSED], False, PASSED),
    ],
)
def test_the_parts_of_a_wait_remember_its_failures(states, has_failed, result):
    answers = itertools.cycle([Answer("check web", "web", state=state)] for state in states)
    note = CheckResults([Answer("check web", "web", state=PASSED)])
    (answer,) = await_aloud(lambda _seconds: next(answers), note, 120, has_failed)
    assert answer.state == result
