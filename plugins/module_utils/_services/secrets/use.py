# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services use a secret or config, and the spec of a service after an update to newer objects.

A service refers to an object by ID and name. The file in the container has its own name, which stays.
"""

from __future__ import annotations

import copy
from collections.abc import Container, Iterable, Mapping
from typing import Any

from ..._base.core.item import grouped
from ..._base.core.table import Json, dig

IN_PROGRESS = ("updating", "rollback_started")
CAN_ROLL_BACK = (*IN_PROGRESS, "paused", "rollback_paused")
"""States of an update in which the service can return to its previous spec."""


def references(spec: Mapping[str, Any], noun: str) -> list[Json]:
    """Return the references in the spec of a service, from the Engine's JSON. `noun` is "secret" or "config"."""
    return list(dig(spec, ("TaskTemplate", "ContainerSpec", f"{noun.capitalize()}s")) or ())


def used(spec: Mapping[str, Any], noun: str) -> set[str]:
    """Return the IDs of the objects that a spec uses."""
    return {str(reference.get(f"{noun.capitalize()}ID")) for reference in references(spec, noun)}


def users(services: Iterable[Mapping[str, Any]], noun: str, identity: str) -> list[str]:
    """Return the names of the services that use an object."""
    return [str(service["Spec"]["Name"]) for service in services if identity in used(service["Spec"], noun)]


def with_successors(spec: Mapping[str, Any], noun: str, successors: Mapping[str, tuple[str, str]]) -> Json:
    """Return the spec with newer objects in place of old ones.

    `successors` maps the ID of an old object to the ID and name of the new one.
    """
    key = noun.capitalize()
    result: Json = copy.deepcopy(dict(spec))
    for reference in references(result, noun):
        if reference.get(f"{key}ID") in successors:
            reference[f"{key}ID"], reference[f"{key}Name"] = successors[reference[f"{key}ID"]]
    credential: Json = dig(result, ("TaskTemplate", "ContainerSpec", "Privileges", "CredentialSpec")) or {}
    if noun == "config" and credential.get("Config") in successors:
        credential["Config"] = successors[credential["Config"]][0]
    return result


def used_with_previous(service: Mapping[str, Any], noun: str) -> set[str]:
    """Return the IDs of the objects that a service uses now, or would use after a rollback."""
    return used(service["Spec"], noun) | used(service.get("PreviousSpec") or {}, noun)


def by_object(services: Iterable[Mapping[str, Any]], noun: str) -> dict[str, list[Mapping[str, Any]]]:
    """Return the services that use each object now, or would after a rollback, by its ID."""
    return grouped((identity, service) for service in services for identity in used_with_previous(service, noun))


def previous_users(services: Iterable[Mapping[str, Any]], noun: str, identity: str) -> list[Mapping[str, Any]]:
    """Return the services whose previous spec uses an object."""
    return [service for service in services if identity in used(service.get("PreviousSpec") or {}, noun)]


def lost_objects(services: Iterable[Mapping[str, Any]], noun: str, existing: Container[str]) -> dict[str, str]:
    """Return the names of the objects that services use and that no longer exist, by ID.

    Docker accepts a rollback to such an object. It then stops the tasks, and cannot start new ones.
    """
    key = noun.capitalize()
    lost = {}
    for service in services:
        for reference in references(service["Spec"], noun):
            if reference[f"{key}ID"] not in existing:
                lost[reference[f"{key}ID"]] = reference[f"{key}Name"]
    return lost
