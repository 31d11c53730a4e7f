# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which objects of secrets and configs a plan removes, and which stay for a rollback."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item, grouped
from ..._base.core.plan import Problem, Step, Wait
from ..._base.core.table import dig
from ..planner.old_objects import removal
from ..secrets.model import (
    logical_name,
)
from ..secrets.use import (
    CAN_ROLL_BACK,
    IN_PROGRESS,
    by_object,
    previous_users,
    used,
    users,
)
from .model import ENDED, Draft, RequestedContents, services_text


def remove_all(draft: Draft, item: Item, objects: Sequence[Item], updated_earlier: frozenset[str]) -> None:
    """Remove all objects of a name. A problem if a service uses one of them, or can roll back to it."""
    noun = draft.family.noun
    ids = [content.id for content in objects]
    services = [service for identity in ids for service in draft.services_of.get(identity, ())]
    using = {name for identity in ids for name in users(services, noun, identity)} - updated_earlier
    returning = {name for identity in ids for name in _can_roll_back_to(services, noun, identity, CAN_ROLL_BACK)} - updated_earlier
    if using:
        fix = f"remove the {noun} from {'this service' if len(using) == 1 else 'these services'} first"
        draft.problems.append(Problem(item.where, f"the {noun} is in use by {services_text(using)}", fix))
    elif returning:
        reason = f"the update of {services_text(returning)} has not ended and could roll back to this {noun}"
        draft.problems.append(Problem(item.where, reason, "run again after the update"))
    draft.removals += [_removal(draft, content, draft.services_of.get(content.id, ())) for content in objects]


def _completed(service: Mapping[str, Any]) -> Mapping[str, Any]:
    return {**service, "UpdateStatus": {"State": "completed"}}


def plan_removals(draft: Draft, services: Sequence[Mapping[str, Any]], requested: RequestedContents) -> list[Mapping[str, Any]]:
    """Plan the removal of old objects after no update can roll back to them. Returns the services as they will be then."""
    noun = draft.family.noun
    awaited: set[str] = set()
    services_of = by_object(services, noun)
    versions = grouped((newest.id, old.id) for old, newest in draft.replaced)
    moved = {move.name for move in draft.moves}
    for old, newest in draft.replaced:
        if old.id in draft.lost:
            continue
        own = services_of.get(old.id, [])
        later = [service for service in own if service["Spec"]["Name"] in draft.updated_later]
        others = [service for service in own if service["Spec"]["Name"] not in draft.updated_later]
        paused = _can_roll_back_to(others, noun, old.id, set(CAN_ROLL_BACK) - set(IN_PROGRESS))
        if paused:
            reason = (
                f"{draft.named(old)} was not removed, because the update of {services_text(paused)} is paused and could roll back to it"
            )
            draft.warnings.append(f"{reason}. Fix the service, and run again.")
            draft.kept.append(old)
            continue
        awaited |= set(_can_roll_back_to(others, noun, old.id, IN_PROGRESS))
        using = {name for identity in (*versions[newest.id], newest.id) for name in users(services_of.get(identity, ()), noun, identity)}
        # only a release removes it, so that an update by another client is no drift
        stays_for_rollback = own or (using and using.isdisjoint(moved))
        if stays_for_rollback and logical_name(old) not in requested.without_previous:
            draft.kept.append(old)
            continue
        needed_by = [*users(later, noun, old.id), *_can_roll_back_to(later, noun, old.id, CAN_ROLL_BACK)]
        if needed_by:
            draft.kept.append(old)
            if requested.whole_run:
                impact = f"after the update of {services_text(needed_by)}, which then cannot roll back"
                draft.removals.append(replace(removal(draft.family, old), call=Wait("the updates have ended"), impact=impact))
            continue
        draft.removals.append(_removal(draft, old, own))
    if awaited:
        description = f"wait until the update of {services_text(awaited)} has ended"
        wait = Step("wait", draft.family.plural, description, Wait("the updates have ended"), awaits=f"{ENDED}:{' '.join(sorted(awaited))}")
        draft.removals.insert(0, wait)
    return [_completed(service) if service["Spec"]["Name"] in awaited else service for service in services]


def _removal(draft: Draft, content: Item, services: Sequence[Mapping[str, Any]]) -> Step:
    step = removal(draft.family, content)
    names = [service["Spec"]["Name"] for service in previous_users(services, draft.family.noun, content.id)]
    return replace(step, impact=f"{services_text(names)} cannot roll back to the previous version") if names else step


def _can_roll_back_to(services: Iterable[Mapping[str, Any]], noun: str, identity: str, states: Iterable[str]) -> list[str]:
    """Return the services that could return to an object: only their previous spec uses it, and their update is in one of the states."""
    return [
        str(service["Spec"]["Name"])
        for service in services
        if dig(service, ("UpdateStatus", "State")) in states
        and identity not in used(service["Spec"], noun)
        and identity in used(service.get("PreviousSpec") or {}, noun)
    ]
