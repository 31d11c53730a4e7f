# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker's two rules of iptables for each encrypted network. One marks its packets for IPsec, and the other drops cleartext. Pure."""

from __future__ import annotations

import re
from typing import NamedTuple

from ..._cluster.membership.ports import IPSEC_MARK
from ..ruleset.iptables import parse_rule

MARKING, DROPPING = "mangle", "filter"
"""The table of each rule."""
_RULES = {
    MARKING: re.compile(rf"^-A (OUTPUT -p udp .* -j MARK --set-xmark {IPSEC_MARK:#x}/\S+)$", re.MULTILINE),
    DROPPING: re.compile(r"^-A (INPUT -p udp .*--pol none .* -j DROP)$", re.MULTILINE),
}


class RuleKey(NamedTuple):
    """Identifies one of these rules."""

    vni: int
    table: str
    family: int


def encryption_rules(saved: str, family: int) -> dict[RuleKey, str]:
    """Return these rules from the output of iptables-save, each without its `-A`."""
    found = {}
    for table, pattern in _RULES.items():
        for rule in pattern.findall(saved):
            vni = parse_rule(f"-A {rule}").value("vni")
            if vni:
                found[RuleKey(int(vni), table, family)] = rule
    return found
