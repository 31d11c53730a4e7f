# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Through which interface each host sends the traffic of containers, and how large its packets can be."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..._base.core.values import host_part
from ..._cluster.membership.addresses import is_address, resolved

Host = Mapping[str, Any]


def collect_underlays(hosts: Sequence[Host]) -> list[dict[str, Any]]:
    """Return the option `underlay` from the variables of hosts that have reported their `addresses`.

    The MTU of a host is the smallest of the interface with its data-path address and of the kernel's routes to the other hosts. A member
    reports these routes itself. A new host does not know its peers yet, so its `route_mtu` is from the preflight.
    """
    data_paths = [_data_path(host) for host in hosts]
    peers = set(data_paths)
    underlays = []
    for host, address in zip(hosts, data_paths):
        limits = list(_limits(host, address, peers))
        if limits:
            interface, mtu = min(limits, key=lambda limit: limit[1])
            underlay = {"host": str(host["inventory_hostname"]), "interface": interface, "mtu": mtu}
            # the option reserves room for the header, which newer Engines do themselves
            if ":" in address and not host["live_manager_info"]["addresses"].get("_counts_ipv6_header"):
                underlay["ipv6"] = True
            underlays.append(underlay)
    return underlays


def _data_path(host: Host) -> str:
    """Return the address for the traffic of containers: the current one of a member, otherwise the one in the inventory."""
    report = host["live_manager_info"]
    membership, address = report.get("membership") or {}, host.get("swarm_address")
    inventory = (host.get("swarm_data_path_addr"), address if isinstance(address, str) else "", host.get("ansible_host"))
    candidates = (membership.get("data_path_addr"), membership.get("node_addr"), *inventory)
    chosen = resolved(str(next(filter(None, candidates), "")), report["addresses"].get("_interfaces", {}))
    return str(ipaddress.ip_address(host_part(chosen))) if is_address(chosen) else chosen


def _limits(host: Host, address: str, peers: set[str]) -> Iterator[tuple[str, int]]:
    """Yield the interfaces that the packets of a host pass, each with an MTU."""
    report = host["live_manager_info"]["addresses"]
    interface = _interface(address, report)
    if interface in report["mtus"]:
        yield interface, int(report["mtus"][interface])
    for path in report.get("_paths", ()):
        if not peers.isdisjoint(set(path["peers"]) - {address}):
            yield path["interface"], int(path["mtu"])
    if host.get("route_mtu"):
        yield interface or "the route", int(host["route_mtu"])


def _interface(address: str, report: Mapping[str, Any]) -> str:
    """Return the interface with an address. The report of an earlier version, from a fact cache, shows it only by a route."""
    if not is_address(address):
        return address if address in report["mtus"] else ""
    if "_interfaces" in report or address not in report["addresses"]:
        return next((name for name, own in report.get("_interfaces", {}).items() if address in own), "")
    routes = [(ipaddress.ip_network(route["subnet"], strict=False), str(route["interface"])) for route in report["routes"]]
    covering = [(subnet.prefixlen, name) for subnet, name in routes if subnet.prefixlen > 1 and ipaddress.ip_address(address) in subnet]
    return max(covering, default=(0, ""))[1]
