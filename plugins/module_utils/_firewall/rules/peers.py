# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses from which the hosts of an inventory connect to each other, for their firewalls."""

from __future__ import annotations

import ipaddress
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from ..._base.core.errors import SwarmError
from ..._base.core.values import host_part
from ..._cluster.membership.addresses import is_address, resolved
from ..._cluster.nodes.stale import own_address, with_stale_names, without_stale


def peers(hosts: Sequence[Mapping[str, Any]], not_asked: Collection[str] = ()) -> list[str]:
    """Return each address of all hosts once: for management (swarm_address, else ansible_host, else the name) and for the data path.

    Also includes the addresses with which a node has joined, even if the inventory has others. Otherwise the firewalls would isolate the
    node before it can move. `hosts` are the variables of each host. The role live_manager has read the addresses of its interfaces.
    Raises SwarmError if the address of an interface or of a DNS name is not known. The run has left out the hosts `not_asked`.
    """
    found: list[str] = []
    for host in hosts:
        joined = [str(_membership(host)[name]) for name in ("node_addr", "data_path_addr") if _membership(host).get(name)]
        # Firewalls do not resolve names. A node has joined with an address, and a host that does not answer cannot join.
        names = {host.get("ansible_host"), host["inventory_hostname"]} if joined or not host.get("live_manager_info") else ()
        values = [value for value in _inventory_addresses(host) if value not in names or is_address(value)]
        found += [_address(host, value, not_asked) for value in values] + joined
    return list(dict.fromkeys(found))


def _inventory_addresses(host: Mapping[str, Any]) -> list[str]:
    address = host.get("swarm_address") or host.get("ansible_host") or host["inventory_hostname"]
    addresses = [address] if isinstance(address, str) else list(address)
    addresses.append(host.get("swarm_data_path_addr"))
    return [str(value) for value in addresses if value]


@dataclass(frozen=True)
class Members:
    """The nodes of a swarm, as the Engines of the inventory's hosts report them.

    `addresses` are those of all nodes. `unlisted` describes the nodes that are not in the inventory. `encrypted` are the names of the
    encrypted networks. `complete` is true if no node can be missing: a live manager has listed them, or no host is in a swarm.
    """

    addresses: tuple[str, ...] = ()
    unlisted: tuple[str, ...] = ()
    encrypted: tuple[str, ...] = ()
    complete: bool = True


def members(hosts: Sequence[Mapping[str, Any]]) -> Members:
    """Return the nodes of the swarm. `hosts` are the variables of each host after the role live_manager."""
    nodes, overlays = _nodes(hosts), _overlays(hosts)
    addresses = {node["address"] for node in nodes.values()} | _heard(hosts).difference(strays(hosts).former)
    inventory_nodes = {_membership(host).get("node_id") for host in hosts}
    inventory_addresses = {host_part(value) for host in hosts for value in _inventory_addresses(host)}
    named = with_stale_names(list(nodes.values()))
    unlisted = [node for node in named if node["id"] not in inventory_nodes and node["address"] not in inventory_addresses]
    encrypted = {name for overlay in overlays for name in overlay.get("encrypted") or ()}
    complete = bool(nodes) or all(_membership(host).get("state", "inactive") == "inactive" for host in hosts)
    return Members(
        addresses=tuple(sorted(filter(_is_source, addresses))),
        unlisted=tuple(sorted(f"{node['hostname']} ({node['role']}, {node['address']})" for node in unlisted)),
        encrypted=tuple(sorted(encrypted)),
        complete=complete,
    )


class Strays(NamedTuple):
    """The addresses in the gossip or in a list of managers that no known node has. A removed node stays there while its Docker runs.

    The `former` ones are no peers. The `doubtful` ones can belong to the nodes with the hostnames `owners`, or to any if none is listed.
    The `silent` nodes are down and have no host, so any peer of the firewalls can be their second address.
    """

    former: Sequence[str] = ()
    doubtful: Sequence[str] = ()
    owners: Sequence[str] = ()
    silent: Sequence[str] = ()


def strays(hosts: Sequence[Mapping[str, Any]]) -> Strays:
    """Judge the addresses that only Docker's memory has.

    A manager lists the source of a node's connection, which can differ from its addresses in the gossip and on the data path. Only its
    host knows those. So an address stays while it can belong to a node whose host was not read.
    """
    nodes = _nodes(hosts)
    read = [host for host in hosts if _membership(host).get("node_id") in nodes and _membership(host).get("node_addr")]
    known = [host_part(value) for host in hosts for value in _inventory_addresses(host)]
    known += [address for node in nodes.values() for address in (node["address"], own_address(node))]
    for host in read:
        known += [_membership(host).get(name) or "" for name in ("node_addr", "data_path_addr")]
        known += [address for addresses in (host["live_manager_info"].get("interfaces") or {}).values() for address in addresses]
    unknown = _heard(hosts).difference(_sources(known))
    if not nodes:
        return Strays(doubtful=sorted(unknown))
    read_ids = {_membership(host)["node_id"] for host in read}
    up = [node for node in nodes.values() if node.get("state") != "down"]
    unread = [node for node in up if node["id"] not in read_ids]
    gossip = {address for each in _overlays(hosts) for address in set(each.get("peers") or ()) - set(each.get("_only_data_path", ()))}
    # behind NAT, several nodes are listed with one address
    users = Counter(map(own_address, up))
    unplaced = [node for node in unread if own_address(node) not in gossip or users[own_address(node)] > 1]
    data_paths = {address for each in _overlays(hosts) for address in each.get("_only_data_path", ())} - gossip
    candidates = {address: unread if address in data_paths else unplaced for address in unknown}
    doubtful = {address for address in unknown if candidates[address]}
    owners = {node["hostname"] for address in doubtful for node in candidates[address]}
    # a node leaves the gossip before the managers call it down
    vanished = [] if doubtful or not gossip else [node["id"] for node in unplaced]
    absent = [node for node in without_stale(list(nodes.values())) if node.get("state") == "down" or node["id"] in vanished]
    of_hosts = {host_part(value) for host in hosts for value in (*_inventory_addresses(host), host.get("ansible_host") or "")}
    silent = {node["hostname"] for node in absent if node["id"] not in read_ids and own_address(node) not in of_hosts}
    return Strays(sorted(unknown - doubtful), sorted(doubtful), sorted(owners), sorted(silent))


