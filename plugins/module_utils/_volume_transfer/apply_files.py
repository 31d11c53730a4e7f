# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Packs, compares and replaces the files of volumes and folders. New data is complete beside the old data before it takes its place."""

from __future__ import annotations

import hashlib
import os
import shutil
import stat
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from .._services.read_filesystems import filesystems
from .._volume_backups.apply_backup import SERVICE_LABEL, Failed, Programs, has_content

TAR = ("--numeric-owner", "--acls", "--xattrs", "--xattrs-include=*")
BLOCK, GIGABYTE = 1 << 20, 10**9


def within(path: str, folder: str) -> bool:
    """Whether a path is a folder, or below it."""
    return f"{path}/".startswith(f"{folder}/")


def entries(root: str) -> Iterator[tuple[str, os.stat_result]]:
    """A path and all below it, in a fixed order. Sockets cannot be copied, and a program creates its own again."""
    waiting = [root]
    while waiting:
        path = waiting.pop()
        found = os.lstat(path)
        if not stat.S_ISSOCK(found.st_mode):
            yield path, found
        if stat.S_ISDIR(found.st_mode):
            waiting += sorted(f"{path}/{name}" for name in os.listdir(path))


def size(root: str) -> int:
    """The bytes on the disk. A running service can remove a file at any time, and an estimate is enough."""
    total = 0
    for folder, _folders, files in os.walk(root):
        for name in files:
            with suppress(FileNotFoundError):
                total += os.lstat(f"{folder}/{name}").st_blocks * 512
    return total


def digest(root: str) -> str:
    """A checksum of all names, contents, owners, modes, times, links, ACLs and attributes. The labels of SELinux belong to the host."""
    total = hashlib.sha256()
    links: dict[tuple[int, int], str] = {}
    for path, found in entries(root):
        name, content = path[len(root) :], hashlib.sha256()
        first = links.setdefault((found.st_dev, found.st_ino), name) if found.st_nlink > 1 else name
        if stat.S_ISREG(found.st_mode):
            with open(path, "rb") as file:
                while block := file.read(BLOCK):
                    content.update(block)
        target = os.readlink(path) if stat.S_ISLNK(found.st_mode) else found.st_rdev
        facts = (
            name,
            first,
            found.st_mode,
            found.st_uid,
            found.st_gid,
            int(found.st_mtime),
            target,
            _attributes(path),
            content.hexdigest(),
        )
        total.update(ascii(facts).encode())
    return total.hexdigest()


def _attributes(path: str) -> list[tuple[str, bytes]]:
    try:
        names = set(os.listxattr(path, follow_symlinks=False)) - {"security.selinux"}
    except OSError:
        return []
    return [(name, os.getxattr(path, name, follow_symlinks=False)) for name in sorted(names)]


def check_space(path: str, needed: int) -> None:
    """Raises Failed unless the disk of a path has room."""
    existing = next(each for each in (Path(path), *Path(path).parents) if each.exists())
    free = shutil.disk_usage(existing).free
    if needed > free:
        raise Failed(f"the copy needs {needed / GIGABYTE:.1f} GB in {existing}, and {free / GIGABYTE:.1f} GB are free. Enlarge the disk")


def check_unused(programs: Programs, data: Sequence[str], stopping: str = "") -> None:
    """Raises Failed if a container mounts one of these volumes and paths, unless it is of the service that is `stopping`.

    A mount of a folder above them does not count: agents for monitoring have all of the host.
    """
    for container in programs.containers():
        service = (container["Config"].get("Labels") or {}).get(SERVICE_LABEL)
        for mount in container["Mounts"] if not stopping or service != stopping else ():
            source = os.path.realpath(mount.get("Source") or "/")
            if any(each == mount.get("Name") or within(source, each) for each in filter(None, data)):
                user = f"service {service}" if service else f"container {container['Name'].lstrip('/')}"
                raise Failed(f"{user} uses {mount.get('Name') or source}. Stop it on this host first")


def check_replaceable(path: str) -> None:
    """Raises Failed if a path cannot be renamed with all its data."""
    for point in filesystems():
        if within(point, path):
            raise Failed(f"{point} is a mount point, so {path} cannot be replaced. Keep the data in a folder below the mount point")


def staging(path: str) -> str:
    """The folder for the new data of a path, on the same file system."""
    return f"{path}.meshwork-new"


def new_staging(path: str) -> str:
    """An empty folder in which to unpack the new data of a path."""
    discard(path)
    os.makedirs(os.path.dirname(path), 0o755, exist_ok=True)
    os.mkdir(staging(path), 0o700)
    # new files would inherit it
    with suppress(OSError):
        os.removexattr(staging(path), "system.posix_acl_default")
    os.mkdir(f"{staging(path)}/work", 0o700)
    return f"{staging(path)}/work"


def mark_ready(path: str, unpacked: str) -> None:
    """Declare the new data of a path complete."""
    os.rename(unpacked, f"{staging(path)}/ready")


def discard(path: str) -> None:
    """Remove the new data of a path that has not taken its place."""
    with suppress(FileNotFoundError):
        shutil.rmtree(staging(path))


def pack(programs: Programs, path: str, archive: str) -> str:
    """Write a path to an archive, and return its digest."""
    folder, name = os.path.split(path)
    programs.run(["tar", "--create", "--format=posix", "--sparse", *TAR, "-I", "gzip -1", "-f", archive, "-C", folder, f"./{name}"])
    return digest(path)


def unpack(programs: Programs, archive: str, path: str, expected: str) -> None:
    """Unpack the new data of a path. Raises Failed if it differs from the original."""
    folder = new_staging(path)
    programs.run(["tar", "--extract", "--gzip", "--same-permissions", "--delay-directory-restore", *TAR, "-f", archive, "-C", folder])
    (name,) = os.listdir(folder)
    if digest(f"{folder}/{name}") != expected:
        raise Failed(f"the copy for {path} differs from the original. Check that this file system supports its attributes and ACLs")
    mark_ready(path, f"{folder}/{name}")


def stamp() -> str:
    """The end of the name of replaced data."""
    return time.strftime("replaced-%Y%m%dT%H%M%SZ", time.gmtime())


def swap(programs: Programs, paths: Sequence[str]) -> list[str]:
    """Put the new data of all paths in place, or of none. Returns where the data that it replaces is."""
    suffix, done = stamp(), []
    renames = [(path, f"{path}.{suffix}") for path in paths if os.path.lexists(path)]
    programs.run(["sync", "--file-system", *map(staging, paths)])
    try:
        for old, new in (*renames, *((f"{staging(path)}/ready", path) for path in paths)):
            os.rename(old, new)
            done.append((new, old))
    except OSError:
        for new, old in reversed(done):
            os.rename(new, old)
        raise
    programs.run(["sync", "--file-system", *paths])
    for _path, kept in renames:
        if os.path.isdir(kept) and not os.listdir(kept):
            os.rmdir(kept)
    return [kept for _path, kept in renames if has_content(kept)]
