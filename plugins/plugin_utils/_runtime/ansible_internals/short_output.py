# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shortens the output of a task. Without these interfaces, Ansible prints its usual output."""

from collections.abc import Mapping
from contextlib import suppress
from importlib import import_module
from typing import Any

from .changes import CHANGED_INTERFACE

MESSAGES = "ansible.module_utils._internal._messages"


def without_origin(task: Any) -> None:
    """Keep Ansible from printing the lines of its file below the message if this task fails. No setting turns them off."""
    with suppress(*CHANGED_INTERFACE):
        task._ds = None


def short_error(result: Mapping[str, Any], text: str) -> Any:
    """Return the `exception` with which the line [ERROR] of a failed result has this text, or None to keep the result as it is.

    Ansible would print `msg` there, and again in the result. No setting turns one of them off.
    """
    with suppress(*CHANGED_INTERFACE):
        messages = import_module(MESSAGES)
        error = result.get("exception")
        # an error with a traceback or a cause has more than `msg`, so it stays
        if isinstance(error, messages.ErrorSummary):
            error = error.event.formatted_traceback or error.event.chain
        if not error:
            return messages.ErrorSummary(event=messages.Event(msg=text))
    return None


def handles_failure(task: Any) -> bool:
    """Return whether the play can continue after a failure of the task. A task has no public reference to the blocks around it."""
    if task.ignore_errors or task.failed_when or task.until:
        return True
    try:
        return _has_rescue(task)
    except CHANGED_INTERFACE:
        return True


def _has_rescue(task: Any) -> bool:
    child, parent = task, task._parent
    while parent is not None:
        rescue = getattr(parent, "rescue", None)
        if rescue and child._uuid not in [member._uuid for member in rescue]:
            return True
        child, parent = parent, parent._parent
    return False
