# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real servers on the loopback interface."""

import socket
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests.append((self.path, dict(self.headers)))
        if self.path == "/garbage":
            self.wfile.write(b"private text\r\n")
            return
        self.wfile.write(f"HTTP/1.0 {self.server.status()} -\r\n\r\nok, private text".encode())
        with suppress(OSError):
            while self.path == "/endless" and not self.server.stopped.wait(0.02):
                self.wfile.write(b".")


@pytest.fixture
def server():
    """An application. `status` returns the status of its next response."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as application:
        application.requests = []
        application.status = lambda: 200
        application.stopped = threading.Event()
        threading.Thread(target=application.serve_forever, args=[0.01]).start()
        yield application
        application.stopped.set()
        application.shutdown()


@pytest.fixture
def dockerd_port():
    """A socket that listens and never accepts, as dockerd has one on each published port."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        yield listener.getsockname()[1]
