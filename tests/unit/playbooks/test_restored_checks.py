# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook restore_volume demands the checks of its own service, also if they failed before."""

import pytest

from . import conftest
from .conftest import Node, Play
from .test_comparison import BACKUP, WORK


@pytest.mark.parametrize(
    ("service", "before", "message", "last_step"),
    [
        ("web", "failed", "The application does not work", "finish"),
        ("web", "passed", "The swarm is worse", "revert"),
        ("db", "failed", "", "finish"),
    ],
    ids=["still fails", "stops passing", "another service"],
)
def test_a_check_of_web_fails_after_a_restore(play: Play, monkeypatch, service: str, before: str, message: str, last_step: str) -> None:
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), **WORK})
    monkeypatch.setattr(conftest, "PYTHON", conftest.PYTHON.replace('port["is_check"] = False', 'port["is_check"] = True'))
    nodes = {"m1": Node("manager", answers=(before, "failed")), "w1": Node()}

    done = play("restore_volume", nodes, restore_volume_backup="db", swarm_backups=[{**BACKUP, "service": service}])

    assert bool(done.returncode) == bool(message) and message in done.text, done.output
    assert [call.options["step"] for call in done.calls if call.options.get("step") in ("finish", "revert")] == [last_step]
