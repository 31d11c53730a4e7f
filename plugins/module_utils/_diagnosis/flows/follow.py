# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows a connection through a host: rules, route and rules again, first for the request and then for its reply.

Each step begins with the packet that the one before has produced.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from ..._firewall.ruleset.chain_walk import Way
from ..._firewall.ruleset.changes import NoTrack
from ..._firewall.ruleset.docker_rules import is_default_denial, port_chains
from ..._firewall.ruleset.matches import all_hold
from ..._firewall.ruleset.model import DENIED as DENYING
from ..._firewall.ruleset.model import DESTINATION_NAT, NFT, Chain, Place, Ruleset
from ..._firewall.ruleset.packet import Packet
from ..._firewall.ruleset.walk import translate, walk
from .lists import Entry, entry_of
from .model import DENIED, DETOUR, EGRESS, LIMITED, LOST, MISDIRECTED, NOT_FORWARDED, REVERSE_PATH, UNROUTABLE, UNTRANSLATED, Flow
from .owners import is_ours
from .routes import MAIN, Choice, Routing

LEAVING = ("ACCEPT", "RETURN", "GOTO")


class Stop(NamedTuple):
    """Where a packet ends: at the `place` of a rule in a `hook`, or at the `choice` of a route."""

    kind: str
    packet: Packet
    effect: str
    place: Place | None = None
    hook: str = ""
    left_at: Place | None = None
    is_selective: bool = False
    choice: Choice = Choice()
    expected: str = ""
    """The interface through which the packet must leave."""
    entry: Entry = Entry()


class _Ended(Exception):
    """The packet cannot be followed further."""


