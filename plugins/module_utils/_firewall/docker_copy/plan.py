# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the way from the rules in the kernel to those that Docker has written and still wants. Pure.

The copy only supplies the text and the place of a rule. Whether the rule belongs in the kernel is up to the facts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import accumulate
from typing import NamedTuple

from ..ruleset.docker_rules import FORWARD_CHAIN, INGRESS_CHAIN, OWN_CHAINS, PORT_CHAINS, PREFIX
from ..ruleset.model import NFT
from .facts import Facts, Judge, Verdict
from .listing import SHARED, USER, ChainChange, Listing
from .subjects import Subject, bridge_of_chain, subject_of

Line = tuple[str, str]
"""A chain, and the text of a rule."""
GROW_AT_TOP = tuple(f"filter {name}" for name in OWN_CHAINS if name != FORWARD_CHAIN)
"""Docker puts a new rule first in these chains, before the one that drops or returns."""


class Copy(NamedTuple):
    """The rules that the guard has seen with one dockerd, between those of other programs, which mark their places.

    `chains` are those that this dockerd had at first. `networks` has the ID of the network of each bridge, "" if it is gone.
    The `foreign` lines look like Docker's, but have stood in the kernel without Docker wanting them. The guard leaves them alone.
    """

    process: str = ""
    program: str = ""
    chains: Sequence[str] = ()
    rules: Mapping[str, Sequence[str]] = {}
    declarations: Mapping[str, str] = {}
    networks: Mapping[str, str] = {}
    foreign: Sequence[Sequence[str]] = ()


class History(NamedTuple):
    """What earlier checks know.

    `published` are rules that Docker wrote for a port. The guard has `removed` the others lately.
    `is_after_flush`: another tool has just replaced rules.
    """

    published: Collection[Line] = ()
    removed: Collection[Line] = ()
    is_after_flush: bool = False


class Difference(NamedTuple):
    """The rules that are `lost`, `stale` or `doubled`, the `new_chains` that must be created, and the `copy` without what has ended.

    `present` are the wanted rules in the kernel. Whether Docker wants one of the `awaited` is not known yet.
    """

    copy: Copy
    lost: Mapping[Line, Subject]
    stale: Mapping[Line, Subject]
    doubled: Collection[Line]
    new_chains: Collection[str]
    present: Mapping[Line, Subject]
    awaited: Collection[Line]

    @property
    def is_flush(self) -> bool:
        """Whether something is lost that Docker does not delete with a container or a port."""
        return bool(self.new_chains) or not all(subject.is_of_endpoint for subject in self.lost.values())

    @property
    def of_bound_ports(self) -> set[Line]:
        """The differences that Docker's own work cannot cause: it closes the socket of such a port before it deletes the rules."""
        differing = {**self.lost, **self.stale}
        return {line for line, subject in differing.items() if subject.private and not line[0].endswith(INGRESS_CHAIN)}


def has_rules(listing: Listing) -> bool:
    """Return whether packets reach the chains of Docker."""
    if listing.program == NFT:
        return any(" hook forward " in declaration for declaration in listing.declarations.values())
    called = {line.rpartition("-j ")[2] for line in listing.rules["filter FORWARD"]}
    return f"filter {PREFIX}" in listing.rules and not called.isdisjoint(set(OWN_CHAINS) - {INGRESS_CHAIN})


def published_ports(copy: Copy) -> set[str]:
    """Return the ports that Docker publishes with iptables, such as "8080/tcp"."""
    ports: set[str] = set()
    for chain in (f"nat {name}" for name in PORT_CHAINS):
        subjects = (subject_of(chain, line) for line in copy.rules.get(chain, ()))
        ports.update(subject.name for subject in subjects if subject and subject.public)
    return ports


def noted(copy: Copy, process: str, listing: Listing, is_first: bool = False) -> Copy:
    """Return the copy with the rules of a listing. It loses none, unless another dockerd runs.

    What stands in the `first` listing of a guard is foreign until the facts show that Docker wants it.
    """
    if copy.process != process:
        if not has_rules(listing):
            return Copy()
        standing = [(chain, line) for chain, lines in listing.rules.items() for line in lines] if is_first else []
        copy = Copy(process, listing.program, tuple(listing.rules), networks=dict.fromkeys(copy.networks, ""), foreign=standing)
    if listing.program != copy.program:
        return copy
    rules = {**copy.rules, **{chain: _merged(chain, copy.rules.get(chain, ()), lines) for chain, lines in listing.rules.items()}}
    return copy._replace(rules=rules, declarations={**copy.declarations, **listing.declarations})


def _merged(chain: str, remembered: Sequence[str], current: Sequence[str]) -> list[str]:
    """Return the current lines, each once, with the missing ones between their former neighbors."""
    lines = list(dict.fromkeys(current))
    places = {line: place for place, line in enumerate(lines)}
    earliest = accumulate((places.get(line, -1) + 1 for line in remembered), max)
    latest = reversed(list(accumulate((places.get(line, len(lines)) for line in reversed(remembered)), min)))
    missing: dict[int, list[str]] = {}
    for line, first, last in zip(remembered, earliest, latest):
        if line not in places:
            missing.setdefault(last if chain in GROW_AT_TOP else min(first, last), []).append(line)
    return [line for place in range(len(lines) + 1) for line in (*missing.get(place, ()), *lines[place : place + 1])]


