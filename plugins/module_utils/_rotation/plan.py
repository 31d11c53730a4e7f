# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of secrets and configs: create a new object for a new content, and update the services.

An old object stays while the previous spec of a service uses it. The update that overwrites this spec removes it.
An interrupted run needs no record. The next run sees the new object, the services that still use an old one, and old objects.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._core.item import Item, owned, owner_label
from .._core.plan import Call, Plan, Problem, Step, Wait, empty_exclusive_list
from .._core.stack import stack_of
from .._core.table import Json, differences, write
from .._secrets.digest import digest, same_content
from .._secrets.model import (
    DIGEST_LABEL,
    LONGEST_NAME,
    NAME_LABEL,
    Family,
    config_data,
    generation,
    generations,
    labels_of,
    logical_name,
    object_name,
    read_content,
    without_content,
)
from .._secrets.use import (
    CAN_ROLL_BACK,
    IN_PROGRESS,
    can_roll_back_to,
    lost_objects,
    previous_users,
    used,
    used_with_previous,
    users,
    with_successors,
)
from .._services.data_change import Change
from .._services.data_rule import judge
from .._services.model import is_job, update_parts
from .._services.old_objects import removal

UPDATED = "updated"
ENDED = "ended"
"""What a step waits for, with the names of services after a colon: they run with the new object, or their current updates have ended."""


@dataclass(frozen=True)
class Contents:
    """All secrets or all configs, and the services of the swarm (GET /services?status=true).

    `outdated` has the IDs of secrets without a digest whose content is not the requested one.
    `nodes` is empty unless a service has local data.
    """

    items: tuple[Item, ...] = ()
    services: tuple[Mapping[str, Any], ...] = ()
    outdated: frozenset[str] = frozenset()
    nodes: Sequence[Item] = field(default=(), compare=False)


@dataclass(frozen=True)
class RequestedContents:
    """The secrets or configs in the options of the module, and the contents by name.

    `salt` is for the digests of new objects. The objects of `without_digest` get no digest. The newest object of each name in `newer_than`
    must have a higher number (`force`). `updated_earlier` are services that an earlier task of the run updates or removes, in check mode.
    `updated_later` are services that a later task updates, with the new object and all other changes.
    The old objects of the names in `without_previous` do not stay for a rollback. With `whole_run`, the plan is only shown, and also has
    the removals that follow the later task.
    """

    items: tuple[Item, ...]
    contents: Mapping[str, bytes] = field(default_factory=dict)
    salt: bytes = b""
    without_digest: frozenset[str] = frozenset()
    newer_than: Mapping[str, int] = field(default_factory=dict)
    exclusive: bool = False
    updated_earlier: frozenset[str] = frozenset()
    updated_later: frozenset[str] = frozenset()
    without_previous: frozenset[str] = frozenset()
    whole_run: bool = False


@dataclass(frozen=True)
class Move:
    """The update of a service that replaces objects (by ID) with newer ones (by name)."""

    service: str
    id: str
    successors: Mapping[str, str]

    def __str__(self) -> str:
        return f"POST /services/{self.id}/update"


@dataclass
class _Draft:
    """The parts of the plan, while it is built. `replaced` has pairs of an old object and its successor, `names` all names in use.

    `lost` has the names of removed objects that services still use, by ID.
    """

    family: Family
    services: tuple[Mapping[str, Any], ...]
    updated_later: frozenset[str] = frozenset()
    outdated: frozenset[str] = frozenset()
    kept: list[Item] = field(default_factory=list)
    creations: list[Step] = field(default_factory=list)
    labels: list[Step] = field(default_factory=list)
    waits: list[Step] = field(default_factory=list)
    moves: list[Step] = field(default_factory=list)
    removals: list[Step] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    replaced: list[tuple[Item, Item]] = field(default_factory=list)
    names: set[str] = field(default_factory=set)
    lost: Mapping[str, str] = field(default_factory=dict)

    def named(self, item: Item) -> str:
        return f"{self.family.noun} {item.name}"


