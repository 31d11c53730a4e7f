# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands that allow a packet, in the syntax of each firewall."""

from __future__ import annotations

import re

from ..encryption.packet_path import Packet
from ..rules.model import BARE_PROTOCOLS
from .verdicts import End

NUMBERS = {name: number for number, name in BARE_PROTOCOLS.items()}
"""The names of these protocols need /etc/protocols."""
TO_KEEP = {
    "nftables": " Also add the rules to the file that nftables loads at boot.",
    "iptables": " Also add the rules to the file that iptables loads at boot.",
}
_ZONE_CHAIN = re.compile(r"(?:^|filter_)IN_(?!policy_)(.+?)(?:_to_HOST)?(?:_pre|_deny|_post)?$")
"""From firewalld 2.5 on, the name also has the direction."""


def allow_commands(backend: str, packet: Packet, end: End) -> list[str]:
    """Return the commands that let a packet pass before the rule or policy at which it ends."""
    if backend == "firewalld":
        return _firewalld(packet, end)
    if backend == "ufw":
        return _ufw_before_rules(packet) if packet.protocol == "vrrp" else [_ufw(packet, end)]
    return [_nftables(packet, end) if backend == "nftables" else _iptables(packet, end)]


def _is_ipv6(packet: Packet) -> bool:
    return ":" in packet.source


def _ufw(packet: Packet, end: End) -> str:
    # a rule of the user comes before all that is added later
    verb = "prepend allow" if end.chain.endswith("-user-input") else "allow"
    port = f" to any port {packet.port}" if packet.port else ""
    return f"ufw {verb} proto {packet.protocol} from {packet.source}{port}"


def _ufw_before_rules(packet: Packet) -> list[str]:
    """Return a command for now and one for the boot. The command ufw knows VRRP only from 0.36.2 on."""
    six = "6" if _is_ipv6(packet) else ""
    rule = f"ufw{six}-before-input -s {packet.source} -p {NUMBERS[packet.protocol]} -j ACCEPT"
    return [f"ip{six}tables -I {rule}", f"sed -i '/^# End required lines/a -A {rule}' /etc/ufw/before{six}.rules"]


def _firewalld(packet: Packet, end: End) -> list[str]:
    """Return a command for now and one for the boot, since a reload can remove rules of Docker."""
    in_zone = _ZONE_CHAIN.search(end.chain)
    zone = f" --zone={in_zone[1]}" if in_zone else ""
    priority = " priority=-32768" if end.chain.endswith(("_pre", "_deny")) else ""
    family = "ipv6" if _is_ipv6(packet) else "ipv4"
    subject = f"port port={packet.port} protocol={packet.protocol}" if packet.port else f"protocol value={NUMBERS[packet.protocol]}"
    options = f"{zone} --add-rich-rule='rule{priority} family={family} source address={packet.source} {subject} accept'"
    return [f"firewall-cmd{options}", f"firewall-cmd --permanent{options}"]


def _nftables(packet: Packet, end: End) -> str:
    subject = f"{packet.protocol} dport {packet.port}" if packet.port else f"meta l4proto {NUMBERS[packet.protocol]}"
    return f"nft insert rule {end.chain} ip saddr {packet.source} {subject} accept"


def _iptables(packet: Packet, end: End) -> str:
    """Return a rule as late as possible, so that it stays behind Docker's rules against cleartext."""
    program = "ip6tables" if _is_ipv6(packet) else "iptables"
    place = f"-I {end.chain} {end.position}" if end.position else f"-A {end.chain}"
    subject = f"{packet.protocol} --dport {packet.port}" if packet.port else NUMBERS[packet.protocol]
    return f"{program} {place} -s {packet.source} -p {subject} -j ACCEPT"
