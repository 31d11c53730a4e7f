# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes small tables of nftables for the guard, over netlink. No library or program can do that there:

- The guard runs with the standard library alone (`python -S`), so that no change of a package stops it. The role firewall also runs
  on hosts without pyroute2.
- Many hosts have nf_tables, but not the program nft.
- iptables writes only to its shared tables, which other programs flush.

The numbers are those of linux/netfilter/nf_tables.h. A rule is the sum of its expressions.
"""

from __future__ import annotations

import os
import socket
import struct
from collections.abc import Sequence
from contextlib import suppress
from ipaddress import IPv4Network, IPv6Network
from typing import NamedTuple

from .netlink import ACKNOWLEDGE, BUFFER, HEADER, NESTED, NETFILTER, REQUEST, _attribute, _attributes, _dump, _open, _text

NEW_TABLE, DELETE_TABLE, NEW_CHAIN, NEW_RULE, GET_RULE = 0xA00, 0xA02, 0xA03, 0xA06, 0xA07
BATCH_BEGIN, BATCH_END, NFTABLES = 0x10, 0x11, 10
CREATE, APPEND = 0x400, 0x800
INET, BRIDGE = 1, 7
IP_FAMILIES = {"ip": 2, "ip6": 10}
PREROUTING, OUTPUT, POSTROUTING = 0, 3, 4
META_PRIORITY, META_MARK, META_IIF, META_OIFNAME, META_NFPROTO, META_L4PROTO = 2, 3, 4, 7, 15, 16
RT_XFRM = 4
CT_DIRECTION, REPLY = 1, 1
FIB_ADDRESS_TYPE, FIB_DESTINATION, LOCAL = 3, 2, 2
NETWORK_HEADER, TRANSPORT_HEADER = 1, 2
VERDICT, REGISTER = 0, 1
EQUAL, NOT_EQUAL, AT_MOST, AT_LEAST = 0, 1, 3, 5
PROTOCOLS = {"tcp": 6, "udp": 17, "sctp": 132}
LOOPBACK = 1
NF_DROP, NF_ACCEPT = 0, 1
SO_SNDBUFFORCE = 32


class Chain(NamedTuple):
    """A chain with its hook. One of the `kind` "route" routes a packet again if its mark changes."""

    name: str
    hook: int
    priority: int
    rules: Sequence[bytes]
    kind: str = "filter"


class Table(NamedTuple):
    """A table in the network namespace of the thread."""

    family: int
    name: str
    chains: Sequence[Chain]


def leaves_through(prefix: str) -> bytes:
    """Return `oifname "PREFIX*"`."""
    return _equals("meta", META_OIFNAME, prefix.encode())


def has_meta(key: int, value: int) -> bytes:
    """Return `meta KEY VALUE`."""
    return _equals("meta", key, struct.pack("=I", value))


def is_udp() -> bytes:
    """Return `meta l4proto udp`."""
    return _equals("meta", META_L4PROTO, bytes([PROTOCOLS["udp"]]))


def arrives_on_loopback() -> bytes:
    """Return `iif lo`."""
    return has_meta(META_IIF, LOOPBACK)


def is_for_another_host() -> bytes:
    """Return `fib daddr type != local`."""
    load = _expression("fib", _integer(1, REGISTER), _integer(2, FIB_ADDRESS_TYPE), _integer(3, FIB_DESTINATION))
    return load + _compare(NOT_EQUAL, struct.pack("=I", LOCAL))


def is_reply() -> bytes:
    """Return `ct direction reply`."""
    return _equals("ct", CT_DIRECTION, bytes([REPLY]))


def has_port(protocol: str, ports: range) -> bytes:
    """Return `PROTOCOL dport FIRST-LAST`."""
    first, last = struct.pack("!H", ports[0]), struct.pack("!H", ports[-1])
    return _equals("meta", META_L4PROTO, bytes([PROTOCOLS[protocol]])) + _within(TRANSPORT_HEADER, 2, first, last)


def has_source(subnet: IPv4Network | IPv6Network) -> bytes:
    """Return `ip saddr FIRST-LAST`, or the same for IPv6."""
    family, offset = (IP_FAMILIES["ip"], 12) if subnet.version == 4 else (IP_FAMILIES["ip6"], 8)
    return _equals("meta", META_NFPROTO, bytes([family])) + _within(NETWORK_HEADER, offset, subnet[0].packed, subnet[-1].packed)


def lacks_ipsec() -> bytes:
    """Return `rt ipsec missing`, which needs Linux 4.20."""
    return _equals("rt", RT_XFRM, bytes(1))


def set_meta(key: int, value: int) -> bytes:
    """Return `meta KEY set VALUE`."""
    data = _nested(2, _attribute(1, struct.pack("=I", value)))
    load = _expression("immediate", _integer(1, REGISTER), data)
    return load + _expression("meta", _integer(2, key), _integer(3, REGISTER))


def drop() -> bytes:
    """Return `counter drop`."""
    return _expression("counter") + _verdict(NF_DROP)


def accept() -> bytes:
    """Return `accept`. The packet still passes the other chains."""
    return _verdict(NF_ACCEPT)


def read_rules(table: Table) -> list[str]:
    """Return the chain of each rule that the kernel has in a table. Empty without nf_tables."""
    request = bytes([table.family, 0, 0, 0]) + _name(1, table.name)
    try:
        rules = list(_dump(NETFILTER, GET_RULE, request))
    except OSError:
        return []
    return [_text(_attributes(rule[4:])[2]) for rule in rules]


def family_with_rules(name: str) -> str:
    """Return the first of the families ip and ip6 in which a table has rules. "" if it has none."""
    return next((family for family, number in IP_FAMILIES.items() if read_rules(Table(number, name, ()))), "")


def is_complete(table: Table) -> bool:
    """Return whether each chain has its number of rules in the kernel."""
    expected = [chain.name for chain in table.chains for _rule in chain.rules]
    return sorted(read_rules(table)) == sorted(expected)


def is_supported(table: Table) -> bool:
    """Return whether the kernel accepts a table, and change nothing, as `nft --check` does."""
    try:
        _transaction(table.family, _replacement(table), commit=False)
    except OSError:
        return False
    return True


def write_table(table: Table) -> None:
    """Create a table, or replace it in one transaction. Raises OSError."""
    _transaction(table.family, _replacement(table), commit=True)


def delete_table(table: Table) -> None:
    """Delete a table if it exists. Raises OSError."""
    _transaction(table.family, _removal(table), commit=True)


def _removal(table: Table) -> list[tuple[int, bytes]]:
    return [(NEW_TABLE, _name(1, table.name)), (DELETE_TABLE, _name(1, table.name))]


def _replacement(table: Table) -> list[tuple[int, bytes]]:
    name = _name(1, table.name)
    changes = [*_removal(table), (NEW_TABLE, name)]
    for chain in table.chains:
        hook = _nested(4, _integer(1, chain.hook), _attribute(2, struct.pack("!i", chain.priority)))
        changes.append((NEW_CHAIN, name + _name(3, chain.name) + hook + _name(7, chain.kind)))
        for rule in chain.rules:
            changes.append((NEW_RULE, name + _name(2, chain.name) + _nested(4, rule)))
    return changes


def _transaction(family: int, changes: Sequence[tuple[int, bytes]], commit: bool) -> None:
    """Send all changes at once. The kernel discards a batch that has no end."""
    subsystem = struct.pack("!xxH", NFTABLES)
    messages = [_message(BATCH_BEGIN, REQUEST, subsystem)]
    for number, (kind, attributes) in enumerate(changes, 1):
        # The kernel reports each error anyway. An answer to each of many rules would overflow the socket.
        flags = REQUEST | CREATE | APPEND | (ACKNOWLEDGE if number == len(changes) else 0)
        messages.append(_message(kind, flags, bytes([family, 0, 0, 0]) + attributes))
    if commit:
        messages.append(_message(BATCH_END, REQUEST, subsystem))
    batch = b"".join(messages)
    with _open(NETFILTER) as netlink:
        # root in a container cannot raise this limit, which only a very large table exceeds
        with suppress(PermissionError):
            netlink.setsockopt(socket.SOL_SOCKET, SO_SNDBUFFORCE, len(batch) + BUFFER)
        netlink.send(batch)
        code = -struct.unpack_from("=i", netlink.recv(BUFFER), HEADER.size)[0]
    if code:
        raise OSError(code, os.strerror(code))


def _equals(source: str, key: int, value: bytes) -> bytes:
    return _expression(source, _integer(1, REGISTER), _integer(2, key)) + _compare(EQUAL, value)


def _within(header: int, offset: int, first: bytes, last: bytes) -> bytes:
    load = _expression("payload", _integer(1, REGISTER), _integer(2, header), _integer(3, offset), _integer(4, len(first)))
    return load + _compare(AT_LEAST, first) + _compare(AT_MOST, last)


def _compare(operator: int, value: bytes) -> bytes:
    return _expression("cmp", _integer(1, REGISTER), _integer(2, operator), _nested(3, _attribute(1, value)))


def _verdict(code: int) -> bytes:
    return _expression("immediate", _integer(1, VERDICT), _nested(2, _nested(2, _integer(1, code))))


def _message(kind: int, flags: int, body: bytes) -> bytes:
    return HEADER.pack(HEADER.size + len(body), kind, flags, 1, 0) + body


def _expression(name: str, *values: bytes) -> bytes:
    return _nested(1, _name(1, name), _nested(2, *values))


def _nested(kind: int, *attributes: bytes) -> bytes:
    return _attribute(NESTED | kind, b"".join(attributes))


def _name(kind: int, name: str) -> bytes:
    return _attribute(kind, name.encode() + b"\0")


def _integer(kind: int, value: int) -> bytes:
    return _attribute(kind, struct.pack("!I", value))
