# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An Engine without the Docker SDK, for hosts on which `site` has installed nothing yet, and for the controller. It only reads."""

from __future__ import annotations

import json
import socket
from collections.abc import Mapping
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException
from types import SimpleNamespace
from typing import Any, Callable
from urllib.parse import quote, urlencode

from .._core.errors import EngineUnreachable, MissingLibrary
from .._core.plan import Call
from .client import MINIMUM_API, SERVICES_API, TESTED_API, Engine, _message, _refused, _unreachable, _version, connect

UNIX = "unix://"


class Question(Call):
    """A call that only reads, although its method is not GET."""


class PlainEngine(Engine):
    """The Engine behind the sockets that `opened` returns. `host` is its name in messages. Close it after the last call."""

    def __init__(self, host: str, opened: Callable[[], socket.socket]) -> None:
        self.calls = 0
        self._host = host
        self._client = SimpleNamespace(timeout=None)
        self._connection = HTTPConnection("docker")
        self._opened = opened
        self._prefix = ""
        self.on_this_host = host.startswith(UNIX)
        try:
            newest = _version(self.get("/version")["ApiVersion"])
        except (KeyError, TypeError, ValueError):
            raise EngineUnreachable(f"The server at {host} is not a Docker Engine. Correct the address.") from None
        self.api, self.services_api = min(newest, TESTED_API), min(newest, SERVICES_API)
        self._prefix = f"/v{self.api[0]}.{self.api[1]}"

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()

    def _send(self, call: Call, **options: Any) -> Any:
        if call.method != "GET" and not isinstance(call, Question):
            raise MissingLibrary("docker", "python3-docker")
        self.calls += 1
        query = {name: json.dumps(value) if isinstance(value, Mapping) else value for name, value in call.query.items()}
        url = f"{self._prefix}{quote(call.path)}?{urlencode(query)}".rstrip("?")
        body = None if call.body is None else json.dumps(call.body)
        headers = {**({"X-Registry-Auth": call.auth} if call.auth else {}), **({"Content-Type": "application/json"} if body else {})}
        try:
            self._connection.sock = self._connection.sock or self._opened()
            self._connection.request(call.method, url, body, headers)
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


def reading_engine(params: Mapping[str, Any]) -> Engine:
    """The Engine for a module that only reads. So the first plan for an existing swarm is exact, although no host has the Docker SDK."""
    try:
        return connect(params)
    except MissingLibrary:
        host = str(params["docker_host"])
        with suppress(EngineUnreachable):
            engine = PlainEngine(host, lambda: unix_socket(host, params["timeout"])) if host.startswith(UNIX) else None
            if engine and engine.api >= MINIMUM_API:
                return engine
        raise
