# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Removes the known secrets from the result of a module.

The controller does so again, since it also knows the secrets that the module only read from Docker.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from .private import HIDDEN, hide
from .sensitive import (
    FREE_TEXTS,
    HOSTS,
    KNOWN,
    LISTS,
    READ_LABELS,
    has_secret_hostname,
    hide_change,
    marked,
    rare_secrets_in,
    secrets_in,
    without_secrets,
)
from .table import Document, Json
from .wording import describe_change

MESSAGES = ("msg", "problems", "warnings", "failures", "_summaries", "logs")
WORKLOADS = ("services", "containers")
WITH_LABELS = ("networks", "volumes", "secrets", "configs", "nodes")
NAMES = ("name", "id", "stack", "network", "team")
"""Later tasks need them."""


def censored(result: Document, is_for_user: bool = False) -> Json:
    """Return a result without secrets. The roles need the images and the mounts that a module has only read."""
    found = dict(result)
    if not KNOWN:
        return found
    is_shown = is_for_user or "steps" in result
    for name, value in result.items():
        if name in MESSAGES:
            found[name] = _each_text(value, without_secrets)
        elif name == "invocation":
            found[name] = logged_options(value)
        elif name in WORKLOADS and isinstance(value, list):
            found[name] = [_entry(entry, is_shown) for entry in value]
        elif name in WITH_LABELS and isinstance(value, list) and is_shown:
            found[name] = [_with_hidden_labels(entry) for entry in value]
        elif name == "outcomes":
            found[name] = [censored(outcome) for outcome in value]
        elif name == "plans":
            found[name] = {phase: censored(plan) for phase, plan in value.items()}
        elif name == "_planned":
            found[name] = censored(value)
    if result.get("steps") and result.get("diff"):
        found.update(_plan(result["steps"], result["diff"]))
    return found


def logged_options(options: Any) -> Any:
    """Return the options of a module without the texts and the commands that have a secret."""
    if isinstance(options, Mapping):
        return {name: logged_options(value) for name, value in _without_secret_hostnames(options).items()}
    if isinstance(options, LISTS) and any(isinstance(entry, Mapping) for entry in options):
        return [logged_options(entry) for entry in options]
    return HIDDEN if secrets_in(options) else options


def _each_text(value: Any, change: Callable[[str], str]) -> Any:
    if isinstance(value, Mapping):
        names = [name for name in value if name not in NAMES and not str(name).startswith(READ_LABELS)]
        return {**value, **{name: _each_text(value[name], change) for name in names}}
    if isinstance(value, LISTS):
        return [_each_text(entry, change) for entry in value]
    return change(value) if isinstance(value, str) else value


def _entry(entry: Any, in_all_options: bool) -> Any:
    shown = hide(_with_marks(entry))
    if not in_all_options or not isinstance(entry, Mapping):
        return shown
    return _each_text(_without_secret_hostnames(shown), _hidden_as_whole)


def _without_secret_hostnames(entry: Document) -> Document:
    return {**entry, HOSTS: {HIDDEN: HIDDEN}} if has_secret_hostname(HOSTS, entry.get(HOSTS)) else entry


def _with_hidden_labels(entry: Any) -> Any:
    if not isinstance(entry, Mapping) or "labels" not in entry:
        return entry
    return {**entry, "labels": _each_text(entry["labels"], _hidden_as_whole)}


def _hidden_as_whole(text: str) -> str:
    """Hide a text that has a secret. Only a whole placeholder can be given back."""
    return HIDDEN if rare_secrets_in(text) else text


def _with_marks(entry: Any, prefix: str = "") -> Any:
    if not isinstance(entry, Mapping):
        return entry
    found = {}
    for name, value in entry.items():
        option = f"{prefix}{name}"
        found[name] = marked(value) if option in FREE_TEXTS else _with_marks(value, f"{option}.")
    return found


def _plan(steps: Sequence[Document], diffs: Sequence[Document]) -> Json:
    """Return the steps and the diffs. The diffs tell which value a secret replaces in the text of a step."""
    shown = [dict(diff) for diff in diffs]
    wordings: dict[str, str] = {}
    for diff in shown:
        if "before" not in diff:
            continue
        before = {name: _with_marks(entry) for name, entry in diff["before"].items()}
        after = {name: _with_marks(entry) for name, entry in diff["after"].items()}
        diff["before"], diff["after"] = hide_change(before, after)
        for name in after:
            wordings.update(_wordings(before.get(name), after[name]))

    def reworded(text: str) -> str:
        for plain in sorted(wordings, key=len, reverse=True):
            text = text.replace(plain, wordings[plain])
        return without_secrets(text)

    for diff in shown:
        diff.update({name: reworded(text) for name, text in diff.items() if isinstance(text, str)})
    return {"diff": shown, "steps": [_step(step, reworded) for step in steps]}


def _step(step: Document, reworded: Callable[[str], str]) -> Json:
    """Return a step that still names its object. Later tasks need that name, except for an image."""
    if step["action"] == "pull":
        return {name: reworded(text) for name, text in step.items()}
    action, item, changes = step["description"].partition(step["item"] or " ")
    description = reworded(action) + item + reworded(changes)
    # the description also has its old name
    texts = {step["description"]: description, step["impact"]: reworded(step["impact"])}
    return {name: texts.get(text, text) for name, text in step.items()}


def _wordings(before: Any, after: Any, prefix: str = "") -> Iterator[tuple[str, str]]:
    """Yield the text of each change of an option with a secret, and the same text with placeholders."""
    if not (isinstance(before, Mapping) and isinstance(after, Mapping)):
        return
    for name, either in {**before, **after}.items():
        option, empty = f"{prefix}{name}", type(either)()
        old, new = before.get(name, empty), after.get(name, empty)
        if old != new and secrets_in([{name: old}, {name: new}]):
            hidden_old, hidden_new = hide_change({name: old}, {name: new})
            yield describe_change(option, old, new), describe_change(option, hidden_old[name], hidden_new[name])
            yield from _wordings(old, new, f"{option}.")
