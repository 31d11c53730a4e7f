# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""TCP connections on the loopback interface, and ICMP packets as bytes."""

import socket
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.ipvs import parse_connections
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.namespaces import Namespace
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.results import (
    ANSWERED,
    CONNECTED,
    NO_ANSWER,
    REFUSED,
    TIMED_OUT,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_loop import CONCURRENT, Listener, RequestLoop
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_requests import checksum, echo_request, is_reply
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_tcp import TcpConnection


class Mailbox(Listener):
    def __init__(self, box: socket.socket) -> None:
        self.box = box
        self.received: list[bytes] = []

    def sockets(self) -> Sequence[socket.socket]:
        return (self.box,)

    def read(self, ready: socket.socket) -> None:
        self.received.append(ready.recv(64))


@pytest.fixture
def namespace() -> Iterator[Namespace]:
    own = Namespace()
    yield own
    own.close()


@contextmanager
def server(answers: str) -> Iterator[int]:
    """A port whose program sends a greeting, or closes the connection after the client, or never accepts it (as dockerd does)."""
    listening = socket.create_server(("127.0.0.1", 0))
    listening.settimeout(60)

    def serve() -> None:
        taken, _address = listening.accept()
        if answers == "greets":
            taken.sendall(b"220 hello")
        else:
            taken.recv(64)
        taken.close()

    thread = threading.Thread(target=serve)
    if answers != "never accepts":
        thread.start()
    try:
        yield listening.getsockname()[1]
    finally:
        if thread.is_alive() or answers != "never accepts":
            thread.join()
        listening.close()


def run(*connections: TcpConnection, seconds: float = 60) -> None:
    loop = RequestLoop(Listener())
    loop.run(connections, time.monotonic() + seconds)
    loop.close()


@pytest.mark.parametrize(("answers", "outcome"), [("greets", ANSWERED), ("closes", ANSWERED), ("never accepts", NO_ANSWER)])
def test_port_answers_only_if_a_program_accepts_the_connection(namespace: Namespace, answers: str, outcome: str) -> None:
    # only the silent port uses up this time
    answer_seconds = 0.3 if outcome == NO_ANSWER else 30
    with server(answers) as port:
        connection = TcpConnection(namespace, "127.0.0.1", port, connect_seconds=5, answer_seconds=answer_seconds)
        run(connection)
    assert connection.answer.outcome == outcome


def test_handshake_is_enough_without_answer_seconds(namespace: Namespace) -> None:
    with server("never accepts") as port:
        connection = TcpConnection(namespace, "127.0.0.1", port, connect_seconds=5)
        run(connection)
    assert connection.answer.outcome == CONNECTED
    assert connection.answer.local[0] == "127.0.0.1"
    assert connection.answer.local[1] > 0


def test_closed_port_refuses_the_connection(namespace: Namespace) -> None:
    with server("never accepts") as port:
        pass
    connection = TcpConnection(namespace, "127.0.0.1", port, connect_seconds=5)
    run(connection)
    assert connection.answer.outcome == REFUSED


def test_address_without_a_route_fails_at_once(namespace: Namespace) -> None:
    # The kernel rejects a TCP connection to the broadcast address at once, without a packet.
    connection = TcpConnection(namespace, "255.255.255.255", 80, connect_seconds=5)
    began = time.monotonic()
    run(connection, seconds=30)
    assert time.monotonic() - began < 20, "the loop waited for the deadline, although no request was left"
    assert connection.answer.outcome == REFUSED
    assert str(connection.answer) == "Network is unreachable"


def test_more_requests_than_concurrent_sockets(namespace: Namespace) -> None:
    with server("never accepts") as port:
        connections = [TcpConnection(namespace, "127.0.0.1", port, connect_seconds=5) for _each in range(CONCURRENT + 20)]
        run(*connections)
    assert {connection.answer.outcome for connection in connections} == {CONNECTED}


def test_deadline_ends_unfinished_requests(namespace: Namespace) -> None:
    with server("never accepts") as port:
        connections = [TcpConnection(namespace, "127.0.0.1", port, 60, answer_seconds=60) for _each in range(CONCURRENT + 1)]
        started = time.monotonic()
        run(*connections, seconds=0.3)
        assert time.monotonic() - started < 50, "the loop waited for the requests"
    assert {connection.answer.outcome for connection in connections} == {TIMED_OUT}
    assert str(connections[-1].answer) == "not finished before the deadline"


def test_listener_is_read_during_and_after_requests(namespace: Namespace) -> None:
    ours, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_DGRAM)
    mailbox = Mailbox(ours)
    loop = RequestLoop(mailbox)
    theirs.send(b"during")
    with server("never accepts") as port:
        loop.run([TcpConnection(namespace, "127.0.0.1", port, 5, answer_seconds=0.2)], time.monotonic() + 5)
    theirs.send(b"after")
    loop.listen(0.1)
    loop.close()
    ours.close()
    theirs.close()
    assert mailbox.received == [b"during", b"after"]


def test_checksum_example_of_rfc_1071() -> None:
    assert checksum(bytes.fromhex("0001f203f4f5f6f7")) == 0x220D
    assert checksum(echo_request(7, 1, 33)) == 0


@pytest.mark.parametrize(
    ("kind", "identifier", "size", "accepted"), [(0, 7, 56, True), (8, 7, 56, False), (0, 8, 56, False), (0, 7, 55, False)]
)
def test_only_a_complete_reply_to_this_request_is_accepted(kind: int, identifier: int, size: int, accepted: bool) -> None:
    message = bytes([kind]) + echo_request(identifier, 1, size)[1:]
    assert is_reply(b"\x45" + bytes(19) + message, 7, 56) is accepted
    assert not is_reply(b"", 7, 56)
    assert not is_reply(b"\x45" + bytes(19), 7, 56)


def test_ipvs_connection_table() -> None:
    # from a node of the lab, with an additional IPv6 and UDP connection
    lines = [
        "TCP 0A14020C D29C 0A140202 1F90 0A140205 1F90 TIME_WAIT       119",
        "TCP 0A14020C D2AE 0A140202 1F90 0A140204 1F90 TIME_WAIT       119",
        "UDP 0A14020C D2AE 0A140202 1F90 0A140203 1F90 UDP             119",
        "TCP fd970000000000000000000000000001 D2AE fd97:2 1F90 fd97:3 1F90 TIME_WAIT 119",
    ]
    assert parse_connections(lines) == {("10.20.2.12", 53916): "10.20.2.5", ("10.20.2.12", 53934): "10.20.2.4"}


def test_a_run_has_its_own_limit_of_open_sockets(namespace: Namespace) -> None:
    with server("never accepts") as port, closing(RequestLoop(Listener())) as loop:
        connections = [TcpConnection(namespace, "127.0.0.1", port, 60, answer_seconds=60) for _each in range(5)]
        loop.run(connections, time.monotonic() + 0.5, at_once=2)
    assert [connection.socket is not None for connection in connections] == [True, True, False, False, False]
