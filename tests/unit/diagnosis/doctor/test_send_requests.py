# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connections to published ports, with real servers on the loopback interface."""

import socket
import struct
import threading
from contextlib import suppress
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.send_requests import request_ports, targets
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.results import RESET, ConnectAnswer
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.verdicts import port_result
from fakes.evidence import recorded


def serve(listener: socket.socket, reads: bool, resets: bool) -> None:
    with suppress(OSError):
        for _connection in range(2):
            with listener.accept()[0] as connection:
                if reads:
                    connection.recv(1)
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", resets, 0))


@pytest.mark.parametrize(
    ("reads", "resets", "answers"),
    [(False, True, False), (True, True, True), (True, False, True)],
    ids=["resets at once", "resets when the client closes", "closes"],
)
def test_a_port_that_resets_an_idle_connection_does_not_answer(reads: bool, resets: bool, answers: bool) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=serve, args=(listener, reads, resets), daemon=True).start()
        (found,) = request_ports([listener.getsockname()], {})
    assert (not found["failed"]) is answers


def test_verify_fails_for_a_port_that_resets() -> None:
    probe: Any = SimpleNamespace(open=True, test="routing mesh", subject="web", to="node2", address="10.0.0.2", port=80)
    result = port_result(probe, "node1", ConnectAnswer(RESET))
    assert not result.ok
    assert "accepted, and then reset" in result.detail


@pytest.mark.parametrize(("state", "is_asked"), [("ready", True), ("down", False)])
def test_the_manager_asks_a_ready_node_that_is_outside_of_the_gossip(state: str, is_asked: bool) -> None:
    manager = recorded("engine-29.7")["node1"]
    ingress = manager["networks"]["ingress"]
    ingress["peers"] = {name: address for name, address in ingress["peers"].items() if address != "10.97.0.13"}
    for node in manager["swarm"]["nodes"]:
        node.update(os="linux", state=state if node["address"] == "10.97.0.13" else "ready")
    for task in manager["swarm"]["tasks"]:
        task.setdefault("ports", [])
    assert (("10.97.0.13", 8080) in targets(manager, manager["namespaces"], "10.97.0.11")) == is_asked
