# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Docker waits for at boot: the mounts that bind sources are on, and the tunnel that has the address of the node.

Both are drop-ins of docker.service. They apply from its next start, so no change here restarts Docker.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from .._core.commands import Command, Commands, RemoveFile, WriteFile
from .._core.plan import Step

MOUNTS_FILE = "/etc/systemd/system/docker.service.d/91-meshwork-swarm-mounts.conf"
INTERFACES_FILE = "/etc/systemd/system/docker.service.d/91-meshwork-swarm-interfaces.conf"
NOTE = "# Written by the Ansible role meshwork.swarm.engine (engine_wait_for). Manual changes will be overwritten.\n"
RELOAD = Command(("systemctl", "daemon-reload"))
UPTIME_SECONDS = 180
"""Docker waits for an interface until the host has run for this long. So a later restart does not wait."""
_NETWORK_TYPE = re.compile(r"(fuse\.)?(afs|ceph|cifs|smb3|smbfs|sshfs|ncpfs|nfs4?|gfs2?|glusterfs|pvfs2|ocfs2|lustre|davfs)")
"""The file systems that systemd mounts after the network, also without _netdev."""


class Mount(NamedTuple):
    """A mount of fstab(5) or of a mount unit. `late`: Docker can start before it. `mounted` is its current state."""

    point: str
    late: bool
    mounted: bool = True


@dataclass(frozen=True)
class StartOrder:
    """`mounts` are those that bind sources are on. `interfaces` are virtual ones with an address of the node.

    With None, the current setting stays: an interface that is down must not lose it.
    """

    mounts: tuple[Mount, ...] | None = None
    interfaces: tuple[str, ...] | None = None


def read_fstab(text: str) -> Iterator[Mount]:
    """The mounts in fstab(5). systemd mounts the local ones before all services, unless they have nofail."""
    for words in (line.split() for line in text.splitlines()):
        if len(words) >= 3 and not words[0].startswith("#") and words[1].startswith("/"):
            options = ",".join(words[3:4]).split(",")
            late = bool({"nofail", "_netdev"} & set(options) or _NETWORK_TYPE.fullmatch(words[2]))
            # the kernel holds each access to an automount until it is mounted, and Docker cannot wait for what waits for Docker
            other = {"noauto", "x-systemd.automount"} & set(options) or any(map(_follows_docker, options))
            yield Mount(unescape(words[1]).rstrip("/"), late and not other)


def read_mount_unit(text: str) -> Iterator[Mount]:
    """The mount of an enabled unit, see systemd.mount(5)."""
    for point in re.findall(r"^Where\s*=\s*(/.*?)/*\s*$", text, re.MULTILINE):
        yield Mount(point.replace("%%", "%"), not any(map(_follows_docker, text.splitlines())))


def _follows_docker(setting: str) -> bool:
    return bool(re.match(r"(x-systemd\.)?(after|requires|wants|bindsto)\s*=.*\bdocker\.service", setting, re.IGNORECASE))


def unescape(path: str) -> str:
    """A path of fstab or /proc/mounts, in which a space is an octal number."""
    return re.sub(r"\\([0-7]{3})", lambda found: chr(int(found[1], 8)), path)


def late_mounts(mounts: Iterable[Mount], paths: Sequence[str]) -> tuple[Mount, ...]:
    """The late mounts that one of the paths is on. Those below a path do not count: a monitor that binds / needs none of them."""
    found = {each for each in mounts if each.late and each.point and any(f"{path}/".startswith(f"{each.point}/") for path in paths)}
    return tuple(sorted(found))


def plan_start_order(order: StartOrder, files: Mapping[str, str | None]) -> tuple[list[Step], list[str]]:
    """The steps and the warnings. `files` has the current content of the drop-ins."""
    steps: list[Step] = []
    current = (files.get(MOUNTS_FILE) or "").splitlines()
    # Docker would not start again with a mount that has never worked
    points = [each.point for each in order.mounts or () if each.mounted or _requires(each.point) in current]
    if order.mounts is not None:
        impact = "from its next start, Docker does not start without these mounts"
        steps += _steps(MOUNTS_FILE, ["[Unit]", *map(_requires, points)], "mount", points, files, impact)
    if order.interfaces is not None:
        steps += _steps(INTERFACES_FILE, ["[Service]", *map(_awaits, order.interfaces)], "interface", order.interfaces, files)
    warning = "{0} is not mounted, so containers would use the empty folder below it. Run `mount {0}`, and run again."
    return steps, [warning.format(each.point) for each in order.mounts or () if not each.mounted]


def _steps(path: str, lines: list[str], kind: str, names: Sequence[str], files: Mapping[str, str | None], impact: str = "") -> list[Step]:
    text = NOTE + "".join(f"{line}\n" for line in lines) if names else None
    if files.get(path) == text:
        return []
    if text is None:
        return [Step("remove", path, f"start Docker without waiting for {kind}s", Commands((RemoveFile(path), RELOAD)))]
    description = f"start Docker after the {kind}{'s' * (len(names) > 1)} {', '.join(names)}"
    return [Step("write", path, description, Commands((WriteFile(path, text), RELOAD)), impact)]


def _requires(point: str) -> str:
    return f"RequiresMountsFor={_quoted(point)}"


def _awaits(interface: str) -> str:
    """The device unit of an interface would not do: the interface of a VPN exists long before it has its address."""
    ready = 'ip -o address show dev "$$0" scope global up 2>/dev/null | grep -q .'
    script = f"until {ready} || [ $$(cut -d. -f1 /proc/uptime) -ge {UPTIME_SECONDS} ]; do sleep 1; done"
    return f"ExecStartPre=-/bin/sh -c '{script}' {_quoted(interface).replace('$', '$$')}"


def _quoted(word: str) -> str:
    """One word in a unit file, see systemd.syntax(7)."""
    escaped = re.sub(r'(["\\])', r"\\\1", word).replace("%", "%%")
    return word if re.fullmatch(r"[\w/.-]+", word) else f'"{escaped}"'
