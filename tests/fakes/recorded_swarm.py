# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of the three Engines (26.1) of the swarm that tests/integration/adopt/create.sh makes, also as an HTTP server.

The join tokens and the task that attaches the standalone container are made up.
"""

import copy
import json
import re
import socketserver
import ssl
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError

from .registry import Registry

ANSWERS = Path(__file__).with_suffix(".json")
FILTERS = {"scope": "Scope", "driver": "Driver", "service": "ServiceID", "node": "NodeID", "desired-state": "DesiredState"}


class RecordedEngine:
    """The Engine of node1 or node2, which are managers, or of the worker node3. A test can change its `answers`."""

    api = services_api = (1, 45)
    on_this_host = False
    calls = 0

    def __init__(self, node: str = "node1") -> None:
        recorded = json.loads(ANSWERS.read_text())
        self.answers: dict[str, Any] = {**(recorded["swarm"] if node != "node3" else {}), **recorded[node]}

    def raw(self, call: Any, timeout: float) -> bytes:
        """The registries have each image."""
        return json.dumps(Registry().inspect(call)).encode()

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        if path not in self.answers:
            raise EngineError(f"GET {path}", *((503, "This node is not a swarm manager.") if path == "/nodes" else (404, "not found")))
        filters = (query or {}).get("filters") or {}
        found = copy.deepcopy(self.answers["attachments" if "runtime" in filters else path])
        for name in FILTERS.keys() & filters:
            found = [each for each in found if each.get(FILTERS[name]) in filters[name]]
        return found

    def named(self, path: str, name: str) -> dict[str, Any]:
        """The spec of a service, secret or config, or a network, to change it."""
        return next(spec for each in self.answers[path] if (spec := each.get("Spec", each))["Name"] == name)


@contextmanager
def served(engine: RecordedEngine, socket: Path | None = None, tls: ssl.SSLContext | None = None) -> Iterator[str]:
    """Start a server on a socket, else on a port of 127.0.0.1. Returns its address."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            url = urlsplit(self.path)
            query = {name: json.loads(value) for name, value in parse_qsl(url.query) if name == "filters"}
            try:
                status, answer = 200, engine.get(re.sub(r"^/v[\d.]+/", "/", unquote(url.path)), query)
            except EngineError as error:
                status, answer = error.status, {"message": error.message}
            text = json.dumps(answer).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        def log_message(self, *_words: Any) -> None:
            """Nothing is printed."""

    kind = socketserver.ThreadingUnixStreamServer if socket else socketserver.ThreadingTCPServer
    with kind(str(socket) if socket else ("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"unix://{socket}" if socket else f"tcp://127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()
