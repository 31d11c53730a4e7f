# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the interface of docker_gwbridge. A network that was created by hand can have another one than its name."""

from __future__ import annotations

from contextlib import suppress

from ..core.bridge_subnets import GWBRIDGE, bridge_interface
from ..core.errors import SwarmError
from ..system.docker_process import docker_pid
from ..system.host import Host
from .client import SOCKET
from .plain import UNIX, local_engine

INTERFACES = "/sys/class/net"


def find_gwbridge(host: Host) -> str:
    """Return the interface, "" if this host has none. Only a running Engine knows another name than the usual one."""
    if host.exists(f"{INTERFACES}/{GWBRIDGE}"):
        return GWBRIDGE
    # a connection to its socket would start a stopped Engine
    if host.exists(SOCKET.removeprefix(UNIX)) and docker_pid(host):
        with suppress(SwarmError), local_engine() as engine:
            networks = engine.get("/networks", {"filters": {"driver": ["bridge"]}}) or ()
            names = [bridge_interface(network) for network in networks if network["Name"] == GWBRIDGE]
            return next((name for name in names if host.exists(f"{INTERFACES}/{name}")), "")
    return ""
