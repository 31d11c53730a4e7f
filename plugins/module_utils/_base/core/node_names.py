# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names that nodes have in the inventory. Docker knows only their hostnames.

The action plugins send the hosts of the inventory with each module of our roles, in the private option `_inventory`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

OPTION = "_inventory"


class Identity(NamedTuple):
    """What identifies a host or a node. A host that the run has not read has only its address."""

    node_id: str
    hostname: str
    address: str
    ready: bool = True


def match_names(hosts: Mapping[str, Identity], nodes: Sequence[Identity]) -> dict[str, str]:
    """Return the name in the inventory by node ID. A node that no host or several hosts can be has none."""
    by_id = {host.node_id: name for name, host in hosts.items()}
    ready_ids = {node.node_id for node in nodes if node.ready}
    # these hosts can have joined since the run has read them
    unmatched = {name: host for name, host in hosts.items() if host.node_id not in ready_ids}
    names = {}
    for node in nodes:
        # a node that is down can be what a host was before it joined again
        candidates = unmatched if node.ready else hosts
        name = by_id.get(node.node_id) or _only_match(candidates, node)
        if name:
            names[node.node_id] = name
    return names


def _only_match(hosts: Mapping[str, Identity], node: Identity) -> str:
    """Return the only host with the hostname of a node, or else with its address."""
    same_hostname = [name for name, host in hosts.items() if host.hostname == node.hostname]
    if len(same_hostname) == 1:
        return same_hostname[0]
    unread = [name for name, host in hosts.items() if not host.hostname]
    same_address = [name for name in same_hostname or unread if hosts[name].address == node.address]
    return same_address[0] if len(same_address) == 1 else ""


def read_identities(option: Mapping[str, Iterable[str]]) -> dict[str, Identity]:
    """Return the hosts in the option, which has the node ID, the hostname and the address of each."""
    hosts = {}
    for name, (node_id, hostname, address) in option.items():
        hosts[name] = Identity(node_id, hostname, address)
    return hosts


def describe_hostname(hosts: Mapping[str, Identity], hostname: str) -> str:
    """Return the name in the inventory together with a hostname. If no host or several hosts have it, return only the hostname."""
    names = [name for name, host in hosts.items() if host.hostname == hostname]
    return with_hostname(names[0], hostname) if len(names) == 1 else hostname


def with_hostname(name: str, hostname: str) -> str:
    """Return the name of a node for a message in which a docker command, a constraint or a label needs its hostname."""
    return name if name == hostname else f"{name} ({hostname})"
