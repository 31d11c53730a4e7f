# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the Engine has now, and whether a rule is still for something that it has. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from enum import Enum
from typing import NamedTuple

from ..ruleset.matches import inside
from .subjects import Subject

MESH = "mesh"
"""Stands for the ID of a container in the endpoint of the routing mesh."""
DOCKERS_BRIDGE = re.compile("docker0|docker_gwbridge|br-[0-9a-f]{12}")
"""A bridge with another name can be the user's."""


class Verdict(Enum):
    """Whether Docker wants a rule."""

    WANTED = "The Engine has what the rule is for."
    STALE = "Its bridge or its container is gone."
    UNLISTED = "Its container exists without this port. An administrator can have added the rule by hand."
    UNKNOWN = "The Engine does not answer, or is changing it."
    FOREIGN = "It is up to another program."


class Bridge(NamedTuple):
    """A bridge network. `options` has each word in the values of its options, such as the address for SNAT."""

    network_id: str
    subnets: Sequence[str]
    options: Collection[str] = ()


class Binding(NamedTuple):
    """A published port. `host` is "" in the routing mesh, and `public` is "" in a routed network."""

    protocol: str
    host: str
    public: str
    private: str

    @property
    def name(self) -> str:
        return f"{self.public}/{self.protocol}"


class Facts(NamedTuple):
    """The `bridges` by their interface. Unless `is_complete`, the Engine can have more.

    `owners` has the container at each address, and is None if the Engine does not answer. `bindings` lacks a container while it starts.
    `listening` has the ports with a socket on the host, and `taken` those among them that belong to another program.
    """

    interfaces: Collection[str]
    bridges: Mapping[str, Bridge]
    is_complete: bool = False
    owners: Mapping[str, str] | None = None
    bindings: Mapping[str, Collection[Binding]] = {}
    listening: Collection[str] = ()
    taken: Collection[str] = ()
    has_ingress_chain: bool = True
    encrypts: bool = False


