# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan that moves nodes to other addresses: one node after the other, workers first, the leader last.

The API cannot change the addresses of a node. So its host leaves, and joins as a new node. Before that, a label on the old node stores
its role, availability and addresses. The old node stays in the swarm until the new one has all of them. So after an interruption, the next
run finds the label and continues. Nodes that cannot leave and join come first, and restart instead (restarts_in_place.py).
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields, replace
from typing import Any

from ....module_utils._base.core.docker_names import REJOIN_COPY
from ....module_utils._base.core.formats import read_words, write_words
from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership.address_checks import AddressDifference, address_problems, without_interface_names
from ....module_utils._cluster.membership.addresses import Addresses, read_addresses, read_interfaces, resolved, with_port
from ....module_utils._cluster.membership.ipsec_address import ALL_INTERFACES
from ....module_utils._cluster.membership.model import majority, read_shown_membership
from ....module_utils._cluster.membership.problems import DEMOTE_FIRST, LEAVE, RECOVER_FIRST, own_problem
from ....module_utils._cluster.membership.quorum import arithmetic
from .restarts_in_place import AddressedHost, Node, Restart, plan_restarts

RECORD = "io.meshwork.swarm.readdress"
"""The label on a node that is being moved. Its value is a Record."""
NONE = "-"
FEWEST_MANAGERS = 3
SWARM = "swarm"
CONTINUED = "continues an interrupted run"


@dataclass(frozen=True)
class Record:
    """What the new node gets from the old one. `host` is its name in the inventory.

    `listen_addr` and `data_path_addr` are empty if they were the same as the advertise address.
    """

    host: str
    role: str
    availability: str
    listen_addr: str = ""
    data_path_addr: str = ""

    def __str__(self) -> str:
        return write_words("readdress", [value or NONE for value in vars(self).values()])


def read_record(node: Node) -> Record | None:
    """Return the record in the label of a node; None without this label."""
    words = read_words("readdress", str(node["labels"].get(RECORD) or ""), f"node {node['hostname']}, label {RECORD}")
    if not words:
        return None
    values = ["" if word == NONE else word for word in words[: len(fields(Record))]]
    return Record(*values)


@dataclass(frozen=True)
class Move:
    """The remaining work for one host. `leaves` and `joins` are false for a part that an interrupted run has completed.

    `node_id` is the current node of the host, and empty if it has left. `old_ids` are the nodes to remove at the end.
    `exact` is true if all other labels are removed. `renames` is true if the host gets another advertise address.
    `manager` is the host that manages the swarm during the move, and `remote_addr` its address for the join. A `stranded` host can
    be isolated, and then does not learn of its demotion. Docker can demote only the managers that are `in_raft`.
    """

    host: str
    node_id: str
    record: Record
    labels: Mapping[str, str]
    old_ids: tuple[str, ...]
    leaves: bool
    joins: bool
    exact: bool
    renames: bool
    addresses: Addresses
    description: str
    impact: str
    rank: tuple[bool, ...] = ()
    stranded: bool = False
    copies_state: bool = False
    in_raft: bool = False
    manager: str = ""
    remote_addr: str = ""


@dataclass(frozen=True)
class Moves:
    """The moves in their order and the restarts before them, or the problems that prevent them."""

    moves: tuple[Move, ...] = ()
    problems: tuple[Problem, ...] = ()
    restarts: tuple[Restart, ...] = ()


def plan_readdress(
    members: Sequence[AddressedHost], nodes: Sequence[Node], encrypted: Sequence[str] = (), interruption: bool = False
) -> Moves:
    """Return the work for all hosts whose addresses differ, and for those whose move was interrupted.

    `nodes` are the nodes of the swarm as cluster_info returns them, and empty without a live manager. `encrypted` are the names of networks
    that must stay encrypted. With `interruption`, the only manager can move. Hosts that are in no swarm, and whose move has not started,
    are ignored.
    """
    restarts, problems = plan_restarts(members, nodes, interruption)
    problems += [problem for member in members if member.rejoins and (problem := _rejoin_problem(member, nodes, interruption))]
    if problems or not (nodes or restarts):
        return Moves(problems=tuple(problems) or (_no_live_manager(members),))
    by_id = {str(node["id"]): node for node in nodes}
    restarted = {restart.host: restart for restart in restarts}
    problems = _duplicate_addresses(members)
    moves: list[Move] = []
    for member in members:
        if member.host in restarted:
            problems += _address_problems(member, restarted[member.host].addresses, encrypted)
        elif problem := _member_problem(member, by_id):
            problems.append(problem)
        elif move := _move(member, by_id):
            moves.append(move)
            problems += _address_problems(member, move.addresses, encrypted) if move.joins else ()
    moves.sort(key=lambda move: move.rank)
    if moves and not problems:
        returning = {member.membership.node_id for member in members if member.host in restarted}
        problems = _quorum_problems(moves, nodes) or _unreachable_managers(moves, [node for node in nodes if node["id"] not in returning])
    if moves and not problems:
        moves, problems = _with_managers(moves, members, restarts)
    return Moves(problems=tuple(problems)) if problems else Moves(tuple(moves), restarts=tuple(restarts))


