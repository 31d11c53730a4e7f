# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the rule for data needs beyond the specs. Services without data cost no call."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cached_property

from ..._base.core.errors import EngineError
from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..spec.image_names import image_of
from ..spec.local_data import Storage, mounts_of
from ..spec.tasks import is_running
from .data_rule import can_have_data
from .data_steps import Backup, DataFacts
from .read_filesystems import filesystems

ReadTasks = Callable[[Collection[str]], Mapping[str, Sequence[Document]]]
"""Returns the tasks of the services with these IDs."""


class DataReader:
    """`backups` is the option `_backups` of the module."""

    def __init__(self, engine: Engine, backups: Sequence[Document]) -> None:
        self._engine = engine
        self._backups = [Backup(**entry) for entry in backups]
        self._configs: dict[str, Document] = {}

    def read(self, services: Sequence[Document], read_tasks: ReadTasks, entries: Sequence[Item], settles: bool = False) -> DataFacts:
        """Return the facts for the services of these entries."""
        names = {entry.name for entry in entries}
        mounting = [entry for entry in entries if any(mount.get("source") for mount in entry.values.get("mounts") or ())]
        # a new service can share the volume of any other one, or take its place
        creates = {entry.name for entry in mounting} - {service["Spec"]["Name"] for service in services}
        relevant = [service for service in services if creates or service["Spec"]["Name"] in names]
        specs = {str(service["ID"]): service["Spec"] for service in relevant if can_have_data(service["Spec"])}
        # an entry can turn a mount into data, and the pin must then name the node of the running task
        changing = {entry.name for entry in entries if {"labels", "mounts"} & set(entry.values)}
        mounted = [service["ID"] for service in relevant if service["Spec"]["Name"] in changing and mounts_of(service["Spec"])]
        if not (specs or mounting or mounted):
            return DataFacts(backups=self._backups)
        tasks = read_tasks({*specs, *mounted})
        requested = {identity: spec for identity, spec in specs.items() if spec["Name"] in names}
        with_data = creates | {spec["Name"] for spec in requested.values()}
        references = {entry.values.get("image", "") for entry in entries if entry.name in with_data}
        references.update(map(image_of, requested.values()))
        images = {reference: self._config(reference) for reference in sorted(references) if self._config(reference)}
        running = {identity: self._running_config(spec, tasks[identity]) for identity, spec in requested.items()}
        return DataFacts(tasks, self._storage, self._backups, images, running, settles)

    def _running_config(self, spec: Document, tasks: Sequence[Document]) -> Document:
        """Return the Config of the image with which a current task runs on this node."""
        for task in tasks:
            if is_running(task) and dig(task, ("Spec", "ContainerSpec", "Image")) == image_of(spec):
                image = self._container_images.get(dig(task, ("Status", "ContainerStatus", "ContainerID")))
                if image:
                    return self._config(image)
        return {}

    def _config(self, image: str) -> Document:
        """Return the Config of an image, {} if this node does not have it. The Engine cannot read it from a registry."""
        if image and image not in self._configs:
            try:
                document = self._engine.get(f"/images/{image}/json") or {}
            except EngineError:
                document = {}
            self._configs[image] = self._configs[document.get("Id", image)] = document.get("Config") or {}
        return self._configs.get(image, {})

    @cached_property
    def _container_images(self) -> Mapping[str, str]:
        return {container["Id"]: container.get("ImageID", "") for container in self._engine.get("/containers/json") or ()}

    @cached_property
    def _storage(self) -> Storage:
        """As in a drain, the other nodes count as set up like this manager."""
        volumes = (self._engine.get("/volumes") or {}).get("Volumes") or ()
        mounted = filesystems() if self._engine.on_this_host else {}
        return Storage({volume["Name"]: volume for volume in volumes}, mounted)
