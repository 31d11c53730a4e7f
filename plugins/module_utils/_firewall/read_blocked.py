# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the other rules of a host, its routes and its listeners, to find what they block."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping, Sequence

from .._base.core.commands import Command
from .._base.core.errors import CommandFailed, SwarmError
from .._base.core.values import host_part
from .._base.engine.plain import local_engine
from .._base.kernel import host_network, netlink
from .._base.kernel.ports import listening, programs
from .._base.system.host import Host
from .._cluster.membership.model import read_membership
from .._cluster.membership.read import joined_with
from .backends import firewalld_direct, nftables_table
from .backends.apply_iptables import read_rules
from .backends.read_nftables_listing import JSON, list_ruleset
from .blocked import Blocked, ClosedPort, HostRules, closed_port, denied_output, listed_clients
from .outgoing import Outgoing, Output, filters_output
from .published_ports import DockerRules
from .removal.read import read_own_addresses, read_ways
from .rules.guard import ENCRYPTION_TABLE
from .rules.model import Desired, Published
from .rules.peers import Uses
from .rules.plan import Observed
from .ruleset.iptables import from_iptables
from .ruleset.model import Ruleset
from .ruleset.nftables import from_nft
from .ruleset.nftables_parse import IPTABLES_CHAINS, PROGRAMS, read_ruleset

PLACEHOLDERS = {4: ("dockerd", "docker-proxy"), 6: ("dockerd",)}
"""These programs only reserve a port. Other hosts reach its container through NAT, or not at all."""


def read_blocked(host: Host, found: Observed, desired: Desired, docker: DockerRules, uses: Uses) -> Blocked:
    """Return what the rules of others block of the desired traffic. Rules that cannot be read block nothing.

    `uses` are the addresses that the inventory knows.
    """
    families = [family for family in found.runtime if _is_used(desired, family)]
    of_nftables = _read_nftables(host, found)
    rulesets = {family: _read_iptables(host, found, family) + of_nftables for family in families}
    has_direct = found.backend == "firewalld" and 'chain="OUTPUT"' in (host.read(firewalld_direct.FILE) or "")
    rules = HostRules(found.backend, rulesets, has_direct)
    outgoing = Outgoing()
    if desired.opens_output or any(filters_output(rulesets[family], family) for family in families):
        ways = read_ways([peer for family in families for peer in desired.peers[family]])
        outgoing = Output(rulesets, ways, read_own_addresses(), _with_own_node(host, uses), found.backend != "firewalld").plan(desired)
    output = denied_output(rules, outgoing)
    if not desired.published:
        return Blocked(output, outgoing=outgoing)
    addresses = listening()
    closed = list(_closed_ports(rules, desired, docker, addresses))
    unused = [port for port in closed if _name(port) not in addresses]
    served = [port for port in closed if _is_served(addresses.get(_name(port), ()), port["family"])]
    names = programs() if served else {}
    in_use = [port for port in served if names.get(_name(port)) not in PLACEHOLDERS[port["family"]]]
    return Blocked(output, in_use, unused, outgoing)


def _with_own_node(host: Host, uses: Uses) -> Uses:
    """Add what the Engine knows, since the module also runs without the role."""
    if not host.has("dockerd"):
        return uses
    try:
        with local_engine() as engine:
            info = engine.get("/info")
    except SwarmError:
        return uses
    own = read_membership(info, joined_with(info))
    if not own.node_addr:
        return uses
    managers = [host_part(address) for _node, address in own.managers]
    return Uses([*uses.nodes, own.node_addr], [*uses.managers, *managers], [*uses.data_path, own.data_path_addr or own.node_addr])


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
    routes = host_network.routes()
    for family in rules.rulesets:
        skipped = forwarded[family] | of_swarm
        for limit in desired.published:
            ports = [port for port in _tested_ports(limit, addresses) if (port, limit.protocol) not in skipped]
            if not ports:
                continue
            clients = listed_clients(limit, desired, family, routes)
            sources = {way: clients[way.source] for way in read_ways(list(clients))}
            yield from filter(None, (closed_port(rules, port, limit.protocol, sources) for port in ports))


def _tested_ports(limit: Published, addresses: Mapping[str, object]) -> list[int]:
    """Return the port of a limit, or the ports of its range that are in use."""
    return [port for port in limit.ports if limit.count == 1 or f"{port}/{limit.protocol}" in addresses]


def _read_iptables(host: Host, found: Observed, family: int) -> Ruleset:
    try:
        saved = found.all_iptables[family] if family in found.all_iptables else read_rules(host, family, "filter")
    except CommandFailed:
        return Ruleset()
    # the sets of sources can be long lists of bans
    names = sorted(set(re.findall(r"--match-set (\S+) dst ", saved))) if host.has("ipset") else []
    return from_iptables(saved, "".join(host.run(Command(("ipset", "save", name))).output for name in names))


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
