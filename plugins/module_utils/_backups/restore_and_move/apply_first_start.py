# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts the services that have awaited their restore."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.plan import Plan
from ..._base.core.table import Document, Json
from ..._base.engine import client
from ..._cluster.membership.apply_manager import ManagerWork
from ..._cluster.nodes.read import list_nodes
from ..._services.local_data.homes import labeled_nodes
from .first_start import awaits_restore, due_backups, look_step, release_step, restore_step


class FirstStartWork(ManagerWork[Sequence[Document]]):
    """In check mode, plans the restores that are due. Otherwise, starts the services that have awaited them."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "swarm_backups")
        self._backups: Mapping[str, str] = module.params["backups"]
        self._undecided: Mapping[str, str] = module.params["undecided"]

    def read(self) -> Sequence[Document]:
        if not self.on_manager():
            return ()
        names = sorted({*self._backups.values(), *self._undecided.values()})
        services = self.engine.get("/services", {"filters": {"name": names}}) or ()
        return [service for service in services if service["Spec"]["Name"] in names]

    def plan(self, found: Sequence[Document]) -> Plan[Sequence[Document]]:
        if self._checking:
            steps = [restore_step(name, self._backups[name]) for name in due_backups(self._backups, found)]
            steps += [look_step(name, self._undecided[name]) for name in self._unknown(found)]
        else:
            steps = [release_step(service) for service in found if awaits_restore(service["Spec"])]
        return Plan(found, found, tuple(steps))

    def _unknown(self, found: Sequence[Document]) -> list[str]:
        """List the backups without `restore_on_create` whose service is new, and does not return to data on a node."""
        due = due_backups(self._undecided, found)
        nodes = list_nodes(self.engine) if due and not self.assumed else ()
        return [name for name in due if not labeled_nodes(self._undecided[name], nodes)]

    def show(self, state: Sequence[Document]) -> Document:
        return {}

    def results(self, state: Sequence[Document]) -> Document:
        return {"due": [*due_backups(self._backups, state), *self._unknown(state)]}


def options() -> Json:
    """Return the options with which the plan of site calls this."""
    services = {"type": "dict", "default": {}}
    return {**client.argument_spec(), **client.wait_option(), "backups": services, "undecided": services}
