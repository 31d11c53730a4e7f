# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan of the firewall changes, as the user asked for it: the same words for each backend and address family. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from .._base.core.plan import Plan
from .limits import is_enforced, kept_limits, named_ports, without
from .rules.model import INSIDE_IPSEC, Desired, parse_published
from .rules.plan import Observed, current_published, join_words

Line = tuple[str, str]
"""An action and its description."""
FIRST_RULES = ("create", "allow the ports of the swarm only between its hosts, now and at boot")


def summarize(desired: Desired, planned: Plan[Observed], opened: Sequence[str] = ()) -> list[Line]:
    """Return one line for each requested change. A repair, a removal and a switch of the backend have none, since their steps matter.

    `opened` are the ports that the inventory publishes.
    """
    before, after = planned.before, planned.after
    if not (desired.present and desired.persistent and planned.steps) or before.previous or _needs_repair(before):
        return []
    if not _peers(before):
        outgoing = [("create", text) for text in _outgoing(after)]
        return [FIRST_RULES, *outgoing, *_limits(desired, before, opened)]
    return [*_swarm_changes(before, after), *_limits(desired, before, opened)]


def _needs_repair(state: Observed) -> bool:
    for family, layer in state.runtime.items():
        if layer != replace(state.permanent[family], removed=()):
            return True
        entries = (*(layer.entries or ()), *(layer.published or ()), *(layer.output or ()), *(layer.outgoing or ()))
        if not all(entry.verb for entry in entries):
            return True
    return False


def _peers(state: Observed) -> list[str]:
    return [address for layer in state.runtime.values() for address in layer.peers or ()]


def _swarm_rules(state: Observed) -> list[str]:
    """Describe the rules for the swarm's own traffic. The rule for decrypted packets is a part of that for ESP."""
    layer = state.runtime[4]
    entries = layer.entries or ()
    allowed = sorted(entry.subject for entry in entries if entry.verb == "allow" and not entry.subject.endswith(INSIDE_IPSEC))
    texts = [f"allow {subject} between the hosts of the swarm" for subject in allowed]
    if any(entry.verb == "block" for entry in entries):
        texts.append("block the ports of the swarm for other hosts")
    if layer.output:
        texts.append("block programs on the host from sending into overlay networks")
    return texts + _outgoing(state)


def _outgoing(state: Observed) -> list[str]:
    """Describe the outgoing rules, with one line for the addresses that have the same ports on the same interface."""
    ports: dict[tuple[str, str], set[str]] = {}
    for layer in state.runtime.values():
        for opening in filter(None, (entry.opening for entry in layer.outgoing or ())):
            ports.setdefault((opening.address, opening.interface), set()).add(opening.subject)
    addresses: dict[tuple[str, str], list[str]] = {}
    for (address, interface), subjects in sorted(ports.items()):
        addresses.setdefault((join_words(sorted(subjects)), f" on {interface}" if interface else ""), []).append(address or "all peers")
    return [f"allow outgoing {subjects} to {join_words(peers)}{on}" for (subjects, on), peers in addresses.items()]


def _swarm_changes(before: Observed, after: Observed) -> Iterator[Line]:
    old_peers, new_peers = _peers(before), _peers(after)
    added = [address for address in new_peers if address not in old_peers]
    removed = [address for address in old_peers if address not in new_peers]
    if added:
        yield "create", f"add peer{'s' * (len(added) > 1)} {join_words(added)}"
    if removed:
        yield "remove", f"remove peer{'s' * (len(removed) > 1)} {join_words(removed)}"
    old, new = _swarm_rules(before), _swarm_rules(after)
    yield from (("create", text) for text in new if text not in old)
    yield from (("remove", f"no longer {text}") for text in old if text not in new)


def _limits(desired: Desired, before: Observed, opened: Sequence[str]) -> Iterator[Line]:
    current = parse_published(current_published(before))
    by_subject = {old.subject: old for old in current}
    for limit in desired.published:
        old = by_subject.get(limit.subject)
        if old and is_enforced(limit, [old]) and is_enforced(old, [limit]):
            continue
        action = "update" if old else "create"
        sources = limit.shown()["sources"]
        if sources:
            yield action, f"limit {limit.subject} to {join_words(sources, most=len(sources))}"
        else:
            yield action, f"block {limit.subject} for all clients"
    for limit in without(current, desired.published):
        effect = ", so that any client can reach it" if kept_limits([limit], named_ports(opened)) else ""
        yield "remove", f"remove the limit of {limit.subject}{effect}"