def _nodes(hosts: Sequence[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    return {node["id"]: node for host in hosts for node in (host.get("live_manager_info") or {}).get("nodes") or ()}


def _overlays(hosts: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    return [(host.get("live_manager_info") or {}).get("overlays") or {} for host in hosts]


def _heard(hosts: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the addresses in the gossip, and in each host's list of managers."""
    managers = {host_part(address) for host in hosts for address in _membership(host).get("managers") or ()}
    return set(_sources([*managers.union(*(overlay.get("peers") or () for overlay in _overlays(hosts)))]))


class Uses(NamedTuple):
    """The advertise addresses of the `nodes` and of the `managers`, and the addresses of their `data_path`, as far as they are known."""

    nodes: Sequence[str] = ()
    managers: Sequence[str] = ()
    data_path: Sequence[str] = ()


def uses(hosts: Sequence[Mapping[str, Any]], managers: Collection[str]) -> Uses:
    """Return the addresses of the swarm and of the inventory, since a node can be about to move. `managers` are names of hosts.

    A host that was not read can have joined with other addresses, so its own stay unknown.
    """
    nodes: list[str] = []
    of_managers: list[str] = []
    data_path: list[str] = []
    for host in filter(_membership, hosts):
        membership, interfaces = _membership(host), host["live_manager_info"].get("interfaces") or {}
        requested = [resolved(value, interfaces) for value in _inventory_addresses({**host, "swarm_data_path_addr": None})]
        own = [*requested, membership.get("node_addr") or ""]
        nodes += own
        of_managers += own if host["inventory_hostname"] in managers else ()
        of_managers += map(host_part, membership.get("managers") or ())
        separate = host.get("swarm_data_path_addr")
        data_path += [resolved(str(separate), interfaces)] if separate else requested
        data_path.append(membership.get("data_path_addr") or membership.get("node_addr") or "")
    return Uses(_sources(nodes), _sources(of_managers), _sources(data_path))


def _sources(texts: Sequence[str]) -> list[str]:
    return sorted({str(ipaddress.ip_address(text)) for text in texts if _is_source(text)})


def _is_source(address: str) -> bool:
    """Return whether packets of another host can have this source address. A leader can report 0.0.0.0 for itself."""
    try:
        found = ipaddress.ip_address(address)
    except ValueError:
        return False
    return not (found.is_unspecified or found.is_loopback)


def with_separate_data_path(hosts: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the hosts whose data-path address differs from their advertise address, in the swarm or in the inventory.

    Docker configures IPsec for the advertise address, but sends the traffic from the data-path address. So encrypted networks send in
    cleartext, and the receiver drops the packets (moby/moby#41421; seen with Engine 20.10).
    """
    return [str(host["inventory_hostname"]) for host in hosts if _has_separate_data_path(host)]


def _has_separate_data_path(host: Mapping[str, Any]) -> bool:
    membership = _membership(host)
    if membership.get("data_path_addr"):
        return bool(membership["data_path_addr"] != membership.get("node_addr"))
    data_path, address = host.get("swarm_data_path_addr"), host.get("swarm_address") or host.get("ansible_host")
    if not data_path or not isinstance(address, str) or membership.get("state") == "active":
        return False
    return _address(host, str(data_path)) != _address(host, address)


def _membership(host: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the membership of a host, from the role live_manager; {} if it was not read."""
    found: Mapping[str, Any] = (host.get("live_manager_info") or {}).get("membership") or {}
    return found


def _address(host: Mapping[str, Any], value: str, not_asked: Collection[str] = ()) -> str:
    if is_address(value):
        return str(ipaddress.ip_address(host_part(value)))
    if value == host.get("ansible_host") or value == host["inventory_hostname"]:
        raise SwarmError(
            f"{host['inventory_hostname']}: {value} is a name, and firewalls need an address. Set swarm_address for this host."
        )
    if host["inventory_hostname"] in not_asked:
        raise SwarmError(
            f"{host['inventory_hostname']}: the firewalls need the address of {value}, but this host is outside of --limit or of the play. "
            "Add the host to the run, or set its address in the inventory."
        )
    interfaces = (host.get("live_manager_info") or {}).get("interfaces") or {}
    address = resolved(value, interfaces)
    if address == host_part(value):
        known = f"Its interfaces are {_shown(interfaces)}." if interfaces else "The host did not answer in this run."
        raise SwarmError(
            f"{host['inventory_hostname']}: {value} is not an address, and no interface with this name and an address is known. {known} "
            "Set the address in the inventory. It is then also known while the host is down."
        )
    return address


def _shown(interfaces: Mapping[str, Sequence[str]]) -> str:
    return ", ".join(f"{name} {' '.join(found)}" for name, found in sorted(interfaces.items()) if name != "lo" and found)
