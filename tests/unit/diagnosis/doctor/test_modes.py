# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What doctor says about services whose publishing modes were changed in a rolling update."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import balancers
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_engine import read_networks
from fakes.evidence import balancer, container, recorded

from .findings import diagnose


@pytest.fixture
def hosts():
    return recorded()


def web(hosts):
    return next(each for each in hosts["node1"]["swarm"]["services"] if each["name"] == "web")


def tasks(hosts):
    return [task for task in hosts["node1"]["swarm"]["tasks"] if task["service"] == "web"]


def resolve(hosts, **names):
    addresses = [task["addresses"]["front"] for task in tasks(hosts)]
    hosts["node2"]["dns"] = [{"network": "front", "service": "web", "addresses": addresses, "names": names}]


@pytest.mark.parametrize(("mode", "command"), [("replicated", "scale web=0"), ("global", "--constraint-add")])
def test_a_lost_name_is_one_finding_whose_fix_stops_all_tasks(hosts, mode, command):
    web(hosts)["mode"] = mode
    resolve(hosts, web=[], www=[])
    balancer(hosts, "node2", "front")["ipvs"].pop(str(hosts["node2"]["networks"]["front"]["services"]["web"]["mark"]))
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.repair) == ("F192", None)
    assert "www on node2" in finding.seen and command in finding.fix


def test_names_during_an_update_are_no_finding(hosts):
    web(hosts)["updating"] = "updating"
    resolve(hosts, www=[])
    assert diagnose(hosts) == ()


def test_an_old_virtual_ip_needs_a_restart_of_docker(hosts):
    resolve(hosts, web=["10.20.1.99"])
    web(hosts)["vips"] = ["10.20.1.99"]
    assert diagnose(hosts) == ()
    web(hosts)["vips"] = []
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host, finding.repair.restarts_docker) == ("F193", "node2", True)
    assert "web on network front returns 10.20.1.99" in finding.seen


@pytest.mark.parametrize(("of_itself", "address", "found"), [(False, "", []), (False, "10.97.0.99", ["F193"]), (True, "", ["F193"])])
def test_the_hostname_of_another_service_is_no_old_virtual_ip(hosts, of_itself, address, found):
    resolve(hosts, web=["10.20.1.99"])
    web(hosts)["vips"] = []
    other = next(service for service in hosts["node1"]["swarm"]["services"] if (service["name"] == "web") == of_itself)
    other["overrides"] = {"web": address}
    assert [finding.id for finding in diagnose(hosts) if finding.id == "F193"] == found


def test_a_port_that_the_routing_mesh_keeps_is_not_blamed_on_another_program(hosts):
    web(hosts)["updating"] = "paused"
    web(hosts)["ports"][0]["mode"] = "host"
    failed = {**tasks(hosts)[0], "id": "new", "state": "failed", "wanted": "shutdown", "error": "bind: address already in use"}
    hosts["node1"]["swarm"]["tasks"].append(failed)
    (finding,) = diagnose(hosts)
    assert finding.id == "F124" and "scale web=0" in finding.fix


def test_a_stopped_service_is_a_finding(hosts):
    web(hosts)["cutover"] = True
    assert [finding.id for finding in diagnose(hosts)] == ["F194"]


def test_a_task_whose_bridge_docker_has_removed_needs_a_restart_of_docker(hosts):
    link = next(link for link in container(hosts, "node2", "web")["links"].values() if link["addresses"][0].startswith("10.20.1."))
    link["carrier"] = False
    hosts["node2"]["kernel"]["links"]["veth1"] = {**link, "index": link["peer"], "peer": link["index"], "addresses": [], "up": False}
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host, finding.repair.restarts_docker) == ("F105", "node2", True)
    assert "the bridge of network front" in finding.seen


def test_a_network_that_has_lost_its_namespace_is_still_read(monkeypatch):
    listed = {"Id": "yh5m2tsiktrj3by0enk3k6321", "Name": "front", "Driver": "overlay", "Scope": "swarm"}
    inspected = {**listed, "Containers": {"a": {"Name": "web.1", "IPv4Address": "10.0.1.3/24", "MacAddress": "02:42:0a:00:01:03"}}}
    engine = SimpleNamespace(get=lambda path, *_query: [listed] if path == "/networks" else inspected)
    assert read_networks(engine, (), ())["front"]["endpoints"] == {}
    assert list(read_networks(engine, (), [{"networks": ["front"]}])["front"]["endpoints"]) == ["10.0.1.3"]
    monkeypatch.setattr(balancers, "has_namespace", lambda name: name == "lb_yh5m2tsik")
    assert list(read_networks(engine, (), ())["front"]["endpoints"]) == ["10.0.1.3"]
