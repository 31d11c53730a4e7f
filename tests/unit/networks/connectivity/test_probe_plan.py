# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which probes each node sends, from the state of the cluster."""

import copy
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import ENCRYPTION, only_used, parse
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import (
    LIMIT,
    ProbePlan,
    mesh_address,
    plan_probes,
    share,
)
from hypothesis import given
from hypothesis import strategies as st

Json = dict[str, Any]


def node(name: str, **changes: Any) -> Json:
    return {"id": f"id-{name}", "hostname": name, "address": f"10.97.0.1{name[-1]}", "state": "ready", "role": "manager", **changes}


def network(name: str, vni: int, **changes: Any) -> Json:
    return {
        "id": f"{name}-0123456789abcdef",
        "name": name,
        "driver": "overlay",
        "vnis": [vni],
        "encrypted": False,
        "ingress": False,
        **changes,
    }


def port(published: int, mode: str = "ingress", protocol: str = "tcp") -> Json:
    return {"target_port": 8080, "published_port": published, "protocol": protocol, "mode": mode}


def service(name: str, vips: dict[str, str], ports: tuple[Json, ...] = (), **changes: Any) -> Json:
    return {
        "name": name,
        "mode": "replicated",
        "endpoint_mode": "vip" if vips else "dnsrr",
        "networks": [{"name": each} for each in vips if each != "ingress"],
        "vips": [{"network": each, "address": address} for each, address in vips.items()],
        "ports": list(ports),
        "running": 2,
        "desired": 2,
        **changes,
    }


def task(owner: str, slot: int, on: str, addresses: dict[str, str]) -> Json:
    return {
        "id": f"task-{owner}-{slot}",
        "service": owner,
        "node_id": f"id-{on}",
        "slot": slot,
        "state": "running",
        "container_id": f"container-{owner}-{slot}",
        "networks": [{"name": name, "address": address} for name, address in addresses.items()],
    }


CLUSTER: Json = {
    "membership": {"node_id": "id-node1"},
    "swarm": {"data_path_port": 4789},
    "nodes": [node("node1"), node("node2"), node("node3", role="worker")],
    "networks": [
        network("frontend", 4098),
        network("backend", 4097, encrypted=True),
        network("ingress", 4096, ingress=True),
        network("bridge", 0, driver="bridge", vnis=[]),
    ],
    "services": [
        service(
            "web",
            {"frontend": "10.20.2.2/24", "backend": "10.20.1.2/24", "ingress": "10.0.0.5/24"},
            (port(8080),),
            networks=[{"name": "frontend", "aliases": ["www"]}, {"name": "backend"}],
        ),
        service("api", {"backend": "10.20.1.9"}),
        service("rr", {}, networks=[{"name": "frontend", "aliases": ["www"]}]),
        service("metrics", {"frontend": "10.20.2.11"}, (port(9100, "host"), port(53, protocol="udp"))),
    ],
    "tasks": [
        task("web", 1, "node1", {"frontend": "10.20.2.3", "backend": "10.20.1.3", "ingress": "10.0.0.6/24"}),
        task("web", 2, "node2", {"frontend": "10.20.2.4", "backend": "10.20.1.4", "ingress": "10.0.0.7/24"}),
        task("api", 1, "node1", {"backend": "10.20.1.10"}),
        task("api", 2, "node3", {"backend": "10.20.1.11"}),
        task("rr", 1, "node1", {"frontend": "10.20.2.8"}),
        task("rr", 2, "node1", {"frontend": "10.20.2.9"}),
        task("metrics", 1, "node2", {"frontend": "10.20.2.12"}),
        task("metrics", 2, "node2", {"frontend": "10.20.2.13"}),
    ],
}


def planned(on: str, facts: Json | None = None, tcp_ports: dict[str, list[int]] | None = None) -> ProbePlan:
    parsed = parse(CLUSTER if facts is None else facts)
    here = parsed.node(f"id-{on}")
    assert here is not None
    return plan_probes(parsed, here, tcp_ports or {})


