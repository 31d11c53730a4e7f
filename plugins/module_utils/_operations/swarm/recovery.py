# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan that forces a new cluster: one manager continues alone, with all services, networks, secrets and configs (force-new-cluster)."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from ..._base.core.plan import Call, Problem, Step
from ..._cluster.archives.model import OnDisk
from ..._cluster.membership.address_checks import address_problems, without_interface_names
from ..._cluster.membership.addresses import Addresses, Interfaces, resolved
from ..._cluster.membership.model import Membership
from ..._cluster.membership.problems import is_unreadable, restore_fix

ITEM = "swarm"


@dataclass(frozen=True)
class Detach:
    """A restart of the Engine without docker-state.json, the file that makes it a node. The state of the swarm stays.

    With `unlock`, the key of the node is decrypted.
    """

    folder: str
    unlock: bool = False

    def __str__(self) -> str:
        unlock = "; decrypt its key" if self.unlock else ""
        return (
            f"systemctl stop docker.socket docker.service; rename {self.folder}/docker-state.json{unlock}; systemctl start docker.service"
        )


def plan_new_cluster(
    addresses: Addresses, membership: Membership, interfaces: Interfaces, disk: OnDisk, has_key: bool
) -> tuple[tuple[Step, ...], tuple[Problem, ...]]:
    """Return the steps that make this host the only manager of its swarm, or the problems that prevent them.

    Both are empty if it already is.

    The Engine must leave swarm mode first. If it is in a swarm, Engine 20.10 stops the tasks of this host and refuses new ones until it is
    restarted ("cannot create a swarm scoped network when swarm is not active"), or the call times out ("context deadline exceeded", seen on
    the lab).
    """
    if membership.live_manager and _is_only_manager(addresses, membership, interfaces):
        return (), ()
    problems = _state_problems(membership, disk, has_key) or address_problems(addresses, interfaces, "", ITEM)
    detach = Step(
        "detach",
        ITEM,
        "restart Docker on this host outside the swarm, and keep the state of the swarm",
        Detach(disk.folder, disk.key_locked),
        "stops the tasks of this host, which start again in the new cluster",
    )
    at = f" at {addresses.advertise_addr}" if addresses.advertise_addr else ""
    body: dict[str, Any] = {**without_interface_names(addresses, interfaces).body(), "ForceNewCluster": True, "Spec": {"Name": "default"}}
    force = Step(
        "force_new_cluster",
        ITEM,
        f"force a new cluster{at} from the state of this host, with this host as the only manager",
        Call("POST", "/swarm/init", body=body),
        "changes that only the other managers had are lost; do not start a majority of these managers again",
    )
    detached = membership.state == "inactive" and not disk.key_locked
    return ((force,) if detached else (detach, force)), problems


def _is_only_manager(addresses: Addresses, membership: Membership, interfaces: Interfaces) -> bool:
    """Return whether this host has no other managers, and the requested address."""
    others = [node for node, _address in membership.managers if node != membership.node_id]
    differs = addresses.advertise_addr and resolved(addresses.advertise_addr, interfaces) != membership.node_addr
    return not others and not differs


def unreadable_state(error: str, host: str = "") -> Problem:
    """Return the problem of a manager whose state is damaged. Its Engine keeps the `error` until it restarts."""
    fix = f"Choose another manager, or {restore_fix(host)}. If you have repaired the files, restart Docker"
    return Problem(host or ITEM, f"a new cluster needs the swarm state of this host, which Docker cannot read: {error}", fix)


def _state_problems(membership: Membership, disk: OnDisk, has_key: bool) -> tuple[Problem, ...]:
    others = [address for node, address in membership.managers if node != membership.node_id]
    if membership.live_manager and others:
        reason = f"the swarm has a leader and other managers ({', '.join(others)}), so there is nothing to recover"
        return (Problem(ITEM, reason, "Remove lost managers with the playbook remove_node"),)
    if membership.state == "inactive" and not disk.raft:
        reason = "this host is not in a swarm, and has no state of one"
        return (Problem(ITEM, reason, "Choose a host that was a manager, or restore a backup on this host"),)
    if membership.state not in ("inactive", "locked") and membership.role != "manager":
        return (Problem(ITEM, "this host is a worker, and only managers have the state of the swarm", "Choose a host that was a manager"),)
    if membership.state == "error" and is_unreadable(membership.error):
        return (unreadable_state(membership.error),)
    if disk.key_locked and not has_key:
        reason = "the state of the swarm is locked (autolock), and Docker cannot force a new cluster from a locked state (moby#36852)"
        return (Problem(ITEM, reason, "Set unlock_key"),)
    return ()
