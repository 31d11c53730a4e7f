# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notices changes of the firewall rules, without running a program."""

from __future__ import annotations

import ctypes
import os
import select
import socket
import struct
import zlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress

from .netlink import BUFFER, HEADER, NETFILTER, _attribute, _attributes, _dump_on, _open
from .nf_tables import NEW_RULE, _name

DELETE_RULE = 0xA08
NEW_ELEMENT, DELETE_ELEMENT, NEW_GENERATION = 0xA0C, 0xA0E, 0xA0F
SOL_NETLINK, ADD_MEMBERSHIP, NFTABLES_GROUP = 270, 1, 7
SO_RCVBUFFORCE, QUEUE_BYTES = 33, 1 << 25
"""Room for the notifications about a flush of many rules. The kernel takes this memory only while they wait."""
MAX_READS = 4096
DROP = bytes(4)
LEGACY_TABLES = (
    ("/proc/net/ip_tables_names", socket.AF_INET, socket.IPPROTO_IP),
    ("/proc/net/ip6_tables_names", socket.AF_INET6, socket.IPPROTO_IPV6),
)
GET_INFO, GET_ENTRIES, INFO_SIZE = 64, 65, 84
"""IPT_SO_GET_INFO, IPT_SO_GET_ENTRIES, and the size of struct ipt_getinfo, which ends with the size of the table."""
BEFORE_ENTRIES = struct.Struct("32sI0Q")
"""struct ipt_get_entries: the name and the size of a table."""
BEFORE_COUNTERS = {socket.IPPROTO_IP: struct.Struct("90xHI0Q"), socket.IPPROTO_IPV6: struct.Struct("142xHI0Q")}
"""struct ipt_entry and ip6t_entry. The first of the two numbers is the size of the rule."""
NO_COUNTERS = bytes(16)
LIST_SET, SET_PROTOCOL = 0x607, 6
"""IPSET_CMD_LIST and IPSET_PROTOCOL_MIN of linux/netfilter/ipset/ip_set.h."""
LIBC = ctypes.CDLL(None)


class RulesWatch:
    """Reads a value that changes with the rules of this host and with the named ipsets, in a few system calls.

    Tools that ban addresses change the rules all the time. So an element of a set, and a rule that only denies packets, do not count,
    unless they contain one of the `words`.
    """

    def __init__(self, sets: Sequence[str], words: Sequence[bytes]) -> None:
        self._sets, self._words = sets, words
        self._netlink = _open(NETFILTER)
        self._events = _subscribe()
        self._changes = 0
        self._legacy: dict[str, tuple[socket.socket, int]] = {}

    def fingerprint(self, more_words: Sequence[bytes] = ()) -> bytes:
        """Return the number of changes of nftables, and the content of the ipsets and of iptables-legacy, which report no changes."""
        words = (*self._words, *more_words)
        if _has_event(self._events, lambda kind, body: _counts(kind, body, words), if_lost=True):
            self._changes += 1
        found = str(self._changes).encode()
        for path, family, level in LEGACY_TABLES:
            # The file appears when the kernel loads its module.
            if path not in self._legacy and os.path.exists(path):
                with suppress(OSError):
                    self._legacy[path] = (socket.socket(family, socket.SOCK_DGRAM), os.open(path, os.O_RDONLY))
            if path in self._legacy:
                found += self._legacy_tables(path, level)
        # a request would load the module
        if os.path.exists("/sys/module/ip_set"):
            found += b"".join(map(self._list_set, self._sets))
        return found

    def _list_set(self, name: str) -> bytes:
        """Return an ipset with its members. Empty if it does not exist."""
        request = bytes(4) + _attribute(1, bytes([SET_PROTOCOL])) + _name(2, name)
        try:
            return b"".join(_dump_on(self._netlink, LIST_SET, request))
        except OSError:
            return b""

    def _legacy_tables(self, path: str, level: int) -> bytes:
        asking, names = self._legacy[path]
        try:
            tables = os.pread(names, 256, 0).split()
        except OSError:
            # The module was unloaded, as a stop of iptables.service can do.
            del self._legacy[path]
            asking.close()
            os.close(names)
            return b""
        return b"".join(_legacy_table(asking, level, table) for table in tables)


