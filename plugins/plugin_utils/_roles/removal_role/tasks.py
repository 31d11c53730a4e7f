# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which node the role removal removes, and which manager does it. It never takes the node of another host."""

from collections.abc import Iterator, Mapping, Sequence

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership.leftovers import leftovers
from ....module_utils._cluster.nodes.stale import own_address
from ....module_utils._operations.maintenance.data import REMOVAL
from ..._members.old_nodes import has_lost_vote
from ..._model.node_names import node_names
from ..._model.run import Run
from ..._model.tasks import Outcome, decision, last_lines, next_command
from ..._results.common import REMOVAL_NODES
from ..._results.operations import MAINTENANCE_FOUND, REMOVAL_PLAN, Removal
from ..maintenance_role.turns import detached

UNCHANGED = "Nothing was changed."


@decision()
def check_removal_node(run: Run) -> Json:
    """Return the node as the user named it. Raises SwarmError."""
    node = run.own.value("removal_node")
    if not node:
        raise SwarmError("removal_node is empty, so no node was removed. Set it to the node, for example -e removal_node=worker2.")
    return {"node": node}


@decision()
def plan_removal(run: Run) -> Removal:
    """Return the manager, its entries for the module nodes before (`drain`) and after (`remove`) the leave, and the hosts that leave."""
    name = check_removal_node(run)["node"]
    force = run.own.value("removal_force")
    members = {host: run.info_of(host)["membership"] for host in run.names if "membership" in run.info_of(host)}
    staying = (host for host in run.view["managers"] if not _is_named(name, host, members[host]))
    manager = next(staying, "")
    if not manager:
        fix = "Start or promote another manager, and run again."
        raise SwarmError(f"{name}: the inventory has no other live manager that could remove this node. {fix}")
    nodes = run.info_of(manager)["nodes"]
    is_host = name in run.own.raw["groups"]["all"]
    ids = _find_for_host(run, name, members, nodes) if is_host else _find(nodes, name, [name])
    has_left = members.get(name, {}).get("state") == "inactive"
    if len(ids) > 1 or not (ids or has_left):
        names = node_names(run, nodes)
        known = ", ".join(f"{node['id']} {names[node['id']]} {node['address']} ({node['state']})" for node in nodes)
        found = "several nodes" if ids else "no node"
        raise SwarmError(f"removal_node: {name} matches {found} of the swarm. Use one of these IDs: {known}. {UNCHANGED}")
    if is_host and name not in run.active and not (force and ids):
        _check_lost(run, name, any(node["id"] in ids and node["state"] == "ready" for node in nodes))
    leaving = [host for host in run.active if members[host]["node_id"] in ids]
    availability = {node["id"]: node["availability"] for node in nodes if node["id"] not in ids}
    remaining = [host for host in run.active if members[host]["node_id"] in availability]
    shown = node_names(run, nodes)[name] if name in ids else name
    headline = f"Drain {shown}, and remove it from the swarm." if ids else f"{name} is not in the swarm."
    kept = [warning for host in leaving for warning in kept_addresses(run, host)]
    summary = [headline, *detached(run, leaving), *kept]
    removed = [node for node in nodes if node["id"] in ids]
    # HAProxy must keep the server of a host that is in the swarm again
    hostnames = {members[host]["hostname"] for host in remaining}
    servers = ids + [node["hostname"] for node in removed if leaving or node["hostname"] not in hostnames]
    successors = [host for host in remaining for node in removed if not leaving and _has_replaced(members[host], node)]
    stays = "" if leaving or has_left or not removed else removed[0]["state"]
    if has_left and leftovers(run.info_of(name)["host"].get("_held")):
        leaving.append(name)
    drain = [{"id": node_id, "name": name, "availability": "drain", "role": "worker", "_away": REMOVAL} for node_id in ids]
    if any(map(has_lost_vote, removed)):
        # Docker cannot demote it ("can't find manager in raft memberlist"), but removes it as it is
        del drain[0]["role"]
    remove = [{"id": node_id, "name": name, "state": "absent", "force": force} for node_id in ids]
    return {
        "manager": manager,
        "members": {host: availability[members[host]["node_id"]] for host in remaining},
        "summary": summary,
        "batches": [ids] if ids else [],
        "away": REMOVAL,
        "accept_data_loss": run.own.value("removal_accept_data_loss"),
        "servers": servers or [members[name]["hostname"]],
        "drain": drain,
        "leaving": leaving,
        "cleared": [name] if has_left else leaving,
        "remove": remove,
        "successors": successors,
        "_kept_addresses": kept,
        "_stays": stays,
        "_awaited": ids if stays == "ready" and not force else [],
    }


@decision()
def check_node_is_down(run: Run) -> Json:
    """Check that the host of a node has left the swarm, since this run cannot make it leave. Raises SwarmError."""
    awaited = run.result(REMOVAL_PLAN)["_awaited"]
    if any(node["id"] in awaited and node["state"] == "ready" for node in run.result(REMOVAL_NODES)["nodes"]):
        reason = "this node is ready, and its host is not in this run, so it cannot leave the swarm"
        fix = "Add the host to the inventory and to --limit for this run. To remove the node while its host runs, set removal_force=true."
        raise SwarmError(f"{run.own.value('removal_node')}: {reason}. {fix} {UNCHANGED}")
    return {}