class Judge:
    """Holds rules against the facts. `former` are the bridges that the Engine had, and `receivers` the addresses that rules lead to."""

    def __init__(self, facts: Facts, former: Collection[str], receivers: Collection[str]) -> None:
        self._facts, self._former = facts, former
        self._owners = facts.owners or {}
        # the ports of a container with several networks lead to only one of its addresses
        served = {self._owners.get(address) for address in receivers}
        self._idle = {address for address, owner in self._owners.items() if owner in served and address not in receivers}
        self._of_containers = {binding.name for owner, bindings in facts.bindings.items() if owner != MESH for binding in bindings}
        self._published = {
            (owner, *key): binding for owner, bindings in facts.bindings.items() for binding in bindings for key in _keys(binding)
        }
        self._on_host = {(binding.protocol, binding.host, binding.public) for bindings in facts.bindings.values() for binding in bindings}

    def __call__(self, subject: Subject | None) -> Verdict:
        if subject is None:
            return Verdict.FOREIGN
        if subject.mark:
            return Verdict.WANTED if self._facts.encrypts else Verdict.FOREIGN
        of_bridge = self._of_bridge(subject) if subject.bridge else Verdict.WANTED
        if of_bridge is not Verdict.WANTED or not subject.is_of_endpoint:
            return of_bridge
        if self._facts.owners is None:
            return Verdict.UNKNOWN
        if subject.address:
            return self._of_address(subject)
        if subject.host:
            # the rule that keeps other hosts from a port on the loopback address, which does no harm without that port
            return Verdict.WANTED if (subject.protocol, subject.host, subject.public) in self._on_host else Verdict.FOREIGN
        return self._of_mesh(subject)

    def _of_bridge(self, subject: Subject) -> Verdict:
        name, facts = subject.bridge, self._facts
        bridge = facts.bridges.get(name)
        if not (bridge or name in self._former or DOCKERS_BRIDGE.fullmatch(name)):
            return Verdict.FOREIGN
        if name not in facts.interfaces:
            return Verdict.STALE
        if not bridge:
            # Docker writes the rules of a network before it lists the network
            return Verdict.UNLISTED if facts.is_complete else Verdict.UNKNOWN
        fits = subject.source in ("", *bridge.options) and subject.subnet in ("", *bridge.subnets)
        return Verdict.WANTED if fits else Verdict.FOREIGN

    def _of_address(self, subject: Subject) -> Verdict:
        bridges = self._facts.bridges.values()
        bridge = next((bridge for bridge in bridges if any(inside(subject.address, subnet) for subnet in bridge.subnets)), None)
        if subject.trusted and not (bridge and subject.trusted in bridge.options):
            return Verdict.FOREIGN
        if not (bridge or subject.bridge or subject.public):
            return Verdict.FOREIGN
        if not bridge:
            return Verdict.UNLISTED if self._facts.is_complete else Verdict.UNKNOWN
        owner = self._owners.get(subject.address)
        if not owner or (subject.peer and subject.peer not in self._owners):
            return Verdict.STALE
        if not subject.protocol:
            return Verdict.WANTED
        if owner == MESH:
            return self._of_mesh(subject)
        if owner not in self._facts.bindings:
            return Verdict.UNKNOWN
        binding = self._published.get((owner, subject.protocol, subject.private, subject.host, subject.public))
        # from 29.0, Docker also opens the ports at the address in each routed network
        is_idle = subject.address in self._idle and "routed" not in bridge.options
        if not binding or is_idle:
            return Verdict.UNLISTED
        # Docker closes the socket of a port before it deletes its rules, and still lists the container for a moment
        return Verdict.WANTED if self._is_bound(binding) else Verdict.UNKNOWN

    def _of_mesh(self, subject: Subject) -> Verdict:
        if MESH not in self._owners.values() and self._facts.is_complete:
            return Verdict.STALE
        if MESH not in self._facts.bindings:
            return Verdict.UNKNOWN
        number = subject.public or subject.private
        port = Binding(subject.protocol, "", number, number)
        if subject.private not in ("", number):
            return Verdict.UNLISTED
        if (MESH, port.protocol, number, "", number) in self._published:
            return Verdict.WANTED if self._is_bound(port) else Verdict.UNKNOWN
        # before Engine 29.10, Docker listens on a new port before the routing mesh has it
        is_dockers = port.name in self._facts.listening and port.name not in self._facts.taken
        return Verdict.UNKNOWN if is_dockers and port.name not in self._of_containers else Verdict.STALE

    def _is_bound(self, binding: Binding) -> bool:
        return not binding.public or binding.protocol == "sctp" or binding.name in self._facts.listening


def _keys(binding: Binding) -> Iterator[tuple[str, str, str, str]]:
    """Yield what the rule for NAT names of a port, and what the other rules do."""
    host = "" if binding.host in ("0.0.0.0", "::") else binding.host
    yield binding.protocol, binding.private, host, binding.public
    yield binding.protocol, binding.private, "", ""


def without_rules(facts: Facts, subjects: Iterable[Subject], family: int) -> set[str]:
    """Return the bridges and the published ports of an address family for which no rule has these subjects."""
    subjects = list(subjects)
    with_rules = {subject.bridge for subject in subjects if not subject.is_of_endpoint}
    bridges = {name for name, bridge in facts.bridges.items() if any((":" in subnet) == (family == 6) for subnet in bridge.subnets)}
    lacking = {f"bridge {name}" for name in bridges - with_rules if name in facts.interfaces}
    owners = {address: owner for address, owner in (facts.owners or {}).items() if (":" in address) == (family == 6)}
    led = {(owners.get(subject.address), subject.protocol, subject.public) for subject in subjects}
    for owner in set(owners.values()):
        for binding in facts.bindings.get(owner, ()):
            if binding.public and (":" in binding.host) == (family == 6) and (owner, binding.protocol, binding.public) not in led:
                lacking.add(binding.name)
    return lacking
