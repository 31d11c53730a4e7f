# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""All users of the walk get one verdict, and its work grows with the number of rules."""

from collections.abc import Callable
from unittest import mock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.verdicts import stays_blocked
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset import chain_walk
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.iptables import from_iptables
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.model import Ruleset
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.packet import INCOMING, Packet
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.walk import walk

ESP = Packet("esp", source="10.0.0.12", destination="10.0.0.11", incoming="eth0", mark=0)
UNKNOWN = "-m length --length 100"


def closed(*rules: str) -> Ruleset:
    return from_iptables("\n".join(["*filter", ":INPUT DROP [0:0]", *(f"-A {rule}" for rule in rules)]))


@pytest.mark.parametrize(
    ("match", "denied", "accepted"),
    [
        ("-d 224.0.0.0/4", True, False),
        ("-m addrtype --dst-type MULTICAST", True, False),
        ("-m pkttype --pkt-type broadcast", True, False),
        (f"-p tcp {UNKNOWN}", True, False),
        (UNKNOWN, False, False),
        ("-m socket", False, False),
        ("-s 10.0.0.12/255.0.255.255", False, False),
        ("-m addrtype ! --dst-type LOCAL --limit-iface-in", False, False),
        ("-p 50 -m comment --comment -j", False, True),
    ],
)
def test_the_removal_and_the_diagnosis_agree(match: str, denied: bool, accepted: bool) -> None:
    ruleset = closed(f"INPUT {match} -j ACCEPT")
    outcome = walk(ruleset, ESP, INCOMING)
    assert (outcome.denied, outcome.accepted, stays_blocked(ruleset, ESP)) == (denied, accepted, denied)


def sets_a_bit(number: int) -> str:
    bit = 1 << number % 32
    return f"{UNKNOWN} -j MARK --set-xmark {bit}/{bit}"


def test_no_verdict_is_lost_among_too_many_marks() -> None:
    ruleset = closed(*(f"INPUT {sets_a_bit(number)}" for number in range(32)), "INPUT -m mark --mark 0xffffffff -j ACCEPT")
    outcome = walk(ruleset, ESP, INCOMING)
    assert not outcome.denied
    assert (outcome.plain.verdict, outcome.plain.packet.mark) == ("DROP", 0)


SHAPES: dict[str, Callable[[int], str]] = {
    "bans": lambda number: f"INPUT -s 11.0.{number // 256}.{number % 256}/32 -j DROP",
    "unknown verdicts": lambda number: f"INPUT -m length --length {number} -j ACCEPT",
    "unknown marks": lambda number: f"INPUT {sets_a_bit(number)}",
    "one shared chain": lambda number: f"INPUT {UNKNOWN} -j c0" if number % 2 else f"c0 {UNKNOWN} -j DROP",
    "nested jumps": lambda number: f"c{number % 15} {UNKNOWN} -j c{number % 15 + 1}",
}


@pytest.mark.parametrize("shape", SHAPES)
def test_the_work_grows_with_the_rules_and_not_with_the_ways(shape: str) -> None:
    def comparisons(size: int) -> int:
        with mock.patch.object(chain_walk, "all_hold", wraps=chain_walk.all_hold) as compare:
            walk(closed("INPUT -j c0", "c0", "c15", *map(SHAPES[shape], range(size))), ESP, INCOMING)
        return compare.call_count

    assert 300 <= comparisons(300) <= 6 * comparisons(60)
