# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lock that allows one run at a time to change a host: flock(2) on a file in /run. The kernel releases it when the process ends."""

from __future__ import annotations

import fcntl
import grp
import json
import os
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, replace
from typing import Any

from .context import Context
from .deploy_queue import Ticket
from .errors import Interrupted, SwarmError
from .lock_holder import HELD, LOST, RESERVED_SECONDS, Holder, Lock, LockLost

FILE = "/run/meshwork-swarm.lock"
BOOT_ID = "/proc/sys/kernel/random/boot_id"


def this_process(run: Mapping[str, Any], module: str) -> Holder:
    """Return this module as a lock's holder. `run` is the option `_run` of the action plugins."""
    try:
        with open(BOOT_ID, encoding="ascii") as file:
            boot = file.read().strip()
    except OSError:
        boot = ""
    since = str(run.get("since") or time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime()))
    names = {name: str(run.get(name) or "") for name in ("user", "command")}
    holder = Holder(str(run["id"]), module=module, host=os.uname().nodename, process=str(os.getpid()), since=since, boot=boot, **names)
    if run.get("deploy"):
        return Ticket(**asdict(holder), **run["deploy"])
    return holder


def has_ended(holder: Holder, here: Holder) -> bool:
    """Return whether the holder was a process on this host that ended."""
    if not here.boot or holder.boot != here.boot or not holder.process.isdigit():
        return False
    return process_has_ended(int(holder.process))


def process_has_ended(process: int) -> bool:
    """Tell whether no process has this ID."""
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return True
    except PermissionError:
        return False
    return False


class HostLock:
    """The lock of this host. Modules of the same run share it, and so do all deploys.

    The file contains the holder, and its modification time is the end of the reservation. Root
    creates it, also for the group docker. Other users work without the lock.
    """

    what = "this host"

    def __init__(self, holder: Holder) -> None:
        self._holder = holder.shared() if isinstance(holder, Ticket) else holder
        # an earlier play of the same run can have reserved the host
        self._own_runs = (holder.run, self._holder.run)
        self._file: int | None = None
        self._lost = False

    def resume(self, state: str) -> None:
        """Record whether the run lost the lock of the swarm, which a worker cannot read."""
        self._lost = state == LOST

    def confirm(self) -> None:
        """Raise LockLost if the run lost the lock of the swarm. No other process can take that of the host."""
        if self._lost:
            raise LockLost

    def offer(self, only_waits: bool) -> None:
        """Do nothing. A run that has lost the lock of the swarm releases this one."""

    def take(self) -> Holder | None:
        """Take the lock. Returns the holder if another run has it. Raises LockLost."""
        self.confirm()
        if self._file is not None:
            return None
        try:
            file = os.open(FILE, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
        except OSError:
            return None
        exclusive = _flock(file, fcntl.LOCK_EX)
        reserved = 0 < os.fstat(file).st_mtime - time.time() <= RESERVED_SECONDS
        if exclusive and (_read(file).run in self._own_runs or not reserved):
            _open_to_docker_group(file)
            os.truncate(file, 0)
            os.pwrite(file, json.dumps(self._holder.shown()).encode(), 0)
        # flock(2) does not convert a lock atomically: another run can have taken it meanwhile
        if _flock(file, fcntl.LOCK_SH) and _read(file).run == self._holder.run:
            self._file = file
            return None
        other = _read(file)
        os.close(file)
        return replace(other, process="") if exclusive else other

    def release(self, reserve: bool) -> None:
        if self._file is not None:
            until = time.time() + (RESERVED_SECONDS if reserve else 0)
            # only the owner of a file can set its time
            with suppress(PermissionError):
                os.utime(self._file, (until, until))
            os.close(self._file)
            self._file = None


@contextmanager
def locked(work: Any, module: Any) -> Iterator[None]:
    """Set the locks of the work (a Reconciliation), and release them in the end. Without the option `_run`, there are no locks.

    They stay reserved for the next task of a playbook, unless this task has failed. A deploy and an
    operation keep them after a failure, too, since they can still roll back.
    """
    run = Context.of(module.params).run
    if run:
        holder = this_process(run, module._name.rpartition(".")[2])
        here = str(module.params.get("docker_host") or "unix:").startswith("unix:")
        host_locks = [HostLock(holder)] if here else []
        work.locks = (*host_locks, *work.swarm_locks(holder))
        if isinstance(holder, Ticket):
            # another run can have taken the host meanwhile, and must not see the ticket expire
            work.locks = work.locks[::-1]
        if run.get("lock"):
            for lock in work.locks:
                lock.resume(run["lock"])
    reserve = True
    try:
        yield
        reserve = bool(run and run["playbook"])
    except SwarmError as error:
        continues = bool(run and (run.get("deploy") or run.get("lock") == HELD))
        reserve = continues and not isinstance(error, (Interrupted, LockLost))
        raise
    finally:
        for lock in reversed(work.locks):
            lock.release(reserve)


def take_all(locks: Sequence[Lock]) -> str:
    """Try to take the locks in their order. Returns the refusal if another run has one, else ""."""
    for lock in locks:
        other = lock.take()
        if other is None:
            continue
        if isinstance(locks[0], HostLock):
            # the other run can need this host to finish
            locks[0].release(reserve=False)
        return other.refusal(lock.what)
    return ""


def _open_to_docker_group(file: int) -> None:
    """Let a deploy without sudo see the lock. The members of this group control the host anyway."""
    with suppress(KeyError, OSError):
        os.fchown(file, -1, grp.getgrnam("docker").gr_gid)
        os.fchmod(file, 0o660)


def _flock(file: int, kind: int) -> bool:
    try:
        fcntl.flock(file, kind | fcntl.LOCK_NB)
    except OSError:
        return False
    return True


def _read(file: int) -> Holder:
    try:
        return Holder.read(json.loads(os.pread(file, 4096, 0)))
    except (ValueError, AttributeError):
        return Holder()
