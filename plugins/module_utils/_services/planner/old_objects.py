# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The old objects that a rollback of services still needs, and those that a release leaves without a use.

Docker keeps one previous spec of a service, and an update overwrites it. So the objects of release 1
stay during release 2, for `docker service rollback`, and release 3 removes them.
"""

from __future__ import annotations

from collections.abc import Collection, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass

from ..._base.core.item import Item
from ..._base.core.plan import Call, Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, dig
from ..secrets.model import CONFIG, SECRET, Family, generations
from ..secrets.use import CAN_ROLL_BACK, used, used_with_previous
from ..spec.model import is_job
from .fingerprints import changed_options


@dataclass(frozen=True)
class ContentRemoval(Call):
    """The removal of the secret or config with the ID `identity`."""

    identity: str = ""


def remove_old_objects(
    steps: Sequence[Step], services: Sequence[Item], objects: Mapping[str, Sequence[Item]], unverified: Container[str] = ()
) -> list[Step]:
    """Return the removals that follow the steps of services.

    `objects` has all secrets and configs by their noun. Only those of a changed service count, so
    that an update by another client, such as `docker service scale`, is no drift. If the last update
    of a service has not succeeded, an old object can be the only one that works, so all of them stay.
    """
    changed: list[Document] = []
    failed: list[Document] = []
    after = {service.name: service.document for service in services}
    for step in steps:
        if step.action == "remove":
            changed.append(after.pop(step.name))
        elif step.action == "create":
            after[step.name] = {"Spec": step.call.body}
        elif step.action == "update":
            if step.name in unverified or not _works(after[step.name]):
                failed.append(after[step.name])
            # after a restart or a scale, the playbook rollback still needs the objects of the earlier release
            if changed_options(after[step.name]["Spec"], step.call.body):
                changed.append(after[step.name])
            after[step.name] = {"Spec": step.call.body, "PreviousSpec": after[step.name]["Spec"]}
    removals = []
    for family in (SECRET, CONFIG):
        touched = _used_by(changed, family)
        of_unverified = _used_by(failed, family)
        needed = _used_by(list(after.values()), family)
        for versions in generations(objects.get(family.noun, ())).values():
            identities = {version.id for version in versions}
            if identities & touched and not identities & of_unverified:
                removals += [removal(family, old) for old in versions[:-1] if old.id not in needed]
    return removals


def removal(family: Family, content: Item) -> Step:
    """Return the step that removes an object of a secret or config."""
    subject = f"{family.noun} {content.name}"
    call = ContentRemoval("DELETE", f"{family.path}/{content.id}", identity=content.id)
    return Step("remove", subject, f"remove {subject}", call, name=content.name)


def _works(service: Document) -> bool:
    """Return whether the last update of a service has ended, and it is not without tasks."""
    if dig(service, ("UpdateStatus", "State")) in CAN_ROLL_BACK:
        return False
    status = service.get("ServiceStatus") or {}
    return is_job(service) or not status.get("DesiredTasks") or bool(status.get("RunningTasks"))


def _used_by(services: Sequence[Document], family: Family) -> set[str]:
    identities: set[str] = set()
    for service in services:
        identities |= used_with_previous(service, family.noun)
    return identities


def after_calls(path: str, calls: Collection[str], listed: Iterable[Document]) -> list[Document]:
    """Return the list at a path, such as /services, after planned calls, as far as a rollback depends on it.

    Removed secrets and configs are gone, and the spec of an updated service is also its previous one.
    """
    remaining: list[Document] = []
    for document in listed:
        address = f"{path}/{document['ID']}"
        if path == "/services" and f"POST {address}/update" in calls:
            remaining.append({**document, "PreviousSpec": document["Spec"]})
        elif path == "/services" or f"DELETE {address}" not in calls:
            remaining.append(document)
    return remaining


def needed_for_rollback(services: Iterable[Document], stacks: Collection[str]) -> set[str]:
    """Return the IDs of the networks, secrets and configs in the previous specs of these stacks."""
    identities: set[str] = set()
    for service in services:
        if stack_of(service) not in stacks or is_job(service):
            continue
        previous = service.get("PreviousSpec") or {}
        identities.update(used(previous, "secret"), used(previous, "config"))
        identities.update(network["Target"] for network in dig(previous, ("TaskTemplate", "Networks")) or ())
    return identities
