# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of a move. The old node plans and packs, and the new one unpacks.

The files of each volume or folder travel in an archive, and the unpacked copy must be identical.
"""

from __future__ import annotations

import hashlib
import os
import shutil
import stat
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.table import Json
from ..restic import apply_files as files
from ..restic.apply_programs import Programs
from ..restic.apply_storage import Staging, Storage, check_replaceable
from ..restic.model import Failed
from ..restic.mounts import within
from ..restic.records import read_record
from .apply_node import TRANSFER, check_bind_sources, is_local
from .apply_switch import Switcher
from .model import MOVE, Cargo, Cause, Location, MovePlan, Switch

TAR = ("tar", "--numeric-owner", "--acls", "--xattrs", "--xattrs-include=*")
BLOCK = 1 << 20


def plan_move(module: Any) -> Json:
    """Measure the local data of the service."""
    location = read_record(Location, module.params["location"])
    service = location.service
    cause = Cause(MOVE, host=location.target.host)
    switch = Switch(service, service, location.target, location.source, stops=True, pins=True, moves=location.moves, cause=cause)
    switch = replace(switch, after=location.last_stamp)
    if not location.moves:
        # after an interruption, any host can have archives
        return {
            "plan": asdict(MovePlan(switch, staged=location.local)),
            "hosts": location.hosts,
            "lines": ["Nothing must be copied."],
            "result": [f"The data of service {service} is on {location.target.host}."],
        }
    switcher = Switcher(switch, module.params["seconds"])
    if switcher.half_switched():
        raise Failed(
            f"an interrupted run has replaced only a part of the data of service {service}. "
            f"Run restore_volume again, or roll that back with -e move_volume_node={location.source.host}"
        )
    storage = switcher.storage
    cargo = _measure(storage, location)
    switch = replace(switch, sources=tuple(item.source for item in cargo))
    storage.check_unused(switch.sources, stopping=service)
    size = sum(item.size for item in cargo)
    files.check_space([(TRANSFER, size)])
    return {
        "plan": asdict(MovePlan(switch, cargo, location.bind_sources)),
        "hosts": [location.source.host, location.target.host],
        "lines": [
            f"Stop service {service}. It is down during the copy.",
            f"Copy {', '.join(switch.sources)} ({files.size_text(size)}) from {location.source.host} to {location.target.host}.",
            f"Start it pinned to {location.target.host}.",
        ],
        "result": [
            f"Service {service} is pinned to {location.target.host}, with an identical copy.",
            f"The old copy stays on {location.source.host}.",
        ],
    }


def _measure(storage: Storage, location: Location) -> tuple[Cargo, ...]:
    """Find the sources that are local data on this host, without those inside of another one."""
    paths = {source: storage.peek(source) for source in location.local if is_local(storage, source)}
    cargo: list[Cargo] = []
    for source in sorted(paths, key=paths.__getitem__):
        path = paths[source]
        if storage.lacks_volume(source) or (path and not os.path.exists(path)):
            raise Failed(f"{source} of service {location.service} does not exist here. Start the service once, or remove the mount")
        if not any(paths[outer.source] and within(path, paths[outer.source]) for outer in cargo):
            cargo.append(Cargo(source, files.size(path), not files.has_content(path), _create_arguments(storage, source)))
    if not cargo:
        raise Failed(f"service {location.service} has no local data. To move it, change its placement")
    return tuple(cargo)


def _create_arguments(storage: Storage, source: str) -> tuple[str, ...]:
    """List the arguments that create a volume on another host. Local data has no password in its options."""
    volume = storage.volume(source)
    if volume is None:
        return ()
    labels = [f"--label={name}={value}" for name, value in volume.labels.items()]
    driver_options = [f"--opt={name}={value}" for name, value in volume.options.items()]
    return (f"--driver={volume.driver}", *labels, *driver_options)


def _opened(module: Any) -> tuple[MovePlan, Switcher]:
    plan = read_record(MovePlan, module.params["plan"])
    return plan, Switcher(plan.switch, module.params["seconds"])


def check_target(module: Any) -> Json:
    """Check that this host can take the data, as far as that is possible without a change."""
    plan, switcher = _opened(module)
    check_bind_sources(plan.switch.service, plan.bind_sources, plan.switch.sources)
    switcher.storage.check_unused(plan.switch.sources, stopping=plan.switch.service)
    needs = []
    for item in plan.cargo:
        needs.append((TRANSFER, item.size))
        path = switcher.storage.peek(item.source)
        if path:
            check_replaceable(path)
            needs.append((path, item.size))
    files.check_space(needs)
    return {}


def prepare_target(module: Any) -> Json:
    """Create and mount the volumes, and check their room, before the service stops."""
    plan, switcher = _opened(module)
    switcher.settle()
    shutil.rmtree(f"{TRANSFER}/{plan.switch.service}", ignore_errors=True)
    for item in plan.cargo:
        switcher.storage.create(item.source, item.arguments)
        Staging.of(switcher.storage.reach(item.source)).discard()
    return check_target(module)


def _archives(plan: MovePlan) -> list[str]:
    return [f"{TRANSFER}/{plan.switch.service}/{index}.tar.gz" for index in range(len(plan.cargo))]


def receive(module: Any) -> Json:
    """Create a folder for the archives. Ansible copies files without `become`, so the user who logs in owns it."""
    plan = read_record(MovePlan, module.params["plan"])
    folder = f"{TRANSFER}/{plan.switch.service}"
    shutil.rmtree(folder, ignore_errors=True)
    for path, mode in ((os.path.dirname(TRANSFER), 0o755), (TRANSFER, 0o755), (folder, 0o700)):
        os.makedirs(path, exist_ok=True)
        os.chmod(path, mode)
    os.chown(folder, module.params["owner"], -1)
    return {"archives": _archives(plan)}


def pack(module: Any) -> Json:
    """Write the archives, and add their digests to the plan."""
    plan, switcher = _opened(module)
    receive(module)
    switcher.await_stop()
    switcher.storage.check_unused(plan.switch.sources)
    switcher.settle()
    packed = []
    for item, archive in zip(plan.cargo, _archives(plan)):
        path = switcher.storage.reach(item.source)
        if not item.is_empty and not files.has_content(path):
            raise Failed(f"{item.source} had files while the service ran, and is empty now. Check how it is mounted")
        # with the same origin, doctor and the backups know the copy from a new volume
        files.ensure_origin(path)
        packed.append(replace(item, digest=pack_archive(switcher.programs, path, archive)))
        os.chown(archive, module.params["owner"], -1)
    return {"plan": asdict(replace(plan, cargo=tuple(packed))), "archives": _archives(plan)}


def unpack(module: Any) -> Json:
    """Unpack the archives beside the current data, and compare them with the original."""
    plan, switcher = _opened(module)
    for item, archive in zip(plan.cargo, _archives(plan)):
        unpack_archive(switcher.programs, archive, switcher.storage.reach(item.source), item.digest)
    return {}


def clean(module: Any) -> Json:
    """Remove the archives, the holders, and a copy that was not put in place."""
    plan, switcher = _opened(module)
    shutil.rmtree(f"{TRANSFER}/{plan.switch.service}", ignore_errors=True)
    # the step that has failed has reported the same error
    with suppress(Failed):
        switcher.settle()
    for path in filter(None, map(switcher.storage.peek, (*plan.switch.sources, *plan.staged))):
        Staging.of(path).discard()
    switcher.storage.release()
    return {}


STEPS = {
    "plan": plan_move,
    "check": check_target,
    "prepare": prepare_target,
    "pack": pack,
    "receive": receive,
    "unpack": unpack,
    "clean": clean,
}


def digest(root: str) -> str:
    """Hash all names, contents, owners, modes, times, links, ACLs and attributes."""
    total = hashlib.sha256()
    hard_links: dict[tuple[int, int], str] = {}
    for path, status in files.walk(root):
        name = path.removeprefix(root)
        facts: list[object] = [name, status.st_mode, status.st_uid, status.st_gid, int(status.st_mtime)]
        facts += [status.st_rdev, files.attributes(path)]
        if stat.S_ISLNK(status.st_mode):
            facts.append(os.readlink(path))
        if stat.S_ISREG(status.st_mode):
            facts.append(_content_digest(path))
        if status.st_nlink > 1:
            name = hard_links.setdefault((status.st_dev, status.st_ino), name)
        total.update(ascii([*facts, name]).encode())
    return total.hexdigest()


def _content_digest(path: str) -> str:
    content = hashlib.sha256()
    with open(path, "rb") as file:
        while block := file.read(BLOCK):
            content.update(block)
    return content.hexdigest()


def pack_archive(programs: Programs, path: str, archive: str) -> str:
    """Write a path to an archive, and return its digest."""
    folder, name = os.path.split(path)
    excluded = ["--anchored", "--no-wildcards", *(f"--exclude=./{name}/{entry}" for entry in files.NO_DATA)]
    programs.run(*TAR, "--create", "--format=posix", "--sparse", *excluded, "-I", "gzip -1", "-f", archive, "-C", folder, f"./{name}")
    return digest(path)


def unpack_archive(programs: Programs, archive: str, path: str, expected: str) -> None:
    """Unpack the new data of a path beside it. Raises Failed if it differs from the original."""
    staging = Staging.of(path)
    staging.create()
    programs.run(*TAR, "--extract", "--gzip", "--same-permissions", "--delay-directory-restore", "-f", archive, "-C", staging.work)
    (name,) = os.listdir(staging.work)
    if digest(f"{staging.work}/{name}") != expected:
        raise Failed(f"the copy for {path} differs from the original. Check that this file system supports its attributes and ACLs")
    os.rename(f"{staging.work}/{name}", staging.ready)
