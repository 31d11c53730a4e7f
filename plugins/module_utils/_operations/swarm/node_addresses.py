# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan that gives a node other addresses while it stays in its swarm, with its ID, its labels and its certificate.

The API cannot change the addresses of a node. But the Engine reads them from two files at its start: its own from docker-state.json, and
those of the managers from state.json. Raft has the address of each manager once more, and all nodes learn it from there.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.docker_names import MANAGERS_FILE, STATE_FILE
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.values import host_part
from ..._cluster.membership.addresses import Addresses, with_port
from ..._cluster.membership.model import Membership

ITEM = "node"
ACTIVE = "active"
"""The condition that the steps wait for."""


@dataclass(frozen=True)
class RequestedAddresses:
    """Addresses that are not set stay. `manager_addr` replaces the managers that a worker knows."""

    own: Addresses
    manager_addr: str = ""
    unlock_key: str = field(default="", repr=False)


@dataclass(frozen=True)
class StoredNode:
    """`joined_with` is docker-state.json. `containers` are the names of the running containers that belong to no service.

    `autolock` is true if the node needs the unlock key after a restart, and `wrong_key` if the swarm has another one than the requested.
    """

    membership: Membership
    joined_with: Mapping[str, Any]
    containers: tuple[str, ...] = ()
    autolock: bool = False
    wrong_key: bool = False


@dataclass(frozen=True)
class Restart:
    """A restart of the Engine with other contents of these files in its state folder."""

    files: Mapping[str, Any]

    def __str__(self) -> str:
        return f"systemctl stop docker.socket docker.service; write {', '.join(self.files)}; systemctl start docker.service"


@dataclass(frozen=True)
class RaftAddress:
    """The call of a manager that changes its own address in Raft."""

    address: str

    def __str__(self) -> str:
        return f"RaftMembership.Join {self.address}"


def plan_node_addresses(requested: RequestedAddresses, found: StoredNode) -> Plan[StoredNode]:
    """Restart the Engine if its files have other addresses. A manager then stores its address in Raft."""
    membership = found.membership
    problems = _problems(requested, found)
    if problems:
        return Plan(found, found, problems=problems)
    joined = _with_addresses(found.joined_with, requested, membership.node_addr)
    address = with_port(joined.get("AdvertiseAddr") or membership.node_addr, {})
    known = [peer for _id, peer in membership.managers]
    files: dict[str, Any] = {STATE_FILE: joined} if joined != found.joined_with else {}
    if requested.manager_addr and requested.manager_addr not in known:
        files[MANAGERS_FILE] = [{"addr": requested.manager_addr}]
    steps = _restart_steps(files, requested, found, address) if files or membership.state == "locked" else []
    if membership.role == "manager" and known != [address]:
        description = f"change the address of this manager in Raft to {address}"
        steps.append(Step("update", ITEM, description, RaftAddress(address)))
    managers = membership.managers
    if membership.role == "manager":
        managers = ((membership.node_id, address),)
    elif requested.manager_addr:
        managers = (("", requested.manager_addr),)
    moved = replace(membership, state="active", error="", node_addr=host_part(address), managers=managers)
    return Plan(found, replace(found, membership=moved, joined_with=joined) if steps else found, tuple(steps))


def _problems(requested: RequestedAddresses, found: StoredNode) -> tuple[Problem, ...]:
    if found.membership.state == "inactive" or not found.joined_with:
        return (Problem(ITEM, "this host is in no swarm, or its state cannot be read", "Run the task on a node, with `become: true`"),)
    if found.membership.role == "manager" and len(found.membership.managers) > 1:
        return (Problem(ITEM, "this manager is not the only one", "Run the playbook readdress, which lets it join again"),)
    if found.autolock and (found.wrong_key or not requested.unlock_key):
        return (key_problem(ITEM, wrong=bool(requested.unlock_key)),)
    return ()


def key_problem(item: str, wrong: bool) -> Problem:
    """Return the problem that the only manager of a swarm with autolock must restart, and no key can unlock it."""
    reason = f"this manager is locked after a restart, and the unlock key is {'wrong' if wrong else 'not set'}"
    return Problem(item, reason, "Set swarm_unlock_key. While the manager is unlocked, `docker swarm unlock-key -q` shows it")


def _with_addresses(joined: Mapping[str, Any], requested: RequestedAddresses, old: str) -> dict[str, Any]:
    """Return docker-state.json with the requested addresses. Other addresses that were the advertise address follow it."""
    own = requested.own
    changed = dict(joined)
    new = host_part(own.advertise_addr or old)
    for name in ("LocalAddr", "ListenAddr", "AdvertiseAddr", "DataPathAddr"):
        value = str(joined.get(name) or "")
        if not value or host_part(value) != old or new == old:
            continue
        if value == old:
            changed[name] = new
        else:
            new_host = with_port(new, {}).rpartition(":")[0]
            changed[name] = f"{new_host}:{value.rsplit(':', 1)[1]}"
    if own.advertise_addr and (own.advertise_addr != new or (new != old and not joined.get("AdvertiseAddr"))):
        changed["AdvertiseAddr"] = with_port(own.advertise_addr, {})
    if own.listen_addr:
        changed["ListenAddr"] = with_port(own.listen_addr, {})
    if own.data_path_addr and own.data_path_addr != (changed.get("DataPathAddr") or new):
        changed["DataPathAddr"] = own.data_path_addr
    if requested.manager_addr:
        changed["RemoteAddr"] = requested.manager_addr
    if new != old:
        # see ipsec_address.py
        changed["LocalAddr"] = new
    return changed


def _restart_steps(files: Mapping[str, Any], requested: RequestedAddresses, found: StoredNode, address: str) -> list[Step]:
    manager = f", and the manager {requested.manager_addr}" if requested.manager_addr else ""
    description = f"restart Docker with the address {host_part(address)}{manager}"
    impact = "restarts the containers of this host"
    steps = []
    if files:
        steps.append(Step("restart", ITEM, description, Restart(files), impact, awaits="" if found.autolock else ACTIVE))
    if found.autolock:
        unlock = Call("POST", "/swarm/unlock", body={"UnlockKey": requested.unlock_key})
        steps.append(Step("unlock", ITEM, "unlock this manager", unlock, awaits=ACTIVE))
    if files:
        # Docker starts only those with a restart policy
        for name in found.containers:
            steps.append(Step("start", f"container {name}", f"start container {name} again", Call("POST", f"/containers/{name}/start")))
    return steps
