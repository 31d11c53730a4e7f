# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor names the ports that Docker never opens, with the rules of the planner."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_swarm import read_swarm
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_standalone import check_standalone
from fakes.engine import FakeEngine
from fakes.evidence import container, recorded

from .findings import diagnose


@pytest.mark.parametrize(("network", "cause"), [("host", "on the network host"), ("back", "only internal networks (back)")])
def test_a_dead_port_is_one_finding_with_its_cause(run_module, network, cause):
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    run_module("networks", engine, {"networks": [{"name": "back", "internal": True}]})
    port = {"PublishedPort": 8003, "TargetPort": 8080, "Protocol": "tcp", "PublishMode": "host"}
    run_module("services", engine, {"services": [{"name": "web", "image": "app", "networks": [{"name": network}]}]})
    # the module would refuse this port
    (service,) = engine.get("/services")
    spec = {**service["Spec"], "EndpointSpec": {"Ports": [port]}}
    engine.do(Call("POST", f"/services/{service['ID']}/update", query={"version": service["Version"]["Index"]}, body=spec))
    (shown,) = read_swarm(engine, 0)["services"]
    hosts = recorded()
    web = next(each for each in hosts["node1"]["swarm"]["services"] if each["name"] == "web")
    web.update(ports=web["ports"] + shown["ports"], dead_ports=shown["dead_ports"])
    addresses = [each["membership"]["node_addr"] for each in hosts.values()]
    for evidence in hosts.values():
        evidence["requests"] = [{"address": address, "port": 8003, "sent": 2, "failed": {"refused": 2}} for address in addresses]
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.seen) == ("F129", "Docker has not opened port 8003->8080/tcp")
    assert cause in finding.cause


@pytest.mark.parametrize(("internal", "found"), [(True, ["F129"]), (False, [])])
def test_a_standalone_container_on_an_internal_network(internal, found):
    hosts = recorded()
    box = hosts["node1"]["containers"][0]
    box.update(name="box", networks={"front": "10.20.1.9"}, bindings=[])
    hosts["node1"]["troubled"] = {}
    hosts["node1"]["networks"]["front"]["internal"] = internal
    run = SimpleNamespace(site={name: SimpleNamespace(containers_list=[]) for name in hosts})
    run.site["node1"].containers_list = [{"name": "box", "publish": [{"target_port": 80}]}]
    assert [case.finding.id for case in check_standalone(read_cluster(hosts), run)] == found


@pytest.mark.parametrize(("driver", "internal", "found"), [("macvlan", False, []), ("bridge", False, []), ("macvlan", True, ["F107"])])
def test_a_network_with_its_own_gateway_has_the_default_route(driver, internal, found):
    hosts = recorded()
    hosts["node1"]["networks"]["lan"] = {**hosts["node1"]["networks"]["bridge"], "driver": driver, "internal": internal, "subnets": []}
    for each in hosts["node1"]["containers"]:
        each["networks"]["lan"] = ""
    del container(hosts, "node1", "web")["routes"]["0.0.0.0/0"]
    assert [finding.id for finding in diagnose(hosts)] == found


@pytest.mark.parametrize(("driver", "subjects"), [("bridge", ["service web"]), ("overlay", [])])
def test_an_alias_on_a_bridge_is_a_note(driver, subjects):
    hosts = recorded()
    swarm = hosts["node1"]["swarm"]
    swarm["networks"].append({**swarm["networks"][0], "name": "nat", "driver": driver, "ingress": False})
    next(each for each in swarm["services"] if each["name"] == "web")["aliases"] = {"nat": ["www"]}
    notes = find_notes(read_cluster(hosts))
    assert [note.subject for note in notes if "www will never resolve on nat" in note.text] == subjects


def test_an_unused_subnet_of_an_encrypted_network_needs_no_rules():
    evidence = recorded()["node1"]
    back = evidence["networks"]["back"]
    (used,) = back["vnis"]
    back["vnis"].append(5000)
    assert read._swarm(evidence, evidence["kernel"], evidence["namespaces"], "10.97.0.11", []).encrypted == {used}
