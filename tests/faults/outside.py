# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server behind the router of the lab: ``outside.py dns|web ADDRESS PID_FILE``. It ends with the last node, so that `lab down` works."""

import os
import socket
import struct
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import BaseServer, DatagramRequestHandler, ThreadingTCPServer, UDPServer

DOMAIN = b"\x07example\x04test\0"
WEB_SERVER = "10.99.0.80"
HEADER = struct.Struct("!2s5H")
FOUND, NOT_FOUND = 0x8180, 0x8183
TYPE_A = b"\0\1"
RECORD = struct.pack("!3HIH4s", 0xC00C, 1, 1, 1, 4, socket.inet_aton(WEB_SERVER))
"""The address for the name in the question, valid for one second (RFC 1035, 4.1.3)."""


class Names(DatagramRequestHandler):
    """Answers each name in example.test with the web server."""

    def handle(self) -> None:
        query = self.rfile.read()
        end_of_name = query.index(0, HEADER.size) + 1
        is_known = query[:end_of_name].endswith(DOMAIN)
        records = [RECORD] if is_known and query.startswith(TYPE_A, end_of_name) else []
        header = HEADER.pack(query[:2], FOUND if is_known else NOT_FOUND, 1, len(records), 0, 0)
        self.wfile.write(b"".join([header, query[HEADER.size : end_of_name + 4], *records]))


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"outside\n")


class WebServer(ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 64


def a_node_runs() -> bool:
    return "LOWER_UP" in subprocess.check_output(["ip", "link", "show", "type", "bridge_slave"], text=True)


def main(kind: str, address: str, pid_file: str) -> None:
    server: BaseServer = UDPServer((address, 53), Names) if kind == "dns" else WebServer((address, 8000), Page)
    Path(pid_file).write_text(str(os.getpid()), encoding="ascii")
    threading.Thread(target=server.serve_forever, daemon=True).start()
    while a_node_runs():
        time.sleep(3)


if __name__ == "__main__":
    main(*sys.argv[1:])
