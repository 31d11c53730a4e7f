# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warns about labels of a service that have the prefix of this collection, but no effect."""

from __future__ import annotations

import difflib

from ..._base.core.errors import about
from ..._base.core.item import Item
from ..._networks.connectivity.untested_ports import LABEL as UNTESTED_LABEL
from ..._networks.connectivity.untested_ports import parse_entries
from ..http_checks.model import LABEL as CHECK_LABEL
from ..http_checks.model import label_problem
from .local_data import ABANDON_LABEL, AWAITS_LABEL, CONCURRENT_LABEL, DISPOSABLE_LABEL, SHARED_LABEL
from .schedule import SCHEDULE_LABEL, TIMEOUT_LABEL

PREFIX = "meshwork.swarm."
OF_JOBS = (SCHEDULE_LABEL, TIMEOUT_LABEL)
KNOWN = (CHECK_LABEL, UNTESTED_LABEL, ABANDON_LABEL, AWAITS_LABEL, CONCURRENT_LABEL, DISPOSABLE_LABEL, SHARED_LABEL, *OF_JOBS)
OPTIONS = ("pinned", "on_failure", "failure_timeout")
"""Options of the inventory that a user can expect to be labels."""


def label_warnings(service: Item) -> list[str]:
    """Return a warning for each label that is unknown or not valid."""
    labels = {**(service.values.get("container_labels") or {}), **(service.values.get("labels") or {})}
    warnings = []
    for name in sorted(labels):
        if name.lower().startswith(PREFIX) and name not in KNOWN:
            warnings.append(f"the label {name} is unknown, and has no effect. {_what_was_meant(name)}")
        elif name in OF_JOBS and name not in (service.values.get("labels") or {}):
            warnings.append(f"the label {name} has no effect on a container. In a Compose file, move it to deploy.labels.")
    problem = label_problem(labels)
    if problem:
        warnings.append(f"its check is not sent: {problem}")
    for entry, ports in parse_entries(labels.get(UNTESTED_LABEL, "")).items():
        if not ports:
            warnings.append(f"the label {UNTESTED_LABEL} has {entry!r}, which is no port. Use a list such as 25,8000-8001, or all.")
    return [about(service.where, warning) for warning in warnings]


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