class Journey:
    """One flow. After a wrong route it continues on the right one, and at a rule it ends.

    `rulesets` has the rules for the request and those for the reply, since a fix can open only one direction.
    """

    def __init__(self, flow: Flow, rulesets: Sequence[Ruleset], routing: Routing) -> None:
        self._flow = flow
        self._rulesets = rulesets
        self._routing = routing
        self.steps: list[tuple[str, str]] = []
        self.stops: list[Stop] = []

    def follow(self) -> None:
        flow = self._flow
        packet = Packet(flow.protocol, flow.port, flow.source, flow.destination, flow.incoming, mark=0, connmark=0)
        packet = replace(packet, from_host=not flow.incoming, to_host=flow.destination in self._routing.addresses)
        try:
            self._reply(self._request(packet))
        except _Ended:
            return

    def _request(self, first: Packet) -> Packet:
        """Return the packet that the server gets."""
        if first.from_host:
            return self._send(first)
        way = self._pass(first, "PREROUTING")
        expected = ""
        if self._flow.is_ipv6 and not way.translated_by:
            self._step("firewall", f"port {self._flow.named_port} is for docker-proxy, which continues with IPv4")
        elif self._flow.is_inbound:
            self._check_receiver(first, way)
            self._step("firewall", f"port {self._flow.named_port} is forwarded to {_target(way.packet)}")
            expected = self._routing.bridge_of(way.packet.destination)[0]
            if not expected:
                # a bridge without its address has a finding of its own
                raise _Ended
        elif way.translated_by:
            # a transparent proxy or a published port continues the connection
            if self._flow.kind == EGRESS or way.translated_by.chain in port_chains(self._rulesets[0]):
                raise _Ended
            raise self._misdirected(way, is_selective=True)
        if way.packet.to_host:
            return self._pass(way.packet, "INPUT").packet
        forwarded = self._pass(self._route(way.packet, expected), "FORWARD").packet
        way = self._pass(forwarded, "POSTROUTING")
        if not self._flow.is_inbound:
            self._check_source(first, way)
        return way.packet

    def _reply(self, request: Packet) -> None:
        flow = self._flow
        packet = replace(request.reply(), destination=flow.source, to_host=not flow.incoming, mark=0)
        if packet.from_host:
            self._send(packet, flow.incoming)
            return
        arrived = self._receive(packet, request)
        if arrived.to_host:
            self._pass(arrived, "INPUT")
            return
        if not arrived.is_tracked and (request.original or request.masqueraded):
            raise self._untranslated(packet, arrived, "PREROUTING")
        forwarded = self._pass(self._route(arrived, flow.incoming), "FORWARD").packet
        self._pass(forwarded, "POSTROUTING")

    def _send(self, packet: Packet, expected: str = "") -> Packet:
        sent = self._pass(self._route(packet, expected), "OUTPUT").packet
        if sent.original:
            raise _Ended
        if sent.mark != packet.mark:
            sent = self._route(sent, expected)
        return self._pass(sent, "POSTROUTING").packet

    def _receive(self, reply: Packet, request: Packet) -> Packet:
        """Pass PREROUTING. Until conntrack reverts the SNAT, the reply is for the address of the host."""
        if not request.masqueraded:
            return self._pass(reply, "PREROUTING").packet
        rules = self._rulesets[1]
        early = rules.without(lambda chain: bool(chain.hook) and chain.priority > DESTINATION_NAT)
        late = rules.without(lambda chain: bool(chain.hook) and chain.priority <= DESTINATION_NAT)
        packet = self._pass(replace(reply, destination=request.source, to_host=True), "PREROUTING", early).packet
        return self._pass(replace(packet, destination=reply.destination, to_host=reply.to_host), "PREROUTING", late).packet

    def _pass(self, packet: Packet, hook: str, rules: Ruleset | None = None) -> Way:
        """Return the most favorable way through a hook. So only what is certain becomes an obstacle."""
        rules = rules or self._rulesets[packet.is_reply]
        outcome = walk(rules, packet, [hook], self._routing.addresses)
        place = outcome.denied_by
        if not place:
            passing = (way for way in outcome.ways if not way.denied)
            return min(passing, key=lambda way: (not self._reaches_receiver(way.packet), len(way.assumed)))
        way = outcome.ways[-1]
        if is_ours(place):
            raise self._end(Stop(LIMITED, packet, "the role firewall closes the port for this client", place))
        if is_default_denial(rules, place):
            raise self._end(Stop(LOST, packet, f"no rule of Docker accepts {_noun(packet)}", place, hook))
        effect = f"a rule drops {_noun(packet)}" if place.rule else f"no rule accepts {_noun(packet)}"
        entry = entry_of(place.rule, way.packet, rules.sets, self._routing)
        is_selective = self._is_selective(rules, packet, hook, place, entry)
        denied = way.packet if is_selective else self._widened(rules, way.packet, hook, place)
        raise self._end(Stop(DENIED, denied, effect, place, hook, way.left_at, is_selective, entry=entry))

    def _widened(self, rules: Ruleset, packet: Packet, hook: str, place: Place) -> Packet:
        """Return a packet of a container without the server and the port, as far as the denial holds for all of them."""
        if self._flow.is_inbound or packet.is_reply or packet.to_host or packet.from_host or _denies_servers_later(place):
            return packet
        classes = (replace(packet, destination="", port=None), replace(packet, destination=""))
        return next((wide for wide in classes if walk(rules, wide, [hook]).denied_by == place), packet)

    def _is_selective(self, rules: Ruleset, packet: Packet, hook: str, place: Place, entry: Entry) -> bool:
        """Return whether a denial is meant for some clients or servers."""
        rule = place.rule
        if packet.is_reply:
            return False
        if self._flow.is_inbound:
            passing = [way for way in walk(rules, replace(packet, source=""), [hook]).ways if not way.denied]
            # a chain that forwards a VPN, and drops the rest by its policy, is no allow list of this port
            conditions = [other.rule for way in passing for other in way.assumed if other.rule]
            return bool(passing) if rule else any(other.on("port", "original_port", "nat") for other in conditions)
        matches = rule.on("destination", "port", "source", "incoming", "outgoing") if rule else []
        named = {match.field for match in matches if not match.negated}
        if self._flow.kind == EGRESS:
            # a list that covers the containers by accident is meant for others
            is_accident = entry.covered and (entry.ipset or not _denies_servers_later(place))
            is_for_containers = "incoming" in named or ("source" in named and not is_accident)
            return is_for_containers or not walk(rules, replace(packet, destination="", port=None), [hook]).denied
        # a rule with only a port is usually meant for the other direction
        return "destination" in named or named > {"port"}

    def _reaches_receiver(self, packet: Packet) -> bool:
        flow = self._flow
        if not flow.is_inbound or not packet.original or flow.target_port not in (0, packet.port):
            return False
        if flow.receivers:
            return packet.destination in flow.receivers
        if flow.is_ipv6:
            return bool(self._routing.bridge_of(packet.destination)[0])
        # a receiver that is not known can have any address but those of the host
        return not packet.to_host

    def _check_receiver(self, first: Packet, way: Way) -> None:
        if self._reaches_receiver(way.packet):
            return
        of_any_client = walk(self._rulesets[0], replace(first, source=""), ["PREROUTING"]).ways
        is_selective = any(self._reaches_receiver(other.packet) for other in of_any_client)
        if way.translated_by:
            raise self._misdirected(way, is_selective)
        raise self._untranslated(first, way.packet, "PREROUTING", is_selective)

    def _check_source(self, first: Packet, way: Way) -> None:
        """Check that the server can answer the address with which a packet of a container leaves."""
        packet, place = way.packet, way.translated_by
        if not place:
            raise self._untranslated(first, packet, "POSTROUTING")
        interface = self._routing.addresses.get(packet.source)
        if packet.source and not interface:
            effect = f"a rule gives the packets the source {packet.source}, which this host does not have"
            raise self._end(Stop(MISDIRECTED, packet, effect, place, "POSTROUTING"))
        # the network can route the address of another interface, so only a failure counts
        if interface and interface != packet.outgoing and self._flow.kind != EGRESS:
            effect = f"a rule gives the packets on {packet.outgoing} the address of {interface}"
            raise self._end(Stop(MISDIRECTED, packet, effect, place, "POSTROUTING", is_selective=interface == "lo"))
        self._step("firewall", f"the source becomes {packet.source or f'the address of {packet.outgoing}'}")

    def _misdirected(self, way: Way, is_selective: bool) -> _Ended:
        effect = f"a rule sends the packets to {_target(way.packet)}"
        if self._flow.receivers:
            port = f":{self._flow.target_port}" if self._flow.target_port else ""
            effect += f", and not to {self._flow.receivers[0]}{port}"
        packet = replace(before_dnat(way.packet), to_host=self._flow.destination in self._routing.addresses)
        return self._end(Stop(MISDIRECTED, packet, effect, way.translated_by, "PREROUTING", is_selective=is_selective))

    def _untranslated(self, arrived: Packet, packet: Packet, hook: str, is_selective: bool = False) -> _Ended:
        rules = self._rulesets[packet.is_reply]
        place = exemption(rules, packet, hook) if packet.is_tracked else next(_untracking(rules, arrived), None)
        if place:
            effect = f"a rule keeps {_noun(packet)} from the NAT of Docker"
            hook = hook if packet.is_tracked else "PREROUTING"
            return self._end(Stop(UNTRANSLATED, packet, effect, place, hook, is_selective=is_selective))
        action = f"forwards port {self._flow.named_port}" if self._flow.is_inbound else "translates the addresses of containers"
        return self._end(Stop(LOST, packet, f"no rule {action}"))

    def _route(self, packet: Packet, expected: str) -> Packet:
        """Return the packet with its outgoing interface."""
        if packet.mark is None:
            # the route can depend on a mark that is not known
            raise _Ended
        chosen = self._routing.ask(packet)
        choice = self._routing.explain(packet, chosen)
        route = choice.route
        if not route or route.rejects:
            self.stops.append(Stop(UNROUTABLE, packet, f"the routes reject {_noun(packet)}", choice=choice, expected=expected))
        elif self._is_detour(choice, expected):
            effect = f"{_noun(packet)} leave through {route.interface}" + (f", and not through {expected}" if expected else "")
            self.stops.append(Stop(DETOUR, packet, effect, choice=choice, expected=expected))
        else:
            if not chosen:
                self.stops += self._refusals(packet)
            self._step("reply" if packet.is_reply else "route", f"to {packet.destination} by {choice}")
            expected = expected or route.interface
        if not expected:
            raise _Ended
        return replace(packet, outgoing=expected)

    def _is_detour(self, choice: Choice, expected: str) -> bool:
        route = choice.route
        if not route or route.kind or len(route.gateways) > 1:
            return False
        if not expected:
            return self._routing.is_dead_end(route.interface)
        # two cards in one subnet reach the same neighbors
        twins = (other for other in self._routing.routes if (other.interface, other.table) == (expected, MAIN))
        if route.interface == expected or self._routing.is_tunnel(route.interface) or self._routing.is_dead_end(route.interface):
            return route.interface != expected
        return expected in self._routing.networks or all((twin.subnet, twin.gateways) != (route.subnet, route.gateways) for twin in twins)

    def _refusals(self, packet: Packet) -> Iterator[Stop]:
        """Yield why the kernel drops a packet for which it has a route."""
        if not packet.incoming:
            return
        if not self._routing.setting(packet.incoming, "forwarding"):
            yield Stop(NOT_FORWARDED, packet, f"the kernel does not forward {_noun(packet)}")
        elif self._routing.rp_filter(packet.incoming):
            yield Stop(REVERSE_PATH, packet, f"the kernel drops {_noun(packet)}, because it would answer through another interface")

    def _step(self, lookup: str, found: str) -> None:
        if not self.stops:
            self.steps.append((lookup, found))

    def _end(self, stop: Stop) -> _Ended:
        self.stops.append(stop)
        return _Ended()


