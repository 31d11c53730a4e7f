# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What waits at boot: containers for their shares, and Docker for its data folder and its tunnel.

No change here restarts Docker, or unmounts a share.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ..._base.core.commands import Action, Command, Commands, RemoveFile, WriteFile
from ..._base.core.mount_paths import unescape
from ..._base.core.plan import Problem, Step

UNITS = "/etc/systemd/system"
DROP_IN = "91-meshwork-swarm-mounts.conf"
BOOT_FILE = f"{UNITS}/multi-user.target.d/{DROP_IN}"
PATTERNS = (BOOT_FILE, f"{UNITS}/*.automount", f"{UNITS}/*.mount.d/{DROP_IN}")
NOTE = "# Written by the Ansible role meshwork.swarm.engine (engine_wait_for). Manual changes will be overwritten.\n"

# The default dependencies would give a share inside of another share an ordering cycle.
_AUTOMOUNT = """\
[Unit]
Description=Keep containers out of the folder below {point}
DefaultDependencies=no
After=local-fs-pre.target
Before=docker.service umount.target
Conflicts=umount.target
ConditionPathIsMountPoint=!{point}

[Automount]
Where={point}
"""
MOUNTS_FILE = "/etc/systemd/system/docker.service.d/91-meshwork-swarm-mounts.conf"
INTERFACES_FILE = "/etc/systemd/system/docker.service.d/91-meshwork-swarm-interfaces.conf"
RELOAD = Command(("systemctl", "daemon-reload"))
WAITING = "{0} is not mounted, so the containers that use it cannot start. `systemctl status {0}` shows why."
OCCUPIED = "it is not mounted, so containers use the files in the folder below it"
NESTED = (
    "{0} is mounted below the source of a bind mount. A container that starts before this mount uses the empty folder "
    "in its place. Add a bind mount of {0} itself, so that the container waits for it."
)
UPTIME_SECONDS = 180
"""Docker waits for an interface until the host has run for this long. So a later restart does not wait."""
_NETWORK_TYPE = re.compile(r"(fuse\.)?(afs|ceph|cifs|smb3|smbfs|sshfs|ncpfs|nfs4?|gfs2?|glusterfs|pvfs2|ocfs2|lustre|davfs)")
"""The file systems that systemd mounts after the network, also without _netdev."""


class Mount(NamedTuple):
    """A mount of fstab(5) or of a mount unit.

    - `late`: Docker can start before it
    - `mounted`: its current state
    - `automount`: it has an automount that this role has not written
    - `endless`: systemd never gives up an attempt to mount it, as with the option bg of NFS
    - `occupied`: it is not mounted, and the folder below it has files
    """

    point: str
    late: bool
    mounted: bool = True
    automount: bool = False
    endless: bool = False
    occupied: bool = False


def unit_name(point: str, kind: str) -> str:
    """Return the name of the unit for a mount point, as `systemd-escape --path` does."""
    path = "/".join(filter(None, point.split("/"))).encode()
    escaped = re.sub(rb"^\.|[^\w:./]", lambda match: b"\\x%02x" % ord(match[0]), path)
    return f"{escaped.decode().replace('/', '-')}.{kind}"


def automount_file(point: str) -> str:
    """Return the path of the automount unit for a mount point."""
    return f"{UNITS}/{unit_name(point, 'automount')}"


def automount_files(mounts: Sequence[Mount]) -> dict[str, str]:
    """Return the text of each file for these mounts, by its path.

    The systemd units that make only the users of a share wait for it.

    With an automount, the kernel holds each access to the mount point while systemd tries to mount the
    share, and fails the access if that fails. So no container starts on the folder below the share,
    and each new task is a new attempt. Docker itself does not depend on the share.
    """
    files = {}
    points = [mount.point for mount in mounts if not mount.automount]
    for point in points:
        files[automount_file(point)] = NOTE + _AUTOMOUNT.format(point=point.replace("%", "%%"))
    for mount in mounts:
        # after five attempts in 10 s, systemd would remove the automount, and uncover the folder
        text = f"{NOTE}[Unit]\nStartLimitIntervalSec=0\n"
        text += _wants([point for point in points if point.startswith(f"{mount.point}/")])
        if mount.endless:
            # the start of Docker waits for the first attempt of each standalone container
            text += "[Mount]\nTimeoutSec=90\n"
        files[f"{UNITS}/{unit_name(mount.point, 'mount')}.d/{DROP_IN}"] = text
    if points:
        files[BOOT_FILE] = f"{NOTE}[Unit]\n{_wants(points)}"
    return files


