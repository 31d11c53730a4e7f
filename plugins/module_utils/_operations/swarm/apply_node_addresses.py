# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives a node other addresses while it stays in its swarm."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ..._base.core.commands import WriteFile
from ..._base.core.errors import EngineError, NotReady
from ..._base.core.plan import Call, Plan, Step
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.system.host import Host
from ..._cluster.archives.apply_key import locked
from ..._cluster.membership.addresses import read_addresses
from ..._cluster.membership.apply_unlock import unlock_after_restart
from ..._cluster.membership.model import held
from ..._cluster.membership.read import joined_with, own_membership, state_folder
from ..._hosts.daemon.apply_service import START, STOP, control
from .node_addresses import RaftAddress, RequestedAddresses, Restart, StoredNode, plan_node_addresses
from .send_raft import join_at

SNAPSHOTS = "raft/snap-v3-encrypted"


class NodeAddressesWork(Reconciliation[StoredNode]):
    """The addresses of this node, and the one of its manager."""

    uninterruptible = True

    def __init__(self, module: Any) -> None:
        params: Mapping[str, Any] = module.params
        self.requested = RequestedAddresses(read_addresses(params), params["manager_addr"] or "", params["unlock_key"] or "")
        self.engine = client.connect(params)
        self.deadline = float(params["wait_timeout"])
        self._folder = state_folder(self.engine)
        self._module = module

    def read(self) -> StoredNode:
        membership = own_membership(self.engine, settled=False)
        containers = held(membership.node_id, (), self.engine.get("/containers/json") or ())["standalone"]
        autolock = locked(self._folder)
        wrong_key = autolock and membership.live_manager and self.engine.get("/swarm/unlockkey")["UnlockKey"] != self.requested.unlock_key
        return StoredNode(membership, joined_with(self.engine.get("/info")), tuple(containers), autolock, wrong_key)

    def plan(self, found: StoredNode) -> Plan[StoredNode]:
        return plan_node_addresses(self.requested, found)

    def apply(self, step: Step) -> None:
        if isinstance(step.call, Restart):
            self._restart(step.call.files)
        elif isinstance(step.call, RaftAddress):
            join_at(step.call.address, self._folder, self.requested.unlock_key)
            self._take_snapshot()
        elif step.action == "unlock":
            unlock_after_restart(self.engine, self.requested.unlock_key, self.deadline)
        else:
            self._start(step)

    def _restart(self, files: Mapping[str, Any]) -> None:
        control(STOP, self.deadline)
        try:
            for name, content in files.items():
                Host().write(WriteFile(f"{self._folder}/{name}", json.dumps(content)))
        finally:
            control(START, self.deadline)
        self.engine = client.connect(self._module.params)

    def _start(self, step: Step) -> None:
        """Start a container, or warn: its failure must not keep the other nodes from their manager. Docker removes those with `--rm`."""
        try:
            self.engine.do(step.call)
        except EngineError as error:
            self._module.warn(f"{step.item}: it ran before the restart of Docker, and does not start again: {error.message}")

    def _take_snapshot(self) -> None:
        """Replace the log of Raft, which begins with the old address, by a snapshot.

        A manager skips the change of its own address when it reads its log at a start. And one that joins would answer the first entries
        at the old address, so it would never get the others, and the swarm would lose its majority.
        """
        folder = Path(self._folder, SNAPSHOTS)
        earlier = set(folder.glob("*.snap"))
        settings = self.engine.get("/swarm")["Spec"]["Raft"]

        def taken() -> bool:
            # Raft compares the interval only when its log gets an entry
            self._set_raft({**settings, "SnapshotInterval": 1, "LogEntriesForSlowFollowers": 1})
            return bool(set(folder.glob("*.snap")) - earlier)

        try:
            if not look_until(taken, bool, self.deadline):
                raise NotReady(f"Timed out after {self.deadline:g} s waiting for a snapshot in {folder}. Restart Docker, and run again.")
        finally:
            self._set_raft(settings)

    def _set_raft(self, settings: Mapping[str, Any]) -> None:
        swarm = self.engine.get("/swarm")
        self.engine.do(Call("POST", "/swarm/update", {"version": swarm["Version"]["Index"]}, {**swarm["Spec"], "Raft": settings}))

    def settled(self, awaited: str, found: StoredNode) -> bool:
        return not self.pending(found)

    def wait_status(self, awaited: str, found: StoredNode) -> str:
        return "".join(self.pending(found))

    def pending(self, found: StoredNode) -> Sequence[str]:
        membership = found.membership
        if membership.live_manager or (membership.state == "active" and membership.role == "worker"):
            return ()
        managers = ", ".join(address for _id, address in membership.managers)
        reason = membership.error or f"state {membership.state}"
        return (f"this node does not reach a manager at {managers} ({reason})",)

    def show(self, state: StoredNode) -> Mapping[str, Any]:
        return {"node": {"node_addr": state.membership.node_addr, "managers": [address for _id, address in state.membership.managers]}}


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    addresses = {name: {"type": "str"} for name in ("advertise_addr", "listen_addr", "data_path_addr", "manager_addr")}
    return {**client.argument_spec(), **client.wait_option(), **addresses, "unlock_key": {"type": "str", "no_log": True}}
