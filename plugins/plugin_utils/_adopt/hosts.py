# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes of a swarm as the hosts of an inventory."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._base.core.errors import SwarmError, sentence
from ...module_utils._base.core.plan import ROUTE_LABELS
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.values import host_part
from ...module_utils._cluster.nodes.model import DATA_LABELS, WINDOWS
from ...module_utils._cluster.nodes.own_labels import without_record
from ...module_utils._cluster.nodes.stale import removal_advice, stale_name, stale_nodes, with_left_nodes_down
from ...module_utils._networks.definitions.model import SHORT_ID
from ...module_utils._operations.swarm.read_documents import MANAGED, VIRTUAL_ADDRESSES
from .._model.groups import MANAGERS, SWARM, WORKERS
from .model import Host, filled

type Node = Mapping[str, Any]
"""A node as `cluster_info` returns it."""
CONNECTION = (
    *("ansible_user", "ansible_port", "ansible_private_key_file", "ansible_ssh_private_key_file", "ansible_ssh_common_args"),
    *("ansible_ssh_extra_args", "ansible_become_method", "ansible_python_interpreter", "ansible_connection"),
)
"""The variables with which adopt has reached a host, and which the inventory keeps. Passwords are not among them."""
GROUPS = {"manager": MANAGERS, "worker": WORKERS}


def named_nodes(nodes: Sequence[Node]) -> dict[str, Node]:
    """Return the nodes by the names of their hosts, which are also names of files.

    Hostnames are not unique: a ready node has the first choice.
    """
    found: dict[str, Node] = {}
    for node in sorted(nodes, key=lambda listed: (listed["state"] != "ready", listed["id"])):
        name = re.sub(r"[^\w.-]", "-", node["hostname"], flags=re.ASCII).strip(".-") or "node"
        found[f"{name}-{node['id'][:SHORT_ID]}" if name in found else name] = node
    return dict(sorted(found.items()))


def live_manager(hosts: Sequence[Host]) -> Host:
    """Return the host that has read the swarm. Raises SwarmError if there is none, or if there are several swarms."""
    managers = {host.membership.cluster_id: host for host in reversed(hosts) if host.membership.live_manager}
    if len(managers) > 1:
        names = " and ".join(sorted(host.name for host in managers.values()))
        raise SwarmError(f"{names} are managers of different swarms. Choose the hosts of one swarm with --limit.")
    if not managers:
        raise SwarmError(
            "\n".join([*map(_state, hosts), "No host is a working manager of a swarm. Name one with -i, such as `-i manager1,`."])
        )
    return next(iter(managers.values()))


def _state(host: Host) -> str:
    own = host.membership
    if host.error or own.error:
        return f"{host.name}: {sentence(host.error or own.error)}"
    if own.state == "inactive":
        return f"{host.name}: this host is not in a swarm."
    managers = ", ".join(host_part(address) for _id, address in own.managers)
    return f"{host.name}: this host is a {own.role or 'node'} in the state {own.state}. Its managers: {managers or 'unknown'}."


def members(nodes: Sequence[Node], hosts: Sequence[Host], notes: list[str]) -> dict[str, tuple[Node, Host | None]]:
    """Return the node of each host of the new inventory, and the host of this run that has read its Engine."""
    read = {host.membership.node_id: host for host in hosts}
    known = {node["id"] for node in nodes}
    notes += [f"{host.name} was not read: {sentence(host.error)}" for host in hosts if host.error]
    outside = [host.name for host in hosts if not host.error and host.membership.node_id not in known]
    notes += [f"{name} is not a node of this swarm. If it is an edge host, add it to the group edge." for name in outside]
    nodes = with_left_nodes_down(nodes, {node_id: host.membership.node_addr for node_id, host in read.items()})
    stale = stale_nodes(nodes, read)
    by_name = named_nodes(nodes)
    names = {node["id"]: name for name, node in by_name.items()}
    found = {}
    for name, node in by_name.items():
        if node["os"] == WINDOWS:
            notes.append(f"node {name}: it runs Windows, which `site` does not configure. It has no host, and stays in the swarm.")
            continue
        if node["id"] in stale:
            notes.append(_stale_note(node, names[stale[node["id"]]]))
            continue
        if node["state"] != "ready":
            fix = f"Start it, or delete its host and run the playbook remove_node (removal_node={node['id']})."
            notes.append(f"node {name} is {node['state']}, and `site` must reach all hosts. {fix}")
        found[name] = (node, read.get(node["id"]))
    unread = [name for name, (_node, host) in found.items() if host is None]
    if unread:
        what = "containers, volumes, local networks, address for container traffic, and variables of the roles engine and host"
        notes.append(f"{', '.join(unread)}: a manager does not know their {what}. To read them, add these hosts to -i.")
    return found


