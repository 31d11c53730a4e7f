# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the recovery from the lost majority: the same swarm, with three managers again."""

from collections.abc import Callable, Mapping

from testinfra.host import Host

Listed = Callable[[str], dict[str, tuple[str, str, str]]]
Settled = Callable[[str, str, Callable[[list[str]], bool]], list[str]]


def test_swarm_has_three_managers(listed: Listed) -> None:
    seen = listed("node1")
    assert set(seen) == {"node1", "node2", "node3", "node4"}
    assert {name for name, row in seen.items() if row[2] in ("Leader", "Reachable")} == {"node1", "node2", "node3"}
    assert {row[0] for row in seen.values()} == {"Ready"}


def test_services_and_networks_are_unchanged(hosts: Mapping[str, Host], settled: Settled) -> None:
    expected = ["agent 1/1", "api 2/2", "web 2/2"]
    assert settled("node1", "docker service ls --format '{{.Name}} {{.Replicas}}'", expected.__eq__) == expected
    networks = hosts["node1"].check_output("docker network ls --filter driver=overlay --format '{{.Name}}'").split()
    assert sorted(networks) == ["back", "front", "ingress"]


def test_routing_mesh_answers_on_every_node(hosts: Mapping[str, Host]) -> None:
    for name in ("node1", "node2", "node3", "node4"):
        assert hosts[name].run("curl --silent --fail --max-time 10 http://127.0.0.1:8080").rc == 0, name
