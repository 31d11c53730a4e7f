# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Published ports that SSH, the swarm or another program uses."""

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.plan import joining_node
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.taken_ports import with_taken_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.model import RequestedServices, Services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.plan import plan_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec import read_listeners
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.listeners import Listeners
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE

HOSTS = [
    Listeners("m1", "m1", True, 7789, {"22/tcp": "sshd", "80/tcp": "nginx"}, ["22/tcp"]),
    Listeners("w1", "w1", False, 7789, {"2222/tcp": "systemd"}, ["2222/tcp"], ["53/udp", "53/tcp"], nameserver="127.0.0.53"),
    Listeners("w2", "w2", False, 7789, ssh=["2200/tcp"], unread=True),
]
NODES = tuple(joining_node({"id": host.name, "name": host.name, "role": "manager" if host.manager else "worker"}) for host in HOSTS)


def judged(port: str, mode: str = "ingress", exists: bool = False, **options: Any) -> tuple[str, str]:
    """Return the problems and the warnings for a service with this port."""
    number, protocol = port.split("/")
    publish = [{"target_port": 80, "published_port": number, "protocol": protocol, "mode": mode}]
    entries = parse_items(SERVICE, [{"name": "git", "image": "git:1", "state": "present", "publish": publish, **options}], "services")
    plan = plan_services(RequestedServices(entries), Services(nodes=NODES))
    plan = with_taken_ports(replace(plan, before=plan.after if exists else plan.before, problems=(), warnings=()), entries, lambda: HOSTS)
    return " ".join(map(str, plan.problems)), " ".join(plan.warnings)


@pytest.mark.parametrize(
    ("port", "reason"),
    [
        ("22/tcp", "22/tcp is the SSH port of m1"),
        ("20-25/tcp", "22/tcp is the SSH port of m1"),
        ("2222/tcp", "2222/tcp is the SSH port of w1"),
        ("53/udp", "53/udp is the port of the nameserver 127.0.0.53 of w1"),
        *((port, f"the swarm itself uses {port}") for port in ("2377/tcp", "7946/tcp", "7946/udp", "7789/udp")),
    ],
)
def test_a_vital_port_is_refused_unless_it_is_already_published(port: str, reason: str) -> None:
    assert reason in judged(port)[0]
    problems, warnings = judged(port, exists=True)
    assert not problems and reason in warnings


def test_a_new_port_takes_that_of_a_program_only_with_consent() -> None:
    problems, _warnings = judged("80/tcp")
    assert "80/tcp is in use by nginx on m1" in problems and "`meshwork.swarm.accept: 80/tcp`" in problems
    assert judged("80/tcp", labels={"meshwork.swarm.accept": "80/tcp"}) == judged("80/tcp", exists=True) == ("", "")
    assert judged("80/udp") == judged("5353/udp") == ("", "")


def test_the_ssh_port_of_an_unread_host_is_named_once() -> None:
    problems, warnings = judged("2200/tcp")
    assert not problems and "can be the SSH port of w2" in warnings
    assert judged("2200/tcp", exists=True) == ("", "")


@pytest.mark.parametrize(
    ("servers", "expected"), [(["127.0.0.53", "192.0.2.1"], "127.0.0.53"), (["10.0.0.11"], "10.0.0.11"), (["192.0.2.1"], "")]
)
def test_a_host_reports_a_nameserver_of_its_own(monkeypatch: pytest.MonkeyPatch, servers: list[str], expected: str) -> None:
    readers = {"programs": dict, "nftables_chains": list, "nameservers": lambda: servers, "listening": lambda: {"53/udp": ["10.0.0.11"]}}
    for name, reader in readers.items():
        monkeypatch.setattr(read_listeners, name, reader)
    assert read_listeners.read_listeners()["nameserver"] == expected


def test_host_mode_counts_only_the_nodes_of_the_service() -> None:
    assert judged("22/tcp", "host", placement={"constraints": ["node.role == worker"]}) == ("", "")
    assert "A task cannot start" in judged("22/tcp", "host", placement={"constraints": ["node.role == manager"]})[0]
    assert "A task cannot start" in judged("22/tcp", "host")[1]


def beside(host: Listeners, version: str, exists: bool = False, **options: Any) -> tuple[str, str]:
    """Return the problems and the warnings for three ports in the routing mesh, on one node with this Engine."""
    node = NODES[0]
    description = {**node.document.get("Description", {}), "Engine": {"EngineVersion": version}}
    node = replace(node, document={**node.document, "Description": description})
    publish = [{"target_port": port, "published_port": port} for port in (25, 587, 993)]
    entries = parse_items(SERVICE, [{"name": "mail", "image": "mail:1", "state": "present", "publish": publish, **options}], "services")
    plan = plan_services(RequestedServices(entries), Services(nodes=(node,)))
    plan = with_taken_ports(type(plan)(plan.after if exists else plan.before, plan.after), entries, lambda: [host])
    return " ".join(map(str, plan.problems)), " ".join(plan.warnings)


@pytest.mark.parametrize("version", ["29.8.0", "29.10.0", "30.0.1"])
@pytest.mark.parametrize(
    ("ports", "user"),
    [
        ({"loopback": ["25/tcp"]}, "a program at a loopback address"),
        ({"programs": {"25/tcp": "master"}}, "master"),
        ({"programs": {"25/tcp": ""}}, "a program"),
        ({"loopback": ["25/tcp"], "containers": {"25/tcp": "relay"}}, "container relay"),
    ],
)
def test_a_newer_engine_needs_a_free_port_at_each_address(version: str, ports: Any, user: str) -> None:
    host = Listeners("m1", "m1", **ports)
    problems, warnings = beside(host, version)
    assert f"25/tcp is in use by {user} on m1" in problems and not warnings
    assert beside(host, version, exists=True) == ("", problems)
    assert beside(host, version, replicas=0) == ("", problems)
    assert beside(replace(host, outdated=True), version) == ("", problems)
    assert "meshwork.swarm.accept" in beside(host, "29.7.2")[0] and "meshwork.swarm.accept" not in problems


def test_the_proxy_of_the_service_and_another_protocol_are_no_conflict() -> None:
    host = Listeners("m1", "m1", programs={"25/tcp": "docker-proxy"}, loopback=["587/udp"])
    assert beside(host, "29.10.0", exists=True) == ("", "")


def test_a_new_port_that_equals_its_target_is_refused_for_a_host_with_nftables() -> None:
    host = Listeners("m1", "m1", nftables=True)
    assert beside(host, "29.10.0") == ("", ""), "the user has allowed it"
    problems, warnings = beside(replace(host, refuses=True), "29.10.0")
    assert "will not reach tasks on m1" in problems and "engine_allow_equal_ports" in problems and not warnings
    assert beside(replace(host, refuses=True), "29.10.0", exists=True) == ("", "")
    assert beside(replace(host, name="w1", node_id="w1", refuses=True), "29.10.0") == ("", ""), "no task runs there"
    assert beside(replace(host, nftables=False, refuses=True), "29.10.0") == ("", "")


@pytest.mark.parametrize("port", [{"published_port": 26}, {"published_port": 25, "mode": "host"}])
def test_nftables_serves_two_different_ports_and_host_mode(port: Any) -> None:
    assert beside(Listeners("m1", "m1", nftables=True, refuses=True), "29.10.0", publish=[{"target_port": 25, **port}]) == ("", "")
