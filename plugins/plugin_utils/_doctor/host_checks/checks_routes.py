# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the network configuration of each host: addresses, the default route, rules for routing and rp_filter."""

import ipaddress
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, Cluster, HostState, addresses_of
from ..findings.cases import BALANCER, ESP, NAMES, NETWORK, NODE, PATH, SIZE, TUNNEL, UNDERLAY, Case
from ..findings.model import HINT, Command, Finding, Note, observed, run_on, run_playbook
from ..findings.repairs import link_up, parameter, repair, text
from ..findings.restarts import interruption
from .checks_ways import PERMANENTLY, interface_is_up, interface_to, subnet_of

IPV4 = re.compile(r"(\d+\.){3}\d+(/\d+)?")
REJECTS = re.compile(r"from \S+(?: to \S+)? (?:blackhole|unreachable|prohibit)")
"""A rule that selects packets by their addresses alone."""
ALL_FILTERS = "net/ipv4/conf/all/rp_filter"
STRICT, LOOSE = "1", "2"
"""Values of rp_filter. The strict one drops packets whose replies would leave through another interface."""
BEHIND_NAT = "this node is behind NAT"
WITHOUT_NAT = (
    "Connect the nodes with private addresses or a tunnel: set such an address as swarm_address, and run the playbook readdress. "
    "It does not help to add the public address to the host"
)


def check_host_interfaces(cluster: Cluster) -> Iterator[Case]:
    """Report hosts whose interface to the other nodes is down."""
    for host in cluster.active:
        if interface_is_up(host):
            continue
        change, impact = link_up(host.interface), "this host and the other nodes do not reach each other"
        subject, cause = f"interface {host.interface}", observed("the interface with the address of the node is down")
        finding = Finding(
            "F105", host.name, subject, "it is down", "it is up", cause, impact, text(change, "Set it up"), change, outside_docker=True
        )
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=UNDERLAY | {NETWORK, NAMES})


def check_duplicate_addresses(cluster: Cluster) -> Iterator[Case]:
    """Report hosts that also have the address of another node."""
    for host in cluster.active:
        own = subnet_of(host, host.vtep)
        for name, link in host.links.items():
            for index, address in enumerate(link["addresses"]):
                plain = address.partition("/")[0]
                other = cluster.by_address.get(plain)
                # docker0 or a card for NAT can have the same address on all hosts
                if other is None or other is host or plain in (host.vtep, host.address) or not own or not overlap(plain, own):
                    continue
                # the kernel can delete later addresses of the same subnet together with the first one
                subnet = str(ipaddress.ip_interface(address).network)
                single = not any(overlap(later.partition("/")[0], subnet) for later in link["addresses"][index + 1 :])
                delete, add = (("ip", "address", action, address, "dev", name) for action in ("del", "add"))
                change = repair(delete, undo=(add,)) if single else None
                seen, cause = f"{name} also has the address {plain} of {other.name}", observed("two hosts answer for one address")
                impact, fix = f"packets for {other.name} reach this host", text(change, f"Delete {address} from {name}")
                finding = Finding("F115", host.name, f"interface {name}", seen, "each address is on one host", cause, impact, fix, change)
                scopes = (frozenset((host.name,)), frozenset((other.name,)))
                yield Case(finding, NETWORK, frozenset((host.name, other.name)), causes=UNDERLAY | {NETWORK}, scopes=scopes)


def check_duplicate_macs(cluster: Cluster) -> Iterator[Case]:
    """Report hosts of the same subnet with the same MAC address."""
    known: dict[tuple[str, str], HostState] = {}
    for host in cluster.active:
        mac, subnet = str((host.links.get(host.interface) or {"mac": ""})["mac"]), subnet_of(host, host.vtep)
        other = known.setdefault((subnet, mac), host)
        if not mac or not subnet or other is host:
            continue
        finding = Finding(
            id="F115",
            host=host.name,
            subject=f"interface {host.interface}",
            seen=f"its MAC address {mac} is also the one of {other.name}",
            expected="each interface has its own MAC address",
            cause=observed("a switch cannot tell the two hosts apart"),
            impact=f"packets for this host and for {other.name} reach one of them at random",
            fix="Give this machine its own MAC address, in its configuration or in that of its hypervisor",
        )
        scopes = (frozenset((host.name,)), frozenset((other.name,)))
        yield Case(finding, NETWORK, frozenset((host.name, other.name)), causes=UNDERLAY | {NETWORK}, scopes=scopes)


