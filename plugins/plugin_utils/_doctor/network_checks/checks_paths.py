# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of what the nodes measured: connections, pings over the overlay networks, ESP packets, and what they learned from each other.

These are symptoms. `losses` has the findings for those that no state of a host explains.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ....module_utils._diagnosis.evidence.cluster import SETTLED_SECONDS, Cluster, HostState
from ....module_utils._diagnosis.evidence.journal import RECENT
from ..findings.cases import BALANCER, CONNECT, ESP, FORWARDING, GOSSIP, PATH, PORT, SIZE, TUNNEL, Case
from ..findings.model import UNKNOWN, Finding
from ..findings.repairs import RESTART, RESTART_FIX

ESP_SECONDS = 5.0
"""The clocks of the hosts can differ by this, and a packet needs a moment."""
MANAGEMENT, GOSSIP_TCP, GOSSIP_UDP = "2377/tcp", "7946/tcp", "7946/udp"
INSIDE = {"tcp": "TCP packets of overlay networks", "udp": "UDP packets of overlay networks"}
PROBE_SECONDS = 30.0
"""dockerd probes one of the other nodes each second."""
NO_ROUTE = "No route to host"
"""The error of the kernel if a host in the same subnet does not answer ARP requests."""


def _symptom(host: HostState, other: HostState, kind: str, subject: str, seen: str, networks: Iterable[str] = ()) -> Case:
    finding = Finding("", host.name, subject, seen, "", "", "", "")
    return Case(finding, kind, frozenset((host.name, other.name)), frozenset(networks))


def check_connections(cluster: Cluster) -> Iterator[Case]:
    """Check the TCP connections to the gossip port of each node, and to the management port of each manager."""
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
    """Check the pings over each overlay network. A node can still have entries for endpoints that are gone."""
    existing = {
        (endpoint.host, endpoint.address): endpoint
        for overlay in cluster.overlays.values()
        for endpoint in overlay.endpoints
        # a container has its endpoint before it runs, and until after it has stopped
        if not endpoint.container or endpoint.since < cluster.by_name[endpoint.host].now - SETTLED_SECONDS
    }
    for host in cluster.active:
        for ping in host.evidence.get("pings") or ():
            other = cluster.by_address.get(ping["vtep"])
            if other is None or (other.name, ping["address"]) not in existing:
                continue
            name = ping["network"]
            if not ping["small"]:
                yield _symptom(host, other, PATH, f"network {name}", f"no reply from {other.name}", (name,))
            elif not ping["full"]:
                yield _symptom(host, other, SIZE, f"network {name}", f"no reply from {other.name} to packets of full size", (name,))
            # a container can drop packets to its closed ports
            if existing[other.name, ping["address"]].container:
                continue
            for protocol, subject in INSIDE.items():
                if ping["small"] and ping.get(protocol) is False:
                    yield _symptom(host, other, PATH, subject, f"no reply from {other.name} on network {name}, but to ping", (name,))


def check_esp(cluster: Cluster) -> Iterator[Case]:
    """Report ESP packets that a node sent, and the other one did not receive.

    This also covers nodes without a task on an encrypted network.
    """
    if not cluster.encrypted:
        return
    for host in cluster.active:
        sent: Any = host.evidence.get("esp") or {}
        if not sent.get("sent"):
            continue
        for address in sent.get("to") or ():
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
    """Return whether the kernel records ESP packets. It tracks connections only while a rule needs them, such as Docker's MASQUERADE."""
    seen, egress = (host.evidence.get("esp") or {}).get("seen") or {}, host.firewall.get("egress") or {}
    return bool(egress.get("translated", True)) or any(seconds < ESP_SECONDS for seconds in seen.values())


