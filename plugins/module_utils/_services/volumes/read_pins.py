# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pins and judges the services whose tasks a module other than `services` replaces."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TypeVar

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Step, Verdict
from ..._base.core.table import Document, write
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import list_nodes
from ..local_data.data_rule import can_have_data, judge
from ..local_data.pinning import Pins
from ..local_data.read_data import DataReader
from ..progress.read import ServiceList
from ..spec.auto_pin import pin_of, with_auto_pin
from ..spec.local_data import is_pinned, state_of
from ..spec.model import SERVICE, forced_updates, read_service
from ..spec.writes import write_service

State = TypeVar("State")
PINNED = "pinned"
"""The condition of a pin. It is true at once, and makes the module read the new version of the service."""


def with_verdicts(engine: Engine, plan: Plan[State], updates: Iterable[tuple[Document, Document]], urgent: bool = False) -> Plan[State]:
    """Return the plan after the rule for data, with a first step for each service that has local data and no pin.

    `updates` has each service with the spec of its new tasks. An operation that has begun is `urgent`.
    """
    specs = {service["Spec"]["Name"]: spec for service, spec in updates if can_have_data(service["Spec"])}
    if not specs:
        return plan
    listed = ServiceList(engine)
    services = {name: read_service(listed.by_name[name]) for name in specs if name in listed.by_name}
    entries = [Item(name, where=f"service {name}") for name in services]
    facts = DataReader(engine, ()).read(listed.documents, listed.tasks, entries)
    loose = {name: service for name, service in services.items() if _needs_pin(service.document["Spec"])}
    force = {name: forced_updates(service.document) + 1 for name, service in loose.items()}
    pins = Pins(list_nodes(engine), facts.tasks, facts.storage, force=force)
    pinned = {entry.name: entry for entry in pins.entries([entry for entry in entries if entry.name in loose], loose, (), ())}
    steps = []
    changes = []
    for name, service in services.items():
        before, after = service.document["Spec"], specs[name]
        pin = pin_of(write(SERVICE, pinned[name].values, service.document)["Spec"]) if name in pinned else ""
        if pin:
            before, after = with_auto_pin(before, pin), with_auto_pin(after, pin)
            call = write_service(service.document, before, Verdict.UNKNOWN)
            steps.append(Step("update", f"service {name}", f"keep service {name} with its data: {pin}", call, awaits=PINNED))
        changes.append(facts.change(service, before, after, pins.nodes))
    problems = (*plan.problems, *pins.problems, *judge(*changes, urgent=urgent).problems)
    if problems:
        return replace(plan, problems=problems)
    return replace(plan, steps=(*pins.steps(), *steps, *plan.steps), warnings=(*plan.warnings, *pins.warnings))


def _needs_pin(spec: Document) -> bool:
    return bool(state_of(spec)) and not is_pinned(spec)
