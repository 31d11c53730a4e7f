# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deploy takes its locks with its plan, so that no other run makes the plan untrue."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from typing import Any, cast

from .._base.core.apply_lock import HostLock, this_process
from .._base.core.deploy_queue import Ticket, ahead_of
from .._base.core.errors import EngineError, NotReady
from .._base.core.lock_holder import DEPLOYS, Holder, Lock
from .._base.core.read_controller import Controller
from .._base.core.reconcile import LOCK_SECONDS
from .._base.core.table import Json
from .._base.core.waiting import look_until
from .._base.engine.client import Engine
from .._base.engine.lock import SwarmLock

Plans = Mapping[str, Json]


def plan_in_turn(engine: Engine, run: Mapping[str, Any], plan: Callable[[], Plans]) -> Json:
    """Return the `plans` of a deploy. If they have steps, the deploy has its locks. Raises SwarmError.

    A module cannot print. So unless the run has a `queue_timeout`, it only takes its place in the
    queue, and returns which run it `waits_for`. `neighbors` are the idle deploys of the same
    controller, each with its process. The next call names those of them that have `ended`.
    """
    ticket = cast(Ticket, this_process(run, "plan"))
    swarm_lock = SwarmLock(engine, ticket)
    timeout = run.get("queue_timeout")
    plans = None
    if timeout is None and not ahead_of(ticket, swarm_lock.deploys()):
        plans = plan()
        if not any(part["steps"] for part in plans.values()):
            return {"plans": plans}
    locks: Sequence[Lock] = (HostLock(ticket), swarm_lock)
    # a rollback that is refused must end no other run
    is_needed = cache(lambda: _has_work(plan()))
    take = partial(_take, locks, partial(swarm_lock.take_offer, is_needed) if run.get("is_rollback") else None)
    reserve = False
    try:
        if timeout is None:
            other = take()
            if other:
                reserve = True
                waits_for = other.describe() if isinstance(other, Holder) else str(other)
                return {"waits_for": waits_for, "neighbors": _neighbors(ticket, swarm_lock.deploys())}
        else:
            for ended in run.get("ended", ()):
                SwarmLock(engine, replace(ticket, run=ended)).leave_queue()
            _wait(take, timeout)
        plans = plans or plan()
        reserve = True
        return {"plans": plans, "locked": True}
    finally:
        for lock in reversed(locks):
            lock.release(reserve)


def unlock(engine: Engine, run: Mapping[str, Any]) -> None:
    """End a deploy. The last one also ends the reservation of the host. Raises SwarmError."""
    ticket = this_process(run, "unlock")
    swarm_lock = SwarmLock(engine, ticket)
    swarm_lock.leave_queue()
    host_lock = HostLock(ticket)
    if not swarm_lock.deploys() and host_lock.take() is None:
        host_lock.release(reserve=False)


def _neighbors(ticket: Ticket, deploys: Sequence[Ticket]) -> dict[str, int]:
    processes = {}
    for other in deploys:
        if ticket.controller and other.controller == ticket.controller and not other.process:
            processes[other.run] = other.controller_process
    return processes


def _has_work(plans: Plans) -> bool:
    return any(part["steps"] for part in plans.values()) and not any(part["problems"] for part in plans.values())


def _take(locks: Sequence[Lock], take_offer: Callable[[], None] | None) -> Holder | EngineError | None:
    """Take the locks. Returns the run that has one, or an error that can pass, as in an election."""
    if take_offer:
        with suppress(EngineError):
            take_offer()
    for lock in locks:
        try:
            other = lock.take()
        except EngineError as error:
            return error
        if other:
            if other.run != DEPLOYS:
                # the other run can need this host to finish
                locks[0].release(reserve=False)
            return other
    return None


def _wait(take: Callable[[], Holder | EngineError | None], timeout: float) -> None:
    """Wait `timeout` seconds for other deploys, and as long as each module for anything else."""
    last_in_queue = time.monotonic()

    def is_over(obstacle: Holder | EngineError | None) -> bool:
        nonlocal last_in_queue
        controller.check()
        if isinstance(obstacle, Holder) and obstacle.run == DEPLOYS:
            last_in_queue = time.monotonic()
        return obstacle is None or time.monotonic() - last_in_queue >= LOCK_SECONDS

    with Controller() as controller:
        obstacle = look_until(take, is_over, timeout)
    if obstacle is None:
        return
    if isinstance(obstacle, EngineError):
        raise NotReady(str(obstacle))
    if obstacle.run != DEPLOYS:
        raise NotReady(obstacle.refusal(SwarmLock.what))
    raise NotReady(
        f"Timed out after {timeout:g} s waiting for another deploy: {obstacle.describe()}. Nothing"
        " was changed. Run again when it has finished, or increase deploy_queue_timeout."
    )
