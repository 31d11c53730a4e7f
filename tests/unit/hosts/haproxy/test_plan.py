# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the reverse proxy: routes from labels, nodes and ports, and the problems of invalid or conflicting labels."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.edge_labels import BY_NAME, PREFIX
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.plan import plan_edge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.role import used_ports

WEB = {"target_port": 80, "published_port": 8080, "protocol": "tcp", "mode": "ingress"}
METRICS = {"target_port": 9000, "published_port": 9000, "protocol": "tcp", "mode": "ingress"}
DNS = {"target_port": 53, "published_port": 53, "protocol": "udp", "mode": "ingress"}


def node(name: str, **fields: str) -> dict[str, Any]:
    return {"id": f"id-{name}", "hostname": name, "address": f"192.0.2.{name[-1]}", "state": "ready", "availability": "active", **fields}


def service(name: str, *ports: dict[str, Any], **labels: str) -> dict[str, Any]:
    return {"name": name, "ports": list(ports), "labels": {"other": "yes", **{PREFIX + key: value for key, value in labels.items()}}}


NODES = [node("n2"), node("n1"), node("n3")]


def planned(
    *services: dict[str, Any], nodes: list[dict[str, Any]] | None = None, tasks: list[dict[str, Any]] | None = None, **more: Any
) -> Any:
    return plan_edge(
        NODES if nodes is None else nodes,
        services,
        tasks or [],
        more.get("addresses", {}),
        more.get("reserved_ports", {}),
        more.get("on_node", False),
        more.get("node_id", ""),
        more.get("used_ports"),
    )


def test_services_without_labels_have_no_route() -> None:
    assert planned(service("db", WEB)) == {"problems": [], "backends": [], "rules": [], "listeners": []}


def test_host_name_leads_to_published_port_on_every_node() -> None:
    routes = planned(service("web", WEB, DNS, host="Shop.example.org"))
    assert routes["rules"] == [{"host": "shop.example.org", "path": "", "backend": "service:web"}]
    (backend,) = routes["backends"]
    assert [(each["name"], each["address"], each["port"]) for each in backend["servers"]] == [
        ("n1", "192.0.2.1", 8080),
        ("n2", "192.0.2.2", 8080),
        ("n3", "192.0.2.3", 8080),
    ]


@pytest.mark.parametrize("change", [{"availability": "drain"}, {"state": "down"}, {"state": "disconnected"}])
def test_drained_and_lost_nodes_get_no_requests(change: dict[str, str]) -> None:
    routes = planned(service("web", WEB, host="a"), nodes=[node("n1"), node("n2", **change), node("n3", availability="pause")])
    assert [each["name"] for each in routes["backends"][0]["servers"]] == ["n1", "n3"]


def test_port_in_host_mode_uses_each_node_that_can_get_a_task() -> None:
    tasks = [{"service": "agent", "node_id": "id-n3"}, {"service": "web", "node_id": "id-n1"}]
    routes = planned(service("agent", {**METRICS, "mode": "host"}, host="a"), tasks=tasks)
    assert [each["name"] for each in routes["backends"][0]["servers"]] == ["n1", "n2", "n3"]


def test_nodes_can_have_other_addresses_for_the_proxy() -> None:
    routes = planned(service("web", WEB, host="a"), addresses={"n1": "198.51.100.1"})
    assert [each["address"] for each in routes["backends"][0]["servers"]] == ["198.51.100.1", "192.0.2.2", "192.0.2.3"]


INJECTION = "x\n  http-request redirect location http://attacker"


@pytest.mark.parametrize(
    ("nodes", "name"),
    [([node("n1", address=INJECTION)], "web"), ([node("n1", address="")], "web"), ([node("n1", id=INJECTION)], "web"), (NODES, INJECTION)],
)
def test_reported_names_cannot_inject_configuration(nodes: list[dict[str, Any]], name: str) -> None:
    routes = planned(service(name, WEB, host="a"), nodes=nodes)
    assert len(routes["problems"]) == 1 and routes["backends"] == []