def _rejoin_problem(member: AddressedHost, nodes: Sequence[Node], interruption: bool) -> Problem | None:
    """Return why a host cannot give up its state. The other managers must have a majority without it, and tolerate one more loss."""
    in_raft = [node["id"] for node in nodes if node["reachability"]]
    if not nodes:
        fix = "Start the other managers. If too few can return, run the playbook recover. If no manager is left, run the playbook restore"
        return Problem(member.host, "a new join needs another host that is a live manager", fix)
    if member.membership.node_id in in_raft and len(in_raft) < FEWEST_MANAGERS:
        reason = f"a manager can join again only if the swarm has at least {FEWEST_MANAGERS} managers, and it has {len(in_raft)}"
        return Problem(member.host, reason, "Make another node a manager and this one a worker with the playbook site, then run again")
    if not interruption:
        reason = "a new join stops the tasks of this node, and gives it another ID"
        return Problem(member.host, reason, "To accept this, add `-e swarm_allow_interruption=true`")
    return None


def _no_live_manager(members: Sequence[AddressedHost]) -> Problem:
    stranded = [member.host for member in members if member.stranded and member.membership.role == "manager"]
    if stranded:
        return Problem(SWARM, f"it has no leader, and these managers no longer have their addresses: {', '.join(stranded)}", RECOVER_FIRST)
    return Problem(SWARM, "no live manager is in this run", "Add the managers to the run, and check `docker info` on them")


def _duplicate_addresses(members: Sequence[AddressedHost]) -> list[Problem]:
    problems: list[Problem] = []
    owners: dict[str, str] = {}
    for member in members:
        address = resolved(member.requested.advertise_addr or "", member.interfaces)
        if address and address in owners:
            reason = f"{owners[address]} has the same address {address} in the inventory"
            problems.append(Problem(member.host, reason, "Give each host its own address"))
        owners[address] = member.host
    return problems


def _member_problem(member: AddressedHost, by_id: Mapping[str, Node]) -> Problem | None:
    """Return a problem if the host is in an error state or in another swarm."""
    membership = member.membership
    own = None if member.rejoins else own_problem(membership)
    if own and membership.node_addr and member.interfaces and not (member.has(membership.node_addr) or member.stranded):
        reason = f"this host no longer has the address {membership.node_addr} of its node, and the inventory has no other one"
        return Problem(member.host, reason, "Set the new address as its swarm_address, or add the old one to the host again")
    if own and membership.state != "active" and not member.stranded:
        return own.problem(member.host)
    if membership.state != "inactive" and membership.node_id not in by_id:
        reason = f"this host is in another swarm, or was removed from this one (node {membership.node_id})"
        return Problem(member.host, reason, f"{LEAVE}, then run again")
    return None


