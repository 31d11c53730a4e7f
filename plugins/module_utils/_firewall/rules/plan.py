# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the module `firewall`: from the current rules to the requested ones."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Protocol

from ..._base.core.commands import Commands
from ..._base.core.context import Context
from ..._base.core.plan import Plan, Problem, Step
from ..._cluster.membership.ports import GOSSIP_PORT, MANAGEMENT_PORT
from ..encryption.encryption_order import Correction
from ..ruleset.nftables_parse import Ruleset
from .guard import Guard
from .model import ANY_SOURCE, ESP, FAMILIES, VRRP, Desired, Entry, Layer, in_order, is_address, range_text


@dataclass(frozen=True)
class Observed:
    """The rules of this module in one backend, by address family. The families are those that the host has.

    `runtime` is in force, `permanent` loads at boot. `missing` are packages that the backend needs, `problems` reasons why this host cannot
    be changed. Only the backend that created `reading` uses it. `previous` are other backends that still have rules of earlier runs.
    `corrections` are for the rules of Docker that have no effect in their position. `in_use` has the options that Docker's networks need.
    """

    backend: str
    runtime: Mapping[int, Layer] = field(default_factory=dict)
    permanent: Mapping[int, Layer] = field(default_factory=dict)
    missing: tuple[str, ...] = ()
    problems: tuple[Problem, ...] = ()
    reading: Any = field(default=None, compare=False)
    previous: Mapping[str, Observed] = field(default_factory=dict)
    guard: Guard = field(default_factory=Guard, compare=False)
    corrections: tuple[Correction, ...] = field(default=(), compare=False)
    in_use: Mapping[str, Any] = field(default_factory=dict, compare=False)
    remaining: Any = field(default=None, compare=False)
    """For `state: absent`, the `Remaining` firewall of a node."""
    blocked: Any = field(default=None, compare=False)
    """For `state: present`, what the other rules of the host have `Blocked`."""
    all_iptables: Mapping[int, str] = field(default_factory=dict, compare=False)
    all_nftables: Ruleset = field(default_factory=dict, compare=False)
    """All rules of the host, as far as the backend has read them."""


@dataclass(frozen=True)
class Requires:
    """A step that the user or the role must do: install a package."""

    package: str

    def __str__(self) -> str:
        return f"needs the package {self.package}"


def _sides(found: Observed) -> list[Mapping[int, Layer]]:
    """Return the rules in force and those at boot, first of this backend and then of the previous ones."""
    backends = (found, *found.previous.values())
    return [side for backend in backends for side in (backend.runtime, backend.permanent)]


def _allowed(layers: Iterable[Layer]) -> list[str]:
    return [entry.subject for layer in layers for entry in layer.entries or () if entry.verb == "allow"]


def _data_path_port(allowed: Sequence[str]) -> int | None:
    """Return the UDP port that is open for the peers besides that of the gossip."""
    for subject in allowed:
        port, _slash, protocol = subject.partition("/")
        if protocol == "udp" and port.isdigit() and int(port) != GOSSIP_PORT:
            return int(port)
    return None


def current_options(layers: Collection[Layer]) -> dict[str, Any]:
    """Return the options that these rules show. A run keeps them unless it sets them."""
    allowed = _allowed(layers)
    openings = tuple(entry.opening for layer in layers for entry in layer.outgoing or () if entry.opening)
    return {
        "data_path_port": _data_path_port(allowed),
        "encrypted": ESP in allowed,
        "vrrp": VRRP.subject in allowed,
        "block_local_vxlan": any(layer.output for layer in layers),
        "opens_output": any(layer.outgoing for layer in layers),
        # the rules of 1.9.0 name no address
        "openings": openings if all(opening.address for opening in openings) else None,
    }


def last_options(found: Observed) -> dict[str, Any]:
    """Return the options of the last run, from its rules. Empty if the backend has none."""
    stored = [layer for layer in found.permanent.values() if not layer.empty]
    layers = stored or list(found.runtime.values())
    peers = [address for layer in layers for address in layer.peers or () if is_address(address)]
    if not peers:
        return {}
    options = current_options(layers)
    role = "worker" if options["data_path_port"] else "edge"
    if f"{MANAGEMENT_PORT}/tcp" in _allowed(layers):
        role = "manager"
    blocks = any(entry.verb == "block" for layer in layers for entry in layer.entries or ())
    return {**options, "role": role, "peers": peers, "block_others": blocks, "persistent": bool(stored)}


