# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the state, the command and the data folder of docker.service."""

from __future__ import annotations

import os
import pwd
import re
import shlex
from contextlib import suppress
from typing import Any

from ..._base.core.commands import Command
from ..._base.system.host import Host
from .config_file import DATA_ROOT, NEW_IDS, Settings, argument

PROPERTIES = ("MainPID", "ActiveState", "UnitFileState", "ExecStart")


def read_service(host: Host) -> dict[str, Any]:
    """Ask systemd for the PROPERTIES. Raises CommandFailed."""
    command = Command(("systemctl", "show", "docker.service", f"--property={','.join(PROPERTIES)}"))
    return read_unit(host.output(command))


def read_unit(output: str) -> dict[str, Any]:
    """Return the properties from `systemctl show`, with ExecStart as a list of words."""
    found: dict[str, Any] = dict.fromkeys(PROPERTIES, "")
    for line in output.splitlines():
        name, _equals, value = line.partition("=")
        found[name] = value
    command = re.search(r"argv\[\]=(.*?) ; ignore_errors=", found["ExecStart"])
    found["ExecStart"] = shlex.split(command[1]) if command else []
    return found


def configured_folder(host: Host, arguments: tuple[str, ...], settings: Settings) -> str:
    """Return the folder in which dockerd starts with these arguments and settings."""
    # -g and graph are the names of Engine 20.10
    roots = [argument(arguments, flag) for flag in ("--data-root", "--graph", "-g")]
    roots += [str(settings.get(key) or "") for key in ("data-root", "graph")]
    root = next(filter(None, roots), DATA_ROOT)
    remap = argument(arguments, "--userns-remap") or str(settings.get("userns-remap") or "")
    return os.path.realpath(os.path.join("/", root, _remapped_ids(host, remap)))


def _remapped_ids(host: Host, remap: str) -> str:
    """Return the subfolder for a value of userns-remap (moby: setupRemappedRoot)."""
    user = remap.partition(":")[0]
    if user in ("", "root", "0"):
        return ""
    if user == "default":
        user = "dockremap"
    names = {user}
    with suppress(KeyError):
        account = pwd.getpwuid(int(user)) if user.isdecimal() else pwd.getpwnam(user)
        names = {account.pw_name, str(account.pw_uid)}
    uid = _first_id(host.read("/etc/subuid") or "", names)
    gid = _first_id(host.read("/etc/subgid") or "", names)
    return f"{uid}.{gid}" if uid and gid else NEW_IDS


def _first_id(ranges: str, names: set[str]) -> str:
    for line in ranges.splitlines():
        fields = line.strip().split(":")
        if len(fields) == 3 and fields[0] in names:
            return fields[1]
    return ""