def test_two_nodes_with_the_same_hostname_are_two_servers() -> None:
    routes = planned(service("web", WEB, host="a"), nodes=[node("n1"), node("n1", id="other", address="192.0.2.9")])
    assert [each["name"] for each in routes["backends"][0]["servers"]] == ["n1", "n1-other"]


def test_specific_rules_have_priority() -> None:
    routes = planned(
        service("rest", WEB, path="/"),
        service("any-api", WEB, path="/api,/api/v2"),
        service("wild", WEB, host="*.example.org"),
        service("wilder", WEB, host="*.shop.example.org"),
        service("shop", WEB, host="shop.example.org, www.example.org"),
        service("cart", WEB, host="shop.example.org", path="/cart/"),
    )
    assert [(each["host"], each["path"], each["backend"]) for each in routes["rules"]] == [
        ("shop.example.org", "/cart", "service:cart"),
        ("shop.example.org", "", "service:shop"),
        ("www.example.org", "", "service:shop"),
        ("*.shop.example.org", "", "service:wilder"),
        ("*.example.org", "", "service:wild"),
        ("", "/api/v2", "service:any-api"),
        ("", "/api", "service:any-api"),
        ("", "", "service:rest"),
    ]


def test_service_can_have_several_named_routes() -> None:
    labels = {"public.host": "a", "public.port": "80", "public.check": "/ok?x=1", "numbers.mode": "tcp", "numbers.listen": "7000"}
    routes = planned(service("web", WEB, METRICS, **labels, **{"numbers.port": "9000", "numbers.proxy_protocol": "v2"}))
    assert routes["rules"] == [{"host": "a", "path": "", "backend": "service:web:public"}]
    assert routes["listeners"] == [{"port": 7000, "backend": "service:web:numbers"}]
    assert [(each["mode"], each["check"], each["proxy_protocol"]) for each in routes["backends"]] == [
        ("tcp", "", "v2"),
        ("http", "/ok?x=1", ""),
    ]


@pytest.mark.parametrize(
    ("services", "message"),
    [
        (
            [service("web", WEB, METRICS, host="a")],
            "service web: the service publishes several TCP ports (80, 9000). Select one with the label io.meshwork.edge.port.",
        ),
        ([service("web", DNS, host="a")], "service web: the service does not publish a TCP port. Add it to `publish`."),
        ([service("web", WEB, host="a", port="81")], "service web: the service does not publish container port 81. Add it to `publish`."),
        (
            [service("web", {**WEB, "mode": "host", "published_port": 0}, host="a")],
            "service web: each task publishes port 80 on a random port. Set `published_port` in `publish`.",
        ),
        (
            [service("web", WEB, mode="tcp")],
            "service web: mode tcp needs a port on which HAProxy listens. Set the label io.meshwork.edge.listen.",
        ),
        (
            [service("web", WEB, mode="tcp", listen="7000", host="a")],
            "service web: the label io.meshwork.edge.host has no effect in mode tcp. Remove it, or set mode http.",
        ),
        (
            [service("web", WEB, listen="7000")],
            "service web: the label io.meshwork.edge.listen has no effect in mode http. Remove it, or set mode tcp.",
        ),
        (
            [service("web", WEB, hosts="a")],
            "service web, label io.meshwork.edge.hosts: this label does not exist. The labels are host, path, port, mode, listen, check, "
            "proxy_protocol, each with or without a route name before it.",
        ),
        ([service("web", WEB, **{"a b.host": "a"})], "service web, label io.meshwork.edge.a b.host: this label does not exist."),
        (
            [service("web", WEB, port="70000")],
            "service web, label io.meshwork.edge.port: '70000' is not valid. Use a container port from 1 to 65535.",
        ),
        (
            [service("a", WEB, host="x"), service("b", WEB, host="y, X")],
            "service b: x/ already leads to service a. Change the labels of one of them.",
        ),
        ([service("a", WEB, path="/"), service("b", WEB, path="/c,/")], "service b: any host name, path / already leads to service a."),
        ([service(name, WEB, mode="tcp", listen="7000") for name in "ab"], "service b: port 7000 already leads to service a."),
        (
            [service("web", WEB, mode="tcp", listen="443")],
            "service web: port 443 is already in use by edge_https_port. Set another io.meshwork.edge.listen.",
        ),
    ],
)
def test_problem_with_labels_is_reported_and_nothing_is_planned(services: list[dict[str, Any]], message: str) -> None:
    routes = planned(*services, reserved_ports={443: "edge_https_port"})
    (problem,) = routes["problems"]
    assert problem.startswith(message)
    assert (routes["backends"], routes["rules"], routes["listeners"]) == ([], [], [])