def _wants(points: Sequence[str]) -> str:
    return "".join(f"Wants={unit_name(point, 'automount')}\n" for point in points)


@dataclass(frozen=True)
class StartOrder:
    """`mounts` are those that bind sources are on, and `data_mounts` those of the data folder.
    `interfaces` are virtual ones with an address of the node. `nested` are the mount points below
    bind sources, for which no container waits.

    With None, the current setting stays: an interface that is down must not lose it.
    """

    mounts: tuple[Mount, ...] | None = None
    interfaces: tuple[str, ...] | None = None
    data_mounts: tuple[Mount, ...] = ()
    nested: tuple[str, ...] = ()


def read_fstab(text: str) -> Iterator[Mount]:
    """Yield the mounts in fstab(5). systemd mounts the local ones before all services, unless they have nofail."""
    for words in (line.split() for line in text.splitlines()):
        if len(words) >= 3 and not words[0].startswith("#") and words[1].startswith("/"):
            options = ",".join(words[3:4]).split(",")
            late = bool({"nofail", "_netdev"} & set(options) or _NETWORK_TYPE.fullmatch(words[2]))
            automount = "x-systemd.automount" in options
            # a container that starts with Docker cannot wait for what waits for Docker
            if "noauto" in options or any(map(_follows_docker, options)):
                late = False
            point = unescape(words[1]).rstrip("/")
            yield Mount(point, late or automount, automount=automount, endless="bg" in options)


def read_mount_unit(text: str) -> Iterator[Mount]:
    """Yield the mount of an enabled unit, see systemd.mount(5)."""
    for point in re.findall(r"^Where\s*=\s*(/.*?)/*\s*$", text, re.MULTILINE):
        yield Mount(point.replace("%%", "%"), not any(map(_follows_docker, text.splitlines())))


def _follows_docker(setting: str) -> bool:
    return bool(re.match(r"(x-systemd\.)?(after|requires|wants|bindsto)\s*=.*\bdocker\.service", setting, re.IGNORECASE))


def late_mounts(mounts: Iterable[Mount], paths: Sequence[str]) -> tuple[Mount, ...]:
    """Return the late mounts that one of the paths is on. Those below a path do not count: a monitor that binds / needs none of them."""
    found = {mount for mount in mounts if mount.late and mount.point and any(f"{path}/".startswith(f"{mount.point}/") for path in paths)}
    return tuple(sorted(found))


def nested_mounts(mounts: Sequence[Mount], paths: Sequence[str]) -> tuple[str, ...]:
    """Return the late mount points below one of the paths, unless a path is on them. A monitor that binds / needs none."""
    awaited = late_mounts(mounts, paths)
    parents = tuple(f"{path}/" for path in paths if path != "/")
    return tuple(mount.point for mount in mounts if mount.late and mount not in awaited and mount.point.startswith(parents))


