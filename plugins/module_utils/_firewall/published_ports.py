# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker's own rules as a value, and what the output of iptables-save shows of them. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from .._base.core.bridge_subnets import GWBRIDGE
from .._base.core.plan import Problem
from .encryption.docker_encryption import MARKING, encryption_rules
from .encryption.encryption_order import Correction
from .rules.model import Desired
from .ruleset import docker_rules
from .ruleset.docker_rules import USER_CHAIN, port_chains
from .ruleset.iptables import from_iptables
from .ruleset.model import Chain, Ruleset

ENCRYPTION, ISOLATION, FORWARDING = "encryption", "isolation", "forwarding"
IPSEC = "IPsec"
Ports = frozenset[tuple[int, str]]
LOOPBACK = re.compile(r"127\.|::1(/128)?$")


@dataclass(frozen=True)
class DockerRules:
    """The existing and the missing rules of Docker.

    `published` are the published ports in IPv4, `published_in_ipv6` those in IPv6; the mesh has only rules for IPv4. `others` are
    ENCRYPTION and ISOLATION, read only with firewalld. `missing` can have those two, FORWARDING, IPSEC and ports.
    `corrections` are for the rules of encrypted networks that another rule overrules. `forwards` is true if iptables has the jumps to
    the chains of Docker. `runs` is true if Docker runs on a node of a swarm. `warnings` are about rules for which a restart is not
    the fix, and which are not `missing`. `stale` rules hide those of Docker.
    The guard cannot restore the missing ones that are `lacking`. `closed` says why it keeps ports closed.
    A restart of Docker brings no rule into the tables that a tool has `replaced` with its own.
    """

    published: Ports = frozenset()
    published_in_ipv6: Ports = frozenset()
    others: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    corrections: tuple[Correction, ...] = ()
    user_rules: str = ""
    forwards: bool = False
    runs: bool = False
    warnings: tuple[str, ...] = ()
    stale: tuple[docker_rules.PortRule, ...] = ()
    lacking: tuple[str, ...] = ()
    closed: tuple[Problem, ...] = ()
    replaced: tuple[str, ...] = ()

    @property
    def restorable(self) -> set[str]:
        """The missing rules that a guard with a copy restores."""
        return set(self.missing) - {IPSEC, *self.lacking}

    @property
    def names(self) -> list[str]:
        """The existing rules."""
        return [*port_names(self.published), *self.others]


def parse_rules(saved: str, mesh: str | None = None, bridge: str = GWBRIDGE) -> DockerRules:
    """Parse Docker's rules from the output of iptables-save on the host and, if it has a routing mesh, in the namespace of the mesh.

    Each node of a swarm has docker_gwbridge, so its isolation chain has rules.
    """
    ruleset = from_iptables(saved)
    published = published_by(ruleset)
    isolates = docker_rules.isolates(ruleset)
    marks = any(key.table == MARKING for key in encryption_rules(saved, 4))
    existing = {ENCRYPTION: marks, ISOLATION: bool(isolates)}
    no_isolation = mesh is not None and isolates is False
    of_mesh = {(found.port, found.protocol) for found in docker_rules.mesh_ports(from_iptables(mesh or ""))}
    missing = port_names(frozenset(port for port in of_mesh - published if not docker_rules.reaches_gwbridge(ruleset, bridge, *port)))
    others = tuple(name for name, exists in existing.items() if exists)
    if no_isolation:
        missing.append(ISOLATION)
    return DockerRules(published, others=others, missing=tuple(missing))


def parse_published(saved: str) -> Ports:
    """Return the port and protocol of Docker's DNAT rules.

    Ports on the loopback address are not included, since no other host can reach them.
    """
    return published_by(from_iptables(saved))


def published_by(ruleset: Ruleset) -> Ports:
    rules = docker_rules.published_ports(ruleset)
    return frozenset((port, protocol) for port, protocol, rule in rules if not LOOPBACK.match(rule.value("destination")))


def open_to_all(published: Ports, desired: Desired) -> list[str]:
    """Return the published ports that any client can reach, sorted by number."""
    limited: set[tuple[int, str]] = set()
    for entry in desired.published:
        allows_all = any(source.endswith("/0") for sources in entry.sources.values() for source in sources)
        if not allows_all:
            limited.update((port, entry.protocol) for port in entry.ports)
    return port_names(published - limited)


def port_names(ports: Ports) -> list[str]:
    """Return ports as users write them ("8080/tcp"), sorted by number."""
    return [f"{port}/{protocol}" for port, protocol in sorted(ports)]


def user_rules(saved: str) -> str:
    """Return DOCKER-USER with the chains that it calls, and Docker's rules that forward ports, in the format of iptables-save.

    Returns "" if none of these rules denies a packet.
    """
    ruleset = from_iptables(saved)
    starts = ruleset.find("filter", USER_CHAIN)
    if not starts or not ruleset.can_deny(starts[0]):
        return ""
    forwarding = [*ruleset.find("nat", "PREROUTING"), *port_chains(ruleset)]
    return _saved("nat", forwarding) + _saved("filter", ruleset.reachable(starts[0]))


def _saved(table: str, chains: Sequence[Chain]) -> str:
    lines = [f"*{table}"]
    lines += [f":{chain.name} {chain.policy if chain.hook else '-'} [0:0]" for chain in chains]
    lines += [rule.text for chain in chains for rule in chain.rules]
    return "".join(f"{line}\n" for line in lines)
