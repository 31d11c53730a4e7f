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
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item, owned, owner_label
from ..._base.core.plan import Call, Plan, Problem, Step, Wait, empty_exclusive_list
from ..._base.core.stack import stack_of
from ..._base.core.table import Json, differences, write
from ..secrets.digest import digest, same_content
from ..secrets.model import (
    DIGEST_LABEL,
    LONGEST_NAME,
    NAME_LABEL,
    SOPS_VALUE,
    STILL_ENCRYPTED,
    VAULT_HEADER,
    Family,
    config_data,
    generation,
    generations,
    labels_of,
    object_name,
    read_content,
    sops_problems,
    vault_problems,
    without_content,
)
from ..secrets.use import (
    IN_PROGRESS,
    lost_objects,
    used,
    with_successors,
)
from ..spec.model import is_job, update_parts
from ..spec.schedule import has_running_run, schedule_of
from .model import ENDED, UPDATED, Contents, Draft, Move, RequestedContents, services_text
from .removals import plan_removals, remove_all

GIT_CRYPT_HEADER = b"\0GITCRYPT\0"


def plan_contents(family: Family, requested: RequestedContents, found: Contents) -> Plan[Contents]:
    """Plan first the new objects, then the updates of all services that use the old ones, then the removal of the old objects."""
    current = generations(found.items)
    names = {item.name for item in requested.items}
    draft = Draft(family, found.services, requested.updated_later, found.outdated)
    draft.entries = names
    draft.names = {item.name for item in found.items}
    draft.lost = lost_objects(found.services, family.noun, {item.id for item in found.items})
    others = [name for name, objects in current.items() if name not in names and requested.exclusive and owned(labels_of(objects[-1]))]
    draft.problems += empty_exclusive_list(family.plural, [item for item in requested.items if item.state == "present"], others)
    unlisted = set(others)
    for name, objects in current.items():
        if name in unlisted:
            remove_all(draft, Item(name, where=f"{family.noun} {name}"), objects, requested.updated_earlier)
        elif name not in names:
            draft.kept += objects
    for item in requested.items:
        objects = current.get(item.name, [])
        if item.state == "absent":
            remove_all(draft, item, objects, requested.updated_earlier)
        else:
            _plan_present(draft, item, objects, requested)
    after = tuple(plan_removals(draft, _plan_moves(draft), requested))
    steps = (*draft.creations, *draft.labels, *draft.waits, *draft.moves, *draft.removals)
    return Plan(found, Contents(_in_order(draft.kept, found.items), after), steps, tuple(draft.problems), tuple(draft.warnings))


def _in_order(kept: Sequence[Item], found: Sequence[Item]) -> tuple[Item, ...]:
    """Return the objects in their current order, new ones last, so that a plan without steps ends in the state in which it starts."""
    position = {item.id: index for index, item in enumerate(found)}
    return tuple(sorted(kept, key=lambda item: position.get(item.id, len(position))))


def _plan_present(draft: Draft, item: Item, objects: Sequence[Item], requested: RequestedContents) -> None:
    """Keep the newest object, or create a newer one. The other objects are replaced."""
    newest = objects[-1] if objects else None
    lost = _lost_versions(draft, item)
    reasons = _reasons(draft, item, newest, requested)
    if newest is None or reasons:
        created = _new_object(draft, item, newest, requested)
        draft.names.add(created.name)
        draft.problems += ciphertext_problems(item, requested.contents.get(item.name, b""))
        draft.warnings += vault_warnings(draft.family, item.name, newest, requested)
        if newest is not None and not _has_content(draft.family, item, newest, requested):
            reason = f"{' and '.join(reasons)} needs a new {draft.family.noun}, and the entry has no content"
            draft.problems.append(Problem(item.where, reason, "set `content`"))
        description = f"create {draft.named(created)}" + (f" to replace {newest.name}: {', '.join(reasons)}" if newest else "")
        body = {**created.document["Spec"], **_content_body(draft.family, item, newest, requested)}
        call = Call("POST", f"{draft.family.path}/create", body=body)
        draft.creations.append(Step("create", draft.named(created), description, call, name=created.name))
        draft.kept.append(replace(created, document={**created.document, "Spec": body} if draft.family.readable else created.document))
        draft.replaced += [(old, created) for old in (*lost, *objects)]
        return
    draft.kept.append(_with_labels(draft, item, newest, requested))
    draft.replaced += [(old, newest) for old in (*lost, *objects[:-1])]


def _lost_versions(draft: Draft, item: Item) -> list[Item]:
    """Return the removed objects of an entry that services still use. Only their names are left."""
    versions = []
    for identity, name in draft.lost.items():
        taken = name in draft.names or name in draft.entries
        if name == item.name or (not taken and re.fullmatch(rf"{re.escape(item.name)}-[0-9]+", name)):
            versions.append(Item(f"{name} (removed)", id=identity))
    return versions


