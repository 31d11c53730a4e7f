# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs commands in parallel, each with its own log.

A terminal shows the progress. Otherwise, such as in CI, there is one line at the start and one at the end of each command.
"""

import math
import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO

CHECKOUT = Path(__file__).resolve().parents[2]
TIME_TO_END = 10.0
LOG_TAIL = 30
PYTEST_PROGRESS = re.compile(r"\[ *(\d+%)\]$", re.MULTILINE)


class PhaseFailed(Exception):
    """A command failed. The text has the end of its log."""


@dataclass
class Phase:
    """One command, its title and its log. With a ``niceness``, it leaves the CPU to the others when they need it."""

    title: str
    command: Sequence[str]
    log: Path
    niceness: int = field(default=0, kw_only=True)
    started: float = 0.0
    seconds: float = 0.0
    process: subprocess.Popen[bytes] | None = field(default=None, repr=False)

    def start(self, environment: Mapping[str, str]) -> None:
        self.log.parent.mkdir(parents=True, exist_ok=True)
        self.started = time.monotonic()
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                self.command,
                cwd=CHECKOUT,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        if self.niceness:
            lower_priority(self.process.pid, self.niceness)

    def interrupt(self) -> None:
        """Send SIGINT to the command and its child processes, as Ctrl-C does. If they ignore it, send SIGKILL."""
        if self.process is None or self.process.poll() is not None:
            return
        os.killpg(self.process.pid, signal.SIGINT)
        try:
            self.process.wait(timeout=TIME_TO_END)
        except subprocess.TimeoutExpired:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait(timeout=TIME_TO_END)

    def wait(self, seconds: float) -> None:
        """Wait until the command ends, for up to ``seconds``."""
        if self.process:
            with suppress(subprocess.TimeoutExpired):
                self.process.wait(seconds)

    def ended(self) -> bool:
        if self.process is None or self.process.poll() is None:
            return False
        self.seconds = self.seconds or time.monotonic() - self.started
        return True

    @property
    def failed(self) -> bool:
        return self.process is None or self.process.returncode != 0

    def latest(self) -> str:
        """The last task of a playbook, the progress of pytest, or otherwise the last line of the log."""
        text = self.log.read_text(errors="replace")
        lines = [line for line in text.splitlines() if line.strip()]
        tasks = [line for line in lines if line.startswith(("TASK [", "PLAY ["))]
        shares = [f"{share} of the tests" for share in PYTEST_PROGRESS.findall(text)]
        return (tasks or shares or lines or [""])[-1].rstrip("* ")

    def progress(self) -> str:
        return f"{time.monotonic() - self.started:7.1f} s  {self.title}: {self.latest()}"

    def failure(self, reason: str) -> PhaseFailed:
        """The error of this phase, with the end of its log."""
        tail = self.log.read_text(errors="replace").splitlines()[-LOG_TAIL:]
        shown = "\n".join(f"  | {line}" for line in tail)
        name = self.log.relative_to(CHECKOUT) if self.log.is_relative_to(CHECKOUT) else self.log
        return PhaseFailed(f"{self.title}: {reason}. The end of {name}:\n{shown}")


def lower_priority(session: int, niceness: int) -> None:
    """Set the niceness of a new session. A kernel with autogroups compares sessions, and any other one processes: see sched(7)."""
    with suppress(OSError):
        os.setpriority(os.PRIO_PGRP, session, niceness)
    with suppress(OSError):
        Path(f"/proc/{session}/autogroup").write_text(str(niceness))


@dataclass
class Track:
    """Phases that run one after the other. Several tracks can share one iterator of phases."""

    phases: Iterable[Phase]
    environment: Mapping[str, str]

    def __post_init__(self) -> None:
        self._remaining = iter(self.phases)
        self.current: Phase | None = None

    def proceed(self, out: IO[str]) -> Phase | None:
        """Start the next phase if none is running. Returns the phase that has ended since the last call."""
        if self.current and not self.current.ended():
            return None
        done, self.current = self.current, next(self._remaining, None)
        if self.current:
            self.current.start(self.environment)
            if not out.isatty():
                out.write(f"          {self.current.title} ...\n")
                out.flush()
        return done


def run(out: IO[str], *tracks: Track, keep_going: bool = False, progress_every: float = math.inf) -> Iterator[Phase]:
    """Run the tracks in parallel, and yield each phase after its end.

    At the first failure, stops the other phases and raises PhaseFailed, unless ``keep_going`` is set.
    Prints a line for each running phase at intervals of ``progress_every`` seconds, also without a terminal.
    """
    reported = time.monotonic()
    try:
        while True:
            for done in [phase for track in tracks if (phase := track.proceed(out))]:
                show(out, "")
                out.write(f"{done.seconds:7.1f} s  {done.title}{' FAILED' if done.failed else ''}\n")
                out.flush()
                if done.failed and not keep_going:
                    raise done.failure("it failed")
                yield done
            running = [track.current for track in tracks if track.current]
            if not running:
                return
            if time.monotonic() - reported >= progress_every:
                reported = time.monotonic()
                show(out, "")
                out.writelines(f"{phase.progress()} ...\n" for phase in running)
                out.flush()
            if out.isatty():
                show(out, running[0].progress())
            running[0].wait(0.2)
    finally:
        for track in tracks:
            if track.current:
                track.current.interrupt()


def show(out: IO[str], line: str) -> None:
    """Replace the last line of the terminal. Does nothing without a terminal."""
    if out.isatty():
        width = shutil.get_terminal_size().columns - 1
        out.write(f"\r\x1b[K{line[:width]}")
        out.flush()