def changed(part: str, name: str, **changes: Any) -> Json:
    """The cluster, with changed values of the items with this hostname, name or service."""
    facts = copy.deepcopy(CLUSTER)
    for item in facts[part]:
        if name in (item.get("hostname"), item.get("name"), item.get("service")):
            item.update(changes)
    return facts


def answers(plan: ProbePlan) -> dict[str, dict[str, list[list[str]]]]:
    """The expected addresses, by source and name."""
    found: dict[str, dict[str, list[list[str]]]] = {}
    for probe in plan.dns:
        found.setdefault(probe.source.label, {})[probe.name] = [sorted(each) for each in probe.expected]
    return found


def test_hosts_get_only_the_facts_that_the_probe_uses() -> None:
    facts = copy.deepcopy(CLUSTER)
    for part in ("nodes", "services", "tasks"):
        for item in facts[part]:
            item.update(labels={"note": "planted"}, args=["--password=planted"])
    sent = only_used({**facts, "host": {"clock": 1}, "swarm": {"data_path_port": 4790, "labels": {"note": "planted"}}})
    assert "planted" not in str(sent) and "host" not in sent
    assert parse(sent) == parse({**CLUSTER, "swarm": {"data_path_port": 4790}})


def test_dns_queries_come_from_the_tasks_on_the_fewest_networks() -> None:
    assert answers(planned("node1")) == {
        "rr.1 on node1": {
            "web": [["10.20.2.2"]],
            "tasks.web": [["10.20.2.3", "10.20.2.4"]],
            "www": [["10.20.2.2", "10.20.2.8", "10.20.2.9"]],
            "rr": [["10.20.2.8", "10.20.2.9"]],
            "tasks.rr": [["10.20.2.8", "10.20.2.9"]],
            "metrics": [["10.20.2.11"]],
            "tasks.metrics": [["10.20.2.12", "10.20.2.13"]],
        },
        "api.1 on node1": {
            "web": [["10.20.1.2"]],
            "tasks.web": [["10.20.1.3", "10.20.1.4"]],
            "api": [["10.20.1.9"]],
            "tasks.api": [["10.20.1.10", "10.20.1.11"]],
        },
    }


def test_task_on_several_networks_can_get_the_addresses_of_each_network() -> None:
    probes = answers(planned("node2"))["web.2 on node2"]
    assert probes["web"] == [["10.20.2.2"], ["10.20.1.2"]]
    assert probes["api"] == [["10.20.1.9"]]


def test_service_without_tasks_is_not_probed() -> None:
    facts = copy.deepcopy(CLUSTER)
    facts["tasks"] = [each for each in facts["tasks"] if each["service"] != "web"]
    plan = planned("node1", facts)
    assert not {probe.name for probe in plan.dns} & {"web", "tasks.web"}
    assert "web" not in {probe.service for probe in plan.vips}
    assert 8080 not in {probe.port for probe in plan.ports}


def test_vips_are_probed_on_each_network_at_the_target_port() -> None:
    probes = [(each.source.label, each.service, each.address, each.port, each.connections) for each in planned("node1").vips]
    assert probes == [
        ("rr.1 on node1", "web", "10.20.2.2", 8080, 4),
        ("api.1 on node1", "web", "10.20.1.2", 8080, 4),
        ("rr.1 on node1", "metrics", "10.20.2.11", 8080, 4),
    ]
    assert planned("node1").vips[0].backends == (("10.20.2.3", "web.1 on node1"), ("10.20.2.4", "web.2 on node2"))


def test_unpublished_ports_are_probed_if_they_are_in_tcp_ports() -> None:
    probes = [each for each in planned("node3", tcp_ports={"api": [9000]}).vips if each.service == "api"]
    assert [(each.address, each.port) for each in probes] == [("10.20.1.9", 9000)]
    assert "api" in skipped(planned("node1"))
    assert "api" not in skipped(planned("node1", tcp_ports={"api": [9000]}))


def skipped(plan: ProbePlan) -> dict[str, str]:
    return {result.subject: result.detail for result in plan.known if result.skipped}


