# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which mounts of a service hold the files of a database server.

Two servers destroy such files: each is process 1 of its container, so it can take the lock file of
the other for an old one of its own. And on an empty folder, a server starts as if all were well.
"""

from __future__ import annotations

import posixpath
import re
from dataclasses import dataclass, field
from functools import cached_property

from ..._base.core.table import Document, dig
from ..spec.image_names import image_of
from ..spec.local_data import LocalData, is_within, mounts_of, state_of, written_data
from .layouts import DATA_FOLDERS, MONGO, MONGO_CONFIG, POSTGRES_HOME, SERVERS, Layout, layout_of, name_and_tag, variables

_DATABASE_PATHS = (
    *DATA_FOLDERS,
    POSTGRES_HOME,
    "/var/lib/pgsql",
    "/var/opt/mssql",
    "/bitnami/postgresql",
    "/bitnami/mariadb",
    "/bitnami/mysql",
    "/bitnami/mongodb",
)
"""A mount at or below one of these paths belongs to a database, also if the image is unknown."""
_TOOLS = ("busybox", "alpine", "debian", "ubuntu", "bash")
"""Images without any server."""
_OTHER_FILES = re.compile(r"^/(etc|run|tmp|var/run|var/log)\b|initdb|backup|dump|\.(conf|cnf)$")
_SETTINGS = re.compile(r"\.(conf|cnf|ya?ml|xml|ini|toml)\b|./(conf|config|local)(\.d)?/?$|^/etc/(mysql|clickhouse|cassandra)")


def database_mounts(spec: Document) -> list[LocalData]:
    """Return the mounts with the files of a database, as far as the spec alone shows them."""
    return Files(spec).databases


def possible_settings(spec: Document) -> list[LocalData]:
    """Return the state of a service if all of it is in folders of the host, which a program may only read. A database writes."""
    state = list(state_of(spec))
    return [] if database_mounts(spec) or any(data.kind == "volume" for data in state) else state


@dataclass(frozen=True)
class Files:
    """Where the tasks of a spec keep their files."""

    spec: Document
    config: Document = field(default_factory=dict)
    """The Config of the image, if it could be read."""
    dumped: bool = False
    """Whether a backup dumps a database in this service."""

    @cached_property
    def layout(self) -> Layout:
        return layout_of(image_of(self.spec), self.config, self._targets)

    @cached_property
    def runs_server(self) -> bool:
        """Whether the service runs the server of a known image, and not one of its clients."""
        words = [word for word in self._command if not word.endswith("docker-entrypoint.sh")]
        return bool(self.layout.folder) and (not words or words[0].startswith("-") or posixpath.basename(words[0]) in SERVERS)

    @cached_property
    def folder(self) -> str:
        """The folder in which the server keeps its files. Empty if that is unknown."""
        return self._configured_folder or self._default_folder

    @cached_property
    def databases(self) -> list[LocalData]:
        """The mounts with the files of a database."""
        if self._name in _TOOLS and not self.dumped:
            return []
        holder = self._mount_at(self.folder)
        found = []
        for data in written_data(self.spec):
            if data.target == holder.get("Target") or (_is_usual(data) and data in self._with_data):
                found.append(data)
        if found or holder.get("Source") or self._in_memory or not (self.dumped or self.runs_server):
            return found
        # a configuration file can name any folder
        return self._with_data

    @cached_property
    def lacks_volume(self) -> bool:
        """Whether a server keeps its files in an anonymous volume or in its container, which each new task gets empty."""
        if not self.runs_server or self._in_memory or self.place_of(self.folder):
            return False
        for mount in mounts_of(self.spec):
            target = mount["Target"]
            if not mount.get("Source") or mount.get("ReadOnly") or _OTHER_FILES.search(target) or is_within(self.folder, target):
                continue
            if not self.layout.certain or is_within(target, self.folder) or self._is_named_in_options(target):
                return False
        return True

    @cached_property
    def misplaced(self) -> list[LocalData]:
        """The mounts that are meant for the database, and do not get its files."""
        if not self.lacks_volume:
            return []
        top = "/" + self.folder.strip("/").partition("/")[0]
        return [data for data in self._with_data if data.kind == "volume" or _is_usual(data) or is_within(data.target, top)]

    @cached_property
    def folder_is_certain(self) -> bool:
        """Whether the image is known, and no configuration file can name another folder."""
        objects = [*(self._container.get("Configs") or ()), *(self._container.get("Secrets") or ())]
        files = [str(dig(entry, ("File", "Name"))) for entry in objects]
        paths = [*self._targets, *self._command, *files]
        return self.layout.certain and not any(map(_SETTINGS.search, paths))

    def opens_files_of(self, before: Files, data: LocalData) -> bool:
        """Return whether the server finds the files that it had in a mount with an earlier spec."""
        if before._mount_at(before.folder).get("Target") != data.target:
            loses_volume = self.lacks_volume and self.folder_is_certain and not before.lacks_volume
            return before.place_of(data.target) == self.place_of(data.target) and not loses_volume
        old_place = before.place_of(before.folder)
        if old_place == self.place_of(self.folder):
            return True
        # an unknown image can have the default of the old one
        same_setting = before._configured_folder == self._configured_folder
        return not self.layout.certain and same_setting and old_place == self.place_of(before.folder)

    def place_of(self, path: str) -> str:
        """Return where a path of the container is stored, such as "db/pgdata". Empty if it ends with the task."""
        mount = self._mount_at(path)
        if not mount.get("Source"):
            return ""
        subpath = dig(mount, ("VolumeOptions", "Subpath")) or ""
        below = "" if path == mount["Target"] else posixpath.relpath(path, mount["Target"])
        return posixpath.normpath(posixpath.join(str(mount["Source"]), subpath, below))

    @property
    def server_place(self) -> str:
        """Where the server stores its database. Empty if none runs, or if its files end with the task."""
        return self.place_of(self.folder) if self.runs_server else ""

    @property
    def right_target(self) -> str:
        """Where a volume must be mounted to get the database."""
        return str(self._mount_at(self.folder).get("Target") or self.folder)

    def _mount_at(self, path: str) -> Document:
        """Return the innermost mount that contains a path of the container, {} if there is none."""
        anonymous = [{"Type": "volume", "Target": volume} for volume in self.layout.volumes if volume not in self._targets]
        containing = []
        for mount in (*mounts_of(self.spec), *anonymous):
            target = mount.get("Target")
            if target and (path == target or is_within(path, target)):
                containing.append(mount)
        return max(containing, key=lambda mount: len(mount["Target"]), default={})

    def _is_named_in_options(self, target: str) -> bool:
        """Return whether an option that this file does not know, such as path.data, can send the data to a mount."""
        for word in (*self._command, *(self._container.get("Env") or ())):
            name, _equals, value = word.partition("=")
            if re.search("data|volume|engine", name, re.IGNORECASE) and is_within(value, target):
                return True
        return False

    @property
    def _in_memory(self) -> bool:
        return self._mount_at(self.folder).get("Type") == "tmpfs"

    @cached_property
    def _with_data(self) -> list[LocalData]:
        return [data for data in written_data(self.spec) if not _OTHER_FILES.search(data.target)]

    @property
    def _default_folder(self) -> str:
        # without its journal, Redis is usually a cache
        if self._name in ("redis", "valkey") and "--appendonly yes" in " ".join(self._command):
            return "/data"
        if self.layout.folder == MONGO and "--configsvr" in self._command:
            return MONGO_CONFIG
        return self.layout.folder or next((target for target in self._targets if target in DATA_FOLDERS), "")

    @property
    def _configured_folder(self) -> str:
        """The data folder in the options of the server, or in PGDATA."""
        option = re.search(r"(?:--datadir|--dbpath|data_directory|-D)[= ](/\S+)", " ".join(self._command))
        if option and self._default_folder:
            return option[1]
        # the servers of a stack often share one env_file
        if self.layout.certain and not self.layout.major and "postgres" not in self.layout.folder:
            return ""
        return variables(self._container.get("Env") or ()).get("PGDATA", "")

    @property
    def _name(self) -> str:
        return name_and_tag(image_of(self.spec))[0]

    @cached_property
    def _targets(self) -> list[str]:
        return [posixpath.normpath(mount.get("Target") or "") for mount in mounts_of(self.spec)]

    @property
    def _container(self) -> Document:
        return dig(self.spec, ("TaskTemplate", "ContainerSpec")) or {}

    @property
    def _command(self) -> list[str]:
        return [*(self._container.get("Command") or ()), *(self._container.get("Args") or ())]


def _is_usual(data: LocalData) -> bool:
    return any(is_within(data.target, path) for path in _DATABASE_PATHS)
