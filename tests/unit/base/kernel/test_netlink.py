# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages of the kernel over netlink."""

import socket
import struct

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink

KEY = b"planted-key-and-salt"


def attribute(kind: int, value: bytes) -> bytes:
    return struct.pack("=HH", 4 + len(value), kind) + value + bytes(-len(value) % 4)


def answer(monkeypatch: pytest.MonkeyPatch, *messages: bytes) -> None:
    """The messages that the kernel returns."""
    monkeypatch.setattr(netlink, "_dump", lambda *_request: iter(messages))


def address(text: str) -> bytes:
    """An address in a field that has space for IPv6."""
    return socket.inet_aton(text) + bytes(12)


def test_the_loopback_interface_of_this_machine() -> None:
    link = netlink.links()["lo"]
    assert link["up"]
    assert "127.0.0.1/8" in link["addresses"]


def test_a_vxlan_interface_has_its_vni(monkeypatch: pytest.MonkeyPatch) -> None:
    options = attribute(1, struct.pack("=I", 4099)) + attribute(15, struct.pack("!H", 4789))
    information = attribute(1, b"vxlan\0") + attribute(2, options)
    header = netlink.LINK.pack(0, 1, 16, netlink.IFF_UP, 0)
    answer(monkeypatch, header + attribute(3, b"vxlan0\0") + attribute(4, struct.pack("=I", 1424)) + attribute(18 | 0x8000, information))
    monkeypatch.setattr(netlink, "_addresses", dict)
    link = netlink.links()["vxlan0"]
    assert (link["vni"], link["port"], link["mtu"], link["up"], link["carrier"]) == (4099, 4789, 1424, True, False)


def test_forwarding_entries_without_a_vtep_are_left_out(monkeypatch: pytest.MonkeyPatch) -> None:
    mac = bytes.fromhex("02420a140203")
    header = netlink.NEIGHBOR.pack(netlink.AF_BRIDGE, 16, netlink.PERMANENT, 2, 0)
    answer(monkeypatch, header + attribute(2, mac) + attribute(1, socket.inet_aton("10.97.0.13")), header + attribute(2, bytes(6)))
    assert netlink.forwarding() == {"02:42:0a:14:02:03": "10.97.0.13"}


@pytest.mark.parametrize(("state", "is_learned"), [(0x82, False), (0x42, False), (0x02, True), (0x04, True)])
def test_only_a_learned_forwarding_entry_expires(monkeypatch: pytest.MonkeyPatch, state: int, is_learned: bool) -> None:
    header = netlink.NEIGHBOR.pack(netlink.AF_BRIDGE, 16, state, 2, 0)
    answer(monkeypatch, header + attribute(2, bytes(6)) + attribute(1, socket.inet_aton("10.97.0.13")))
    assert bool(netlink.forwarding(only_learned=True)) == is_learned


def test_ipsec_states_have_no_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    """struct xfrm_usersa_info, followed by its algorithm with the key."""
    state = bytearray(224)
    state[56:72], state[72:76], state[80:96] = address("10.97.0.11"), struct.pack("!I", 0x798E779C), address("10.97.0.12")
    struct.pack_into("=Q", state, 168, 18)
    struct.pack_into("=I", state, 208, 13681891)
    struct.pack_into("=H", state, 212, socket.AF_INET)
    answer(monkeypatch, bytes(state) + attribute(18, KEY))
    (found,) = netlink.ipsec_states()
    assert found == {"from": "10.97.0.12", "to": "10.97.0.11", "spi": 0x798E779C, "reqid": 13681891, "packets": 18}


def test_an_error_of_the_kernel_is_an_exception(monkeypatch: pytest.MonkeyPatch) -> None:
    class Refusing(socket.socket):
        def recv(self, *_size: int) -> bytes:
            return netlink.HEADER.pack(20, netlink.ERROR, 0, 1, 0) + struct.pack("=i", -1)

    monkeypatch.setattr(netlink, "_open", lambda protocol: Refusing(socket.AF_NETLINK, socket.SOCK_RAW, protocol))
    with pytest.raises(PermissionError):
        netlink.links()
