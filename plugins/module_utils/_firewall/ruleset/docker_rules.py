# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds Docker's own rules in a ruleset. The names of its chains and tables stand only here.

Docker documents only DOCKER-USER as an interface. So a rule also counts as Docker's by what it does.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ..._base.core.docker_names import DOCKER_TABLE
from ..._cluster.membership.ports import IPSEC_MARK
from .changes import SetMark
from .matches import inside
from .model import Chain, Place, Rule, Ruleset
from .packet import Packet
from .walk import translate, walk

USER_CHAIN = "DOCKER-USER"
PREFIX = "DOCKER"
INGRESS_CHAIN, FORWARD_CHAIN = "DOCKER-INGRESS", "DOCKER-FORWARD"
PORT_CHAINS = ("DOCKER", INGRESS_CHAIN)
ISOLATION_CHAIN = "DOCKER-ISOLATION-STAGE-2"
OWN_CHAINS = (*PORT_CHAINS, FORWARD_CHAIN, "DOCKER-BRIDGE", "DOCKER-CT", "DOCKER-INTERNAL", "DOCKER-ISOLATION-STAGE-1", ISOLATION_CHAIN)
"""The chains of iptables whose rules Docker writes, in any Engine. Users give their own chains such names, too."""
OVERLAY_TABLE = "docker-overlay"
"""The table in which Docker with `firewall-backend: nftables` has the rules of encrypted networks."""
MESH_MAP, TARGET_MAP = ("docker-lb-nat", "nat-publish-port"), ("docker-container-ingress", "published-ports")
"""Its tables and maps with the ports of the routing mesh, in its namespace and in that of a task."""
BRIDGES = ("docker", "br-")
"""The first letters of the bridges of Docker."""


class PortRule(NamedTuple):
    """A rule for one port."""

    port: int
    protocol: str
    rule: Rule


def port_chains(ruleset: Ruleset) -> list[Chain]:
    """Return the chains that lead published ports to containers."""
    subnets = _bridge_subnets(ruleset)
    for_host = _chains_for_host(ruleset)
    found = []
    for chain in ruleset.find("nat"):
        if chain.name in PORT_CHAINS or (chain.name in for_host and _leads_into(chain, subnets)):
            found.append(chain)
    return found + ruleset.find(f"* {DOCKER_TABLE}")


def published_ports(ruleset: Ruleset) -> Iterator[PortRule]:
    """Yield the rules of the published ports, in their order within each chain."""
    return of_one_port([rule for chain in port_chains(ruleset) for rule in chain.rules if rule.target == "DNAT"])


def mesh_ports(ruleset: Ruleset) -> Iterator[PortRule]:
    """Yield the rules that select a service for a published port, in the namespace of the routing mesh."""
    return of_one_port([rule for rule in ruleset.select("mangle", "PREROUTING") if mark_of(rule)])


def reaches_gwbridge(ruleset: Ruleset, bridge: str, port: int, protocol: str) -> bool:
    """Return whether any rules lead a port of the host to the same port on docker_gwbridge, as the routing mesh needs it."""
    packet = translate(ruleset, Packet(protocol, port), "PREROUTING").plain.packet
    return packet.port == port and any(inside(packet.destination, subnet) for subnet in _bridge_subnets(ruleset, (bridge,)))


def is_for_bridge(ruleset: Ruleset, rule: Rule, bridge: str) -> bool:
    """Return whether the rule of a port leads to this bridge. From Engine 29.10 on, that of the routing mesh names no interface."""
    if rule.on("incoming"):
        return rule.value("incoming", negated=True) == bridge
    return any(inside(rule.to.address, subnet) for subnet in _bridge_subnets(ruleset, (bridge,)))


def mark_of(rule: Rule) -> int:
    """Return the mark that a rule gives to packets. 0 if it sets none, or only some bits."""
    for change in rule.changes:
        if isinstance(change, SetMark) and change.field == "mark" and isinstance(change.value, int):
            return change.value
    return 0


