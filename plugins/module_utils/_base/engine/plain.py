# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An Engine without the Docker SDK, for modules until their first change, and for the controller."""

from __future__ import annotations

import json
import socket
from collections.abc import Mapping
from contextlib import closing, suppress
from functools import cache, partial
from http.client import HTTPException
from types import SimpleNamespace
from typing import Any, Callable
from urllib.parse import quote, urlencode

from ..core.engine_changes import EngineVersion
from ..core.errors import EngineUnreachable, MissingLibrary, SwarmError
from ..core.lock_holder import LockCall
from ..core.plan import Call
from .client import MINIMUM_API, OPEN_ENGINE, SERVICES_API, SOCKET, TESTED_API, Engine, _message, _refused, _unreachable, _version, connect
from .socket_client import UNIX, SocketClient, unix_socket

__all__ = ["UNIX", "PlainEngine", "Question", "deferred_engine", "local_engine", "reading_engine", "unix_socket"]


LOCAL_SECONDS = 30.0
"""A manager without a majority needs 20 s to list its networks."""


class Question(Call):
    """A call that only reads, although its method is not GET."""


def _no_changes() -> Engine:
    raise MissingLibrary("docker", "python3-docker")


class PlainEngine(Engine):
    """The Engine behind the sockets that `opened` returns. `host` is its name in messages. Close it after the last call.

    Each change goes to the Engine that `changing` returns.
    """

    def __init__(self, host: str, opened: Callable[[], socket.socket], changing: Callable[[], Engine] = _no_changes) -> None:
        self._changing = changing
        self.calls = 0
        self._host = host
        self._client = SimpleNamespace(timeout=None)
        self._http = SocketClient(opened)
        self._prefix = ""
        self.on_this_host = host.startswith(UNIX)
        try:
            newest = _version(self.get("/version")["ApiVersion"])
        except (KeyError, TypeError, ValueError):
            raise EngineUnreachable(f"The server at {host} is not a Docker Engine. Correct the address.") from None
        self.api, self.services_api = min(newest, TESTED_API), min(newest, SERVICES_API)
        self._prefix = f"/v{self.api[0]}.{self.api[1]}"

    def close(self) -> None:
        """Close the connections."""
        self._http.close()

    def do(self, call: Call, wait: float = 0) -> Any:
        """Send one call, as `Engine.do` does."""
        return self._changing().do(call, wait) if _changes(call) else super().do(call, wait)

    def _send(self, call: Call, **options: Any) -> Any:
        if _changes(call):
            return self._changing()._send(call, **options)
        self.calls += 1
        query = {name: json.dumps(value) if isinstance(value, Mapping) else value for name, value in call.query.items()}
        url = f"{self._prefix}{quote(call.path)}?{urlencode(query)}".rstrip("?")
        try:
            status, content = self._http.request(call.method, url, call.body, call.auth, options.get("timeout"))
        except (OSError, HTTPException) as error:
            raise _unreachable(self._host, error) from None
        text = content.decode(errors="replace")
        if status >= 400:
            raise _refused(str(call), status, _message(text))
        return SimpleNamespace(text=text, content=content)


def _changes(call: Call) -> bool:
    return call.method != "GET" and not isinstance(call, (Question, LockCall))


def local_engine(timeout: float = LOCAL_SECONDS) -> closing[PlainEngine]:
    """Return the Engine that belongs to the kernel of this host, for a `with` block. This starts a Docker that is stopped."""
    return closing(PlainEngine(SOCKET, lambda: unix_socket(SOCKET, timeout)))


def local_version() -> tuple[int, ...]:
    """Return the version of that Engine, () if it does not answer."""
    try:
        with local_engine() as engine:
            return EngineVersion.parse(engine.get("/version")["Version"])
    except SwarmError:
        return ()


def reading_engine(params: Mapping[str, Any], changing: Callable[[], Engine] = _no_changes) -> Engine:
    """Return the Engine for a module that only reads.

    A local socket is read without the Docker SDK: its import would take almost a third of the module's start, and a host can lack it
    before the first run.
    """
    host, timeout = str(params["docker_host"]), float(params["timeout"])
    if OPEN_ENGINE not in params and host.startswith(UNIX) and _listens(host, timeout):
        engine = PlainEngine(host, lambda: unix_socket(host, timeout), changing)
        if engine.api >= MINIMUM_API:
            return engine
    return connect(params)


def deferred_engine(params: Mapping[str, Any]) -> Engine:
    """Return an Engine that imports the Docker SDK for its first change. Most runs have none.

    Not for work that changes the host before that call: it must know beforehand that the SDK works.
    """
    return reading_engine(params, cache(partial(connect, params)))


def _listens(host: str, timeout: float) -> bool:
    with suppress(OSError), closing(unix_socket(host, timeout)):
        return True
    return False
