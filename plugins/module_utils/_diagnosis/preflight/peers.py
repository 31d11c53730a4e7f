# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The test packets that the hosts send to each other.

Each host waits for the packets of all others, and sends to each of them. So the number of module runs grows with the number of hosts, and
not with its square.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._firewall.rules.peers import peers

DENIED = "the firewall of the sender denies it"
MANAGEMENT, GOSSIP_TCP, GOSSIP_UDP, ESP = "2377/tcp", "7946/tcp", "7946/udp", "esp"
NO_PORTS, ALL_PORTS = "none", "all"
"""With ESP, these are what two members can test."""


@dataclass(frozen=True)
class Peer:
    """A host with its address for the swarm, and the one for container traffic. A `member` is already in a swarm."""

    name: str
    address: str
    data_path: str
    manager: bool
    member: bool


def read_peers(entries: Sequence[Mapping[str, Any]]) -> tuple[Peer, ...]:
    """Return the peers from the option of the modules."""
    return tuple(
        Peer(str(entry["name"]), str(entry["address"]), str(entry["data_path"]), bool(entry["manager"]), bool(entry["member"]))
        for entry in entries
    )


def peer_options() -> dict[str, Any]:
    """Return the suboptions of a peer."""
    options = {name: {"type": "str", "required": True} for name in ("name", "address", "data_path")}
    for name in ("manager", "member"):
        options[name] = {"type": "bool", "required": True}
    return options


def list_peers(hosts: Sequence[Mapping[str, Any]], managers: Sequence[str]) -> list[dict[str, Any]]:
    """Return the peers from the variables of each host after the role live_manager. `managers` are the names of the future managers.

    A member keeps the addresses with which it has joined. Raises SwarmError if the address of an interface or of a DNS name is not known.
    """
    return [_peer_of(host, managers) for host in hosts]


def _peer_of(host: Mapping[str, Any], managers: Sequence[str]) -> dict[str, Any]:
    name = str(host["inventory_hostname"])
    info = host.get("live_manager_info") or {}
    membership = info.get("membership") or {}
    member = membership.get("state", "inactive") != "inactive"
    if member:
        address, data_path = membership.get("node_addr"), membership.get("data_path_addr")
        manager = membership.get("role") == "manager"
    else:
        address, data_path = "", ""
        manager = name in managers
    if address:
        data_path = data_path or address
    else:
        requested = peers([{**host, "live_manager_info": {**info, "membership": {}}}])
        address = requested[0]
        data_path = data_path or requested[-1]
    return {"name": name, "address": address, "data_path": data_path, "manager": manager, "member": member}


def expected(sender: Peer, receiver: Peer, data_path_port: int, encrypted: bool, members: str = NO_PORTS) -> dict[str, tuple[str, str]]:
    """Return the packets that one host sends to another one: the source and destination address of each port.

    A member gets no 7946/udp, since its Engine would report the packets as errors. Between two members, `members` chooses the ports.
    """
    if sender.member and receiver.member and members == NO_PORTS:
        return {}
    ports = {GOSSIP_TCP: (sender.address, receiver.address)}
    if receiver.manager:
        ports[MANAGEMENT] = (sender.address, receiver.address)
    if not receiver.member:
        ports[GOSSIP_UDP] = (sender.address, receiver.address)
    ports[f"{data_path_port}/udp"] = (sender.data_path, receiver.data_path)
    if encrypted:
        ports[ESP] = (sender.data_path, receiver.data_path)
    if sender.member and receiver.member and members == ESP:
        # if ESP is lost, VXLAN shows that the other host has begun its test
        ports = {port: pair for port, pair in ports.items() if not port.endswith("/tcp")}
    # the test packets are IPv4
    return {port: pair for port, pair in ports.items() if ":" not in "".join(pair)}
