# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the walk with the kernel: drawn rules and packets, in a network namespace of the test.

The namespace has two TUN interfaces, so no packet leaves it. The kernel handles a packet
within the call that sends it.
"""

import ctypes
import fcntl
import os
import socket
import struct
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.chain_walk import Way
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.iptables import from_iptables
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.model import Ruleset
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.nftables import from_nft
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.nftables_parse import read_ruleset
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.packet import OUTGOING, Packet
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.walk import walk

from .drawn_rules import CLIENTS, FORWARDED, HOST, IPSETS, PORTS, SERVERS, Draw

pytestmark = [
    pytest.mark.namespaces,
    pytest.mark.skipif(os.geteuid() != 0 or not Path("/dev/net/tun").exists(), reason="needs root and TUN"),
    pytest.mark.programs("ip", "nft", "iptables-nft", "iptables-legacy", "ipset"),
]

NEW_NETWORK, TUNSETIFF, TUN_WITHOUT_HEADER = 0x40000000, 0x400454CA, 0x1001
PROTOCOLS = {"tcp": 6, "udp": 17, "esp": 50}
PACKETS = 60
TTL = 200
"""Tells the packets of the test from the answers of the kernel."""
OBSERVED = {
    "source": "ip saddr",
    "destination": "ip daddr",
    "port": "udp dport",
    "source_port": "udp sport",
    "mark": "meta mark",
    "connmark": "ct mark",
}
PROGRAMS = (("iptables-nft",), ("nft",), ("iptables-legacy",), ("iptables-legacy", "nft"))
SEEDS = [*range(8), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(8, 400))]


def run(command: str, text: str = "") -> str:
    return subprocess.run(command.split(), input=text, stdout=subprocess.PIPE, text=True, check=True, timeout=120).stdout


def observer() -> str:
    """Return a table that notes the fields of each packet that has passed all other chains, by its ID."""
    lines = [f"set of_{name} {{ typeof ip id . {field}; flags dynamic; }}" for name, field in OBSERVED.items()]
    notes = "; ".join(f"ip ttl {TTL - 1}-{TTL} add @of_{name} {{ ip id . {field} }}" for name, field in OBSERVED.items())
    lines.append(f"chain input {{ type filter hook input priority 1000; {notes}; drop; }}")
    lines.append(f"chain postrouting {{ type filter hook postrouting priority 1000; {notes}; }}")
    return "\n".join(["table ip observer {", *lines, "}", ""])


def encoded(number: int, packet: Packet) -> bytes:
    body = struct.pack("!HH", packet.source_port, packet.port)
    body += struct.pack("!IIBBHI", 1, 0, 0x50, 2, 1000, 0) if packet.protocol == "tcp" else struct.pack("!HH", 8, 0)
    addresses = socket.inet_aton(packet.source) + socket.inet_aton(packet.destination)
    start = struct.pack("!HHHHBB", 0x4500, 20 + len(body), number, 0, TTL, PROTOCOLS[packet.protocol])
    checksum = -sum(struct.unpack("!9H", start + addresses)) % 0xFFFF
    return start + struct.pack("!H", checksum) + addresses + body


class Router:
    """The namespace. Its clients are behind `wan`, and its servers behind `lan`."""

    def __init__(self, stack: ExitStack) -> None:
        self._sent = 0
        self._own = stack.enter_context(socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_RAW))
        self._interfaces = {name: os.open("/dev/net/tun", os.O_RDWR) for name in ("wan", "lan")}
        for name, descriptor in self._interfaces.items():
            stack.callback(os.close, descriptor)
            fcntl.ioctl(descriptor, TUNSETIFF, struct.pack("16sH22x", name.encode(), TUN_WITHOUT_HEADER))
        run("ip -batch -", f"address add {HOST}/24 dev wan\naddress add 10.2.0.1/24 dev lan\nlink set wan up\nlink set lan up\n")
        run("nft -f -", observer())
        Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        Path("/proc/sys/net/netfilter/nf_conntrack_checksum").write_text("0")

    def send(self, packets: list[Packet]) -> list[dict[str, Any]]:
        """Return the fields with which each packet has passed. A denied one has none."""
        seen: dict[int, dict[str, Any]] = {}
        for packet in packets:
            self._sent += 1
            seen[self._sent] = {}
            if packet.incoming:
                os.write(self._interfaces[packet.incoming], encoded(self._sent, packet))
                continue
            with suppress(PermissionError):
                self._own.sendto(encoded(self._sent, packet), (packet.destination, 0))
        for name, noted in read_ruleset(run("nft -j list table ip observer"))["ip", "observer"].sets.items():
            for number, value in (element["concat"] for element in noted.elements):
                seen.get(number, {})[name.removeprefix("of_")] = value
        return list(seen.values())


@pytest.fixture
def router() -> Iterator[Router]:
    libc = ctypes.CDLL(None)
    with open("/proc/thread-self/ns/net", "rb") as original, ExitStack() as stack:
        if libc.unshare(NEW_NETWORK):
            pytest.skip("cannot create a network namespace")
        try:
            yield Router(stack)
        finally:
            assert libc.setns(original.fileno(), NEW_NETWORK) == 0


def load(program: str, draw: Draw) -> Ruleset:
    """Load drawn rules, and return them as the program lists them."""
    rules = draw.nftables() if program == "nft" else draw.iptables()
    print(rules)
    if program == "nft":
        run("nft -f -", rules)
        return from_nft(read_ruleset(run("nft -j list ruleset")), skipped="observer")
    run("ipset restore", IPSETS)
    run(f"{program}-restore --wait", rules)
    return from_iptables(run(f"{program}-save"), run("ipset save"))


def requests(random: Random) -> Iterator[Packet]:
    """Yield the first packets of different connections. ESP has no ports, so there is one for each sender."""
    kinds = [("esp", 0, source) for source in (HOST, *CLIENTS)]
    kinds += [(random.choice(("tcp", "udp", "udp")), random.choice(PORTS), random.choice((HOST, *CLIENTS))) for _packet in range(PACKETS)]
    for source_port, (protocol, port, source) in enumerate(kinds, 20000):
        packet = Packet(protocol, port, source, source_port=source_port, mark=0, connmark=0)
        if source == HOST:
            yield replace(packet, destination=random.choice(SERVERS), outgoing="lan", from_host=True, to_host=False)
        else:
            destination = random.choice((HOST, HOST, *SERVERS))
            yield replace(packet, destination=destination, incoming="wan", to_host=destination == HOST)


def ways_of(ruleset: Ruleset, packet: Packet) -> Iterator[Way]:
    """Yield the ways of a packet, with the routes of the namespace."""
    if packet.outgoing:
        yield from walk(ruleset, packet, OUTGOING if packet.from_host else FORWARDED).ways
        return
    for way in walk(ruleset, packet, ["PREROUTING"], [HOST]).ways:
        if way.denied:
            yield way
        elif way.packet.to_host:
            yield from walk(ruleset, way.packet, ["INPUT"]).ways
        else:
            yield from walk(ruleset, replace(way.packet, outgoing="lan"), FORWARDED[1:]).ways


def agrees(way: Way, seen: dict[str, Any]) -> bool:
    if way.denied or not seen:
        return way.denied and not seen
    unknown = (None, "") if way.assumed else ()
    same_fields = all(getattr(way.packet, name) in (value, *unknown) for name, value in seen.items())
    return same_fields and way.packet.is_tracked == ("connmark" in seen)


def compare(router: Router, ruleset: Ruleset, packets: list[Packet], with_unknown: bool) -> list[Packet]:
    """Send the packets, and return those that have passed, as they were at the end."""
    passed = []
    for packet, seen in zip(packets, router.send(packets), strict=True):
        ways = list(ways_of(ruleset, packet))
        agreeing = [way for way in ways if agrees(way, seen)]
        report = "\n".join([f"{packet}: the kernel has {seen}", *(f"{way.verdict} by {way.decided_by}: {way.packet}" for way in ways)])
        assert agreeing, report
        assert with_unknown or len(ways) == 1, report
        if seen:
            passed.append(replace(agreeing[0].packet, **seen))
    return passed


@pytest.mark.parametrize("seed", SEEDS)
def test_the_kernel_takes_one_of_the_ways_and_the_only_one_if_all_is_known(router: Router, seed: int) -> None:
    random = Random(seed)
    with_unknown = bool(seed // len(PROGRAMS) % 2)
    draw = Draw(random, with_unknown)
    ruleset = sum((load(program, draw) for program in PROGRAMS[seed % len(PROGRAMS)]), Ruleset())
    passed = compare(router, ruleset, list(requests(random)), with_unknown)
    forwarded = [packet for packet in passed if packet.incoming and packet.outgoing]
    replies = [replace(packet.reply(), mark=0) for packet in forwarded if packet.protocol == "udp" and packet.is_tracked]
    compare(router, ruleset, replies, with_unknown)
