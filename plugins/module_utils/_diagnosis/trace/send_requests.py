# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Opens real connections along the paths of a trace."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.kernel.namespaces import Namespace, docker_namespace
from ..._networks.connectivity.results import ANSWERED
from ..._networks.connectivity.send_tcp import TcpConnection
from ..evidence.send_packets import run_requests

CONNECT_SECONDS, ANSWER_SECONDS, ALL_SECONDS = 3.0, 2.0, 30.0


def send_requests(requests: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Send the requests, and return the number of answered connections and the errors of each one.

    dockerd itself accepts connections to published ports, so only an answer of the program counts there.
    """
    connections: list[list[TcpConnection]] = []
    with ExitStack() as opened:
        for request in requests:
            namespace = opened.enter_context(closing(_namespace(str(request["namespace"]))))
            target, wait = (str(request["address"]), int(request["port"])), ANSWER_SECONDS if request["published"] else 0.0
            connections.append([TcpConnection(namespace, *target, CONNECT_SECONDS, wait) for _number in range(int(request["count"]))])
        run_requests([connection for group in connections for connection in group], ALL_SECONDS)
    return [_result(request, group) for request, group in zip(requests, connections)]


def _namespace(name: str) -> Namespace:
    try:
        return docker_namespace(name) if name else Namespace()
    except SwarmError:
        raise SwarmError("The container has stopped in the meantime. Run the trace again.") from None


def _result(request: Mapping[str, Any], connections: Sequence[TcpConnection]) -> dict[str, Any]:
    answers = [connection.answer for connection in connections]
    failed = [answer for answer in answers if not (answer.outcome == ANSWERED if request["published"] else answer.is_open)]
    return {**request, "answered": len(answers) - len(failed), "errors": dict(Counter(map(str, failed)))}
