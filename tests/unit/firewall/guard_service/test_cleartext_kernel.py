# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rule against cleartext, with real VXLAN between network namespaces. tests/integration/test_guard.py has real ESP."""

import ctypes
import os
import socket
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink, nf_tables
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.ports import IPSEC_MARK
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import read_overlays
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_cleartext import (
    block_cleartext,
    remove_block,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_guard_tables import OF_NETWORK, drops_cleartext
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_overlays import Overlay

from .test_guard_kernel import NEW_NETWORK, node, pytestmark, shell

__all__ = ["node", "pytestmark"]

LIBC = ctypes.CDLL(None)
OWN_NAMESPACE = "/proc/thread-self/ns/net"
MAC = "02:00:00:00:00:02"
BACK = Overlay("1-aaa", "aaa", frozenset({4097}), marked=True, tagged=True)
TABLE_OF_1_6 = """table bridge meshwork_encryption {
    chain postrouting { type filter hook postrouting priority 0; oifname "vxlan*" meta mark set 0xd0c4e3; }
}"""
TABLE_OF_1_7 = """table inet meshwork_encryption {
    chain output { type filter hook output priority -1000; meta priority 0xd0c4e300 rt ipsec missing drop; }
    chain last_mark { type route hook output priority 1000; meta priority 0xd0c4e300 meta mark set 0xd0c4e3; }
    chain postrouting {
        type filter hook postrouting priority 1000
        meta priority 0xd0c4e300 rt ipsec missing drop
        meta priority 0xd0c4e300 meta priority set 0
    }
}"""


class Network:
    """An overlay network as Docker creates it, with a task on the node `peer`."""

    def __init__(self, peer: str) -> None:
        self.peer = peer
        self.host = os.open(OWN_NAMESPACE, os.O_RDONLY)
        assert LIBC.unshare(NEW_NETWORK) == 0
        self.own = os.open(OWN_NAMESPACE, os.O_RDONLY)
        assert LIBC.setns(self.host, NEW_NETWORK) == 0
        shell(f"ip link add vxlan0 netns /proc/{os.getpid()}/fd/{self.own} type vxlan id 4097 dstport 4789 remote {peer}")
        with self.inside():
            shell("ip link add br0 up type bridge; ip link set vxlan0 master br0 up; ip address add 10.0.1.1/24 dev br0")
            shell(f"ip neighbor add 10.0.1.2 lladdr {MAC} dev br0; bridge fdb add {MAC} dev vxlan0 dst {peer}")

    @contextmanager
    def inside(self, _name: str = "") -> Iterator[None]:
        assert LIBC.setns(self.own, NEW_NETWORK) == 0
        try:
            yield
        finally:
            assert LIBC.setns(self.host, NEW_NETWORK) == 0

    def encrypt(self) -> None:
        with self.inside():
            nf_tables.write_table(OF_NETWORK)

    def sends_cleartext(self) -> bool:
        """The kernel hands the packet to the capture before the call that sends it returns."""
        captured = b""
        with socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.htons(3)) as capture:
            with self.inside(), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sender:
                sender.sendto(b"secret", ("10.0.1.2", 9))
            with suppress(BlockingIOError):
                while packet := capture.recv(2000):
                    captured += packet
        return b"secret" in captured


@pytest.fixture(params=[("10.9.0.11/24", "10.9.0.12"), ("fd09::11/64 nodad", "fd09::12")], ids=["IPv4", "IPv6"])
def network(node: Any, request: pytest.FixtureRequest) -> Iterator[Network]:
    own, peer = request.param
    shell("ip link add eth0 type veth; ip link set veth0 up; ip link set eth0 up")
    shell(f"ip address add {own} dev eth0; ip neighbor add {peer} lladdr {MAC} dev eth0")
    created = Network(peer)
    yield created
    os.close(created.own)
    os.close(created.host)


def block(has_tables: bool = True, overlay: Overlay = BACK) -> list[str]:
    return list(block_cleartext(Host(), [overlay], has_tables))


@pytest.mark.parametrize("rule", ["accept", "meta mark set 2 accept", "meta priority set 0x10010"])
def test_only_an_encrypted_network_without_ipsec_is_dropped(network: Network, rule: str) -> None:
    shell(f"nft 'table inet own {{ chain output {{ type route hook output priority mangle; {rule}; }}; }}'")
    assert len(block()) == 1
    assert block() == []
    assert network.sends_cleartext()
    network.encrypt()
    shell("ip xfrm policy flush")
    assert not network.sends_cleartext()
    remove_block(Host())
    assert network.sends_cleartext()


