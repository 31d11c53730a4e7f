# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DNS queries and responses as bytes."""

import struct

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity import dns
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.dns import Response
from hypothesis import given
from hypothesis import strategies as st

# "tasks.rr", A, IN, with an OPT record for responses of up to 65000 bytes
QUERY = bytes.fromhex("1234 0100 0001 0000 0000 0001 057461736b73 027272 00 0001 0001 00 0029 fde8 00000000 0000")
NAME = bytes.fromhex("057461736b73 027272 00 0001 0001")


def reply(*addresses: str, flags: int = 0x8180, identifier: int = 0x1234) -> bytes:
    records = [b"\xc0\x0c" + struct.pack("!HHIH", 1, 1, 600, 4) + bytes(map(int, address.split("."))) for address in addresses]
    return struct.pack("!HHHHHH", identifier, flags, 1, len(records), 0, 0) + NAME + b"".join(records)


def test_query_has_the_format_of_the_rfc() -> None:
    assert dns.query(0x1234, "tasks.rr") == QUERY
    assert dns.query(0x1234, "tasks.rr.") == QUERY


def test_response_with_several_addresses() -> None:
    assert dns.parse_response(0x1234, reply("10.20.2.9", "10.20.2.10")) == Response(frozenset({"10.20.2.9", "10.20.2.10"}))


def test_records_of_other_types_are_ignored() -> None:
    alias = b"\xc0\x0c" + struct.pack("!HHIH", 5, 1, 600, 4) + b"\x01a\xc0\x0c"
    address = b"\x01a\xc0\x0c" + struct.pack("!HHIH", 1, 1, 600, 4) + bytes([10, 0, 0, 1])
    datagram = struct.pack("!HHHHHH", 0x1234, 0x8180, 1, 2, 0, 0) + NAME + alias + address
    assert dns.parse_response(0x1234, datagram) == Response(frozenset({"10.0.0.1"}))


@pytest.mark.parametrize(
    ("flags", "error"), [(0x8183, "NXDOMAIN"), (0x8182, "SERVFAIL"), (0x8189, "RCODE 9"), (0x8380, "truncated response")]
)
def test_error_codes_have_names(flags: int, error: str) -> None:
    assert dns.parse_response(0x1234, reply(flags=flags)) == Response(frozenset(), error)


def test_responses_to_other_queries_are_ignored() -> None:
    assert dns.parse_response(0x1234, reply("10.0.0.1", identifier=0x4321)) is None
    assert dns.parse_response(0x1234, QUERY) is None


@given(st.binary(max_size=80))
def test_damaged_responses_are_ignored(tail: bytes) -> None:
    found = dns.parse_response(0x1234, struct.pack("!HHHHHH", 0x1234, 0x8180, 1, 3, 0, 0) + tail)
    assert found is None or len(found.addresses) <= 3


@pytest.mark.parametrize("length", range(len(reply("10.0.0.1"))))
def test_incomplete_responses_are_ignored(length: int) -> None:
    assert dns.parse_response(0x1234, reply("10.0.0.1")[:length]) is None
