# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads interfaces, addresses, neighbors, VXLAN forwarding, queues and IPsec from the kernel, over netlink (RFC 3549).

Each function reads the network namespace of its thread. routing.py has what pyroute2 reads. The messages here are parsed without it:

- pyroute2 has no messages for IPsec (NETLINK_XFRM).
- A host can have hundreds of namespaces and thousands of neighbors. pyroute2 0.7.2 to 0.9.8 needs 10 to 20 ms for a namespace with 22
  interfaces, and 85 to 150 ms for 1000 neighbors. That is about ten times as long as this file needs.
- The plan of a new host needs its interfaces before pyroute2 is installed.

The structures are in linux/rtnetlink.h, linux/if_link.h, linux/neighbour.h and linux/xfrm.h.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Iterator
from typing import Any

ROUTE, XFRM, NETFILTER = 0, 6, 12
GET_LINK, GET_ADDRESS, GET_NEIGHBOR, GET_QUEUE = 18, 22, 30, 38
GET_STATE, GET_POLICY = 0x12, 0x15
GET_CHAIN = 0xA04
ERROR, DONE = 2, 3
REQUEST, ACKNOWLEDGE, DUMP = 0x1, 0x4, 0x301
NESTED = 0x8000
BUFFER = 1 << 17
SECONDS = 10.0
HEADER = struct.Struct("=IHHII")
LINK = struct.Struct("=BxHiII")
ADDRESS = struct.Struct("=BBBBi")
NEIGHBOR = struct.Struct("=BxxxiHBB")
QUEUE = struct.Struct("=BxxxiIII")
AF_BRIDGE = 7
IFF_UP, IFF_LOWER_UP = 0x1, 0x10000
FAILED = 0x20 | 0x01
"""NUD_FAILED and NUD_INCOMPLETE."""
PERMANENT, STATIC = 0x80, 0x40
FORWARDING = b"\x03"
"""BR_STATE_FORWARDING, in IFLA_BRPORT_STATE."""
OUTGOING = 1
"""XFRM_POLICY_OUT."""
ALLOW, BLOCK = 0, 1
"""The actions of an IPsec policy."""


def links() -> dict[str, dict[str, Any]]:
    """Return the interfaces by name, each with its `addresses` in CIDR form.

    `peer` is the index of the other end of a veth pair, `master` the index of the bridge. A port of a bridge can be `blocked`. A VXLAN
    interface has its `vni` and `port`.
    """
    found, by_index = {}, _addresses()
    for message in _dump(ROUTE, GET_LINK, LINK.pack(socket.AF_UNSPEC, 0, 0, 0, 0)):
        _family, _type, index, flags, _change = LINK.unpack_from(message)
        values = _attributes(message[LINK.size :])
        information = _attributes(values.get(18, b""))
        kind = _text(information.get(1, b""))
        link: dict[str, Any] = {
            "index": index,
            "kind": kind,
            "addresses": by_index.get(index, []),
            "up": bool(flags & IFF_UP),
            "carrier": bool(flags & IFF_LOWER_UP),
            "mtu": _number(values.get(4)),
            "mac": _mac(values.get(1, b"")),
            "master": _number(values.get(10)),
            "peer": _number(values.get(5)),
            "blocked": _attributes(information.get(5, b"")).get(1, FORWARDING) != FORWARDING,
        }
        if kind == "vxlan":
            options = _attributes(information.get(2, b""))
            link["vni"], link["port"] = _number(options.get(1)), int.from_bytes(options.get(15, b""), "big")
        found[_text(values[3])] = link
    return found


def _addresses() -> dict[int, list[str]]:
    """Return the addresses in CIDR form, by interface index."""
    found: dict[int, list[str]] = {}
    for message in _dump(ROUTE, GET_ADDRESS, ADDRESS.pack(socket.AF_UNSPEC, 0, 0, 0, 0)):
        _family, prefix, _flags, _scope, index = ADDRESS.unpack_from(message)
        values = _attributes(message[ADDRESS.size :])
        found.setdefault(index, []).append(f"{_address(values.get(2) or values[1])}/{prefix}")
    return found


def neighbors(permanent: bool = True) -> dict[str, str]:
    """Return the MAC address of each permanent neighbor, or of all, with "" for those that do not answer."""
    found = {}
    for message in _dump(ROUTE, GET_NEIGHBOR, NEIGHBOR.pack(socket.AF_INET, 0, 0, 0, 0)):
        _family, _index, state, _flags, _type = NEIGHBOR.unpack_from(message)
        values = _attributes(message[NEIGHBOR.size :])
        if 1 in values and (state & PERMANENT or not permanent):
            found[_address(values[1])] = "" if state & FAILED else _mac(values.get(2, b""))
    return found


def forwarding(only_learned: bool = False) -> dict[str, str]:
    """Return the VTEP of each MAC address in the FDB of the VXLAN interfaces. The entries that the kernel has learned expire."""
    found = {}
    for message in _dump(ROUTE, GET_NEIGHBOR, NEIGHBOR.pack(AF_BRIDGE, 0, 0, 0, 0)):
        values = _attributes(message[NEIGHBOR.size :])
        is_lasting = NEIGHBOR.unpack_from(message)[2] & (PERMANENT | STATIC)
        if 1 in values and 2 in values and not (only_learned and is_lasting):
            found[_mac(values[2])] = _address(values[1])
    return found


