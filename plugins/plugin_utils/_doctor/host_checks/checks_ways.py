# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the way from each host to the other nodes: the route that its kernel chooses, the source address and the neighbor."""

import ipaddress
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState, addresses_of
from ....module_utils._diagnosis.flows.routes import MAIN, TableEntry
from ..findings.cases import NETWORK, UNDERLAY, Case
from ..findings.model import Arguments, Finding, listed, observed, run_on
from ..findings.repairs import repair, text

PERMANENTLY = "Also correct the network configuration of the host, or the problem can return at the next boot"


@dataclass(frozen=True)
class _Fault:
    """What is wrong with the packets to one or several nodes. A `minor` fault can be intended, and counts only if packets are lost."""

    seen: str
    expected: str
    cause: str
    minor: bool = True


def interface_is_up(host: HostState) -> bool:
    """Return whether the interface to the other nodes is up."""
    return not host.interface or bool(host.links[host.interface]["up"])


def subnet_of(host: HostState, address: str) -> str:
    """Return the subnet of an address on an interface of the host."""
    found = (prefixed for link in host.links.values() for prefixed in link["addresses"] if prefixed.startswith(f"{address}/"))
    return next((str(ipaddress.ip_interface(prefixed).network) for prefixed in found), "")


def interface_to(host: HostState, address: str) -> str:
    """Return the first interface with an address in the same subnet, or ""."""
    return next((name for name, link in host.links.items() if any(_contains(own, address) for own in link["addresses"])), "")


def _contains(subnet: str, address: str) -> bool:
    return bool(subnet) and ipaddress.ip_address(address) in ipaddress.ip_network(subnet, strict=False)


def bypass(route: TableEntry, address: str) -> Arguments:
    """Return the command with which a route that rejects, or one in another table, no longer applies to an address."""
    if route.table != MAIN:
        # without a priority, the kernel puts a rule before those of all other programs
        return ("ip", "rule", "add", "to", address, "lookup", MAIN)
    return ("ip", "route", "del", *route.text.split())


def check_ways(cluster: Cluster) -> Iterator[Case]:
    """Return one case for each fault of a host, with all nodes that it affects."""
    for host in filter(interface_is_up, cluster.active):
        faults: dict[_Fault, list[tuple[str, Arguments]]] = {}
        for address, found in (host.evidence.get("reach") or {}).items():
            other = cluster.by_address.get(address)
            if other is None or other is host:
                continue
            # with a wrong MAC address, nothing passes
            if found.get("7946/tcp"):
                yield from _neighbor(host, other, address)
            own = host.vtep if address == other.vtep else host.address
            fault = _fault(host, other, own, address, found)
            if fault:
                faults.setdefault(fault, []).append((other.name, _correction(host, own, address, _route(found))))
        for fault, corrections in faults.items():
            yield _case(cluster, host, fault, corrections)


def _route(found: Document) -> TableEntry | None:
    return TableEntry(**found["route"]) if found.get("route") else None


def _interface_with(host: HostState, address: str) -> str:
    return next((name for name, link in host.links.items() if address in addresses_of(link)), "")


def _fault(host: HostState, other: HostState, own: str, address: str, found: Document) -> _Fault | None:
    route = _route(found)
    expected = "a route through the network between the hosts"
    if found["error"]:
        cause = f"the route `{route.text}` rejects these packets" if route else "the routes and rules of this host lead nowhere for them"
        return _Fault(f"have no route: {found['error']}", expected, cause, minor=False)
    if route and found.get("7946/tcp") and _is_detour(host, own, address, route):
        back = _route((other.evidence.get("reach") or {}).get(own) or {})
        # in some clouds, all hosts of a subnet use a router
        if route.interface != _interface_with(host, own) or (back and not _is_detour(other, address, own, back)):
            return _Fault("get no answer", expected, f"they take the route `{route.text}`")
    # no route can have a source address that the host lacks
    if address == other.vtep and found["source"] not in ("", own) and _interface_with(host, own):
        interface = _interface_with(host, found["source"])
        preferred = f"a second address of {interface}" if interface == host.interface else f"the interface {interface}"
        cause = f"the route `{route.text}` prefers {preferred}" if route else f"the routes prefer {preferred}"
        return _Fault(f"leave with the source address {found['source']}", f"{own}, the data-path address of this node", cause)
    return None


def _is_detour(host: HostState, own: str, address: str, route: TableEntry) -> bool:
    """Return whether a route avoids the link that two nodes share, or another table leads away from the interface of the node."""
    is_elsewhere = route.interface != _interface_with(host, own)
    if _contains(subnet_of(host, own), address):
        return is_elsewhere or bool(route.gateway)
    return is_elsewhere and route.table != MAIN


def _correction(host: HostState, own: str, address: str, route: TableEntry | None) -> Arguments:
    """Return the command that leaves the way to other hosts than the nodes as it is. Empty if the right way is not known."""
    if route and (route.rejects or route.table != MAIN):
        return bypass(route, address)
    subnet = subnet_of(host, own)
    if _contains(subnet, address):
        has_lost_subnet = ":" not in subnet and subnet not in host.kernel["routes"]
        direct = [subnet if has_lost_subnet else address, "dev", _interface_with(host, own)]
    elif route:
        via = ["via", route.gateway] if route.gateway else []
        direct = [address, *via, "dev", route.interface]
    else:
        return ()
    return ("ip", "route", "replace", *direct, "src", own)


def _case(cluster: Cluster, host: HostState, fault: _Fault, corrections: Sequence[tuple[str, Arguments]]) -> Case:
    others = sorted({name for name, _command in corrections})
    commands = dict.fromkeys(command for _name, command in corrections if command)
    finding = Finding(
        id="F13",
        host=host.name,
        subject=f"way to {listed(others)}",
        seen=f"packets to {listed(others)} {fault.seen}",
        expected=fault.expected,
        cause=fault.cause,
        impact=f"packets from this host do not reach {listed(others)}",
        fix=f"Correct the route. {PERMANENTLY}" if commands else "Add a route to these nodes in the network configuration of the host",
        commands=run_on(host.name, *commands),
    )
    alone = frozenset((host.name,))
    scopes = tuple(alone | {other} for other in others)
    if len(others) == len(cluster.active) - 1 and not fault.minor:
        scopes = (alone,)
    return Case(finding, NETWORK, alone, causes=UNDERLAY, scopes=scopes, minor=fault.minor)


def _neighbor(host: HostState, other: HostState, address: str) -> Iterator[Case]:
    """Check the MAC address that the host uses for another one. Behind a router, it is the one of the router."""
    neighbors = host.kernel.get("neighbors") or {}
    used = neighbors.get(address)
    own = {link["mac"] for link in other.links.values()}
    # in some clouds, one router answers for all addresses (proxy ARP)
    if not used or used in own or list(neighbors.values()).count(used) == len(neighbors) > 1:
        return
    change = repair(("ip", "neighbor", "del", address, "dev", host.interface)) if host.interface else None
    cause = observed("the packets go to a MAC address that the other host does not have")
    expected = next(
        (link["mac"] for link in other.links.values() if any(prefixed.startswith(f"{address}/") for prefixed in link["addresses"])), ""
    )
    seen, impact = f"{address} has the MAC address {used}", f"packets from this host do not reach {other.name}"
    fix = text(change, f"Delete the neighbor {address}")
    finding = Finding("F115", host.name, f"way to {other.name}", seen, expected, cause, impact, fix, change)
    yield Case(finding, NETWORK, frozenset((host.name, other.name)), causes=UNDERLAY, minor=True)
