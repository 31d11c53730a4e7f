# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the documents of the services and their tasks. Each host gets this file with `cluster_info`, so it imports no planner."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._base.engine.tasks import list_tasks
from ..._networks.definitions.read_overlays import network_names
from ..endpoints.stopped import without_stops
from ..spec.schedule import between_runs
from ..spec.tasks import tasks_by_service


class ServiceDocuments:
    """The services of the swarm at one point in time: their documents, the names of their networks, and their tasks if needed."""

    def __init__(self, engine: Engine, has_swarm: bool = True) -> None:
        self._engine = engine
        self._read: dict[str, list[Document]] = {}
        services = engine.get("/services", {"status": "true"}) if has_swarm else ()
        networks = engine.get("/networks") if has_swarm else ()
        self.documents: Sequence[Document] = [without_stops(between_runs(service)) for service in services or ()]
        self._usable = [network for network in networks or () if network.get("Scope") == "swarm"]
        self._configs = [network for network in networks or () if network.get("ConfigOnly")]
        self.network_names = network_names(engine, self._usable, self.documents)

    def tasks(self, services: Collection[str]) -> dict[str, list[Document]]:
        """Return the tasks of these services, by the ID of the service. Reads those of each service once."""
        missing = sorted(set(services) - set(self._read))
        by_service = tasks_by_service(list_tasks(self._engine, "service", missing))
        self._read.update({identity: by_service.get(identity, []) for identity in missing})
        return {identity: self._read[identity] for identity in services}
