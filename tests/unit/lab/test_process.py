# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Processes are identified by PID and start time."""

import dataclasses
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.tests.lab.meshlab.process import Process, start_time


@pytest.fixture
def child() -> Iterator[subprocess.Popen[bytes]]:
    running = subprocess.Popen(["sleep", "60"], start_new_session=True)
    yield running
    running.kill()
    running.wait()


def fake_proc(root: Path, *, pid: int, started: int, state: str = "S", boot: str = "this-boot") -> Path:
    (root / str(pid)).mkdir()
    fields = [state, "1", str(pid), *["0"] * 16, str(started), "0"]
    (root / str(pid) / "stat").write_text(f"{pid} (linux.uml (x) y) {' '.join(fields)}\n")
    (root / "sys/kernel/random").mkdir(parents=True)
    (root / "sys/kernel/random/boot_id").write_text(boot + "\n")
    return root


def test_start_time_of_a_process_with_brackets_in_its_name(tmp_path: Path) -> None:
    assert start_time(7, fake_proc(tmp_path, pid=7, started=4711)) == 4711


@pytest.mark.parametrize(
    ("entry", "runs"),
    [
        (Process(7, 4711, "this-boot"), True),
        (Process(7, 4712, "this-boot"), False),  # another process has the same PID
        (Process(7, 4711, "earlier-boot"), False),  # the machine has rebooted
        (Process(8, 4711, "this-boot"), False),
    ],
)
def test_process_runs_only_with_the_same_start_time_and_boot(tmp_path: Path, entry: Process, runs: bool) -> None:
    assert entry.runs(fake_proc(tmp_path, pid=7, started=4711)) is runs


def test_a_zombie_does_not_run(tmp_path: Path) -> None:
    assert start_time(7, fake_proc(tmp_path, pid=7, started=1, state="Z")) is None


def test_kill_ends_the_process(child: subprocess.Popen[bytes]) -> None:
    process = Process.of(child.pid)
    assert process.runs()
    assert process.kill() is True
    assert process.kill() is False


def test_kill_does_not_end_another_process_with_the_same_pid(child: subprocess.Popen[bytes]) -> None:
    process = Process.of(child.pid)
    reused = dataclasses.replace(process, started=process.started - 1)
    assert reused.kill() is False
    assert child.poll() is None
    assert process.runs()
