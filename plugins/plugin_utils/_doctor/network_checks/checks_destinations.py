# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Addresses and ports of services behind which the packets of a client reach no task."""

from collections.abc import Iterator
from ipaddress import ip_address

from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.evidence.activity import UdpFlow
from ....module_utils._diagnosis.evidence.cluster import GWBRIDGE, Cluster, HostState, addresses_of
from ..findings.cases import BALANCER, CHECK, PORT, Case
from ..findings.model import Finding, listed, run_on
from .network_fixes import subnet_fix


def check_virtual_ips(cluster: Cluster) -> Iterator[Case]:
    """Find virtual IPs in another subnet than the load balancer of a node, which must answer for them."""
    dead: dict[str, list[tuple[str, str, str]]] = {}
    for host in cluster.active:
        for name, network in host.overlay_networks:
            for service, vip in _outside_of_balancer(network):
                dead.setdefault(name, []).append((host.name, service, vip))
    networks = {name: network for host in cluster.active for name, network in host.overlay_networks}
    networks.update({network["name"]: network for network in cluster.networks})
    for name, entries in dead.items():
        hosts = sorted({host for host, _service, _vip in entries})
        vips = sorted({f"{vip} of {service}" for _host, service, vip in entries})
        finding = Finding(
            id="F147",
            host="swarm",
            subject=f"network {name}",
            seen=f"the virtual IP {listed(vips)} is in another subnet than the load balancer on {listed(hosts)}",
            expected="",
            cause="the network has several subnets, and the load balancer of a node has an address in only one",
            impact="containers on these nodes do not reach these services by their names",
            fix=subnet_fix(networks[name], "one larger subnet"),
        )
        services = frozenset(service for _host, service, _vip in entries)
        yield Case(finding, BALANCER, causes=frozenset((CHECK,)), proven=True, services=services)


def _outside_of_balancer(network: Document) -> Iterator[tuple[str, str]]:
    if len(network["subnets"]) < 2:
        return
    balancers = [address for address, endpoint in network["endpoints"].items() if not endpoint["name"]]
    for subnet in network["subnets"]:
        if not any(overlap(f"{address}/32", subnet) for address in balancers):
            continue
        for name, service in network["services"].items():
            if service["vip"] and not overlap(f"{service['vip']}/32", subnet):
                yield name, service["vip"]


def check_udp_flows(cluster: Cluster) -> Iterator[Case]:
    """Find senders whose entry in conntrack is older than the rule for NAT (moby/moby#8795)."""
    published = {}
    for service in cluster.services:
        for port in service["ports"]:
            if port["protocol"] == "udp":
                published[port["published"]] = (service["name"], port["mode"])
    for host in cluster.active:
        for document in host.evidence.get("udp_flows") or ():
            flow = UdpFlow(**document)
            if flow.port not in published:
                continue
            name, mode = published[flow.port]
            still_sends = any(flow.age < task["age"] for task in cluster.running(name))
            if still_sends and _misses_task(host, flow, mode):
                yield _stale_flow(host, flow, name)


def _misses_task(host: HostState, flow: UdpFlow, mode: str) -> bool:
    if flow.receiver == flow.address:
        # dockerd never reads its own socket. In host mode, docker-proxy does
        return mode == "ingress" and not ip_address(flow.address).is_loopback
    subnets = host.networks.get(GWBRIDGE, {}).get("subnets", ())
    if not any(overlap(f"{flow.receiver}/32", subnet) for subnet in subnets):
        return False
    links = [link for state in host.namespaces.values() for link in state["links"].values()]
    return not any(flow.receiver in addresses_of(link) for link in links)


def _stale_flow(host: HostState, flow: UdpFlow, service: str) -> Case:
    finding = Finding(
        id="F148",
        host=host.name,
        subject=f"port {flow.port}/udp of {service}",
        seen=f"the datagrams of {flow.sender} end at {flow.receiver}, and reach no task",
        expected="",
        cause="conntrack knows this flow from before the current rule for NAT, and each datagram renews the entry",
        impact="the datagrams of this sender are lost. New senders work",
        fix="",
        commands=run_on(host.name, ("conntrack", "-D", "-p", "udp", "--dport", str(flow.port))),
    )
    return Case(finding, PORT, frozenset((host.name,)))
