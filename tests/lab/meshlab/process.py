# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Processes, identified by PID and start time. So the lab never stops another process that has got the same PID."""

import os
import signal
import time
from dataclasses import dataclass
from pathlib import Path

_PROC = Path("/proc")


def boot_id(proc: Path = _PROC) -> str:
    """The ID of the current boot of this machine. Start times are relative to the boot."""
    return (proc / "sys/kernel/random/boot_id").read_text().strip()


def start_time(pid: int, proc: Path = _PROC) -> int | None:
    """The start time of ``pid``, in clock ticks since the boot (field 22 of stat in proc(5)). None if it does not exist, or is a zombie."""
    try:
        stat = (proc / str(pid) / "stat").read_text()
    except FileNotFoundError, ProcessLookupError:
        return None
    fields = stat[stat.rindex(")") + 2 :].split()
    return None if fields[0] == "Z" else int(fields[19])


@dataclass(frozen=True)
class Process:
    """A process that the lab has started. It is the leader of its process group."""

    pid: int
    started: int
    boot: str

    @classmethod
    def of(cls, pid: int) -> Process:
        """The current process with this PID. Raises ProcessLookupError if there is none."""
        started = start_time(pid)
        if started is None:
            raise ProcessLookupError(pid)
        return cls(pid, started, boot_id())

    def runs(self, proc: Path = _PROC) -> bool:
        """Whether this process is running, and not another one with the same PID."""
        return self.boot == boot_id(proc) and start_time(self.pid, proc) == self.started

    def kill(self, deadline: float = 10.0) -> bool:
        """Kill the process and its group. Returns whether it was running.

        Raises TimeoutError if it still exists after ``deadline`` seconds.
        """
        if not self.runs():
            return False
        os.killpg(self.pid, signal.SIGKILL)
        until = time.monotonic() + deadline
        while self.runs():
            if time.monotonic() > until:
                raise TimeoutError(f"Process {self.pid} still exists {deadline:.0f} s after SIGKILL.")
            time.sleep(0.02)
        return True
