# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks restart and rollback: they are deploys whose entries come from the services that run, and not from the inventory."""

import difflib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ....module_utils._base.core.table import Document, Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.spec.schedule import SCHEDULE_LABEL

RESTART, ROLLBACK = "restart", "rollback"


@dataclass
class Entries:
    """The entries of the module `services`, with what the run leaves out and what it refuses."""

    services: list[Json] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)


def running_entries(selection: Mapping[str, Any], services: Sequence[Document], dumped: Collection[str] = ()) -> Entries:
    """Return the entries for a selection. `services` are those of the swarm, and `dumped` names those whose database a backup dumps.

    The selection has the `options` that the inventory adds to the entries, by "stack NAME" and "service NAME".
    """
    options = selection.get("options", {})
    kind, action = selection["kind"], selection["action"]
    key = "stack" if kind == "stack" else "name"
    entries = Entries(problems=unknown_names(kind, selection["names"], {service[key] for service in services}))
    for service in services:
        name = service["name"]
        if service[key] not in selection["names"]:
            continue
        entry = {"name": name}
        if service["stack"]:
            entry.update(options.get(f"stack {service['stack']}", {}), stack=service["stack"])
        entry.update(options.get(f"service {name}", {}))
        if service["is_job"] and kind == "service":
            entries.problems.append(f"service {name}: it is a job, and {action} runs no job. To run it again, see docs/deploy/jobs.md.")
        elif action == ROLLBACK:
            # the labels have the checks, which a rollback also sends if an interrupted one has made all changes
            if not service["is_job"] or SCHEDULE_LABEL in service["labels"]:
                entries.services.append({**entry, "labels": service["labels"], "_earlier_release": True})
        elif service["is_job"]:
            entries.notes.append(f"job {name}: it does not run again.")
        elif service["is_stopped"]:
            entries.notes.append(f"service {name}: it has 0 replicas, so it has no task to restart. To start it, run the playbook scale.")
        elif kind == "stack" and (service["is_database"] or name in dumped):
            entries.notes.append(f"service {name}: it is a database, so it is not restarted. To restart it, use -e service={name}.")
        else:
            entries.services.append({**entry, "force": True})
    return entries


def unknown_names(kind: str, names: Sequence[str], known: Collection[str]) -> list[str]:
    """Return a message for each stack or service that the swarm does not have."""
    existing = sorted(filter(None, known))
    messages = []
    for name in names:
        if name in existing:
            continue
        meant = [other for other in existing if other.endswith(f"_{name}")] or difflib.get_close_matches(name, existing, 1)
        fix = f"Did you mean {meant[0]}?" if meant else f"It has {list_names(existing) or 'none'}."
        messages.append(f"{kind} {name}: the swarm has no {kind} with this name. {fix}")
    return messages


def running_claims(kind: str, names: Sequence[str]) -> list[str]:
    """Return the claims in the queue of deploys. The swarm is not read yet, so each prefix of a service counts as its stack."""
    claims = [f"{kind} {name}" for name in names]
    if kind == "service":
        for name in names:
            claims += [f"stack {name[:position]}" for position, letter in enumerate(name) if letter == "_"]
    return claims
