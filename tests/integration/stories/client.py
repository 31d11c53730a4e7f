# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that sends numbered requests while a story runs."""

import subprocess
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass


@dataclass(frozen=True)
class Request:
    """`at` is in seconds since 1970. `status` is 0 without an answer."""

    at: float
    url: str
    status: int
    seconds: float

    @property
    def row(self) -> int:
        return int(self.url.rpartition("/")[2])


@contextmanager
def requesting(curl: Sequence[str], url: str, first: int, per_minute: int) -> Iterator[list[Request]]:
    """Send requests with this command until the end of the block. Each has its own connection, and the next number as its path."""
    requests: list[Request] = []
    pace = ("--header", "Connection: close", "--max-time", "10", "--rate", f"{per_minute}/m")
    shown = ("--silent", "--noproxy", "*", "--write-out", "%{stderr}%{url} %{http_code} %{time_total}\n")
    command = [*curl, *pace, *shown, f"{url}/[{first}-{first + 100_000}]"]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:

        def read() -> None:
            for address, status, seconds in map(str.split, process.stderr or ()):
                requests.append(Request(time.time() - float(seconds), address, int(status), float(seconds)))

        reader = threading.Thread(target=read, daemon=True)
        reader.start()
        try:
            yield requests
            assert process.poll() is None, "a curl that has ended must not look like a time without failures"
        finally:
            process.kill()
            reader.join()