def ports(plan: ProbePlan) -> set[tuple[str, str, int, bool]]:
    return {(each.test, each.to, each.port, each.open) for each in plan.ports}


def test_ports_are_probed_on_all_nodes_and_host_mode_is_closed_without_a_task() -> None:
    expected = {
        ("routing_mesh", "node1", 8080, True),
        ("routing_mesh", "node2", 8080, True),
        ("routing_mesh", "node3", 8080, True),
        ("host_mode", "node1", 9100, False),
        ("host_mode", "node2", 9100, True),
        ("host_mode", "node3", 9100, False),
    }
    assert all(ports(planned(name)) == expected for name in ("node1", "node2", "node3"))


@pytest.mark.parametrize("mode", ["host", "ingress"])
def test_port_is_expected_open_if_any_service_publishes_it_on_the_node(mode: str) -> None:
    facts = copy.deepcopy(CLUSTER)
    facts["services"].insert(0, service("agent", {}, (port(9100, mode),)))
    facts["tasks"].append(task("agent", 1, "node3", {}))
    opened = {(to, opens) for _test, to, number, opens in ports(planned("node1", facts)) if number == 9100}
    assert opened == {("node1", mode == "ingress"), ("node2", True), ("node3", True)}


@pytest.mark.parametrize("changes", [{"state": "down"}, {"address": "0.0.0.0"}, {"address": ""}, {"address": "127.0.0.1"}])
def test_unreachable_nodes_are_not_probed(changes: Json) -> None:
    plan = planned("node1", changed("nodes", "node3", **changes))
    assert {each.to for each in plan.ports} == {"node1", "node2"}
    assert plan.other_nodes == ("10.97.0.12",)


def test_pings_go_to_every_other_node_on_every_network() -> None:
    probes = {(each.source.label, each.network, each.to, each.address) for each in planned("node1").pings}
    assert probes == {
        ("rr.1 on node1", "frontend", "node2", "10.20.2.12"),
        ("api.1 on node1", "backend", "node2", "10.20.1.4"),
        ("api.1 on node1", "backend", "node3", "10.20.1.11"),
        ("ingress sandbox on node1", "ingress", "node2", "10.0.0.7"),
    }


def test_encryption_is_checked_where_pings_are_sent() -> None:
    watched = {each.network: (each.encrypted, set(each.vnis), dict(each.peers)) for each in planned("node3").encryption}
    assert watched == {
        "backend": (True, {4097}, {"node1": "10.20.1.10", "node2": "10.20.1.4"}),
        "ingress": (False, {4096}, {"node1": "10.0.0.6", "node2": "10.0.0.7"}),
    }


def failed(facts: Json, on: str = "node1") -> list[str]:
    return [result.detail for result in planned(on, facts).known if not result.ok]


def test_healthy_cluster_has_no_failures() -> None:
    assert failed(CLUSTER) == []


@pytest.mark.parametrize(
    ("part", "name", "changes", "message"),
    [
        ("nodes", "node3", {"state": "down"}, "node3: the node is down. Check `systemctl status docker` on node3"),
        ("services", "api", {"running": 1}, "api: 1 of 2 tasks running. To see the error, run `docker service ps --no-trunc api`"),
        ("networks", "backend", {"vnis": []}, "backend: Docker has not allocated the network"),
    ],
)
def test_only_one_node_reports_failures_of_the_cluster(part: str, name: str, changes: Json, message: str) -> None:
    facts = changed(part, name, **changes)
    assert [line.startswith(message) for line in failed(facts)] == [True]
    assert failed(facts, "node2") == []


def test_finished_jobs_are_no_failure() -> None:
    assert failed(changed("services", "api", mode="replicated-job", running=0)) == []


def test_skipped_ports_have_a_reason() -> None:
    facts = copy.deepcopy(CLUSTER)
    facts["services"][3]["ports"].append(port(0, "host"))
    reasons = skipped(planned("node1", facts))
    assert reasons["metrics:53/udp"] == "only TCP ports are tested, and this is a UDP port"
    assert reasons["metrics:0/tcp"] == "each node chooses its own port"
    assert not planned("node2", facts).known


