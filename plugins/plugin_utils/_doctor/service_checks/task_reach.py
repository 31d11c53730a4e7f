# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whom does a task try to reach? Compares the names and connections that fail with what exists."""

import difflib
from collections.abc import Iterator
from dataclasses import replace
from ipaddress import ip_address

from ....module_utils._diagnosis.evidence.activity import Activity, FailedConnection
from ....module_utils._diagnosis.evidence.cluster import SETTLED_SECONDS, Cluster, HostState
from ....module_utils._diagnosis.flows.model import FAILED
from ..findings.directory import Directory, Peer
from ..findings.model import ADDRESS, HINT, LIMIT, NAME, Note, duration, listed
from ..findings.observations import Observation, Weight
from .checks_tasks import RECENT_SECONDS, STARTING_SECONDS


def observe_reach(cluster: Cluster) -> Iterator[Observation]:
    """Return the observations about all services. Without a live manager, nothing says what exists."""
    directory = Directory(cluster)
    # an old task can have other networks than its service
    current = {task["id"] for task in cluster.tasks if task["wanted"] == "running" and not task.get("outdated")}
    for host in cluster.active:
        logged = _logged_names(directory, host)
        for task in host.activities:
            if task.task not in current or task.service not in directory.services:
                continue
            client = directory.services[task.service]
            attempts = (*_names(directory, client, task, logged), *_connections(directory, client, task, host))
            for observation in (*attempts, *_unsent(directory, client, task)):
                yield replace(observation, service=client.name, host=host.name)
    for client in directory.services.values():
        # also for a program that ends at once, because it does not find its server
        nodes = {task["node"] for task in cluster.tasks_of[client.name] if task["wanted"] in ("ready", "running")}
        for observation in (*_references(directory, client), *_overridden(directory, client).values()):
            for node in nodes - {""}:
                yield replace(observation, service=client.name, host=cluster.host_name(node))


def _logged_names(directory: Directory, host: HostState) -> dict[str, float]:
    """Return the seconds since each name of the swarm has failed for any container of a host."""
    ages = {}
    for name, time in (host.evidence.get("failed_lookups") or {}).items():
        age = host.evidence["clock"] - time
        if age < RECENT_SECONDS and directory.is_internal(name):
            ages[name] = age
    return ages


def _names(directory: Directory, client: Peer, task: Activity, logged: dict[str, float]) -> Iterator[Observation]:
    for name in task.failed_names:
        yield from _name(directory, client, name, task.has_gateway)
    for name, age in logged.items():
        peers = directory.by_name.get(directory.bare(name), ())
        # while a service did not run, its name has failed for everyone
        if age > task.age or any(peer.runs and age > peer.available for peer in peers):
            continue
        # the journal does not say which container has asked
        if directory.bare(name) in client.refers_to:
            yield from _name(directory, client, name)


def _references(directory: Directory, client: Peer) -> Iterator[Observation]:
    """Judge what the definition refers to. Services share variables that not all of them use."""
    for name, ports in client.refers_to.items():
        peers = directory.by_name.get(name, ())
        visible = [peer for peer in peers if client.knows(peer, name)]
        if client in peers:
            continue
        for observation in _name(directory, client, name):
            weight = Weight.LIKELY if visible else Weight.SUSPECT
            yield replace(observation, weight=weight, seen=f"its definition refers to {name}")
        running = [peer.name for peer in visible if peer.runs]
        if len(running) > 1:
            cause = f"this name leads to {listed(running)} in turn"
            yield Observation(NAME, Weight.LIKELY, f"its definition refers to {name}", cause, "Use a name that only one service has")
        for port in ports:
            if len(visible) == 1 and f"{port}/udp" not in visible[0].listening:
                yield from _closed_port(visible[0], port, f"its definition refers to port {port} of {name}", Weight.SUSPECT)