class DeletionWatch:
    """Waits for each change of nftables, and yields whether it has deleted a rule with one of the `words`."""

    def __init__(self, words: Sequence[bytes]) -> None:
        self._words = words
        self._events = _subscribe()
        # root in a container cannot raise this limit
        with suppress(PermissionError):
            self._events.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, QUEUE_BYTES)

    def __iter__(self) -> Iterator[bool]:
        while select.select([self._events], [], []):
            # If lost notifications counted, a reaction that adds many rules would cause itself again.
            yield _has_event(self._events, self._is_deletion, if_lost=False)

    def _is_deletion(self, kind: int, body: bytes) -> bool:
        return kind == DELETE_RULE and any(word in body for word in self._words)


def _subscribe() -> socket.socket:
    events = _open(NETFILTER)
    events.setsockopt(SOL_NETLINK, ADD_MEMBERSHIP, NFTABLES_GROUP)
    events.setblocking(False)
    return events


def _has_event(events: socket.socket, counts: Callable[[int, bytes], bool], if_lost: bool) -> bool:
    """Read the notifications of nftables since the last call, and return whether one of them counts."""
    changed = False
    for _read in range(MAX_READS):
        try:
            received = events.recv(BUFFER)
        except BlockingIOError:
            return changed
        except OSError:
            # the queue was full, so notifications are lost
            changed |= if_lost
            continue
        position = 0
        while position < len(received) and not changed:
            length, kind, *_rest = HEADER.unpack_from(received, position)
            changed = counts(kind, received[position + HEADER.size : position + length])
            position += length + 3 & ~3
    return changed or if_lost


def _counts(kind: int, body: bytes, words: Sequence[bytes]) -> bool:
    if kind == NEW_GENERATION:
        return False
    if any(word in body for word in words):
        return True
    if kind in (NEW_RULE, DELETE_RULE):
        return not _denies(body)
    return kind not in (NEW_ELEMENT, DELETE_ELEMENT)


def _legacy_table(asking: socket.socket, level: int, name: bytes) -> bytes:
    """Return the layout of a table, and a checksum of its rules without their counters. An old copy can have the same size."""
    info = bytearray(name.ljust(INFO_SIZE, b"\0"))
    if not _get_option(asking, level, GET_INFO, info):
        return b""
    (size,) = struct.unpack("I", info[-4:])
    rules = bytearray(BEFORE_ENTRIES.pack(name, size) + bytes(size))
    # this fails if the size has just changed
    if not _get_option(asking, level, GET_ENTRIES, rules):
        return b""
    position, head = BEFORE_ENTRIES.size, BEFORE_COUNTERS[level]
    while position < len(rules):
        counters = position + head.size
        rules[counters : counters + len(NO_COUNTERS)] = NO_COUNTERS
        position += head.unpack_from(rules, position)[0]
    return bytes(info) + struct.pack("I", zlib.crc32(rules))


def _get_option(asking: socket.socket, level: int, option: int, buffer: bytearray) -> bool:
    """Fill a buffer that has the question. `socket.getsockopt` can send none."""
    shared = (ctypes.c_char * len(buffer)).from_buffer(buffer)
    return not LIBC.getsockopt(asking.fileno(), level, option, shared, ctypes.byref(ctypes.c_int(len(buffer))))


def _denies(rule: bytes) -> bool:
    """Tell whether the last expression of a rule drops or rejects the packet."""
    # All expressions have the same type of attribute, so the last one remains.
    expressions = _attributes(_attributes(rule[4:]).get(4, b""))
    last = _attributes(expressions.get(1, b""))
    name, data = last.get(1), _attributes(last.get(2, b""))
    if name == b"immediate\0":
        verdict = _attributes(_attributes(data.get(2, b"")).get(2, b""))
        return verdict.get(1) == DROP
    return name == b"reject\0" or (name == b"target\0" and data.get(1) == b"REJECT\0")