def _reasons(draft: Draft, item: Item, newest: Item | None, requested: RequestedContents) -> list[str]:
    """Return why a new object is necessary, without the content; empty if it is not."""
    content = requested.contents.get(item.name)
    if newest is None:
        if content is None and not item.values.get("driver.name"):
            reason = f"the {draft.family.noun} does not exist yet, and the entry has no content"
            draft.problems.append(Problem(item.where, reason, "set `content`"))
        return []
    changes = differences(draft.family.table, item.values, newest.values)
    reasons = [difference.change for difference in changes if not difference.mutable]
    if generation(newest) <= requested.newer_than.get(item.name, 0):
        reasons.append("force is true")
    if content is not None and _differs(draft, item, content, newest, requested, bool(reasons)):
        reasons.append("new content")
    return reasons


def _differs(draft: Draft, item: Item, content: bytes, newest: Item, requested: RequestedContents, replaced: bool) -> bool:
    """Return whether the newest object has another content, unless `digest` is false. `replaced`: it gets a successor in any case."""
    if draft.family.readable:
        return config_data(newest) != content
    if newest.values.get("driver.name"):
        return not replaced
    current = labels_of(newest).get(DIGEST_LABEL)
    if current:
        return item.name not in requested.without_digest and not same_content(content, current)
    return newest.id in draft.outdated


def _has_content(family: Family, item: Item, newest: Item, requested: RequestedContents) -> bool:
    """Return whether the content of a new object is known: from the entry, from a driver, or from the Engine."""
    driver = item.values.get("driver.name", newest.values.get("driver.name"))
    return family.readable or bool(driver) or item.name in requested.contents


def _content_body(family: Family, item: Item, newest: Item | None, requested: RequestedContents) -> Json:
    """Return the content for the body of a new object. A config without a content in the entry keeps the current one."""
    content = requested.contents.get(item.name)
    if content is None and family.readable and newest is not None:
        content = config_data(newest)
    return {} if content is None else {"Data": base64.b64encode(content).decode()}


def _free_name(draft: Draft, item: Item, newest: Item | None) -> str:
    """Return the name of a new object. It is not the name of another object or entry."""

    def is_taken(name: str) -> bool:
        return name in draft.names or (name != item.name and name in draft.entries)

    count = generation(newest) + 1 if newest else 1
    while is_taken(object_name(item.name, count)):
        count += 1
    name = object_name(item.name, count)
    if len(name) > LONGEST_NAME:
        reason = f"the next object would have the name {name}, and Docker accepts only {LONGEST_NAME} characters"
        draft.problems.append(Problem(item.where, reason, f"create a {draft.family.noun} with a shorter name, and use it in the services"))
    return name


def _new_object(draft: Draft, item: Item, newest: Item | None, requested: RequestedContents) -> Item:
    """Return a new object with the options of the entry, the other options of the newest object, and the labels of this collection."""
    name = _free_name(draft, item, newest)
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


def _with_labels(draft: Draft, item: Item, newest: Item, requested: RequestedContents) -> Item:
    """Return the newest object with the requested labels. The Engine can change nothing else of an object."""
    values = {"labels": item.values["labels"]} if "labels" in item.values else {}
    differing = differences(draft.family.table, values, newest.values)
    spec = without_content(newest.document)
    changes = [difference.change for difference in differing]
    body: Json = write(draft.family.table, values if differing else {}, {"Spec": spec})["Spec"]
    if item.name in requested.without_digest and DIGEST_LABEL in labels_of(newest):
        body["Labels"] = {name: value for name, value in body["Labels"].items() if name != DIGEST_LABEL}
        changes.append("digest removed")
    if not changes:
        return newest
    call = Call("POST", f"{draft.family.path}/{newest.id}/update", {"version": newest.version}, body)
    draft.labels.append(Step("update", draft.named(newest), f"update {draft.named(newest)}: {', '.join(changes)}", call, name=newest.name))
    updated_spec = {**newest.document["Spec"], **body}
    return read_content(draft.family, {**newest.document, "Spec": updated_spec})


