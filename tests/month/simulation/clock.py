# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The time of the simulation. It passes only while something sleeps, so each month is the same on each machine."""

import concurrent.futures
import time
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

BEGIN = datetime(2027, 1, 4, tzinfo=UTC).timestamp()
SHORTEST_SLEEP, LONGEST_SLEEP = 9.0, 20.0
"""Each look of a wait costs CPU time, so the hosts are slow. They get slower during a run."""


class Clock:
    def __init__(self) -> None:
        self.now = self.run_began = BEGIN
        self.on_advance: Callable[[float], None] = lambda _until: None

    def advance(self, seconds: float) -> None:
        until = self.now + seconds
        self.on_advance(until)
        self.now = max(self.now, until)

    def sleep(self, seconds: float) -> None:
        self.advance(max(seconds, SHORTEST_SLEEP, min(LONGEST_SLEEP, (self.now - self.run_began) / 4)))

    def stamp(self) -> str:
        """Return the time as the Engine writes it. Each is later than the one before."""
        self.now += 0.0001
        return datetime.fromtimestamp(self.now, UTC).isoformat(timespec="microseconds").replace("+00:00", "Z")


class InOrder(concurrent.futures.ThreadPoolExecutor):
    """Does the work of a pool of threads at once, in the order of its calls."""

    def submit(self, work: Callable[..., Any], /, *arguments: Any, **options: Any) -> concurrent.futures.Future[Any]:
        future: concurrent.futures.Future[Any] = concurrent.futures.Future()
        try:
            future.set_result(work(*arguments, **options))
        except Exception as error:  # noqa: BLE001 - the caller gets it with the result
            future.set_exception(error)
        return future


CLOCK = Clock()


def install() -> None:
    """Call this before the import of the collection, which binds these names."""
    time.time = time.monotonic = lambda: CLOCK.now
    time.sleep = CLOCK.sleep
    concurrent.futures.ThreadPoolExecutor = InOrder
