# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the modules `firewall` and `_update_guard` do about the guard: they read its installation, pause it, and update its code."""

from __future__ import annotations

import fcntl
import functools
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from .._base.core.errors import CommandFailed
from .._base.core.plan import Plan, Step
from .._base.core.reconcile import LOCK_SECONDS
from .._base.core.waiting import look_until
from .._base.core.work import Reconciliation
from .._base.system.host import Host
from .._base.system.program_copy import lasting_python, old_copies, sources_of
from . import apply_guard
from .backends.apply_iptables_boot import NOTE
from .docker_copy.read_copy import read_closed
from .guard_service.apply_guard_lock import open_lock, try_lock
from .rules import guard
from .rules.guard import Guard, guard_steps


@functools.cache
def program_files() -> Mapping[str, str]:
    """Return the source of the guard and of all that it imports, by its path on the host."""
    return sources_of(apply_guard.__name__, guard.PACKAGE)


def read_guard(host: Host, requested: bool) -> guard.Guard:
    """Read the installation without running a program. Its files are compared only if the guard is `requested`."""
    files = {guard.UNIT_FILE: NOTE + guard.unit_text(lasting_python()), **program_files()} if requested else {}
    return guard.Guard(
        installed=host.exists(guard.UNIT_FILE),
        enabled=host.exists(guard.WANTED_LINK),
        running=host.exists(guard.RUNNING),
        can_mark=not host.exists(guard.NO_MARKS),
        closes_ports=bool(read_closed(host)),
        outdated={path: text for path, text in files.items() if host.read(path) != text},
        old_copies=old_copies(guard.PACKAGE, files) if requested else (),
    )


_LOCKS: list[int] = []


def pause_guard() -> None:
    """Keep the guard from changing rules until this process ends. It checks all rules afterwards. Raises CommandFailed."""
    try:
        lock = open_lock()
    except OSError:
        # This user cannot read the rules either, which has a better message.
        return
    if not look_until(lambda: try_lock(lock, fcntl.LOCK_SH), bool, LOCK_SECONDS):
        raise CommandFailed(f"Timed out after {LOCK_SECONDS:g} s waiting for a repair by {guard.NAME}. See `journalctl -u {guard.NAME}`.")
    os.utime(lock)
    _LOCKS.append(lock)


@contextmanager
def guard_at_work() -> Iterator[None]:
    """Suspend the pause for a block that changes no rule. Raises CommandFailed."""
    is_paused = bool(_LOCKS)
    for lock in _LOCKS:
        os.close(lock)
    _LOCKS.clear()
    yield
    if is_paused:
        pause_guard()


class GuardUpdate(Reconciliation[Guard]):
    """An enabled guard runs the code of this version. Whether a host has a guard is up to the role firewall.

    The guard of an earlier version can miss the networks of a newer Engine.
    """

    def __init__(self, _module: Any) -> None:
        self._host = Host()

    def read(self) -> Guard:
        return read_guard(self._host, requested=True)

    def plan(self, found: Guard) -> Plan[Guard]:
        if not found.enabled:
            return Plan(found, found)
        return Plan(found, replace(found, running=True, outdated={}), guard_steps(True, found, ()))

    def apply(self, step: Step) -> None:
        self._host.do(step.call)

    def show(self, state: Guard) -> Mapping[str, Any]:
        return {}
