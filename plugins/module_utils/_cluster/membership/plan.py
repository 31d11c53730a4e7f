# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan for the membership of one host: join, unlock or leave, or the problems that prevent it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.bridge_subnets import LocalAddresses, ipv4
from ..._base.core.plan import Call, Plan, Problem, Step, Wait
from ..._base.core.values import host_part
from .address_checks import READDRESS, address_differences, address_problems, without_interface_names
from .addresses import Addresses, Interfaces, resolved
from .first_bridge import with_first_bridge
from .leftovers import plan_restart
from .model import Membership
from .ports import GOSSIP_PORT
from .problems import LEAVE, left_state_problems, own_problem
from .replaced_managers import demotion_steps

ITEM = "membership"
GOSSIP_PORT_FREE = "gossip port free"


@dataclass(frozen=True)
class HostMembership:
    """What the module membership reads. `gossip_port_free` is false if a host outside a swarm cannot listen on the gossip port.

    `left_state` is the folder with the state of an interrupted recovery. `held` and `local` are only read outside a swarm.
    `nodes` are only read if another manager can have the address of this one.
    """

    membership: Membership
    interfaces: Interfaces = field(default_factory=dict)
    gossip_port_free: bool = True
    left_state: str = ""
    held: Mapping[str, Any] | None = None
    local: LocalAddresses = field(default_factory=LocalAddresses)
    nodes: Sequence[Mapping[str, Any]] = ()


@dataclass(frozen=True)
class RequestedMembership:
    """The requested membership. `node_ids` are the nodes of the swarm, as one of its managers lists them; empty: not compared.

    With `check_mode`, the join token can be missing, since the swarm may not exist yet.
    """

    state: str = "joined"
    role: str = "worker"
    remote_addrs: tuple[str, ...] = ()
    join_token: str = field(default="", repr=False)
    addresses: Addresses = field(default_factory=Addresses)
    availability: str | None = None
    node_ids: frozenset[str] = frozenset()
    force: bool = False
    unlock_key: str = field(default="", repr=False)
    check_mode: bool = False
    restart_docker: bool = True


def plan_membership(requested: RequestedMembership, found: HostMembership) -> Plan[HostMembership]:
    """Return the plan to join, unlock or leave. It is empty if the host has the requested membership."""
    if requested.state == "left":
        return _leave(requested, found)
    if found.membership.state == "inactive":
        return with_first_bridge(_join(requested, found), found.local)
    if found.membership.state == "locked" and requested.unlock_key:
        return _unlock(requested, found)
    demotions = demotion_steps(found.nodes, found.membership.node_id)
    return Plan(found, replace(found, nodes=()), demotions, _member_problems(requested, found))


def manager_addresses(requested: RequestedMembership) -> dict[str, str]:
    """Return the addresses that the join calls, in the form of LocalAddresses.needed."""
    addresses = map(host_part, requested.remote_addrs)
    return {address: "a manager" for address in addresses if ipv4([address])}


def _unlock(requested: RequestedMembership, found: HostMembership) -> Plan[HostMembership]:
    step = Step("unlock", ITEM, "unlock this manager", Call("POST", "/swarm/unlock", body={"UnlockKey": requested.unlock_key}))
    return Plan(found, replace(found, membership=replace(found.membership, state="active", control=True)), (step,))


def wait_for_gossip_port(free: bool) -> tuple[Step, ...]:
    """Wait until the gossip port is free, before a host joins or creates a swarm.

    If a leave timed out and was repeated, Docker uses the port until it restarts. A host that joins then becomes a node that is Ready, but
    its containers reach no other node: "agentInit: failed to create memberlist ... address already in use" (seen with Engine 20.10).
    """
    if free:
        return ()
    description = f"wait until port {GOSSIP_PORT}/tcp is free (if Docker still uses it after a leave, restart Docker)"
    return (Step("wait", ITEM, description, Wait(f"port {GOSSIP_PORT}/tcp is free"), awaits=GOSSIP_PORT_FREE),)


def _join(requested: RequestedMembership, found: HostMembership) -> Plan[HostMembership]:
    restart, problems = plan_restart(found.held, ITEM, requested.restart_docker)
    problems += address_problems(requested.addresses, found.interfaces, found.membership.engine_version, ITEM)
    problems += left_state_problems(found.left_state, ITEM)
    if not requested.remote_addrs:
        problems += (Problem(ITEM, "remote_addrs is empty", "Set the address of a manager of the swarm, such as 10.0.0.11:2377"),)
    if not requested.join_token and not requested.check_mode:
        fix = "Read the token on a manager: meshwork.swarm.cluster_info with gather: [join_tokens]"
        problems += (Problem(ITEM, "join_token is empty, but this host must join", fix),)
    body: dict[str, Any] = {
        **without_interface_names(requested.addresses, found.interfaces).body(),
        "RemoteAddrs": list(requested.remote_addrs),
        "JoinToken": requested.join_token,
    }
    if requested.availability:
        body["Availability"] = requested.availability
    description = f"join the swarm at {', '.join(requested.remote_addrs)} as {requested.role}"
    step = Step("join", ITEM, description, Call("POST", "/swarm/join", body=body))
    joined = replace(
        found.membership,
        state="active",
        control=requested.role == "manager",
        node_id=found.membership.node_id or "(assigned by the swarm)",
        node_addr=resolved(requested.addresses.advertise_addr or "", found.interfaces),
    )
    after = replace(found, membership=joined, gossip_port_free=True, held=None)
    return Plan(found, after, (*restart, *wait_for_gossip_port(found.gossip_port_free), step), problems)


def _member_problems(requested: RequestedMembership, found: HostMembership) -> tuple[Problem, ...]:
    """Return why a host that is in a swarm does not have the requested membership."""
    membership = found.membership
    own = own_problem(membership)
    if own:
        return (own.problem(ITEM),)
    if requested.node_ids and membership.node_id not in requested.node_ids:
        managers = ", ".join(address for _id, address in membership.managers)
        reason = f"this host is in another swarm, or was removed from this one (node {membership.node_id}, managers {managers})"
        return (Problem(ITEM, reason, f"{LEAVE}, then run again"),)
    if membership.role != requested.role:
        reason = f"this host is a {membership.role}, not a {requested.role}"
        return (Problem(ITEM, reason, "Change the role on a manager, with meshwork.swarm.nodes"),)
    differences = address_differences(requested.addresses, membership, found.interfaces)
    return tuple(Problem(ITEM, str(difference), READDRESS) for difference in differences)


def _leave(requested: RequestedMembership, found: HostMembership) -> Plan[HostMembership]:
    membership = found.membership
    if membership.state == "inactive":
        restart, blocked = plan_restart(found.held, ITEM, requested.restart_docker)
        return Plan(found, replace(found, held=None) if restart else found, restart, warnings=tuple(map(str, blocked)))
    problems: tuple[Problem, ...] = ()
    if membership.role == "manager" and not requested.force:
        fix = "Demote it first with meshwork.swarm.nodes. If that is not possible, set force: true"
        problems = (Problem(ITEM, "this host is a manager, and only workers can leave", fix),)
    call = Call("POST", "/swarm/leave", {"force": requested.force})
    impact = "stops the tasks of this host"
    if requested.restart_docker:
        impact += ", if necessary with a restart of Docker"
    step = Step("leave", ITEM, f"leave the swarm as {membership.role}", call, impact)
    after = replace(membership, state="inactive", node_id="", node_addr="", cluster_id="", control=False, error="", managers=())
    return Plan(found, replace(found, membership=after), (step,), problems)
