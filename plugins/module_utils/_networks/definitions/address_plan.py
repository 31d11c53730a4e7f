# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks subnets and MTUs of overlay networks against the routes, addresses and interfaces of all hosts.

Docker does not check them: the manager that allocates a subnet does not know the routes of the hosts (moby daemon/network.go:
InferReservedNetworks is for local networks only), and the overlay driver assumes an MTU of 1500 between the nodes.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Union

from ..._base.core.bridge_subnets import SMALLEST_SUMMARY, SSH_CLIENT, LocalAddresses, describe
from ..._base.core.context import Context
from ..._base.core.errors import InvalidOption
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem
from ..._base.core.values import host_part, overlap, subnet
from ..._base.core.wording import list_names
from ..._cluster.membership.addresses import is_address, resolved
from .model import DEFAULT_MTU, container_mtu, is_encrypted, requested_driver, subnets_of, underlay_mtu
from .pools import DefaultPools

Host = Mapping[str, Any]
Network = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]
IPV6_HEADER = 20
"""The outer header of IPv6 is this many bytes larger than that of IPv4, for which the driver calculates (moby overlay.go: vxlanEncap)."""
DEFAULT_ROUTE_PREFIX = 1
"""Routes to /0 are default routes. VPNs replace them with two routes to /1."""
FREE_SUBNET = "Remove the network of the host (`docker network rm`), or recreate it with another subnet"
REPLACE_INGRESS = "run `site -e ingress_replace=in_use`"
DRAIN_FIRST = "first drain the nodes that reject its tasks (`docker node update --availability drain`)"


@dataclass(frozen=True)
class UsedSubnet:
    """A subnet that hosts use, and what uses it ("route on eth0 of node1, node2")."""

    subnet: str
    used_by: str

    def __str__(self) -> str:
        return f"{self.subnet} ({self.used_by})"

    @property
    def summary(self) -> bool:
        """Return whether this is a wide route, and not a network with hosts."""
        return _is_summary(_network(self.subnet))


@dataclass(frozen=True)
class Underlay:
    """The interface through which a host sends the traffic of containers, and whether it uses IPv6 for that."""

    host: str
    interface: str
    mtu: int
    ipv6: bool = False

    @property
    def extra_header(self) -> int:
        """Return the bytes of each packet that the overlay driver does not count."""
        return IPV6_HEADER if self.ipv6 else 0


@dataclass(frozen=True)
class HostAddresses:
    """The subnets and underlays of all hosts. If empty, nothing is checked.

    In `site`, the plan also needs what the run will have created before: the `new_pools` of a swarm that does not exist yet, and the
    `networks` of the inventory, by name with their requested subnets. `ingress_subnet` is the one that was chosen for a new swarm.
    `config_only` has the names of the config-only networks in the inventory of the manager.
    `bridges` are those of the used subnets that belong to bridge networks.
    `local` has the other machines that the hosts talk to. Chosen subnets avoid them, and requested ones are not refused for them.
    """

    used_subnets: tuple[UsedSubnet, ...] = ()
    underlays: tuple[Underlay, ...] = ()
    new_pools: DefaultPools | None = None
    networks: Mapping[str, Sequence[str]] = field(default_factory=dict)
    ingress_subnet: str = ""
    config_only: Sequence[str] = ()
    bridges: Sequence[str] = ()
    local: LocalAddresses = field(default_factory=LocalAddresses)

    @cached_property
    def remote(self) -> dict[str, str]:
        """Return the other machines that are in no network of the hosts, each with its origin."""
        found = dict(self.local.needed)
        if self.local.ssh_client:
            found[self.local.ssh_client] = SSH_CLIENT
        known = [used.subnet for used in self.used_subnets if not used.summary]
        return {address: origin for address, origin in found.items() if not any(overlap(address, own) for own in known)}

    @cached_property
    def avoided(self) -> tuple[UsedSubnet, ...]:
        """Return what a subnet that the plan chooses must not overlap."""
        return (*self.used_subnets, *(UsedSubnet(address, origin) for address, origin in self.remote.items()))

    @cached_property
    def smallest_underlay(self) -> Underlay | None:
        """Return the underlay with the least room for the packets of containers."""
        return min(self.underlays, key=lambda underlay: underlay.mtu - underlay.extra_header, default=None)

    def chosen_mtu(self, options: Mapping[str, Any]) -> dict[str, int]:
        """Return the option `mtu` for a new overlay network with these options. Empty if it is set, or if Docker's default fits."""
        underlay = self.smallest_underlay
        room = underlay.mtu - underlay.extra_header if underlay else DEFAULT_MTU
        if room < DEFAULT_MTU and options.get("mtu") is None:
            return {"mtu": container_mtu(room, is_encrypted(options))}
        return {}


