# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the way from each host to the other ones: routes, source addresses and neighbors."""

from __future__ import annotations

import ipaddress
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from ...module_utils._evidence.cluster import DEFAULT_ROUTE, GWBRIDGE, Cluster, HostState, addresses_of
from ...module_utils._membership.addresses import overlap
from .cases import BALANCER, NAMES, NETWORK, TUNNEL, UNDERLAY, Case
from .model import Finding, Repair
from .repairs import link_up, parameter, repair, text

CAUSES = UNDERLAY | {TUNNEL}
OTHER = "the network configuration of this host differs from that of the others"
IPV4 = re.compile(r"(\d+\.){3}\d+(/\d+)?")
REJECTED = ("blackhole", "unreachable", "prohibit")
STRICT, LOOSE = "1", "2"
"""Values of rp_filter. The strict one drops packets whose replies would leave through another interface."""


def _case(
    host: HostState, other: HostState, identity: str, seen: str, expected: str, cause: str, fix: str, change: Repair | None, minor: bool
) -> Case:
    finding = Finding(
        id=identity,
        host=host.name,
        subject=f"way to {other.name}",
        seen=seen,
        expected=expected,
        cause=cause,
        impact=f"packets from this host do not reach {other.name}",
        fix=text(change, fix),
        repair=change,
    )
    hosts = frozenset((host.name, other.name))
    return Case(finding, NETWORK, hosts, causes=CAUSES, minor=minor)


def check_host_interfaces(cluster: Cluster) -> Iterator[Case]:
    """Hosts whose interface to the other nodes is down."""
    for host in cluster.active:
        if _interface_is_up(host):
            continue
        change, impact = link_up(host.interface), "this host and the other nodes do not reach each other"
        subject, cause = f"interface {host.interface}", "another program or user set it down"
        finding = Finding(
            "F105", host.name, subject, "it is down", "it is up", cause, impact, text(change, "Set it up"), change, outside_docker=True
        )
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=CAUSES | {NETWORK})


def _interface_is_up(host: HostState) -> bool:
    return not host.interface or bool(host.links[host.interface]["up"])


def check_duplicate_addresses(cluster: Cluster) -> Iterator[Case]:
    """Hosts that also have the address of another node."""
    for host in cluster.active:
        own = _subnet(host, host.vtep)
        for name, link in host.links.items():
            for index, address in enumerate(link["addresses"]):
                plain = address.partition("/")[0]
                other = cluster.by_address.get(plain)
                # docker0 or a card for NAT can have the same address on all hosts
                if other is None or other is host or plain in (host.vtep, host.address) or not own or not overlap(plain, own):
                    continue
                # the kernel can delete later addresses of the same subnet together with the first one
                subnet = str(ipaddress.ip_interface(address).network)
                single = not any(overlap(each.partition("/")[0], subnet) for each in link["addresses"][index + 1 :])
                delete, add = (("ip", "address", action, address, "dev", name) for action in ("del", "add"))
                change = repair(delete, undo=(add,)) if single else None
                seen, cause = f"{name} also has the address {plain} of {other.name}", "it was added by hand, or by a wrong configuration"
                impact, fix = f"packets for {other.name} reach this host", text(change, f"Delete {address} from {name}")
                finding = Finding("F115", host.name, f"interface {name}", seen, "each address is on one host", cause, impact, fix, change)
                scopes = (frozenset((host.name,)), frozenset((other.name,)))
                yield Case(finding, NETWORK, frozenset((host.name, other.name)), causes=CAUSES | {NETWORK}, scopes=scopes)


def check_duplicate_macs(cluster: Cluster) -> Iterator[Case]:
    """Hosts of the same subnet with the same MAC address."""
    known: dict[tuple[str, str], HostState] = {}
    for host in cluster.active:
        mac, subnet = str((host.links.get(host.interface) or {"mac": ""})["mac"]), _subnet(host, host.vtep)
        other = known.setdefault((subnet, mac), host)
        if not mac or not subnet or other is host:
            continue
        finding = Finding(
            id="F115",
            host=host.name,
            subject=f"interface {host.interface}",
            seen=f"its MAC address {mac} is also the one of {other.name}",
            expected="each interface has its own MAC address",
            cause="the machine was cloned, or the address was changed",
            impact=f"packets for this host and for {other.name} reach one of them at random",
            fix="Give this machine its own MAC address, in its configuration or in that of its hypervisor",
        )
        scopes = (frozenset((host.name,)), frozenset((other.name,)))
        yield Case(finding, NETWORK, frozenset((host.name, other.name)), causes=CAUSES | {NETWORK}, scopes=scopes)