def test_shaping_after_the_routing_causes_no_cleartext(network: Network) -> None:
    shell("nft 'table inet own { chain out { type filter hook postrouting priority mangle; meta priority set 0x10010; }; }'")
    block()
    network.encrypt()
    assert not network.sends_cleartext()


def test_a_packet_reaches_ipsec_after_snat_has_corrected_its_source(network: Network) -> None:
    """A kernel can lack ESP, so the policy is optional. The kernel notes when it was last used."""
    family = "ip6" if ":" in network.peer else "ip"
    advertised = network.peer.replace("12", "21")
    ends = f"src {advertised} dst {network.peer}"
    shell(f"nft 'table {family} own {{ chain out {{ type nat hook postrouting priority srcnat; snat to {advertised}; }}; }}'")
    shell(f"ip xfrm policy add {ends} proto udp dir out mark {IPSEC_MARK} tmpl {ends} proto esp level use")
    shell(f"nft '{TABLE_OF_1_7}'")
    assert drops_cleartext()
    network.encrypt()
    assert not network.sends_cleartext()
    assert "use -" in shell("ip -s xfrm policy")
    assert len(block()) == 1
    assert not network.sends_cleartext()
    assert "use -" not in shell("ip -s xfrm policy")
    shell("ip xfrm policy flush")
    assert not network.sends_cleartext()


def test_esp_passes_an_underlay_that_is_a_udp_tunnel(network: Network) -> None:
    shell(f"ip link add underlay up type vxlan id 7 dstport 8472 remote {network.peer}")
    shell(f"ip address add 10.8.0.11/24 dev underlay; ip neighbor add 10.8.0.12 lladdr {MAC} dev underlay")
    block()
    shell("nft 'table inet own { chain out { type filter hook postrouting priority 2000; udp length > 1000 counter; }; }'")
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ESP) as sender:
        sender.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, IPSEC_MARK)
        sender.sendto(bytes(1000), ("10.8.0.12", 0))
    assert "packets 1 " in shell("nft list table inet own")


@pytest.mark.parametrize("event", ["nft flush ruleset", "nft flush table inet meshwork_encryption", "nft list ruleset | nft -f -"])
def test_the_table_returns(node: Any, event: str) -> None:
    block()
    before = shell("nft list ruleset")
    shell(event)
    assert not drops_cleartext()
    block()
    assert shell("nft list ruleset") == before


def test_a_host_without_an_encrypted_network_gets_no_rule(node: Any) -> None:
    assert list(block_cleartext(Host(), [], has_tables=True)) == []
    assert shell("nft list ruleset") == ""


def test_the_policy_for_older_kernels_returns_after_a_flush(network: Network) -> None:
    network.encrypt()
    block(has_tables=False)
    shell("ip xfrm policy flush")
    assert network.sends_cleartext()
    block(has_tables=False)
    assert not network.sends_cleartext()


def test_the_policy_of_version_1_6_stays_until_the_tables_replace_it(network: Network) -> None:
    with network.inside():
        shell(f"nft '{TABLE_OF_1_6}'")
        assert not nf_tables.is_complete(OF_NETWORK)
    block(has_tables=False)
    block(overlay=BACK._replace(tagged=False))
    assert not network.sends_cleartext()
    network.encrypt()
    block()
    assert shell("ip xfrm policy") == ""
    assert not network.sends_cleartext()


def test_a_tunnel_needs_its_policy_and_its_state(network: Network, monkeypatch: pytest.MonkeyPatch) -> None:
    """The states are simulated, since a kernel can lack ESP."""
    peer = network.peer
    states = [{"to": peer, "spi": 7}]
    monkeypatch.setattr(read_overlays, "in_namespace", network.inside)
    monkeypatch.setattr(netlink, "ipsec_states", states.copy)
    assert read_overlays.read_lost_tunnels([BACK]) == {peer}
    shell(f"ip xfrm policy add dst {peer} dir out mark {IPSEC_MARK} tmpl dst {peer} proto esp spi 7")
    assert read_overlays.read_lost_tunnels([BACK]) == set()
    states.clear()
    assert read_overlays.read_lost_tunnels([BACK]) == {peer}
    with network.inside():
        shell("ip neighbor delete 10.0.1.2 dev br0")
    assert read_overlays.read_lost_tunnels([BACK]) == set()
