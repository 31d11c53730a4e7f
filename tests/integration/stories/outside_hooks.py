# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS provider and the receiver of alerts, for `outside.py`. Usage: outside_hooks.py ADDRESS PORT TOKEN FOLDER.

- POST /present sets a TXT record in pebble-challtestsrv. It is the API of the provider httpreq of Traefik, and needs the token.
- POST /cleanup ends a challenge. Six records would not fit into the answer that pebble reads.
- POST /alerts appends the message of Alertmanager to the file `alerts` in the folder.
- POST /ping/NAME appends its path to the file `pings`, in place of Healthchecks.
"""

import base64
import json
import sys
import threading
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


class Records:
    """The TXT records. The server can only clear all of a name, so they stay while one challenge is open."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._open: dict[str, set[str]] = {}

    def add(self, name: str, value: str) -> int:
        with self._lock:
            self._open.setdefault(name, set()).add(value)
            return self._send("/set-txt", host=name, value=value)

    def remove(self, name: str, value: str) -> int:
        with self._lock:
            self._open.setdefault(name, set()).discard(value)
            return 200 if self._open[name] else self._send("/clear-txt", host=name)

    def _send(self, path: str, **body: str) -> int:
        dns = HTTPConnection("127.0.0.1", 8055, timeout=30)
        dns.request("POST", path, json.dumps(body))
        return dns.getresponse().status


RECORDS = Records()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body, status = self.rfile.read(int(self.headers["Content-Length"])), 200
        message = {} if self.path.startswith("/ping/") else json.loads(body)
        if self.path.startswith("/ping/"):
            with Path(sys.argv[4], "pings").open("a") as file:
                file.write(self.path + "\n")
        elif self.path == "/alerts":
            with Path(sys.argv[4], "alerts").open("a") as file:
                file.write(json.dumps(message) + "\n")
        elif self.headers["Authorization"] != "Basic " + base64.b64encode(f"lab:{sys.argv[3]}".encode()).decode():
            status = 401
        elif self.path == "/present":
            status = RECORDS.add(message["fqdn"], message["value"])
        elif self.path == "/cleanup":
            status = RECORDS.remove(message["fqdn"], message["value"])
        self.send_response(status)
        self.end_headers()


if __name__ == "__main__":
    ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
