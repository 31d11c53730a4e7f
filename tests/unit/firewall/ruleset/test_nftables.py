# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules of nftables do with a packet. The ruleset in the folder nftables is the output of nft 1.0.6."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.nftables import from_nft, split_listing
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.nftables_parse import read_ruleset
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.packet import INCOMING, OUTGOING, Packet
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.walk import translate, walk

from .drawn_rules import FORWARDED

FOLDER = Path(__file__).parent / "nftables"
RULES = from_nft(read_ruleset((FOLDER / "ruleset.json").read_text()), (FOLDER / "ruleset.txt").read_text())


@pytest.mark.parametrize(
    ("packet", "rule"),
    [
        (Packet("udp", 4789, "10.0.0.12", incoming="eth0", sent_by_program=False), ""),
        (Packet("udp", 4789, "10.0.0.17", incoming="eth0", sent_by_program=False), ""),
        (Packet("udp", 4789, "10.0.0.99", incoming="eth0", sent_by_program=False), "the policy of the chain inet filter input is DROP"),
        (Packet("tcp", 2377, "10.0.0.11", incoming="eth0"), ""),
        (Packet("tcp", 2377, "10.0.0.12", incoming="eth0"), "inet filter managers handle 22 drop"),
        (Packet("tcp", 8050, "10.0.0.99", incoming="wg1"), ""),
        (Packet("tcp", 8050, "10.0.0.99", incoming="eth1"), "the policy of the chain inet filter input is DROP"),
        (Packet("esp", source="192.168.1.5", incoming="eth0", sent_by_program=False), ""),
        (Packet("tcp", 7946, destination="10.0.0.1"), "ip early prerouting handle 2 ip daddr 10.0.0.1 tcp dport 7946 drop"),
    ],
)
def test_incoming_packets(packet: Packet, rule: str) -> None:
    verdict = walk(RULES, packet, INCOMING)
    assert str(verdict.denied_by or "") == rule


def test_only_programs_are_stopped_by_their_user() -> None:
    sent = {"outgoing": "eth1", "from_host": True}
    assert walk(RULES, Packet("udp", 4789, **sent), OUTGOING).denied
    assert not walk(RULES, Packet("udp", 4789, sent_by_program=False, **sent), OUTGOING).denied


def test_published_ports_are_forwarded_after_their_translation() -> None:
    packet = {"incoming": "eth0", "outgoing": "docker_gwbridge", "to_host": False}
    assert not walk(RULES, Packet("tcp", 8080, original=("10.0.0.11", 8080), **packet), FORWARDED).denied
    assert walk(RULES, Packet("tcp", 8080, **packet), FORWARDED).denied


def test_a_rule_that_drops_by_chance_gives_two_ways() -> None:
    verdict = walk(RULES, Packet("tcp", 7946, "10.0.0.12", "10.0.0.11", incoming="eth0"), INCOMING)
    (dropped,) = (way for way in verdict.ways if way.denied)
    assert not verdict.denied
    assert "numgen random mod 100 < 30 drop" in str(*dropped.assumed)


ORDER = from_nft(read_ruleset((FOLDER / "order.json").read_text()), (FOLDER / "order.txt").read_text())


@pytest.mark.parametrize(
    ("published", "target", "chain"),
    [(9000, 80, ""), (9001, 80, "early"), (9000, 81, ""), (9002, 80, ""), (9000, 82, "late"), (9003, 80, "forward"), (9004, 80, "")],
)
def test_the_priority_of_a_chain_decides_whether_it_sees_the_published_port(published: int, target: int, chain: str) -> None:
    packet = Packet("tcp", target, "", "172.18.0.2", "eth0", "docker_gwbridge", to_host=False, original=("10.0.0.11", published))
    verdict = walk(ORDER, packet, FORWARDED)
    assert str(verdict.denied_by or "").split()[2:3] == ([chain] if chain else [])


@pytest.mark.parametrize(("port", "to"), [(9005, "10.9.9.9:80"), (9006, ":22"), (9000, "10.0.0.11:9000")])
def test_chains_of_the_type_nat_translate(port: int, to: str) -> None:
    packet = translate(ORDER, Packet("tcp", port, destination="10.0.0.11", incoming="eth0"), "PREROUTING").plain.packet
    assert f"{packet.destination}:{packet.port}" == to


@pytest.mark.parametrize("comment", ["", " # handle 3", " # handle 3 progname firewalld", " # progname firewalld"])
def test_the_owner_of_a_table_is_no_part_of_its_name(comment: str) -> None:
    chain = "\tchain input { # handle 1\n\t\tcounter packets 1 bytes 2 drop # handle 4\n\t}\n"
    named_set = "\tset bans { # handle 2\n\t\ttype ipv4_addr\n\t}\n"
    listed = f"table inet firewalld {{{comment}\n\tflags owner,persist\n\n{chain}{named_set}}}\n"
    assert list(split_listing(listed)) == [("inet firewalld", "input", 4, "drop")]