def plan_contents(family: Family, requested: RequestedContents, found: Contents) -> Plan[Contents]:
    """First the new objects, then the updates of all services that use the old ones, then the removal of the old objects."""
    current = generations(found.items)
    names = {item.name for item in requested.items}
    draft = _Draft(family, found.services, requested.updated_later, found.outdated)
    draft.names = {item.name for item in found.items}
    draft.lost = lost_objects(found.services, family.noun, {item.id for item in found.items})
    others = [name for name, objects in current.items() if name not in names and requested.exclusive and owned(labels_of(objects[-1]))]
    draft.problems += empty_exclusive_list(family.plural, [item for item in requested.items if item.state == "present"], others)
    for name, objects in current.items():
        if name in others:
            _remove(draft, Item(name, where=f"{family.noun} {name}"), objects, requested.updated_earlier)
        elif name not in names:
            draft.kept += objects
    for item in requested.items:
        objects = current.get(item.name, [])
        if item.state == "absent":
            _remove(draft, item, objects, requested.updated_earlier)
        else:
            _plan_present(draft, item, objects, requested)
    after = tuple(_plan_removals(draft, _plan_moves(draft), requested))
    moved = {step.name for step in draft.moves}
    specs = [service["Spec"] for service in found.services if service["Spec"]["Name"] in moved]
    verdict = judge(*(Change(spec, spec, found.nodes) for spec in specs))
    draft.problems += verdict.problems
    draft.warnings += verdict.warnings
    steps = (*draft.creations, *draft.labels, *draft.waits, *draft.moves, *draft.removals)
    return Plan(found, Contents(_in_order(draft.kept, found.items), after), steps, tuple(draft.problems), tuple(draft.warnings))


def _in_order(kept: Sequence[Item], found: Sequence[Item]) -> tuple[Item, ...]:
    """The objects in their current order, new ones last, so that a plan without steps ends in the state in which it starts."""
    position = {item.id: index for index, item in enumerate(found)}
    return tuple(sorted(kept, key=lambda item: position.get(item.id, len(position))))


def _remove(draft: _Draft, item: Item, objects: Sequence[Item], updated_earlier: frozenset[str]) -> None:
    """Remove all objects of a name. A problem if a service uses one of them, or can roll back to it."""
    noun = draft.family.noun
    ids = [each.id for each in objects]
    using = {name for identity in ids for name in users(draft.services, noun, identity)} - updated_earlier
    returning = {name for identity in ids for name in can_roll_back_to(draft.services, noun, identity, CAN_ROLL_BACK)} - updated_earlier
    if using:
        fix = f"remove the {noun} from {'this service' if len(using) == 1 else 'these services'} first"
        draft.problems.append(Problem(item.where, f"the {noun} is in use by {_services(using)}", fix))
    elif returning:
        reason = f"the update of {_services(returning)} has not ended and could roll back to this {noun}"
        draft.problems.append(Problem(item.where, reason, "run again after the update"))
    draft.removals += [removal(draft.family, each) for each in objects]
    if not using and not returning:
        for content in objects:
            _warn_of_lost_rollback(draft, content, draft.services)


def _warn_of_lost_rollback(draft: _Draft, content: Item, services: Sequence[Mapping[str, Any]]) -> None:
    names = [service["Spec"]["Name"] for service in previous_users(services, draft.family.noun, content.id)]
    if names:
        draft.warnings.append(f"{draft.named(content)}: after its removal, {_services(names)} cannot roll back to the previous version.")