def check_rules(cluster: Cluster) -> Iterator[Case]:
    """Rules for routing that the kernel does not create. One that rejects packets of containers or nodes is always reported."""
    addresses = [f"{address}/32" for address in cluster.by_address if ":" not in address]
    for host in cluster.active:
        bridge = (host.networks.get(GWBRIDGE) or {"subnets": ()})["subnets"]
        for rule in host.kernel.get("rules") or ():
            words = [word if "/" in word else f"{word}/32" for word in rule.split() if IPV4.fullmatch(word)]
            affects = any(overlap(word, each) for word in words for each in (*bridge, *addresses) if ":" not in each)
            finding = Finding(
                id="F13",
                host=host.name,
                subject="rules for routing",
                seen=f"the host has the rule `{rule}`",
                expected="no rule for the packets of the swarm",
                cause="another program or user added it",
                impact="packets of this host or of its containers are lost, or take another way",
                fix=f"If this is not intended, run `ip rule del {rule}`",
            )
            rejects = rule.endswith(REJECTED) and "fwmark" not in rule
            # the rules of a VPN select other packets
            if affects or rejects or rule.rpartition(" lookup ")[2] in (host.kernel.get("tables") or ()) or " dport " in rule:
                yield Case(finding, NETWORK, frozenset((host.name,)), causes=CAUSES, minor=not (affects and rejects))


def check_default_routes(cluster: Cluster) -> Iterator[Case]:
    """Hosts without a default route, although most others have one."""
    known = [host for host in cluster.active if host.evidence.get("addresses") and _interface_is_up(host)]
    without = [host for host in known if all(route["subnet"] != "0.0.0.0/0" for route in host.evidence["addresses"]["routes"])]
    subnets = {host.name: _subnet(host, host.vtep) for host in known}
    yield from _other_gateways(known, subnets)
    hosts, missing = Counter(subnets.values()), Counter(subnets[host.name] for host in without)
    for host in without:
        # hosts of an internal subnet can have none on purpose
        if 2 * missing[subnets[host.name]] >= hosts[subnets[host.name]]:
            continue
        seen, impact = "the host has none", "its containers and published ports do not reach other networks"
        fix = "Run `ip route add default via GATEWAY`, and correct the network configuration of the host"
        finding = Finding("F13", host.name, "default route", seen, "one, as on the other hosts", OTHER, impact, fix)
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=frozenset((NAMES,)))


def _other_gateways(hosts: Sequence[HostState], subnets: Mapping[str, str]) -> Iterator[Case]:
    """Hosts whose default route leads to another gateway than that of all other hosts in their subnet."""
    gateways = {host.name: host.kernel["routes"].get(DEFAULT_ROUTE, "") for host in hosts}
    used: dict[str, Counter[str]] = {}
    for host in hosts:
        used.setdefault(subnets[host.name], Counter())[gateways[host.name]] += 1
    for host in hosts:
        own, others = gateways[host.name], used[subnets[host.name]]
        usual, count = others.most_common(1)[0]
        if own in ("", usual) or len(others) > 2 or others[own] > 1 or count < 2 or not usual:
            continue
        if not overlap(f"{own}/32", subnets[host.name]):
            # a host can have its default route on another interface
            continue
        seen, expected = f"it leads to {own}", f"{usual}, as on the other hosts"
        impact = "its containers and published ports can fail to reach other networks"
        fix = f"Run `ip route replace default via {usual}`, and correct the network configuration of the host"
        finding = Finding("F13", host.name, "default route", seen, expected, OTHER, impact, fix)
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=frozenset((NAMES,)))


def check_routes(cluster: Cluster) -> Iterator[Case]:
    """How each host sends packets to the other ones. Most differences can be correct, and count only if packets are lost."""
    for host in cluster.active:
        if not _interface_is_up(host):
            continue
        own = _subnet(host, host.vtep)
        listed = (host.evidence.get("addresses") or {"routes": ()})["routes"]
        routes = [str(route["subnet"]) for route in listed if own and overlap(route["subnet"], own)]
        for address, found in (host.evidence.get("reach") or {}).items():
            other = cluster.by_address.get(address)
            if other is None or other is host:
                continue
            if found["error"]:
                seen, cause = (
                    f"the kernel has no route to {address}: {found['error']}",
                    "a route is missing, or a blackhole route rejects the packets",
                )
                fix = f"Run `ip route get {address}` and `ip route`, and correct the routes of this host"
                yield _case(host, other, "F13", seen, "a route through the network between the hosts", cause, fix, None, minor=False)
            yield from _neighbor(host, other, address)
            if address == other.vtep and found["source"] not in ("", host.vtep):
                seen, cause = f"packets to {address} leave with the source address {found['source']}", "the routes prefer another interface"
                fix = f"Add a route to {address} with the source address {host.vtep}, and set `rp_filter` to 2 in host_rp_filter"
                yield _case(host, other, "F13", seen, f"{host.vtep}, the data-path address of this node", cause, fix, None, minor=True)
            route = _other_route(own, routes, address)
            if route:
                seen, cause = f"packets to {address} use the route {route}", "a route was added or deleted"
                fix = f"Run `ip route get {address}`, and delete the wrong route"
                yield _case(host, other, "F13", seen, own, cause, fix, None, minor=True)


