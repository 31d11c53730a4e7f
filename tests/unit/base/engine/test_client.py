# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The connection to an Engine, tested with a local HTTP server."""

import json
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import Engine

VERSION = json.dumps({"ApiVersion": "1.41", "MinAPIVersion": "1.12"})


class Server(HTTPServer):
    """Answers each request with `status` and `body`, except the one for the version."""

    status = 200
    body = ""


class Handler(BaseHTTPRequestHandler):
    """Handles one request."""

    server: Server

    def do_GET(self) -> None:
        """Answer a request for any path."""
        status, body = (200, VERSION) if self.path.endswith("/version") else (self.server.status, self.server.body)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def do_POST(self) -> None:
        """Answer late."""
        time.sleep(1.5)
        self.do_GET()

    def log_message(self, *_arguments: Any) -> None:
        """Log nothing."""


@pytest.fixture
def server() -> Iterator[Server]:
    """A server on this machine."""
    with Server(("127.0.0.1", 0), Handler) as running:
        thread = threading.Thread(target=running.serve_forever, args=[0.01])
        thread.start()
        yield running
        running.shutdown()
        thread.join()


def engine(server: Server) -> Engine:
    """A connection to the server."""
    return Engine(f"tcp://127.0.0.1:{server.server_port}", 10)


@pytest.mark.parametrize("body", ['[{"Name": "key", "Spec": {"Data": "hidd', "<html>Bad gateway</html>"])
def test_invalid_json_is_an_error_that_does_not_show_the_answer(body: str, server: Server) -> None:
    server.body = body
    with pytest.raises(EngineUnreachable) as raised:
        engine(server).get("/secrets")
    assert str(raised.value) == (
        f"The Engine at tcp://127.0.0.1:{server.server_port} answered GET /secrets with {len(body)} characters that are not valid JSON. "
        "Check `journalctl -u docker` and any proxy in front of the socket, then run again."
    )


@pytest.mark.parametrize(("body", "found"), [("null", None), ("", None), ("[]", [])])
def test_an_empty_answer_is_returned_as_none(body: str, found: Any, server: Server) -> None:
    server.body = body
    assert engine(server).get("/services") == found


def test_a_call_can_wait_longer_than_the_timeout_of_the_connection(server: Server) -> None:
    server.body = "[]"
    impatient = Engine(f"tcp://127.0.0.1:{server.server_port}", 1)
    assert impatient.do(Call("POST", "/swarm/unlock"), wait=30) == []
    with pytest.raises(EngineUnreachable, match="timed out"):
        impatient.do(Call("POST", "/swarm/unlock"))
