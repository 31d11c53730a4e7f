# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the tests between containers: those on a common network reach each other by name, and the others do not reach each other."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice

from ...module_utils._networks.connectivity.attempts import ICMP, NAME, TCP, Attempt
from ...module_utils._networks.connectivity.model import CONTAINERS, ISOLATION
from ...module_utils._networks.connectivity.plan import share
from .members import GATEWAY, Address, Host, Workload
from .traffic_tests import Control, TrafficTest

BY_NAME, BY_ADDRESS = "by name", "by address"
PAIRS = 24
"""Each node tests this many pairs on the node, and as many with other nodes. In larger clusters, the nodes share the pairs."""
NAMES = 50


def label(member: Workload) -> str:
    """Return the name of a member in a message."""
    return f"{member.label} on {member.host}"


def answers(member: Workload, address: Address, port: int = 0) -> Control:
    """Return the control that a member answers on its own network. Its node has an address on each of them."""
    attempt = Attempt(TCP if port else ICMP, address.address, port, namespace=address.balancer, expected=True)
    return Control(member.host, attempt, f"{label(member)} answers {attempt} on {address.network}")


def _resolves(member: Workload) -> Control:
    attempt = Attempt(NAME, member.name, container=member.id, addresses=member.records, contained=True, expected=True)
    return Control(member.host, attempt, f"{label(member)} resolves {member.name}")


def one_of_each_kind(members: Iterable[Workload]) -> list[Workload]:
    """Return one member for each set of networks, since these have the same rules. Foreign containers can have rules of their own."""
    return list({(member.networks, member.extra, member.internal): member for member in members if member.managed}.values())


def isolation(hosts: Sequence[Host], mesh_ports: Collection[int]) -> Iterator[TrafficTest]:
    """Yield the tests that members without a common network reach each other neither by name nor by address."""
    kinds = {host.name: one_of_each_kind(host.members) for host in hosts}
    on_overlays: dict[frozenset[str], list[Workload]] = {}
    for members in kinds.values():
        for member in members:
            if member.overlays:
                on_overlays.setdefault(member.networks, []).append(member)
    for turn, host in enumerate(hosts):
        elsewhere = [[member for member in members if member.host != host.name] for members in on_overlays.values()]
        remote = [members[turn % len(members)] for members in elsewhere if members]
        for targets in (kinds[host.name], remote):
            for source, target in islice(_strangers(kinds[host.name], targets, turn), PAIRS):
                yield from _by_name(source, target)
                for address in _addresses(host, target, turn):
                    yield from _by_address(source, target, address, mesh_ports)


def _strangers(sources: Sequence[Workload], targets: Sequence[Workload], turn: int) -> Iterator[tuple[Workload, Workload]]:
    """Yield all pairs without a common network. Each source has one pair before any has two, and each node begins with others.

    A task that was connected manually is the most likely leak, so its pairs come first.
    """
    for source in filter(lambda member: member.extra, sources):
        yield from (
            (source, target) for target in targets if source.extra & target.networks and source.networks.isdisjoint(target.networks)
        )
    first = turn * PAIRS % max(1, len(sources))
    for distance in range(len(targets)):
        for number, source in enumerate([*sources[first:], *sources[:first]]):
            target = targets[(number + distance + turn) % len(targets)]
            if source is not target and target.networks.isdisjoint(source.networks | source.extra):
                yield source, target


def _addresses(host: Host, target: Workload, turn: int) -> list[Address]:
    """Return one address on a network of the target. On the same host also that on docker_gwbridge, which all overlay tasks share."""
    local = target.host == host.name
    own = [address for address in target.addresses if address.network != GATEWAY] if local else list(target.overlays)
    shared = [address for address in target.addresses if address.network == GATEWAY and local and not host.shares_gateway]
    return [*share(own, 1, turn), *shared]


def _by_name(source: Workload, target: Workload) -> Iterator[TrafficTest]:
    if not (source.name and target.name):
        return
    # bridges have the same addresses on each host
    records = target.records if target.task or target.host == source.host else tuple(address.address for address in target.overlays)
    attempt = Attempt(NAME, target.name, container=source.id, addresses=records, contained=True)
    problem = f"{label(source)} resolves {target.name}, although they have no common network"
    controls = (_resolves(source), _resolves(target))
    yield TrafficTest(ISOLATION, BY_NAME, source.host, label(source), label(target), (attempt,), controls, problem, _disconnect(source))


def _by_address(source: Workload, target: Workload, address: Address, mesh_ports: Collection[int]) -> Iterator[TrafficTest]:
    """Yield the tests that the source does not reach an address of the target.

    The chain DOCKER-INGRESS accepts each forwarded packet to a port of the routing mesh, whatever its address is, before the rules
    that isolate bridges. No setting changes that, so it is reported, but it is no failure.
    """
    ping = Attempt(ICMP, address.address, container=source.id, contained=True)
    accepted = [port for port in target.ports if port in mesh_ports and not address.balancer]
    attempts = (ping, *[ping._replace(kind=TCP, port=port) for port in target.ports if port not in accepted][:1])
    problem = f"{label(source)} reaches {label(target)} over {address.network}, although they have no common network"
    fix = _disconnect(source)
    if not address.balancer:
        fix = f"Look for a rule that accepts it: `iptables -S DOCKER-USER; iptables -S FORWARD` on {source.host}. "
        if address.network == GATEWAY:
            fix += f"{GATEWAY} must have the option enable_icc=false. "
        fix += "If Docker's own rules are missing, restart Docker there."
    controls = (answers(source, source.addresses[0]), answers(target, address))
    planned = TrafficTest(ISOLATION, BY_ADDRESS, source.host, label(source), label(target), attempts, controls, problem, fix)
    yield planned
    for port in accepted[:1]:
        known = f"the routing mesh publishes {port}/tcp, so Docker lets the containers of a node reach each other on this port"
        yield replace(planned, attempts=(ping._replace(kind=TCP, port=port),), known=known)


def _disconnect(member: Workload) -> str:
    return f"Show its networks with `docker inspect {member.id}` on {member.host}, and run `docker network disconnect` for the extra one."


def container_names(hosts: Sequence[Host], services: Iterable[str]) -> Iterator[TrafficTest]:
    """Yield the tests of the names of standalone containers.

    On each overlay network, one member on each node resolves and pings the standalone containers of the other nodes.

    A container with the name or the alias of one of the `services` is left out, since Docker can answer with either.
    """
    taken = set(services)
    standalone = [member for host in hosts for member in host.members if not member.task and member.name and member.name not in taken]
    records: dict[str, set[str]] = {}
    for member in standalone:
        records.setdefault(member.name, set()).update(member.records)
    for turn, host in enumerate(hosts):
        # the last one wins: a standalone container, if the node has one
        sources = {
            address.network: member
            for member in sorted(host.members, key=lambda candidate: not candidate.task)
            for address in member.overlays
        }
        pairs = [(target, address) for target in standalone for address in target.overlays if address.network in sources]
        for target, address in share([pair for pair in pairs if pair[0].host != host.name], NAMES, turn):
            source = sources[address.network]
            ping = Attempt(ICMP, address.address, container=source.id, expected=True, required=True)
            query = ping._replace(kind=NAME, target=target.name, addresses=tuple(sorted(records[target.name])))
            problem = f"{label(source)} does not reach container {label(target)} by name on {address.network}"
            fix = "Open 7946/tcp+udp and the data path port between the nodes."
            yield TrafficTest(CONTAINERS, address.network, host.name, label(source), label(target), (query, ping), (), problem, fix)
