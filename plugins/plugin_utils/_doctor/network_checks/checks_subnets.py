# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of overlay networks whose subnet a host uses, too. Docker does not compare them."""

from collections.abc import Iterator, Sequence

from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.evidence.cluster import Cluster
from ....module_utils._firewall.ruleset.matches import inside
from ....module_utils._networks.definitions.address_plan import DRAIN_FIRST, FREE_SUBNET, UsedSubnet, collect_host_addresses
from ..._results.common import LIVE_MANAGER_INFO
from ..findings.cases import BALANCER, NAMES, NETWORK, PATH, SIZE, TASKS, Case
from ..findings.model import HINT, Finding, Note, listed
from .checks_networks import SWARM
from .network_fixes import subnet_fix


def check_addresses(cluster: Cluster) -> Iterator[Case]:
    """Report the networks that hide addresses which are in use."""
    for network, uses in _overlaps(cluster):
        is_rejected = _overlaps_bridge(cluster, network)
        if not is_rejected and all(use.summary for use in uses):
            continue
        impact = "containers on the network do not reach these addresses"
        fix = subnet_fix(network, "a free subnet")
        if is_rejected:
            fix = f"{FREE_SUBNET}. To change {network['name']} instead, {DRAIN_FIRST}. {fix}"
        finding = Finding(
            id="F16" if is_rejected else "F15",
            host=SWARM,
            subject=f"network {network['name']}",
            seen=f"its subnet {', '.join(network['subnets'])} overlaps {_described(uses)}",
            expected="the subnets of overlay networks are free on each host",
            cause="Docker does not compare overlay networks with the addresses and routes of the hosts",
            impact="tasks are rejected on these hosts (Pool overlaps)" if is_rejected else impact,
            fix=fix,
        )
        causes = {TASKS, PATH, SIZE, BALANCER}
        if _hides_nameserver(cluster, network):
            causes.add(NAMES)
        yield Case(finding, NETWORK, networks=frozenset((network["name"],)), causes=frozenset(causes))


def wide_route_hints(cluster: Cluster) -> Iterator[Note]:
    """Name the networks inside of a route such as 10.0.0.0/8, most of whose addresses are not in use."""
    names: dict[str, list[str]] = {}
    for network, uses in _overlaps(cluster):
        if all(use.summary for use in uses) and not _overlaps_bridge(cluster, network):
            names.setdefault(_described(uses), []).append(network["name"])
    for routes, networks in names.items():
        text = f"inside of {routes}. Containers do not reach a machine that has an address in the subnet of their own network"
        yield Note(HINT, SWARM, f"network {listed(networks)}", text)


def _overlaps(cluster: Cluster) -> Iterator[tuple[Document, list[UsedSubnet]]]:
    hosts = [
        {"inventory_hostname": host.name, LIVE_MANAGER_INFO.name: {"addresses": host.evidence["addresses"], "membership": host.membership}}
        for host in cluster.active
        if host.evidence.get("addresses")
    ]
    used = [UsedSubnet(**use) for use in collect_host_addresses(hosts)["used_subnets"]]
    for network in cluster.networks:
        uses = [use for use in used if any(overlap(own, use.subnet) for own in network["subnets"])]
        if uses and network["driver"] == "overlay":
            yield network, uses


def _described(uses: Sequence[UsedSubnet]) -> str:
    return "; ".join(map(str, uses))


def _overlaps_bridge(cluster: Cluster, network: Document) -> bool:
    bridges = [bridge for host in cluster.active for bridge in (host.evidence.get("addresses") or {}).get("networks", ())]
    subnets = {subnet for bridge in bridges for subnet in bridge["subnets"]}
    return any(overlap(own, subnet) for own in network["subnets"] for subnet in subnets)


def _hides_nameserver(cluster: Cluster, network: Document) -> bool:
    groups = [group for host in cluster.active for group in (host.evidence.get("resolvers") or {}).get("groups", ())]
    servers = {server["address"] for group in groups for server in group["servers"]}
    servers.update(*(host.evidence.get("nameservers") or () for host in cluster.active))
    return any(inside(server, subnet) for server in servers for subnet in network["subnets"])
