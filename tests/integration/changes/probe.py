# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends the requests of the table of changes. It runs on the nodes, and uses nothing of the collection.

probe.py           reads questions as JSON, such as [["tcp", "10.97.0.11", 9000]], and prints their answers
probe.py NAME=PID  answers UDP with NAME in the network namespace of each PID, since the image of the lab has no such server.
                   The port is 8080, or follows the PID after a colon
"""

from __future__ import annotations

import ctypes
import json
import select
import socket
import struct
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

SECONDS = 4
REQUESTS = 2
"""A load balancer takes its tasks in turn, and no service has more than two."""
NOTHING = "no answer"
CONNECTED = "connected"


def page(address: str, port: int, path: str = "/") -> str:
    """Return the last word of a page."""
    with socket.create_connection((address, port), SECONDS) as connection:
        connection.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
        words = connection.makefile().read().split()
    return words[-1] if words else NOTHING


def exchange(address: str, port: int, message: bytes) -> bytes:
    with socket.socket(type=socket.SOCK_DGRAM) as sender:
        sender.settimeout(SECONDS)
        sender.connect((address, port))
        sender.send(message)
        return sender.recv(4096)


def resolve(name: str) -> str:
    """Return the addresses that Docker's DNS server has for a name."""
    labels = b"".join(bytes([len(label)]) + label.encode() for label in name.split("."))
    query = struct.pack("!6H", 1, 0x100, 1, 0, 0, 0) + labels + struct.pack("!BHH", 0, 1, 1)
    response = exchange("127.0.0.11", 53, query)
    (count,) = struct.unpack_from("!H", response, 6)
    if not count:
        return NOTHING
    # all records have the same name, and so the same size. Each one ends with its address
    size = (len(response) - len(query)) // count
    ends = range(len(query) + size, len(response) + 1, size)
    return " ".join(sorted(socket.inet_ntoa(response[end - 4 : end]) for end in ends))


def answer(question: list[Any]) -> str:
    kind, target, port = question
    try:
        if kind == "dns":
            return resolve(target)
        if kind == "connect":
            socket.create_connection((target, port), SECONDS).close()
            return CONNECTED
        if kind == "client":
            return page(target, port, "/cgi-bin/client").strip("[]").removeprefix("::ffff:")
        if kind == "large":
            return str(len(page(target, port, "/large")))
        if kind == "udp":
            return " ".join({exchange(target, port, b"?").decode() for _request in range(REQUESTS)})
        return " ".join({page(target, port) for _request in range(REQUESTS)})
    except OSError:
        return NOTHING


def serve(tasks: list[str]) -> None:
    names = {}
    for task in tasks:
        name, pid, port = (*task.replace(":", "=").split("="), 8080)[:3]
        with Path(f"/proc/{pid}/ns/net").open() as namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0
        server = socket.socket(type=socket.SOCK_DGRAM)
        server.bind(("", int(port)))
        names[server] = name.encode()
    print("ready", flush=True)
    while True:
        for server in select.select(list(names), [], [])[0]:
            server.sendto(names[server], server.recvfrom(16)[1])


if __name__ == "__main__":
    if sys.argv[1:]:
        serve(sys.argv[1:])
    with ThreadPoolExecutor(16) as pool:
        print(json.dumps(list(pool.map(answer, json.load(sys.stdin)))))
