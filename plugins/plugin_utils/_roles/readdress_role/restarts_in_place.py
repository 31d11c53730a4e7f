# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes that get their addresses with a restart of Docker, because they cannot leave the swarm and join it again.

These are the only manager, and workers that no manager reaches: their own address is gone, or those of their managers are.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership.address_checks import (
    AddressDifference,
    address_differences,
    knows_a_manager,
    without_interface_names,
)
from ....module_utils._cluster.membership.addresses import Addresses, Interfaces, with_port
from ....module_utils._cluster.membership.model import Membership

type Node = Mapping[str, Any]
INTERRUPTION = "Docker restarts there, and its containers with it"


@dataclass(frozen=True)
class AddressedHost:
    """A host of the inventory: its membership, its interfaces, and its requested addresses.

    One that `rejoins` must become a new node, also if its addresses stay.
    """

    host: str
    membership: Membership
    interfaces: Interfaces
    requested: Addresses
    rejoins: bool = False

    @property
    def differences(self) -> tuple[AddressDifference, ...]:
        """Return the addresses of its node that are not the requested ones."""
        return address_differences(self.requested, self.membership, self.interfaces) if self.membership.node_addr else ()

    @property
    def stranded(self) -> bool:
        """Return whether the host no longer has the address of its node, and the inventory has another one."""
        return any(difference.option == "advertise_addr" and not self.has(difference.found) for difference in self.differences)

    def has(self, address: str) -> bool:
        """Return whether an interface of the host has this address."""
        return any(host_part(address) in own for own in self.interfaces.values())


@dataclass(frozen=True)
class Restart:
    """The work for one host. `manager_addr` is set for a worker that must learn the address of a manager."""

    host: str
    addresses: Addresses
    description: str
    impact: str = INTERRUPTION
    manager_addr: str = ""


def only_manager(members: Sequence[AddressedHost], nodes: Sequence[Node]) -> AddressedHost | None:
    """Return the only member of Raft. It is not live if it is locked, or if it listens on an address that is gone."""
    in_raft = [node["id"] for node in nodes if node["reachability"]]
    for member in members:
        own = member.membership
        knows_only_itself = [host_part(address) for _id, address in own.managers] == [own.node_addr]
        if own.role == "manager" and (in_raft == [own.node_id] if nodes else knows_only_itself):
            return member
    return None


def plan_restarts(members: Sequence[AddressedHost], nodes: Sequence[Node], allowed: bool) -> tuple[list[Restart], list[Problem]]:
    """Return the restarts in their order, the manager first. A manager that still works restarts only if an interruption is `allowed`."""
    manager = only_manager(members, nodes)
    restart = _manager_restart(manager) if manager else None
    if manager and manager.differences and not (manager.stranded or allowed):
        reason = "this is the only manager, so it cannot leave and join again. Docker must restart on it, and on the workers to find it"
        return [], [Problem(manager.host, reason, "To accept this, run the playbook readdress with `-e readdress_allow_interruption=true`")]
    if manager and restart:
        managers = [_raft_address(manager)]
    else:
        live = [member.membership for member in members if member.membership.live_manager]
        managers = [address for _id, address in live[0].managers] if live else []
    ids = {node["id"] for node in nodes}
    workers = [member for member in members if member.membership.role == "worker" and not member.rejoins]
    if nodes:
        workers = [worker for worker in workers if worker.membership.node_id in ids]
    elif not restart:
        workers = []
    # a worker can already know the new address from Raft, but its gossip starts only from the managers that it knew at its own start
    moves = bool(manager and any(difference.option == "advertise_addr" for difference in manager.differences))
    restarts = [restart] + [_worker_restart(worker, managers, moves) for worker in workers]
    return [planned for planned in restarts if planned], []


def _raft_address(manager: AddressedHost) -> str:
    """Return the address that the only manager will have in Raft. Its port stays, unless the inventory has one."""
    requested = without_interface_names(manager.requested, manager.interfaces).advertise_addr or manager.membership.node_addr
    address = with_port(requested, {})
    ports = [known.rpartition(":")[2] for _id, known in manager.membership.managers if requested == host_part(requested)]
    return f"{address.rpartition(':')[0]}:{ports[0]}" if ports else address


def _manager_restart(manager: AddressedHost) -> Restart | None:
    if manager.differences:
        return _restart(manager, "only manager", [])
    old = [address for _id, address in manager.membership.managers if not manager.has(address)]
    if not old or not manager.has(manager.membership.node_addr):
        return None
    return Restart(manager.host, Addresses(), f"{manager.host} (only manager): Raft address from {old[0]} to {_raft_address(manager)}", "")


def _worker_restart(worker: AddressedHost, managers: Sequence[str], manager_moves: bool) -> Restart | None:
    known = [address for _id, address in worker.membership.managers]
    if manager_moves or not knows_a_manager(known, managers):
        return _restart(worker, "worker", [f"manager from {', '.join(known)} to {managers[0]}"], managers[0])
    return _restart(worker, "worker", []) if worker.stranded else None


def _restart(member: AddressedHost, role: str, changes: Sequence[str], manager_addr: str = "") -> Restart:
    described = [f"{difference.option} from {difference.found} to {difference.requested}" for difference in member.differences]
    described += changes
    addresses = without_interface_names(member.requested, member.interfaces) if member.differences else Addresses()
    return Restart(member.host, addresses, f"{member.host} ({role}): {', '.join(described)}", manager_addr=manager_addr)
