# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of what the nodes measured: connections, pings over the overlay networks, ESP packets, and what they learned from each other.

These are symptoms. If no state of a host explains them, packets are lost between the hosts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ...module_utils._evidence.cluster import SETTLED_SECONDS, Cluster, HostState
from ...module_utils._evidence.journal import RECENT
from .cases import CONNECT, ESP, GOSSIP, PATH, SIZE, UNDERLAY, Case
from .model import UNKNOWN, Finding, listed

ESP_SECONDS = 5.0
"""The clocks of the hosts can differ by this, and a packet needs a moment."""
MANAGEMENT, GOSSIP_TCP, GOSSIP_UDP, LARGE = "2377/tcp", "7946/tcp", "7946/udp", "large packets"
PROBE_SECONDS = 30.0
"""dockerd probes one of the other nodes each second."""
NO_ROUTE = "No route to host"
"""The error of the kernel if a host in the same subnet does not answer ARP requests."""


def _symptom(host: HostState, other: HostState, kind: str, subject: str, seen: str, networks: Iterable[str] = ()) -> Case:
    finding = Finding("", host.name, subject, seen, "", "", "", "")
    return Case(finding, kind, frozenset((host.name, other.name)), frozenset(networks))


def check_connections(cluster: Cluster) -> Iterator[Case]:
    """TCP connections to the gossip port of each node, and to the management port of each manager."""
    for host in cluster.active:
        for address, found in (host.evidence.get("reach") or {}).items():
            other = cluster.by_address.get(address)
            if other is None or not other.active or address != other.address:
                continue
            for port in (GOSSIP_TCP, MANAGEMENT):
                error = found["error"] or found.get(port)
                if error:
                    yield _symptom(host, other, CONNECT, port, f"no connection to {port} of {other.name}: {error}")


def check_pings(cluster: Cluster) -> Iterator[Case]:
    """Pings over each overlay network. A node can still have entries for endpoints that are gone."""
    existing = {
        (endpoint.host, endpoint.address)
        for overlay in cluster.overlays.values()
        for endpoint in overlay.endpoints
        # a container has its endpoint before it runs, and until after it has stopped
        if not endpoint.container or endpoint.since < cluster.by_name[endpoint.host].now - SETTLED_SECONDS
    }
    for host in cluster.active:
        for ping in host.evidence.get("pings") or ():
            other = cluster.by_address.get(ping["vtep"])
            if ping["full"] or other is None or (other.name, ping["address"]) not in existing:
                continue
            name = ping["network"]
            if not ping["small"]:
                yield _symptom(host, other, PATH, f"network {name}", f"no reply from {other.name}", (name,))
            else:
                yield _symptom(host, other, SIZE, f"network {name}", f"no reply from {other.name} to packets of full size", (name,))


def check_esp(cluster: Cluster) -> Iterator[Case]:
    """ESP packets that a node sent, and the other one did not receive. This also covers nodes without a task on an encrypted network."""
    if not cluster.encrypted:
        return
    for host in cluster.active:
        sent: Any = host.evidence.get("esp") or {}
        for address in sent.get("to") or () if sent.get("sent") else ():
            other = cluster.by_address.get(address)
            if other is None or not other.active or address != other.vtep or not _tracks_connections(other):
                continue
            received = other.evidence.get("esp") or {}
            passed = (received.get("read", 0.0) - other.skew) - (sent["sent"] - host.skew)
            if received.get("seen") is None or host.vtep not in received["to"] or passed <= 0:
                continue
            last = received["seen"].get(host.vtep)
            if last is None or last > passed + ESP_SECONDS:
                yield _symptom(host, other, ESP, "ESP", f"its ESP packets do not reach {other.name}", cluster.encrypted)


def _tracks_connections(host: HostState) -> bool:
    """Whether the kernel records ESP packets. It tracks connections only while a rule needs them, such as Docker's MASQUERADE."""
    seen, egress = (host.evidence.get("esp") or {}).get("seen") or {}, host.firewall.get("egress") or {}
    return bool(egress.get("translated", True)) or any(seconds < ESP_SECONDS for seconds in seen.values())


