# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the calls that have run. A later role no longer sees their variables."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._runtime.output import recall, remember
from ..entries import absent, names, present
from ..exclusive import leaves_to_prune
from ..networks_role.requested import requested_local

CALLS = "calls"


@dataclass(frozen=True)
class Call:
    """One call of a `role`, or of its module. `swarm` has the managers of its swarm, and is empty for a module."""

    role: str
    swarm: Sequence[str] = ()
    present: Sequence[str] = ()
    absent: Sequence[str] = ()
    exclusive: bool = False
    team: str | None = None
    by_host: Mapping[str, Sequence[Json]] = field(default_factory=dict)
    """The absent local networks of each host, or its attachments."""
    is_valid: bool = True
    """False if the call has failed before its entries were known. A `rescue` can continue the play."""


def recorded_calls() -> list[Call]:
    """Return the calls of this run so far."""
    return [Call(**json.loads(text)) for text in recall(CALLS)]


def record_module(module: str, options: Mapping[str, Any]) -> None:
    """Record the entries of a user's task."""
    if module in ("networks", "services") and options.get("scope") != "local" and isinstance(options.get(module), list):
        # the module has not validated them yet
        entries = [entry for entry in options[module] if isinstance(entry, dict) and "name" in entry]
        _record(Call(module, present=names(present(entries))))


def record_role(run: Run, role: str, manager: str) -> None:
    """Record what a call of a role has for the `manager` and the hosts of the play."""
    if not leaves_to_prune(run):
        return
    call = Call(role, run.site.groups.managers)
    if role == "attachments":
        by_host = {host: _attachments(run, host) for host in run.active}
        _record(replace(call, by_host=by_host))
    elif role == "stacks":
        _record(replace(call, present=names(present(run.site[manager].stacks_list))))
    elif role in ("networks", "services"):
        acting = run.site[manager]
        entries = acting.value(f"{role}_list")
        call = replace(call, present=names(present(entries)), exclusive=bool(acting.value(f"{role}_exclusive")))
        if role == "services":
            call = replace(call, team=acting.services_exclusive_team)
        else:
            local = {host: absent_entries(names(absent(requested_local(run.site[host])))) for host in run.active}
            call = replace(call, absent=names(absent(entries)), by_host=local)
        _record(replace(call, is_valid=not acting.problems_of(f"{role}_list")))


def absent_entries(removed: Sequence[str]) -> list[Json]:
    """Return the entries that remove the objects with these names."""
    return [{"name": name, "state": "absent"} for name in removed]


def _attachments(run: Run, host: str) -> list[Json]:
    own = run.site[host]
    exclusive = bool(own.value("attachments_exclusive"))
    return [{"container": each["container"], "network": each["network"], "exclusive": exclusive} for each in present(own.attachments_list)]


def _record(call: Call) -> None:
    remember(CALLS, [json.dumps(asdict(call))])