def plan_start_order(order: StartOrder, files: Mapping[str, str | None]) -> tuple[list[Step], list[str], list[Problem]]:
    """Return the steps, the warnings and the faults. `files` has the units and drop-ins that the role has written."""
    steps: list[Step] = []
    faults = []
    warnings = [NESTED.format(point) for point in order.nested]
    if order.mounts is not None:
        required = []
        for mount in order.data_mounts:
            # Docker would not start again with a mount that has never worked
            if not mount.automount and (mount.mounted or _is_required(mount, files)):
                required.append(mount.point)
            if not (mount.mounted or mount.automount):
                faults.append(Problem(mount.point, "it is not mounted, but the data folder of Docker is on it", "mount it, and run again"))
        shares = [mount for mount in order.mounts if mount not in order.data_mounts]
        guarded = [mount for mount in shares if _can_guard(mount, files)]
        for mount in shares:
            if mount.mounted or mount.automount:
                continue
            if mount in guarded:
                warnings.append(WAITING.format(mount.point))
            else:
                faults.append(Problem(mount.point, OCCUPIED, f"run `mount {mount.point}`, and run again"))
        steps += _automount_steps(guarded, files)
        impact = "Docker does not start without the mount of its data folder"
        steps += _steps(MOUNTS_FILE, ["[Unit]", *map(_requires, required)], "mount", required, files, impact)
    if order.interfaces is not None:
        steps += _steps(INTERFACES_FILE, ["[Service]", *map(_awaits, order.interfaces)], "interface", order.interfaces, files)
    return steps, warnings, faults


def _is_required(mount: Mount, files: Mapping[str, str | None]) -> bool:
    """Check whether Docker requires a mount now. Version 1.3 wrote this for each share."""
    return _requires(mount.point) in (files.get(MOUNTS_FILE) or "").splitlines()


def _can_guard(mount: Mount, files: Mapping[str, str | None]) -> bool:
    """Check that an automount hides no data in use, as below a forgotten line of fstab."""
    return not mount.occupied or _is_required(mount, files) or bool(files.get(automount_file(mount.point)))


def _automount_steps(mounts: Sequence[Mount], files: Mapping[str, str | None]) -> list[Step]:
    """Plan the files of the automounts. None is ever stopped, since that would unmount its share."""
    wanted = automount_files(mounts)
    actions: list[Action] = [WriteFile(path, text) for path, text in wanted.items() if files.get(path) != text]
    for path, text in files.items():
        if text and path.startswith(UNITS) and path not in (*wanted, MOUNTS_FILE, INTERFACES_FILE):
            actions.append(RemoveFile(path))
    if not actions:
        return []
    actions.append(RELOAD)
    if not mounts:
        return [Step("remove", "automounts", "start containers without waiting for mounts", Commands(tuple(actions)))]
    for mount in mounts:
        # systemd cannot put an automount below a mounted share, so the others begin at the next boot
        if not mount.mounted:
            actions.append(Command(("systemctl", "start", "--no-block", unit_name(mount.point, "automount"))))
    description = f"let the containers that use {', '.join(mount.point for mount in mounts)} wait for the mount"
    return [Step("write", "automounts", description, Commands(tuple(actions)))]


def _steps(path: str, lines: list[str], kind: str, names: Sequence[str], files: Mapping[str, str | None], impact: str = "") -> list[Step]:
    text = NOTE + "".join(f"{line}\n" for line in lines) if names else None
    if files.get(path) == text:
        return []
    if text is None:
        return [Step("remove", path, f"start Docker without waiting for {kind}s", Commands((RemoveFile(path), RELOAD)))]
    noun = f"{kind}s" if len(names) > 1 else kind
    description = f"start Docker after the {noun} {', '.join(names)}"
    return [Step("write", path, description, Commands((WriteFile(path, text), RELOAD)), impact)]


def _requires(point: str) -> str:
    return f"RequiresMountsFor={_quoted(point)}"


def _awaits(interface: str) -> str:
    """Return what waits for the address of an interface.

    Its device unit would not do: that of a VPN exists long before it has its address.
    """
    ready = 'ip -o address show dev "$$0" scope global up 2>/dev/null | grep -q .'
    script = f"until {ready} || [ $$(cut -d. -f1 /proc/uptime) -ge {UPTIME_SECONDS} ]; do sleep 1; done"
    return f"ExecStartPre=-/bin/sh -c '{script}' {_quoted(interface).replace('$', '$$')}"


def _quoted(word: str) -> str:
    """Quote one word for a unit file, see systemd.syntax(7)."""
    escaped = re.sub(r'(["\\])', r"\\\1", word).replace("%", "%%")
    return word if re.fullmatch(r"[\w/.-]+", word) else f'"{escaped}"'
