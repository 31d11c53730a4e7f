# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Docker reports as running, but does not work as its user expects."""

from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.names import shared_names
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_standalone import check_standalone
from fakes.evidence import Hosts, balancer, container, recorded

from .findings import diagnose


@pytest.fixture
def hosts() -> Hosts:
    return recorded()


def service(hosts: Hosts, name: str) -> dict[str, Any]:
    return next(each for each in hosts["node1"]["swarm"]["services"] if each["name"] == name)


def containers(hosts: Hosts, name: str) -> dict[str, Any]:
    return {host: each for host, evidence in hosts.items() for each in evidence["containers"] if each["service"] == name}


def move_volume(hosts: Hosts, replicas: int = 1, **older: Any) -> None:
    """The task of web on node2 uses the volume rows, and node3 has another one."""
    service(hosts, "web").update(data=["/data"], replicas=replicas)
    for each in containers(hosts, "web").values():
        each["volumes"] = {}
    containers(hosts, "web")["node2"]["volumes"] = {"/data": "rows"}
    hosts["node2"]["volumes"] = {"rows": {"created": 9000.0, "empty": False}}
    hosts["node3"]["volumes"] = {"rows": {"created": 1800.0, "empty": False, **older}}


@pytest.mark.parametrize("replicas", [1, 2], ids=["one replica", "a volume for each slot"])
def test_a_task_on_a_new_volume(hosts: Hosts, replicas: int) -> None:
    move_volume(hosts, replicas)
    (found,) = diagnose(hosts)
    assert (found.id, found.host, found.repair) == ("F125", "node2", None)
    assert "node3 has an unused one that is 2 h older" in found.seen


@pytest.mark.parametrize("older", [{"empty": True}, {"created": 9500.0}])
def test_an_empty_or_newer_volume_is_no_finding(hosts: Hosts, older: dict[str, Any]) -> None:
    move_volume(hosts, **older)
    assert diagnose(hosts) == ()


def test_a_disposable_volume_is_no_finding(hosts: Hosts) -> None:
    move_volume(hosts)
    service(hosts, "web")["data"] = []
    assert diagnose(hosts) == ()


def test_replicas_with_a_volume_on_each_node_are_no_finding(hosts: Hosts) -> None:
    move_volume(hosts, 2)
    for each in containers(hosts, "web").values():
        each["volumes"] = {"/data": "rows"}
    assert diagnose(hosts) == ()


@pytest.mark.parametrize(("origin", "found"), [("a1", []), ("b2", ["F125"]), ("", ["F125"])])
def test_the_volume_from_which_the_data_was_copied_is_no_finding(hosts: Hosts, origin: str, found: list[str]) -> None:
    move_volume(hosts, origin="a1")
    hosts["node2"]["volumes"]["rows"]["origin"] = origin
    assert [each.id for each in diagnose(hosts)] == found


def test_a_covered_source(hosts: Hosts) -> None:
    containers(hosts, "web")["node2"]["covered"] = [{"target": "/data", "source": "/mnt/share/web", "point": "/mnt/share"}]
    (found,) = diagnose(hosts)
    assert (found.id, found.host, found.cause) == ("F126", "node2", "/mnt/share was mounted after the container had started")


def drop_virtual_ip(hosts: Hosts, node: str, network: str) -> None:
    vip = hosts[node]["networks"][network]["services"]["web"]["vip"]
    for link in balancer(hosts, node, network)["links"].values():
        link["addresses"] = [each for each in link["addresses"] if not each.startswith(f"{vip}/")]


def test_only_the_routing_mesh_works_without_a_virtual_ip(hosts: Hosts) -> None:
    for node in hosts:
        drop_virtual_ip(hosts, node, "ingress")
        assert diagnose(hosts) == ()
    drop_virtual_ip(hosts, "node2", "front")
    (found,) = diagnose(hosts)
    assert (found.id, found.host) == ("F49", "node2") and "ip address add" in found.fix