def parse_host_addresses(options: Mapping[str, Any]) -> HostAddresses:
    """Parse the options `used_subnets`, `underlay` and `_site` of the modules. Raises InvalidOption."""
    used = []
    site = Context.of(options).site
    for index, entry in enumerate(options["used_subnets"]):
        try:
            used.append(UsedSubnet(subnet(entry["subnet"]), str(entry["used_by"])))
        except ValueError as error:
            raise InvalidOption(f"used_subnets[{index}].subnet", str(error), entry["subnet"]) from None
    underlays = (
        Underlay(str(entry["host"]), str(entry["interface"]), int(entry["mtu"]), bool(entry.get("ipv6"))) for entry in options["underlay"]
    )
    pools = DefaultPools(tuple(site["pools"]), int(site["size"])) if site.get("pools") else None
    return HostAddresses(
        used_subnets=tuple(used),
        underlays=tuple(underlays),
        new_pools=pools,
        networks=dict(site.get("networks") or ()),
        ingress_subnet=site.get("ingress_subnet", ""),
        config_only=site.get("config_only", ()),
        bridges=site.get("bridges", ()),
        local=LocalAddresses(**site.get("local", {})),
    )


def with_chosen_mtu(item: Item, hosts: HostAddresses) -> Item:
    """Return a network that does not exist yet, with an MTU that fits between the hosts."""
    if requested_driver(item) != "overlay" or item.values.get("config_only"):
        return item
    return replace(item, values={**item.values, **hosts.chosen_mtu(item.values)})


def overlap_problem(where: str, own: str, other: object) -> Problem:
    """Return the problem that the subnet `own` overlaps `other`, which names the subnet and its user."""
    return Problem(where, f"subnet {own} overlaps {other}", "Use a subnet that is free on every host")


def check_host_addresses(new: Mapping[str, Item], existing: Sequence[Item], requested: Sequence[Item], hosts: HostAddresses) -> Plan[None]:
    """Return the problems of `new` networks, and the faults of the `existing` ones that the user has `requested`.

    The keys of `new` name the networks in messages. The flaws of other networks are warnings.
    """
    problems: list[Problem] = []
    faults: list[Problem] = []
    warnings: list[str] = []
    names = {item.name for item in requested}
    mtu_is_set = {item.name for item in requested if "mtu" in item.values}
    chosen = {item.name for item in requested if subnets_of(item) in ((), (hosts.ingress_subnet,))}
    local_subnets = {own for item in existing if item.values.get("driver") != "overlay" for own in subnets_of(item)}
    for where, item in new.items():
        # an overlap with a local network of the manager is already reported as an overlap of two networks
        overlapped_subnets = [used for used in _overlapped(item, hosts) if used.subnet not in local_subnets]
        overlaps = [
            overlap_problem(where, own, used) for used in overlapped_subnets for own in subnets_of(item) if overlap(own, used.subnet)
        ]
        if item.name in chosen and all(used.summary for used in overlapped_subnets):
            warnings += map(str, overlaps)
        else:
            problems += overlaps
        problems += _unusable(where, item)
        reason, mtu = _mtu_fault(item, hosts)
        if reason and item.name in mtu_is_set:
            problems.append(Problem(where, f"mtu {item.values['mtu']} is too large: {reason}", f"Set `mtu: {mtu}` or less"))
        elif reason:
            # a replacement keeps the MTU of the old network
            faults.append(Problem(where, f"large packets will be fragmented or lost: {reason}", f"Set `mtu: {mtu}`"))
    for item in existing:
        if item.name in names:
            faults += [*_flaws(item, hosts), *_unusable(f"network {item.name}", item)]
        else:
            warnings += map(str, _flaws(item, hosts))
    for item in (*new.values(), *existing):
        if item.name in names:
            warnings += _remote_warnings(item, hosts)
    return Plan(None, None, (), tuple(problems), tuple(warnings), tuple(faults))


def _flaws(item: Item, hosts: HostAddresses) -> Iterator[Problem]:
    """Yield why an existing network does not fit the hosts. An Engine refuses only the subnets of its own networks."""
    overlapped = _overlapped(item, hosts)
    bridges = "; ".join(str(used) for used in overlapped if used.subnet in hosts.bridges)
    # a wide route covers the default pools, and most of it is unused
    others = "; ".join(str(used) for used in overlapped if used.subnet not in hosts.bridges and not used.summary)
    where, own = f"network {item.name}", f"its subnet {', '.join(subnets_of(item))}"
    if bridges:
        fix = f"{FREE_SUBNET}. To give {item.name} another subnet instead, {DRAIN_FIRST}"
        yield Problem(where, f"{own} overlaps {bridges}, so none of its tasks can run there (Pool overlaps)", fix)
    if others:
        reason = f"{own} overlaps addresses of hosts, which its containers cannot reach: {others}"
        of_ingress = f"Set another `subnet` in swarm_ingress, and {REPLACE_INGRESS}"
        yield Problem(where, reason, of_ingress if item.document.get("Ingress") else "Recreate it with another subnet")
    reason, mtu = _mtu_fault(item, hosts)
    if reason:
        fix = f"Recreate the network with `mtu: {mtu}`"
        if item.document.get("Ingress"):
            fix += f": set it in swarm_ingress, and {REPLACE_INGRESS}"
        yield Problem(where, f"large packets are fragmented or lost: {reason}", fix)


