# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the checks and backups whose service or stack does not exist when all work is done.

That is at the end of `site`, or in the role prune if the user has announced it. A deploy refuses a mistyped name of its own services.
"""

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from ....module_utils._base.core.similar import by_short_name, similar_name
from ....module_utils._base.core.table import Document, Json
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import Variables
from ..._results.objects import CHECKS_SERVICES
from ..._runtime.output import recall, remember
from ..entries import names, present
from ..exclusive import prune_follows
from ..prune_role.calls import recorded_calls
from .answers import defined_services, defined_stacks, settings
from .faults import LATER_PLAY

LEFT_TO_PRUNE = "left-to-prune"


class Unknown(NamedTuple):
    """A "service" or a "stack" that a check or a backup names, and that does not exist."""

    kind: str
    name: str
    message: str


def check_problems(run: Run) -> list[str]:
    """Return the checks that a deploy or `validate` refuses, since they surely mean a service or a stack of the inventory."""
    if run.own.from_swarm or prune_follows(run) or not settings(run).value("swarm_checks"):
        return []
    existing = _stacks_by_service(run.info["services"]) if "services" in run.info else None
    return [unknown.message for unknown in _unknown_checks(run, existing)]


def site_messages(run: Run, plans: Iterable[Document]) -> Json:
    """Return the `faults` or the `warnings` of `site`, for the swarm as the `plans` of its manager will leave it."""
    run = replace(run, host=run.hosts.manager or run.host)
    is_new = bool(run.info.get("membership")) and not (run.live_manager or run.info.get("_assumed"))
    if not run.own.is_whole or run.host not in run.active or not ("services" in run.info or is_new):
        return {}
    removed = {step.get("item") for plan in plans for step in plan["steps"] if step["action"] == "remove"}
    listed = _stacks_by_service(run.info.get("services") or ())
    existing = {name: stack for name, stack in listed.items() if f"service {name}" not in removed}
    unknown = _unknown_checks(run, existing) if run.selects("services") or run.selects("stacks") else []
    if run.selects("volume_backups"):
        unknown += _unknown_backups(run, existing)
    messages = [each.message for each in unknown]
    if prune_follows(run):
        remember(LEFT_TO_PRUNE, [json.dumps([run.site.groups.managers, each]) for each in unknown])
        return {"warnings": [f"Unless a later play deploys it: {message}" for message in messages]}
    return {"faults": [f"{message} {LATER_PLAY}" for message in messages]}


def _backups(run: Run) -> list[Json]:
    """Return the backups that name a service. Their credentials can need what this run lacks."""
    entries = partial_entries(settings(run), "volume_backups_list", ("name", "service", "state")).value or ()
    return [entry for entry in present(entries) if entry.get("service")]


def _left_by_site(run: Run) -> list[Unknown]:
    """Return what each `site` of this run has not found in this swarm."""
    records = map(json.loads, dict.fromkeys(recall(LEFT_TO_PRUNE)))
    return [Unknown(*unknown) for managers, unknown in records if managers == list(run.site.groups.managers)]


@module_task(only_reads=True)
def read_named_services(run: Run) -> Json | None:
    """Return the options of cluster_info, if `site` has left checks or backups to the role prune."""
    return {"gather": ["services"]} if run.live_manager and _left_by_site(run) else None


@decision()
def judge_named_services(run: Run) -> Json:
    """Return a fault for each of these checks and backups whose service no later play has deployed."""
    existing = _stacks_by_service(run.result(CHECKS_SERVICES)["services"])
    known = {"service": {*existing, *_of_earlier_calls("services")}, "stack": {*existing.values(), *_of_earlier_calls("stacks")}}
    # in check mode, the swarm lacks the services of a new stack
    unread = _of_earlier_calls("stacks") if run.check_mode else set()
    missing = [left for left in _left_by_site(run) if left.name not in known[left.kind]]
    unknown = [left.message for left in missing if not _is_of_stacks(left.name, unread)]
    # Ansible can have left out the play that deploys it
    is_partial = run.own.raw.get("ansible_limit") or "all" not in run.tags or run.skipped_tags
    return {"warnings" if is_partial else "faults": unknown}


def _stacks_by_service(services: Iterable[Document]) -> dict[str, str]:
    return {service["name"]: service.get("stack") or "" for service in services}


def _of_earlier_calls(role: str) -> set[str]:
    """Return the services or the stacks that this run has already deployed. In check mode, the swarm does not have them."""
    return {name for call in recorded_calls() if call.role == role for name in call.present}


def _unknown_checks(run: Run, in_swarm: Mapping[str, str] | None) -> list[Unknown]:
    """Return each checked service or stack that will not exist. `in_swarm` is None if no manager has listed them."""
    entries = settings(run).value("swarm_checks") or ()
    if not entries:
        return []
    absent = {service["name"] for service in defined_services(run) if service.get("state") == "absent"}
    own = {name: stack for name, stack in defined_stacks(run).items() if name not in absent}
    existing = {name: stack for name, stack in (in_swarm or {}).items() if name not in absent}
    whole = Variables(settings(run).raw, settings(run).template)
    unread = {*names(present(whole.stacks_list)), *_of_earlier_calls("stacks")}.difference(own.values())
    others = {*names(present(whole.services_list)), *_of_earlier_calls("services")}
    services = {entry["service"] for entry in entries if entry.get("service")}.difference(own, existing, others)
    services = {name for name in services if not _is_of_stacks(name, unread)}
    stacks = {entry["stack"] for entry in entries if entry.get("stack")}.difference(own.values(), existing.values(), unread)
    if whole.problems:
        return []
    knows_swarm = in_swarm is not None
    found = []
    for kind, unknown, known in (("service", services, frozenset(own)), ("stack", stacks, frozenset(own.values()))):
        full_names = by_short_name(known)
        for name in sorted(unknown):
            meant = full_names.get(name) or (similar_name(name, known, 0.65) if knows_swarm else "")
            # another play can have deployed it, and a mistake in the check of another stack stops no deploy
            if meant or (knows_swarm and (run.own.is_whole or name.partition("_")[0] in own.values())):
                fix = f"Write `{kind}: {meant}`, or" if meant else f"Add the {kind} to the inventory, or"
                fix += f" remove the check until the {kind} exists."
                found.append(Unknown(kind, name, f"swarm_checks: there is no {kind} {name}, so its check is never sent. {fix}"))
    return found


def _unknown_backups(run: Run, in_swarm: Collection[str]) -> list[Unknown]:
    """Return the services of backups that will not exist."""
    backups = _backups(run)
    if not backups:
        return []
    defined = defined_services(run)
    absent = {service["name"] for service in defined if service.get("state") == "absent"}
    known = frozenset((*in_swarm, *(service["name"] for service in defined), *_of_earlier_calls("services"))) - absent
    unread = _of_earlier_calls("stacks").difference(defined_stacks(run).values())
    found = []
    for backup in backups:
        service = backup["service"]
        if service in known or _is_of_stacks(service, unread):
            continue
        meant = by_short_name(known).get(service) or similar_name(service, known)
        fix = f"Did you mean {meant}?" if meant else "Correct `service`, or remove the backup until the service is deployed."
        where = f"swarm_backups ({backup.get('name')})"
        message = f"{where}: the swarm has no service {service} after this run, so nothing is saved. {fix}"
        found.append(Unknown("service", service, message))
    return found


def _is_of_stacks(service: str, stacks: Iterable[str]) -> bool:
    return any(service.startswith(f"{stack}_") for stack in stacks)