def marks_unknown_network(ruleset: Ruleset) -> bool:
    """Return whether a rule marks packets for IPsec, and selects their network in a way that is not known."""
    rules = [rule for base in ruleset.find("mangle", "OUTPUT") for chain in ruleset.reachable(base) for rule in chain.rules]
    return any(mark_of(rule) == IPSEC_MARK and rule.on("unknown") for rule in rules)


def marks_in_nftables(ruleset: Ruleset, packets: Iterable[Packet]) -> bool:
    """Return whether Docker's table of nftables marks these packets for IPsec."""
    own = ruleset.without(lambda chain: not chain.table.endswith(f" {OVERLAY_TABLE}"))
    return {walk(own, packet, ["OUTPUT"]).plain.packet.mark for packet in packets} == {IPSEC_MARK}


def has_jumps(ruleset: Ruleset) -> bool:
    """Return whether the tables nat and filter both lead to the rules of Docker, or its table of nftables does."""
    if ruleset.select(f"ip {DOCKER_TABLE}", "nat-PREROUTING", "JUMP"):
        return True
    in_nat = _calls_docker(ruleset.select("nat", "PREROUTING")) or bool(_chains_for_host(ruleset) and _bridge_subnets(ruleset))
    return in_nat and _calls_docker(ruleset.select("filter", "FORWARD"))


def forwards_gwbridge(ruleset: Ruleset, bridge: str) -> bool:
    """Return whether a rule outside of DOCKER-USER decides about the packets from docker_gwbridge."""
    ruleset = ruleset.without(lambda chain: chain.name == USER_CHAIN)
    rules = (rule for base in ruleset.find("filter", "FORWARD") for chain in ruleset.reachable(base) for rule in chain.rules)
    return any(rule.target in ("ACCEPT", "DROP") and rule.value("incoming") == bridge for rule in rules)


def isolates(ruleset: Ruleset) -> bool | None:
    """Return whether the chain that isolates the bridges has its rules. None for an Engine without this chain."""
    if not ruleset.find("filter", ISOLATION_CHAIN):
        return None
    return any(rule.target != "RETURN" for rule in ruleset.select("filter", ISOLATION_CHAIN))


def is_default_denial(ruleset: Ruleset, place: Place) -> bool:
    """Return whether Docker drops here what none of its rules has accepted. With nftables, it accepts nothing in iptables."""
    chain, rule = place.chain, place.rule
    if ruleset.find(f"* {DOCKER_TABLE}"):
        return chain.table.endswith(f" {DOCKER_TABLE}") and bool(rule and "UNPUBLISHED PORT DROP" in rule.text)
    if (chain.program, chain.table) != ("iptables", "filter"):
        return False
    if not rule:
        return chain.name == "FORWARD"
    is_for_bridge = bool(rule.on("outgoing")) and len(rule.on("incoming", "outgoing")) == len(rule.matches)
    return is_for_bridge and chain.name.startswith(PREFIX) and chain.name != USER_CHAIN


def _calls_docker(rules: list[Rule]) -> bool:
    return any(rule.calls.startswith(PREFIX) for rule in rules)


def _chains_for_host(ruleset: Ruleset) -> set[str]:
    """Return the chains of others that can translate each packet for an address of the host."""
    jumps = ruleset.select("nat", "PREROUTING", "JUMP")
    return {rule.calls for rule in jumps if rule.value("destination_type") == "LOCAL" and not rule.calls.startswith("MESHWORK")}


def _bridge_subnets(ruleset: Ruleset, bridges: tuple[str, ...] = BRIDGES) -> set[str]:
    rules = ruleset.select("nat", target="MASQUERADE") + ruleset.select("nat", target="SNAT")
    return {rule.value("source") for rule in rules if rule.value("outgoing", negated=True).startswith(bridges)}


def _leads_into(chain: Chain, subnets: set[str]) -> bool:
    return any(inside(rule.to.address, subnet) for rule in chain.rules for subnet in subnets)


def of_one_port(rules: list[Rule]) -> Iterator[PortRule]:
    """Yield the rules that require one protocol and one port."""
    for rule in rules:
        port, protocol = rule.value("port"), rule.value("protocol")
        if port.isdigit() and protocol:
            yield PortRule(int(port), protocol, rule)