def _overridden(directory: Directory, client: Peer) -> dict[str, Observation]:
    """Judge the names of other services that /etc/hosts leads elsewhere. The keys are their addresses."""
    observations = {}
    for name, address in client.overrides.items():
        peers = [peer for peer in directory.by_name.get(name, ()) if client.knows(peer, name)]
        if not peers or client in peers:
            continue
        cause = f"its hostname is {name}, so this name leads to itself, and not to service {peers[0].name}"
        fix = f"Give {client.name} another hostname"
        if address:
            cause = f"its extra host {name} leads to {address}, and not to service {peers[0].name}"
            fix = f"Remove this extra host from {client.name}"
        seen = f"its /etc/hosts has the name {name}"
        # it does no harm to a task that never uses this name
        weight = Weight.LIKELY if name in client.refers_to else Weight.DETAIL
        observations[address] = Observation(NAME, weight, seen, cause, fix, f"it does not reach {peers[0].name}")
    return observations


def _name(directory: Directory, client: Peer, asked: str, has_gateway: bool = True) -> Iterator[Observation]:
    """Say why a name fails. Nothing if it should work: other checks test the DNS server."""
    name = directory.bare(asked)
    seen = f"it asks for {asked}, and gets no address"
    peers = directory.by_name.get(name, ())
    visible = [peer for peer in peers if client.knows(peer, name)]
    if not peers:
        yield _unknown_name(directory, client, name, seen, has_gateway)
    elif not visible:
        yield _hidden_name(client, max(peers, key=client.shares_network), name, seen)
    elif not any(peer.runs for peer in visible):
        yield _without_tasks(client, visible[0], seen)


def _unknown_name(directory: Directory, client: Peer, name: str, seen: str, has_gateway: bool) -> Observation:
    if "." in name and not has_gateway:
        return _only_internal(client, NAME, Weight.SUSPECT, seen)
    if "." in name:
        return Observation(NAME, Weight.LIKELY, seen, f"no nameserver resolves {name}", "Correct the name or the nameservers")
    similar = [known for known in directory.by_name if known.endswith(f"_{name}") or name.endswith(f"_{known}")]
    similar = similar or difflib.get_close_matches(name, list(directory.by_name), 1)
    cause = f"no service has the name {name}"
    if similar:
        cause += f", but there is {listed(similar)}"
    return Observation(NAME, Weight.SUSPECT, seen, cause, "Correct the name, or add it to a service as an alias")


def _hidden_name(client: Peer, peer: Peer, name: str, seen: str) -> Observation:
    networks = [network for network, names in peer.names.items() if name in names]
    label = name if name == peer.name.lower() else f"{name}, an alias of {peer.name},"
    cause = f"{label} is {_only_on(networks)}, and {client.name} is {_only_on(list(client.names))}"
    fix = f"Connect {client.name} and {peer.name} to a common overlay network"
    if client.shares_network(peer):
        fix = f"Use the name {peer.name}, or add the alias on their common network"
    return Observation(NAME, Weight.FAULT, seen, cause, fix, f"{client.name} does not reach {peer.name}")


def _only_on(networks: list[str]) -> str:
    return f"only on network {listed(networks)}" if networks else "on no network"


def _without_tasks(client: Peer, peer: Peer, seen: str) -> Observation:
    if not peer.starting:
        return Observation(NAME, Weight.SUSPECT, seen, f"{peer.name} has no running task", f"Start the tasks of {peer.name}")
    stuck = min(client.starting, peer.starting) > STARTING_SECONDS
    return Observation(
        NAME,
        Weight.FAULT if stuck else Weight.SUSPECT,
        seen,
        cause=f"DNS lists only healthy tasks, and no task of {peer.name} has passed its health check yet",
        fix=f"If the health check of {peer.name} needs this name, let it pass before the program has found its peers",
        impact=f"the tasks of {client.name} stay in the state Starting",
    )


