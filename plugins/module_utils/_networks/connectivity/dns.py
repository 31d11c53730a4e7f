# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""DNS queries and responses as bytes (RFC 1035, and EDNS0 of RFC 6891 for responses of more than 512 bytes)."""

from __future__ import annotations

import socket
import struct
from dataclasses import dataclass

EMBEDDED_DNS = ("127.0.0.11", 53)
TYPE_A = 1
TYPE_OPT = 41
TYPE_TSIG = 250
CLASS_IN = 1
CLASS_ANY = 255
MAX_SIGNATURES = 2
"""Docker's DNS server refuses a query with more additional records."""
RECURSION_DESIRED = 0x0100
RESPONSE = 0x8000
TRUNCATED = 0x0200
RCODES = {1: "FORMERR", 2: "SERVFAIL", 3: "NXDOMAIN", 4: "NOTIMP", 5: "REFUSED"}
# Docker's embedded DNS server limits its response to the size in the OPT record of the query, and to 512 bytes without one (moby,
# libnetwork/resolver.go). Large UDP packets are safe here, since they use the loopback interface.
RESPONSE_SIZE = 65000
HEADER = struct.Struct("!HHHHHH")


@dataclass(frozen=True)
class Response:
    """The IPv4 addresses in a response. `error` is the reason if there are none, or if some are missing."""

    addresses: frozenset[str]
    error: str = ""


def query(identifier: int, name: str, signatures: int = 0) -> bytes:
    """Return the query for the IPv4 addresses of a name.

    Docker forwards a name that it does not know to its upstream servers, also without the flag "recursion desired". With `signatures`
    (TSIG, RFC 8945), it still answers its own names, but lacks the key to forward the others. Each server that it tries uses up one.
    """
    signature = _labels("hmac-sha256") + struct.pack("!6xHHHHH", 300, 0, identifier, 0, 0)
    signed = _labels("verify") + struct.pack("!HHIH", TYPE_TSIG, CLASS_ANY, 0, len(signature)) + signature
    size_option = b"\0" + struct.pack("!HHIH", TYPE_OPT, RESPONSE_SIZE, 0, 0)
    additions = [signed] * signatures if signatures else [size_option]
    header = HEADER.pack(identifier, RECURSION_DESIRED, 1, 0, 0, len(additions))
    return header + _labels(name) + struct.pack("!HH", TYPE_A, CLASS_IN) + b"".join(additions)


def _labels(name: str) -> bytes:
    labels = [part.encode() for part in name.rstrip(".").split(".")]
    return b"".join(bytes([len(label)]) + label for label in labels) + b"\0"


def parse_response(identifier: int, datagram: bytes) -> Response | None:
    """Return the content of a datagram. None if it is damaged, or not the response to the query with this identifier."""
    if len(datagram) < HEADER.size:
        return None
    found, flags, questions, answers, _authorities, _additions = HEADER.unpack(datagram[: HEADER.size])
    if found != identifier or not flags & RESPONSE:
        return None
    try:
        addresses = _addresses(datagram, questions, answers)
    except (IndexError, struct.error):
        return None
    rcode = flags & 0x000F
    if rcode:
        return Response(addresses, RCODES.get(rcode, f"RCODE {rcode}"))
    if flags & TRUNCATED:
        return Response(addresses, "truncated response")
    return Response(addresses)


def _addresses(datagram: bytes, questions: int, answers: int) -> frozenset[str]:
    position = HEADER.size
    for _question in range(questions):
        position = _end_of_name(datagram, position) + 4
    addresses = set()
    for _answer in range(answers):
        position = _end_of_name(datagram, position)
        kind, _class, _ttl, length = struct.unpack("!HHIH", datagram[position : position + 10])
        content = datagram[position + 10 : position + 10 + length]
        if len(content) < length:
            raise IndexError(f"the record has {len(content)} of {length} bytes")
        if kind == TYPE_A and length == 4:
            addresses.add(socket.inet_ntoa(content))
        position += 10 + length
    return frozenset(addresses)


def _end_of_name(datagram: bytes, position: int) -> int:
    while True:
        length = datagram[position]
        if length >= 0xC0:
            return position + 2
        position += 1 + length
        if not length:
            return position
