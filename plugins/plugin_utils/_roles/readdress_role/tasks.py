# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns the planned moves into what the role readdress needs, with the variables and results of a run.

After all moves, Docker restarts on the nodes that use another address for IPsec, or that shared theirs for a while.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership.addresses import Addresses
from ....module_utils._cluster.membership.model import UNKNOWN
from ....module_utils._operations.swarm.node_addresses import key_problem
from ..._members.rolling_restart import plan_restarts, read_hosts
from ..._model.node_names import named_nodes
from ..._model.run import Run
from ..._model.tasks import VERIFY, Outcome, decision, last_lines
from ..._results.operations import MAINTENANCE_FOUND, READDRESS_PLAN
from ..cluster_role.ipsec_addresses import REASON, needs_restart, wrong_ipsec_addresses
from ..cluster_role.tasks import addresses as addresses_of_site
from ..maintenance_role.turns import detached
from ..nodes_role.availability import availability
from .data_paths import DataPath, interruptions, lasting_problems, source_routes
from .moves import Move, Moves, plan_readdress, read_members, show_moves
from .restarts_in_place import AddressedHost, Node, Restart

SHARED_ADDRESS = "the gossip, in which another node still had its address"


def requested_addresses(run: Run, host: str, role: str) -> dict[str, str]:
    """Return the addresses with which `site` would join a host, unless the role has its own variables for them. Empty ones are left out."""
    own = run.site[host]
    given = {name: own.value(f"{role}_{name}") for name in vars(Addresses()) if own.source(f"{role}_{name}")}
    addresses = {**addresses_of_site(run, host), **given}
    return {name: address for name, address in addresses.items() if address}


def _as_rejoining(member: AddressedHost, nodes: Sequence[Node]) -> AddressedHost:
    """Return the member that `readdress_rejoin` names. If its certificate is damaged, only the managers know its node."""
    own = member.membership
    named = [str(node["id"]) for node in nodes if node["hostname"] == member.host]
    if own.state != "inactive" and not own.node_id and len(named) == 1:
        own = replace(own, node_id=named[0])
    return replace(member, membership=own, rejoins=True)


def _not_a_node(run: Run, host: str) -> str:
    if host in run.active:
        return f"readdress_rejoin: {host} is in no swarm. Run the playbook site, with which it joins."
    return f"readdress_rejoin: {host} is not a host of this run that answers. Use one of: {', '.join(run.active)}."


def _data_paths(run: Run, members: Sequence[AddressedHost], plan: Moves) -> list[DataPath]:
    """Return the data paths of all nodes, those that change in the order of the plan."""
    work: list[Restart | Move] = [*plan.restarts, *plan.moves]
    planned = {step.host: step.addresses for step in work}
    by_host = {member.host: member for member in members if member.host in planned or member.membership.state != "inactive"}
    paths = []
    for host in {**planned, **by_host}:
        member = by_host[host]
        found, wanted = member.membership, planned.get(member.host, Addresses())
        old = host_part(found.data_path_addr or found.node_addr)
        separate = "" if old == found.node_addr else old
        new = host_part(wanted.data_path_addr or separate or wanted.advertise_addr or old)
        sources = run.site[member.host].result(MAINTENANCE_FOUND).get("sources", {})
        paths.append(DataPath(member.host, old or new, new, member.interfaces, sources))
    return paths


def _add_task_options(run: Run, planned: Move, move: Json) -> None:
    """Add to a shown move what the tasks of move.yml pass to their modules."""
    move["_copies_state"] = planned.copies_state
    move["_discards_state"] = planned.leaves and run.info_of(planned.host)["membership"]["state"] == UNKNOWN
    move["force"], move["demotes"] = planned.stranded, planned.in_raft
    move["merge_labels"] = move["joins"] or not move["exact"]
    move["reachability"] = ["reachable"] if move["joins"] and move["role"] == "manager" else ["reachable", ""]
    move["servers"] = [*move["old_ids"], run.info_of(move["host"])["membership"]["hostname"]]
    move["old_nodes"] = [{"id": node_id, "state": "absent", "_away": "rejoin"} for node_id in move["old_ids"]]