def _stale_note(node: Node, successor: str) -> str:
    name = stale_name(node["hostname"], node["id"])
    return (
        f"{name}: it is {node['state']}, and {successor} has its hostname or its address. "
        f"{removal_advice(node['id'])}. If it is another machine that will return, add a host for it."
    )


def virtual_address_notes(hosts: Sequence[Host]) -> list[str]:
    """Return a note for each address of the user's own keepalived."""
    notes = []
    for host in hosts:
        for address, path in host.documents.get(VIRTUAL_ADDRESSES, {}).items():
            notes.append(
                f"The virtual address {address} of {path}: no playbook moves it. "
                "Stop keepalived on a host before you remove its node, or use swarm_floating_addresses instead."
            )
    return notes


def left_out_notes(hosts: Sequence[Host], services: Sequence[Json]) -> list[str]:
    """Return a note for each thing on the hosts that has no variable, and for the edge, whose hosts need not be nodes."""
    places: dict[str, list[str]] = {}
    for host in hosts:
        for subject in host.documents.get(MANAGED, {}).get("left_out", ()):
            places.setdefault(subject, []).append(host.name)
    notes = [f"{subject} on {', '.join(names)}: no variable has this, so it stays as it is." for subject, names in places.items()]
    specs = [service["Spec"] for service in services]
    if routed := sorted(spec["Name"] for spec in specs if any(label.startswith(ROUTE_LABELS) for label in spec.get("Labels") or ())):
        notes.append(f"The edge with the routes of {', '.join(routed)}: add its hosts to the group edge, or no run updates them.")
    return notes


def host_variables(host: Host) -> Json:
    """Return what earlier runs have set on a host. Its next `site` would otherwise remove it, or report it as drift."""
    return filled(host.documents.get(MANAGED, {}).get("variables", {}))


def host_tree(found: Mapping[str, tuple[Node, Host | None]]) -> Json:
    """Return the content of hosts.yml. What all hosts of this run have in common also applies to the others."""
    connections = [host.connection for _node, host in found.values() if host]
    same = [name for name in CONNECTION if name != "ansible_connection" and all(name in connection for connection in connections)]
    common = {name: connections[0][name] for name in same if all(connection[name] == connections[0][name] for connection in connections)}
    groups: Json = {group: {"hosts": {}} for group in GROUPS.values()}
    for name, (node, host) in found.items():
        own = {option: value for option, value in host.connection.items() if option not in common} if host else {}
        groups[GROUPS[node["role"]]]["hosts"][name] = {**own, **_addresses(name, node, host)} or None
    return {SWARM: filled({"children": groups, "vars": common})}


def _addresses(name: str, node: Node, host: Host | None) -> Json:
    if host is None:
        return {"ansible_host": node["address"]}
    own, reached = host.membership, str(host.connection.get("ansible_host") or host.name)
    found = {}
    if reached != name:
        found["ansible_host"] = reached
    if reached != own.node_addr:
        found["swarm_address"] = own.node_addr
    if host_part(own.listen_addr) not in ("0.0.0.0", "::"):
        found["swarm_listen_addr"] = own.listen_addr
    if own.data_path_addr != own.node_addr:
        found["swarm_data_path_addr"] = own.data_path_addr
    return filled(found)


def node_variables(node: Node) -> Json:
    """Return the labels and the availability of a node. The labels of pinned services belong to these services."""
    labels = {name: value for name, value in without_record(node["labels"]).items() if not name.startswith(DATA_LABELS)}
    return filled({"swarm_labels": labels, "swarm_availability": "" if node["availability"] == "active" else node["availability"]})
