# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Separates the rules of Docker from those of other programs, and names the bridge, the address or the port that each is for. Pure.

iptables has no owner of a rule, so a rule is Docker's if it has one of its forms (moby: drivers/bridge/internal/iptabler).
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from ..ruleset.docker_rules import OWN_CHAINS, USER_CHAIN


class Subject(NamedTuple):
    """What a rule is for. A rule without any field, such as a jump, lasts as long as its dockerd.

    A published port has the number `public` at the address `host`, and leads to the number `private` at `address`.
    `peer` is the other container of a link, `source` the address of SNAT, and `trusted` an interface that may reach the address.
    The rule with a `mark` keeps programs of the host from forging packets of encrypted networks.
    """

    bridge: str = ""
    subnet: str = ""
    source: str = ""
    address: str = ""
    peer: str = ""
    trusted: str = ""
    protocol: str = ""
    host: str = ""
    public: str = ""
    private: str = ""
    mark: str = ""

    @property
    def name(self) -> str:
        """The published port as users write it, or else the bridge."""
        return f"{self.public}/{self.protocol}" if self.public else self.bridge

    @property
    def is_of_endpoint(self) -> bool:
        """Whether Docker adds and deletes this rule with a container or a port."""
        return bool(self.address or self.protocol or self.mark)


_PARTS = {
    "BRIDGE": r"(?P<bridge>\S+)",
    "SAME": r"(?P=bridge)",
    "SUBNET": r"(?P<subnet>[\w.:]+/\d+)",
    "ADDRESS": r"(?P<address>[\da-f.:]+)(?:/32|/128)?",
    "PEER": r"(?P<peer>[\da-f.:]+)(?:/32|/128)?",
    "HOST": r"(?P<host>[\da-f.:]+)(?:/32|/128)?",
    "PROTOCOL": r"(?P<protocol>tcp|udp|sctp)(?: -m \w+)?",
    "PUBLIC": r"(?P<public>\d+)",
    "PRIVATE": r"(?P<private>\d+)",
    "RECEIVER": r"\[?(?P<address>[\da-f.:]+?)\]?:(?P<private>\d+)",
    "REPLIES": "-m conntrack --ctstate RELATED,ESTABLISHED",
    "TRANSLATION": r"(?:MASQUERADE|SNAT --to-source (?P<source>\S+))",
    "OWN": f"(?:{'|'.join(OWN_CHAINS)})",
}
_FORMS = (
    ("nat OWN", "(?:! -s fe80::/10 )?(?:-d HOST )?(?:! -i BRIDGE )?-p PROTOCOL --dport PUBLIC -j DNAT --to-destination RECEIVER"),
    ("nat OWN", "(?:-i BRIDGE )?-j RETURN"),
    ("nat (PREROUTING|OUTPUT)", r"(?:! -d \S+ )?-m addrtype --dst-type LOCAL -j OWN"),
    ("nat POSTROUTING", "-s SUBNET ! -o BRIDGE -j TRANSLATION"),
    ("nat POSTROUTING", "-o BRIDGE -m addrtype --src-type LOCAL -j TRANSLATION"),
    ("nat POSTROUTING", r"-s ADDRESS -d (?P=address)/\d+ -p PROTOCOL --dport PRIVATE -j MASQUERADE"),
    ("raw PREROUTING", r"-d (?P<host>127\.[\d.]+)/32 ! -i lo -p PROTOCOL --dport PUBLIC -j DROP"),
    ("raw PREROUTING", "-d ADDRESS ! -i BRIDGE (?:-p PROTOCOL --dport PRIVATE )?-j DROP"),
    ("raw PREROUTING", r"-d ADDRESS -i (?P<trusted>\S+) -j ACCEPT"),
    ("mangle OUTPUT", r"-p udp .* --socket-exists -m mark --mark (?P<mark>0xd0c4e3) -j MARK --set-xmark 0x0/\S+"),
    ("filter FORWARD", f"-j (?:OWN|{USER_CHAIN})"),
    ("filter DOCKER-INGRESS", "-p PROTOCOL --[ds]port PUBLIC (?:REPLIES )?-j ACCEPT"),
    ("filter OWN", r"-d ADDRESS (?:! )?-i BRIDGE -o SAME -p PROTOCOL --dport PRIVATE (?:-m conntrack ! --ctorigdst \S+ )?-j ACCEPT"),
    ("filter OWN", r"-s PEER -d ADDRESS -i BRIDGE -o SAME -p \w+ -m \w+ --[ds]port \d+ -j ACCEPT"),
    ("filter OWN", r"(?:-m mark --mark \S+ -j ACCEPT|-j RETURN|-j OWN)"),
    ("filter OWN", r"! -[sd] SUBNET (?:! -i \S+ )?-[io] BRIDGE (?:! -o SAME )?-j DROP"),
    (
        "filter OWN",
        r"(?:! )?-[io] BRIDGE (?:(?:! )?-o SAME )?(?:REPLIES |-p \S*icmp\S* (?:-m icmp6 \S+ \d+ )?)?-j (?:ACCEPT|DROP|RETURN|OWN)",
    ),
    ("filter FORWARD", "-o BRIDGE (?:REPLIES -j ACCEPT|-j OWN)"),
    ("filter FORWARD", "-i BRIDGE (?:! )?-o SAME -j (?:ACCEPT|DROP)"),
    # With nftables, Docker has its own table.
    (r"map \S+", '"BRIDGE" : .*'),
    (r"chain \S+", "(?:.*daddr HOST )?.*?PROTOCOL dport PUBLIC .*dnat to RECEIVER(?: .*)?"),
    (r"chain \S+", r'iifname != "lo" ip daddr (?P<host>127\.[\d.]+) PROTOCOL dport PUBLIC .*'),
    (r"chain \S+", r"ip6? saddr PEER ip6? daddr ADDRESS .*accept.*"),
    (r"chain \S+", r"(?!.*daddr 127\.).*?ip6? daddr ADDRESS (?:.*?PROTOCOL dport PRIVATE )?.*"),
    (r"chain \S+", "(?:.*saddr SUBNET )?.*"),
)
"""The chains and the form of each kind of rule. The first one that fits counts."""


def _compile(form: str) -> re.Pattern[str]:
    return re.compile(re.sub(rf"\b({'|'.join(_PARTS)})\b", lambda word: _PARTS[word[0]], form))


@lru_cache(maxsize=256)
def _forms_of(chain: str) -> list[re.Pattern[str]]:
    return [_compile(form) for chains, form in _FORMS if _compile(chains).fullmatch(chain)]


def bridge_of_chain(chain: str) -> str:
    """Return the bridge for which Docker has this chain of nftables, "" for any other chain."""
    return chain.partition("__")[2]


def subject_of(chain: str, line: str) -> Subject | None:
    """Return what a rule is for, or None if Docker writes no such rule."""
    for form in _forms_of(chain):
        if found := form.fullmatch(line):
            fields = {name: value for name, value in found.groupdict().items() if value}
            return Subject(**{"bridge": bridge_of_chain(chain), **fields})
    return None
