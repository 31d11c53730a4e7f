# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The base class of all modules that manage the swarm through a live manager."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Generic, TypeVar

from ..._base.core.errors import EngineError, NoControl, NoLeader, OutOfSequence, SwarmError, sentence
from ..._base.core.lock_holder import Holder, Lock
from ..._base.core.plan import Call, Plan, Step, Wait
from ..._base.core.work import Reconciliation
from ..._base.engine.client import Engine
from ..._base.engine.lock import SwarmLock
from ..._base.engine.plain import deferred_engine
from .problems import not_a_live_manager
from .read import own_membership

State = TypeVar("State")

ASSUMED = "This host is not in a swarm yet. The plan assumes a new one."


class ManagerWork(Reconciliation[State], Generic[State]):
    """Work that only a live manager can do.

    In check mode, a host without a swarm is `assumed` to be the only manager of a new one. So the whole cluster can be planned before the
    first change. `here` is the ID of this node. `clock` is the time of this node at the last read, in seconds since 1970.
    """

    def __init__(self, module: Any, item: str) -> None:
        self.engine: Engine = deferred_engine(module.params)
        self.deadline = float(module.params["wait_timeout"])
        self.assumed = False
        self.here = ""
        self.clock: float | None = None
        self._checking = bool(module.check_mode)
        self._item = item

    def swarm_locks(self, holder: Holder) -> Sequence[Lock]:
        """Return the lock of the swarm."""
        return (SwarmLock(self.engine, holder),)

    def on_manager(self) -> bool:
        """Return True on a live manager, False if this host is assumed to become one. Raises NoControl otherwise."""
        membership = own_membership(self.engine)
        self.here = membership.node_id
        self.clock = membership.clock
        if membership.live_manager:
            return True
        self.assumed = membership.state == "inactive" and self._checking
        if self.assumed:
            return False
        raise NoControl(str(not_a_live_manager(membership, self._item)))

    def with_assumption(self, plan: Plan[State]) -> Plan[State]:
        """Return the plan, with a warning if it assumes a new swarm."""
        return replace(plan, warnings=(*plan.warnings, ASSUMED)) if self.assumed else plan

    def apply(self, step: Step) -> None:
        """Send the Engine call of the step. An error names the step."""
        apply_call(self.engine, step)


def apply_call(engine: Engine, step: Step) -> None:
    """Send the Engine call of a step. An object that no longer exists counts as removed.

    The manager lists a removed network for some seconds. To remove it again gives HTTP 500, "network ... not found" (Engine 20.10).
    """
    if isinstance(step.call, Wait):
        return
    try:
        engine.do(step.call)
    except EngineError as error:
        if step.call.method == "DELETE" and (error.status == 404 or error.message.endswith("not found")):
            return
        refused = type(error)(f'"{step.description}" ({step.call})', error.status, error.message)
        # after the other errors, the run plans again, and still knows the old object
        if step.restore and not isinstance(error, (NoLeader, OutOfSequence)):
            raise _restore(engine, step.item, replace(step.restore, auth=step.call.auth), refused) from None
        raise refused from None


def _restore(engine: Engine, item: str, call: Call, refused: EngineError) -> SwarmError:
    """Create a removed object again, because Docker refused the new one. Returns the error with the result."""
    try:
        engine.do(call)
    except EngineError as error:
        return SwarmError(f"{refused}. The previous {item} could not be restored: {sentence(error.message, capital=False)}")
    return SwarmError(f"{refused}. The previous {item} is restored.")
