# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The warnings that Ansible keeps for the result of a task. They can have secrets, and only callbacks get them in public."""

from collections.abc import Callable, Mapping
from importlib import import_module
from typing import Any

from ansible.utils import display

from .changes import expect, needed_to
from .short_output import MESSAGES

hides_secrets = needed_to("hide secrets in warnings")


@hides_secrets
def task_warnings(result: Mapping[str, Any]) -> list[str]:
    """Return the warnings of the current task, with those of its filters and of its module."""
    texts = map(warning_text, [*_kept_warnings(), *(result.get("warnings") or ())])
    return list(filter(None, texts))


@hides_secrets
def warning_text(warning: Any) -> str:
    """Return the text of one of the `warnings` in the result of a module. Empty if it is Ansible's own."""
    if not isinstance(warning, import_module(MESSAGES).WarningSummary):
        return str(warning)
    event = warning.event
    has_further_parts = event.help_text or event.formatted_source_context or event.chain
    return "" if has_further_parts else str(event.msg)


@hides_secrets
def revise_warnings(revised: Callable[[str], str]) -> None:
    """Replace the text of each warning of the current task. An empty text drops it.

    Ansible keeps the warnings of a module here, and not in its result.
    """
    kept = _kept_warnings()
    found = []
    for warning in kept:
        text = warning_text(warning)
        new = revised(text) if text else text
        if new == text:
            found.append(warning)
        elif new:
            found.append(_warning(new))
    kept[:] = found


@hides_secrets
def probe_warnings() -> None:
    """Check that Ansible takes the revised text of a warning."""
    with _context_class()(variables={}) as context:
        context.capture(_warning("text"))
        revise_warnings(str.upper)
        expect(list(map(warning_text, context.get_warnings())) == ["TEXT"], "a warning keeps its text")


def _warning(text: str) -> Any:
    messages = import_module(MESSAGES)
    return messages.WarningSummary(event=messages.Event(msg=text))


def _kept_warnings() -> list[Any]:
    current = _context_class().current(optional=True)
    kept: list[Any] = current._warnings if current else []
    return kept


def _context_class() -> Any:
    return display._display_utils.DeferredWarningContext
