# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What listens on a host, in the form in which the controller hands it to the plan of the services."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypedDict

from ..._base.core.docker_names import PORT_HOLDERS
from ..._cluster.membership.ports import DATA_PATH_PORT, GOSSIP_PORT, MANAGEMENT_PORT


class OpenPorts(TypedDict):
    """The key `_listeners` in the report of a host: the program on each port, the ports of SSH, and those in use on loopback only."""

    programs: Mapping[str, str]
    ssh: Sequence[str]
    loopback: Sequence[str]
    containers: Mapping[str, str]
    nftables: bool
    nameserver: str


@dataclass(frozen=True)
class Listeners:
    """One host. Ports are such as "22/tcp". If the host is `unread`, its `ssh` port is only that of the inventory."""

    name: str
    node_id: str = ""
    manager: bool = False
    data_path_port: int = DATA_PATH_PORT
    programs: Mapping[str, str] = field(default_factory=dict)
    ssh: Sequence[str] = ()
    loopback: Sequence[str] = ()
    unread: bool = False
    outdated: bool = False
    """Whether tasks of the user can have stopped a program since the host was read."""
    containers: Mapping[str, str] = field(default_factory=dict)
    """The name of the standalone container that publishes a port."""
    nftables: bool = False
    """Whether that is the firewall backend of its Docker."""
    refuses: bool = False
    """Whether a port that this backend rejects stops the run. Only a role has a variable that allows it."""
    nameserver: str = ""
    """The address at which the host asks itself for names, as with systemd-resolved."""

    def foreign_user(self, port: str) -> str:
        """Name what has this port at any address, "" if it is free or belongs to a service."""
        if port in self.containers:
            return f"container {self.containers[port]}"
        if port in self.loopback:
            return "a program at a loopback address"
        if port not in self.programs or self.programs[port] in PORT_HOLDERS:
            return ""
        return self.programs[port] or "a program"

    @property
    def swarm_ports(self) -> tuple[str, ...]:
        ports = (f"{GOSSIP_PORT}/tcp", f"{GOSSIP_PORT}/udp", f"{self.data_path_port}/udp")
        return (*ports, f"{MANAGEMENT_PORT}/tcp") if self.manager else ports
