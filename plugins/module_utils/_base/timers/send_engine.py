# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Calls the Engine API without the Docker SDK, which the Python of a timer can lack."""

from __future__ import annotations

import http.client
import json
import socket
from contextlib import closing
from typing import Any

from ..core.errors import SwarmError

SOCKET = "/var/run/docker.sock"


class EngineRefused(SwarmError):
    """Docker has answered with an error."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


def call_engine(method: str, path: str, body: Any = None, seconds: float = 120) -> Any:
    """Send a request, and return the JSON of its answer. Raises SwarmError and OSError."""
    with closing(http.client.HTTPConnection("docker")) as connection:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(seconds)
        connection.sock.connect(SOCKET)
        try:
            connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": "application/json"})
            response = connection.getresponse()
            answer = json.load(response)
        except (http.client.HTTPException, ValueError):
            raise SwarmError("the answer of Docker is incomplete") from None
    if response.status >= http.client.BAD_REQUEST:
        raise EngineRefused(response.status, str(answer.get("message")))
    return answer
