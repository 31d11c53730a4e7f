# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests many published TCP ports at once. `TcpConnection` distinguishes a task from the socket of dockerd."""

from __future__ import annotations

import math
import time
from collections.abc import Sequence
from contextlib import closing

from ..._base.kernel.namespaces import Namespace
from .results import ConnectAnswer
from .send_loop import Listener, RequestLoop
from .send_tcp import TcpConnection

PORT_SECONDS = 3.0
IDLE_SECONDS = 0.1
"""Shorter than that of `doctor`, since each deploy waits for it twice."""
AT_ONCE = 256


def ask_ports(targets: Sequence[tuple[str, int]], seconds: float = PORT_SECONDS) -> list[ConnectAnswer]:
    """Connect to each address and port from this host. Only the outcome ANSWERED comes from a task."""
    if not targets:
        return []
    rounds = math.ceil(len(targets) / AT_ONCE)
    with closing(Namespace()) as host, closing(RequestLoop(Listener(), concurrent=AT_ONCE)) as loop:
        connections = []
        for address, port in targets:
            connections.append(TcpConnection(host, address, port, seconds, seconds, idle_seconds=IDLE_SECONDS))
        loop.run(connections, time.monotonic() + rounds * (2 * seconds + 1))
    return [connection.answer for connection in connections]
