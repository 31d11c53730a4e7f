# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_lock`: it keeps the locks of a run on a manager while no other module runs there.

Only the controller knows whether the run is alive. So each call renews the locks for a short time, and the controller repeats it.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

from ..core.apply_lock import HostLock, take_all, this_process
from ..core.context import Context
from ..core.errors import EngineError, EngineUnreachable, Interrupted, NotReady, SwarmError, sentence
from ..core.lock_holder import HELD, LOST, RENEWAL_SECONDS, Holder, LockLost
from ..core.read_controller import Controller
from ..core.reconcile import LOCK_SECONDS
from ..core.table import Json
from ..core.waiting import despite_elections, look_until
from .client import Engine
from .lock import UPDATE_SECONDS, SwarmLock
from .plain import reading_engine

STEPS = ["take", "renew", "release", "abandon"]
LAST_MODULE_SECONDS = 5.0
"""How long a module needs to notice that Ansible has ended."""


def keep_lock(module: Any) -> Json:
    """Return the values of the module."""
    if module.check_mode or not Context.of(module.params).run:
        return {"lock": ""}
    holder = this_process(Context.of(module.params).run, "")
    step = module.params["step"]
    connect = partial(reading_engine, module.params)
    if step == "take":
        return _take_despite_errors(connect, holder, module.params["required"])
    if step == "renew":
        return {"lock": Renewal(connect, holder).run()}
    ended = True
    # a lock that stays expires
    with suppress(EngineError, EngineUnreachable):
        lock = SwarmLock(connect(), holder)
        ended = look_until(lambda: despite_elections(partial(lock.end, step == "abandon")), bool, LAST_MODULE_SECONDS)
    host = HostLock(holder)
    if ended and host.take() is None:
        host.release(reserve=False)
    return {"lock": ""}


def _take_despite_errors(connect: Callable[[], Engine], holder: Holder, required: bool) -> Json:
    """Take the locks, and try again while the manager fails. Raises NotReady if it keeps failing, and the lock is `required`."""

    def attempt() -> str:
        try:
            is_taken = _take(SwarmLock(connect(), holder), holder)
        except (EngineError, EngineUnreachable) as error:
            return str(error)
        return "" if is_taken else "This host is no active manager"

    failure = look_until(attempt, lambda reason: not reason, LOCK_SECONDS)
    if not failure:
        return {"lock": HELD, "since": holder.since}
    problem = f"The run cannot lock the swarm, also after {LOCK_SECONDS:.0f} s: {sentence(failure)}"
    if required:
        raise NotReady(f"{problem} Run it again when `docker node ls` shows a leader, or run the playbook doctor.")
    return {"lock": "", "problem": problem}


def _take(lock: SwarmLock, holder: Holder) -> bool:
    """Take the locks, and leave them to the run. Returns False on a host that is no manager. Raises NotReady if another run has one."""
    host = HostLock(holder)

    def attempt() -> str:
        controller.check()
        return take_all((host, lock))

    try:
        with Controller() as controller:
            refusal = look_until(attempt, lambda reason: not reason, LOCK_SECONDS)
    finally:
        lock.resume(HELD)
        lock.release(reserve=True)
        host.release(reserve=lock.is_taken)
    if refusal:
        raise NotReady(refusal)
    return lock.is_taken


class Renewal:
    """Holds the host, and renews the lock of the swarm. It never creates that lock, and it outlasts a restart of Docker."""

    def __init__(self, connect: Callable[[], Engine], holder: Holder) -> None:
        self._connect = connect
        self._holder = holder
        self._host = HostLock(holder)
        self._swarm: SwarmLock | None = None
        self._written = float("-inf")

    def run(self) -> str:
        """Return HELD after RENEWAL_SECONDS, or LOST as soon as the lock is gone."""
        state = HELD
        try:
            # a closed connection does not end the run: it can restart this host, or change its firewall
            with Controller() as controller, suppress(Interrupted):
                look_until(partial(self._look, controller), lambda _nothing: False, RENEWAL_SECONDS, pause=1)
            self._renew(last=True)
        except LockLost:
            state = LOST
        self._host.release(reserve=state == HELD)
        return state

    def _look(self, controller: Controller) -> None:
        controller.check()
        self._renew(last=False)

    def _renew(self, last: bool) -> None:
        self._host.take()
        due = last or time.monotonic() - self._written >= UPDATE_SECONDS
        try:
            if self._swarm is None:
                self._swarm = SwarmLock(self._connect(), self._holder)
                self._swarm.resume(HELD)
            self._swarm.renew(write=due, idle=last)
            if due:
                self._written = time.monotonic()
        except LockLost:
            raise
        except SwarmError:
            self._swarm = None