def _move(member: AddressedHost, by_id: Mapping[str, Node]) -> Move | None:
    """Return the remaining work for a host; None if its addresses are correct and no move was interrupted."""
    membership = member.membership
    own = by_id[membership.node_id] if membership.state != "inactive" else None
    records = [(node, stored) for node in by_id.values() if (stored := read_record(node)) and stored.host == member.host]
    differences = member.differences if own else ()
    recorded = [node for node, _record in records]
    # an interrupted run can have joined it already
    rejoins = member.rejoins and bool(own) and (not recorded or own in recorded)
    if not (records or differences or rejoins):
        return None
    if records:
        original, record = records[0]
    else:
        original = own or {}
        record = _record(member, original)
    leaves = bool(own and differences) or rejoins
    old_nodes = [node for node in recorded if node is not own]
    if own and leaves:
        old_nodes.insert(0, own)
    labels = {name: value for name, value in original["labels"].items() if name != RECORD}
    old_ids = tuple(str(node["id"]) for node in old_nodes)
    renames = any(difference.option == "advertise_addr" for difference in differences)
    demoted = "; meanwhile, it is not a manager" if record.role == "manager" else ""
    return Move(
        host=member.host,
        node_id=str(own["id"]) if own else "",
        record=record,
        labels=labels,
        old_ids=old_ids,
        leaves=leaves,
        joins=leaves or own is None,
        exact=own in recorded,
        renames=renames,
        addresses=_join_addresses(member, record),
        description=_describe(member, record, differences, own is None, rejoins),
        impact=f"its tasks move to other nodes{demoted}" if leaves else "",
        rank=(not recorded, not (member.stranded or rejoins), record.role == "manager", bool(own and own["leader"])),
        stranded=member.stranded or rejoins,
        copies_state=rejoins and not recorded,
        in_raft=bool(own and own["reachability"]),
    )


def _record(member: AddressedHost, node: Node) -> Record:
    found = member.membership
    listen = "" if host_part(found.listen_addr) == found.node_addr else found.listen_addr
    data_path = "" if found.data_path_addr == found.node_addr else found.data_path_addr
    return Record(member.host, str(node["role"]), str(node["availability"]), listen, data_path)


def _join_addresses(member: AddressedHost, record: Record) -> Addresses:
    """Return the addresses for the join: the requested ones, and the old ones for options that are not set."""
    requested = member.requested
    addresses = Addresses(
        requested.advertise_addr or member.membership.node_addr or None,
        requested.listen_addr or record.listen_addr or None,
        requested.data_path_addr or record.data_path_addr or None,
    )
    return without_interface_names(addresses, member.interfaces)


def _describe(member: AddressedHost, record: Record, differences: Sequence[AddressDifference], has_left: bool, rejoins: bool) -> str:
    node = f"{member.host} ({record.role}, {record.availability})"
    if differences:
        return f"{node}: " + ", ".join(f"{change.option} from {change.found} to {change.requested}" for change in differences)
    if rejoins:
        return f"{node}: leave the swarm, and join as a new node; the folder {REJOIN_COPY} in Docker's data root keeps the old state"
    if has_left:
        address = resolved(member.requested.advertise_addr or "", member.interfaces)
        return f"{node}: join again at {address} ({CONTINUED})"
    return f"{node}: restore the role, availability and labels ({CONTINUED})"


def _address_problems(member: AddressedHost, addresses: Addresses, encrypted: Sequence[str]) -> list[Problem]:
    """Return everything that would prevent a host from working with these addresses. It must be known before the host leaves."""
    return [
        *address_problems(addresses, member.interfaces, member.membership.engine_version, member.host),
        *_unencrypted_networks(member.host, addresses, encrypted),
    ]


def _unencrypted_networks(host: str, addresses: Addresses, encrypted: Sequence[str]) -> list[Problem]:
    """Return a problem if networks would not be encrypted.

    Docker negotiates IPsec for the advertise address, even if the data path has another one (moby/moby#41421).
    """
    data_path = host_part(addresses.data_path_addr or "")
    if not encrypted or data_path in ("", host_part(addresses.advertise_addr or "")):
        return []
    reason = f"with the separate address {data_path} for container traffic, Docker would not encrypt these networks: {', '.join(encrypted)}"
    fix = "Use the advertise address for container traffic, recreate the networks without encryption, or set readdress_allow_unencrypted"
    return [Problem(host, reason, fix)]


def _with_managers(
    moves: Sequence[Move], members: Sequence[AddressedHost], restarts: Sequence[Restart]
) -> tuple[list[Move], list[Problem]]:
    """Return the moves, each with another host that is a live manager at that time, and is not moving then."""
    live = [member for member in members if member.membership.live_manager]
    moved = {restart.host: restart.addresses for restart in restarts}
    result: list[Move] = []
    for move in moves:
        other = next((member for member in live if member.host != move.host), None)
        if other is None:
            fix = "Add the other managers to the run, or start them"
            return list(moves), [Problem(move.host, "no other live manager is in this run", fix)]
        address = moved.get(other.host, Addresses()).advertise_addr or _called_address(other, moves)
        result.append(replace(move, manager=other.host, remote_addr=with_port(address, {})))
        moved[move.host] = move.addresses
    return result, []


