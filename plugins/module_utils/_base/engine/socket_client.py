# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The HTTP client for hosts and timers without the Docker SDK. It needs only the standard library."""

from __future__ import annotations

import json
import socket
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from typing import Any, Callable

UNIX = "unix://"


class SocketClient:
    """Sends requests over the sockets that `opened` returns. Close it after the last one."""

    def __init__(self, opened: Callable[[], socket.socket]) -> None:
        self._opened = opened
        self._idle: list[HTTPConnection] = []

    def request(self, method: str, url: str, body: Any = None, auth: str = "", timeout: float | None = None) -> tuple[int, bytes]:
        """Send a body as JSON, and return the status and the content of the answer. Raises OSError and HTTPException."""
        headers = {"X-Registry-Auth": auth} if auth else {}
        text = None
        if body is not None:
            text = json.dumps(body)
            headers["Content-Type"] = "application/json"
        connection = self._connection()
        try:
            connection.sock = connection.sock or self._opened()
            if timeout:
                connection.sock.settimeout(timeout)
            connection.request(method, url, text, headers)
            with closing(connection.getresponse()) as answer:
                status, content = answer.status, answer.read()
        except (OSError, HTTPException):
            connection.close()
            raise
        # the next request must not inherit this timeout
        if timeout:
            connection.close()
        self._idle.append(connection)
        return status, content

    def close(self) -> None:
        """Close the connections."""
        while self._idle:
            self._idle.pop().close()

    def _connection(self) -> HTTPConnection:
        """Return one that no other thread uses."""
        try:
            return self._idle.pop()
        except IndexError:
            return HTTPConnection("docker")


def unix_socket(host: str, timeout: float) -> socket.socket:
    """Connect to an address such as unix:///var/run/docker.sock. Raises OSError."""
    opened = socket.socket(socket.AF_UNIX)
    opened.settimeout(timeout)
    try:
        opened.connect(host.removeprefix(UNIX))
    except OSError:
        opened.close()
        raise
    return opened
