# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which errors of a host, and which of its differences from other hosts, bear on a finding."""

import re

from ....module_utils._cluster.membership.ports import DATA_PATH_PORT, GOSSIP_PORT, MANAGEMENT_PORT
from .differences import OF_ORIGIN, Difference
from .model import UNKNOWN, Finding

_TERM = re.compile(r"\d+(?:\.\d+){3}|(?<![\w.-])\d{4,5}(?![\w-])|\b[a-z0-9]+(?:_[a-z0-9]+)+\b|\b(?:esp|vxlan|ipsec|mtu)\b")
"""Addresses, ports, protocols, and names such as those of kernel parameters."""
_DIVERTS = re.compile(r"\b(?:drop|reject|[sd]nat|masquerade|redirect|notrack|mark|tcpmss|nfqueue|queue|tproxy|set|ipsec)\b", re.I)
_OF_STOCK_FIREWALL = re.compile(r"\bufw6?-|\bfirewalld\b|ip6tables|_redirects$|log_martians$|accept_source_route$")
"""What differs between hosts with different firewalls, also if all of them work."""
SWARM_PORTS = (str(MANAGEMENT_PORT), str(GOSSIP_PORT), str(DATA_PATH_PORT))
QUOTED_END = 60
"""An error ends with its reason. A finding that has so many of its last characters has said it already."""
_PLAIN_PARTS = ("services", "modules")
_OF_PACKETS = ("rules", "routes", "interfaces", "listeners", "network parameters", "settings")


class Relevance:
    """A known cause needs only what names its objects. An unknown one also needs what can be the cause.

    A finding is `of_runtime` if a program fails, and not a packet.
    """

    def __init__(self, finding: Finding, of_runtime: bool) -> None:
        self._text = f"{finding.subject} {finding.seen} {finding.cause}".lower()
        self._terms = set(_TERM.findall(self._text))
        self._is_unknown = finding.cause.startswith(UNKNOWN)
        self._is_solved = bool(finding.steps or finding.repair) and not self._is_unknown and not finding.may_interrupt
        # a restart does not help against what keeps Docker from its ports
        self._terms.update(SWARM_PORTS if finding.may_interrupt else ())
        self._of_runtime = of_runtime

    def of_error(self, text: str) -> bool:
        is_quoted = text[-QUOTED_END:].lower() in self._text
        if self._is_solved or is_quoted:
            return False
        return self._is_named(text) or (self._is_unknown and self._of_runtime)

    def of_difference(self, difference: Difference) -> bool:
        name, part = difference.name, difference.part
        if self._is_solved:
            # only the file or the program that has made the state is still of interest
            return part in OF_ORIGIN and self._is_named(name)
        if part == "rules" and (difference.own is None or not _DIVERTS.search(name)):
            return False
        if self._is_named(name):
            return True
        if not self._is_unknown or part in _PLAIN_PARTS or _OF_STOCK_FIREWALL.search(name):
            return False
        return self._of_runtime or part in _OF_PACKETS

    def _is_named(self, text: str) -> bool:
        return text.lower() in self._text or not self._terms.isdisjoint(_TERM.findall(text.lower()))