def compare(copy: Copy, listing: Listing, facts: Facts, history: History) -> Difference:
    """Return how the kernel differs from what Docker wants. The copy has the rules of the listing."""
    counts = Counter((chain, line) for chain, lines in listing.rules.items() for line in lines)
    subjects = {(chain, line): _subject(copy, chain, line) for chain, lines in copy.rules.items() for line in lines}
    receivers = {subject.address for line, subject in subjects.items() if subject and subject.public and line in counts}
    judge = Judge(facts, copy.networks, receivers)
    # a new network can have the name of a bridge, and other options
    replaced = {name for name, bridge in facts.bridges.items() if copy.networks.get(name, "") not in ("", bridge.network_id)}
    found: dict[tuple[Verdict, bool], dict[Line, Subject]] = {(verdict, is_there): {} for verdict in Verdict for is_there in (True, False)}
    foreign = {(line[0], line[1]) for line in copy.foreign}
    for line, subject in subjects.items():
        is_there = line in counts
        verdict = judge(subject)
        if line in foreign and verdict in (Verdict.STALE, Verdict.UNLISTED):
            verdict = Verdict.FOREIGN
        if line[0].partition(" ")[0] in listing.unread:
            verdict, is_there = Verdict.UNKNOWN, False
        elif subject and (_is_of_another_engine(copy, facts, line) or (subject.bridge in replaced and not is_there)):
            verdict = Verdict.STALE
        found[verdict, is_there][line] = subject or Subject()
    lost, present = found[Verdict.WANTED, False], found[Verdict.WANTED, True]
    is_after_flush = history.is_after_flush or bool(lost)
    unlisted = {line: subject for line, subject in found[Verdict.UNLISTED, True].items() if is_after_flush or line in history.published}
    # At other times, a rule can be there twice on purpose: Engine 26 writes that of the routing mesh once for each target port.
    doubled = {line for line in present if counts[line] > 1 and is_after_flush}
    awaited = {*found[Verdict.UNKNOWN, False], *(line for line in history.removed if line not in counts and line not in lost)}
    kept = {*counts, *lost, *awaited}
    # a tool that flushes can load such a rule again
    foreign = {line for line in foreign if line in kept or is_after_flush}
    foreign.update(found[Verdict.FOREIGN, True], found[Verdict.UNLISTED, True])
    foreign = {line for line in foreign.difference(present, lost, unlisted, history.published) if subject_of(*line)}
    rules = {chain: [line for line in lines if (chain, line) in kept] for chain, lines in copy.rules.items()}
    new_chains = {chain for chain in rules if _is_lost(copy, listing, facts, chain, judge)}
    rules = {
        chain: lines for chain, lines in rules.items() if lines or chain in listing.rules or chain in new_chains or _is_own(copy, chain)
    }
    networks = {name: network for name, network in copy.networks.items() if name in facts.interfaces or found[Verdict.STALE, True]}
    networks.update({name: bridge.network_id for name, bridge in facts.bridges.items()})
    stale = {**found[Verdict.STALE, True], **unlisted}
    copy = copy._replace(rules=rules, networks=networks, foreign=sorted(foreign))
    return Difference(copy, lost, stale, doubled, new_chains, present, awaited)


def _subject(copy: Copy, chain: str, line: str) -> Subject | None:
    subject = subject_of(chain, line)
    # from Engine 28 on, FORWARD has only the jumps of Docker
    is_elsewhere = subject and subject.bridge and chain == "filter FORWARD" and f"filter {FORWARD_CHAIN}" in copy.chains
    return None if is_elsewhere else subject


def _is_own(copy: Copy, chain: str) -> bool:
    return chain in copy.chains and not bridge_of_chain(chain)


def _has_chain(copy: Copy, facts: Facts, chain: str) -> bool:
    """Return whether this dockerd uses a chain of iptables. It creates only that of the routing mesh after its start."""
    return facts.has_ingress_chain if chain.endswith(INGRESS_CHAIN) else chain in (*copy.chains, *SHARED, USER)


def _is_of_another_engine(copy: Copy, facts: Facts, line: Line) -> bool:
    """Return whether a rule is in a chain that this dockerd does not use, or leads there. A tool has saved it before an upgrade."""
    chain, text = line
    called = text.rpartition("-j ")[2]
    chains = (chain, f"{chain.partition(' ')[0]} {called}") if called in OWN_CHAINS else (chain,)
    return copy.program != NFT and not all(_has_chain(copy, facts, each) for each in chains)


def _is_lost(copy: Copy, listing: Listing, facts: Facts, chain: str, judge: Judge) -> bool:
    if chain in listing.rules or chain.partition(" ")[0] in listing.unread:
        return False
    if copy.program == NFT:
        return judge(Subject(bridge_of_chain(chain))) is Verdict.WANTED
    return _has_chain(copy, facts, chain)


def changes_for(difference: Difference, listing: Listing, chosen: Collection[Line]) -> Iterator[ChainChange]:
    """Yield the changes that create the lost chains, and mend the chosen rules."""
    for chain, lines in difference.copy.rules.items():
        current = listing.rules.get(chain, ())
        mended = {line for line in lines if (chain, line) in chosen}
        added = {line for line in mended if (chain, line) not in difference.stale}
        removed = mended.intersection(current)
        if mended or chain in difference.new_chains:
            kept = [line for line in current if line not in removed]
            yield ChainChange(chain, _with_added(lines, kept, added), added, removed, chain in difference.new_chains)


def _with_added(order: Sequence[str], kept: Sequence[str], added: Collection[str]) -> list[str]:
    """Return the lines that stay, with the added ones at their places. `order` has each line once, and `kept` can repeat one."""
    before: dict[str, list[str]] = {}
    waiting: list[str] = []
    staying = set(kept)
    for line in order:
        if line in added:
            waiting.append(line)
        elif line in staying:
            before[line], waiting = waiting, []
    return [*(each for line in kept for each in (*before.pop(line, ()), line)), *waiting]
