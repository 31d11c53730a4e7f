# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The parts of a plan of services, while it is built."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step
from ..._base.core.table import Document
from ..local_data.pinning import Pins


@dataclass
class Draft:
    """The parts of the plan, while it is built. New registry credentials alone do not make a service `changed`."""

    after: dict[str, Item]
    pins: Pins
    problems: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    waits: list[Step] = field(default_factory=list)
    removals: list[Step] = field(default_factory=list)
    updates: list[Step] = field(default_factory=list)
    creations: list[Step] = field(default_factory=list)
    changed: set[str] = field(default_factory=set)
    refused: set[str] = field(default_factory=set)
    immutable: set[str] = field(default_factory=set)
    costs: list[tuple[str, str]] = field(default_factory=list)
    """What the user must know if the plan creates or updates a service, each with its name."""

    def specs(self) -> dict[str, Document]:
        """Return the specs of all services as they will be."""
        planned = {step.name: step.call.body for step in (*self.updates, *self.creations)}
        return {**{name: item.document["Spec"] for name, item in self.after.items()}, **planned}

    def with_costs(self, step: Step) -> Step:
        """Return a step that names its costs. An update has an `impact` only if it starts tasks, so they are in the description."""
        texts = [text for name, text in self.costs if name == step.name]
        return replace(step, description="; ".join([step.description, *texts])) if texts else step

    def note(self, problems: Iterable[Problem], warnings: Iterable[str]) -> None:
        self.problems += problems
        self.warnings += warnings
