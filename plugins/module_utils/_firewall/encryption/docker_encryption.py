# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker's two rules of iptables for each encrypted network. One marks its packets for IPsec, and the other drops cleartext. Pure."""

from __future__ import annotations

import re
import shlex
from typing import NamedTuple

from ..._cluster.membership.ports import IPSEC_MARK

MARKING, DROPPING = "mangle", "filter"
"""The table of each rule."""
_RULES = {
    MARKING: re.compile(rf"^-A (OUTPUT -p udp .* -j MARK --set-xmark {IPSEC_MARK:#x}/\S+)$", re.MULTILINE),
    DROPPING: re.compile(r"^-A (INPUT -p udp .*--pol none .* -j DROP)$", re.MULTILINE),
}
_BPF_VNI = re.compile(r",21 \d+ \d+ (\d+),")
_U32_VNI = re.compile(r"(?i)0xffffff00=(?:0x([0-9a-f]+)|(\d+))$")


class RuleKey(NamedTuple):
    """Identifies one of these rules."""

    vni: int
    table: str
    family: int


def marked_vnis(text: str) -> frozenset[int]:
    """Return the VNI that a match of Docker selects, from its bytecode or from its expression for u32."""
    found = [int(vni) for vni in _BPF_VNI.findall(text)]
    for hexadecimal, decimal in _U32_VNI.findall(text):
        word = int(hexadecimal, 16) if hexadecimal else int(decimal)
        found.append(word >> 8)
    return frozenset(found)


def encryption_rules(saved: str, family: int) -> dict[RuleKey, str]:
    """Return these rules from the output of iptables-save, each without its `-A`."""
    found = {}
    for table, pattern in _RULES.items():
        for rule in pattern.findall(saved):
            for word in shlex.split(rule):
                for vni in marked_vnis(word):
                    found[RuleKey(vni, table, family)] = rule
    return found
