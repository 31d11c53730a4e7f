# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the kernel of a node, which is a process on this machine."""

import os
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from .errors import LabError
from .kernels import Kernel
from .process import Process

START_KERNEL = Path(__file__).resolve().parent.parent / "start-kernel"


def command_line(kernel: Kernel, umid: str, uml_dir: Path, disk: str, memory: int, words: Sequence[str]) -> list[str]:
    """The command line of the kernel. ``disk`` is BASE or COW,BASE, ``memory`` is in MiB, and ``words`` are additional arguments."""
    return [
        str(START_KERNEL),
        f"mem={memory}M",
        f"umid={umid}",
        f"uml_dir={uml_dir}/",
        f"ubd0={disk}",
        "root=/dev/ubda",
        "rw",
        "con=null",
        "con0=null,fd:1",
        "ssl=null",
        "quiet",
        "systemd.show_status=0",
        "net.ifnames=0",
        "panic=-1",
        *kernel.words,
        *words,
    ]


def core_for(lab: str, position: int) -> int:
    """The core for a node. The first node of a lab has the most work, so its core is the last one to get a second node.

    Labs with consecutive names, such as test-1 and test-2, begin with different cores.
    """
    cores = sorted(os.sched_getaffinity(0))
    first = sum(lab.encode()) % len(cores)
    cores = cores[first:] + cores[:first]
    return [*cores, *reversed(cores)][position % (2 * len(cores))]


def spawn(kernel: Kernel, argv: Sequence[str], console: Path, core: int) -> Process:
    """Start ``argv``, which contains the command line of ``kernel``. Appends its output to the file ``console``.

    The memory of the node is in /dev/shm, not on a disk.

    With the kernel of Debian, the node runs only on ``core``. Each system call switches between two processes of this machine, which takes
    twice as long between two cores. The built kernel gains less from this than it loses while another core is idle.
    """
    if not kernel.built:
        argv = ["taskset", "--cpu-list", str(core), *argv]
    return start_detached(argv, console, {"TMPDIR": "/dev/shm", "TMP": "/dev/shm"} | kernel.environment())


def start_detached(argv: Sequence[str], console: Path, variables: Mapping[str, str]) -> Process:
    """Start a program that outlives this one. Appends its output to the file ``console``."""
    environment = {"PATH": os.environ["PATH"], "HOME": "/root", **variables}
    with console.open("ab") as output:
        child = subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=environment, start_new_session=True)
    return Process.of(child.pid)


def tail(console: Path, lines: int = 25) -> str:
    """The last lines of a console, for an error message."""
    try:
        text = console.read_text(errors="replace")
    except FileNotFoundError:
        return "(no console)"
    return "\n".join(f"  | {line}" for line in text.splitlines()[-lines:]) or "  | (empty)"


def run_once(kernel: Kernel, disk: Path, work: Path, *, word: str, done: str, deadline: float) -> None:
    """Boot ``disk`` without a network and wait until the node powers off. Its console must contain ``done``.

    Raises LabError with the end of the console if this does not happen within ``deadline`` seconds.
    """
    console = work / "console.log"
    process = spawn(kernel, command_line(kernel, "seed", work / "uml", str(disk), 1500, [word]), console, core_for("seed", 0))
    until = time.monotonic() + deadline
    while process.runs() and time.monotonic() < until:
        time.sleep(0.2)
    process.kill()
    if done not in console.read_text(errors="replace"):
        raise LabError(f"Cannot complete the image: no {done!r} on the console of its first boot. The end of the console:\n{tail(console)}")
