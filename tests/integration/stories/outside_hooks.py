# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS provider and the receiver of alerts, for `outside.py`. Usage: outside_hooks.py ADDRESS PORT TOKEN FOLDER.

- POST /present sets a TXT record in pebble-challtestsrv. It is the API of the provider httpreq of Traefik, and needs the token.
- POST /alerts appends the message of Alertmanager to the file `alerts` in the folder.
"""

from __future__ import annotations

import base64
import json
import sys
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        message, status = json.loads(self.rfile.read(int(self.headers["Content-Length"]))), 200
        if self.path == "/alerts":
            with Path(sys.argv[4], "alerts").open("a") as file:
                file.write(json.dumps(message) + "\n")
        elif self.headers["Authorization"] != "Basic " + base64.b64encode(f"lab:{sys.argv[3]}".encode()).decode():
            status = 401
        elif self.path == "/present":
            dns = HTTPConnection("127.0.0.1", 8055, timeout=30)
            dns.request("POST", "/set-txt", json.dumps({"host": message["fqdn"], "value": message["value"]}))
            status = dns.getresponse().status
        self.send_response(status)
        self.end_headers()


if __name__ == "__main__":
    ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