def _has_replaced(membership: Json, node: Json) -> bool:
    """Return whether a member is the host of an old node."""
    return bool(membership["node_addr"] == own_address(node) or membership["hostname"] == node["hostname"])


def _is_named(name: str, host: str, membership: Json) -> bool:
    """Return whether `name` is the host, or the ID, hostname or address of its node."""
    return name in (host, membership.get("node_id"), membership.get("hostname"), membership.get("node_addr"))


def _find_for_host(run: Run, name: str, members: Mapping[str, Json], nodes: Sequence[Json]) -> list[str]:
    """Return the IDs of the nodes of a host.

    One that answers knows its node ID. The nodes of other hosts that answer are not its node. Raises SwarmError.
    """
    own = members.get(name, {})
    others = {host: membership["node_id"] for host, membership in members.items() if host != name}
    if own.get("node_id") and own["state"] != "inactive":
        same = [host for host, node_id in others.items() if node_id == own["node_id"]]
        if same:
            fix = "Check the ansible_host of these hosts, or set removal_node to the ID of a node."
            raise SwarmError(f"removal_node: {name} is the same node as {', '.join(same)}. {fix} {UNCHANGED}")
        return [own["node_id"]]
    addresses = [name, host_part(run.configured_address(name)), run.site[name].text("ansible_host")]
    taken = set(others.values())
    return _find([node for node in nodes if node["id"] not in taken], name, addresses)


def _find(nodes: Sequence[Json], name: str, addresses: Sequence[str]) -> list[str]:
    """Return the IDs of the matching nodes. An address is more reliable than a name, which can be the hostname of another node."""
    searches = (("id", [name]), ("address", addresses), ("hostname", [name]))
    return next(filter(None, ([node["id"] for node in nodes if node[key] in values] for key, values in searches)), [])


def _check_lost(run: Run, name: str, ready: bool) -> None:
    """Check that a host outside of the run is lost.

    It cannot leave, which is only fine if it does not answer and its node is down. Raises SwarmError.
    """
    if name not in run.targeted or ready:
        fix = "Make sure that Ansible reaches it." if name in run.targeted else "Add it to --limit."
        lost = "If the host is lost, set removal_node to the ID of its node and removal_force=true."
        raise SwarmError(f"{name}: this host is not in this run, so it cannot leave the swarm. {fix} {lost} {UNCHANGED}")


@last_lines()
def remove_node_outcome(run: Run) -> Outcome:
    """Name the removed node, and what is left to do."""
    node = run.own.value("removal_node")
    done = f"Removed {node} from the swarm." if run.result(REMOVAL_PLAN)["remove"] else f"{node} is not in the swarm."
    successors = run.result(REMOVAL_PLAN).get("successors")
    if successors:
        return Outcome([done, f"{', '.join(successors)} stays in the swarm as another node."], (), [])
    guard = (
        "The firewall rules and their guard stay on its host, and admit only the old peers. To remove both: "
        "ansible HOST --become -m meshwork.swarm.firewall -a state=absent"
    )
    kept = run.result(REMOVAL_PLAN).get("_kept_addresses", ())
    following = [*kept, next_command("Remove its host from the inventory, then update the firewalls", "site"), guard]
    if not (stays := run.result(REMOVAL_PLAN).get("_stays")):
        return Outcome([done], (), following)
    state = "its host has not left the swarm. It" if stays == "ready" else "its host may not have left the swarm. If its Docker runs, it"
    access = "can reach the ports of the swarm and those limited to peers, and forward published ports, until site updates the firewalls"
    leave = "If you can reach its host, run `docker swarm leave --force` there."
    return Outcome([done], [f"{node}: {state} {access}."], [leave, *following])


def kept_addresses(run: Run, host: str) -> Iterator[str]:
    """Yield a warning for each virtual address that another program manages, or can manage.

    It stays on a host which leaves the swarm, although clients can use it for the routing mesh.
    """
    found = run.site[host].result(MAINTENANCE_FOUND)
    interfaces = found.get("interfaces", {}).values()
    virtual = found.get("foreign_addresses", {})
    impact = "Outside of the swarm, no published port answers there."
    for address, path in virtual.items():
        verb = "holds" if any(address in addresses for addresses in interfaces) else "can take"
        yield f"{host}: it {verb} the virtual address {address} of {path}. {impact} Stop keepalived on this host."
    # Pacemaker, and keepalived in a container, show only as a further address. Several IPv6 addresses are usual.
    own = run.info_of(host)["membership"]["node_addr"]
    known = {own, run.site[host].text("ansible_host"), *virtual, *found.get("floating", ())}
    for address in next((addresses for addresses in interfaces if own in addresses), ()):
        if address not in known and ":" not in address:
            yield f"{host}: it also has the address {address}. {impact} If clients use it, move it to another node."
