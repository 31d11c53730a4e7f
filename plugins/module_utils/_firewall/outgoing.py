# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Towards which addresses, and on which interfaces, the ports of the swarm open on a host that filters its output. Pure.

A way that the swarm is known to use opens. One that it is known not to use stays closed. For all others, the rules of the host decide.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from .removal.plan import Way, sent_packet
from .removal.verdicts import by_base_chain, is_ours
from .rules.model import DATA_PATH, MANAGEMENT, VRRP, Desired, Opening, PeerRule
from .rules.peers import Uses
from .rules.plan import join_words
from .ruleset.model import Ruleset
from .ruleset.packet import Packet
from .ruleset.walk import Outcome


def filters_output(ruleset: Ruleset, family: int) -> bool:
    """Return whether a rule of another can deny any packet that the host sends."""
    of_others = ruleset.without(is_ours)
    return any(map(of_others.can_deny, of_others.at("OUTPUT", family)))


@dataclass(frozen=True)
class Outgoing:
    """The `openings` that the swarm needs, and the packets that it `sends` now. The `waiting` ones need an interface that is missing."""

    openings: tuple[Opening, ...] = ()
    sends: Sequence[tuple[PeerRule, Way]] = ()
    waiting: Sequence[Opening] = ()

    def warnings(self) -> list[str]:
        if not self.waiting:
            return []
        subjects, peers = join_words([each.subject for each in self.waiting]), join_words([each.address for each in self.waiting])
        reason = (
            f"its firewall allows outgoing {subjects} to {peers} only on an interface that is missing, or lacks its address or its route"
        )
        return [f"This host does not reach its peers: {reason}. Start that interface, and run the role firewall again."]


@dataclass(frozen=True)
class Output:
    """The `rulesets` of a host by address family, its `ways` to the peers, and the interface of each of its `addresses`."""

    rulesets: Mapping[int, Ruleset]
    ways: Sequence[Way]
    addresses: Mapping[str, str]
    uses: Uses
    names_interfaces: bool
    """Whether a rule of the backend can have an interface."""

    def plan(self, desired: Desired) -> Outgoing:
        """Return what to open. `desired` has the current openings."""
        current = {(opening.subject, opening.address): opening for opening in desired.openings or ()}
        openings, sends, waiting = [], [], []
        for rule in desired.sent:
            for way in self._used_ways(rule):
                opening = Opening(rule.subject, way.source, self._interface(way))
                before = current.get((rule.subject, way.source))
                # without its tunnel, a packet takes the default route
                is_detour = not self._begins_right(rule, way)
                # behind NAT, each way looks like a detour, and the node can depend on the current rules
                must_stay = self._is_translated(way) and (before or desired.openings is None)
                if is_detour and before and self._can_return(rule, way, before.interface):
                    openings.append(before)
                    waiting.append(before)
                elif is_detour and not must_stay and self._awaits_interface(rule, way):
                    waiting.append(opening)
                elif self._needs_rule(rule, way):
                    openings.append(opening)
                    sends.append((rule, way))
        return Outgoing(tuple(openings), sends, waiting)

    def _can_return(self, rule: PeerRule, way: Way, interface: str) -> bool:
        """Return whether the interface of an earlier rule is missing, or still has the address of this host without carrying the route."""
        # before a join, the module alone does not know which address that is
        own = self._addresses_for(rule) or list(self.addresses)
        has_address = interface != way.interface and any(self.addresses.get(address) == interface for address in own)
        return has_address or interface not in ("", *self.addresses.values())

    def _used_ways(self, rule: PeerRule) -> Iterator[Way]:
        """Leave out what the host blocks on purpose: it admits the port on another network, or 2377 towards another node."""
        unused = {*self.uses.nodes, *self.uses.data_path} - set(self._addresses_for(rule))
        ways = [way for way in self.ways if way.source not in unused]
        closed = {way for way in ways if self._blocks(sent_packet(rule, way), lambda outcome: outcome.plain.denied)}
        open_networks = {(way.family, way.destination) for way in ways if way not in closed}
        for way in ways:
            alternatives = {own for family, own in open_networks if family == way.family and (rule == MANAGEMENT or own != way.destination)}
            if way not in closed or not alternatives or self._is_certain(rule, way):
                yield way

    def _addresses_for(self, rule: PeerRule) -> Sequence[str]:
        """Each node can become a manager, also without a run. A floating address can be on any network."""
        if rule == VRRP:
            return [*self.uses.nodes, *self.uses.data_path]
        return self.uses.data_path if rule.purpose in DATA_PATH else self.uses.nodes

    def _begins_right(self, rule: PeerRule, way: Way) -> bool:
        """Return whether the way begins at the address that this host has for the port."""
        return rule == VRRP or way.destination in self._addresses_for(rule)

    def _is_certain(self, rule: PeerRule, way: Way) -> bool:
        return self._begins_right(rule, way) and (rule != MANAGEMENT or way.source in self.uses.managers)

    def _is_translated(self, way: Way) -> bool:
        return bool(self.uses.nodes) and way.destination not in (*self.uses.nodes, *self.uses.data_path)

    def _interface(self, way: Way) -> str:
        """Return "" if the interface can change: for an address on `lo` with dynamic routes, and behind NAT."""
        return "" if self._is_translated(way) or self.addresses.get(way.destination) != way.interface else way.interface

    def _needs_rule(self, rule: PeerRule, way: Way) -> bool:
        """Return false for a data path that passes anyway, if our rule would open it on all interfaces."""
        if self.names_interfaces or rule.purpose not in DATA_PATH or not filters_output(self.rulesets[way.family], way.family):
            return True
        return self._blocks(sent_packet(rule, way), lambda outcome: not outcome.accepted)

    def _awaits_interface(self, rule: PeerRule, way: Way) -> bool:
        """Return whether the host blocks a packet on each interface that it has now, but not on any other."""

        def blocks(interface: str | None) -> bool:
            return self._blocks(replace(sent_packet(rule, way), outgoing=interface), lambda outcome: outcome.denied)

        return not blocks(None) and all(map(blocks, {way.interface, *self.addresses.values()} - {"", "lo"}))

    def _blocks(self, packet: Packet, is_denied: Callable[[Outcome], bool]) -> bool:
        return any(map(is_denied, by_base_chain(self._of_others[packet.family], packet).values()))

    @cached_property
    def _of_others(self) -> dict[int, Ruleset]:
        return {family: ruleset.without(is_ours) for family, ruleset in self.rulesets.items()}
