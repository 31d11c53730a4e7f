# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Joins a host to a swarm, unlocks it, or makes it leave."""

from __future__ import annotations

import operator
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.bridge_subnets import LocalAddresses
from ..._base.core.context import ClusterContext
from ..._base.core.errors import EngineError, OutOfSequence
from ..._base.core.plan import Plan, Step
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.engine.local_addresses import read_local_addresses
from ..._base.kernel.ports import listens, tcp_port_free
from ..._hosts.daemon.apply_service import control
from . import apply_manager as manager
from .addresses import read_addresses
from .apply_state_files import store_ipsec_address
from .apply_unlock import unlock, unlock_after_restart
from .leftovers import RESTART
from .model import Membership, show_membership
from .plan import ITEM, HostMembership, RequestedMembership, manager_addresses, plan_membership
from .ports import GOSSIP_PORT
from .read import left_state, own_membership, read_held, state_folder
from .read_interfaces import interfaces
from .replaced_managers import replaced_managers

CONTINUES = "Timeout was reached before node"
TIMED_OUT = "context deadline exceeded"
MANAGES_WITHIN = 60.0
PORT_CLOSES_WITHIN = 20.0
"""Seconds after a leave in which Docker still says goodbye to its peers. After that, only its restart closes the gossip port."""


class MembershipWork(Reconciliation[HostMembership]):
    """Manages the membership as the options request it."""

    def __init__(self, module: Any) -> None:
        params: Mapping[str, Any] = module.params
        self.requested = RequestedMembership(
            state=params["state"],
            role=params["role"],
            remote_addrs=tuple(params["remote_addrs"]),
            join_token=params["join_token"] or "",
            addresses=read_addresses(params),
            availability=params["availability"],
            node_ids=frozenset(params["node_ids"]),
            force=params["force"],
            unlock_key=params["unlock_key"] or "",
            check_mode=module.check_mode,
            restart_docker=params["restart_docker"],
        )
        self.engine = client.connect(params)
        self.deadline = float(params["wait_timeout"])
        self._module = module
        self._has_joined = False

    def read(self) -> HostMembership:
        membership = own_membership(self.engine, settled=self.requested.state == "joined")
        own_interfaces = interfaces() if any(vars(self.requested.addresses).values()) else {}
        gossip_port_free = membership.state != "inactive" or tcp_port_free(GOSSIP_PORT)
        held = read_held(self.engine, membership) if membership.state == "inactive" else None
        if held and not gossip_port_free and self.requested.state == "left":
            # the port of another program is no part of a leave
            kept = look_until(lambda: listens("dockerd", GOSSIP_PORT), operator.not_, PORT_CLOSES_WITHIN)
            gossip_port_free = not kept
            held = {**held, "gossip_port": kept}
        found = HostMembership(membership, own_interfaces, gossip_port_free, left_state(self.engine, membership), held)
        if self.requested.state == "left":
            return found
        if membership.state == "inactive":
            return replace(found, local=self._read_local())
        if self._can_have_old_node(membership):
            return replace(found, nodes=self.engine.get("/nodes"))
        return found

    def _read_local(self) -> LocalAddresses:
        params = self._module.params
        given = dict(ClusterContext.of(params).bridges or {})
        given["needed"] = {**manager_addresses(self.requested), **given.get("needed", {})}
        return read_local_addresses(self.engine, given, params["docker_host"])

    def _can_have_old_node(self, membership: Membership) -> bool:
        """Return whether two managers can share an address. A new one does not know all others yet."""
        addresses = [address for _id, address in membership.managers]
        return membership.live_manager and (self._has_joined or len(set(addresses)) < len(addresses))

    def plan(self, found: HostMembership) -> Plan[HostMembership]:
        return plan_membership(self.requested, found)

    def apply(self, step: Step) -> None:
        if step.call is RESTART:
            control(RESTART, self.deadline)
            return
        if step.action == "unlock":
            self._unlock()
            return
        try:
            manager.apply_call(self.engine, step)
        except EngineError as error:
            # After 20 s, the Engine answers and continues the join in the background (moby daemon/cluster/swarm.go).
            if CONTINUES in error.message:
                self._store_ipsec_address()
                self._complete_join()
                return
            # If tasks stop slowly, the leave times out before it is complete. The next one succeeds (seen with Engine 20.10).
            if step.action == "leave" and TIMED_OUT in error.message:
                raise OutOfSequence(error.call, error.status, error.message) from None
            raise
        if step.action == "leave":
            self._complete_leave()
        elif step.action == "join":
            self._store_ipsec_address()
            self._complete_join()

    def _store_ipsec_address(self) -> None:
        """Correct the address for IPsec, which no option of a join sets. The roles then restart Docker if a network is encrypted."""
        if not self._membership_now().wrong_ipsec_address:
            return
        # Docker writes the file once more when the join is complete
        if look_until(self._membership_now, lambda found: found.state != "pending", self.deadline).state != "active":
            return
        found = store_ipsec_address(state_folder(self.engine))
        if found and found.is_wrong_now:
            self._module.warn(f"{ITEM}: {found.reason} before the next restart of Docker.")

    def _membership_now(self) -> Membership:
        return own_membership(self.engine, settled=False)

    def _complete_join(self) -> None:
        """Demote an earlier node of this host, which only a manager sees. The role does so before the join."""
        if self.requested.role != "manager":
            return
        self._has_joined = True
        found = look_until(self.read, lambda found: found.membership.live_manager, min(self.deadline, MANAGES_WITHIN))
        if not found.membership.live_manager:
            return
        for step in self.plan(found).steps:
            self.apply(step)

    def _unlock(self) -> None:
        if ClusterContext.of(self._module.params).restarted:
            unlock_after_restart(self.engine, self.requested.unlock_key, self.deadline)
        else:
            unlock(self.engine, self.requested.unlock_key, self.deadline)

    def _complete_leave(self) -> None:
        """Apply the steps that are still missing. Only the state after the leave shows whether Docker has stopped the tasks."""
        rest = self.plan(self.read())
        if rest.before.membership.state == "inactive":
            for step in rest.steps:
                self.apply(step)
        for warning in rest.warnings:
            self._module.warn(warning)

    def settled(self, awaited: str, found: HostMembership) -> bool:
        return found.gossip_port_free

    def pending(self, found: HostMembership) -> Sequence[str]:
        membership = found.membership
        if self.requested.state == "left":
            if membership.state != "inactive":
                return (f"this host has not left its swarm yet (state {membership.state})",)
            if found.gossip_port_free:
                return ()
            return (f"this host has left its swarm, but Docker still uses port {GOSSIP_PORT}/tcp. Restart Docker on this host",)
        if membership.node_id in replaced_managers(found.nodes).values():
            return ("the old node of this host is still a manager",)
        joined = membership.live_manager if self.requested.role == "manager" else membership.state == "active"
        state = membership.error or f"state {membership.state}"
        return () if joined else (f"this host is not a {self.requested.role} yet ({state})",)

    def show(self, state: HostMembership) -> Mapping[str, Any]:
        shown = show_membership(state.membership)
        return {"membership": {name: shown[name] for name in ("state", "role", "node_addr")}}

    def results(self, state: HostMembership) -> Mapping[str, Any]:
        return {"membership": show_membership(state.membership)}

    def final_results(self, found: HostMembership) -> Mapping[str, Any]:
        return self.results(found)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return {
        **client.argument_spec(),
        **client.address_options(),
        **client.wait_option(),
        "state": {"type": "str", "choices": ["joined", "left"], "default": "joined"},
        "role": {"type": "str", "choices": ["manager", "worker"], "default": "worker"},
        "remote_addrs": {"type": "list", "elements": "str", "default": []},
        "join_token": {"type": "str", "no_log": True},
        "unlock_key": {"type": "str", "no_log": True},
        "node_ids": {"type": "list", "elements": "str", "default": []},
        "restart_docker": {"type": "bool", "default": True},
        "force": {"type": "bool", "default": False},
    }
