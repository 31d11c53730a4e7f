# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The subnets of the bridges of one host: docker0, docker_gwbridge and local networks.

The host routes the whole subnet to the bridge, and no longer reaches other machines in it. Docker
avoids only nameservers and directly connected networks (moby InferReservedNetworks), and not
what is behind a gateway, such as a controller in a VPN.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from ipaddress import IPv4Network, ip_network
from typing import Any

from .plan import Problem

NAME_OPTION = "com.docker.network.bridge.name"
ADDRESS_OPTION = "com.docker.network.bridge.host_binding_ipv4"
"""The address of the published ports of a bridge. From Engine 29.8 on, that of docker_gwbridge also applies to the routing mesh."""
UNBIND = f"set `{ADDRESS_OPTION}: 0.0.0.0` in driver_opts of swarm_gwbridge, which also opens the ports in host mode"
DOCKER0, GWBRIDGE = "docker0", "docker_gwbridge"
OPTION = "_bridges"
"""The private option with the fields of LocalAddresses that only the controller knows."""
POOLS_SETTING = "default-address-pools"
SSH_CLIENT = "the SSH client of this run"
SMALLEST_SUMMARY = 2**17
"""A route to at least so many addresses, such as 10.0.0.0/8, is a summary: most are not in use."""

Pools = Sequence[tuple[str, int]]
"""Ranges, each with the prefix length of its subnets."""
DOCKER_POOLS: Pools = (
    ("172.17.0.0/16", 16),
    ("172.18.0.0/15", 16),
    ("172.20.0.0/14", 16),
    ("172.24.0.0/13", 16),
    ("192.168.0.0/16", 20),
)


@dataclass(frozen=True)
class LocalAddresses:
    """What decides the subnet of a new bridge. All addresses are IPv4."""

    ssh_client: str = ""
    connected: Sequence[str] = ()
    """The subnets that Docker avoids."""
    routed: Sequence[str] = ()
    """The other routes, without default routes and summaries."""
    bridges: Sequence[str] = ()
    """Which of docker0 and docker_gwbridge exist."""
    pools: Pools = DOCKER_POOLS
    needed: Mapping[str, str] = field(default_factory=dict)
    """The addresses and subnets of the inventory that the host talks to, each with its origin."""
    reserved: Sequence[str] = ()
    """The subnets that the inventory gives to networks."""
    fixed: Sequence[str] = ()
    """Which of docker0 and docker_gwbridge have their subnet among these."""
    gwbridge_is_planned: bool = False
    overlays: Mapping[str, str] = field(default_factory=dict)
    """The subnets of overlay networks, each with its origin. Saved plans have a digest of `needed`, so they are not in it."""
    default_binding: str = ""
    """The ADDRESS_OPTION that a new bridge inherits from daemon.json."""

    @property
    def remote(self) -> dict[str, str]:
        """Return all that a bridge must not cover, each with its origin."""
        found = {**dict.fromkeys(self.routed, "a route of this host"), **self.needed, **self.overlays}
        if self.ssh_client:
            found[self.ssh_client] = SSH_CLIENT
        return found


def parse_pools(entries: Any) -> Pools:
    """Return the IPv4 pools in daemon.json or GET /info. dockerd reports those that are not valid."""
    pools = []
    try:
        for entry in entries or ():
            values = {name.lower(): value for name, value in entry.items()}
            base = ip_network(values["base"], strict=False)
            if base.version == 4:
                size = min(max(int(values["size"]), base.prefixlen), 32)
                pools.append((str(base), size))
    except (AttributeError, KeyError, TypeError, ValueError):
        return DOCKER_POOLS
    return tuple(pools) or DOCKER_POOLS


def ipv4(texts: Iterable[str]) -> list[IPv4Network]:
    """Return the IPv4 addresses and subnets among the texts."""
    return [network for network in map(_ipv4, texts) if network is not None]


@lru_cache(maxsize=4096)
def _ipv4(text: str) -> IPv4Network | None:
    try:
        return IPv4Network(text, strict=False)
    except ValueError:
        return None


def free_subnets(pools: Pools, taken: Iterable[str]) -> Iterator[str]:
    """Yield the subnets of the pools that overlap nothing that is `taken`, in Docker's order."""
    networks = ipv4(taken)
    for base, size in pools:
        pool = IPv4Network(base)
        inside = [network for network in networks if network.overlaps(pool)]
        for subnet in pool.subnets(new_prefix=size):
            if not any(map(subnet.overlaps, inside)):
                yield str(subnet)


