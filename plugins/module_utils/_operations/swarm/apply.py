# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates the swarm, and changes its settings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.bridge_subnets import LocalAddresses
from ..._base.core.context import Context
from ..._base.core.errors import EngineError, SwarmError, sentence
from ..._base.core.lock_holder import Holder, Lock
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.table import argument_spec, parse, show
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.engine.local_addresses import read_local_addresses
from ..._base.engine.lock import SwarmLock
from ..._base.engine.plain import deferred_engine
from ..._base.kernel.ports import tcp_port_free
from ..._base.system.host import Host
from ..._cluster.archives.apply import state_on_disk
from ..._cluster.archives.model import OnDisk
from ..._cluster.membership import apply_manager as manager
from ..._cluster.membership.addresses import read_addresses
from ..._cluster.membership.leftovers import RESTART
from ..._cluster.membership.model import show_membership
from ..._cluster.membership.ports import GOSSIP_PORT
from ..._cluster.membership.problems import is_unreadable, restore_fix
from ..._cluster.membership.read import left_state, own_membership, read_held, state_folder
from ..._cluster.membership.read_interfaces import interfaces
from ..._cluster.nodes.read import list_nodes
from ..._hosts.daemon.apply_service import control
from ..._hosts.daemon.data_folder import stranded_problem
from ..._hosts.daemon.read_data_folder import stranded_folder
from . import apply_detach, root_ca
from .model import SWARM, check_swarm, read_swarm
from .plan import ROTATIONS, LocalNode, RequestedCluster, new_key_warnings, plan_cluster
from .recovery import Detach
from .root_ca import check_key


class ClusterWork(Reconciliation[LocalNode]):
    """Manages the swarm as the options request it."""

    def __init__(self, module: Any) -> None:
        params: Mapping[str, Any] = module.params
        values = parse(SWARM, params, "cluster")
        check_swarm(values)
        if params["signing_ca_key"]:
            check_key(params["signing_ca_key"])
        if params["signing_ca_key"] and not params["signing_ca_cert"]:
            raise SwarmError("signing_ca_key: this key needs its certificate. Set signing_ca_cert, too.")
        addresses = read_addresses(params)
        self.requested = RequestedCluster(
            values,
            addresses,
            params["availability"],
            tuple(params["rotate"]),
            params["signing_ca_key"],
            params["force_new_cluster"],
            params["unlock_key"] or "",
            params["restart_docker"],
        )
        self.manages_root = "ca" in params["rotate"] or root_ca.OPTION in values
        self.rotated = False
        # this option stops Docker before the first call
        self.engine = client.connect(params) if params["force_new_cluster"] else deferred_engine(params)
        self.deadline = float(params["wait_timeout"])
        self._params = params
        self._detached: apply_detach.Detached | None = None
        self._initial: LocalNode | None = None
        self._reverted = False

    def read(self) -> LocalNode:
        membership = own_membership(self.engine)
        swarm = read_swarm(self.engine.get("/swarm")) if membership.live_manager else None
        own_interfaces = interfaces() if any(vars(self.requested.addresses).values()) else {}
        nodes = list_nodes(self.engine) if swarm and self.manages_root else ()
        on_disk = state_on_disk(state_folder(self.engine)) if self.requested.force_new_cluster else OnDisk()
        gossip_port_free = membership.state != "inactive" or tcp_port_free(GOSSIP_PORT)
        held = read_held(self.engine, membership) if membership.state == "inactive" else None
        left = left_state(self.engine, membership)
        stranded = self._stranded() if membership.state == "inactive" and self.engine.on_this_host else None
        local = LocalAddresses()
        if membership.state == "inactive":
            local = read_local_addresses(self.engine, Context.of(self._params).bridges, self._params["docker_host"])
        return LocalNode(membership, swarm, own_interfaces, gossip_port_free, nodes, on_disk, left, held, stranded, local)

    def _stranded(self) -> Problem | None:
        """Return a problem if this host is in no swarm only because its Engine uses another data folder."""
        used = str(self.engine.get("/info").get("DockerRootDir") or "")
        stranded = stranded_folder(Host(), used)
        return stranded_problem("swarm", used, stranded) if stranded else None

    def plan(self, found: LocalNode) -> Plan[LocalNode]:
        self._initial = self._initial or found
        plan = plan_cluster(self.requested, found)
        return replace(plan, warnings=(*plan.warnings, *new_key_warnings(found.swarm, plan.after.swarm, self.requested.rotate)))

    def swarm_locks(self, holder: Holder) -> Sequence[Lock]:
        # a swarm without a majority cannot store a lock
        return () if self.requested.force_new_cluster else (SwarmLock(self.engine, holder),)

    def apply(self, step: Step) -> None:
        if isinstance(step.call, Detach):
            self._detached = apply_detach.restart_outside_the_swarm(step.call, self.requested.unlock_key, self.deadline)
            self.engine = client.connect(self._params)
            return
        if step.call is RESTART:
            control(RESTART, self.deadline)
            return
        if step.action == "force_new_cluster":
            self._force(step)
            return
        manager.apply_call(self.engine, step)
        if step.action in ("update", "rotate"):
            self.requested = replace(self.requested, rotate=())
        self.rotated = self.rotated or step.action in ("init", "rotate")

    def _force(self, step: Step) -> None:
        """Force a new cluster. If Docker refuses, the host returns to its previous state."""
        try:
            manager.apply_call(self.engine, step)
        except EngineError as error:
            # the call can also fail after the new cluster has started
            if own_membership(self.engine).state != "inactive":
                raise
            self._reverted = True
            result = apply_detach.revert(self._detached, self.deadline) if self._detached else "This host is still in no swarm."
            fix = f"Choose another manager, or {restore_fix()}." if is_unreadable(error.message) else "Correct this, and run again."
            raise SwarmError(f"Docker cannot force a new cluster: {sentence(error.message, capital=False)} {result} {fix}") from None

    def apply_results(self) -> Mapping[str, Any]:
        """After a failed recovery, return the previous membership in place of the planned one."""
        return self.results(self._initial) if self._reverted and self._initial else {}

    def settled(self, awaited: str, found: LocalNode) -> bool:
        return found.gossip_port_free

    def pending(self, found: LocalNode) -> Sequence[str]:
        if not found.membership.live_manager or found.swarm is None:
            return (f"this host is not a live manager yet (state {found.membership.state})",)
        return root_ca.pending_nodes(found.swarm, found.nodes, also_down=self.rotated) if self.manages_root else ()

    def show(self, state: LocalNode) -> Mapping[str, Any]:
        return {"swarm": show(SWARM, state.swarm.values)} if state.swarm else {}

    def results(self, state: LocalNode) -> Mapping[str, Any]:
        swarm: dict[str, Any] = show(SWARM, state.swarm.values) if state.swarm else {}
        return {"cluster": swarm, "membership": show_membership(state.membership)}

    def final_results(self, found: LocalNode) -> Mapping[str, Any]:
        return self.results(found)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    spec = {**client.argument_spec(), **client.address_options(), **client.wait_option(), **argument_spec(SWARM)}
    spec["force_new_cluster"] = {"type": "bool", "default": False}
    spec["restart_docker"] = {"type": "bool", "default": True}
    spec["unlock_key"] = {"type": "str", "no_log": True}
    spec["rotate"] = {"type": "list", "elements": "str", "choices": list(ROTATIONS), "default": []}
    spec["signing_ca_key"] = {"type": "str", "no_log": True}
    return spec
