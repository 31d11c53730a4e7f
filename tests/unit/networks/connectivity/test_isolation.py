# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tests of isolation: what the hosts send, and what the report makes of their answers."""

import copy
import socket
import struct
from collections.abc import Callable
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity import dns
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.attempts import (
    Attempt,
    NextHop,
    Routing,
    hop_limit,
    parse_attempts,
    upstream_servers,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import parse
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import plan_probes
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_attempts import send_attempts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify import between_containers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.report import message
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.tasks import combine_test_results, plan_isolation_tests
from fakes.site import report, run_of, site

Json = dict[str, Any]
HOSTS = ("m1", "w2")
SUBNETS = {"ingress": 0, "front": 1, "back": 2, "vault": 3}
SERVICES = {"web": ("front", "back", "ingress"), "cdn": ("front", "ingress"), "api": ("back",), "safe": ("vault",)}
PORTS = {"web": 8080, "cdn": 8080, "api": 5432, "safe": 22}


def address(service: str, network: str, number: int) -> str:
    return f"10.20.{SUBNETS[network]}.{number}{list(SERVICES).index(service)}"


def container(name: str, addresses: Json, gateway: str = "", **values: Any) -> Json:
    return {
        "id": name,
        "name": name,
        "service": "",
        "owned": True,
        "addresses": addresses,
        "gateway_address": gateway,
        "ports": [],
        **values,
    }


def endpoints(number: int) -> Json:
    containers = [
        container(
            f"{name}{number}",
            {network: address(name, network, number) for network in networks},
            "" if name == "safe" else f"172.18.0.{index + 2}",
            service=name,
            ports=[PORTS[name]],
        )
        for index, (name, networks) in enumerate(SERVICES.items())
    ]
    networks = {name: {"driver": "overlay", "internal": name == "vault", "routed": False} for name in SUBNETS}
    return {"containers": containers, "networks": {**networks, "bridge": {"driver": "bridge", "routed": False}}, "ports": [22, 7946]}


def swarm() -> Json:
    """Each service has a task on each node."""
    nodes = [
        {
            "id": f"n{n}",
            "hostname": name,
            "address": f"10.0.0.{n}",
            "state": "ready",
            "role": "manager" if n == 1 else "worker",
            "os": "linux",
        }
        for n, name in enumerate(HOSTS, 1)
    ]
    return {
        "nodes": [{**each, "reachability": "reachable", "availability": "active", "leader": True, "labels": {}} for each in nodes],
        "networks": [
            {"id": f"{name}-0123456789", "name": name, "driver": "overlay", "vnis": [4096 + n], "ingress": not n}
            for name, n in SUBNETS.items()
        ],
        "services": [
            {
                "name": name,
                "networks": [{"name": each} for each in networks if each != "ingress"],
                "vips": [{"network": each, "address": address(name, each, 9)} for each in networks],
                "ports": [{"target_port": 8080, "published_port": 8080, "protocol": "tcp", "mode": "ingress"}] if name == "web" else [],
                "running": 2,
                "desired": 2,
            }
            for name, networks in SERVICES.items()
        ],
        "tasks": [
            {
                "id": f"task-{name}{n}",
                "service": name,
                "node_id": f"n{n}",
                "slot": n,
                "container_id": f"{name}{n}",
                "networks": [{"name": each, "address": address(name, each, n)} for each in networks],
            }
            for name, networks in SERVICES.items()
            for n in (1, 2)
        ],
    }


class Lab:
    """The variables of two nodes, and of the hosts in `others`."""

    def __init__(self, **common: Any) -> None:
        self.common = common
        self.others: dict[str, Json] = {}
        self.options: Json = {}
        self.infos = {"m1": {**report(1, "manager"), **swarm()}, "w2": report(2, "worker")}
        for number, info in enumerate(self.infos.values(), 1):
            info["_endpoints"] = endpoints(number)

    def run(self, results: Json | None = None) -> Run:
        groups = {"all": [*self.others, *HOSTS], "swarm": list(HOSTS), "swarm_managers": ["m1"]}
        hosts = {name: {"live_manager_info": info, "groups": groups, **(results or {}).get(name, {})} for name, info in self.infos.items()}
        inside = run_of(hosts, common=self.common)
        variables = {**{name: inside.site[name].raw for name in HOSTS}, **self.others}
        return Run(site(variables, groups), "m1", HOSTS, HOSTS, caller="m1", **self.options)

    def attempts(self) -> dict[str, list[Attempt]]:
        return {host: parse_attempts(text) for host, text in plan_isolation_tests(self.run())["attempts"].items()}

    def report(self, reached: Callable[[str, Attempt], bool | None] = lambda _host, each: each.expected, source: str = "192.0.2.7") -> Json:
        """By default, exactly the expected attempts arrive."""
        sent = {
            host: {each.key: {"reached": reached(host, each), "detail": "seen", "source": source} for each in attempts}
            for host, attempts in self.attempts().items()
        }
        results = {
            name: {"verify_probe": {"node": {"id": f"n{n}", "hostname": name}, "results": [], "_outcomes": sent.pop(name)}}
            for n, name in enumerate(HOSTS, 1)
        }
        results["m1"]["__verify_outside"] = {"results": [{"item": name, "_outcomes": found} for name, found in sent.items()]}
        return combine_test_results(self.run(results))["report"]


def pairs(shown: Json, test: str, subject: str) -> set[tuple[str, str]]:
    return {(each["from"], each["to"]) for each in shown["results"] if (each["test"], each["subject"]) == (test, subject)}


def with_client(**common: Any) -> Lab:
    lab = Lab(**common)
    lab.others = {"localhost": {}, "switch": {"ansible_connection": "ansible.netcommon.network_cli"}, "client": {}, "second": {}}
    return lab


def test_only_tasks_without_a_common_network_are_tested() -> None:
    shown = with_client().report()
    services = {tuple(sorted(each.partition(".")[0] for each in pair)) for pair in pairs(shown, "isolation", "by address")}
    assert services == {("api", "cdn"), ("api", "safe"), ("cdn", "safe"), ("safe", "web")}
    assert {("api.1 on m1", "cdn.1 on m1"), ("api.1 on m1", "cdn.2 on w2")} <= pairs(shown, "isolation", "by name")
    assert (shown["failed"], shown["skipped"]) == ([], [])
    assert all(each["control"] for each in shown["results"])


def test_without_a_host_outside_the_closed_ports_are_not_tested() -> None:
    last = message(Lab().report(), [], [], False)[-1]
    assert last.startswith("not tested - closed_ports from outside: ") and "verify_outside_hosts" in last


def test_nothing_is_sent_that_could_leave_the_inventory() -> None:
    attempts = [each for found in with_client().attempts().values() for each in found]
    uncontained = {each.target for each in attempts if not each.contained and not each.expected}
    assert uncontained == {"10.0.0.1", "10.0.0.2"}
    assert all(each.contained for each in attempts if each.kind == "dns")


@pytest.mark.parametrize(
    ("host", "leak", "text"),
    [
        ("m1", {"kind": "dns", "container": "api1", "target": "cdn"}, "isolation: api.1 on m1 resolves cdn"),
        ("m1", {"kind": "ping", "container": "api1", "target": "10.20.1.21"}, "reaches cdn.2 on w2 over front"),
        ("w2", {"kind": "tcp", "container": "cdn2", "target": "172.18.0.4"}, "reaches api.2 on w2 over docker_gwbridge"),
        ("m1", {"kind": "tcp", "container": "safe1", "target": "10.0.0.2"}, "internal: safe.1 on m1 has only internal networks"),
        ("w2", {"target": "10.0.0.1", "port": 5432}, "5432/tcp of api.1 on m1 is not published"),
        ("client", {"target": "10.0.0.1", "port": 2377}, "client is no peer of the swarm, but it reaches 2377/tcp on m1"),
        ("client", {"target": "10.0.0.2", "port": 8080}, "swarm_published limits 8080/tcp, but client reaches it on w2"),
    ],
)
def test_traffic_that_arrives_is_a_failure(host: str, leak: Json, text: str) -> None:
    lab = with_client(swarm_published=[{"port": 8080, "sources": ["peers"]}])
    assert lab.report()["failed"] == []
    failed = lab.report(lambda on, each: each.expected or (on == host and leak.items() <= each._asdict().items()))["failed"]
    assert failed and all(text in line for line in failed)


def test_a_port_number_that_docker_opens_between_containers_is_reported_once() -> None:
    shown = with_client().report(lambda _host, each: each.expected or (each.port == 8080 and each.target.startswith("172.18.")))
    (line,) = shown["skipped"]
    assert shown["failed"] == [] and line.startswith("isolation by address: the routing mesh publishes 8080/tcp, so Docker lets")
    assert Lab().report(lambda _host, each: each.expected or (each.port == 8080 and each.target.startswith("10.20.")))["failed"]


def test_a_finding_of_the_doctor_does_not_hide_a_leak() -> None:
    shown = Lab().report(lambda _host, each: each.expected or each.container == "safe1")
    assert any("has only internal networks" in line for line in message(shown, [], [{"id": "F28"}], False))


def test_nothing_passes_if_everything_is_down() -> None:
    results = with_client().report(lambda _host, _attempt: False)["results"]
    assert {each["test"] for each in results} == {"isolation", "internal", "closed_ports"}
    assert all(each["skipped"] and "the positive control has failed" in each["detail"] for each in results)


def test_a_control_on_another_host_counts() -> None:
    results = Lab().report(lambda host, each: each.expected and host == "m1")["results"]
    assert {each["to"].endswith("w2") == each["skipped"] for each in results if (each["node"], each["test"]) == ("m1", "isolation")} == {
        True
    }


def test_a_task_that_was_connected_manually_is_a_stranger_and_comes_first(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(between_containers, "PAIRS", 1)
    lab = Lab()
    lab.infos["m1"]["_endpoints"]["containers"][3]["addresses"]["front"] = "10.20.1.99"
    shown = lab.report()
    assert ("safe.1 on m1", "web.1 on m1") in pairs(shown, "isolation", "by name")
    assert ("safe.1 on m1", "w2") in pairs(shown, "internal", "vault")


def test_ports_of_the_host_and_published_ports_may_be_open() -> None:
    assert {each.port for each in Lab().attempts()["w2"] if each.target == "10.0.0.1" and not each.expected and not each.container} == {
        5432
    }


def test_the_inventory_can_open_the_gateway_bridge() -> None:
    lab = Lab(swarm_gwbridge={"driver_opts": {"com.docker.network.bridge.enable_icc": "true"}})
    assert not [each for each in lab.attempts()["m1"] if each.target.startswith("172.18.") and each.contained]


def test_standalone_containers_must_answer_by_name_across_hosts() -> None:
    lab = Lab()
    for number, info in enumerate(lab.infos.values(), 1):
        info["_endpoints"]["containers"].append(container(f"box{number}", {"front": f"10.20.1.20{number}"}, owned=False))
    assert pairs(lab.report(), "containers", "front") == {("box1 on m1", "box2 on w2"), ("box2 on w2", "box1 on m1")}
    (line,) = lab.report(lambda _host, each: each.expected and each.target != "box2")["failed"]
    assert line.startswith("containers: box1 on m1 does not reach container box2 on w2 by name on front (name box2: seen).")


@pytest.mark.parametrize(
    ("variables", "limited", "chosen"),
    [
        ({}, False, ["client"]),
        ({}, True, []),
        ({"verify_outside_hosts": []}, False, []),
        ({"verify_outside_hosts": ["second", "localhost"]}, True, ["second", "localhost"]),
    ],
)
def test_which_hosts_test_from_outside(variables: Json, limited: bool, chosen: list[str]) -> None:
    lab = with_client(**variables)
    lab.options = {"limited": limited}
    assert plan_isolation_tests(lab.run())["outside"] == chosen


@pytest.mark.parametrize(("name", "reason"), [("w2", "is a host of the swarm"), ("example.org", "is not in the inventory")])
def test_an_outside_host_must_be_one(name: str, reason: str) -> None:
    with pytest.raises(SwarmError, match=f"verify_outside_hosts: {name} {reason}"):
        plan_isolation_tests(Lab(verify_outside_hosts=[name]).run())


def test_what_the_inventory_allows_is_no_failure() -> None:
    lab = with_client(swarm_published=[{"port": 8080, "sources": ["192.0.2.0/24"]}], firewall_peers=["192.0.2.7"])
    shown = lab.report(lambda _host, each: each.expected or (each.port in (2377, 7946, 8080) and not each.container))
    assert shown["failed"] == [] and "closed_ports swarm: the inventory allows client (192.0.2.7)" in shown["skipped"]
    assert not pairs(with_client(firewall_block_others=False).report(), "closed_ports", "swarm")


def test_windows_nodes_get_no_traffic_and_are_listed_as_not_tested() -> None:
    lab = Lab()
    facts = lab.infos["m1"]
    facts["nodes"].append({**facts["nodes"][1], "id": "n3", "hostname": "win3", "address": "10.0.0.3", "os": "windows"})
    facts["tasks"].append({**copy.deepcopy(facts["tasks"][0]), "id": "task-web3", "node_id": "n3", "slot": 3})
    cluster = parse(facts)
    plan = plan_probes(cluster, cluster.nodes[0], {})
    assert {each.to for each in (*plan.pings, *plan.ports)} == set(HOSTS)
    assert [each.subject for each in plan.known if each.skipped and "Windows" in each.detail] == ["win3"]
    assert [(each["node"], each["os"]) for each in lab.report()["untested_nodes"]] == [("win3", "windows")]
    facts["nodes"][2]["os"] = "linux"
    assert message(lab.report(), [], [], False)[-1] == "not tested - win3: no host of this run is this node"


def link(index: int, kind: str, own: str = "", master: int = 0) -> Json:
    return {"index": index, "kind": kind, "master": master, "addresses": [own] if own else []}


HOST = Routing(
    [("0.0.0.0/0", NextHop("br0", "10.0.0.254")), ("10.0.0.0/24", NextHop("br0", "")), ("172.19.0.0/16", NextHop("br-1", ""))],
    {
        "br0": link(1, "bridge", "10.0.0.1/24"),
        "eth0": link(2, "", master=1),
        "br-1": link(3, "bridge", "172.19.0.1/16"),
        "veth1": link(4, "veth", master=3),
        "docker_gwbridge": link(5, "bridge", "172.18.0.1/16"),
    },
)


@pytest.mark.parametrize(
    ("target", "kind", "hops"),
    [
        ("10.20.2.5", "veth", 1),
        ("10.0.0.77", "veth", 1),
        ("172.19.0.2", "veth", 2),
        ("172.18.0.3", "veth", 2),
        ("10.20.2.5", "macvlan", None),
    ],
)
def test_a_packet_crosses_the_host_only_to_other_containers(target: str, kind: str, hops: int | None) -> None:
    inside = Routing([("0.0.0.0/0", NextHop("eth1", "172.18.0.1")), ("172.18.0.0/16", NextHop("eth1", ""))], {"eth1": link(1, kind)})
    assert hop_limit(target, inside, HOST) == hops


@pytest.mark.parametrize(
    ("own", "of_host", "servers"),
    [
        ("# ExtServers: [host(127.0.0.53)]\n", "", 1),
        ("# ExtServers: [a b c]\n", "", 3),
        ("", "nameserver a\n", 2),
        ("", "nameserver a\n" * 3, 3),
    ],
)
def test_upstream_servers(own: str, of_host: str, servers: int) -> None:
    assert upstream_servers(own, of_host) == servers


def test_a_signed_query_ends_with_its_signatures() -> None:
    query = dns.query(7, "api", 2)
    assert dns.HEADER.unpack(query[:12])[5] == 2
    assert query.count(b"\x06verify\x00" + struct.pack("!HH", 250, 255)) == 2


def test_open_closed_and_silent_ports_of_this_host() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, socket.socket() as unused, socket.socket(type=socket.SOCK_DGRAM) as silent:
        unused.bind(("127.0.0.1", 0))
        silent.bind(("127.0.0.1", 0))
        attempts = [
            Attempt(kind, *each.getsockname()) for kind, each in (("tcp", server), ("tcp", unused), ("udp", unused), ("udp", silent))
        ]
        outcomes = send_attempts(None, attempts, 0, 0.5)
    assert [outcomes[each.key]["reached"] for each in attempts] == [True, False, False, None]