@decision()
def plan_address_moves(run: Run) -> Json:
    """Return the plan for the role readdress, with the options that its tasks need."""
    info = run.info_of(run.live_manager) if run.live_manager else {}
    hosts = [{**run.info_of(host), "host": host, **requested_addresses(run, host, "readdress")} for host in run.active]
    nodes, rejoining = named_nodes(run, info.get("nodes", ())), run.own.value("readdress_rejoin")
    members = [_as_rejoining(member, nodes) if member.host == rejoining else member for member in read_members(hosts)]
    networks = () if run.own.value("readdress_allow_unencrypted") else info.get("networks", ())
    encrypted = [network["name"] for network in networks if network["encrypted"]]
    plan = plan_readdress(members, nodes, encrypted, run.own.value("readdress_allow_interruption"))
    shown = show_moves(plan)
    if rejoining and not any(move.host == rejoining for move in plan.moves) and not plan.problems:
        shown["problems"].append(_not_a_node(run, rejoining))
    for planned, move in zip(plan.moves, shown["moves"], strict=False):
        _add_task_options(run, planned, move)
    renamed = [restart.host for restart in plan.restarts if restart.addresses.advertise_addr]
    ipsec = plan_ipsec_repairs(run, [*renamed, *(move.host for move in plan.moves if move.leaves)], bool(plan.moves or plan.restarts))
    shown["problems"] += _forbidden_restarts(run, [restart.host for restart in plan.restarts if restart.impact])
    shown["problems"] += ipsec["problems"]
    if ipsec["summary"]:
        shown["summary"] = [*(shown["summary"] if plan.moves or plan.restarts else ()), *ipsec["summary"]]
    early = early_hosts(members, [*plan.restarts, *plan.moves])
    for host, other in early.items():
        shown["summary"].append(f"{host}: Docker restarts there again at the end, since {other} still advertises its address.")
    # the module refuses it too, but only after the firewalls have changed
    manager = run.live_manager if any(restart.host == run.live_manager for restart in plan.restarts) else ""
    if manager and info.get("swarm", {}).get("autolock_managers") and not run.site[manager].cluster_unlock_key:
        shown["problems"].append(str(key_problem(manager, wrong=False)))
    batches = [[move["node_id"]] for move in shown["moves"] if move["leaves"]]
    restarted = {run.info_of(restart.host)["membership"]["node_id"] for restart in plan.restarts if restart.impact}
    held = [{"id": node["id"], "_away": "restart"} for node in info.get("nodes", ()) if node["id"] in restarted]
    unstable = [{"name": service["name"]} for service in info.get("services", ()) if not service["stable"]]
    waits = {"held_nodes": held, "other_services": unstable}
    shown["summary"] += detached(run, [move["host"] for move in shown["moves"] if move["leaves"]])
    paths = _data_paths(run, members, plan)
    routes = {path.host: found for path in paths if (found := source_routes(path, paths))}
    split = list(interruptions(paths))
    shown["problems"] += map(str, lasting_problems(paths))
    shown["summary"] += split + [
        f"{host}: routes to the other nodes make it send from its new address. A boot deletes them, so make this address "
        "the first one of its interface in the network configuration of the host."
        for host in routes
    ]
    # as on a drained node, a container on an overlay network does not start again after a move
    compared = {step["host"]: "drain" for step in shown["restarts"] + shown["moves"]}
    shown.update(_routes=routes, _split=bool(split), _compared=compared, _ipsec=ipsec["hosts"], _left=ipsec["left"], _early=list(early))
    return {**shown, **waits, "batches": batches, "away": "rejoin", "changes": bool(plan.moves or plan.restarts)}