def _unusable(where: str, item: Item) -> list[Problem]:
    """Return the subnets that Docker accepts, although no packet to one of their addresses reaches a container."""
    reason, fix = "has multicast or loopback addresses, so its containers cannot reach each other", "Use a subnet such as 10.20.1.0/24"
    unusable = [own for own in map(_network, subnets_of(item)) if own.is_multicast or own.is_loopback]
    return [Problem(where, f"its subnet {own} {reason}", fix) for own in unusable]


def _remote_warnings(item: Item, hosts: HostAddresses) -> list[str]:
    """Warn about other machines inside the subnet of an overlay network."""
    if item.values.get("driver", "overlay") != "overlay":
        return []
    effect, variable = "which its containers cannot reach", "swarm_networks or the Compose file"
    if item.document.get("Ingress"):
        effect, variable = "to which published ports do not answer", "swarm_ingress"
    warnings = []
    for own in subnets_of(item):
        inside = {address: origin for address, origin in hosts.remote.items() if address != own and overlap(own, address)}
        if inside:
            warnings.append(f"network {item.name}: its subnet {own} overlaps {describe(inside)}, {effect}. Set another one in {variable}.")
    return warnings


def _overlapped(item: Item, hosts: HostAddresses) -> list[UsedSubnet]:
    """Return the subnets of hosts that an overlay network overlaps.

    Other drivers are not checked: macvlan and ipvlan share the subnet of an interface on purpose, and bridges exist on one host only.
    """
    if item.values.get("driver", "overlay") != "overlay":
        return []
    return [used for used in hosts.used_subnets if any(overlap(own, used.subnet) for own in subnets_of(item))]


def _mtu_fault(item: Item, hosts: HostAddresses) -> tuple[str, int]:
    """Return why the packets of an overlay network are too large for the underlay ("" if they are not), and the largest MTU that fits."""
    underlay, mtu = hosts.smallest_underlay, item.values.get("mtu")
    if item.values.get("driver", "overlay") != "overlay" or underlay is None or mtu is None:
        return "", 0
    encrypted = bool(item.values.get("encrypted"))
    largest = container_mtu(underlay.mtu - underlay.extra_header, encrypted)
    if mtu <= largest:
        return "", largest
    needed = f"{underlay_mtu(mtu, encrypted) + underlay.extra_header} bytes{' with IPv6' if underlay.ipv6 else ''}"
    limit = f"the MTU of {underlay.interface} on {underlay.host} is {underlay.mtu}"
    return f"packets between the nodes have up to {needed}, but {limit}", largest


def collect_host_addresses(hosts: Sequence[Mapping[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Return the options `used_subnets` and `underlay` from the variables of all hosts. The role live_manager has read their `addresses`.

    Hosts without this information are left out.
    """
    users: dict[tuple[str, str], list[str]] = {}
    read = [host for host in hosts if (host.get("live_manager_info") or {}).get("addresses")]
    for host in read:
        for key in dict.fromkeys(_used_subnets(host["live_manager_info"]["addresses"])):
            users.setdefault(key, []).append(str(host["inventory_hostname"]))
    used = [{"subnet": own, "used_by": f"{user} of {list_names(names)}"} for (own, user), names in users.items()]
    return {"used_subnets": used, "underlay": collect_underlays(read)}


def _used_subnets(host: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return subnets and their users on one host: local networks, other routes, addresses outside of these, and nameservers."""
    bridges = {str(network["interface"]) for network in host["networks"]}
    used = [(str(_network(own)), f"network {network['name']}") for network in host["networks"] for own in network["subnets"]]
    for route in host["routes"]:
        if route["interface"] not in bridges and _can_conflict(_network(route["subnet"])):
            used.append((str(_network(route["subnet"])), f"route on {route['interface']}"))
    covered = [network for network in (_network(own) for own, _user in used) if not _is_summary(network)]
    for address in host["addresses"]:
        own = _network(address)
        if _can_conflict(own) and not any(own.version == wider.version and own.subnet_of(wider) for wider in covered):  # type: ignore[arg-type]
            used.append((str(own), "address"))
    # the resolver ignores other words
    servers = [_network(server) for server in host["nameservers"] if is_address(server)]
    used += [(str(server), "nameserver") for server in servers if _can_conflict(server)]
    return used


def _network(text: str) -> Network:
    return ipaddress.ip_network(text, strict=False)


def _is_summary(network: Network) -> bool:
    return network.version == 4 and network.num_addresses >= SMALLEST_SUMMARY


def _can_conflict(network: Network) -> bool:
    """Return False for default routes, and for addresses that are valid on one host or link only."""
    local = network.is_loopback or network.is_link_local or network.is_multicast or network.is_unspecified
    return network.prefixlen > DEFAULT_ROUTE_PREFIX and not local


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
    """Return the interface with an address."""
    if not is_address(address):
        return address if address in report["mtus"] else ""
    return next((name for name, own in report.get("_interfaces", {}).items() if address in own), "")
