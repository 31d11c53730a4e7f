# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the rule for data needs beyond the specs. Services without data cost no call."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property

from .._core.item import Item
from .._core.table import Document
from .._engine.client import Engine
from .._service_data.data_steps import Backup, DataFacts
from .._service_data.read_filesystems import filesystems
from .._services.local_data import Storage, written_data
from .read import ServiceList


class DataReader:
    """`backups` is the option `_backups` of the module."""

    def __init__(self, engine: Engine, backups: Sequence[Document]) -> None:
        self._engine = engine
        self._backups = [Backup(**entry) for entry in backups]

    def read(self, listed: ServiceList, entries: Sequence[Item]) -> DataFacts:
        """The facts for the services of these entries."""
        names = {entry.name for entry in entries}
        requested = [service for service in listed.documents if service["Spec"]["Name"] in names]
        ids = [str(service["ID"]) for service in requested if written_data(service["Spec"])]
        if not ids:
            return DataFacts(backups=self._backups)
        return DataFacts(listed.tasks(ids), self._storage, self._backups)

    @cached_property
    def _storage(self) -> Storage:
        """As in a drain, the other nodes count as set up like this manager."""
        volumes = (self._engine.get("/volumes") or {}).get("Volumes") or ()
        mounted = filesystems() if self._engine.on_this_host else {}
        return Storage({volume["Name"]: volume for volume in volumes}, mounted)