def _called_address(manager: AddressedHost, moves: Sequence[Move]) -> str:
    """Return the address at which a join calls a manager that has not moved: its new one, if it already listens there.

    The route to this address gives the joining node its address for IPsec, also after each later start of Docker.
    """
    new = next((move.addresses.advertise_addr for move in moves if move.host == manager.host and move.renames), None)
    listen = manager.membership.listen_addr
    if new and listen and host_part(listen) in ALL_INTERFACES:
        return host_part(new)
    return manager.membership.node_addr


def _quorum_problems(moves: Sequence[Move], nodes: Sequence[Node]) -> list[Problem]:
    """Return the problems of the quorum.

    A manager is demoted before it moves. The others must have a majority without it, and tolerate the loss of one more.

    A manager that an interrupted run has demoted moves first, and is a manager again before the next one moves. So is one that the others
    do not reach.
    """
    managers = {node["id"]: node["reachability"] == "reachable" for node in nodes if node["role"] == "manager" and node["reachability"]}
    leaving = [move for move in moves if move.leaves and managers.get(move.node_id)]
    returning = [move for move in moves if move.record.role == "manager" and not managers.get(move.node_id)]
    count = len(managers) + sum(move.node_id not in managers for move in returning)
    reachable = sum(managers.values()) + len(returning)
    if not leaving:
        return []
    if count < FEWEST_MANAGERS:
        reason = f"a manager can leave and join again only if the swarm has at least {FEWEST_MANAGERS} managers, and it has {count}"
        return [Problem(leaving[0].host, reason, DEMOTE_FIRST)]
    if reachable - 1 < majority(count - 1):
        reason = f"the swarm would lose the majority while this manager moves: {arithmetic(count - 1, reachable - 1)}"
        return [Problem(leaving[0].host, reason, "Start the other managers first")]
    return []


def _unreachable_managers(moves: Sequence[Move], nodes: Sequence[Node]) -> list[Problem]:
    """Return a problem if managers get other addresses while a node is down: it would look for them at the old addresses."""
    moving = {old for move in moves for old in move.old_ids}
    down = [node for node in nodes if node["state"] != "ready" and node["id"] not in moving]
    if not down or not any(move.renames and move.record.role == "manager" for move in moves):
        return []
    names = ", ".join(f"{node['hostname']} ({node['id']})" for node in down)
    reason = f"the managers get other addresses, and these nodes are down and would not find them: {names}"
    return [Problem(SWARM, reason, "Start these nodes, or remove them with the playbook remove_node, then run again")]


def read_members(hosts: Sequence[Mapping[str, Any]]) -> list[AddressedHost]:
    """Return the members from the results of cluster_info on each host, together with the requested addresses."""
    return [
        AddressedHost(
            str(host["host"]), read_shown_membership(host["membership"]), read_interfaces(host.get("interfaces")), read_addresses(host)
        )
        for host in hosts
    ]


def show_moves(plan: Moves) -> dict[str, Any]:
    """Return the plan as the result of the filter: for the role, and as lines for the user."""
    work: list[Restart | Move] = [*plan.restarts, *plan.moves]
    lines = []
    for number, step in enumerate(work, 1):
        impact = f" ({step.impact})" if step.impact else ""
        lines.append(f"{number}. {step.description}{impact}")
    problems = [str(problem) for problem in plan.problems]
    return {
        "restarts": [{**vars(restart), "addresses": vars(restart.addresses)} for restart in plan.restarts],
        "moves": [_show_move(move) for move in plan.moves],
        "problems": problems,
        "summary": list(problems) or lines or ["all nodes have the addresses in the inventory"],
    }


def _show_move(move: Move) -> dict[str, Any]:
    shown = {name: value for name, value in vars(move).items() if name not in ("rank", "renames", "stranded", "copies_state", "in_raft")}
    return {
        **shown,
        "role": move.record.role,
        "availability": move.record.availability,
        "record": str(move.record),
        "old_ids": list(move.old_ids),
        "addresses": vars(move.addresses),
    }
