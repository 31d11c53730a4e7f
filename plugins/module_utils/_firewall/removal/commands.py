# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands that allow a packet, in the syntax of each firewall."""

from __future__ import annotations

import re

from ..ruleset.packet import BARE_PROTOCOLS, Packet
from .verdicts import End

NUMBERS = {name: number for number, name in BARE_PROTOCOLS.items()}
"""The names of these protocols need /etc/protocols."""
TO_KEEP = {
    "nftables": " Also add the rules to the file that nftables loads at boot.",
    "iptables": " Also add the rules to the file that iptables loads at boot.",
}
_ZONE_CHAIN = re.compile(r"(?:^|filter_)IN_(?!policy_)(.+?)(?:_to_HOST)?(?:_pre|_deny|_post)?$")
"""From firewalld 2.5 on, the name also has the direction."""
_POLICY_CHAIN = re.compile(r"(?:^|filter_)OUT_(?:policy_)?(.+?)(?:_pre|_deny|_post)?$")


def allow_commands(backend: str, packet: Packet, end: End) -> list[str]:
    """Return the commands that let a packet pass before the rule or policy at which it ends."""
    if backend == "firewalld":
        return _firewalld(packet, end)
    if backend == "ufw":
        return _ufw_before_rules(packet) if packet.protocol == "vrrp" else [_ufw(packet, end)]
    return [_nftables(packet, end) if backend == "nftables" else _iptables(packet, end)]


def _is_ipv6(packet: Packet) -> bool:
    return packet.family == 6


def _other_host(packet: Packet, as_source: str, as_destination: str) -> str:
    """Return the match for the host at the other end, from the words that a firewall has before each address."""
    return as_destination + packet.destination if packet.from_host else as_source + packet.source


def _ufw(packet: Packet, end: End) -> str:
    # a rule of the user comes before all that is added later
    verb = "prepend allow" if end.chain.endswith(("-user-input", "-user-output")) else "allow"
    if packet.from_host:
        port = f" port {packet.port}" if packet.port else ""
        return f"ufw {verb} out proto {packet.protocol} to {packet.destination}{port}"
    port = f" to any port {packet.port}" if packet.port else ""
    return f"ufw {verb} proto {packet.protocol} from {packet.source}{port}"


def _ufw_before_rules(packet: Packet) -> list[str]:
    """Return a command for now and one for the boot. The command ufw knows VRRP only from 0.36.2 on."""
    six = "6" if _is_ipv6(packet) else ""
    hook = "output" if packet.from_host else "input"
    rule = f"ufw{six}-before-{hook} {_iptables_rule(packet)}"
    return [f"ip{six}tables -I {rule}", f"sed -i '/^# End required lines/a -A {rule}' /etc/ufw/before{six}.rules"]


def _firewalld(packet: Packet, end: End) -> list[str]:
    """Return a command for now and one for the boot, since a reload can remove rules of Docker."""
    priority = " priority=-32768" if end.chain.endswith(("_pre", "_deny")) else ""
    family = "ipv6" if _is_ipv6(packet) else "ipv4"
    subject = f"port port={packet.port} protocol={packet.protocol}" if packet.port else f"protocol value={NUMBERS[packet.protocol]}"
    other = _other_host(packet, "source address=", "destination address=")
    options = f" --add-rich-rule='rule{priority} family={family} {other} {subject} accept'"
    if in_policy := _POLICY_CHAIN.search(end.chain):
        options = f" --policy={in_policy[1]}{options}"
    elif in_zone := _ZONE_CHAIN.search(end.chain):
        options = f" --zone={in_zone[1]}{options}"
    elif packet.from_host:
        # besides policies, only direct rules filter the output
        options = f" --direct --add-rule {family} filter OUTPUT -1 {_iptables_rule(packet)}"
    return [f"firewall-cmd{options}", f"firewall-cmd --permanent{options}"]


def _nftables(packet: Packet, end: End) -> str:
    subject = f"{packet.protocol} dport {packet.port}" if packet.port else f"meta l4proto {NUMBERS[packet.protocol]}"
    header = "ip6" if _is_ipv6(packet) else "ip"
    return f"nft insert rule {end.chain} {header} {_other_host(packet, 'saddr ', 'daddr ')} {subject} accept"


def _iptables(packet: Packet, end: End) -> str:
    """Return a rule as late as possible, so that it stays behind Docker's rules against cleartext."""
    program = "ip6tables" if _is_ipv6(packet) else "iptables"
    place = f"-I {end.chain} {end.position}" if end.position else f"-A {end.chain}"
    return f"{program} {place} {_iptables_rule(packet)}"


def _iptables_rule(packet: Packet) -> str:
    subject = f"{packet.protocol} --dport {packet.port}" if packet.port else NUMBERS[packet.protocol]
    return f"{_other_host(packet, '-s ', '-d ')} -p {subject} -j ACCEPT"