def check_rules(cluster: Cluster) -> Iterator[Case]:
    """Report rules for routing that reject the packets between the nodes. Those of containers are in checks_flows.py."""
    addresses = [f"{address}/32" for address in cluster.by_address if ":" not in address]
    for host in cluster.active:
        for rule in filter(REJECTS.fullmatch, host.kernel.get("rules") or ()):
            subnets = [word if "/" in word else f"{word}/32" for word in rule.split() if IPV4.fullmatch(word)]
            if subnets and all(any(overlap(subnet, used) for used in addresses) for subnet in subnets):
                seen, expected = f"the host has the rule `{rule}`", "no rule for the packets of the swarm"
                impact, fix = "packets between the nodes are lost", f"If the rule is not intended, delete it. {PERMANENTLY}"
                finding = Finding("F13", host.name, "rules for routing", seen, expected, "the rule rejects these packets", impact, fix)
                finding = replace(finding, commands=run_on(host.name, ("ip", "rule", "del", *rule.split())))
                yield Case(finding, NETWORK, frozenset((host.name,)), causes=UNDERLAY | {NAMES, NETWORK})


def check_default_routes(cluster: Cluster) -> Iterator[Case]:
    """Report hosts without a default route, although most others have one."""
    known = [host for host in cluster.active if host.evidence.get("addresses") and interface_is_up(host)]
    without = [host for host in known if all(route["subnet"] != "0.0.0.0/0" for route in host.evidence["addresses"]["routes"])]
    subnets = {host.name: subnet_of(host, host.vtep) for host in known}
    yield from _silent_gateways(known)
    hosts, missing = Counter(subnets.values()), Counter(subnets[host.name] for host in without)
    for host in without:
        # hosts of an internal subnet can have none on purpose
        if 2 * missing[subnets[host.name]] >= hosts[subnets[host.name]]:
            continue
        seen, impact = "the host has none", "its containers and published ports do not reach other networks"
        cause = observed("no route leads to other networks")
        fix, commands = _default_route(host, known)
        finding = Finding("F13", host.name, "default route", seen, "one, as on the other hosts", cause, impact, fix, commands=commands)
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=frozenset((NAMES,)))


def _silent_gateways(hosts: Sequence[HostState]) -> Iterator[Case]:
    """Report default routes to a gateway that is not there. If no host has one that answers, the network is isolated on purpose."""
    if not any(host.evidence.get("gateway_answers") for host in hosts):
        return
    for host in hosts:
        if host.evidence.get("gateway_answers") is not False:
            continue
        seen, cause = f"it leads to {host.kernel['routes'].get(DEFAULT_ROUTE)}", "this gateway does not answer ARP requests"
        impact = "its containers and published ports do not reach other networks"
        fix, commands = _default_route(host, hosts)
        finding = Finding("F13", host.name, "default route", seen, "a gateway that answers", cause, impact, fix, commands=commands)
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=frozenset((NAMES,)))


def _default_route(host: HostState, hosts: Sequence[HostState]) -> tuple[str, tuple[Command, ...]]:
    """Return the fix with a gateway that works for another host, and is in a subnet of this one."""
    own = host.kernel["routes"].get(DEFAULT_ROUTE, "")
    gateways = Counter(other.kernel["routes"].get(DEFAULT_ROUTE) for other in hosts if other.evidence.get("gateway_answers") is not False)
    for gateway, _count in gateways.most_common():
        interface = interface_to(host, gateway) if gateway else ""
        if interface and gateway != own:
            route = ("ip", "route", "replace", "default", "via", gateway, "dev", interface)
            return f"Use the gateway of the other hosts. {PERMANENTLY}", run_on(host.name, route)
    return "Start the gateway, or correct the default route in the network configuration of the host", ()


def check_advertised_addresses(cluster: Cluster) -> Iterator[Case]:
    """Report nodes that advertise an address in another subnet than the other nodes, although they have one in the same subnet.

    That can work, so it counts only if packets are lost.
    """
    subnets = {host.name: subnet_of(host, host.vtep) for host in cluster.active}
    usual, count = Counter(subnets.values()).most_common(1)[0] if subnets else ("", 0)
    if not usual or 2 * count <= len(subnets):
        return
    for host in cluster.active:
        own = next((address for link in host.links.values() for address in addresses_of(link) if subnet_of(host, address) == usual), "")
        if subnets[host.name] in ("", usual) or not own:
            continue
        variable = "swarm_address" if host.vtep == host.address else "swarm_data_path_addr"
        finding = Finding(
            id="F10",
            host=host.name,
            subject="address of the node",
            seen=f"this node uses {host.vtep}, but the other nodes use addresses in {usual}",
            expected=own,
            cause="the node joined with the address of another interface",
            impact="nodes drop container traffic that does not come from the data-path address of its sender",
            fix=f"Set `{variable}: {own}` for this host, and run the playbook readdress",
        )
        # such a node can lack its ingress sandbox, also after a restart of Docker (seen with Engine 26.1)
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=UNDERLAY | {BALANCER}, minor=True)