@last_lines()
def readdress_outcome(run: Run) -> Outcome:
    """Name the nodes that were moved."""
    plan = run.result(READDRESS_PLAN)
    changed = list(dict.fromkeys([*plan["_compared"], *plan["_ipsec"]]))
    left = [f"{name}: it still has the wrong address for IPsec. The plan above says why." for name in plan.get("_left", ())]
    if not changed:
        return Outcome(["No node was moved.", *left])
    return Outcome([f"These nodes use the addresses of the inventory: {', '.join(changed)}.", *left], (), [VERIFY])


def early_hosts(members: Sequence[AddressedHost], work: Sequence[Restart | Move]) -> Mapping[str, str]:
    """Return the hosts that start with an address while a later one still advertises it, each with that other host.

    The gossip keeps only one node for each address, and can drop the new one for good (moby, networkdb/nodemgmt.go: purgeReincarnation).
    """
    advertised = {member.host: member.membership.node_addr for member in members}
    found = {}
    for position, step in enumerate(work, 1):
        address = host_part(step.addresses.advertise_addr or "")
        for later in work[position:]:
            if address and advertised[later.host] == address:
                found[step.host] = later.host
    return found


def _forbidden_restarts(run: Run, hosts: Sequence[str]) -> list[str]:
    never = "Docker must restart on this host, but engine_restart is never. Run again with `-e engine_restart=direct`."
    return [f"{host}: {never}" for host in hosts if run.site[host].engine_restart == "never"]


def _restart_problems(run: Run, host: str) -> list[str]:
    """Return why Docker may not restart on a host."""
    problems = _forbidden_restarts(run, [host])
    if run.live_manager:
        engines = read_hosts([{"host": host, "membership": run.info_of(host)["membership"], "reason": REASON}])
        allowed = run.own.value("readdress_allow_interruption")
        nodes = run.info_of(run.live_manager)["nodes"]
        problems += map(str, plan_restarts(engines, nodes, allow_interruption=allowed, role="readdress").problems)
    return problems


def plan_ipsec_repairs(run: Run, moving: Collection[str], has_moves: bool) -> Json:
    """Return the `hosts` to repair, those that are `left`, the `summary` and the `problems`. A `moving` host needs no repair.

    A restart that is not allowed stops no move of another host, and a drained node needs no IPsec yet.
    """
    hosts, left, summary, problems = [], [], [], []
    for name, found in wrong_ipsec_addresses(run).items():
        if name in moving or name not in run.active:
            continue
        refusals = _restart_problems(run, name) if needs_restart(run, name) else []
        if refusals and (has_moves or availability(run, name) == "drain"):
            left.append(name)
            summary += [f"{name}: it keeps the wrong address for IPsec in this run.", *refusals]
        elif needs_restart(run, name):
            hosts.append(name)
            problems += refusals
            summary.append(f"{name}: address for IPsec from {found.now} to {found.advertised} (it is drained, and Docker restarts there)")
        elif found.is_wrong_later:
            hosts.append(name)
            summary.append(f"{name}: use {found.advertised} for IPsec from the next start of Docker on")
    return {"hosts": hosts, "left": left, "summary": summary, "problems": problems}


@decision()
def list_last_restarts(run: Run) -> Json:
    """Return the hosts on which Docker must still restart after the moves, the networks that are `dead`, and the `broken` nodes."""
    memberships = [run.info_of(name)["membership"] for name in run.active]
    is_apart = any(membership["data_path_addr"] not in ("", membership["node_addr"]) for membership in memberships)
    encrypted = run.info_of(run.live_manager).get("overlays", {}).get("encrypted", [])
    restarts = dict.fromkeys(run.result(READDRESS_PLAN).get("_early", ()), SHARED_ADDRESS)
    left = run.result(READDRESS_PLAN).get("_left", ())
    restarts.update({name: REASON for name in run.active if needs_restart(run, name) and name not in left})
    still = "it still has the wrong address for IPsec, so encrypted networks do not work on it. The plan above says what its restart needs."
    broken = [f"{name}: {still}" for name in left if availability(run, name) != "drain"]
    return {"restarts": restarts, "dead": encrypted if is_apart or left else [], "broken": broken}