def queues() -> dict[int, list[str]]:
    """Return the kinds of queues (qdisc) by interface index. netem delays and drops packets."""
    found: dict[int, list[str]] = {}
    for message in _dump(ROUTE, GET_QUEUE, QUEUE.pack(socket.AF_UNSPEC, 0, 0, 0, 0)):
        _family, index, _handle, _parent, _information = QUEUE.unpack_from(message)
        found.setdefault(index, []).append(_text(_attributes(message[QUEUE.size :])[1]))
    return found


def nftables_chains() -> list[dict[str, Any]]:
    """Return the nftables chains that have a hook (linux/netfilter/nf_tables.h). Empty without nftables."""
    families = {1: "inet", 2: "ip", 3: "arp", 5: "netdev", 7: "bridge", 10: "ip6"}
    try:
        chains = [(families.get(message[0], ""), _attributes(message[4:])) for message in _dump(NETFILTER, GET_CHAIN, bytes(4))]
    except OSError:
        return []
    return [
        {"family": family, "table": _text(values[1]), "name": _text(values[3]), "drops": values.get(5) == bytes(4)}
        for family, values in chains
        if 4 in values
    ]


def ipsec_states() -> list[dict[str, Any]]:
    """Return the IPsec states (security associations) without their keys (struct xfrm_usersa_info)."""
    found = []
    for message in _dump(XFRM, GET_STATE):
        family = struct.unpack_from("=H", message, 212)[0]
        destination, spi, source = message[56:72], message[72:76], message[80:96]
        found.append(
            {
                "from": _sized(source, family),
                "to": _sized(destination, family),
                "spi": int.from_bytes(spi, "big"),
                "reqid": struct.unpack_from("=I", message, 208)[0],
                "packets": struct.unpack_from("=Q", message, 168)[0],
            }
        )
    return found


def ipsec_policies(action: int = ALLOW) -> list[dict[str, Any]]:
    """Return the outgoing IPsec policies with this action (struct xfrm_userpolicy_info), each with its UDP `port`."""
    found = []
    for message in _dump(XFRM, GET_POLICY):
        if message[160] != OUTGOING or message[161] != action:
            continue
        (family,) = struct.unpack_from("=H", message, 40)
        values = _attributes(message[168:])
        template = values.get(5, bytes(64))
        found.append(
            {
                "from": _sized(message[16:32], family),
                "to": _sized(message[0:16], family),
                "port": int.from_bytes(message[32:34], "big"),
                "mark": _number(values.get(21, b"")[:4]),
                "spi": int.from_bytes(template[16:20], "big"),
                "reqid": struct.unpack_from("=I", template, 44)[0],
            }
        )
    return found


def _open(protocol: int) -> socket.socket:
    netlink = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)
    netlink.settimeout(SECONDS)
    netlink.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 20)
    netlink.bind((0, 0))
    return netlink


def _dump(protocol: int, kind: int, body: bytes = b"") -> Iterator[bytes]:
    """Yield the body of each answer to a request. Raises OSError."""
    with _open(protocol) as netlink:
        yield from _dump_on(netlink, kind, body)


def _dump_on(netlink: socket.socket, kind: int, body: bytes) -> Iterator[bytes]:
    netlink.send(HEADER.pack(HEADER.size + len(body), kind, DUMP, 1, 0) + body)
    done = False
    while not done:
        received = netlink.recv(BUFFER)
        position = 0
        while position + HEADER.size <= len(received):
            length, answer, _flags, _sequence, _port = HEADER.unpack_from(received, position)
            if answer == ERROR:
                code = -struct.unpack_from("=i", received, position + HEADER.size)[0]
                raise OSError(code, f"the kernel refused netlink request {kind}")
            if answer == DONE:
                done = True
                break
            yield received[position + HEADER.size : position + length]
            position += length + 3 & ~3


def _attribute(kind: int, value: bytes) -> bytes:
    return struct.pack("=HH", 4 + len(value), kind) + value + bytes(-len(value) % 4)


def _attributes(data: bytes) -> dict[int, bytes]:
    """Return a message's attributes by type (struct rtattr)."""
    found = {}
    position = 0
    while position + 4 <= len(data):
        length, kind = struct.unpack_from("=HH", data, position)
        if length < 4:
            break
        # the two upper bits are flags
        found[kind & 0x3FFF] = data[position + 4 : position + length]
        position += length + 3 & ~3
    return found


def _text(value: bytes) -> str:
    return value.rstrip(b"\0").decode("utf-8", "replace")


def _number(value: bytes | None) -> int:
    return int(struct.unpack("=I", value)[0]) if value and len(value) == 4 else 0


def _mac(value: bytes) -> str:
    return ":".join(f"{byte:02x}" for byte in value)


def _address(value: bytes) -> str:
    return socket.inet_ntop(socket.AF_INET if len(value) == 4 else socket.AF_INET6, value)


def _sized(value: bytes, family: int) -> str:
    """Decode an address from a field that fits both families."""
    return _address(value[:4] if family == socket.AF_INET else value)