def _connections(directory: Directory, client: Peer, task: Activity, host: HostState) -> Iterator[Observation]:
    overridden = _overridden(directory, client)
    for failed in task.failed_connections:
        outcome = "are refused" if failed.refused else "get no answer"
        seen = f"its connections to {failed.address}:{failed.port} {outcome}"
        network = directory.network_of(failed.address)
        peer = directory.by_address.get(failed.address)
        if failed.address in overridden:
            yield replace(overridden[failed.address], weight=Weight.SUSPECT, seen=seen)
        elif peer is client and "" in overridden:
            weight = Weight.FAULT if client.ports_known else Weight.SUSPECT
            yield replace(overridden[""], weight=weight, seen=seen)
        elif ip_address(failed.address).is_loopback:
            yield from _loopback(directory, client, task, failed.port, seen)
        elif not network:
            yield _outside_address(host, failed, seen)
        elif peer is None:
            yield _unused_address(directory, task, failed, network, seen)
        # what has failed before a change, or during it, says nothing about now
        elif failed.age + SETTLED_SECONDS < min(peer.unchanged, client.unchanged):
            yield from _peer_address(client, peer, failed, network, seen)


def _outside_address(host: HostState, failed: FailedConnection, seen: str) -> Observation:
    """Say where a connection to a server outside of the swarm is lost. checks_flows.py names an obstacle on the host."""
    weight = Weight.SUSPECT if failed.count > 1 else Weight.LIKELY
    seen += "" if failed.refused else f" (the last one {duration(failed.age)} ago)"
    cause = f"{failed.address} is on no overlay network"
    fix = "Check the address, its server, and the firewalls on the way"
    for passage in host.passages_to(f"{failed.port}/tcp", FAILED):
        if passage.flow.destination != failed.address:
            continue
        steps = dict(passage.steps)
        if passage.end:
            cause = str(passage.end)
            fix = passage.end.advice or fix
            weight = Weight.LIKELY if passage.commands else weight
        elif "route" in steps and not failed.refused:
            cause = f"the host sends the packets {steps['route']}, and no reply arrives"
    return Observation(ADDRESS, weight, seen, cause, fix)


def _unsent(directory: Directory, client: Peer, task: Activity) -> Iterator[Observation]:
    """Judge the connections that fail before their first packet."""
    if task.unroutable and not task.has_gateway:
        yield _only_internal(client, ADDRESS, Weight.LIKELY, "it has no route to an address that it tries")
    for server, ports in task.exhausted.items():
        peer = directory.by_address.get(server.rpartition(":")[0])
        seen = f"it can hardly open another connection to {server}" + (f" ({peer.name})" if peer else "")
        cause = f"its open and recently closed connections use up its {ports} source ports"
        fix = "Let the program reuse and close its connections, or widen the sysctl net.ipv4.ip_local_port_range of the service"
        yield Observation(LIMIT, Weight.SUSPECT, seen, cause, fix)


def _only_internal(client: Peer, identity: str, weight: Weight, seen: str) -> Observation:
    fix = f"If it must reach other hosts, add a network that is not internal to {client.name}"
    return Observation(identity, weight, seen, f"{client.name} is only on internal networks", fix)


def _peer_address(client: Peer, peer: Peer, failed: FailedConnection, network: str, seen: str) -> Iterator[Observation]:
    if network not in client.names:
        cause = f"this is {peer.name} on network {network}, and {client.name} is {_only_on(list(client.names))}"
        fix = f"Connect {client.name} and {peer.name} to a common overlay network"
        if client.shares_network(peer):
            fix = "Let it use the address on their common network. For Traefik, set the label traefik.swarm.network"
        # a single connection can be a user's test with `docker exec`
        weight = Weight.FAULT if failed.count > 1 else Weight.SUSPECT
        yield Observation(ADDRESS, weight, seen, cause, fix, f"{client.name} does not reach {peer.name}")
    elif not peer.runs:
        yield _without_tasks(client, peer, seen)
    elif failed.refused:
        yield from _closed_port(peer, failed.port, seen, Weight.FAULT)
    else:
        fix = f"Run the playbook trace with `-e from={client.name} -e to={failed.address}:{failed.port}`"
        yield Observation(ADDRESS, Weight.LIKELY, seen, f"{peer.name} does not answer on network {network}", fix)


