# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows a packet from one base chain through all that it calls.

At a match that is unknown, the packet takes both ways. Ways with equal packets merge after each
rule, and a chain is followed once for each packet. So the time grows with the number of rules.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from .matches import all_hold
from .model import DENIED, TRANSLATED, Chain, Place, Rule, Ruleset
from .packet import Packet

MAX_DEPTH = 64
"""nftables allows 16 nested jumps, and iptables-legacy any number."""
MAX_VARIANTS = 16
"""Each unknown rule that sets a bit of a mark doubles the variants of a packet. Beyond this number, they merge into one."""


class Way(NamedTuple):
    """One way of a packet. `packet` has the marks and addresses that the rules have given it."""

    packet: Packet
    assumed: tuple[Place, ...] = ()
    """The rules with an unknown result that apply on this way. Exactly one way has none."""
    verdict: str = "ACCEPT"
    decided_by: Place | None = None
    left_at: Place | None = None
    """The last rule of the base chain that the packet has reached. None if it has passed them all."""
    marked_by: Place | None = None
    translated_by: Place | None = None

    @property
    def denied(self) -> bool:
        return self.verdict in DENIED


def walk_chain(ruleset: Ruleset, base: Chain, ways: Iterable[Way]) -> list[Way]:
    """Return how some ways can end in a base chain, in the order of the rules."""
    return _Walk(ruleset, base).ends(ways)


def merged(ways: Iterable[Way]) -> list[Way]:
    """Return one way for each packet: the one with the fewest assumptions."""
    found: dict[Packet, Way] = {}
    for way in ways:
        if len(way.assumed) < len(found.setdefault(way.packet, way).assumed):
            found[way.packet] = way
    return list(found.values())


class _Walk:
    def __init__(self, ruleset: Ruleset, base: Chain) -> None:
        self._ruleset = ruleset
        self._base = base
        self._ends: list[Way] = []
        self._calls: dict[Chain, dict[tuple[Packet, bool], tuple[Way, list[Way]]]] = {}
        self._returning: list[list[Way]] = []
        """For each call in progress, the ways that have left its chain early."""
        self._in_base: Place | None = None

    def ends(self, ways: Iterable[Way]) -> list[Way]:
        remaining = self._pass(self._base, _bounded(ways))
        self._in_base = None
        self._return(remaining)
        return self._ends

    def _pass(self, chain: Chain, ways: list[Way]) -> list[Way]:
        """Return the ways that pass the last rule of a chain."""
        sets = self._ruleset.sets
        for position, rule in enumerate(chain.rules, 1):
            if not ways:
                break
            # the usual case needs no new objects
            if len(ways) == 1 and all_hold(rule.matches, ways[0].packet, sets) is False:
                continue
            place = Place(chain, position, rule)
            if not self._returning:
                self._in_base = place
            ways = _bounded(after for way in ways for after in self._first_of([rule], place, way))
        return ways

    def _first_of(self, rules: Sequence[Rule], place: Place, way: Way) -> Iterator[Way]:
        """Apply the first rule that matches, and yield the ways that continue in this chain."""
        for rule in rules:
            applies = all_hold(rule.matches, way.packet, self._ruleset.sets)
            if applies:
                yield from self._apply(rule, place, way)
                return
            if applies is None:
                yield from self._apply(rule, place, _assuming(way, place))
        yield way

    def _apply(self, rule: Rule, place: Place, way: Way) -> Iterable[Way]:
        way = _changed(way, rule, place)
        if not rule.target:
            return self._first_of(rule.branches, place, way)
        called = self._ruleset.called(place.chain, rule) if len(self._returning) < MAX_DEPTH else None
        if called and rule.target == "JUMP":
            return self._call(called, way)
        if called:
            self._return(self._call(called, way))
        elif rule.target == "RETURN":
            self._return([way])
        elif rule.target == "ACCEPT" or rule.target in DENIED:
            self._end(way, rule.target, place)
        elif rule.target in TRANSLATED:
            self._end(way._replace(packet=rule.to.apply(rule.target, way.packet), translated_by=place), "ACCEPT", place)
        elif rule.target == "NFQUEUE":
            # a program decides, and usually accepts
            self._end(_assuming(way, place), "DROP", place)
            self._end(way, "ACCEPT", place)
        else:
            # an unknown target can do anything
            self._end(_assuming(way, place), "DROP", place)
            self._end(_assuming(way, place), "ACCEPT", place)
            return [way]
        return []

    def _call(self, chain: Chain, way: Way) -> list[Way]:
        """Return the ways that come back from a chain. Those that end in it are noted on the first call."""
        calls = self._calls.setdefault(chain, {})
        if len(calls) > MAX_VARIANTS:
            way = _blurred(way)
        key = (way.packet, bool(way.assumed))
        if key not in calls:
            self._returning.append([])
            remaining = self._pass(chain, [way])
            calls[key] = way, _bounded([*self._returning.pop(), *remaining])
        first, returned = calls[key]
        return [_continued(way, first, after) for after in returned]

    def _return(self, ways: list[Way]) -> None:
        if self._returning:
            self._returning[-1] += ways
            return
        for way in ways:
            self._end(way, self._base.policy, Place(self._base))

    def _end(self, way: Way, verdict: str, place: Place) -> None:
        self._ends.append(way._replace(verdict=verdict, decided_by=place, left_at=self._in_base))


def _bounded(ways: Iterable[Way]) -> list[Way]:
    found = merged(ways)
    return found if len(found) <= MAX_VARIANTS else merged(map(_blurred, found))


def _blurred(way: Way) -> Way:
    """Return a way on which all that rules can change is unknown. The way without assumptions stays exact."""
    if not way.assumed:
        return way
    packet = replace(way.packet, mark=None, connmark=None)
    if packet.original and way.translated_by:
        packet = replace(packet, destination="", port=None)
    if packet.masqueraded:
        packet = replace(packet, source="", source_port=None)
    return way._replace(packet=packet)


def _assuming(way: Way, place: Place) -> Way:
    return way if way.assumed[-1:] == (place,) else way._replace(assumed=(*way.assumed, place))


def _changed(way: Way, rule: Rule, place: Place) -> Way:
    for change in rule.changes:
        packet = change.apply(way.packet)
        way = way._replace(packet=packet, marked_by=way.marked_by if packet.mark == way.packet.mark else place)
    return way


def _continued(way: Way, first: Way, after: Way) -> Way:
    """Return a way after a chain that has turned the way `first`, with the same packet, into `after`."""
    assumed = way.assumed + after.assumed[len(first.assumed) :]
    marked_by = way.marked_by if after.marked_by is first.marked_by else after.marked_by
    return way._replace(packet=after.packet, assumed=assumed, marked_by=marked_by)