def _plan_present(draft: _Draft, item: Item, objects: Sequence[Item], requested: RequestedContents) -> None:
    """Keep the newest object, or create a newer one. The other objects are replaced."""
    newest = objects[-1] if objects else None
    lost = _lost_versions(draft, item, requested)
    reasons = _reasons(draft, item, newest, requested)
    if newest is None or reasons:
        created = _new_object(draft, item, newest, requested)
        draft.names.add(created.name)
        if newest is not None and not _has_content(draft.family, item, newest, requested):
            reason = f"{' and '.join(reasons)} needs a new {draft.family.noun}, and the entry has no content"
            draft.problems.append(Problem(item.where, reason, "set `content`"))
        description = f"create {draft.named(created)}" + (f" to replace {newest.name}: {', '.join(reasons)}" if newest else "")
        body = {**created.document["Spec"], **_content_body(draft.family, item, newest, requested)}
        call = Call("POST", f"{draft.family.path}/create", body=body)
        draft.creations.append(Step("create", draft.named(created), description, call, name=created.name))
        draft.kept.append(replace(created, document={**created.document, "Spec": body} if draft.family.readable else created.document))
        draft.replaced += [(each, created) for each in (*lost, *objects)]
        return
    draft.kept.append(_with_labels(draft, item, newest, requested))
    draft.replaced += [(each, newest) for each in (*lost, *objects[:-1])]


def _lost_versions(draft: _Draft, item: Item, requested: RequestedContents) -> list[Item]:
    """Return the removed objects of an entry that services still use. Only their names are left."""
    versions = []
    for identity, name in draft.lost.items():
        taken = name in draft.names or any(entry.name == name for entry in requested.items)
        if name == item.name or (not taken and re.fullmatch(rf"{re.escape(item.name)}-[0-9]+", name)):
            versions.append(Item(f"{name} (removed)", id=identity))
    return versions


def _reasons(draft: _Draft, item: Item, newest: Item | None, requested: RequestedContents) -> list[str]:
    """Why a new object is necessary, without the content; empty if it is not."""
    content = requested.contents.get(item.name)
    if newest is None:
        if content is None and not item.values.get("driver.name"):
            reason = f"the {draft.family.noun} does not exist yet, and the entry has no content"
            draft.problems.append(Problem(item.where, reason, "set `content`"))
        return []
    changes = differences(draft.family.table, item.values, newest.values)
    reasons = [each.change for each in changes if not each.mutable]
    if generation(newest) <= requested.newer_than.get(item.name, 0):
        reasons.append("force is true")
    if content is not None and _differs(draft, item, content, newest, requested, bool(reasons)):
        reasons.append("new content")
    return reasons


def _differs(draft: _Draft, item: Item, content: bytes, newest: Item, requested: RequestedContents, replaced: bool) -> bool:
    """Whether the newest object has another content, unless `digest` is false. `replaced`: it gets a successor in any case."""
    if draft.family.readable:
        return config_data(newest) != content
    if newest.values.get("driver.name"):
        return not replaced
    current = labels_of(newest).get(DIGEST_LABEL)
    if current:
        return item.name not in requested.without_digest and not same_content(content, current)
    return newest.id in draft.outdated


def _has_content(family: Family, item: Item, newest: Item, requested: RequestedContents) -> bool:
    """Whether the content of a new object is known: from the entry, from a driver, or from the Engine."""
    driver = item.values.get("driver.name", newest.values.get("driver.name"))
    return family.readable or bool(driver) or item.name in requested.contents


def _content_body(family: Family, item: Item, newest: Item | None, requested: RequestedContents) -> Json:
    """The content for the body of a new object. A config without a content in the entry keeps the current one."""
    content = requested.contents.get(item.name)
    if content is None and family.readable and newest is not None:
        content = config_data(newest)
    return {} if content is None else {"Data": base64.b64encode(content).decode()}


def _free_name(draft: _Draft, item: Item, newest: Item | None, requested: RequestedContents) -> str:
    """The name of a new object. It is not the name of another object or entry."""
    others = draft.names | {each.name for each in requested.items if each.name != item.name}
    count = generation(newest) + 1 if newest else 1
    while object_name(item.name, count) in others:
        count += 1
    name = object_name(item.name, count)
    if len(name) > LONGEST_NAME:
        reason = f"the next object would have the name {name}, and Docker accepts only {LONGEST_NAME} characters"
        draft.problems.append(Problem(item.where, reason, f"create a {draft.family.noun} with a shorter name, and use it in the services"))
    return name


