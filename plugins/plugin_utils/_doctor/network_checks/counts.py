# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where packets are lost, from the packets that both ends have counted at the same time."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._diagnosis.evidence.counted import ESP, INSIDE
from ..findings.cases import Case
from ..findings.differences import state_of
from ..findings.model import UNKNOWN, listed

MAX_HOSTS = 4
"""They must run the module at the same time, and Ansible has five forks by default."""
ENOUGH, MARGIN_SECONDS = 3, 1.0


@dataclass(frozen=True)
class Where:
    """The `cause` that the counts show, "" without counts. `between` is true if packets have left one host and not reached the other."""

    cause: str = ""
    fix: str = ""
    between: bool = False
    lines: tuple[str, ...] = ()


def plan_counts(cluster: Cluster, cases: Sequence[Case]) -> dict[str, dict[str, Any]]:
    """Return the option `plan` of the module `_traffic`, for the hosts of the first losses."""
    names = list(dict.fromkeys(name for case in cases if case.peers for name in (case.finding.host, *case.peers)))
    hosts = [host for host in map(cluster.by_name.__getitem__, names) if ":" not in host.address + host.vtep][:MAX_HOSTS]
    return {host.name: _plan(cluster, host, [other for other in hosts if other is not host]) for host in hosts if len(hosts) > 1}


def _plan(cluster: Cluster, host: HostState, others: Sequence[HostState]) -> dict[str, Any]:
    vteps = [other.vtep for other in others]
    pings = [ping for ping in host.evidence.get("pings") or () if ping["vtep"] in vteps]
    # one network of each kind is enough, if possible one that fails
    failing_last = sorted(pings, key=lambda ping: False in ping.values())
    chosen = {(ping["vtep"], host.networks[ping["network"]]["encrypted"]): ping for ping in failing_last}
    balancers = [(host.balancer(host.networks[ping["network"]]), ping["address"]) for ping in chosen.values()]
    overlays = [{"namespace": balancer[0], "address": address} for balancer, address in balancers if balancer]
    connections = []
    for other in others:
        connections.append({"address": other.address, "port": 7946})
        if other.membership.get("role") == "manager":
            connections.append({"address": other.address, "port": 2377})
    peers = {other.address for other in others}.union(vteps)
    return {
        "addresses": sorted({host.address, host.vtep}),
        "peers": sorted(peers),
        "data_path_port": cluster.data_path_port,
        "esp": vteps if cluster.encrypted else [],
        "connections": connections,
        "overlays": overlays,
    }


def where_lost(cluster: Cluster, name: str, others: Sequence[str], large: bool) -> Where:
    """Return what the counts of a host and its peers prove. `large` is whether only large packets fail."""
    host = cluster.by_name[name]
    peers = [peer for peer in map(cluster.by_name.__getitem__, others) if _counted(host, peer) and _counted(peer, host)]
    ways = [way for other in peers for way in ((host, other), (other, host))]
    for sender, receiver in ways:
        for source in _rewritten(sender, receiver):
            cause = f"{sender.name} changes the source address of its packets to {source}, so the other nodes do not know them"
            return Where(cause, f"Exempt the packets between the nodes from the rule for NAT on {sender.name}, or remove it")
    lost = [text for sender, receiver in ways for text in _lost(sender, receiver, large)]
    if lost:
        return Where(f"they are lost between the hosts: {lost[0]}", between=True, lines=tuple(lost[1:3]))
    if not ways:
        return Where()
    drops = [f"{node.name}: counters of the kernel rose: {_drops(node)}" for node in (host, *peers[:1]) if _drops(node)]
    counts = [f"counted {sender.name} -> {receiver.name} (left, arrived): {_totals(sender, receiver)}" for sender, receiver in ways[:2]]
    return Where(f"{UNKNOWN}. The counts at both ends show no kind of packets that is lost between the hosts", lines=(*counts, *drops))