@pytest.mark.parametrize("keeps_ipvs", [False, True], ids=["any change on 26.1", "another target on 29.7"])
def test_ports_that_all_nodes_have_closed_are_one_finding_without_a_restart(hosts: Hosts, keeps_ipvs: bool) -> None:
    service(hosts, "web")["order"] = "start-first"
    for name, evidence in hosts.items():
        drop_virtual_ip(hosts, name, "ingress")
        if not keeps_ipvs:
            balancer(hosts, name, "ingress").update(ipvs={}, marks={}, ports={})
        evidence["firewall"]["published"]["8080/tcp"]["to"] = ""
    (found,) = diagnose(hosts)
    assert (found.id, found.repair) == ("F124", None)
    assert "start-first" in found.cause and "docker service update --force web" in found.fix


def test_a_moved_task_is_a_finding_only_with_earlier_ports(hosts: Hosts) -> None:
    for task in hosts["node1"]["swarm"]["tasks"]:
        task["moved"] = True
    assert diagnose(hosts) == ()
    container(hosts, "node2", "web")["redirected"] = {"8079/tcp": 8080}
    (found,) = diagnose(hosts)
    assert (found.id, found.seen) == ("F124", "a task on node2 has earlier ports (8079/tcp to 8080)")


def test_a_port_that_nftables_rejects_needs_another_number(hosts: Hosts) -> None:
    container(hosts, "node2", "web")["rejected"] = ["8080/tcp"]
    (found,) = diagnose(hosts)
    assert (found.id, found.subject, found.repair) == ("F129", "service web", None)
    assert "equals its target port" in found.cause and "two different ports" in found.fix


def test_one_name_for_two_services(hosts: Hosts) -> None:
    service(hosts, "web")["aliases"] = {"back": ["db"], "front": ["db"]}
    service(hosts, "api")["aliases"] = {"back": ["DB"]}
    assert diagnose(hosts) == ()
    (hint,) = [note for note in find_notes(read_cluster(hosts)) if note.subject == "name db"]
    assert hint.kind == "hint"
    assert hint.text.startswith("the name db leads to the services api and web on network back")


def test_a_paused_standalone_container_is_no_fault(hosts: Hosts) -> None:
    parked = {"name": "parked", "task": "", "service": "", "state": "paused", "networks": {}}
    hosts["node1"]["containers"].append({**hosts["node1"]["containers"][0], **parked})
    assert diagnose(hosts) == ()


def test_an_alias_can_hide_a_service_but_not_on_another_network() -> None:
    assert [each.name for each in shared_names({"db": {"a": []}, "shop_db": {"a": ["db", "shop_db"]}, "blog_db": {"b": ["db"]}})] == ["db"]


ENDED = {"state": "exited", "exit_code": 0, "age": 5.0, "restart": "always"}


@pytest.mark.parametrize(
    ("state", "troubled", "cause"),
    [
        ("present", {**ENDED, "exit_code": 3}, "exit code 3"),
        ("present", ENDED, "exit code 0"),
        ("present", {**ENDED, "state": "created", "error": "port is already allocated"}, "port is already allocated"),
        ("present", {"state": "running", "failed_check": 1}, "health check"),
        ("present", {**ENDED, "restart": "no"}, None),
        ("present", {}, "no container with this name"),
        ("absent", {}, None),
        ("stopped", {**ENDED, "exit_code": 137}, None),
    ],
)
def test_containers_of_the_inventory_must_run(hosts: Hosts, state: str, troubled: dict[str, Any], cause: str | None) -> None:
    hosts["node2"]["troubled"] = {"cache": troubled, "not-ours": {**ENDED, "exit_code": 1}}
    run: Any = SimpleNamespace(site={"node2": SimpleNamespace(containers_list=[{"name": "cache", "state": state}])})
    found = [case.finding for case in check_standalone(read_cluster(hosts), run)]
    assert [(each.subject, str(cause) in each.cause) for each in found] == ([("container cache", True)] if cause else [])


def test_five_faults_at_once_on_the_lab() -> None:
    assert {(each.id, each.subject) for each in diagnose(recorded("data-and-ports"))} == {
        ("F110", "service queue"),
        ("F124", "ports of service first"),
        ("F124", "ports of service moved"),
        ("F125", "volume rows"),
        ("F126", "mount /data of service files"),
    }
