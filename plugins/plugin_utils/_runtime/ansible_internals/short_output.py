# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shortens the output of a task. Without these interfaces, Ansible prints its usual output.

Only the text of a warning serves a safeguard, since it can have a secret.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from importlib import import_module
from typing import Any

from ansible.utils import display

from .changes import CHANGED_INTERFACE, expect, needed_to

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


def task_warnings(result: Mapping[str, Any]) -> list[str]:
    """Return the warnings of the current task, with those of its filters and of its module. Only callbacks get them in public."""
    try:
        return _warning_texts([*_deferred_warnings(), *(result.get("warnings") or ())])
    except CHANGED_INTERFACE:
        # Ansible prints them with the result
        return []


def warning_text(warning: Any) -> str:
    """Return the text of one of the `warnings` in the result of a module. Empty if it is Ansible's own."""
    with suppress(*CHANGED_INTERFACE):
        return "".join(_warning_texts([warning]))
    return ""


def _deferred_warnings() -> list[Any]:
    # the class moved during 2.19
    deferred = getattr(display, "_DeferredWarningContext", None) or display._display_utils.DeferredWarningContext
    current = deferred.current(optional=True)
    return list(current.get_warnings()) if current else []


def _warning_texts(warnings: list[Any]) -> list[str]:
    summary = import_module(MESSAGES).WarningSummary
    texts = []
    for warning in warnings:
        if not isinstance(warning, summary):
            texts.append(str(warning))
        # those with further parts are Ansible's own
        elif not (warning.event.help_text or warning.event.formatted_source_context or warning.event.chain):
            texts.append(warning.event.msg)
    return texts


@needed_to("hide secrets in warnings")
def probe_warnings() -> None:
    """Check that the text of a module's warning can be read."""
    messages = import_module(MESSAGES)
    warning = messages.WarningSummary(event=messages.Event(msg="text"))
    expect(_warning_texts([warning]) == ["text"], "a warning has no text")
