# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks of the program that runs keepalived."""

import importlib.util
import json
import socket
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.floating_addresses import model

SOURCE = Path(__file__).resolve().parents[4] / "roles" / "floating" / "files" / "floating.py"
ENTRY = {"own": "127.0.0.1", "service": "", "edge": False, "port": 0}
INGRESS = {"Containers": {"ingress-sbox": {}}, "Peers": [1, 2], "Services": {"web": {"Ports": ["Target: 80, Publish: 8080"]}}}


@pytest.fixture
def program():
    spec = importlib.util.spec_from_file_location("floating", SOURCE)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def mesh(program, network, open_ports):
    """A check of the routing mesh after its first round. Without a `network`, Docker does not answer."""

    def docker(url, **_filters):
        if not network:
            raise TimeoutError
        return {"/networks": [{"Id": "i", "Ingress": True}], "/services": []}.get(url, network)

    program.docker, program.LIST_SECONDS = docker, 0
    program.answering = lambda _address, ports, _forwarded: next((port for port in ports if port in open_ports), 0)
    check = program.Check(ENTRY)
    check.repeat()
    return check


def test_the_program_and_the_module_use_the_same_paths(program):
    assert [*map(str, (program.FOLDER, program.RUNTIME, program.AWAY))] == [model.FOLDER, model.RUNTIME, model.AWAY]


def test_a_listener_on_the_host_is_not_the_routing_mesh(program):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        assert (program.answering("127.0.0.1", [port]), program.answering("127.0.0.1", [port], True)) == (port, 0)


@pytest.mark.parametrize(
    ("network", "open_ports", "reason"),
    [
        (INGRESS, [8080], ""),
        ({**INGRESS, "Containers": {"my-ingress-sbox": {}}}, [8080], ""),
        (INGRESS, [], "no published port answers through the routing mesh"),
        ({**INGRESS, "Services": None}, [], ""),
        ({**INGRESS, "Services": None, "Peers": [1]}, [], "the node knows no other node of the ingress network"),
        ({**INGRESS, "Containers": None}, [8080], "the node has no ingress network"),
        ({}, [8080], "Docker does not list the published ports"),
    ],
)
def test_why_a_node_takes_no_address(program, network, open_ports, reason):
    assert mesh(program, network, open_ports).reason == reason


def test_an_address_stays_without_an_answer_of_docker_and_after_one_failure(program):
    network, open_ports = dict(INGRESS), [8080]
    check = mesh(program, network, open_ports)
    network.clear()
    reasons = []
    for answers in ([8080], [8080], [], [8080], [], [], [8080]):
        open_ports[:] = answers
        check.repeat()
        reasons.append(bool(check.reason))
    assert reasons == [False, False, False, False, False, True, False]


@pytest.mark.parametrize(("signal", "tasks", "reason"), [("15", ["old"], "its task stops"), ("15", ["old", "new"], ""), ("1", ["old"], "")])
def test_an_address_leaves_at_the_stop_signal_of_the_last_task(program, signal, tasks, reason):
    event = json.dumps({"Actor": {"ID": "old", "Attributes": {"signal": signal}}}).encode()
    events = iter([b"", event, b""])
    program.get = lambda _socket, _url: next(events)
    program.docker = lambda _url, **_filters: [{"Id": task, "State": "running"} for task in tasks]
    check = program.Check({**ENTRY, "service": "traefik"})
    for expected in ("", reason, reason):
        check.repeat()
        assert check.reason == expected