@pytest.mark.parametrize("name", sorted(BY_NAME))
@pytest.mark.parametrize("text", ["", "a\nb", "/a }", "/a b\nuse_backend x", '/"', "{", "http tcp", "/a#", "70000"])
def test_labels_cannot_inject_configuration(name: str, text: str) -> None:
    routes = planned(service("web", WEB, **{name: text}))
    kept = "".join(each["host"] + each["path"] for each in routes["rules"])
    assert routes["problems"] or (name in ("host", "path") and not set(kept) & set(' \n"{}#'))


def test_all_problems_are_reported_at_once() -> None:
    assert len(planned(service("a", WEB, host="-"), service("b", DNS, host="b"), service("c", WEB, mode="udp"))["problems"]) == 3


@pytest.mark.parametrize(("on_node", "port", "in_use"), [(True, 8080, True), (True, 53, False), (False, 8080, False)])
def test_published_tcp_ports_are_in_use_on_a_node(on_node: bool, port: int, in_use: bool) -> None:
    line = service("line", METRICS, mode="tcp", listen=str(port))
    routes = planned(line, service("web", WEB, DNS), reserved_ports={443: "edge_https_port"}, on_node=on_node)
    message = f"service line: port {port} is already in use by service web on this node"
    assert [problem.startswith(message) for problem in routes["problems"]] == [True] * in_use


@pytest.mark.parametrize(("node_id", "in_use"), [("", True), ("id-n1", True), ("id-n2", False)])
def test_port_in_host_mode_is_in_use_on_the_node_of_its_task(node_id: str, in_use: bool) -> None:
    """If the node of the proxy is unknown, the port counts as used."""
    agent, tasks = service("agent", {**METRICS, "mode": "host"}), [{"service": "agent", "node_id": "id-n1"}]
    line = service("line", WEB, mode="tcp", listen="9000")
    routes = planned(line, agent, tasks=tasks, on_node=True, node_id=node_id)
    message = "service line: port 9000 is already in use by service agent on this node"
    assert [problem.startswith(message) for problem in routes["problems"]] == [True] * in_use
    reserved = planned(agent, tasks=tasks, reserved_ports={9000: "edge_statistics"}, on_node=True, node_id=node_id)
    message = "edge_statistics: port 9000 is already published by service agent on this node."
    assert [problem.startswith(message) for problem in reserved["problems"]] == [True] * (in_use and bool(node_id))


def test_invalid_hostname_is_replaced_by_the_node_id() -> None:
    routes = planned(service("web", WEB, host="a"), nodes=[node("n1", hostname="n1 192.0.2.66:80\n  server x"), node("n2")])
    assert [(each["name"], each["address"]) for each in routes["backends"][0]["servers"]] == [("id-n1", "192.0.2.1"), ("n2", "192.0.2.2")]


