# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The address of a host in the swarm, if the inventory has only the way for SSH: a name, an address behind NAT, or a forwarded port."""

import ipaddress
from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from ...module_utils._base.core.docker_names import NEW_VXLAN
from ...module_utils._base.core.table import Document
from ...module_utils._base.core.values import host_part
from ...module_utils._base.core.wording import list_names
from ...module_utils._cluster.membership.addresses import is_address, resolved

NOT_FOR_NODES = ("lo", "docker", "br-", "veth", "virbr", NEW_VXLAN)
"""Interfaces that lead to no other host begin with these letters."""
type Interfaces = Mapping[str, Sequence[str]]


def is_loopback(configured: str) -> bool:
    """Return whether a value of the inventory is a loopback address."""
    return is_address(configured) and ipaddress.ip_address(host_part(configured)).is_loopback


def is_missing(configured: str, report: Document) -> bool:
    """Return whether a value of the inventory is an address that no interface of the host has. False if it has not reported them."""
    if not is_address(configured) or not report.get("interfaces"):
        return False
    own = {ipaddress.ip_address(address) for addresses in report["interfaces"].values() for address in addresses}
    return ipaddress.ip_address(host_part(configured)) not in own


def only_for_ssh(ssh_addresses: Mapping[str, str], reports: Mapping[str, Document]) -> set[str]:
    """Return the hosts whose address for SSH is not their address in the swarm.

    If a host that has answered is behind NAT, the addresses of those that have not answered are probably translated, too.
    """
    translated = {host for host, address in ssh_addresses.items() if is_missing(address, reports.get(host, {}))}
    if translated:
        translated.update(host for host in ssh_addresses if host not in reports)
    return translated | {host for host, address in ssh_addresses.items() if is_loopback(address)}


def choose_addresses(
    configured: Mapping[str, str], reports: Mapping[str, Document], managers: Sequence[str], translated: Collection[str]
) -> tuple[dict[str, str], list[str]]:
    """Return the address of each host whose `configured` value is a name or `translated`, and a problem if the choice is not clear.

    `reports` has the result of cluster_info for each host that has answered.
    """
    named = [host for host, report in reports.items() if _is_name(configured[host], report) or host in translated]
    if not named:
        return {}, []
    candidates = _unique_candidates(reports)
    chosen = {host: _own_address(reports[host]) or _only(candidates[host]) for host in named}
    # if no manager has a known address, the managers use the one by which they reach the other hosts
    hosts = [host for host in (*managers, *configured) if host in chosen or host not in translated]
    target = ""
    for host in hosts:
        interfaces = reports.get(host, {}).get("interfaces") or {}
        address = chosen.get(host, resolved(configured[host], interfaces))
        if is_address(address):
            target = address
            break
    for host in named:
        if target and not chosen[host]:
            chosen[host] = _only(_toward(target, reports[host], candidates[host]))
    unclear = [host for host in named if not chosen[host]]
    problems = []
    if unclear:
        first = unclear[0]
        problems.append(_unclear(unclear, configured[first], reports[first], candidates[first]))
    return {host: address for host, address in chosen.items() if address}, problems


def wrong_address(variable: str, configured: Mapping[str, str], reports: Mapping[str, Document]) -> str:
    """Return the problem of the hosts that cannot join with the address that a variable has for them, with the line that corrects it."""
    hosts = list(configured)
    first = hosts[0]
    address = host_part(configured[first])
    candidates = _unique_candidates(reports)[first]
    reason = f"{address} is not an address of {first}, which has {_listed(usable_addresses(reports[first]['interfaces']))}"
    if is_loopback(address):
        reason = f"{address} is a loopback address, at which no other host reaches {first}"
    where = "these hosts" if len(hosts) > 1 else "this host"
    return f"{list_names(hosts)}: {variable} {reason}. Set `{variable}: {_example(candidates)}` for {where}, or remove the variable."


def usable_addresses(interfaces: Interfaces) -> dict[str, str]:
    """Return the addresses at which other hosts can reach a host, each with its interface. IPv6 ones only if it has no others."""
    outward = {name: own for name, own in interfaces.items() if not name.startswith(NOT_FOR_NODES)}
    found = {ipaddress.ip_address(address): name for name, own in outward.items() for address in own}
    usable = [address for address in found if not (address.is_link_local or address.is_loopback)]
    ipv4 = [address for address in usable if address.version == 4]
    return {str(address): found[address] for address in ipv4 or usable}


def _is_name(configured: str, report: Document) -> bool:
    return "_name_addresses" in report and not is_address(configured) and host_part(configured) not in report["interfaces"]


def _own_address(report: Document) -> str:
    """Return the address with which the host joined, else the one that its name has on the host itself."""
    usable = usable_addresses(report.get("interfaces") or {})
    own = [address for address in report.get("_name_addresses", ()) if address in usable]
    return str(report["membership"]["node_addr"] or _only(own))


def _only(addresses: Collection[str]) -> str:
    return next(iter(addresses)) if len(addresses) == 1 else ""


def _unique_candidates(reports: Mapping[str, Document]) -> dict[str, dict[str, str]]:
    """Return the usable addresses of each host that no other host has. VirtualBox and QEMU give each machine 10.0.2.15."""
    usable = {host: usable_addresses(report.get("interfaces") or {}) for host, report in reports.items()}
    owners = Counter(address for own in usable.values() for address in own)
    return {host: {address: name for address, name in own.items() if owners[address] == 1} for host, own in usable.items()}


def _toward(target: str, report: Document, candidates: Mapping[str, str]) -> dict[str, str]:
    """Return the candidates from which the kernel can send to an address: those on the interface of the most specific route."""
    address = ipaddress.ip_address(target)
    routes = [(ipaddress.ip_network(route["subnet"]), route["interface"]) for route in (report.get("addresses") or {}).get("routes", ())]
    matching = [(subnet, interface) for subnet, interface in routes if address in subnet]
    subnet, interface = max(matching, key=lambda route: route[0].prefixlen, default=((), ""))
    on_interface = {own: name for own, name in candidates.items() if name == interface}
    in_subnet = {own: name for own, name in on_interface.items() if ipaddress.ip_address(own) in subnet}
    return in_subnet or on_interface or dict(candidates)


def _listed(addresses: Mapping[str, str]) -> str:
    return ", ".join(f"{address} on {interface}" for address, interface in addresses.items()) or "no usable address"


def _example(candidates: Mapping[str, str]) -> str:
    """Return a value for swarm_address: the first interface, or its first address if its name would stand for several."""
    address, interface = next(iter(candidates.items()), ("", "eth1"))
    return address if list(candidates.values()).count(interface) > 1 else interface


def _unclear(hosts: Sequence[str], configured: str, report: Document, candidates: Mapping[str, str]) -> str:
    first, usable = hosts[0], usable_addresses(report.get("interfaces") or {})
    if usable and not candidates:
        return (
            f"{list_names(hosts)}: no address is suitable for the swarm. {first} has only {_listed(usable)}, which another host has, too. "
            "Connect the hosts with a private network or a tunnel, and set its interface, for example `swarm_address: eth1`."
        )
    reason = "leads to no other host from" if is_loopback(configured) else "is no address or interface of"
    return (
        f"{list_names(hosts)}: the address for the swarm is not clear. {configured} {reason} {first}, "
        f"which has {_listed(usable)}. Set the interface or the address, for example `swarm_address: {_example(candidates)}`."
    )
