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
import sys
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

# The types of attributes, with their names in the kernel's headers.
IFLA_ADDRESS, IFLA_IFNAME, IFLA_MTU, IFLA_LINK, IFLA_MASTER, IFLA_LINKINFO = 1, 3, 4, 5, 10, 18
IFLA_INFO_KIND, IFLA_INFO_DATA, IFLA_INFO_SLAVE_DATA = 1, 2, 5
IFLA_BRPORT_STATE = 1
IFLA_VXLAN_ID, IFLA_VXLAN_PORT = 1, 15
IFA_ADDRESS, IFA_LOCAL = 1, 2
NDA_DST, NDA_LLADDR = 1, 2
TCA_KIND = 1
NFTA_CHAIN_TABLE, NFTA_CHAIN_NAME, NFTA_CHAIN_HOOK, NFTA_CHAIN_POLICY = 1, 3, 4, 5
XFRMA_TMPL, XFRMA_MARK = 5, 21
NF_DROP = bytes(4)
NFGENMSG_SIZE = 4

# The bytes of the fields of struct xfrm_usersa_info.
STATE_DADDR, STATE_SPI, STATE_SADDR = slice(56, 72), slice(72, 76), slice(80, 96)
STATE_PACKETS, STATE_REQID, STATE_FAMILY = slice(168, 176), slice(208, 212), slice(212, 214)
# Those of struct xfrm_userpolicy_info, which begins with its selector.
POLICY_DADDR, POLICY_SADDR, POLICY_DPORT, POLICY_FAMILY = slice(0, 16), slice(16, 32), slice(32, 34), slice(40, 42)
POLICY_DIR, POLICY_ACTION, POLICY_SIZE = 160, 161, 168
# Those of struct xfrm_user_tmpl and struct xfrm_mark.
TEMPLATE_SPI, TEMPLATE_REQID, TEMPLATE_SIZE = slice(16, 20), slice(44, 48), 64
MARK_VALUE = slice(0, 4)


def links() -> dict[str, dict[str, Any]]:
    """Return the interfaces by name, each with its `addresses` in CIDR form.

    `peer` is the index of the other end of a veth pair, `master` the index of the bridge. A port of a bridge can be `blocked`. A VXLAN
    interface has its `vni` and `port`.
    """
    found, by_index = {}, _addresses()
    for message in _dump(ROUTE, GET_LINK, LINK.pack(socket.AF_UNSPEC, 0, 0, 0, 0)):
        _family, _type, index, flags, _change = LINK.unpack_from(message)
        values = _attributes(message[LINK.size :])
        information = _attributes(values.get(IFLA_LINKINFO, b""))
        kind = _text(information.get(IFLA_INFO_KIND, b""))
        link: dict[str, Any] = {
            "index": index,
            "kind": kind,
            "addresses": by_index.get(index, []),
            "up": bool(flags & IFF_UP),
            "carrier": bool(flags & IFF_LOWER_UP),
            "mtu": _number(values.get(IFLA_MTU)),
            "mac": _mac(values.get(IFLA_ADDRESS, b"")),
            "master": _number(values.get(IFLA_MASTER)),
            "peer": _number(values.get(IFLA_LINK)),
            "blocked": _attributes(information.get(IFLA_INFO_SLAVE_DATA, b"")).get(IFLA_BRPORT_STATE, FORWARDING) != FORWARDING,
        }
        if kind == "vxlan":
            options = _attributes(information.get(IFLA_INFO_DATA, b""))
            link["vni"], link["port"] = _number(options.get(IFLA_VXLAN_ID)), int.from_bytes(options.get(IFLA_VXLAN_PORT, b""), "big")
        found[_text(values[IFLA_IFNAME])] = link
    return found


def _addresses() -> dict[int, list[str]]:
    """Return the addresses in CIDR form, by interface index."""
    found: dict[int, list[str]] = {}
    for message in _dump(ROUTE, GET_ADDRESS, ADDRESS.pack(socket.AF_UNSPEC, 0, 0, 0, 0)):
        _family, prefix, _flags, _scope, index = ADDRESS.unpack_from(message)
        values = _attributes(message[ADDRESS.size :])
        found.setdefault(index, []).append(f"{_address(values.get(IFA_LOCAL) or values[IFA_ADDRESS])}/{prefix}")
    return found


