# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service that answers HTTP requests, and sends requests to other services. It runs in containers, with the Python of the node.

Environment variables:

- LATE: it listens this number of seconds after its start (1)
- DRAIN: after SIGTERM, it continues for this number of seconds, completes its requests and writes its counts (6)
- PEERS: the names of the services that it calls
- RATE: requests per second to each peer (12)
- RESOLVE=once: it resolves the name of a peer only once, and not for each request
"""

from __future__ import annotations

import json
import os
import signal
import socket
import socketserver
import threading
import time
from pathlib import Path

PORT = 8080
RATE = float(os.environ.get("RATE", "12"))
LOG = Path(os.environ.get("LOG", "/log"))
THREADS = 6
TIMEOUT = 5
stopping = threading.Event()
counting = threading.Lock()
counts: dict[str, list[int]] = {peer: [0, 0] for peer in os.environ.get("PEERS", "").split()}
resolved: dict[str, str] = {}


class Answer(socketserver.BaseRequestHandler):
    """Answers each request with the hostname."""

    def handle(self) -> None:
        self.request.settimeout(TIMEOUT)
        self.request.recv(4096)
        self.request.sendall(b"HTTP/1.0 200 OK\r\nConnection: close\r\n\r\n" + socket.gethostname().encode())


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128


def send_request(peer: str) -> None:
    """Send one request. Raises OSError if the response is not complete."""
    with socket.create_connection((resolved.get(peer, peer), PORT), TIMEOUT) as connection:
        local, remote = connection.getsockname(), connection.getpeername()
        if os.environ.get("RESOLVE") == "once":
            resolved[peer] = remote[0]
        answer = b""
        try:
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            while part := connection.recv(4096):
                answer += part
        except OSError as error:
            raise OSError(f"{error} on the connection from {local} to {remote}, after {len(answer)} bytes") from error
    if not answer.startswith(b"HTTP/1.0 200"):
        raise OSError(f"incomplete response: {answer!r}")


def call(peer: str) -> None:
    """Send requests to one peer until the program stops."""
    due = time.monotonic()
    while not stopping.is_set():
        began = time.time()
        count(peer, 0)
        try:
            send_request(peer)
        except OSError as error:
            count(peer, 1)
            with (LOG / f"{socket.gethostname()}.failures").open("a") as lines:
                lines.write(f"{began:.2f} +{time.time() - began:.2f} {os.environ['ME']} to {peer}: {error!r}\n")
        # After an interruption, it continues with the same rate, and does not send the missed requests.
        due = max(due + THREADS / RATE, time.monotonic() - 1)
        time.sleep(max(0.0, due - time.monotonic()))


def count(peer: str, index: int) -> None:
    with counting:
        counts[peer][index] += 1


def write() -> None:
    """Write the counts. The file is complete even if the machine stops at this moment."""
    new = LOG / f"{socket.gethostname()}.new"
    new.write_text(json.dumps({"me": os.environ["ME"], "counts": counts}))
    new.replace(LOG / f"{socket.gethostname()}.counts")


def serve(server: Server) -> None:
    time.sleep(float(os.environ.get("LATE", "1")))
    server.server_bind()
    server.server_activate()
    server.serve_forever()


def main() -> None:
    drain = float(os.environ.get("DRAIN", "6"))
    signal.signal(signal.SIGTERM, lambda *_signal: threading.Timer(drain, stopping.set).start())
    threading.Thread(target=serve, args=(Server(("", PORT), Answer, bind_and_activate=False),), daemon=True).start()
    callers = [threading.Thread(target=call, args=(peer,), daemon=True) for peer in counts for _thread in range(THREADS)]
    for caller in callers:
        caller.start()
    while not stopping.wait(1):
        write()
    for caller in callers:
        caller.join(2 * TIMEOUT)
    write()


if __name__ == "__main__":
    main()