def _new_object(draft: _Draft, item: Item, newest: Item | None, requested: RequestedContents) -> Item:
    """A new object with the options of the entry, the other options of the newest object, and the labels of this collection."""
    name = _free_name(draft, item, newest, requested)
    kept: Json = {}
    if newest is not None:
        kept = {**without_content(newest.document), "Labels": dict(labels_of(newest))}
        if item.name in requested.contents:
            kept.pop("Driver", None)
    spec: Json = write(draft.family.table, item.values, {"Spec": kept})["Spec"]
    labels = spec.get("Labels") or {}
    labels = {**labels, **owner_label(labels), NAME_LABEL: item.name}
    labels.pop(DIGEST_LABEL, None)
    content = requested.contents.get(item.name)
    if content is not None and not draft.family.readable and item.name not in requested.without_digest:
        labels[DIGEST_LABEL] = digest(content, requested.salt)
    document = {"ID": f"(new {draft.family.noun} {name})", "Version": {"Index": 0}, "Spec": {**spec, "Name": name, "Labels": labels}}
    return read_content(draft.family, document)


def _with_labels(draft: _Draft, item: Item, newest: Item, requested: RequestedContents) -> Item:
    """The newest object with the requested labels. The Engine can change nothing else of an object."""
    values = {"labels": item.values["labels"]} if "labels" in item.values else {}
    differing = differences(draft.family.table, values, newest.values)
    spec = without_content(newest.document)
    changes = [each.change for each in differing]
    body: Json = write(draft.family.table, values if differing else {}, {"Spec": spec})["Spec"]
    if item.name in requested.without_digest and DIGEST_LABEL in labels_of(newest):
        body["Labels"] = {name: value for name, value in body["Labels"].items() if name != DIGEST_LABEL}
        changes.append("digest removed")
    if not changes:
        return newest
    call = Call("POST", f"{draft.family.path}/{newest.id}/update", {"version": newest.version}, body)
    draft.labels.append(Step("update", draft.named(newest), f"update {draft.named(newest)}: {', '.join(changes)}", call, name=newest.name))
    return read_content(draft.family, {**newest.document, "Spec": {**newest.document["Spec"], **body}})


def _plan_moves(draft: _Draft) -> tuple[Mapping[str, Any], ...]:
    """Plan one update for each service that uses old objects. Returns all services as they will be."""
    noun = draft.family.noun
    successors = {old.id: (new.id, new.name) for old, new in draft.replaced}
    after: list[Mapping[str, Any]] = []
    updated: list[Mapping[str, Any]] = []
    for service in draft.services:
        own = {identity: successors[identity] for identity in sorted(used(service["Spec"], noun) & set(successors))}
        if not own or service["Spec"]["Name"] in draft.updated_later:
            after.append(service)
            continue
        updated.append(service)
        # a rollback to a removed object never ends
        if not own.keys() & draft.lost.keys():
            draft.waits += _wait_for_update(service)
        draft.moves.append(_move(draft, service, {identity: name for identity, (_id, name) in own.items()}))
        status = {"UpdateStatus": {"State": "completed"}, "PreviousSpec": service["Spec"]}
        after.append({**service, "Spec": with_successors(service["Spec"], noun, own), **status})
    awaited = [service for service in updated if not is_job(service)]
    if awaited:
        draft.moves.append(_wait_for_services(draft, awaited))
    return tuple(after)


def _wait_for_services(draft: _Draft, services: Sequence[Mapping[str, Any]]) -> Step:
    names = sorted(str(each["Spec"]["Name"]) for each in services)
    objects = sorted({draft.named(new) for _old, new in draft.replaced})
    description = f"wait until {_services(names)} {'runs' if len(names) == 1 else 'run'} with {', '.join(objects)}"
    wait = Wait("the updates have ended")
    parts = max(map(update_parts, services))
    return Step("wait", draft.family.plural, description, wait, awaits=f"{UPDATED}:{' '.join(names)}", parts=parts)


def _services(names: Collection[str]) -> str:
    return f"service{'' if len(names) == 1 else 's'} {', '.join(sorted(names))}"


