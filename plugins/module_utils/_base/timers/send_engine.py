# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Engine calls of a timer, whose Python can lack the Docker SDK."""

from __future__ import annotations

import http.client
import json
from contextlib import closing
from typing import Any

from ..core.errors import SwarmError
from ..engine.socket_client import SocketClient, unix_socket

SOCKET = "/var/run/docker.sock"


class EngineRefused(SwarmError):
    """Docker has answered with an error."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


def call_engine(method: str, path: str, body: Any = None, seconds: float = 120) -> Any:
    """Send a request, and return the JSON of its answer. Raises SwarmError and OSError."""
    with closing(SocketClient(lambda: unix_socket(SOCKET, seconds))) as client:
        try:
            status, content = client.request(method, path, body)
            answer = json.loads(content)
        except (http.client.HTTPException, ValueError):
            raise SwarmError("the answer of Docker is incomplete") from None
    if status >= http.client.BAD_REQUEST:
        raise EngineRefused(status, str(answer.get("message")))
    return answer
