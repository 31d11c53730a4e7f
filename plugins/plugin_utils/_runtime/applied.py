# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps that a playbook has applied so far, for its last lines after a failure."""

import json
from collections.abc import Iterable, Mapping
from typing import Any

from ...module_utils._base.core.wording import list_names
from .known_secrets import censored_message
from .output import remember, take

APPLIED, RESTORED = "applied", "restored"
SHOWN = 20
WITHOUT_CHANGE = ("wait", "check")
SWARM = ""
"""In place of a host, for what belongs to the whole swarm."""


def note_applied(host: str, result: Mapping[str, Any]) -> None:
    """Keep the steps in the result of a module. One that has failed returns only those that it has applied."""
    note_restored(host, result.get("_restored", ()))
    if result.get("failed") and result.get("confirmation_pending"):
        # the host returns to its previous firewall rules
        return
    records = []
    for step in result.get("steps", ()):
        if step["action"] not in WITHOUT_CHANGE:
            records.append(json.dumps([host, censored_message(step.get("item", "")), censored_message(step["description"])]))
    if records:
        remember(APPLIED, records)


def note_restored(host: str, items: Iterable[str]) -> None:
    """Keep the items of steps, such as "service web", that have their previous state again."""
    records = [json.dumps([host, censored_message(item)]) for item in items]
    if records:
        remember(RESTORED, records)


def take_applied() -> list[str]:
    """Return the lines about the steps that stay applied, and forget them. Of many, the last ones are shown."""
    restored = {tuple(json.loads(record)) for record in take(RESTORED)}
    hosts_of: dict[str, set[str]] = {}
    for host, item, text in map(json.loads, take(APPLIED)):
        if (host, item) not in restored:
            hosts_of.setdefault(text, set()).add(host)
    if not hosts_of:
        return []
    lines = []
    for text, hosts in hosts_of.items():
        lines.append(f"  {text}" if SWARM in hosts else f"  {list_names(sorted(hosts))}: {text}")
    hidden = [f"  {len(lines) - SHOWN} earlier steps of the plan above"] if len(lines) > SHOWN else []
    return ["It has applied:", *hidden, *lines[-SHOWN:]]
