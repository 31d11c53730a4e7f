# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends requests to published ports without a pause, from outside of the swarm."""

import subprocess
import sys
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from .machines import Machines

INTERVAL = 0.2
PATIENT = 30
"""The timeout of a client that counts lost requests on a busy machine, where an answer can be late."""


@dataclass
class Answers:
    """The time of each request by URL, and whether it was answered."""

    requests: dict[str, list[tuple[float, bool]]] = field(default_factory=dict)

    def gap(self, url: str) -> float:
        """The seconds from the first failed request until all later requests succeeded."""
        failed = [at for at, answered in self.requests[url] if not answered]
        if not failed:
            return 0.0
        recovered = next((at for at, _answered in self.requests[url] if at > failed[-1]), time.monotonic())
        return recovered - failed[0]

    @property
    def longest(self) -> float:
        return max(self.gap(url) for url in self.requests)

    @property
    def failed(self) -> int:
        return sum(not answered for each in self.requests.values() for _at, answered in each)

    @property
    def total(self) -> int:
        return sum(len(each) for each in self.requests.values())


@contextmanager
def polled(
    machines: Machines, ports: Iterable[int], timeout: int = 2, interval: float = INTERVAL, nodes: Sequence[str] = ()
) -> Iterator[Answers]:
    """Until the end of the block, send a request to each port of the `nodes` (all) at this `interval`, in seconds as the `timeout`."""
    answers, stopped = Answers(), threading.Event()
    answers.requests = {f"http://{machines.addresses[node]}:{port}/": [] for port in ports for node in nodes or machines.nodes}

    def poll(url: str) -> None:
        # One curl sends all requests, since a process for each takes CPU from the nodes. It does not send the number after the #.
        each = ("--header", "Connection: close", "--max-time", str(timeout), "--rate", f"{round(60 / interval)}/m", f"{url}#[1-1000000]")
        shown = ("--silent", "--output", "/dev/null", "--write-out", "%{stderr}%{http_code} %{exitcode} %{time_total}\n")
        command = ["ip", "netns", "exec", machines.netns, "curl", *shown, *each]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as curl:
            for line in curl.stderr or ():
                status, code, seconds = line.split()
                answers.requests[url].append((time.monotonic() - float(seconds), (status, code) == ("200", "0")))
                if stopped.is_set():
                    break
            curl.kill()
        if not stopped.is_set():
            # a curl that has ended early must not look like a time without failures
            answers.requests[url].append((time.monotonic(), False))

    threads = [threading.Thread(target=poll, args=(url,), daemon=True) for url in answers.requests]
    for thread in threads:
        thread.start()
    try:
        yield answers
    finally:
        stopped.set()
        for thread in threads:
            thread.join()


@contextmanager
def knocked(machines: Machines, targets: Sequence[str], folder: Path, source: str = "") -> Iterator[dict[str, list[float]]]:
    """Try to connect to each ADDRESS:PORT. After the block, the result has the times at which each one was open."""
    command = ["ip", "netns", "exec", machines.netns, sys.executable, "-I", str(Path(__file__).with_name("knock.py")), source, *targets]
    accepted: dict[str, list[float]] = {}
    with (folder / "knocks").open("w") as output, subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output) as client:
        yield accepted
    assert client.returncode == 0
    for target, moment in map(str.split, (folder / "knocks").read_text().splitlines()):
        accepted.setdefault(target, []).append(float(moment))
