# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which program has created a rule or a route, by the names that each program gives to its own."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from ..._firewall.backends.iptables_chain import MARK
from ..._firewall.ruleset.docker_rules import PREFIX
from ..._firewall.ruleset.model import NFT, Place
from .routes import Choice, Routing

DOCKER, UFW, FIREWALLD, FAIL2BAN, CROWDSEC = "Docker", "ufw", "firewalld", "fail2ban", "CrowdSec"
PREFIXES = {
    FAIL2BAN: ("f2b", "fail2ban"),
    CROWDSEC: ("crowdsec",),
    "sshguard": ("sshguard",),
    "ufw-docker": ("ufw-docker",),
    UFW: ("ufw",),
    FIREWALLD: ("firewalld",),
    "Tailscale": ("ts-", "tailscale"),
    "wg-quick": ("wg-quick",),
    "Mullvad": ("mullvad", "wg0-mullvad"),
    "NordVPN": ("nordlynx", "nordvpn"),
    "NetBird": ("netbird",),
    "Cloudflare WARP": ("cloudflare",),
    "libvirt": ("libvirt", "virbr"),
    "Kubernetes": ("kube-", "cali-"),
    "a CNI plugin": ("cni-",),
    "Podman": ("netavark", "podman"),
    "LXD or Incus": ("lxd", "incus"),
}
"""The first letters of the tables, chains, sets and interfaces of each program."""
TABLES = {"52": "Tailscale", "51820": "wg-quick", "220": "strongSwan"}
ROUTE_PROTOCOLS = {12: "BIRD", 16: "the DHCP client", 18: "keepalived", 186: "a BGP daemon"}
LINK_KINDS = {"wireguard": "WireGuard", "tun": "a VPN such as OpenVPN", "ovpn": "OpenVPN", "ovpn-dco": "OpenVPN"}
PROGRAMS = ("ufw", "fail2ban-client", "cscli", "conntrack")
IPTABLES_FILES = ("/etc/iptables/rules.v4", "/etc/sysconfig/iptables", "/etc/ufw/before.rules", "/etc/ufw/after.rules")
IP6TABLES_FILES = ("/etc/iptables/rules.v6", "/etc/sysconfig/ip6tables", "/etc/ufw/before6.rules", "/etc/ufw/after6.rules")
NFTABLES_FILES = ("/etc/nftables.conf", "/etc/sysconfig/nftables.conf", "/etc/nftables/main.nft")


@dataclass(frozen=True)
class Installed:
    """Those of PROGRAMS that a host has, and the texts of its files with saved rules."""

    programs: Collection[str] = ()
    files: Mapping[str, str] = field(default_factory=dict)


def named(place: Place | None) -> str:
    """Return a rule with the program that lists it."""
    return f"{place.chain.program}: {place}" if place else ""


def is_ours(place: Place) -> bool:
    """Return whether the role firewall has created a rule."""
    return "meshwork" in place.chain.title.lower() or bool(place.rule and MARK in place.rule.text)


def owner_of_rule(place: Place) -> str:
    """Return the program of a rule, "" if it is not known. A policy belongs to ufw if the chain leads to it."""
    chain, rule = place.chain, place.rule
    names = [chain.name, chain.table.rpartition(" ")[2]]
    if rule:
        names += [match.ipset for match in rule.on("source", "destination")]
    elif any(_by_name([other.calls]) == UFW for other in chain.rules):
        return UFW
    is_port = rule and rule.target == "DNAT" and chain.program != NFT
    if is_port and chain.name.startswith(PREFIX):
        return DOCKER
    return _by_name(names)


def owner_of_route(choice: Choice, routing: Routing) -> str:
    """Return the program of a route, "" if it is not known."""
    route = choice.route
    if not route:
        return ""
    if route.interface in routing.networks:
        return f"the Docker network {routing.networks[route.interface]}"
    kind = routing.links.get(route.interface, {}).get("kind", "")
    guesses = (_by_name([route.interface]), TABLES.get(route.table), ROUTE_PROTOCOLS.get(route.protocol), LINK_KINDS.get(kind))
    return next(filter(None, guesses), "")


def _by_name(names: Collection[str]) -> str:
    for owner, prefixes in PREFIXES.items():
        if any(name.lower().startswith(prefixes) for name in names):
            return owner
    return ""
