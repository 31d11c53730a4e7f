# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps services with their data when a module other than `services` replaces their tasks."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TypeVar

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document, write
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import list_nodes
from ..local_data.data_change import Change
from ..local_data.lost_data import other_nodes
from ..local_data.pinning import Pins
from ..local_data.read_data import DataReader
from ..local_data.risks import report
from ..progress.read import ServiceList
from ..spec.auto_pin import pin_of, with_auto_pin
from ..spec.local_data import is_pinned, state_of
from ..spec.model import SERVICE, forced_updates, read_service
from ..spec.writes import write_service

State = TypeVar("State")
PINNED = "pinned"
"""The condition of a pin. It is true at once, and makes the module read the new version of the service."""


def with_database_pins(engine: Engine, plan: Plan[State], updated: Iterable[Document]) -> Plan[State]:
    """Return the plan after one step for each of the `updated` services that has local data and no pin."""
    loose = [read_service(service) for service in updated if state_of(service["Spec"]) and not is_pinned(service["Spec"])]
    if not loose or plan.problems:
        return plan
    listed = ServiceList(engine)
    entries = [Item(service.name, where=f"service {service.name}") for service in loose]
    facts = DataReader(engine, ()).read(listed.documents, listed.tasks, entries)
    force = {service.name: forced_updates(service.document) + 1 for service in loose}
    pins = Pins(list_nodes(engine), facts.tasks, facts.storage, force=force)
    steps = []
    risks = []
    for service, entry in zip(loose, pins.entries(entries, {service.name: service for service in loose}, (), ())):
        spec = service.document["Spec"]
        pin = pin_of(write(SERVICE, entry.values, service.document)["Spec"])
        if pin:
            call = write_service(service.document, with_auto_pin(spec, pin))
            steps.append(Step("update", entry.where, f"keep {entry.where} with its data: {pin}", call, awaits=PINNED))
        else:
            # a pin cannot help on a paused node, which gets no new task
            change = Change(spec, spec, pins.nodes, facts.tasks.get(service.id, ()), facts.storage)
            risks += [(change.name, risk) for risk in other_nodes(change)]
    problems = (*pins.problems, *report(risks).problems)
    return replace(plan, steps=(*pins.steps(), *steps, *plan.steps), problems=problems, warnings=(*plan.warnings, *pins.warnings))
