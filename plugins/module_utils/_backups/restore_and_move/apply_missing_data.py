# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stops the services that lack their data on the manager that the playbook restore brings back."""

from __future__ import annotations

import os
import stat
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import NotReady
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document, Json
from ..._base.core.waiting import look_until
from ..._base.engine import client
from ..._base.engine.lock import SwarmLock
from ..._cluster.archives.apply import StateFolder
from ..._cluster.archives.apply_isolation import end_isolation, interrupted_note, is_isolated
from ..._cluster.membership.apply_manager import ManagerWork
from ..._cluster.membership.model import instant
from ..._cluster.membership.read import state_folder
from ..._cluster.nodes.read import list_nodes
from ..._operations.maintenance.read_storage import read_storage
from ..._operations.maintenance.workload import Service, read_services
from ..._services.local_data.database_mounts import database_mounts
from ..._services.spec.local_data import AWAITS_LABEL, Storage
from ..restic import apply_files as files
from ..schedules.apply import reported
from .apply_history import forget_switches
from .apply_switch import set_aside
from .first_start import awaits_restore
from .missing_data import hold_steps, lacks_data, pin_steps, return_steps
from .model import MISSING
from .service import read_stopped


def _volume_folders(engine: client.Engine) -> dict[str, str]:
    """Return the folder of each volume, "" if Docker must mount it."""
    folders = {}
    for volume in engine.get("/volumes").get("Volumes") or ():
        is_plain = volume["Driver"] == "local" and not volume.get("Options")
        folders[volume["Name"]] = volume["Mountpoint"] if is_plain else ""
    return folders


def note_volumes(module: Any) -> Json:
    """Note whether each volume can have data, before a task of the restored swarm creates and fills one."""
    folders = _volume_folders(client.connect(module.params))
    volumes = {name: not folder or files.has_content(folder) for name, folder in folders.items()}
    return {"note": interrupted_note() or {"volumes": volumes, "time": time.time()}}


def _original_volumes(engine: client.Engine) -> set[str]:
    """List the volumes that this machine already had when the archive was made on it."""
    restored = StateFolder(state_folder(engine)).restored()
    archived = instant(restored.created)
    if not archived or restored.hostname != engine.get("/info")["Name"]:
        return set()
    created = {volume["Name"]: instant(volume.get("CreatedAt") or "") for volume in engine.get("/volumes").get("Volumes") or ()}
    return {name for name, moment in created.items() if moment and moment <= archived}


def _is_newer(folder: str, moment: float) -> bool:
    """Return whether all files of a folder are newer. No note has the folders, and each database has files that it never changes."""
    return all(status.st_mtime >= moment for _path, status in files.walk(os.path.realpath(folder)) if stat.S_ISREG(status.st_mode))


def admit_clients(module: Any) -> Json:
    """End the isolation of the containers."""
    if is_isolated() and not module.check_mode:
        end_isolation()
    return {}


@dataclass(frozen=True)
class Restored:
    """The nodes and the services of the swarm. `lacking` have no data on this node."""

    nodes: Sequence[Item]
    services: Sequence[Service]
    lacking: Sequence[Service]


def _is_held(service: Service) -> bool:
    return awaits_restore(service.spec) or read_stopped(service.spec).cause.purpose == MISSING