def covered(subnet: str, host: LocalAddresses) -> dict[str, str]:
    """Return what the host no longer reaches with a bridge in this subnet, each with its origin."""
    found = {}
    for bridge in ipv4([subnet]):
        routes = ipv4([*host.connected, *host.routed])
        preferred = [route for route in routes if route.prefixlen > bridge.prefixlen]
        for address, origin in host.remote.items():
            remote = IPv4Network(address)
            if remote.subnet_of(bridge) and not any(map(remote.subnet_of, preferred)):
                found[address] = origin
    return found


def describe(addresses: Mapping[str, str]) -> str:
    """Return the first of some addresses with its origin, and the number of the others."""
    address, origin = next(iter(addresses.items()))
    if len(addresses) > 1:
        return f"{address} ({origin}) and {len(addresses) - 1} more"
    return f"{address} ({origin})"


def bound_address(options: Mapping[str, Any] | None) -> str:
    """Return the one address at which a bridge with these driver options publishes ports, "" for all addresses."""
    address = str((options or {}).get(ADDRESS_OPTION) or "")
    return "" if address in ("0.0.0.0", "::") else address


def mesh_address(networks: Iterable[Mapping[str, Any]]) -> str:
    """Return the same for docker_gwbridge, among the networks of an Engine."""
    return next((bound_address(network.get("Options")) for network in networks if network["Name"] == GWBRIDGE), "")


def needs_choice(host: LocalAddresses) -> bool:
    """Return whether Docker could take a subnet that the host must reach.

    Which one it takes next depends on its version and on the networks that it has removed.
    """
    for base, size in host.pools:
        pool = IPv4Network(base)
        for remote in filter(pool.overlaps, ipv4(host.remote)):
            around = remote.supernet(new_prefix=min(size, remote.prefixlen))
            if any(free_subnets([(str(around), size)], host.connected)):
                return True
    return False


def choose_subnet(name: str, host: LocalAddresses, taken: Sequence[str] = ()) -> str:
    """Return the first subnet for a bridge that covers nothing remote, "" if there is none.

    Docker's own bridges come first also if they do not exist yet. So a plan for a new host shows
    the subnets that the run chooses.
    """
    used = [*host.connected, *host.reserved, *taken]
    for earlier in (DOCKER0, GWBRIDGE):
        if earlier == name:
            break
        if earlier not in (*host.bridges, *host.fixed):
            used.append(_first_free(host, used))
    return _first_free(host, used)


def _first_free(host: LocalAddresses, used: Sequence[str]) -> str:
    """Return a free subnet. If remote subnets cover all pools, avoid only the single addresses."""
    single = [address for address in host.remote if "/" not in address]
    best = next(free_subnets(host.pools, [*used, *host.remote]), "")
    return best or next(free_subnets(host.pools, [*used, *single]), "")


def no_subnet_problem(item: str, host: LocalAddresses, option: str) -> Problem:
    """Return the problem that `choose_subnet` found nothing."""
    pools = ", ".join(base for base, _size in host.pools)
    reason = f"each free subnet in Docker's pools ({pools}) has an address that this host must reach"
    return Problem(item, reason, f"Set a free subnet in {option}")


def check_subnets(item: str, subnets: Iterable[str], host: LocalAddresses, option: str) -> tuple[list[Problem], list[str]]:
    """Return the problems and warnings of the subnets that the user requests for a new bridge."""
    problems, warnings = [], []
    fix = f"Set another subnet in {option}"
    for subnet in subnets:
        lost = covered(subnet, host)
        # this is the subnet of the bridge that is replaced, or Docker refuses it
        if not lost or ipv4([subnet])[0] in ipv4(host.connected):
            continue
        if host.ssh_client in lost:
            reason = f"subnet {subnet} contains {host.ssh_client} ({SSH_CLIENT}), so SSH would stop working"
            problems.append(Problem(item, reason, fix))
        else:
            reason = f"subnet {subnet} contains {describe(lost)}, which this host then cannot reach"
            warnings.append(str(Problem(item, reason, fix)))
    return problems, warnings


def bridge_interface(network: Mapping[str, Any]) -> str:
    """Return the interface of a bridge network: the requested one, or the default (moby libnetwork bridge.go)."""
    return str((network.get("Options") or {}).get(NAME_OPTION) or f"br-{network['Id'][:12]}")


def reported_gwbridge(addresses: Mapping[str, Any]) -> str:
    """Return the interface of docker_gwbridge from the addresses that a host has reported."""
    return next((str(bridge["interface"]) for bridge in addresses.get("networks") or () if bridge["name"] == GWBRIDGE), GWBRIDGE)