def behind_nat(cluster: Cluster) -> list[HostState]:
    """Return the nodes that others reach at an address that no host has."""
    used = {address for host in cluster.hosts for address in (host.evidence.get("addresses") or {}).get("addresses", ())}
    lacking = [host for host in cluster.active if host.lacks_address and host.address not in used]
    return [host for host in lacking if any(_reaches(other, host.address) for other in cluster.active if other is not host)]


def _reaches(host: HostState, address: str) -> bool:
    """An old address can now belong to a node of another swarm, so it must also be in the gossip."""
    is_peer = any(address in network["peers"].values() for _name, network in host.overlay_networks)
    return is_peer and (host.evidence.get("reach") or {}).get(address, {}).get("7946/tcp") == ""


def check_translated(cluster: Cluster) -> Iterator[Case]:
    """Report nodes behind NAT, if packets of encrypted networks are lost. IPsec needs the same addresses at both ends."""
    for host in behind_nat(cluster) if cluster.encrypted else ():
        finding = Finding(
            id="F10",
            host=host.name,
            subject="address of the node",
            seen=f"the other nodes reach it at {host.address}, which none of its interfaces has",
            expected="the nodes reach each other without NAT",
            cause=BEHIND_NAT,
            impact="plain networks work, but encrypted ones do not work between this node and the others",
            fix=WITHOUT_NAT,
        )
        yield Case(finding, NODE, frozenset((host.name,)), frozenset(cluster.encrypted), frozenset((ESP, PATH, SIZE, TUNNEL)), minor=True)


def nat_hints(cluster: Cluster, cases: Sequence[Case]) -> Iterator[Note]:
    """Name the nodes behind NAT that have no finding for it."""
    for host in behind_nat(cluster):
        if not any(case.finding.host == host.name and case.finding.cause == BEHIND_NAT for case in cases):
            yield Note(HINT, host.name, "node", f"{BEHIND_NAT}, which plain networks can cross, and encrypted ones cannot")


def with_owner(cluster: Cluster, case: Case) -> Case:
    """Let a node that advertises the address of another one explain what fails there, too."""
    host = cluster.by_name[case.finding.host]
    owner = cluster.by_address.get(host.address, host)
    if owner is host or owner.lacks_address:
        return case
    commands = (*run_playbook("readdress"), *run_playbook("mend", *interruption(cluster, [owner.name])))
    return replace(case, finding=replace(case.finding, commands=commands), scopes=(*case.scopes, frozenset((owner.name,))))


def check_filters(cluster: Cluster) -> Iterator[Case]:
    """Report hosts that drop packets which arrive on another interface than the replies would take.

    This counts only if packets are lost.
    """
    for host in cluster.active:
        found = host.kernel.get("parameters") or {}
        strict = [key for key, value in found.items() if key.endswith("/rp_filter") and value == STRICT]
        drops = host.kernel.get("reverse_path_drops")
        cards = [link for link in host.links.values() if link["kind"] not in ("veth", "bridge") and link["addresses"]]
        # lo is one of them
        if strict and drops and len(cards) > 2:
            # the kernel uses the higher one of the values for all interfaces and for each
            key = strict[0] if len(strict) == 1 else ALL_FILTERS
            change = parameter(key, LOOSE, found[key])
            finding = Finding(
                id="F13",
                host=host.name,
                subject=strict[0].replace("/", "."),
                seen=f"{STRICT}, and it has dropped {drops} packets during the diagnosis",
                expected=f"{LOOSE} on hosts with several interfaces",
                cause="packets arrive on another interface than the replies would take, so the kernel drops them",
                impact="other nodes do not reach this host",
                fix="Use the loose filter. Set `host_rp_filter: 2` to keep it",
                commands=run_on(host.name, *change.commands) if change else (),
                repair=change,
            )
            yield Case(finding, NETWORK, frozenset((host.name,)), causes=UNDERLAY, minor=True)
