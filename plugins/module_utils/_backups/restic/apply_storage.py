# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reaches volumes as Docker mounts them, and finds the place for their new data.

Docker mounts a device, a share or the volume of a plugin only while a container uses it. So a
*holder* uses it: a container of an empty image, which runs the `sleep` of the host.
"""

from __future__ import annotations

import json
import os
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from ..._base.core.docker_names import SERVICE_LABEL
from .apply_files import WORK_FOLDER, mount_points
from .apply_programs import Container, Programs
from .model import DAY, Failed
from .mounts import TEMPORARY_LABEL, volume_of, within

HOLDER_LABEL = "io.meshwork.swarm.holds-volume"
HOLDER_IMAGE = "meshwork-swarm-empty:1"


@dataclass(frozen=True)
class Volume:
    """A volume of this host."""

    name: str
    driver: str
    mountpoint: str
    labels: Mapping[str, str]
    options: Mapping[str, str] = field(repr=False)

    @property
    def folder(self) -> str:
        """Return the folder that always has its files, "" if Docker must mount it."""
        if self.driver != "local":
            return ""
        if {"bind", "rbind"}.intersection(self.options.get("o", "").split(",")):
            return self.options["device"]
        return "" if "device" in self.options else self.mountpoint


class Storage:
    """The volumes and folders of this host. The holders of a `user` stay until its `release`."""

    def __init__(self, programs: Programs, user: str) -> None:
        self._programs = programs
        self._label = f"{HOLDER_LABEL}={user}"
        self._volumes: dict[str, Volume] = {}

    def volume(self, source: str) -> Volume | None:
        """Inspect the volume of a source. None for a folder, or if it does not exist."""
        name = volume_of(source)
        if name and name not in self._volumes and name in self._programs.run("docker", "volume", "ls", "-q").split():
            (document,) = json.loads(self._programs.run("docker", "volume", "inspect", name))
            self._volumes[name] = Volume(
                name=name,
                driver=document["Driver"],
                mountpoint=document.get("Mountpoint") or "",
                labels=document.get("Labels") or {},
                options=document.get("Options") or {},
            )
        return self._volumes.get(name)

    def lacks_volume(self, source: str) -> bool:
        """Return whether a source is a volume that this host does not have."""
        return bool(volume_of(source)) and self.volume(source) is None

    def create(self, source: str, arguments: Sequence[str] = ()) -> None:
        """Create the volume of a source if it is missing."""
        if self.lacks_volume(source):
            self._programs.run("docker", "volume", "create", *arguments, volume_of(source))

    def peek(self, source: str) -> str:
        """Find the files of a source without a change. "" for a volume that is missing or not mounted."""
        if not volume_of(source):
            return os.path.realpath(source)
        volume = self.volume(source)
        if volume is None:
            return ""
        folder = volume.folder or _mounted_at(volume, self._programs.containers("--filter", f"volume={volume.name}"))
        if not folder:
            return ""
        folder = os.path.realpath(folder)
        path = os.path.realpath(folder + source.removeprefix(volume.name))
        if not within(path, folder):
            raise Failed(f"the subpath {source} is a link that leaves its volume. Remove the link")
        return path

    def reach(self, source: str) -> str:
        """Find the files of a source, and keep them mounted. "" for a missing volume. Raises Failed."""
        volume = self.volume(source)
        if volume and not volume.folder:
            self._hold(volume)
        path = self.peek(source)
        if volume and not path:
            raise Failed(f"the driver {volume.driver} does not show the files of volume {volume.name} on this host. Use its own tools")
        return path

    def _hold(self, volume: Volume) -> None:
        if self._programs.containers("--filter", f"label={self._label}", "--filter", f"volume={volume.name}"):
            return
        if not self._programs.run("docker", "images", "-q", HOLDER_IMAGE):
            with tempfile.TemporaryFile() as empty_archive:
                empty_archive.truncate(1024)
                self._programs.call(["docker", "import", "-", HOLDER_IMAGE], stdin=empty_archive).checked()
        options = ["--detach", "--rm", "--network=none", "--cap-drop=ALL", "--stop-signal=KILL", "--user=65534"]
        options += ["--log-driver=none", "--security-opt=label=disable", f"--label={self._label}"]
        for folder in filter(os.path.isdir, ("/usr", "/bin", "/lib", "/lib64")):
            options.append(f"--volume={folder}:{folder}:ro")
        options.append(f"--volume={volume.name}:/volume:nocopy")
        ended = self._programs.call(["docker", "run", *options, HOLDER_IMAGE, "/bin/sleep", str(2 * DAY)])
        if ended.status:
            # Docker repeats the options of the mount, which can have a password
            reason = ended.errors.strip().partition("\n")[0].rpartition(": ")[2].rstrip(".")
            raise Failed(f"Docker cannot mount volume {volume.name}: {reason}. Check its device or its server")

    def release(self) -> None:
        """Remove the holders, also after the deadline."""
        Programs(90).remove_containers(self._label)

    def check_unused(self, sources: Sequence[str], stopping: str = "") -> None:
        """Raises Failed if a container uses a source, unless it is of the service that is `stopping`."""
        user = self.user_of(sources, stopping)
        if user:
            raise Failed(f"{user}. Stop it on this host first")

    def user_of(self, sources: Sequence[str], stopping: str = "") -> str:
        """Say which container uses a source, "" if none does.

        A mount of a folder above a source does not count: agents for monitoring have all of the host.
        """
        paths = {source: self.peek(source) for source in sources}
        for container in self._programs.containers():
            labels = container["Config"].get("Labels") or {}
            service = labels.get(SERVICE_LABEL)
            if service == stopping or HOLDER_LABEL in labels or TEMPORARY_LABEL in labels:
                continue
            for source, path in paths.items():
                if uses(container, source, path):
                    user = f"service {service}" if service else f"container {container['Name'].lstrip('/')}"
                    return f"{user} uses {source}"
        return ""


def uses(container: Container, source: str, path: str) -> bool:
    """Return whether a container mounts a source whose files are at `path`, or a part of it."""
    for mount in container["Mounts"]:
        if mount.get("Name") and mount["Name"] == volume_of(source):
            return True
        if path and within(os.path.realpath(mount.get("Source") or "/"), path):
            return True
    return False


def _mounted_at(volume: Volume, containers: Sequence[Container]) -> str:
    """Find the folder of the host that a container sees as this volume, "" if there is none.

    The `Mountpoint` of a plugin can be empty, or a path inside of the plugin.
    """
    for container in containers:
        for mount in container["Mounts"]:
            if mount.get("Name") != volume.name:
                continue
            inside = f"/proc/{container['State']['Pid']}/root{mount['Destination']}"
            for path in filter(None, (mount.get("Source"), volume.mountpoint)):
                with suppress(OSError):
                    if os.path.samefile(path, inside):
                        return str(path)
    return ""


def check_replaceable(path: str) -> None:
    """Raises Failed if a path has data on another file system, which a rename would not take along."""
    for point in mount_points():
        if point != path and within(point, path):
            raise Failed(f"{point} is a mount point inside of {path}, which therefore cannot be replaced. Unmount it")


def beside(path: str, name: str) -> str:
    """Name a place for other data of a path, on the same file system."""
    if path in mount_points():
        return f"{path}/{WORK_FOLDER}/{name}"
    return f"{path}.{name}"


@dataclass(frozen=True)
class Staging:
    """A folder in which new data is built. The data that can be put in place is `ready`."""

    folder: str

    @classmethod
    def of(cls, path: str) -> Staging:
        """Name the staging for the data that is to replace a path."""
        return cls(beside(path, "meshwork-new"))

    @property
    def work(self) -> str:
        return f"{self.folder}/work"

    @property
    def ready(self) -> str:
        return f"{self.folder}/ready"

    def create(self) -> None:
        """Begin with an empty folder `work`."""
        self.discard()
        parent = Path(self.folder).parent
        parent.mkdir(0o700 if parent.name == WORK_FOLDER else 0o755, parents=True, exist_ok=True)
        os.mkdir(self.folder, 0o700)
        # new files would inherit it
        with suppress(OSError):
            os.removexattr(self.folder, "system.posix_acl_default")
        os.mkdir(self.work, 0o700)

    def discard(self) -> None:
        """Remove the new data."""
        with suppress(FileNotFoundError):
            shutil.rmtree(self.folder)
        parent = Path(self.folder).parent
        if parent.name == WORK_FOLDER:
            # this fails if it has replaced data
            with suppress(OSError):
                parent.rmdir()
