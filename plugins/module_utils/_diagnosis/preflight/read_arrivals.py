# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Captures the test packets of the other hosts.

It captures packets at the network card, before the firewall of the host, which the role firewall opens later. So no program must listen on
the ports, and a port that is in use is no problem.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import NamedTuple

from ..._base.core.errors import SwarmError
from ..._networks.connectivity.packets import ETH_P_IP, UNUSED_SPI
from ..._networks.connectivity.read_capture import (
    JUMP_EQUAL,
    JUMP_SET,
    LOAD_BYTE,
    LOAD_HALF,
    LOAD_HALF_INDEXED,
    LOAD_HEADER_LENGTH,
    RETURN,
    Instruction,
    attach_filter,
)
from .peers import ESP

LENGTH = 64
"""Bytes of a packet that are read: the headers of IPv4 and of UDP or TCP, and the start of the payload."""
SO_RCVBUFFORCE, BUFFER_FOR_A_HOST = 33, 64 * 1024
LOAD_WORD, LOAD_WORD_INDEXED, LONGEST_JUMP = 0x20, 0x40, 255
UNUSED_VNI = 0xFFFFFF00
"""The second word of a VXLAN header with the last VNI, which Docker does not use."""
TCP, UDP, UDP_HEADER = socket.IPPROTO_TCP, socket.IPPROTO_UDP, 8


class Arrival(NamedTuple):
    """A captured packet. `port` is such as "7946/udp". `payload` is the start of ESP or of the data of UDP, and empty for TCP."""

    source: str
    port: str
    size: int
    payload: bytes


def parse(packet: bytes) -> Arrival | None:
    """Parse an IPv4 packet. Return None for other protocols than ESP, TCP and UDP."""
    if len(packet) < 20:
        return None
    header, protocol = (packet[0] & 0x0F) * 4, packet[9]
    source, size = socket.inet_ntoa(packet[12:16]), int.from_bytes(packet[2:4], "big")
    if protocol == socket.IPPROTO_ESP:
        return Arrival(source, ESP, size, packet[header:])
    if protocol not in (TCP, UDP) or len(packet) < header + 4:
        return None
    (number,) = struct.unpack_from("!H", packet, header + 2)
    name, payload = ("tcp", b"") if protocol == TCP else ("udp", packet[header + UDP_HEADER :])
    return Arrival(source, f"{number}/{name}", size, payload)


def open_capture(sources: Collection[str], ports: Sequence[int]) -> socket.socket:
    """Open a capture on all interfaces, of ESP and of these ports. Raises SwarmError without root."""
    try:
        opened = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETH_P_IP))
    except PermissionError:
        raise SwarmError("Only root can capture packets. Run the task with `become: true`.") from None
    # The default is too small for the packets of a hundred hosts. Root in a container cannot change it.
    with suppress(PermissionError):
        opened.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_FOR_A_HOST * (len(sources) + 1))
    attach_filter(opened, (*_from(sources), *_only_tests(), *program(ports)))
    return opened


def open_esp() -> socket.socket:
    """Return a socket that gets the ESP test packets which the firewall of this host has accepted."""
    opened = socket.socket(socket.AF_INET, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.IPPROTO_ESP)
    attach_filter(opened, (*_only_tests(), (RETURN, 0, 0, LENGTH)))
    return opened


def _only_tests() -> tuple[Instruction, ...]:
    """Return a part of a filter that rejects the ESP and UDP packets of Docker. Between members, they would fill the buffer."""
    return (
        (LOAD_HEADER_LENGTH, 0, 0, 0),
        (LOAD_BYTE, 0, 0, 9),
        (JUMP_EQUAL, 0, 2, socket.IPPROTO_ESP),
        (LOAD_WORD_INDEXED, 0, 0, 0),
        (JUMP_EQUAL, 4, 3, UNUSED_SPI),
        (JUMP_EQUAL, 0, 3, UDP),
        (LOAD_WORD_INDEXED, 0, 0, UDP_HEADER + 4),
        (JUMP_EQUAL, 1, 0, UNUSED_VNI),
        (RETURN, 0, 0, 0),
    )


def _from(sources: Collection[str]) -> tuple[Instruction, ...]:
    """Return the start of a filter that rejects other sources.

    On a node, the traffic of the other nodes would fill the buffer of the capture.
    """
    if len(sources) > LONGEST_JUMP:
        return ()
    numbers = (int.from_bytes(socket.inet_aton(source), "big") for source in sources)
    jumps = ((JUMP_EQUAL, len(sources) - position, 0, number) for position, number in enumerate(numbers))
    return ((LOAD_WORD, 0, 0, 12), *jumps, (RETURN, 0, 0, 0))


def program(ports: Sequence[int]) -> tuple[Instruction, ...]:
    """Return the filter for the kernel (classic BPF): ESP, and TCP and UDP to these ports. Offsets start at the header of IPv4."""
    reject = 8 + len(ports)
    accept = reject + 1
    return (
        (LOAD_BYTE, 0, 0, 9),
        (JUMP_EQUAL, accept - 2, 0, socket.IPPROTO_ESP),
        (JUMP_EQUAL, 1, 0, TCP),
        (JUMP_EQUAL, 0, reject - 4, UDP),
        (LOAD_HALF, 0, 0, 6),
        (JUMP_SET, reject - 6, 0, 0x1FFF),
        (LOAD_HEADER_LENGTH, 0, 0, 0),
        (LOAD_HALF_INDEXED, 0, 0, 2),
        *((JUMP_EQUAL, accept - 9 - number, 0, port) for number, port in enumerate(ports)),
        (RETURN, 0, 0, 0),
        (RETURN, 0, 0, LENGTH),
    )