def with_current(options: Mapping[str, Any], found: Observed) -> dict[str, Any]:
    """Return the options, completed with what Docker uses and with the current rules.

    With `exclusive` false, the current peers stay, and ESP. The gossip alone then does not bring back a peer that a run has removed.
    """
    layers = [layer for side in _sides(found) for layer in side.values()]
    kept = {**current_options(layers), "published": current_published(found), **found.in_use}
    complete = dict(options)
    complete.update({name: value for name, value in kept.items() if options.get(name) is None})
    if options["exclusive"]:
        return complete
    removed = {address for layer in layers for address in layer.removed}
    current = [address for layer in layers for address in layer.peers or () if is_address(address) and address not in removed]
    returning = removed.intersection(Context.of(options).site.get("doubtful_peers", ()))
    complete["peers"] = [*(address for address in options["peers"] or () if address not in returning), *current]
    complete["encrypted"] = options["encrypted"] or kept["encrypted"]
    return complete


def with_removed_peers(layers: Mapping[int, Layer], found: Observed) -> dict[int, Layer]:
    """Return the layers to store for the boot. Each remembers the addresses that were peers, and are none now."""
    stored = {}
    for family, layer in layers.items():
        before = found.permanent[family]
        former = {*before.removed, *(before.peers or ()), *(found.runtime[family].peers or ())}
        removed = [address for address in former.difference(layer.peers or ()) if is_address(address)]
        stored[family] = replace(layer, removed=in_order(removed))
    return stored


def current_published(found: Observed) -> list[dict[str, Any]]:
    """Return the published ports that have rules now, as the option `published`.

    For each address family, the rules in force count. If there are none, those that load at boot count, then those of a previous backend.
    """
    sides = _sides(found)
    sources: dict[tuple[range, str], list[str]] = {}
    for family in FAMILIES:
        published = (side[family].published or () for side in sides if family in side)
        with_ports = (entries for entries in published if any(entry.port for entry in entries))
        for entry in next(with_ports, ()):
            if entry.port:
                sources.setdefault(entry.port, []).extend(source or ANY_SOURCE[family] for source in entry.sources)
    return [
        {"port": port[0] if len(port) == 1 else range_text(port), "protocol": protocol, "sources": allowed}
        for (port, protocol), allowed in sources.items()
    ]


class Backend(Protocol):
    """The rules in the syntax of one firewall. All functions are pure."""

    def problems(self, desired: Desired, found: Observed) -> tuple[Problem, ...]:
        """Return why this backend cannot apply the desired rules."""

    def requested(self, desired: Desired, found: Observed) -> Observed:
        """Return the state after the desired rules are applied."""

    def steps(self, desired: Desired, found: Observed, requested: Observed) -> Sequence[Step]:
        """Plan the steps from one state to the other. The host is never without rules in between."""


def plan(desired: Desired, found: Observed, backend: Backend) -> Plan[Observed]:
    """Return the plan for one backend."""
    problems = found.problems or (*_missing_family(desired, found), *backend.problems(desired, found))
    if problems:
        return Plan(before=found, after=found, problems=problems)
    requested = backend.requested(desired, found)
    if found.missing and not desired.present:
        return Plan(before=found, after=found)
    required = tuple(Step("require", package, f"install package {package}", Requires(package)) for package in requested.missing)
    steps = tuple(backend.steps(desired, found, requested))
    return Plan(before=found, after=replace(requested, missing=()), steps=required + steps)


ABSENT = Desired(present=False, peers={4: (), 6: ()})
DIRECT_RULES = "direct rules"
"""The action of a step that changes direct rules of firewalld."""


def replace_previous(removals: Sequence[Plan[Observed]], planned: Plan[Observed]) -> Plan[Observed]:
    """Return the plan of a backend, with the removal of the rules in previous backends right before its last step.

    With firewalld, the last step is its start or reload. The rules of iptables must be gone by then, since the sets have the same names.
    Direct rules come before the removal of the limits that they replace.
    """
    removal_problems = [problem for removal in removals for problem in removal.problems]
    problems = (*planned.problems, *removal_problems)
    if problems or not removals:
        return replace(planned, problems=problems)
    removal_steps = []
    for removal in removals:
        removal_steps += [replace(step, description=f"{removal.before.backend}: {step.description}") for step in removal.steps]
    last = max(len(planned.steps) - 1, 0)
    if planned.steps and planned.steps[-1].action == DIRECT_RULES:
        last += 1
    steps = (*planned.steps[:last], *removal_steps, *planned.steps[last:])
    return replace(planned, after=replace(planned.after, previous={}), steps=steps)


def with_move(planned: Plan[Observed], previous: Sequence[str], reason: str) -> Plan[Observed]:
    """Return the plan with a step that says why the rules leave the `previous` backends. It comes after the packages."""
    if planned.problems or not previous:
        return planned
    description = f"move the rules from {join_words(previous)} to {planned.before.backend}, because {reason}"
    packages = [step for step in planned.steps if isinstance(step.call, Requires)]
    rules = [step for step in planned.steps if step not in packages]
    return replace(planned, steps=(*packages, Step("update", "backend", description, Commands(())), *rules))


