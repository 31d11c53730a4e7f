# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A later ansible-core can lack the private interfaces that only shorten the output. The message must still reach the user."""

import sys
from types import SimpleNamespace

import pytest
from ansible.module_utils._internal import _messages
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime import output
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import short_output

MESSAGE = "node1 is down.\nStart it."
FAILURE = {"failed": True, "msg": MESSAGE}


class Task:
    """Has only the public attributes of a task, and accepts no others."""

    __slots__ = ()
    no_log = ignore_errors = failed_when = until = None


def run(result, task=None):
    """Return what Ansible gets from a task of one of our playbooks."""
    task = task or SimpleNamespace(no_log=None, ignore_errors=None, failed_when=None, until=None, _parent=None)
    action = SimpleNamespace(_task=task, _execute_module=None)
    return output.readable(lambda *_arguments: dict(result))(action, None, {"playbook_dir": str(output.PLAYBOOKS)})


@pytest.fixture(autouse=True)
def default_callback(monkeypatch):
    monkeypatch.setattr(output.constants, "DEFAULT_STDOUT_CALLBACK", "default")
    monkeypatch.setattr(output, "_callback_shows", lambda message: "\n" not in message)


def test_this_ansible_core_prints_the_message_once():
    result = run(FAILURE)
    assert result["exception"].event.msg == MESSAGE
    assert result["msg"] == "See above."


@pytest.mark.parametrize("message", [MESSAGE, "node1 is down."])
@pytest.mark.parametrize(
    "change",
    [
        lambda patch: patch.setitem(sys.modules, short_output.MESSAGES, None),
        lambda patch: patch.delattr(_messages, "ErrorSummary"),
        lambda patch: patch.delattr(_messages, "Event"),
        lambda patch: patch.setattr(_messages, "Event", lambda text: text),
    ],
    ids=["no module", "no ErrorSummary", "no Event", "other arguments"],
)
def test_without_the_classes_of_errors_the_result_keeps_its_message(monkeypatch, change, message):
    change(monkeypatch)
    assert run({"failed": True, "msg": message}) == {"failed": True, "msg": message}


def test_without_the_private_attributes_of_a_task_the_result_keeps_its_message():
    assert run(FAILURE, Task())["msg"] == MESSAGE


def test_an_error_with_a_traceback_stays():
    error = _messages.ErrorSummary(event=_messages.Event(msg="KeyError", formatted_traceback="Traceback"))
    assert run({**FAILURE, "exception": error}) == {**FAILURE, "exception": error}
