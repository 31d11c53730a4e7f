# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the other rules of a host, its routes and its listeners, to find what they block."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence

from .._base.core.errors import CommandFailed
from .._base.kernel import netlink
from .._base.kernel.ports import listening, programs
from .._base.system.host import Host
from .backends import firewalld_direct, nftables_table
from .backends.apply_iptables import read_rules
from .backends.read_nftables_listing import JSON, list_ruleset
from .blocked import Blocked, ClosedPort, HostRules, closed_port, denied_output, filters_output, listed_clients
from .read_published_ports import DockerRules
from .removal.read import read_ways
from .rules.guard import ENCRYPTION_TABLE
from .rules.model import Desired, Published
from .rules.plan import Observed
from .ruleset.iptables import from_iptables
from .ruleset.model import Ruleset
from .ruleset.nftables import from_nft
from .ruleset.nftables_parse import IPTABLES_CHAINS, PROGRAMS, read_ruleset

PLACEHOLDERS = {4: ("dockerd", "docker-proxy"), 6: ("dockerd",)}
"""These programs only reserve a port. Other hosts reach its container through NAT, or not at all."""


def read_blocked(host: Host, found: Observed, desired: Desired, docker: DockerRules) -> Blocked:
    """Return what the rules of others block of the desired traffic. Rules that cannot be read block nothing."""
    families = [family for family in found.runtime if _is_used(desired, family)]
    of_nftables = _read_nftables(host, found)
    rulesets = {family: _read_iptables(host, found, family) + of_nftables for family in families}
    has_direct = found.backend == "firewalld" and 'chain="OUTPUT"' in (host.read(firewalld_direct.FILE) or "")
    rules = HostRules(found.backend, rulesets, has_direct)
    peers = [peer for family in families if filters_output(rulesets[family], family) for peer in desired.peers[family]]
    output = denied_output(rules, desired, read_ways(peers)) if peers else []
    if not desired.published:
        return Blocked(output)
    addresses = listening()
    closed = list(_closed_ports(rules, desired, docker, addresses))
    unused = [port for port in closed if _name(port) not in addresses]
    served = [port for port in closed if _is_served(addresses.get(_name(port), ()), port["family"])]
    names = programs() if served else {}
    in_use = [port for port in served if names.get(_name(port)) not in PLACEHOLDERS[port["family"]]]
    return Blocked(output, in_use, unused)


def _is_used(desired: Desired, family: int) -> bool:
    return bool(desired.peers[family]) or any(limit.sources[family] for limit in desired.published)


def _name(port: ClosedPort) -> str:
    return f"{port['port']}/{port['protocol']}"


def _is_served(addresses: Sequence[str], family: int) -> bool:
    """Return whether other hosts can reach a socket on one of these addresses."""
    parsed = [ipaddress.ip_address(address.removeprefix("::ffff:")) for address in addresses]
    return "::" in addresses or any(address.version == family and not address.is_loopback for address in parsed)


def _closed_ports(rules: HostRules, desired: Desired, docker: DockerRules, addresses: Mapping[str, object]) -> Iterator[ClosedPort]:
    """Yield the limited ports that the input chains close. A packet that Docker forwards does not pass these."""
    forwarded = {4: docker.published, 6: docker.published_in_ipv6}
    of_swarm = {(port, protocol) for protocol, port in desired.restricted} | {(rule.port, rule.protocol) for rule in desired.rules}
    for family in rules.rulesets:
        skipped = forwarded[family] | of_swarm
        for limit in desired.published:
            ports = [port for port in _tested_ports(limit, addresses) if (port, limit.protocol) not in skipped]
            if not ports:
                continue
            clients = listed_clients(limit, desired, family)
            sources = {way: clients[way.source] for way in read_ways(list(clients))}
            yield from filter(None, (closed_port(rules, port, limit.protocol, sources) for port in ports))


def _tested_ports(limit: Published, addresses: Mapping[str, object]) -> list[int]:
    """Return the port of a limit, or the ports of its range that are in use."""
    return [port for port in limit.ports if limit.count == 1 or f"{port}/{limit.protocol}" in addresses]


def _read_iptables(host: Host, found: Observed, family: int) -> Ruleset:
    if family in found.all_iptables:
        return from_iptables(found.all_iptables[family])
    try:
        return from_iptables(read_rules(host, family, "filter"))
    except CommandFailed:
        return Ruleset()


def _read_nftables(host: Host, found: Observed) -> Ruleset:
    tables = found.all_nftables
    if not tables and any(_is_of_firewall(chain["table"], chain["name"]) for chain in netlink.nftables_chains()):
        try:
            tables = read_ruleset(list_ruleset(host, JSON))
        except CommandFailed:
            return Ruleset()
    return from_nft(tables, skipped=ENCRYPTION_TABLE)


def _is_of_firewall(table: str, chain: str) -> bool:
    """Return whether a base chain is worth a listing of all tables, which can have long lists of bans."""
    if chain in IPTABLES_CHAINS or table in (nftables_table.NAME, ENCRYPTION_TABLE):
        return False
    return table == "firewalld" or not table.startswith(PROGRAMS)