def _missing_family(desired: Desired, found: Observed) -> tuple[Problem, ...]:
    if 6 in found.runtime or not desired.peers.get(6):
        return ()
    reason = f"{desired.peers[6][0]} is an IPv6 address, and IPv6 is disabled in the kernel of this host"
    return (Problem("peers", reason, "enable IPv6, or use IPv4 addresses"),)


SWARM_TEXTS = {"allow": "allow {} from {}", "block": "block {} for other hosts", "loopback": "allow {} from this host"}
"""The description of a rule for each verb, with its subject and the peers."""
PUBLISHED_TEXTS = {"allow": "allow {}", "block": "block {} for other clients"}
"""The same for a published port. Its subject includes the clients."""
OUTPUT_TEXTS = {"block": "block programs on this host from sending to {}"}
"""The same for packets that this host sends."""
OUTGOING_TEXTS = {"allow": "allow outgoing {}"}
"""The same for the ports of the peers. Its subject includes the address and the interface."""


def describe_layers(desired: Desired, found: Mapping[int, Layer], requested: Mapping[int, Layer], peers: bool = True) -> str:
    """Describe the changes in all address families; "" if there are none. With `peers`, includes the changes of the sets of peers."""
    texts = []
    for family, layer in requested.items():
        now = found[family]
        if peers and now.peers is not None and now.peers != layer.peers:
            texts.append(describe_peers(now, layer))
        texts += describe_rules(desired, now, layer)
    return "; ".join(dict.fromkeys(texts))


def describe_rules(desired: Desired, found: Layer, requested: Layer) -> list[str]:
    """Describe the changes of the rules in one address family."""
    texts = _describe_changes(found.entries or (), requested.entries or (), desired.peer_count, SWARM_TEXTS)
    texts += _describe_changes(found.published or (), requested.published or (), "", PUBLISHED_TEXTS)
    texts += _describe_changes(found.output or (), requested.output or (), "", OUTPUT_TEXTS)
    texts += _describe_changes(found.outgoing or (), requested.outgoing or (), "", OUTGOING_TEXTS)
    if requested.attached and not found.attached:
        texts.append("apply these rules to incoming packets")
    return texts


def _describe_changes(before: Sequence[Entry], after: Sequence[Entry], peers: str, texts: Mapping[str, str]) -> list[str]:
    added = [entry for entry in after if entry not in before]
    removed = [entry for entry in before if entry not in after]
    kept = {(entry.verb, entry.subject) for entry in added if entry.verb} & {(entry.verb, entry.subject) for entry in removed}
    updated = [entry for entry in added if (entry.verb, entry.subject) in kept]
    new = [entry for entry in added if (entry.verb, entry.subject) not in kept]
    found = _describe_entries(new, peers, texts)
    found += [f"update the rules to {text}" for text in _describe_entries(updated, peers, texts)]
    old = [entry for entry in removed if (entry.verb, entry.subject) not in kept]
    found += [f"no longer {text}" for text in _describe_entries(old, "peers", texts)]
    found += [f"remove the unknown rule {entry.text!r}" for entry in removed if not entry.verb]
    if not found and before != after:
        found.append("restore the order of the rules")
    return found


def _describe_entries(entries: Sequence[Entry], peers: str, texts: Mapping[str, str]) -> list[str]:
    """Return one text for each kind of rule."""
    subjects: dict[str, list[str]] = {}
    for entry in entries:
        subjects.setdefault(entry.verb, []).append(entry.subject)
    return [text.format(join_words(subjects[verb]), peers) for verb, text in texts.items() if verb in subjects]


def describe_peers(found: Layer, requested: Layer) -> str:
    """Describe the change of the set of peers."""
    before, after = found.peers or (), requested.peers or ()
    changes = {
        "add": [address for address in after if address not in before],
        "remove": [address for address in before if address not in after],
    }
    texts = [f"{verb} peer{'s' * (len(addresses) > 1)} {join_words(addresses)}" for verb, addresses in changes.items() if addresses]
    return "; ".join(texts) or "create the set of peers"


def join_words(words: Sequence[str], most: int = 8) -> str:
    """Join words as in "a, b and c". After `most` words, show only their number."""
    shown = list(dict.fromkeys(words))
    if len(shown) > most:
        return f"{', '.join(shown[:most])} and {len(shown) - most} more"
    return shown[0] if len(shown) == 1 else f"{', '.join(shown[:-1])} and {shown[-1]}"
