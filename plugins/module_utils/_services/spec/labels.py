# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The labels that users write with the prefix of this collection, and those of them that would have no effect."""

from __future__ import annotations

import difflib

from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig
from ..._base.core.wording import quoted
from ..._networks.connectivity.untested_ports import LABEL as UNTESTED_LABEL
from ..._networks.connectivity.untested_ports import parse_entries
from ..http_checks.model import LABEL as CHECK_LABEL
from ..http_checks.model import label_problem
from ..secrets.model import ACCEPT_LABEL
from .local_data import (
    ABANDON_LABEL,
    AWAITS_LABEL,
    CONCURRENT_LABEL,
    DISPOSABLE_LABEL,
    KEEP_LABEL,
    PASSWORD_LABEL,
    SHARED_LABEL,
    label_entries,
)
from .schedule import SCHEDULE_LABEL, TIMEOUT_LABEL

PREFIX = "meshwork.swarm."
OF_JOBS = (SCHEDULE_LABEL, TIMEOUT_LABEL)
OF_DATA = (ABANDON_LABEL, AWAITS_LABEL, CONCURRENT_LABEL, DISPOSABLE_LABEL, KEEP_LABEL, PASSWORD_LABEL, SHARED_LABEL)
KNOWN = (ACCEPT_LABEL, CHECK_LABEL, UNTESTED_LABEL, *OF_DATA, *OF_JOBS)
OPTIONS = ("pinned", "on_failure", "failure_timeout")
"""Options of the inventory that a user can expect to be labels."""


def labels_of(spec: Document) -> dict[str, str]:
    """Return the labels of a service with those of its containers, which `labels` outside of `deploy` are in a Compose file."""
    return {**(dig(spec, ("TaskTemplate", "ContainerSpec", "Labels")) or {}), **(spec.get("Labels") or {})}


def accepts(spec: Document, word: str) -> bool:
    return word.lower() in map(str.lower, label_entries(spec, ACCEPT_LABEL))


def to_accept(word: str) -> str:
    return f"add the label `{ACCEPT_LABEL}: {word}`"


def label_problems(where: str, spec: Document) -> list[Problem]:
    """Return a problem for each label that is unknown or not valid."""
    labels = labels_of(spec)
    problems = []
    for name in sorted(labels):
        if name.lower().startswith(PREFIX) and name not in KNOWN:
            problems.append(Problem(where, f"the label {name} is unknown, and has no effect", _what_was_meant(name)))
        elif name in OF_JOBS and name not in (spec.get("Labels") or {}):
            problems.append(Problem(where, f"the label {name} has no effect on a container", "in a Compose file, move it to deploy.labels"))
    invalid = label_problem(labels)
    if invalid:
        problems.append(Problem(where, f"its check cannot be sent: {invalid}", "correct the label, or remove it"))
    for entry, ports in parse_entries(labels.get(UNTESTED_LABEL, "")).items():
        if not ports:
            reason = f"the label {UNTESTED_LABEL} has {quoted(entry)}, which is no port"
            problems.append(Problem(where, reason, "use a list such as 25,8000-8001, or all"))
    return problems


def _what_was_meant(label: str) -> str:
    word = label.lower().removeprefix(PREFIX)
    if word.startswith("check."):
        return f"""Put all options into the label {CHECK_LABEL}, such as '{{"port": 8080, "path": "/health"}}'."""
    known = [name.removeprefix(PREFIX) for name in KNOWN if name != AWAITS_LABEL]
    meant = difflib.get_close_matches(word, [*known, *OPTIONS], 1)
    if not meant:
        return f"After {PREFIX}, use one of {', '.join(sorted(known))}."
    if meant[0] in OPTIONS:
        return f"Set the option `{meant[0]}` in the entry of swarm_stacks or swarm_services."
    return f"Did you mean {PREFIX}{meant[0]}?"