def _stays_for_rollback(draft: _Draft, old: Item, newest: Item, services: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether an old object stays until a later release. `services` are as they will be."""
    noun = draft.family.noun
    if any(old.id in used_with_previous(service, noun) for service in services):
        return True
    # only a release removes it, so that an update by another client is no drift
    using: set[str] = set()
    for version, successor in draft.replaced:
        if successor.id == newest.id:
            using.update(users(services, noun, version.id), users(services, noun, newest.id))
    return bool(using) and not any(move.name in using for move in draft.moves)


def _plan_removals(draft: _Draft, services: Sequence[Mapping[str, Any]], requested: RequestedContents) -> list[Mapping[str, Any]]:
    """Plan the removal of old objects after no update can roll back to them. Returns the services as they will be then."""
    noun = draft.family.noun
    awaited: set[str] = set()
    later = [each for each in services if each["Spec"]["Name"] in draft.updated_later]
    others = [each for each in services if each["Spec"]["Name"] not in draft.updated_later]
    for old, newest in draft.replaced:
        if old.id in draft.lost:
            continue
        paused = can_roll_back_to(others, noun, old.id, set(CAN_ROLL_BACK) - set(IN_PROGRESS))
        if paused:
            reason = f"{draft.named(old)} was not removed, because the update of {_services(paused)} is paused and could roll back to it"
            draft.warnings.append(f"{reason}. Fix the service, and run again.")
            draft.kept.append(old)
            continue
        awaited |= set(can_roll_back_to(others, noun, old.id, IN_PROGRESS))
        if logical_name(old) not in requested.without_previous and _stays_for_rollback(draft, old, newest, services):
            draft.kept.append(old)
            continue
        needed_by = [*users(later, noun, old.id), *can_roll_back_to(later, noun, old.id, CAN_ROLL_BACK)]
        if needed_by:
            draft.kept.append(old)
            if requested.whole_run:
                draft.warnings.append(f"{draft.named(old)}: if the release fails, it is not removed, and services can continue to use it.")
                impact = f"after the update of {_services(needed_by)}, which then cannot roll back"
                draft.removals.append(replace(removal(draft.family, old), call=Wait("the updates have ended"), impact=impact))
            continue
        draft.removals.append(removal(draft.family, old))
        _warn_of_lost_rollback(draft, old, services)
    if awaited:
        description = f"wait until the update of {_services(awaited)} has ended"
        wait = Step("wait", draft.family.plural, description, Wait("the updates have ended"), awaits=f"{ENDED}:{' '.join(sorted(awaited))}")
        draft.removals.insert(0, wait)
    return [{**each, "UpdateStatus": {"State": "completed"}} if each["Spec"]["Name"] in awaited else each for each in services]


def _wait_for_update(service: Mapping[str, Any]) -> list[Step]:
    """The wait for an update that is already in progress. Another update would interrupt it."""
    name = str(service["Spec"]["Name"])
    if (service.get("UpdateStatus") or {}).get("State") not in IN_PROGRESS:
        return []
    description = f"wait until the current update of service {name} has ended"
    wait = Wait(f"the update of service {name} has ended")
    return [Step("wait", f"service {name}", description, wait, awaits=f"{ENDED}:{name}", name=name)]


def _move(draft: _Draft, service: Mapping[str, Any], successors: Mapping[str, str]) -> Step:
    old = {item.id: item.name for item, _new in draft.replaced}
    name = str(service["Spec"]["Name"])
    changes = ", ".join(f"{draft.family.noun} {old[identity]} -> {successor}" for identity, successor in successors.items())
    tasks = int((service.get("ServiceStatus") or {}).get("DesiredTasks") or 0)
    impact = f"replaces {tasks} task{'' if tasks == 1 else 's'} in a rolling update" if tasks else ""
    if is_job(service):
        impact = "runs the job again"
    stack = stack_of(service)
    if stack:
        draft.warnings.append(
            f"service {name}: the compose file of stack {stack} still uses the old {draft.family.noun}. "
            f"Set `name: {', '.join(successors.values())}` there before the next `docker stack deploy`."
        )
    call = Move(name, str(service["ID"]), dict(successors))
    return Step("update", f"service {name}", f"update service {name}: {changes}", call, impact, name=name)
