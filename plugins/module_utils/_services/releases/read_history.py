# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the records of deploys, each only when a run needs it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from typing import Any

from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._base.engine.releases import ReleaseConfigs, subject_of
from ..planner.fingerprints import keyed_digest
from ..progress.read_documents import ServiceDocuments
from ..spec.model import named_networks
from ..spec.suspended_ports import restore_ports
from .history import History, parse_record
from .old_records import old_unverified, record_of_labels


class Records:
    """The records of a swarm, and its `services` by name, at one point in time."""

    def __init__(self, engine: Engine, listed: ServiceDocuments, clock: float | None = None) -> None:
        self._engine = engine
        self._listed = listed
        self.clock = clock
        self.services: dict[str, Document] = {}
        self.groups: dict[str, dict[str, Document]] = {}
        for service in listed.documents:
            name = service["Spec"]["Name"]
            specs = {key: self.comparable(service[key]) for key in ("Spec", "PreviousSpec") if service.get(key)}
            self.services[name] = {**service, **specs}
            self.groups.setdefault(subject_of(service), {})[name] = self.services[name]
        self.histories: dict[str, History] = {}
        """What `history` has read. A run that stores a record clears it."""

    @cached_property
    def configs(self) -> ReleaseConfigs:
        """The stored records."""
        return ReleaseConfigs(self._engine)

    def comparable(self, spec: Document) -> Document:
        """Return a spec with the ports that a run has suspended, and the names of its networks."""
        return dict(named_networks({"Spec": restore_ports(spec)}, self._listed.network_names)["Spec"])

    def of_service(self, name: str) -> History:
        """Return the history that has a service."""
        return self.history(subject_of(self.services[name]))

    def history(self, subject: str) -> History:
        """Return the history of a stack or a lone service. Raises SwarmError for a newer format."""
        if subject not in self.histories:
            self.histories[subject] = self._read(subject)
        return self.histories[subject]

    def _read(self, subject: str) -> History:
        record = parse_record(self.configs.content(subject))
        history = History(record, self.groups.get(subject, {}), self._digest, self._sources, self.clock)
        if not record.services:
            record = record_of_labels(history)
        unverified = {}
        for name in history.services:
            if name in record.unverified:
                unverified[name] = record.unverified[name]
            elif name in self.configs.by_subject:
                unverified[name] = old_unverified(history, name, self.configs.content(name), self._old_spec(name))
        return replace(history, record=replace(record, unverified=unverified))

    @cached_property
    def _key(self) -> str:
        """The key of the fingerprints. Only a client that can read each `env` can read it, too."""
        swarm = self._engine.get("/swarm")
        return f"{swarm['ID']} {swarm.get('CreatedAt')}"

    def _digest(self, value: Any) -> str:
        return keyed_digest(self._key, value)

    def _old_spec(self, name: str) -> Document | None:
        previous = self.configs.content(name).get("previous")
        return self.comparable(previous) if previous else None

    def _sources(self, name: str) -> Iterator[Document]:
        service = self.services[name]
        yield from filter(None, (service["Spec"], service.get("PreviousSpec"), self._old_spec(name)))
        for task in self._listed.tasks([service["ID"]])[service["ID"]]:
            yield self.comparable({**service["Spec"], "TaskTemplate": task["Spec"]})