def test_service_on_the_mesh_cannot_publish_a_port_of_the_proxy() -> None:
    reserved = {80: "edge_http_port"}
    web = service("web", {**WEB, "published_port": 80}, host="a")
    message = "edge_http_port: port 80 is already published by service web on this node. Use another port for one of them"
    assert [each.startswith(message) for each in planned(web, reserved_ports=reserved, on_node=True)["problems"]] == [True]
    assert planned(web, reserved_ports=reserved)["problems"] == []
    in_host_mode = service("web", {**WEB, "published_port": 80, "mode": "host"}, host="a")
    assert planned(in_host_mode, reserved_ports=reserved, on_node=True)["problems"] == []


def test_health_check_uses_a_host_name_without_wildcard() -> None:
    routes = planned(service("web", WEB, host="*.example.org, Shop.example.org", check="/"), service("any", WEB, check="/", path="/any"))
    assert [each["check_host"] for each in routes["backends"]] == ["shop.example.org", ""]


SOCKETS = """\
LISTEN 0      128      0.0.0.0:22    0.0.0.0:* users:(("sshd",pid=758,fd=3)) cgroup:/system.slice/ssh.service
LISTEN 0      4096   127.0.0.1:34467 0.0.0.0:* users:(("containerd",pid=751,fd=10)) cgroup:/system.slice/containerd.service
LISTEN 0      4096           *:2377        *:* users:(("dockerd",pid=763,fd=24)) cgroup:/system.slice/docker.service
LISTEN 0      4096  127.0.0.53%lo:53 0.0.0.0:* users:(("systemd-resolve",pid=700,fd=14)) cgroup:/system.slice/systemd-resolved.service
LISTEN 0      4096     0.0.0.0:80    0.0.0.0:* users:(("haproxy",pid=900,fd=5)) cgroup:/system.slice/meshwork-swarm-edge.service
LISTEN 0      4096     0.0.0.0:81    0.0.0.0:* users:(("haproxy",pid=901,fd=5)) cgroup:/system.slice/haproxy.service
LISTEN 0      4096     0.0.0.0:82    0.0.0.0:* users:(("haproxy",pid=902,fd=5)) cgroup:unreachable:1
LISTEN 0      128         [::]:22       [::]:* users:(("sshd",pid=758,fd=4)) cgroup:/system.slice/ssh.service
LISTEN 0      64          [::]:2049     [::]:* cgroup:/
"""
"""The output of ss (iproute2 6.1) on a node of the lab, with similar lines added."""
FOREIGN = {22: "sshd", 2377: "dockerd", 81: "haproxy"}


@pytest.mark.parametrize(
    ("addresses", "other_addresses", "used"),
    [
        (["0.0.0.0"], {}, {**FOREIGN, 34467: "containerd", 53: "systemd-resolve"}),
        (["192.0.2.1"], {}, FOREIGN),
        (["192.0.2.1"], {34467: "127.0.0.1", 22: "::1"}, {**FOREIGN, 34467: "containerd"}),
        (["::"], {53: "*"}, {22: "sshd", 2377: "dockerd", 53: "systemd-resolve", 2049: "another program"}),
    ],
)
def test_ports_of_other_programs_are_found(addresses: list[str], other_addresses: dict[int, str], used: dict[int, str]) -> None:
    assert used_ports(SOCKETS, "meshwork-swarm-edge.service", "haproxy", addresses, other_addresses) == used


def test_port_of_another_program_is_a_problem() -> None:
    line = service("web", WEB, mode="tcp", listen="22")
    used = {22: "sshd", 443: "nginx", 8080: "docker-proxy"}
    assert planned(line, used_ports=used, reserved_ports={443: "edge_https_port"})["problems"] == [
        "edge_https_port: port 443 is already in use by nginx on this host. Stop nginx, or set another port.",
        "service web: port 22 is already in use by sshd on this host. Set another io.meshwork.edge.listen.",
    ]
    # on a node, docker-proxy listens for the service itself
    (problem,) = planned(service("web", WEB, mode="tcp", listen="8080"), used_ports={8080: "docker-proxy"}, on_node=True)["problems"]
    assert "port 8080 is already in use by service web on this node" in problem
