# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends test packets to other nodes, and counts those that leave and arrive. The other nodes do the same at the same time.

A capture sees a packet after all rules and queues of its sender, and before those of its receiver. So a packet that only the sender
has counted was lost between the hosts.
"""

from __future__ import annotations

import re
import socket
import struct
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.kernel.mounted_namespaces import mtu_by_address
from ..._base.kernel.namespaces import Namespace, docker_namespace
from ..._networks.connectivity import read_capture as capture
from ..._networks.connectivity.packets import ETH_P_IP, SNAP_LENGTH
from ..._networks.connectivity.send_loop import Exchange, Listener, RequestLoop
from ..._networks.connectivity.send_tcp import TcpConnection
from .counted import ETH_P_ARP, Counts
from .read_host import text_of
from .send_packets import overlay_requests, send_esp

Shown = dict[str, Any]
ROUNDS, ROUND_SECONDS = 10, 1.0
LOAD_WORD = 0x20
_DROPS = re.compile(r"Err|Drop|Discard|Filter|NoRoutes|Fails|Overflow|^Xfrm")


class Counter(Listener):
    """A capture of the IPv4 packets from and to some addresses, and of ARP, on all interfaces."""

    def __init__(self, counts: Counts, peers: Sequence[str]) -> None:
        self._counts = counts
        self._socket = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(capture.ETH_P_ALL))
        self._socket.setsockopt(socket.SOL_SOCKET, capture.SO_RCVBUFFORCE, capture.BUFFER_BYTES)
        capture.attach_filter(self._socket, program(peers))
        self._socket.setblocking(False)

    def sockets(self) -> Sequence[socket.socket]:
        return (self._socket,)

    def read(self, ready: socket.socket) -> None:
        with suppress(OSError):
            for _packet in range(capture.MAX_READS):
                content, origin = ready.recvfrom(SNAP_LENGTH)
                self._counts.add(origin[1], content, origin[2] == capture.PACKET_OUTGOING, time.time())

    def complete(self) -> bool:
        """Return whether the capture has seen each packet."""
        return not struct.unpack("II", self._socket.getsockopt(capture.SOL_PACKET, capture.PACKET_STATISTICS, 8))[1]

    def close(self) -> None:
        self._socket.close()


def program(peers: Sequence[str]) -> list[capture.Instruction]:
    """Return the filter for the kernel (classic BPF). Each test is followed by its own return, so that no jump is long."""
    keep, ignore = (capture.RETURN, 0, 0, SNAP_LENGTH), (capture.RETURN, 0, 0, 0)
    found = [(capture.LOAD_HALF, 0, 0, capture.ETHERTYPE), (capture.JUMP_EQUAL, 0, 1, ETH_P_ARP), keep]
    found += [(capture.JUMP_EQUAL, 1, 0, ETH_P_IP), ignore]
    for offset in (12, 16):
        found.append((LOAD_WORD, 0, 0, offset))
        for peer in peers:
            found += [(capture.JUMP_EQUAL, 0, 1, int.from_bytes(socket.inet_aton(peer), "big")), keep]
    return [*found, ignore]


def count_packets(params: Mapping[str, Any]) -> Shown:
    """Return the packets `sent` and `received` between `began` and `ended`, and the kernel's counters for `drops` that rose."""
    counts, before = Counts(params["addresses"], params["peers"], params["data_path_port"]), _drops()
    with ExitStack() as opened:
        own, overlays = opened.enter_context(closing(Namespace())), []
        for overlay in params["overlays"]:
            # the last task of the network can have stopped
            with suppress(SwarmError):
                namespace = opened.enter_context(closing(docker_namespace(overlay["namespace"])))
                overlays.append((namespace, overlay["address"], mtu_by_address(namespace)))
        counter = opened.enter_context(closing(Counter(counts, params["peers"])))
        loop, began = opened.enter_context(closing(RequestLoop(counter))), time.time()
        for _round in range(ROUNDS):
            until = time.monotonic() + ROUND_SECONDS
            send_esp(params["esp"])
            loop.run(_requests(own, params["connections"], overlays), until)
            loop.listen(until - time.monotonic())
        window = {"began": began, "ended": time.time(), "complete": counter.complete()}
    drops = {name: count - before.get(name, 0) for name, count in _drops().items() if count > before.get(name, 0)}
    return {**counts.shown(), **window, "drops": drops}


def _requests(
    own: Namespace, connections: Sequence[Mapping[str, Any]], overlays: Sequence[tuple[Namespace, str, Mapping[str, int]]]
) -> Iterator[Exchange]:
    yield from (TcpConnection(own, connection["address"], int(connection["port"]), ROUND_SECONDS) for connection in connections)
    for namespace, address, mtus in overlays:
        yield from overlay_requests(namespace, address, mtus)


def _drops() -> dict[str, int]:
    """Return the counters of errors, with the names that `nstat` shows."""
    rows = [line.split() for name in ("snmp", "netstat") for line in text_of(f"/proc/net/{name}").splitlines()]
    found = {
        names[0].rstrip(":") + name: value for names, values in zip(rows[::2], rows[1::2]) for name, value in zip(names[1:], values[1:])
    }
    found.update(re.findall(r"(\w+)\s+(\d+)", text_of("/proc/net/xfrm_stat")))
    return {name: int(value) for name, value in found.items() if _DROPS.search(name)}