def check_gossip(cluster: Cluster) -> Iterator[Case]:
    """What each node knows of the others on its networks. The nodes tell each other over 7946/tcp and 7946/udp."""
    running = {
        address: str(task["service"])
        for task in cluster.tasks
        if task["state"] == "running" and task["wanted"] == "running" and task["age"] > SETTLED_SECONDS
        for address in task["addresses"].values()
    }
    expected = {network: set(running).intersection(overlay.by_address) for network, overlay in cluster.overlays.items()}
    for host in cluster.active:
        for name, network in host.overlay_networks:
            overlay, peers = cluster.overlays[network["id"]], set(network["peers"].values())
            settled = host.now - SETTLED_SECONDS
            lost = [other for other, since in overlay.since.items() if since < settled and cluster.by_name[other].address not in peers]
            for other in sorted(set(lost) - {host.name}):
                seen = f"the Engine does not know that {other} is on network {name}"
                yield _symptom(host, cluster.by_name[other], GOSSIP, f"network {name}", seen, (name,))
            known = {address for service in network["services"].values() for address in service["tasks"]}
            missing = [address for address in expected[network["id"]] - known if overlay.by_address[address].host not in lost]
            if missing and not network.get("services_unknown"):
                yield _unknown_tasks(host, name, sorted({running[address] for address in missing}), len(missing))
        yield from _failed_probes(cluster, host)


def _failed_probes(cluster: Cluster, host: HostState) -> Iterator[Case]:
    """Nodes that answer only over TCP, from the journal of dockerd. A busy node misses a single probe now and then."""
    recent: Sequence[Any] = ((host.evidence.get("journal") or {}).get("gossip_udp") or {}).get("recent") or ()
    if len(recent) < RECENT or host.evidence["clock"] - recent[0][0] > PROBE_SECONDS:
        return
    peers = {name: address for _network, each in host.overlay_networks for name, address in each["peers"].items()}
    for name in sorted({value for _time, value in recent}):
        other = cluster.by_address.get(peers.get(name, ""))
        if other is not None and other.active:
            yield _symptom(host, other, GOSSIP, GOSSIP_UDP, f"{other.name} answers the probes of dockerd over TCP, but not over UDP")


def _unknown_tasks(host: HostState, name: str, services: Sequence[str], count: int) -> Case:
    """Tasks that the managers list as running, but that the Engine of this host does not know."""
    finding = Finding(
        id="F46",
        host=host.name,
        subject=f"network {name}",
        seen=f"the Engine does not know {count} running task{'' if count == 1 else 's'} of {', '.join(services)}",
        expected="it knows each task on its networks",
        cause="it missed messages of the other nodes, also through known errors of Docker before 29.8",
        impact=f"containers on this node do not reach all tasks of {', '.join(services)}, and names can fail to resolve",
        fix=f"Run `docker service update --force {services[0]}` on a manager. If that does not help, restart Docker on this node",
    )
    return Case(finding, GOSSIP, frozenset((host.name,)), frozenset((name,)), frozenset((PATH, SIZE, "forwarding", "balancer")))


def losses(cluster: Cluster, symptoms: Sequence[Case]) -> list[Case]:
    """Findings for symptoms that no state of a host explains, for as few hosts as possible."""
    pairs: dict[frozenset[str], set[str]] = {}
    for case in symptoms:
        pairs.setdefault(case.hosts, set()).update(_ports(cluster, case))
    found = []
    while pairs:
        counts = Counter(host for pair in pairs for host in pair)
        # a host in the most pairs is the likely place. Of two equal hosts, the one whose packets were lost first is named
        worst = max(counts, key=lambda host: (counts[host], host))
        own = {pair: ports for pair, ports in pairs.items() if worst in pair}
        pairs = {pair: ports for pair, ports in pairs.items() if worst not in pair}
        found.append(_loss(cluster, worst, own))
    return found