def neighbors(permanent: bool = True) -> dict[str, str]:
    """Return the MAC address of each permanent neighbor, or of all, with "" for those that do not answer."""
    found = {}
    for message in _dump(ROUTE, GET_NEIGHBOR, NEIGHBOR.pack(socket.AF_INET, 0, 0, 0, 0)):
        _family, _index, state, _flags, _type = NEIGHBOR.unpack_from(message)
        values = _attributes(message[NEIGHBOR.size :])
        if NDA_DST in values and (state & PERMANENT or not permanent):
            found[_address(values[NDA_DST])] = "" if state & FAILED else _mac(values.get(NDA_LLADDR, b""))
    return found


def forwarding(only_learned: bool = False) -> dict[str, str]:
    """Return the VTEP of each MAC address in the FDB of the VXLAN interfaces. The entries that the kernel has learned expire."""
    found = {}
    for message in _dump(ROUTE, GET_NEIGHBOR, NEIGHBOR.pack(AF_BRIDGE, 0, 0, 0, 0)):
        values = _attributes(message[NEIGHBOR.size :])
        _family, _index, state, _flags, _type = NEIGHBOR.unpack_from(message)
        is_lasting = state & (PERMANENT | STATIC)
        if NDA_DST in values and NDA_LLADDR in values and not (only_learned and is_lasting):
            found[_mac(values[NDA_LLADDR])] = _address(values[NDA_DST])
    return found


def queues() -> dict[int, list[str]]:
    """Return the kinds of queues (qdisc) by interface index. netem delays and drops packets."""
    found: dict[int, list[str]] = {}
    for message in _dump(ROUTE, GET_QUEUE, QUEUE.pack(socket.AF_UNSPEC, 0, 0, 0, 0)):
        _family, index, _handle, _parent, _information = QUEUE.unpack_from(message)
        found.setdefault(index, []).append(_text(_attributes(message[QUEUE.size :])[TCA_KIND]))
    return found


def nftables_chains() -> list[dict[str, Any]]:
    """Return the nftables chains that have a hook (linux/netfilter/nf_tables.h). Empty without nftables."""
    families = {1: "inet", 2: "ip", 3: "arp", 5: "netdev", 7: "bridge", 10: "ip6"}
    try:
        messages = list(_dump(NETFILTER, GET_CHAIN, bytes(NFGENMSG_SIZE)))
    except OSError:
        return []
    found = []
    for message in messages:
        family, values = families.get(message[0], ""), _attributes(message[NFGENMSG_SIZE:])
        if NFTA_CHAIN_HOOK in values:
            table, name = _text(values[NFTA_CHAIN_TABLE]), _text(values[NFTA_CHAIN_NAME])
            found.append({"family": family, "table": table, "name": name, "drops": values.get(NFTA_CHAIN_POLICY) == NF_DROP})
    return found


def ipsec_states() -> list[dict[str, Any]]:
    """Return the IPsec states (security associations) without their keys (struct xfrm_usersa_info)."""
    found = []
    for message in _dump(XFRM, GET_STATE):
        family = int.from_bytes(message[STATE_FAMILY], sys.byteorder)
        found.append(
            {
                "from": _sized(message[STATE_SADDR], family),
                "to": _sized(message[STATE_DADDR], family),
                "spi": int.from_bytes(message[STATE_SPI], "big"),
                "reqid": _number(message[STATE_REQID]),
                "packets": int.from_bytes(message[STATE_PACKETS], sys.byteorder),
            }
        )
    return found


def ipsec_policies(action: int = ALLOW) -> list[dict[str, Any]]:
    """Return the outgoing IPsec policies with this action (struct xfrm_userpolicy_info), each with its UDP `port`."""
    found = []
    for message in _dump(XFRM, GET_POLICY):
        if message[POLICY_DIR] != OUTGOING or message[POLICY_ACTION] != action:
            continue
        family = int.from_bytes(message[POLICY_FAMILY], sys.byteorder)
        values = _attributes(message[POLICY_SIZE:])
        template = values.get(XFRMA_TMPL, bytes(TEMPLATE_SIZE))
        found.append(
            {
                "from": _sized(message[POLICY_SADDR], family),
                "to": _sized(message[POLICY_DADDR], family),
                "port": int.from_bytes(message[POLICY_DPORT], "big"),
                "mark": _number(values.get(XFRMA_MARK, b"")[MARK_VALUE]),
                "spi": int.from_bytes(template[TEMPLATE_SPI], "big"),
                "reqid": _number(template[TEMPLATE_REQID]),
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
