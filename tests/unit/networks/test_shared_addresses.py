# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One address that follows a task, and networks with the same gateway."""

from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.checks_networks import check_node_local_networks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.scale import find_scaled_volumes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import LIVE_MANAGER_INFO
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.fixed_addresses import address_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.tasks import judge_local_networks
from fakes.engine import Json
from fakes.site import narrowed, report, run_of

INTERFACES = {"lo": [], "eth0": [], "eth1": [], "docker0": [], "docker_gwbridge": [], "br-0123456789ab": [], "veth1": []}
ON_NODE3 = {"placement": {"constraints": ["node.hostname == node3"]}}


def config(name: str, ip_range: str, **options: Any) -> Json:
    pool = {"subnet": "10.96.50.0/24", "gateway": "10.96.50.1", "ip_range": ip_range}
    return {"name": f"{name}-config", "config_only": True, **pool, "driver_opts": {"parent": "eth1.50"}, **options}


def service(name: str, network: str = "", **options: Any) -> Json:
    return {"name": name, "image": "app:1", "networks": [network or name], "endpoint_mode": "dnsrr", **options}


def site(configs: list[Json], *services: Json, planning: bool = True, **variables: Any) -> Run:
    networks = [{"name": each["name"].removesuffix("-config"), "driver": "macvlan", "config_from": each["name"]} for each in configs]
    hosts = {
        name: {"number": n, "live_manager_info": {**report(n, role), "local_networks": [], "interfaces": INTERFACES}}
        for n, (name, role) in enumerate({"m1": "manager", "w1": "worker", "w2": "worker"}.items(), 1)
    }
    for own in hosts.values():
        own["swarm_local_networks"] = [{**each, "ip_range": each["ip_range"].replace("N", str(own["number"] * 16))} for each in configs]
    return run_of(hosts, common={"swarm_networks": networks, "swarm_services": list(services), **variables}, planning=planning)


def judged(run: Run) -> Json:
    return judge_local_networks(run, LIVE_MANAGER_INFO)


FIXED = [config("dns", "10.96.50.53/32")]


@pytest.mark.parametrize("options", [{}, {"replicas": 1}, {"mode": "global", **ON_NODE3}])
def test_one_task_may_have_the_same_address_on_each_host(options: Json) -> None:
    run = site(FIXED, service("dns", **options))
    (warning,) = judged(run)["warnings"]
    assert "If the node of this task loses the managers" in warning
    assert judged(run)["problems"] == BY_NAME["services"].options.problems(run) == []


@pytest.mark.parametrize(
    ("services", "words"),
    [
        ([service("dns", replicas=3)], "service dns has 3 replicas"),
        ([service("dns", mode="global")], "service dns is global"),
        ([service("dns", update_config={"order": "start-first"})], "start-first in update_config"),
        ([service("dns", rollback_config={"order": "start-first"})], "start-first in rollback_config"),
        ([service("dns"), service("hub", "dns")], "the services dns, hub use it"),
    ],
)
def test_a_second_task_for_the_address_is_refused(services: list[Json], words: str) -> None:
    run = site(FIXED, *services)
    (problem,) = judged(run)["problems"]
    assert words in problem
    assert BY_NAME["services"].options.problems(run) == [problem]


@pytest.mark.parametrize(("current", "replicas", "is_refused"), [(1, 2, True), (1, 0, False), (0, 1, False), (3, 2, False)])
def test_scale_gives_the_address_no_second_task(current: int, replicas: int, is_refused: bool) -> None:
    dns = service("dns", update_config={"order": "start-first"})
    run = site(FIXED, dns, scale_plan={"services": [{"name": "dns", "replicas": replicas}]})
    run.info_of(run.live_manager)["services"] = [{"name": "dns", "replicas": current}]
    assert ["service dns has 2 replicas" in problem for problem in find_scaled_volumes(run).get("problems", ())] == [True] * is_refused


