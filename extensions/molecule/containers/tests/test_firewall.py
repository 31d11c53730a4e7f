# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of the swarm are open for its nodes, and closed for a container outside."""

import shlex

import inventory
import pytest
from swarm import OUTSIDER, address, host
from traffic import TCPDUMP, capture, connects, send_udp, temporary

VXLAN = int(inventory.setting("data_path_port"))
PORTS = [(node, 2377, "tcp") for node in inventory.managers()]
PORTS += [(node, *port) for node in inventory.nodes() for port in [(7946, "tcp"), (7946, "udp"), (VXLAN, "udp")]]
# the inventory can leave this to another firewall
BLOCKING = [name for name, node in inventory.nodes().items() if node["firewall"] and node["blocks_others"]]

# Gossip does not answer strangers, and tcpdump also sees what the firewall drops. A raw socket sees only what passes.
BEHIND_THE_FIREWALL = """
import socket, sys
raw = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_UDP)
print("listening", file=sys.stderr)
while b"molecule" not in raw.recv(64):
    pass
print("arrived")
"""


@pytest.mark.parametrize(("node", "port", "protocol"), PORTS)
def test_a_port_is_open_for_peers(node: str, port: int, protocol: str) -> None:
    for peer in sorted(inventory.nodes().keys() - {node}):
        assert reaches(peer, node, port, protocol), f"port {port}/{protocol} of {node} is closed for its peer {peer}"


@pytest.mark.parametrize(("node", "port", "protocol"), [case for case in PORTS if case[0] in BLOCKING])
def test_a_port_is_closed_for_others(node: str, port: int, protocol: str) -> None:
    assert not reaches(OUTSIDER, node, port, protocol), f"port {port}/{protocol} of {node} is open for {OUTSIDER}"


def reaches(client: str, node: str, port: int, protocol: str) -> bool:
    if protocol == "tcp":
        return connects(client, address(client), address(node), port)
    if port == VXLAN:
        return tunnel_reaches(client, node)
    with capture(node, f"python3 -c {shlex.quote(BEHIND_THE_FIREWALL)}") as packets:
        send_udp(client, address(client), address(node), port)
    return bool(packets)


def tunnel_reaches(client: str, node: str) -> bool:
    """Send an ARP request through a VXLAN tunnel of the test. On a node, only the kernel may send to this port."""
    tunnel = f"molecule up type vxlan id 1 dstport {VXLAN}"
    with (
        temporary(node, "link", tunnel),
        temporary(client, "link", f"{tunnel} remote {address(node)}"),
        capture(node, f"{TCPDUMP} -i molecule arp") as packets,
    ):
        host(client).run("ping -c 1 -W 2 -I molecule 192.0.2.1")
    return bool(packets)