def check_own_gossip(cluster: Cluster) -> Iterator[Case]:
    """Report nodes that the gossip has dropped for another one with their address (moby purgeReincarnation)."""
    for host in cluster.active:
        networks = [name for name, network in host.overlay_networks if _lacks_itself(cluster, host, network)]
        if not networks:
            continue
        finding = Finding(
            id="F46",
            host=host.name,
            subject="gossip",
            seen=f"the Engine does not list its own node among the peers of network {networks[0]}",
            expected="each node is a peer of its networks",
            cause="this node is outside of the gossip. That happens if a copy of its disk has run with the same address",
            impact="its tasks and those of other nodes do not reach each other, and published ports can fail on all nodes",
            fix=RESTART_FIX,
            repair=RESTART,
        )
        # each other node lacks its tasks
        causes = frozenset((GOSSIP, FORWARDING, PATH, SIZE, ESP, TUNNEL, BALANCER, PORT))
        yield Case(finding, GOSSIP, frozenset((host.name,)), causes=causes, scopes=(frozenset(),))


def _lacks_itself(cluster: Cluster, host: HostState, network: Mapping[str, Any]) -> bool:
    since = cluster.overlays[network["id"]].since.get(host.name, host.now)
    peers = network["peers"].values()
    return since < host.now - SETTLED_SECONDS and bool(peers) and host.address not in peers


def check_gossip(cluster: Cluster) -> Iterator[Case]:
    """Check what each node knows of the others on its networks. The nodes tell each other over 7946/tcp and 7946/udp."""
    running = {
        address: str(task["service"])
        for task in cluster.tasks
        if task["state"] == "running" and task["wanted"] == "running" and task["age"] > SETTLED_SECONDS
        for address in task["addresses"].values()
    }
    addresses = {host.name: host.address for host in cluster.hosts}
    expected = {network: running.keys() & overlay.by_address.keys() for network, overlay in cluster.overlays.items()}
    for host in cluster.active:
        for name, network in host.overlay_networks:
            overlay, peers = cluster.overlays[network["id"]], set(network["peers"].values())
            settled = host.now - SETTLED_SECONDS
            lost = {other for other, since in overlay.since.items() if since < settled and addresses[other] not in peers}
            for other in sorted(lost - {host.name}):
                seen = f"the Engine does not know that {other} is on network {name}"
                yield _symptom(host, cluster.by_name[other], GOSSIP, f"network {name}", seen, (name,))
            known = {address for service in network["services"].values() for address in service["tasks"]}
            missing = [address for address in expected[network["id"]] - known if overlay.by_address[address].host not in lost]
            if missing and not network.get("services_unknown"):
                yield _unknown_tasks(host, name, sorted({running[address] for address in missing}), len(missing))
        yield from failed_probes(cluster, host)


def failed_probes(cluster: Cluster, host: HostState) -> Iterator[Case]:
    """Report nodes that answer only over TCP, from the journal of dockerd. A busy node misses a single probe now and then."""
    recent: Sequence[Any] = ((host.evidence.get("journal") or {}).get("gossip_udp") or {}).get("recent") or ()
    if len(recent) < RECENT or host.evidence["clock"] - recent[0][0] > PROBE_SECONDS:
        return
    peers = {name: address for _network, overlay in host.overlay_networks for name, address in overlay["peers"].items()}
    for name in sorted({value for _time, value in recent}):
        other = cluster.by_address.get(peers.get(name, ""))
        if other is not None and other.active:
            yield _symptom(host, other, GOSSIP, GOSSIP_UDP, f"{other.name} answers the probes of dockerd over TCP, but not over UDP")


def _unknown_tasks(host: HostState, name: str, services: Sequence[str], count: int) -> Case:
    """Return tasks that the managers list as running, but that the Engine of this host does not know."""
    finding = Finding(
        id="F46",
        host=host.name,
        subject=f"network {name}",
        seen=f"the Engine does not know {count} running task{'' if count == 1 else 's'} of {', '.join(services)}",
        expected="it knows each task on its networks",
        cause=f"{UNKNOWN}. Docker before 29.8 has errors with which a node misses messages of the others",
        impact=f"containers on this node do not reach all tasks of {', '.join(services)}, and names can fail to resolve",
        fix=f"Run `docker service update --force {services[0]}` on a manager",
    )
    causes = frozenset((PATH, SIZE, FORWARDING, BALANCER))
    return Case(finding, GOSSIP, frozenset((host.name,)), frozenset((name,)), causes, candidates=(host.name,))
