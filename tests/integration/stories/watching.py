# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends requests to published ports without a pause, from outside of the swarm."""

from __future__ import annotations

import subprocess
import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from .machines import Machines

INTERVAL = 0.2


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
def polled(machines: Machines, ports: Iterable[int], timeout: int = 2, interval: float = INTERVAL) -> Iterator[Answers]:
    """Until the end of the block, send a request to each port of each node at this `interval`. It and the `timeout` are in seconds."""
    answers, stopped = Answers(), threading.Event()
    urls = {node: [f"http://{machines.addresses[node]}:{port}/" for port in ports] for node in machines.nodes}
    answers.requests = {url: [] for each in urls.values() for url in each}

    def poll(node: str) -> None:
        words = [word for url in urls[node] for word in ("--output", "/dev/null", url)]
        shown = ("--write-out", "%{url_effective} %{http_code}\n", "--silent", "--max-time", str(timeout), "--parallel")
        while not stopped.is_set():
            at = time.monotonic()
            command = ["ip", "netns", "exec", machines.netns, "curl", *shown, *words]
            output = subprocess.run(
                command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=20 + timeout, check=False
            ).stdout
            codes = dict(line.split() for line in output.splitlines())
            for url in urls[node]:
                answers.requests[url].append((at, codes.get(url) == "200"))
            stopped.wait(max(0.0, interval - (time.monotonic() - at)))

    threads = [threading.Thread(target=poll, args=(node,)) for node in machines.nodes]
    for thread in threads:
        thread.start()
    try:
        yield answers
    finally:
        stopped.set()
        for thread in threads:
            thread.join()
