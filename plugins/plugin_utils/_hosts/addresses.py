# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The address of a host in the swarm, if the inventory has only its name: one of DNS, or an alias of ssh."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence

from ...module_utils._core.table import Document
from ...module_utils._membership.addresses import host_part, is_address, resolved
from ...module_utils._networks.address_plan import list_names

NOT_FOR_NODES = ("lo", "docker", "br-", "veth", "virbr", "vx-")
"""Interfaces that lead to no other host begin with these letters."""


def choose_addresses(
    configured: Mapping[str, str], reports: Mapping[str, Document], managers: Sequence[str]
) -> tuple[dict[str, str], list[str]]:
    """The address of each host whose `configured` address is a name, and a problem if hosts have several that could be meant.

    `reports` has the result of cluster_info for each host that has answered.
    """
    named = [host for host, report in reports.items() if _is_name(configured[host], report)]
    chosen = {host: _own_address(reports[host]) for host in named}
    # if no manager has a known address, the managers use the one by which they reach the other hosts
    hosts = (*managers, *configured)
    known = (chosen.get(host, resolved(configured[host], reports.get(host, {}).get("interfaces") or {})) for host in hosts)
    target = next((address for address in known if is_address(address)), "")
    # the managers come first, since the others must reach them
    for host in sorted(named, key=lambda name: name not in managers):
        candidates = _candidates(reports[host])
        if not chosen[host] and target:
            candidates = _toward(target, reports[host], candidates)
        chosen[host] = chosen[host] or (next(iter(candidates)) if len(candidates) == 1 else "")
        target = target or (chosen[host] if host in managers else "")
    unclear = [host for host in named if not chosen[host]]
    return {host: address for host, address in chosen.items() if address}, [_unclear(unclear, configured, reports)] if unclear else []


def _is_name(configured: str, report: Document) -> bool:
    return "_name_addresses" in report and not is_address(configured) and host_part(configured) not in report["interfaces"]


def _own_address(report: Document) -> str:
    """The address with which the host has joined, else the one that its name has on the host itself."""
    candidates = _candidates(report)
    own = [address for address in report["_name_addresses"] if address in candidates]
    return str(report["membership"]["node_addr"] or (own[0] if len(own) == 1 else ""))


def _candidates(report: Document) -> dict[str, str]:
    """The addresses at which other hosts can reach a host, each with its interface. IPv6 ones only if it has no others."""
    interfaces = {name: own for name, own in report["interfaces"].items() if not name.startswith(NOT_FOR_NODES)}
    found = {ipaddress.ip_address(address): name for name, own in interfaces.items() for address in own}
    usable = [address for address in found if not (address.is_link_local or address.is_loopback)]
    return {str(address): found[address] for address in [each for each in usable if each.version == 4] or usable}


def _toward(target: str, report: Document, candidates: Mapping[str, str]) -> dict[str, str]:
    """The candidates from which the kernel can send to an address: those on the interface of the most specific route."""
    address = ipaddress.ip_address(target)
    routes = [(ipaddress.ip_network(route["subnet"]), route["interface"]) for route in (report.get("addresses") or {}).get("routes", ())]
    subnet, interface = max((route for route in routes if address in route[0]), key=lambda route: route[0].prefixlen, default=((), ""))
    on_interface = {own: name for own, name in candidates.items() if name == interface}
    return {own: name for own, name in on_interface.items() if ipaddress.ip_address(own) in subnet} or on_interface or dict(candidates)


def _unclear(hosts: Sequence[str], configured: Mapping[str, str], reports: Mapping[str, Document]) -> str:
    candidates = _candidates(reports[hosts[0]])
    own = ", ".join(f"{address} on {interface}" for address, interface in candidates.items()) or "no usable address"
    return (
        f"{list_names(hosts)}: the address for the swarm is not clear. {configured[hosts[0]]} is no address or interface of {hosts[0]}, "
        f"which has {own}. Set the interface or the address, for example `swarm_address: {next(iter(candidates.values()), 'eth0')}`."
    )