def is_mute(cluster: Cluster, name: str, others: Iterable[str]) -> bool:
    """Return whether no ping of a host has even left it, although the other nodes send it the packets of overlay networks."""
    host = cluster.by_name[name]
    unanswered = {ping["vtep"] for ping in host.evidence.get("pings") or () if not ping["small"]}
    carriers = {ESP, f"{cluster.data_path_port}/udp"}
    peers = [cluster.by_name[other] for other in others]
    is_tested = all(peer.vtep in unanswered and _counted(host, peer) and carriers & _kinds(peer, "sent", host).keys() for peer in peers)
    return is_tested and all(carriers.isdisjoint(_kinds(host, "sent", peer)) for peer in peers)


def _entries(host: HostState, side: str, other: HostState) -> list[Document]:
    found: Mapping[str, Document] = (host.evidence.get("packets") or {}).get(side) or {}
    return [found[address] for address in dict.fromkeys((other.address, other.vtep)) if address in found]


def _counted(host: HostState, other: HostState) -> bool:
    return bool(_entries(host, "sent", other))


def _kinds(host: HostState, side: str, other: HostState, window: tuple[float, float] = (0.0, float("inf"))) -> dict[str, int]:
    """Return the number of packets of each kind, within a window of common time."""
    found: dict[str, int] = {}
    for entry in _entries(host, side, other):
        for kind, seconds in entry["kinds"].items():
            found[kind] = found.get(kind, 0) + sum(count for at, count in seconds.items() if window[0] <= int(at) - host.skew <= window[1])
    return found


def _rewritten(sender: HostState, receiver: HostState) -> list[str]:
    """Describe source addresses that neither Docker nor a route has chosen."""
    routed = {route["source"] for route in (sender.evidence.get("reach") or {}).values()}
    sources = [source for entry in _entries(sender, "sent", receiver) for source in entry["sources"]]
    return [source for source in sources if source not in (sender.address, sender.vtep, *routed)]


def _lost(sender: HostState, receiver: HostState, large: bool) -> Iterator[str]:
    """Yield the kinds of which several packets have left while the receiver was counting, and none has arrived."""
    counting = receiver.evidence["packets"]
    window = (counting["began"] - receiver.skew + MARGIN_SECONDS, counting["ended"] - receiver.skew - 2 * MARGIN_SECONDS)
    sent, arrived = _kinds(sender, "sent", receiver, window), _kinds(receiver, "received", sender)
    # a program for XDP gets the packets before a capture does
    xdp = any(name.startswith("xdp") for name in state_of(receiver).get("interfaces") or ())
    if xdp or not counting["complete"] or sum(sent.values()) < ENOUGH:
        return
    gone = {kind: count for kind, count in sent.items() if count >= ENOUGH and not arrived.get(kind)}
    if any(kind.endswith("/udp") and not kind.startswith("7946") for kind in gone):
        gone = {kind: count for kind, count in gone.items() if kind not in INSIDE.values()}
    if gone:
        packets = listed([f"{count} of {kind}" for kind, count in sorted(gone.items())])
        yield f"{sender.name} sent packets to {receiver.name} ({packets}), and none arrived at its interfaces"
    left = max(entry["largest"] for entry in _entries(sender, "sent", receiver))
    came = max(entry["largest"] for entry in _entries(receiver, "received", sender))
    if large and left > came > 0:
        yield f"{sender.name} sent packets of up to {left} bytes to {receiver.name}, and the largest that arrived had {came}"


def _totals(sender: HostState, receiver: HostState) -> str:
    sent, arrived = _kinds(sender, "sent", receiver), _kinds(receiver, "received", sender)
    return "; ".join(f"{kind} {count}, {arrived.get(kind, 0)}" for kind, count in sorted(sent.items())) or "no packet left"


def _drops(host: HostState) -> str:
    drops = host.evidence["packets"]["drops"]
    highest_first = sorted(drops, key=lambda name: -drops[name])
    return listed([f"{name} +{drops[name]}" for name in highest_first])