def _closed_port(peer: Peer, port: int, seen: str, weight: Weight) -> Iterator[Observation]:
    """Say why no program of a peer gets the connections to a port. Nothing if one does."""
    if not peer.ports_known:
        yield Observation(ADDRESS, Weight.DETAIL, seen, f"no open port of {peer.name} is known", "")
        return
    addresses = peer.listening.get(f"{port}/tcp")
    if not peer.listening:
        cause = f"{peer.name} listens on no port"
        fix = f"Read `docker service logs {peer.name}`. Its server has not started, has ended, or listens only on a Unix socket"
    elif addresses is None:
        cause = f"{peer.name} listens on {listed(list(peer.listening))}, not on {port}/tcp"
        fix = "Correct the port"
        if peer.published.get(port, port) != port:
            fix = f"Use port {peer.published[port]}. The published port exists only on the addresses of the nodes"
    elif all(ip_address(address.removeprefix("::ffff:")).is_loopback for address in addresses):
        cause = f"{peer.name} listens on {port}/tcp of {listed(addresses)} only"
        fix = f"Let the program of {peer.name} listen on 0.0.0.0"
    else:
        return
    yield Observation(ADDRESS, weight, seen, cause, fix, f"it does not reach {peer.name}")


def _unused_address(directory: Directory, task: Activity, failed: FailedConnection, network: str, seen: str) -> Observation:
    weight = Weight.LIKELY
    # clients need a moment to notice an update, and the members of a cluster call lost ones for hours
    if failed.count > 1 and failed.age + SETTLED_SECONDS < directory.quiet_seconds(network):
        persists = failed.duration > SETTLED_SECONDS and not failed.refused
        weight = Weight.FAULT if persists and directory.listeners(failed.port) != [task.service] else Weight.SUSPECT
    fix = f"Let the program use a name, and resolve it again. For now, run `docker service update --force {task.service}`"
    return Observation(ADDRESS, weight, seen, f"no task or service on network {network} has this address", fix)


def _loopback(directory: Directory, client: Peer, task: Activity, port: int, seen: str) -> Iterator[Observation]:
    if f"{port}/tcp" in task.listening:
        return
    cause = f"localhost is the container itself, and nothing listens on {port}/tcp there"
    servers = [name for name in directory.listeners(port) if name != client.name]
    if servers and not client.starting:
        yield Observation(ADDRESS, Weight.SUSPECT, seen, cause, f"Use the name of the service, such as {listed(servers)}")
    else:
        yield Observation(ADDRESS, Weight.LIKELY, seen, cause, "Correct the address or the port")


def lookup_hints(cluster: Cluster) -> Iterator[Note]:
    """Name the failed lookups in the journal that no observation connects with a service."""
    if not cluster.live:
        return
    directory = Directory(cluster)
    for host in cluster.active:
        explained: set[str] = set()
        for task in host.activities:
            explained.update(map(directory.bare, task.failed_names))
            if task.service in directory.services:
                explained.update(directory.services[task.service].refers_to)
        texts = []
        for name, age in _logged_names(directory, host).items():
            peers = directory.by_name.get(directory.bare(name), ())
            if directory.bare(name) in explained:
                continue
            if not peers:
                texts.append(f"{name} (no service has this name)")
            elif age < peers[0].available:
                texts.append(f"{name} ({_only_on(list(peers[0].names))})")
        if texts:
            text = f"in the last {duration(RECENT_SECONDS)}, a container has got no address for {listed(texts)}"
            yield Note(HINT, host.name, "names", text)