def _other_route(own: str, routes: Sequence[str], address: str) -> str:
    """The route to an address in the `own` subnet, if it is not the one of this subnet. `routes` are those that overlap the subnet."""
    if not own or ":" in own or ":" in address or not overlap(address, own):
        return ""
    used = [subnet for subnet in routes if overlap(address, subnet)]
    best = max(used, key=lambda subnet: int(subnet.rpartition("/")[2]), default=own)
    return "" if best == own else best


def _neighbor(host: HostState, other: HostState, address: str) -> Iterator[Case]:
    """The MAC address that the host uses for another one. Behind a router, it is the one of the router."""
    used = (host.kernel.get("neighbors") or {}).get(address)
    own = {link["mac"] for link in other.links.values()}
    if not used or used in own:
        return
    change = repair(("ip", "neighbor", "del", address, "dev", host.interface)) if host.interface else None
    cause = "another machine uses the same address, or the entry was set permanently"
    expected = next((link["mac"] for link in other.links.values() if any(each.startswith(f"{address}/") for each in link["addresses"])), "")
    yield _case(
        host, other, "F115", f"{address} has the MAC address {used}", expected, cause, f"Delete the neighbor {address}", change, minor=True
    )


def check_advertised_addresses(cluster: Cluster) -> Iterator[Case]:
    """Nodes that advertise an address in another subnet than the other nodes, although they have one in the same subnet."""
    subnets = {host.name: _subnet(host, host.vtep) for host in cluster.active}
    usual, count = Counter(subnets.values()).most_common(1)[0] if subnets else ("", 0)
    if not usual or 2 * count <= len(subnets):
        return
    for host in cluster.active:
        own = next((address for link in host.links.values() for address in addresses_of(link) if _subnet(host, address) == usual), "")
        if subnets[host.name] in ("", usual) or not own:
            continue
        finding = Finding(
            id="F10",
            host=host.name,
            subject="address of the node",
            seen=f"this node uses {host.vtep}, but the other nodes use addresses in {usual}",
            expected=own,
            cause="the node joined with the address of another interface",
            impact="packets of encrypted networks are lost, and the others can take a slow way",
            fix=f"Set `swarm_address: {own}` for this host, and run the playbook readdress",
        )
        # such a node can lack its ingress sandbox, also after a restart of Docker (seen with Engine 26.1)
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=CAUSES | {BALANCER})


def _subnet(host: HostState, address: str) -> str:
    """The subnet of an address on an interface of the host."""
    found = (each for link in host.links.values() for each in link["addresses"] if each.startswith(f"{address}/"))
    return next((str(ipaddress.ip_interface(each).network) for each in found), "")


def check_filters(cluster: Cluster) -> Iterator[Case]:
    """Hosts that drop packets which arrive on another interface than the replies would take. This counts only if packets are lost."""
    for host in cluster.active:
        found = host.kernel.get("parameters") or {}
        strict = [key for key, value in found.items() if key.endswith("/rp_filter") and value == STRICT]
        drops = host.kernel.get("reverse_path_drops")
        cards = [link for link in host.links.values() if link["kind"] not in ("veth", "bridge") and link["addresses"]]
        # lo is one of them
        if strict and drops and len(cards) > 2:
            change = parameter(strict[0], LOOSE, STRICT)
            finding = Finding(
                id="F13",
                host=host.name,
                subject=strict[0].replace("/", "."),
                seen=f"{STRICT}, and it has dropped {drops} packets",
                expected=f"{LOOSE} on hosts with several interfaces",
                cause="packets arrive on another interface than the replies would take, so the kernel drops them",
                impact="other nodes do not reach this host",
                fix=text(change, "") + ". Set `host_rp_filter: 2` to keep it",
                repair=change,
            )
            yield Case(finding, NETWORK, frozenset((host.name,)), causes=CAUSES, minor=True)
