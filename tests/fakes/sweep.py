# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sweep: ends an operation at each of its writes, repeats the command, and judges what is left.

A write is a call that changes the Engine or a host. The run ends once as if it was killed, and once with an error of this write, so that
its rescue runs, too. All operations have the same judge.
"""

import os
import threading
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Protocol

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client

from .engine import FakeEngine

ENDINGS = ("killed", "error")
FIXED_POINTS = 3
_FILE_CALLS = ("rename", "replace", "mkdir", "rmdir", "unlink", "remove", "symlink", "link")

extents = pytest.mark.parametrize("complete", [pytest.param(False, id="some"), pytest.param(True, id="all", marks=pytest.mark.slow)])
"""Runs a test with a few fixed writes in `make test`, and with all of them in `make check`."""


class Killed(BaseException):
    """Ends a run. Each later write raises it again, since a killed process runs no `finally`."""


@dataclass
class Writes:
    """Counts the writes of a run, and ends it before the write with the index `end_at`."""

    monkeypatch: pytest.MonkeyPatch
    end_at: int | None = None
    ending: str = "killed"
    seen: list[str] = field(default_factory=list)
    is_counting: bool = False
    is_killed: bool = False
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def write(self, name: str, error: Exception) -> None:
        """Call this before a write. `error` is how this write can fail."""
        with self._lock:
            if not self.is_counting:
                return
            if self.is_killed:
                raise Killed
            self.seen.append(name)
            if len(self.seen) - 1 != self.end_at:
                return
            self.is_killed = self.ending == "killed"
            raise Killed if self.is_killed else error

    def watch_engine(self, engine: FakeEngine) -> None:
        """Count each call to a node of this swarm that is no GET."""
        for node in engine.hosts.values():
            node.interfere = lambda call: self.write(str(call), client._refused(str(call), 500, "the sweep fails this call"))

    def watch_files(self, folder: Path) -> None:
        """Count each creation of a folder or link, each rename and each removal below this folder."""
        for name in _FILE_CALLS:
            self.monkeypatch.setattr(os, name, self._watched(name, folder))

    def _watched(self, name: str, folder: Path) -> Callable[..., None]:
        original = getattr(os, name)

        def watched(*arguments, **options):
            path = os.fsdecode(arguments[1 if name in ("symlink", "link") else 0])
            if options.get("dir_fd") is not None:
                path = os.path.join(os.readlink(f"/proc/self/fd/{options['dir_fd']}"), path)
            changes = name != "mkdir" or not os.path.isdir(path)
            if changes and Path(path).is_relative_to(folder):
                self.write(f"{name} {os.path.relpath(path, folder)}", OSError(5, "the sweep fails this call", path))
            return original(*arguments, **options)

        return watched


@dataclass(frozen=True)
class Served:
    """What a client gets: the version of the running tasks, and the data that they see."""

    version: str
    data: str | None = None
    answers: bool = True


@dataclass(frozen=True)
class State:
    """What the judge sees. It is read from the simulated Engine and the files, never from the result of a module."""

    served: Served
    copies: frozenset[str] = frozenset()
    """The contents of all copies of the data, live or saved."""
    most_writers: int = 0
    """The most tasks that have had one database open at the same time."""
    leftovers: tuple[str, ...] = ()
    """Locks and temporary objects."""


class Operation(Protocol):
    """One command on a simulated swarm."""

    requested: Served
    after_failure: Served | None
    """For a command that cannot succeed, such as a bad release: what is served after it. Otherwise None."""

    def run(self) -> bool:
        """Run the command as a new run of Ansible. Returns whether its exit code is 0."""

    def read(self) -> State:
        """The current state."""


def judge(operation: Operation, before: State, succeeded: bool, is_complete: bool) -> list[str]:
    """The promises that a run has broken. `is_complete` says that nothing has disturbed it."""
    state = operation.read()
    broken = []
    if succeeded and state.served != operation.requested:
        broken.append(f"exit code 0 with {state.served}")
    if before.copies - state.copies:
        broken.append(f"lost data: {sorted(before.copies - state.copies)}")
    if state.most_writers > 1:
        broken.append(f"{state.most_writers} writers on one database")
    if is_complete and not succeeded and state.served != operation.after_failure:
        broken.append(f"the command fails, and leaves {state.served}")
    if is_complete and state.leftovers:
        broken.append(f"left behind: {', '.join(state.leftovers)}")
    return broken


def _attempt(start: Callable[[Writes], Operation], end_at: int | None, ending: str) -> tuple[list[str], list[str]]:
    """Run an operation on a new swarm, and repeat it if it was ended. Returns its writes and the broken promises."""
    with pytest.MonkeyPatch.context() as monkeypatch:
        writes = Writes(monkeypatch, end_at, ending)
        operation = start(writes)
        before = operation.read()
        writes.is_counting = True
        try:
            succeeded = operation.run() and not writes.is_killed
        except Killed:
            succeeded = False
        writes.is_counting = False
        broken = judge(operation, before, succeeded, is_complete=end_at is None)
        if end_at is not None:
            assert len(writes.seen) > end_at, f"the run has ended before write {end_at}, so its writes differ from run to run"
            broken += [f"repeated: {line}" for line in judge(operation, before, operation.run(), is_complete=True)]
        return writes.seen, broken


def sweep(start: Callable[[Writes], Operation], complete: bool) -> list[str]:
    """The broken promises of an operation. `start` builds a new swarm, and lets `Writes` watch its Engine and its files."""
    names, broken = _attempt(start, None, "killed")
    assert names, "the operation writes nothing that is watched"
    points: Iterable[int] = range(len(names))
    if not complete:
        points = sorted({len(names) * part // (FIXED_POINTS + 1) for part in range(1, FIXED_POINTS + 1)})
    for point in points:
        for ending in ENDINGS:
            broken += [f"{ending} at write {point} ({names[point]}): {line}" for line in _attempt(start, point, ending)[1]]
    return broken
