# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client that writes numbered rows all the time, with curl."""

import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from stories.machines import Machines, run

from .application import Definition

INTERVAL = 0.5


def curl(machines: Machines, *words: str) -> str:
    """The output of curl in the namespace of the lab."""
    return run(["nsenter", f"--net=/run/netns/{machines.netns}", "curl", "--silent", "--noproxy", "*", *words], check=False).stdout


class Client:
    """Writes to each node and port of `definition` in turn. The file `journal` has the status of each row, also of earlier runs."""

    def __init__(self, machines: Machines, journal: Path, definition: Definition) -> None:
        self.definition = definition
        self._machines = machines
        self._journal = journal
        journal.touch()
        self._discarded = journal.with_suffix(".discarded")
        self._discarded.touch()
        self._statuses = [line.split()[1] for line in journal.read_text().splitlines()]

    @property
    def sent(self) -> int:
        return len(self._statuses)

    @property
    def acknowledged(self) -> list[int]:
        """The rows that the database must have."""
        discarded = self.discarded
        return [number for number, status in enumerate(self._statuses) if status == "201" and number not in discarded]

    @property
    def discarded(self) -> set[int]:
        """The acknowledged rows that a restore has rightly removed."""
        return set(map(int, self._discarded.read_text().split()))

    def discard(self, rows: Iterable[int]) -> None:
        self._discarded.write_text(" ".join(map(str, sorted({*self.discarded, *rows}))))

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Write until the end of the block."""
        stopped = threading.Event()

        def write() -> None:
            while not stopped.wait(INTERVAL):
                self._write()

        thread = threading.Thread(target=write, daemon=True)
        thread.start()
        try:
            yield
        finally:
            stopped.set()
            thread.join()

    def _write(self) -> None:
        definition, number = self.definition, self.sent
        targets = [f"{self._machines.addresses[node]}:{port}" for node in definition.nodes for port in definition.ports]
        url = f"http://{targets[number % len(targets)]}/{number}"
        status = curl(self._machines, "--max-time", "5", "--request", "PUT", "--write-out", "%{http_code}", url)
        with self._journal.open("a") as lines:
            lines.write(f"{number} {status or '000'} {url}\n")
        self._statuses.append(status)
