# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps databases on their nodes when a module other than `services` replaces their tasks."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TypeVar

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import list_nodes
from ..local_data.auto_pins import AutoPins
from ..local_data.lost_data import lost_data
from ..local_data.read_data import DataReader
from ..local_data.risks import report
from ..rollout.read import ServiceList
from ..spec.auto_pin import with_auto_pin
from ..spec.local_data import is_pinned, local_data
from ..spec.writes import write_service

State = TypeVar("State")
PINNED = "pinned"
"""The condition of a pin. It is true at once, and makes the module read the new version of the service."""


def with_database_pins(engine: Engine, plan: Plan[State], updated: Iterable[Document]) -> Plan[State]:
    """Return the plan after one step for each of the `updated` services that is a database without a pin."""
    loose = [service for service in updated if local_data(service["Spec"]) and not is_pinned(service["Spec"])]
    if not loose or plan.problems:
        return plan
    listed = ServiceList(engine)
    facts = DataReader(engine, ()).read(listed.documents, listed.tasks, [Item(service["Spec"]["Name"]) for service in loose])
    pins = AutoPins(list_nodes(engine), facts.tasks, facts.storage, facts=facts)
    steps = []
    risks = []
    for service in loose:
        spec = service["Spec"]
        change = pins.change_of(service["ID"], spec, spec)
        pin = pins.new_pin(change)
        if pin:
            item = f"service {spec['Name']}"
            call = write_service(service, with_auto_pin(spec, pin))
            steps.append(Step("update", item, f"keep {item} with its database: {pin}", call, awaits=PINNED))
        else:
            # a pin cannot help on a paused node, which gets no new task
            risks += [(change.name, risk) for risk in lost_data(change) if risk.database]
    return replace(plan, steps=(*steps, *plan.steps), problems=report(risks).problems, warnings=(*pins.warnings, *plan.warnings))
