# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small plugin of Docker: an IPAM driver that counts from .100, and a network driver that connects nothing."""

from __future__ import annotations

import ipaddress
import itertools
import json
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingUnixStreamServer
from typing import Any

Json = dict[str, Any]
numbers = itertools.count(100)


def request_pool(request: Json) -> Json:
    subnet = request.get("Pool") or request["Options"]["subnet"]
    return {"PoolID": subnet, "Pool": subnet, "Data": {}}


def request_address(request: Json) -> Json:
    pool = ipaddress.ip_network(request["PoolID"])
    address = request.get("Address") or pool[next(numbers)]
    return {"Address": f"{address}/{pool.prefixlen}"}


def allocate_network(request: Json) -> Json:
    """Add an option, as the overlay driver adds its VNI."""
    options = request["Options"]
    return {"Options": {**options, "segment": f"{options['tenant']}-1"}}


CONSTANT = {
    "/Plugin.Activate": {"Implements": ["IpamDriver", "NetworkDriver"]},
    "/IpamDriver.GetDefaultAddressSpaces": {"LocalDefaultAddressSpace": "local", "GlobalDefaultAddressSpace": "global"},
    "/NetworkDriver.GetCapabilities": {"Scope": "global"},
}
COMPUTED = {
    "/IpamDriver.RequestPool": request_pool,
    "/IpamDriver.RequestAddress": request_address,
    "/NetworkDriver.AllocateNetwork": allocate_network,
}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = CONSTANT.get(self.path, {})
        if self.path in COMPUTED:
            answer = COMPUTED[self.path](json.loads(body))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    def address_string(self) -> str:
        """The client of a Unix socket has no address for the log."""
        return "dockerd"


if __name__ == "__main__":
    ThreadingUnixStreamServer("/run/docker/plugins/net.sock", Handler).serve_forever()