@pytest.mark.parametrize("part", ["membership", "nodes", "networks", "services", "tasks"])
def test_missing_facts_are_named(part: str) -> None:
    with pytest.raises(SwarmError, match=f"facts: {part} missing. Use the return value of cluster_info"):
        parse({name: value for name, value in CLUSTER.items() if name != part})


@given(st.integers(0, 1000), st.integers(1, 300), st.integers(0, 50))
def test_share_respects_the_limit_and_has_no_duplicates(count: int, limit: int, turn: int) -> None:
    shared = share(list(range(count)), limit, turn)
    assert len(shared) == min(count, limit)
    assert len(set(shared)) == len(shared)


@given(st.integers(1, 1000), st.integers(1, 300))
def test_enough_nodes_cover_all_probes(count: int, limit: int) -> None:
    turns = -(-count // limit)
    assert {item for turn in range(turns) for item in share(list(range(count)), limit, turn)} == set(range(count))


def test_large_cluster_respects_the_limits_and_each_node_probes_itself() -> None:
    facts = copy.deepcopy(CLUSTER)
    facts["nodes"] = [node("node1")] + [{**node("node2"), "id": f"n{each}", "address": f"10.98.0.{each}"} for each in range(250)]
    plan = planned("node1", facts)
    assert len(plan.ports) == LIMIT
    assert sum(probe.address == "10.97.0.11" for probe in plan.ports) == 2


def untested(networks: list[Json], tasks: list[Json]) -> list[str]:
    """The nodes for which the encryption test is skipped."""
    facts = parse({**CLUSTER, "networks": networks, "tasks": tasks})
    plan = plan_probes(facts, facts.nodes[0], {})
    return [result.subject for result in plan.known if result.skipped and result.test == ENCRYPTION]


def test_encryption_is_skipped_for_nodes_without_a_task_on_an_encrypted_network() -> None:
    secret = [network("backend", 4097, encrypted=True)]
    one, two, three = (task("api", at, f"node{at}", {"backend": f"10.0.0.{at}"}) for at in (1, 2, 3))
    assert untested(secret, [one, two]) == ["node3"]
    assert untested(secret, [one]) == ["node1", "node2", "node3"], "the node has no peer"
    assert untested(secret, [one, two, three]) == []
    assert untested([network("frontend", 4098)], []) == [], "no network is encrypted"
    mesh = [network("ingress", 4096, ingress=True, encrypted=True)]
    assert untested(mesh, [task("web", 1, "node1", {"ingress": "10.0.0.9"})]) == [], "each node sends pings from its ingress sandbox"


def test_nodes_with_ipv6_addresses_test_their_own_routing_mesh_over_ipv4() -> None:
    facts = {**CLUSTER, "nodes": [node(f"node{number}", address=f"fd97::{number}") for number in (1, 2, 3)]}
    plan = planned("node1", facts)
    assert [(each.to, each.address) for each in plan.ports if each.test == "routing_mesh"] == [("node1", "127.0.0.1")]
    assert {each.address for each in plan.ports if each.test == "host_mode"} == {"fd97::1", "fd97::2", "fd97::3"}
    assert "does not serve IPv6 clients" in skipped(plan)["over IPv6"]
    assert "over IPv6" not in skipped(planned("node1"))


def test_an_ipv6_node_does_not_ask_the_proxy_at_its_loopback_address() -> None:
    cluster = parse({**CLUSTER, "nodes": [node(f"node{number}", address=f"fd97::{number}") for number in (1, 2, 3)]})
    address = mesh_address({"lo": ["127.0.0.1"], "eth0": ["fd97::1"], "docker_gwbridge": ["fe80::1", "172.18.0.1"]})
    plan = plan_probes(cluster, cluster.nodes[0], {}, own_ipv4=address)
    assert [each.address for each in plan.ports if each.test == "routing_mesh"] == ["172.18.0.1"]
