# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Netfilter without its programs: notices changes of the rules, and marks the frames of a bridge.

Many hosts have nf_tables, but not the program nft. The numbers are those of linux/netfilter/nf_tables.h.
"""

from __future__ import annotations

import ctypes
import os
import socket
import struct
from collections.abc import Sequence
from contextlib import suppress

from .netlink import ACKNOWLEDGE, AF_BRIDGE, BUFFER, HEADER, NESTED, NETFILTER, REQUEST, _attribute, _dump_on, _open

NEW_TABLE, DELETE_TABLE, NEW_CHAIN, NEW_RULE, GET_GENERATION = 0xA00, 0xA02, 0xA03, 0xA06, 0xA10
BATCH_BEGIN, BATCH_END, NFTABLES = 0x10, 0x11, 10
CREATE = 0x400
POSTROUTING = 4
META_MARK, META_OIFNAME = 3, 7
REGISTER, EQUAL = 1, 0
LEGACY_TABLES = (
    ("/proc/net/ip_tables_names", socket.AF_INET, socket.IPPROTO_IP),
    ("/proc/net/ip6_tables_names", socket.AF_INET6, socket.IPPROTO_IPV6),
)
GET_INFO, INFO_SIZE = 64, 84
"""IPT_SO_GET_INFO, and the size of struct ipt_getinfo."""
LIST_SET, SET_PROTOCOL, ONLY_HEADER = 0x607, 6, 4
"""IPSET_CMD_LIST, IPSET_PROTOCOL_MIN and IPSET_FLAG_LIST_HEADER of linux/netfilter/ipset/ip_set.h."""
NETWORK_ORDER = 0x4000
LIBC = ctypes.CDLL(None)


class RulesWatch:
    """Reads a value that changes with the rules of this host and with the named ipsets, in a few system calls."""

    def __init__(self, sets: Sequence[str]) -> None:
        self._sets = sets
        self._netlink = _open(NETFILTER)
        self._legacy: dict[str, tuple[socket.socket, int]] = {}

    def fingerprint(self) -> bytes:
        """Return the generation of nftables, and the sizes of the tables of iptables-legacy, which has no such counter."""
        self._netlink.send(_message(GET_GENERATION, REQUEST, bytes(4)))
        found = self._netlink.recv(256)
        for path, family, level in LEGACY_TABLES:
            # The file appears when the kernel loads its module.
            if path not in self._legacy and os.path.exists(path):
                with suppress(OSError):
                    self._legacy[path] = (socket.socket(family, socket.SOCK_DGRAM), os.open(path, os.O_RDONLY))
            if path in self._legacy:
                found += self._sizes(path, level)
        # a request would load the module
        if os.path.exists("/sys/module/ip_set"):
            found += b"".join(map(self._set_header, self._sets))
        return found

    def _set_header(self, name: str) -> bytes:
        """Return the header of an ipset, which has the number of its members. Empty if it does not exist."""
        request = bytes(4) + _attribute(1, bytes([SET_PROTOCOL])) + _name(2, name) + _integer(NETWORK_ORDER | 6, ONLY_HEADER)
        try:
            return b"".join(_dump_on(self._netlink, LIST_SET, request))
        except OSError:
            return b""

    def _sizes(self, path: str, level: int) -> bytes:
        asking, names = self._legacy[path]
        try:
            tables = os.pread(names, 256, 0).split()
        except OSError:
            # The module was unloaded, as a stop of iptables.service can do.
            del self._legacy[path]
            asking.close()
            os.close(names)
            return b""
        found = b""
        for table in tables:
            info = ctypes.create_string_buffer(table, INFO_SIZE)
            LIBC.getsockopt(asking.fileno(), level, GET_INFO, info, ctypes.byref(ctypes.c_int(INFO_SIZE)))
            found += info.raw
        return found


def mark_bridged(table: str, interfaces: str, mark: int, commit: bool = True) -> None:
    """Create a table of the family bridge with the rule `oifname "INTERFACES*" meta mark set MARK`. Raises OSError.

    Without `commit`, the kernel only checks it, as for `nft --check`.
    """
    chain = "postrouting"
    hook = _nested(4, _integer(1, POSTROUTING), _integer(2, 0))
    expressions = _nested(
        4,
        _expression("meta", _integer(1, REGISTER), _integer(2, META_OIFNAME)),
        _expression("cmp", _integer(1, REGISTER), _integer(2, EQUAL), _nested(3, _attribute(1, interfaces.encode()))),
        _expression("immediate", _integer(1, REGISTER), _nested(2, _attribute(1, struct.pack("=I", mark)))),
        _expression("meta", _integer(2, META_MARK), _integer(3, REGISTER)),
    )
    changes = (
        (NEW_TABLE, _name(1, table)),
        (NEW_CHAIN, _name(1, table) + _name(3, chain) + hook + _name(7, "filter")),
        (NEW_RULE, _name(1, table) + _name(2, chain) + expressions),
    )
    _transaction(changes, commit)


def delete_bridge_table(table: str) -> None:
    """Delete a table of the family bridge. Raises OSError."""
    _transaction([(DELETE_TABLE, _name(1, table))], commit=True)


def _transaction(changes: Sequence[tuple[int, bytes]], commit: bool) -> None:
    """Send all changes at once. The kernel discards a batch that has no end."""
    subsystem = struct.pack("!xxH", NFTABLES)
    batch = _message(BATCH_BEGIN, REQUEST, subsystem)
    for kind, attributes in changes:
        batch += _message(kind, REQUEST | ACKNOWLEDGE | CREATE, bytes([AF_BRIDGE, 0, 0, 0]) + attributes)
    if commit:
        batch += _message(BATCH_END, REQUEST, subsystem)
    with _open(NETFILTER) as netlink:
        netlink.send(batch)
        for _change in changes:
            code = -struct.unpack_from("=i", netlink.recv(BUFFER), HEADER.size)[0]
            if code:
                raise OSError(code, os.strerror(code))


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