class HoldWork(ManagerWork[Restored]):
    """Stops the services whose data is missing on this node."""

    uninterruptible = True

    def __init__(self, module: Any) -> None:
        super().__init__(module, "restore")
        self._volumes: Mapping[str, bool] = module.params["note"]["volumes"]
        self._noted_at = float(module.params["note"]["time"])
        self._is_new = is_isolated()
        self._managers = {node["id"] for node in module.params["nodes"] if node["role"] == "manager"}
        self._moved: Mapping[str, str] = module.params["moved"] if self._is_new else {}
        self._originals = _original_volumes(self.engine)
        self._warn = module.warn

    def read(self) -> Restored:
        self.on_manager()
        if self._is_new and not self._checking:
            # the archive has the lock of its backup, and tasks would start while this expires
            for lock in self.locks:
                if isinstance(lock, SwarmLock):
                    lock.discard_foreign()
        storage = {"": Storage(**read_storage(self.engine))}
        services = read_services(self.engine.get("/services") or (), self.engine.get("/tasks") or (), storage)
        return Restored(list_nodes(self.engine), services, list(filter(self._lacks_data, services)))

    def _lacks_data(self, service: Service) -> bool:
        # a repeated restore leaves alone what the user has started since
        if service.tasks and not self._is_new:
            return False
        absent = [data.source for data in service.data if not self._contents(data.source)]
        return lacks_data(service, absent, self._empty_sources(service))

    def _empty_sources(self, service: Service) -> tuple[str, ...]:
        """List the sources that had no data before the restore."""
        databases = database_mounts(service.spec)
        empty = []
        for data in service.data:
            # it is as the service has left it. Only a database is never empty
            if data.source in self._originals and data not in databases:
                continue
            is_new_database = self._is_new and data.kind == "folder" and data in databases and _is_newer(data.source, self._noted_at)
            if is_new_database or not any(self._contents(data.source)):
                empty.append(data.source)
        return tuple(empty)

    def _contents(self, source: str) -> list[bool]:
        """Say for each existing volume or folder of a source whether it has data. Of a template, only the beginning is known."""
        beginning, template, _rest = source.partition("{{")
        if source.startswith("/"):
            path = os.path.dirname(beginning) if template else source
            return [files.has_content(path)] if os.path.exists(path) else []
        return [has_data for name, has_data in self._volumes.items() if name == source or (template and name.startswith(beginning))]

    def plan(self, found: Restored) -> Plan[Restored]:
        here = next(node for node in found.nodes if node.id == self.here)
        steps: list[Step] = []
        clearing = []
        warnings = []
        moved = [service for service in found.services if service.name in self._moved]
        for service in moved:
            steps += return_steps(service, found.nodes, self._moved[service.name])
        for service in found.lacking:
            if self._moved.get(service.name, self.here) != self.here:
                continue
            holds = list(hold_steps(service, found.nodes, here))
            steps += holds
            sources = self._empty_sources(service)
            if holds or (self._is_new and _is_held(service) and self._filled(sources)):
                clearing.append(Step("clear", service.name, f"set aside what service {service.name} has written to new volumes", sources))
            elif not _is_held(service) and self.here in {*service.placed, *service.held}:
                warnings.append(f"service {service.name}: its task on this node starts without the data of its {service.data_names}.")
        if self._is_new:
            for service in found.services:
                steps += () if service in moved else pin_steps(service, found.nodes, self._managers - {self.here})
        return Plan(found, found, (*steps, *clearing), warnings=tuple(warnings))

    def apply(self, step: Step) -> None:
        if step.action != "clear":
            super().apply(step)
            return
        with reported(f"service {step.item}"):
            forget_switches(step.item)
            self._await_stop(step.item)
            self._clear(step.call)

    def _await_stop(self, service: str) -> None:
        query = {"filters": {"label": [f"{SERVICE_LABEL}={service}"]}}
        left = look_until(lambda: self.engine.get("/containers/json", query), lambda running: not running, self.deadline)
        if left:
            tasks = ", ".join(f"{container['Names'][0].lstrip('/')} ({container['State']})" for container in left)
            raise NotReady(f"Timed out after {self.deadline:g} s: these tasks on this host have not stopped: {tasks}. Run this again.")

    def _filled(self, sources: Sequence[str]) -> dict[str, str]:
        """Return the folder of each source that has files now."""
        volumes = _volume_folders(self.engine)
        folders = {source: os.path.realpath(source) if source.startswith("/") else volumes.get(source, "") for source in sources}
        return {source: folder for source, folder in folders.items() if os.path.isdir(folder) and files.has_content(folder)}

    def _clear(self, sources: Sequence[str]) -> None:
        """Set aside the files of tasks that started too early."""
        # A node that was not drained for the backup starts its tasks at once. site would take their files for the data.
        for source, folder in self._filled(sources).items():
            self._warn(f"{source}: a task has filled it before its service stopped. These files are in {set_aside(folder)}.")

    def show(self, state: Restored) -> Document:
        return {}

    def results(self, state: Restored) -> Document:
        held = filter(_is_held, state.services)
        return {"held": {service.name: read_stopped(service.spec, AWAITS_LABEL).replicas for service in held}}

    def final_results(self, found: Restored) -> Document:
        return self.results(found)
