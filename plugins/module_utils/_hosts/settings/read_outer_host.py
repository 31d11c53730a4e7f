# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what a host that is a container can see of its outer host."""

from __future__ import annotations

import re
import stat
from collections.abc import Iterable
from pathlib import Path

from ..._base.core.commands import Command
from ..._base.system.host import Host
from .model import FORWARDING
from .outer_host import BRIDGE_FILTER, OuterHost
from .read_features import in_new_namespace

PROC_SYS = Path("/proc/sys")
CAP_SYS_MODULE = 1 << 16
ALL_USERS = "0 0 4294967295"
"""The uid_map of the first user namespace."""


def read_outer_host(host: Host, keys: Iterable[str] = ()) -> OuterHost:
    """Read the outer host. `keys` are kernel parameters that exist. Raises SwarmError without root."""
    inherited = in_new_namespace((PROC_SYS / FORWARDING.key).read_text)
    read_only = frozenset(key for key in keys if not (PROC_SYS / key).stat().st_mode & stat.S_IWUSR)
    command = Command(("ip", "-statistics", "ntable", "show", "name", "arp_cache"))
    table = host.run(command).output if host.has("ip") else ""
    return OuterHost(inherited.strip() != "0", full_neighbors(table), read_only)


def full_neighbors(table: str) -> int:
    """Return the size of the neighbor table if it has been full since the boot, else 0."""
    numbers = dict(re.findall(r"(thresh3|table_fulls) (\d+)", table))
    return int(numbers["thresh3"]) if int(numbers.get("table_fulls", 0)) else 0


def can_load_modules(host: Host) -> bool:
    """Return whether the outer host lets this container load modules. The capabilities in a user namespace do not count for that."""
    capabilities = re.search(r"CapEff:\s*(\w+)", host.read("/proc/self/status") or "")
    has_all_users = (host.read("/proc/self/uid_map") or ALL_USERS).split() == ALL_USERS.split()
    return bool(capabilities and int(capabilities[1], 16) & CAP_SYS_MODULE) and has_all_users and host.exists("/proc/modules")


def has_bridge_filter(host: Host) -> bool:
    """Return whether the kernel has br_netfilter now, also if it is built in."""
    return host.exists(f"{PROC_SYS}/net/bridge")


def read_requestable(host: Host) -> frozenset[str]:
    """Return the modules that the kernel lacks now, and that this container may request. In Docker-in-Docker, it has no files of them."""
    return frozenset((BRIDGE_FILTER,) if can_load_modules(host) and not has_bridge_filter(host) else ())
