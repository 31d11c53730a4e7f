# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Signs that a namespace has more connections than it can handle."""

from __future__ import annotations

import re
from collections import Counter
from contextlib import suppress

from .ports import LISTENING, SOCKETS, parse_endpoint, sockets_in

QUEUES = 4
"""A column of /proc/net/tcp."""


def unaccepted() -> dict[str, int]:
    """Return how many connections wait until a program accepts them, for each port that has any."""
    waiting = {}
    for name in ("tcp", "tcp6"):
        for _address, port, columns in sockets_in(name, LISTENING["tcp"]):
            count = int(columns[QUEUES].partition(":")[2], 16)
            if count:
                waiting[f"{port}/tcp"] = count
    return waiting


def used_source_ports(ports: range, at_least: int) -> list[str]:
    """Return the servers to which this namespace has that many TCP connections from `ports`, also closed ones in TIME_WAIT."""
    # the lists of sockets are slow to read, and these sums are not
    sums = re.findall(r"^TCP6?: inuse (\d+)(?: .*\btw (\d+))?", _read("sockstat") + _read("sockstat6"), re.M)
    if sum(int(opened) + int(closed or 0) for opened, closed in sums) < at_least:
        return []
    counts: Counter[str] = Counter()
    for name in ("tcp", "tcp6"):
        for line in _read(name).splitlines()[1:]:
            _number, local, remote, _rest = line.split(maxsplit=3)
            if int(local.partition(":")[2], 16) in ports:
                counts[remote] += 1
    servers = [parse_endpoint(remote) for remote, count in counts.items() if count >= at_least]
    return [f"{address.removeprefix('::ffff:')}:{port}" for address, port in servers if port]


def _read(name: str) -> str:
    """Return a file about sockets. Those of IPv6 can be missing."""
    with suppress(OSError):
        return (SOCKETS / name).read_text()
    return ""