@pytest.mark.parametrize(("ip_range", "replicas", "found"), [("/32", 1, []), ("/32", 2, ["F81"]), ("/31", 1, ["F81"])])
def test_the_doctor_accepts_one_address_for_one_task(ip_range: str, replicas: int, found: list[str]) -> None:
    hosts = [SimpleNamespace(name=name, networks={"dns-config": {"ranges": [f"10.96.50.52{ip_range}"]}}) for name in ("m1", "w1")]
    dns = {"networks": ["dns"], "mode": "replicated", "replicas": replicas, "order": "stop-first"}
    cluster = SimpleNamespace(networks=[{"name": "dns", "config_from": "dns-config"}], active=hosts, services=[dns])
    assert [case.finding.id for case in check_node_local_networks(cluster)] == found


def test_a_shared_range_is_one_problem_for_all_hosts() -> None:
    (problem,) = judged(site([config("dns", "10.96.50.48/28")], service("dns")))["problems"]
    assert problem.startswith("m1, w1, w2: the address ranges of network dns-config overlap")


TWO = [config("a", "10.96.50.N/29"), config("b", "10.96.50.1N/30")]


def test_the_same_gateway_is_a_warning_while_the_services_can_avoid_each_other() -> None:
    run = site(TWO, service("a"), service("b"))
    (warning,) = judged(run)["warnings"]
    assert warning.startswith("m1, w1, w2: ") and "a-config and b-config have the same gateway, 10.96.50.1" in warning
    assert judged(run)["problems"] == BY_NAME["services"].options.problems(run) == []


@pytest.mark.parametrize(
    "services",
    [
        [service("a", **ON_NODE3), service("b", **ON_NODE3)],
        [service("a", mode="global"), service("b")],
        [service("a", networks=["a", "b"])],
    ],
)
def test_the_same_gateway_is_refused_if_the_services_must_meet(services: list[Json]) -> None:
    (problem,) = BY_NAME["services"].options.problems(site(TWO, *services))
    assert "a-config and b-config have the same gateway" in problem
    assert BY_NAME["stacks"].options.problems(site(TWO, *services)) == []
    assert BY_NAME["stacks"].options.problems(site(TWO, *services, planning=False)) == [problem]


def test_different_gateways_fit() -> None:
    run = site([TWO[0], {**TWO[1], "gateway": "10.96.50.2"}], service("a", **ON_NODE3), service("b", **ON_NODE3))
    assert judged(run)["warnings"] == BY_NAME["services"].options.problems(run) == []


def test_a_missing_parent_is_one_problem_without_the_interfaces_of_docker() -> None:
    configs = [config("a", "10.96.50.N/28", driver_opts={"parent": "eth7"})]
    assert judged(site(configs, planning=False))["problems"] == [
        "m1, w1, w2: network a-config: parent interface eth7 does not exist on this host. "
        "Use eth0, eth1, or a VLAN interface such as eth1.10, which Docker creates."
    ]
    # the plans of the hosts have it
    assert judged(site(configs))["problems"] == []


@pytest.mark.parametrize(("running", "network", "stops"), [("old", "dns", True), ("new", "dns", False), ("old", "other", False)])
def test_a_deploy_counts_the_service_that_already_has_the_address(running: str, network: str, stops: bool) -> None:
    listed = [{"name": running, "stack": "", "replicas": 1, "networks": [{"name": "dns"}]}]
    run = narrowed(site(FIXED, service("new", network)), {"service": ["new"]})
    run.info["services"] = listed
    assert ("the services new, old use it" in str(address_problems(run))) == stops


def test_the_replacement_of_another_network_learns_of_the_fixed_address() -> None:
    networks = [{"name": "dns", "driver": "macvlan", "config_from": "dns-config"}, {"name": "side", "replace": "rolling"}]
    options = BY_NAME["networks"].options(site(FIXED, swarm_networks=networks))
    assert options["_site"]["fixed_addresses"] == ["dns"]


def test_a_standalone_container_counts_as_a_user_of_the_address() -> None:
    run = site(FIXED, service("dns"), swarm_containers=[{"name": "side", "image": "app:1", "networks": ["dns"]}])
    (problem,) = address_problems(run)
    assert "side (a container on m1)" in problem
