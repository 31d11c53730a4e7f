# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Removes the known secrets from all that leaves a module, except for what is listed here.

The controller does so again, since it also knows the secrets that the module only read from Docker.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from .plan import EFFECTS, ROUTE_LABELS
from .private import HIDDEN, hide
from .sensitive import (
    FREE_TEXTS,
    HOSTS,
    KNOWN,
    LISTS,
    NAMES,
    READ_LABELS,
    has_secret_hostname,
    hide_change,
    marked,
    rare_secrets_in,
    secrets_in,
    without_secrets,
)
from .stack import IMAGE_LABEL
from .table import Document, Json
from .wording import describe_change

MODULES = ("services", "containers", "networks", "volumes", "secrets", "configs", "nodes", "_host_plan")
"""These show the texts of users. The others return the state of a host, on which later tasks act."""
FOR_LATER_TASKS = frozenset(
    {
        *("ansible_facts", "results_file", "ansible_job_id"),
        *("results", "pruned", "removed_last", "awaited", "periodic", "unproved", "_pins", "_builds", "_digests", "_unlisted", "_receipt"),
        *(
            "kept",
            "baseline",
            "check_results",
            "_release",
            "_unread_health",
            "_loose_databases",
            "_unmounted",
            "_has_files",
            "_test",
            "_move",
        ),
    }
)
"""What may be shown: the names, addresses and states on which later tasks act. A vault can have these, too."""
QUOTING = frozenset({"msg", "module_stdout", "module_stderr", "warnings", "problems", "logs", "detail", "error", "failure", "last_failure"})
"""Even inside of what may be shown, these can quote an option."""
WORKLOADS = ("services", "containers")
WITH_LABELS = ("networks", "volumes", "secrets", "configs", "nodes")


def censored(result: Document, is_for_user: bool = False) -> Json:
    """Return a result without secrets. The roles need the report of a host, with the images and the mounts that it has only read."""
    if not KNOWN:
        return dict(result)
    is_shown = is_for_user or "steps" in result
    found = _plan(result["steps"], result.get("diff") or ()) if "steps" in result else {}
    for name, value in result.items():
        if name not in found:
            found[name] = _part(name, value, is_shown, is_report="membership" in result)
    return {name: found[name] for name in result}


def with_censored_messages(result: Document) -> Json:
    """Return the result of a module that is none of the MODULES."""
    if not KNOWN:
        return dict(result)
    return {name: _data(name, value) for name, value in result.items()}


def _part(name: str, value: Any, is_shown: bool, is_report: bool) -> Any:
    if name == EFFECTS:
        # the controller takes it out of the result
        return value
    if name == "invocation":
        return logged_options(value)
    if name in WORKLOADS and isinstance(value, list):
        entries = [_entry(entry, is_shown) for entry in value]
        return entries if is_report else [_with_hidden_routes(entry) for entry in entries]
    if name in WITH_LABELS and isinstance(value, list):
        return [_with_hidden_labels(entry) for entry in value] if is_shown else value
    if name == "plans":
        return {phase: censored(plan) for phase, plan in value.items()}
    if name in ("_planned", "progress"):
        return censored(value)
    if name == "_summaries":
        return {without_secrets(state): without_secrets(summary) for state, summary in value.items()}
    may_be_shown = is_report or name in FOR_LATER_TASKS
    return _data(name, value) if may_be_shown else _texts(value)


def _texts(value: Any) -> Any:
    """Return a value without a secret in any text. Its keys can be the names of services, so none of them is an exception."""
    if isinstance(value, Mapping):
        return {name: _texts(inner) for name, inner in value.items()}
    if isinstance(value, LISTS):
        return [_texts(entry) for entry in value]
    return without_secrets(value) if isinstance(value, str) else value


def _data(name: str, value: Any) -> Any:
    if name in QUOTING:
        return _texts(value)
    if isinstance(value, Mapping):
        return {key: _data(key, inner) for key, inner in value.items()}
    return [_data(name, entry) for entry in value] if isinstance(value, LISTS) else value


def logged_options(options: Any) -> Any:
    """Return the options of a module without the texts and the commands that have a secret."""
    if isinstance(options, Mapping):
        return {name: logged_options(value) for name, value in _without_secret_hostnames(options).items()}
    if isinstance(options, LISTS) and any(isinstance(entry, Mapping) for entry in options):
        return [logged_options(entry) for entry in options]
    return HIDDEN if secrets_in(options) else options


def _with_placeholders(value: Any) -> Any:
    """Hide each text that has a secret. Only a whole placeholder can be given back."""
    if isinstance(value, Mapping):
        return {name: inner if _is_needed(str(name)) else _with_placeholders(inner) for name, inner in value.items()}
    if isinstance(value, LISTS):
        return [_with_placeholders(entry) for entry in value]
    return HIDDEN if isinstance(value, str) and rare_secrets_in(value) else value


def _is_needed(name: str) -> bool:
    return name in NAMES or (name.startswith(READ_LABELS) and name != IMAGE_LABEL)


def _entry(entry: Any, in_all_options: bool) -> Any:
    shown = hide(_with_marks(entry))
    if not in_all_options or not isinstance(entry, Mapping):
        return shown
    return _with_placeholders(_without_secret_hostnames(shown))


def _with_hidden_routes(entry: Any) -> Any:
    """Hide the labels for the edge that have a secret. The edge takes them only from the report of a manager."""
    if not isinstance(entry, Mapping) or not entry.get("labels"):
        return entry
    routes = {name: _with_placeholders(text) for name, text in entry["labels"].items() if name.startswith(ROUTE_LABELS)}
    return {**entry, "labels": {**entry["labels"], **routes}}


def _without_secret_hostnames(entry: Document) -> Document:
    return {**entry, HOSTS: {HIDDEN: HIDDEN}} if has_secret_hostname(HOSTS, entry.get(HOSTS)) else entry


def _with_hidden_labels(entry: Any) -> Any:
    if not isinstance(entry, Mapping) or "labels" not in entry:
        return entry
    return {**entry, "labels": _with_placeholders(entry["labels"])}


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
    if step["action"] == "pull" or "item" not in step:
        return {name: reworded(text) for name, text in step.items()}
    action, item, changes = step["description"].partition(step["item"] or " ")
    description = reworded(action) + item + reworded(changes)
    return {**step, "description": description, "impact": reworded(step["impact"])}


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
