# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report on the results of all hosts."""

from typing import Any
from unittest.mock import MagicMock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import (
    ENCRYPTION,
    HOST_MODE,
    INGRESS,
    PING,
    ROUTING_MESH,
    VIP,
    Result,
    skip,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send import ProbeRunner
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_probes import Timeouts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import limited_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.report import aligned, message, report

FACTS: dict[str, Any] = {
    "nodes": [
        {"id": "a", "hostname": "node1", "role": "manager", "leader": True, "address": "10.97.0.11", "state": "ready"},
        {"id": "b", "hostname": "node2", "role": "worker", "leader": False, "address": "10.97.0.12", "state": "ready"},
    ],
    "networks": [
        {
            "name": "backend",
            "driver": "overlay",
            "scope": "swarm",
            "subnets": [{"subnet": "10.20.1.0/24"}],
            "encrypted": True,
            "mtu": 1424,
            "vnis": [4097],
        },
        {"name": "bridge", "driver": "bridge", "scope": "local"},
    ],
    "services": [
        {
            "name": "web",
            "mode": "replicated",
            "running": 1,
            "desired": 2,
            "env": {"PASSWORD": "hunter2"},
            "networks": [{"name": "backend"}],
            "ports": [{"target_port": 80, "published_port": 8080, "protocol": "tcp", "mode": "ingress"}],
        }
    ],
    "tasks": [{"node_id": "b"}],
}


def encryption(origin: str, esp: int, vxlan: int) -> dict[str, Any]:
    return Result(ENCRYPTION, "backend", origin, "", True, "", packets={"esp_sent": esp, "esp_received": 99, "vxlan_sent": vxlan}).shown()


PROBED: list[dict[str, Any]] = [
    {
        "node": {"hostname": "node1"},
        "results": [
            Result(VIP, "web on backend", "web.1 on node1", "10.20.1.2:80", True, "").shown(),
            Result(ROUTING_MESH, "web:8080/tcp", "node1", "node1", True, "open").shown(),
            Result(ROUTING_MESH, "web:8080/tcp", "node1", "node2", False, "web:8080/tcp from node1 to node2: timed out").shown(),
            Result(HOST_MODE, "web:90/tcp", "node1", "node1", True, "open").shown(),
            Result(HOST_MODE, "web:90/tcp", "node1", "node2", True, "closed").shown(),
            skip(ROUTING_MESH, "dns:53/udp", "node1", "only TCP ports are tested").shown(),
            encryption("node1", 10, 0),
        ],
    },
    {
        "node": {"hostname": "node2"},
        "results": [Result(PING, "backend", "web.1 on node2", "node1", True, "").shown(), encryption("node2", 12, 0)],
    },
]


def test_table_has_one_row_for_each_test_and_subject() -> None:
    rows = report(PROBED, [], FACTS)["tests"]
    assert [tuple(row.values()) for row in rows] == [
        ("vip", "web on backend", "1 of 1", "from tasks on node1"),
        ("routing_mesh", "web:8080/tcp", "1 of 2", "from node1 to node1"),
        ("host_mode", "web:90/tcp", "2 of 2", "open on node1, closed on node2"),
        ("ping", "backend", "1 of 1", "between node1, node2"),
        ("encryption", "backend", "2 of 2", "encrypted: 22 ESP packets, 0 unencrypted"),
    ]


def test_failures_include_hosts_that_were_not_tested() -> None:
    found = report(PROBED, ["host3", "host4"], FACTS)
    assert found["failed"] == [
        "host3: not tested. The host is unreachable, or an earlier task failed on it.",
        "host4: not tested. The host is unreachable, or an earlier task failed on it.",
        "routing_mesh: web:8080/tcp from node1 to node2: timed out",
    ]
    assert found["skipped"] == ["routing_mesh dns:53/udp: only TCP ports are tested"]


def test_tables_show_the_cluster_without_environment_variables() -> None:
    found = report(PROBED, [], FACTS)
    assert [tuple(row.values()) for row in found["nodes"]] == [
        ("node1", "leader", "10.97.0.11", "ready", 0),
        ("node2", "worker", "10.97.0.12", "ready", 1),
    ]
    assert [tuple(row.values()) for row in found["networks"]] == [("backend", "overlay", "10.20.1.0/24", True, 1424, "4097")]
    assert [tuple(row.values()) for row in found["services"]] == [("web", "1 of 2", "replicated", "backend", "8080->80/tcp ingress")]
    assert "hunter2" not in str(found)


def test_columns_are_aligned() -> None:
    assert aligned([{"a": "x", "b": 1}, {"a": "long", "b": 22}]) == ["A     B", "x     1", "long  22"]
    assert aligned([]) == []


def test_broken_ingress_sandbox_replaces_the_messages_about_single_ports() -> None:
    """The other nodes can only suspect the firewall, but the node itself knows the cause."""
    cause = "node2: published ports do not answer on this node. The ingress sandbox is missing."
    suspicion = "Open 8080/tcp in the firewall of node2."
    ports = [
        Result(ROUTING_MESH, f"web:{port}/tcp", "node1", to, False, suspicion).shown() for port in (8080, 8081) for to in ("node1", "node2")
    ]
    own = Result(ROUTING_MESH, INGRESS, "node2", "node2", False, cause).shown()
    found = report([{"node": {"hostname": "node1"}, "results": ports}, {"node": {"hostname": "node2"}, "results": [own]}], [], FACTS)
    assert found["failed"] == [f"routing_mesh: {suspicion}", f"routing_mesh: {cause}"]
    assert [result["detail"] for result in found["results"] if result["to"] == "node2"] == [cause] * 3


def test_a_finding_of_the_doctor_replaces_the_lines_of_the_failed_tests() -> None:
    shown = {"failed": ["one", "two"], "incomplete": ["table"]}
    assert message(shown, [], [{"id": "F01"}], details=False) == ["table"]
    assert message(shown, [], [{"id": "F01"}], details=True) == message(shown, [], [], details=False) == ["one", "two"]
    assert message({**shown, "incomplete": []}, [], [{"id": "F01"}], details=False) == ["one", "two"]


def test_a_run_that_passes_lists_what_it_did_not_test() -> None:
    lines = message({"failed": [], "summary": ["table"], "skipped": ["vip api: no port"]}, ["node3"], [], details=False)
    assert lines == ["table", "not tested - vip api: no port", "not tested - node3: this node is excluded from the run"]


def test_only_tcp_ports_that_are_closed_for_the_peers_are_limited() -> None:
    office = {"sources": ["10.1.0.0/16"]}
    assert limited_ports([{"port": 1, **office}, {"port": 2, "sources": ["peers"]}, {"port": 3, "protocol": "udp", **office}]) == [1]
    assert limited_ports(None) == []


def test_a_port_that_other_nodes_reach_needs_no_restart() -> None:
    def failed(origin: str) -> list[str]:
        answered = Result(ROUTING_MESH, "web:8080/tcp", origin, "node2", True, "open").shown()
        return report([*PROBED, {"node": {"hostname": origin}, "results": [answered]}], [], FACTS)["failed"]

    (line,) = failed("node3")
    assert "from node1 to node2: the port does not answer, although it answers node3" in line and "restart" not in line.lower()
    # the node itself passes other rules
    assert failed("node2") == report(PROBED, [], FACTS)["failed"]


@pytest.mark.parametrize(("retry_seconds", "rounds"), [(10, 2), (0, 1)])
def test_a_slow_first_round_is_repeated_once(monkeypatch: pytest.MonkeyPatch, retry_seconds: int, rounds: int) -> None:
    loop = MagicMock()
    runner = ProbeRunner(MagicMock(), MagicMock(probes=["port"]), 4789, retry_seconds, 120, Timeouts(), lambda: 15.0 * loop.run.call_count)
    monkeypatch.setattr(runner, "_has_namespace", bool)
    monkeypatch.setattr(runner, "_read_vteps", dict)
    monkeypatch.setattr(runner, "_start", lambda _probe: MagicMock(result=lambda _kernel: MagicMock(ok=False)))
    runner._run_probes(loop)
    assert loop.run.call_count == rounds
