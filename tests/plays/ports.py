# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The published TCP ports of the services on a simulated host. Each accepts a connection and ends it, which counts as an answer."""

import ctypes
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from fakes.engine import FakeEngine

DEAD_TARGET = 81
"""No program listens on this target port."""


def published_on(engine: FakeEngine) -> set[int]:
    """Return the ports on which a task answers on the host of an Engine."""
    if engine.swarm is None:
        return set()
    ports = set()
    for task in engine.swarm.tasks:
        if task["DesiredState"] != "running":
            continue
        for port in engine.swarm.services[task["ServiceID"]]["Endpoint"].get("Ports") or ():
            is_here = port["PublishMode"] == "ingress" or task["NodeID"] == engine.node_id
            if is_here and port["TargetPort"] != DEAD_TARGET:
                ports.add(port["PublishedPort"])
    return ports


class Ports:
    """The open ports in the network of a `process`."""

    def __init__(self, process: int) -> None:
        self._namespace = f"/proc/{process}/ns/net"
        self._listeners: dict[int, socket.socket] = {}

    def open_only(self, ports: set[int]) -> None:
        for port in self._listeners.keys() - ports:
            with self._listeners.pop(port) as listener:
                listener.shutdown(socket.SHUT_RDWR)
        for port in ports - self._listeners.keys():
            # a thread stays in the namespace that it has entered
            with ThreadPoolExecutor(1) as thread:
                self._listeners[port] = thread.submit(self._listen, port).result()
            threading.Thread(target=_answer, args=(self._listeners[port],), daemon=True).start()

    def _listen(self, port: int) -> socket.socket:
        with open(self._namespace) as namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0
        return socket.create_server(("", port))


def _answer(listener: socket.socket) -> None:
    with suppress(OSError):
        while True:
            listener.accept()[0].close()
