# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An Engine without the Docker SDK, for hosts on which `site` has installed nothing yet, and for the controller. It only reads."""

from __future__ import annotations

import socket
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from types import SimpleNamespace
from typing import Any, Callable
from urllib.parse import quote, urlencode

from .._core.errors import EngineUnreachable
from .._core.plan import Call
from .client import TESTED_API, Engine, _message, _refused, _unreachable, _version

UNIX = "unix://"


class PlainEngine(Engine):
    """The Engine behind the sockets that `connect` returns. `host` is its name in messages. Close it after the last call."""

    def __init__(self, host: str, connect: Callable[[], socket.socket]) -> None:
        self.calls = 0
        self._host = host
        self._client = SimpleNamespace(timeout=None)
        self._connection = HTTPConnection("docker")
        self._connect = connect
        self._prefix = ""
        self.on_this_host = host.startswith(UNIX)
        try:
            self.api = min(_version(self.get("/version")["ApiVersion"]), TESTED_API)
        except (KeyError, TypeError, ValueError):
            raise EngineUnreachable(f"The server at {host} is not a Docker Engine. Correct the address.") from None
        self._prefix = f"/v{self.api[0]}.{self.api[1]}"

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()

    def _send(self, call: Call, **options: Any) -> Any:
        self.calls += 1
        try:
            self._connection.sock = self._connection.sock or self._connect()
            self._connection.request("GET", f"{self._prefix}{quote(call.path)}?{urlencode(call.query)}".rstrip("?"))
            with closing(self._connection.getresponse()) as answer:
                status, text = answer.status, answer.read().decode(errors="replace")
        except (OSError, HTTPException) as error:
            self.close()
            raise _unreachable(self._host, error) from None
        if status >= 400:
            raise _refused(str(call), status, _message(text))
        return SimpleNamespace(text=text)


def unix_socket(host: str, timeout: float) -> socket.socket:
    """A connection to an address such as unix:///var/run/docker.sock. Raises OSError."""
    opened = socket.socket(socket.AF_UNIX)
    opened.settimeout(timeout)
    try:
        opened.connect(host.removeprefix(UNIX))
    except OSError:
        opened.close()
        raise
    return opened