def _plan_moves(draft: Draft) -> tuple[Mapping[str, Any], ...]:
    """Plan one update for each service that uses old objects. Returns all services as they will be."""
    noun = draft.family.noun
    successors = {old.id: (new.id, new.name) for old, new in draft.replaced}
    old_names = {old.id: old.name for old, _new in draft.replaced}
    after: list[Mapping[str, Any]] = []
    updated: list[Mapping[str, Any]] = []
    for service in draft.services:
        own = {identity: successors[identity] for identity in sorted(used(service["Spec"], noun) & successors.keys())}
        if not own or service["Spec"]["Name"] in draft.updated_later:
            after.append(service)
            continue
        updated.append(service)
        # a rollback to a removed object never ends
        if not own.keys() & draft.lost.keys():
            draft.waits += _wait_for_update(service)
        draft.moves.append(_move(draft, service, old_names, {identity: name for identity, (_id, name) in own.items()}))
        status = {"UpdateStatus": {"State": "completed"}, "PreviousSpec": service["Spec"]}
        after.append({**service, "Spec": with_successors(service["Spec"], noun, own), **status})
    awaited = [service for service in updated if not is_job(service)]
    if awaited:
        draft.moves.append(_wait_for_services(draft, awaited))
    return tuple(after)


def _wait_for_services(draft: Draft, services: Sequence[Mapping[str, Any]]) -> Step:
    names = sorted(str(service["Spec"]["Name"]) for service in services)
    objects = sorted({draft.named(new) for _old, new in draft.replaced})
    description = f"wait until {services_text(names)} {'runs' if len(names) == 1 else 'run'} with {', '.join(objects)}"
    wait = Wait("the updates have ended")
    parts = max(map(update_parts, services))
    return Step("wait", draft.family.plural, description, wait, awaits=f"{UPDATED}:{' '.join(names)}", parts=parts)


def _wait_for_update(service: Mapping[str, Any]) -> list[Step]:
    """Return the wait for an update that is already in progress, or the run of a job. Another update would interrupt it."""
    name = str(service["Spec"]["Name"])
    if has_running_run(service):
        awaited = f"run of job {name}"
    elif (service.get("UpdateStatus") or {}).get("State") in IN_PROGRESS:
        awaited = f"update of service {name}"
    else:
        return []
    description = f"wait until the current {awaited} has ended"
    wait = Wait(f"the {awaited} has ended")
    return [Step("wait", f"service {name}", description, wait, awaits=f"{ENDED}:{name}", name=name)]


def _move(draft: Draft, service: Mapping[str, Any], old: Mapping[str, str], successors: Mapping[str, str]) -> Step:
    name = str(service["Spec"]["Name"])
    changes = ", ".join(f"{draft.family.noun} {old[identity]} -> {successor}" for identity, successor in successors.items())
    tasks = int((service.get("ServiceStatus") or {}).get("DesiredTasks") or 0)
    noun = "task" if tasks == 1 else "tasks"
    impact = f"replaces {tasks} {noun} in a rolling update" if tasks else ""
    if is_job(service):
        impact = "" if schedule_of(service) else "runs the job again"
    stack = stack_of(service)
    if stack:
        note = f"a `docker stack deploy` of stack {stack} needs `name: {', '.join(successors.values())}` in its file"
        impact = "; ".join(filter(None, (impact, note)))
    call = Move(name, str(service["ID"]), dict(successors))
    return Step("update", f"service {name}", f"update service {name}: {changes}", call, impact, name=name)


def ciphertext_problems(item: Item, content: bytes) -> list[Problem]:
    """Return a problem if a new object would get a ciphertext in place of its content. A container cannot decrypt these."""
    if content.startswith(GIT_CRYPT_HEADER):
        return [Problem(item.where, f"{STILL_ENCRYPTED} git-crypt", "run `git-crypt unlock` in the checkout that has its file")]
    return sops_problems(item.where, content) + vault_problems(item, content)


def vault_warnings(family: Family, name: str, current: Item | None, requested: RequestedContents) -> list[str]:
    """Return the warnings for a new object that replaces the `current` one."""
    content = requested.contents.get(name)
    if content is None:
        return []
    subject = f"{family.noun} {name}"
    if content.startswith(VAULT_HEADER):
        return []
    if SOPS_VALUE.search(content) and not ciphertext_problems(Item(name), content):
        fix = "Unless they decrypt it, use the lookup or the vars plugin community.sops.sops."
        return [f"{subject}: the content has values that SOPS encrypted, and containers get it that way. {fix}"]
    if current is None or not _has_vault_text(family, current, requested.vault_texts.get(name)):
        return []
    return [
        f"{subject} changes now: it has the encrypted text of its vault file, and gets the decrypted content. A database can have the "
        "encrypted text as its password. Change the password in the database first. To keep the encrypted text, add `x-decrypt: false` "
        f"to this {family.noun} in the Compose file."
    ]


def _has_vault_text(family: Family, current: Item, vault_text: bytes | None) -> bool:
    if family.readable:
        return config_data(current).startswith(VAULT_HEADER)
    return vault_text is not None and same_content(vault_text, labels_of(current).get(DIGEST_LABEL, ""))