def before_dnat(packet: Packet) -> Packet:
    """Return a packet with the address and the port to which its client has sent it."""
    address, port = packet.original or (packet.destination, packet.port)
    return replace(packet, destination=address, port=port, original=None)


def _denies_servers_later(place: Place) -> bool:
    """Return whether an exception for all servers would also lead past a later rule that forbids some."""
    later = place.chain.rules[place.position :] if place.rule else ()
    return any(rule.calls or (rule.target in DENYING and rule.on("destination", "port")) for rule in later)


def _noun(packet: Packet) -> str:
    return "the replies" if packet.is_reply else "the packets"


def _target(packet: Packet) -> str:
    return f"{packet.destination}:{packet.port}" if packet.destination else f"port {packet.port} of this host"


def _untracking(ruleset: Ruleset, packet: Packet) -> Iterator[Place]:
    """Yield the rules that exempt a packet from connection tracking, which NAT needs."""
    for base in ruleset.at("PREROUTING", packet.family):
        for chain in ruleset.reachable(base):
            for position, rule in enumerate(chain.rules, 1):
                if any(isinstance(change, NoTrack) for change in rule.changes) and all_hold(rule.matches, packet, ruleset.sets):
                    yield Place(chain, position, rule)


def exemption(ruleset: Ruleset, packet: Packet, hook: str) -> Place | None:
    """Return the rule that lets a packet leave the table nat of iptables before the rule that would translate it."""
    bases = [base for base in ruleset.at(hook, packet.family) if base.nat and base.program != NFT]
    chains = [chain for base in bases for chain in ruleset.reachable(base)]
    exits = [
        Place(chain, position, rule)
        for chain in chains
        for position, rule in enumerate(chain.rules, 1)
        if rule.target in LEAVING and all_hold(rule.matches, packet, ruleset.sets)
    ]
    if not exits:
        return None
    # try each rule alone, then all together
    for removed in (*([place] for place in exits), exits):
        others = replace(ruleset, chains=tuple(_without(chain, set(removed)) for chain in chains))
        if translate(others, packet, hook).plain.translated_by:
            return removed[0]
    return None


def _without(chain: Chain, removed: Collection[Place]) -> Chain:
    rules = [rule for position, rule in enumerate(chain.rules, 1) if Place(chain, position, rule) not in removed]
    return replace(chain, parse=rules.copy)
