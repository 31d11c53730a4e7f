# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the plan of docker_gwbridge."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.commands import Command, RemoveFile, WriteFile
from ..._base.core.context import Context
from ..._base.core.errors import SwarmError
from ..._base.core.plan import Plan, Step
from ..._base.core.table import argument_spec, show
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.engine.client import connect
from ..._base.engine.local_addresses import read_local_addresses
from ..._base.system.host import Host
from ..._cluster.membership.apply_manager import apply_call
from ..._hosts.daemon.apply_service import control
from ..._hosts.daemon.read_next_start import read_zones
from .plan import (
    NAME,
    RESTART_MARKER,
    TABLE,
    GatewayBridge,
    RecordRestart,
    RestartDocker,
    can_replace_when_drained,
    parse_bridge,
    plan_bridge,
)
from .read import read_bridge

RESTART = Command(("systemctl", "restart", "docker.service"))
LOCKED = (
    f"{NAME} has the requested values and Docker was restarted, but this manager is locked now, because autolock is on. Unlock it with the "
    "option unlock_key of meshwork.swarm.membership. On another live manager, meshwork.swarm.cluster_info returns the key "
    "(`gather: [unlock_key]`)."
)


class GwbridgeWork(Reconciliation[GatewayBridge]):
    """docker_gwbridge with the requested options."""

    uninterruptible = True

    def __init__(self, module: Any) -> None:
        self.requested = parse_bridge(module.params)
        self.engine = connect(module.params)
        self.deadline = float(module.params["wait_timeout"])
        self._drained = module.params["replace"] == "drained"
        self._checking = bool(module.check_mode)
        self._host = Host(self.deadline)
        self._restarted = False
        self._needs_drain = False
        self._params = module.params

    def read(self) -> GatewayBridge:
        local = read_local_addresses(self.engine, Context.of(self._params).bridges, self._params["docker_host"])
        found = replace(read_bridge(self.engine, self._host), local=local)
        if found.in_swarm and self.engine.on_this_host and plan_bridge(self.requested, found, self._drained, True).steps:
            return replace(found, zones=read_zones(self._host))
        return found

    def plan(self, found: GatewayBridge) -> Plan[GatewayBridge]:
        self._needs_drain = can_replace_when_drained(self.requested, found)
        return plan_bridge(self.requested, found, self._drained, assume_drained=self._checking)

    def pending(self, found: GatewayBridge) -> Sequence[str]:
        """After a restart of Docker, wait until the node is back in its swarm. Raises SwarmError if the manager is locked."""
        if not self._restarted:
            return ()
        membership = found.membership
        if membership.state == "locked":
            raise SwarmError(LOCKED)
        is_back = membership.state == "active" and (membership.role == "worker" or membership.live_manager)
        return () if is_back else (f"this node is not back in its swarm yet (state {membership.state})",)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises EngineError or CommandFailed."""
        if isinstance(step.call, RecordRestart):
            self._host.write(WriteFile(RESTART_MARKER, "Docker must be restarted, see the module meshwork.swarm.gwbridge\n"))
        elif isinstance(step.call, RestartDocker):
            control(RESTART, self.deadline)
            self._restarted = True
            self._host.remove(RemoveFile(RESTART_MARKER))
        else:
            apply_call(self.engine, step)

    def show(self, state: GatewayBridge) -> Mapping[str, Any]:
        return {NAME: show(TABLE, state.network.values)} if state.network else {}

    def results(self, state: GatewayBridge) -> Mapping[str, Any]:
        shown = {"name": NAME, **show(TABLE, state.network.values)} if state.network else {}
        return {"gwbridge": shown, "needs_drain": self._needs_drain, "saved_availability": state.saved_availability}


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return {
        **client.argument_spec(),
        **client.wait_option(),
        **argument_spec(TABLE),
        "replace": {"type": "str", "choices": ["never", "drained"], "default": "never"},
    }
