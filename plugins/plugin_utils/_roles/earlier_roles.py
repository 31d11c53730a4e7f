# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In check mode, what an earlier role of the play creates does not exist, and what it removes is still there.

The variables of that role are not visible to a later one. So the registered result of each task has what all runs of it have planned.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.variables import Variables
from .._results.objects import CONTENTS, NETWORKS_RESULT, SERVICES_RESULT, STACKS_RESULT
from .._results.result import Result
from .entries import absent, names, present
from .networks_role.requested import defined_network

REGISTERED: dict[str, Result[Mapping[str, Any]]] = {
    "networks": NETWORKS_RESULT,
    **CONTENTS,
    "services": SERVICES_RESULT,
    "stacks": STACKS_RESULT,
}
CREATED = ("networks", "secrets", "configs")


def recorded(run: Run, subject: str, result: Json) -> Json:
    """Return the result of a task, with what it would change."""
    if not run.check_mode:
        return result
    earlier = run.result(REGISTERED[subject]).get("_planned", ())
    return {**result, "_planned": [*earlier, *_planned(run.own, subject)]}


def _entries_by_kind(own: Variables, subject: str) -> dict[str, Sequence[Json]]:
    if subject in ("networks", "services"):
        return {subject: own.value(f"{subject}_list")}
    if subject != "stacks":
        return {subject: own.value(f"services_{subject}")}
    lists: dict[str, Sequence[Json]] = {}
    for kind in (*CREATED, "services"):
        lists[kind] = [entry for stack in own.stacks for entry in getattr(stack, kind)]
    return lists


def _planned(own: Variables, subject: str) -> Iterator[Json]:
    lists = _entries_by_kind(own, subject)
    for kind in CREATED:
        for entry in present(lists.get(kind, ())):
            record = {"kind": kind, "name": entry["name"]}
            if entry.get("attachable"):
                record["attachable"] = defined_network(entry)
            yield record
    for service in lists.get("services", ()):
        yield {"kind": "services", "name": service["name"], "uses": _uses(service)}


def _uses(service: Json) -> Json:
    """Return the objects that a service has afterwards, for each kind that its entry sets."""
    keys = {"networks": "name", "secrets": "source", "configs": "source"}
    if service.get("state") == "absent":
        return dict.fromkeys(keys, ())
    uses = {}
    for kind, key in keys.items():
        if service.get(kind) is not None:
            uses[kind] = [entry.get(key) for entry in service[kind]]
    return uses


def with_planned(run: Run, subject: str, options: Json | None) -> Json | None:
    """Return the options of a task, with what the earlier roles would have changed."""
    found = [record for result in REGISTERED.values() for record in run.result(result).get("_planned", ())]
    if not (options and found and run.check_mode) or run.pending("networks", "services", "stacks", "containers"):
        return options
    created = {kind: names(record for record in found if record["kind"] == kind) for kind in CREATED}
    if subject in ("services", "stacks"):
        key = "planned" if subject == "services" else "_planned"
        joined = {kind: _joined(options[key][kind], created[kind]) for kind in CREATED}
        return {**options, key: {**options[key], **joined}}
    if "planned_networks" in options:
        attachable = {record["name"]: record["attachable"] for record in found if "attachable" in record}
        defined = {**attachable, **options.get("_swarm_networks", {})}
        return {**options, "planned_networks": _joined(options["planned_networks"], attachable), "_swarm_networks": defined}
    return _with_earlier_services(subject, options, found)


def _with_earlier_services(kind: str, options: Json, found: Sequence[Any]) -> Json:
    """Add the services that earlier roles updated. An object can be removed after its services have left it."""
    removed = set(names(absent(options.get(kind, ()))))
    left = [record["name"] for record in found if kind in record.get("uses", ()) and removed.isdisjoint(record["uses"][kind])]
    if not (removed and left):
        return options
    return {**options, "services_updated_earlier": _joined(options.get("services_updated_earlier", ()), left)}


def _joined(first: Iterable[str], second: Iterable[str]) -> list[str]:
    return list(dict.fromkeys((*first, *second)))