def _ports(cluster: Cluster, case: Case) -> set[str]:
    """Which packets a symptom shows to be lost."""
    if case.kind == CONNECT:
        return {case.finding.subject, *([NO_ROUTE] if case.finding.seen.endswith(NO_ROUTE) else [])}
    if case.kind in (ESP, GOSSIP):
        return {"ESP" if case.kind == ESP else GOSSIP_UDP}
    encrypted = bool(case.networks.intersection(cluster.encrypted))
    if case.kind == SIZE:
        return {LARGE}
    return {"ESP" if encrypted else f"{cluster.data_path_port}/udp"}


def _loss(cluster: Cluster, host: str, pairs: dict[frozenset[str], set[str]]) -> Case:
    ports = set().union(*pairs.values())
    vxlan = f"{cluster.data_path_port}/udp"
    if ports != {LARGE}:
        ports.discard(LARGE)
    everything = GOSSIP_TCP in ports and (vxlan in ports or "ESP" in ports or NO_ROUTE in ports)
    ports.discard(NO_ROUTE)
    others = sorted({other for pair in pairs for other in pair if other != host})
    shown = "all other nodes" if len(others) == len(cluster.active) - 1 and len(others) > 1 else ", ".join(others)
    lost = "all packets" if everything else ", ".join(sorted(ports))
    identity, impact = "F01", "containers on these nodes do not reach each other"
    fix = f"Open {lost} between the nodes in both directions, in each firewall and security group between them"
    if everything:
        identity, fix = "F01", "Check the network between these hosts: cables, switches, routes, and firewalls"
    elif ports == {LARGE}:
        identity, impact = "F07", "connections between these nodes hang as soon as they send much data"
        fix = "Raise the MTU of the network between the hosts, or set a smaller `mtu` for the networks in swarm_networks"
    elif ports == {"ESP"}:
        identity, impact = "F04", "containers on these nodes do not reach each other over encrypted networks"
        fix = "Open IP protocol 50 (ESP) between the nodes in both directions, in each firewall and security group between them"
    elif ports == {GOSSIP_UDP}:
        identity, impact = "F03", "nodes learn late or never of new tasks on other nodes, and names do not resolve"
    finding = Finding(
        id=identity,
        host=host,
        subject=lost,
        seen=f"{lost} between {host} and {shown} {'is' if lost == 'ESP' else 'are'} lost",
        expected="the nodes reach each other on all ports of the swarm",
        cause=_loss_cause(cluster, [host, *others]),
        impact=impact,
        fix=fix,
    )
    if ports == {GOSSIP_UDP} and _was_interrupted(cluster, [host, *others]):
        finding = _interruption(host, shown, impact)
    scopes = tuple(pairs) if len(others) < len(cluster.active) - 1 else (frozenset((host,)),)
    return Case(finding, CONNECT, frozenset((host,)), causes=UNDERLAY, scopes=scopes)


def _loss_cause(cluster: Cluster, names: Sequence[str]) -> str:
    unread = [f"{subject} on {name}" for name in names for subject in cluster.by_name[name].firewall.get("unread") or ()]
    if unread:
        return f"{UNKNOWN}. The doctor has not read the {listed(unread)}"
    return "no rule or route of the hosts explains it, so they are lost between the hosts, where the doctor cannot look"


def _was_interrupted(cluster: Cluster, names: Sequence[str]) -> bool:
    """Whether the journals show that a node did not answer at all for some time, and no loss of UDP packets now."""
    hosts = [cluster.by_name[name] for name in names]
    suspected = any("gossip_lost" in (host.evidence.get("journal") or {}) for host in hosts)
    return suspected and not any(case for host in hosts for case in _failed_probes(cluster, host))


def _interruption(host: str, others: str, impact: str) -> Finding:
    return Finding(
        id="F46",
        host=host,
        subject="peers of overlay networks",
        seen=f"{host} and {others} reach each other, but do not know all networks of each other",
        expected="each node knows the others on its networks",
        cause="the journals show that a node did not answer for some seconds, so the others removed it",
        impact=impact,
        fix="The nodes compare their state every 30 seconds. If the problem remains after two minutes, restart Docker on this node",
    )
