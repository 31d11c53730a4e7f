# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the mounts and the interfaces that Docker must wait for on this host."""

from __future__ import annotations

import ipaddress
import os
from collections.abc import Mapping, Sequence
from glob import glob

from ..._base.core.commands import Command
from ..._base.core.mount_paths import unescape
from ..._base.system.host import Host
from .start_order import (
    INTERFACES_FILE,
    MOUNTS_FILE,
    NOTE,
    PATTERNS,
    Mount,
    StartOrder,
    automount_file,
    late_mounts,
    nested_mounts,
    read_fstab,
    read_mount_unit,
)

ENABLED_MOUNTS = ("/etc/systemd/system/*.wants/*.mount", "/etc/systemd/system/*.requires/*.mount")
VIRTUAL = "/sys/devices/virtual/net"
"""Docker's unit waits for network-online.target, which covers the network cards."""
OWN_INTERFACES = ("lo", "docker0", "docker_gwbridge")


def read_start_order(host: Host, kinds: Sequence[str], needs: Mapping[str, Sequence[str]], data_root: str) -> StartOrder:
    """Read what Docker must wait for at boot.

    `kinds` is engine_wait_for. `needs` has the bind `sources`, and the `addresses` of the node or the names of their interfaces.
    """
    interfaces = _interfaces(host, needs.get("addresses", ())) if "interfaces" in kinds else ()
    if "mounts" not in kinds:
        return StartOrder((), interfaces)
    if "sources" not in needs:
        return StartOrder(None, interfaces)
    defined = _defined_mounts(host)
    sources = needs["sources"]
    return StartOrder(_mounts(host, defined, sources), interfaces, _mounts(host, defined, [data_root]), nested_mounts(defined, sources))


def read_unit_files(host: Host) -> dict[str, str | None]:
    """Read the units and drop-ins that the role has written, by their path."""
    files = {path: host.read(path) for path in (MOUNTS_FILE, INTERFACES_FILE)}
    for pattern in PATTERNS:
        for path in sorted(glob(pattern)):
            text = host.read(path) or ""
            if text.startswith(NOTE):
                files[path] = text
    return files


def _defined_mounts(host: Host) -> list[Mount]:
    units = [host.read(path) or "" for pattern in ENABLED_MOUNTS for path in glob(pattern)]
    mounts = list(read_fstab(host.read("/etc/fstab") or ""))
    for text in units:
        mounts += read_mount_unit(text)
    return mounts


def _mounts(host: Host, mounts: Sequence[Mount], paths: Sequence[str]) -> tuple[Mount, ...]:
    if not any(mount.late for mount in mounts):
        return ()
    # a share whose server is down blocks each access, so only other paths are searched for links
    linked = [os.path.realpath(path) for path in paths if not late_mounts(mounts, [path])]
    late = late_mounts(mounts, [*paths, *linked])
    return tuple(_with_state(host, mount) for mount in late)


def _with_state(host: Host, mount: Mount) -> Mount:
    """Add the current state of a mount, without an access that would wait for its server."""
    kinds = set()
    below_automount = False
    for line in (host.read("/proc/self/mounts") or "").splitlines():
        _device, point, kind = map(unescape, line.split(" ")[:3])
        if point == mount.point:
            kinds.add(kind)
        elif kind == "autofs" and mount.point.startswith(f"{point}/"):
            below_automount = True
    unit = host.read(automount_file(mount.point))
    return mount._replace(
        mounted=bool(kinds - {"autofs"}),
        automount=mount.automount or (unit is not None and not unit.startswith(NOTE)),
        occupied=not (kinds or below_automount) and _has_files(mount.point),
    )


def _has_files(folder: str) -> bool:
    return any(files for _folder, _folders, files in os.walk(folder))


def _interfaces(host: Host, addresses: Sequence[str]) -> tuple[str, ...] | None:
    names = [_interface(host, address) for address in addresses] if host.has("ip") else []
    if not names or not all(names):
        return None
    return tuple(sorted({name for name in names if name not in OWN_INTERFACES and host.exists(f"{VIRTUAL}/{name}")}))


def _interface(host: Host, address: str) -> str:
    """Return the interface with this address or name, "" if there is none."""
    try:
        ipaddress.ip_address(address)
    except ValueError:
        return address if host.exists(f"/sys/class/net/{address}") else ""
    return "".join(host.run(Command(("ip", "-o", "address", "show", "to", address))).output.split()[1:2])
