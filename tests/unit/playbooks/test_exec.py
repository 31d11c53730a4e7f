# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exit code of the playbook exec."""

import pytest

from . import conftest
from .conftest import Node

TASKS = [{"service": "app", "container": "abc", "is_ready": True}]


@pytest.mark.parametrize(
    ("result", "status", "message"),
    [
        ({"exit_code": 0, "timed_out": False}, 0, "The command has run in app on m1."),
        ({"exit_code": 3, "timed_out": False}, 2, "with exit code 3."),
        ({"exit_code": None, "timed_out": True}, 2, "Docker does not stop the command"),
    ],
)
def test_the_run_succeeds_only_with_its_command(play, monkeypatch, result, status, message):
    answers = conftest.answers
    answer = {"tasks": TASKS, "output": "", "omitted": 0, **result}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "_exec": answer})
    done = play("exec", {"m1": Node("manager")}, "-e", "exec_service=app", "-e", "exec_command='/app/migrate --to=3'")
    assert done.returncode == status, done.output
    assert message in done.text
