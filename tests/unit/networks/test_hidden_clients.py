# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan and the doctor name allowed clients that are in a subnet of Docker."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_firewall import check_firewall, firewall_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.hidden_clients import client_warnings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.host_role.bridges import bridge_option, bridge_warnings
from fakes.evidence import recorded
from fakes.site import run_of

from .test_bridge_subnets import host

MESH, HOST_MODE = "9000:8080", {"published_port": 9000, "target_port": 8080, "mode": "host"}
GWBRIDGE = {"name": "docker_gwbridge", "interface": "docker_gwbridge", "subnets": ["172.18.0.0/16"]}


def run_with(source, publish=(MESH,), planning=True, **variables):
    manager = host(1, "manager", bridge_networks=[GWBRIDGE])
    manager["live_manager_info"].update(
        overlays={"_ingress_subnets": ["10.20.0.0/24"], "encrypted": []},
        _published={"9000/tcp": "ingress"},
        _service_ports={"admin": [{"port": 9000, "protocol": "tcp"}]},
    )
    variables["swarm_services"] = [{"name": "admin", "image": "admin:1", "publish": list(publish)}]
    variables["swarm_published"] = [{"port": "8999-9001", "sources": ["peers", source]}]
    return run_of({"m1": manager}, common=variables, planning=planning)


@pytest.mark.parametrize(
    ("source", "publish", "variable"),
    [
        ("10.20.0.0/24", [MESH], "swarm_ingress"),
        ("10.20.0.77", [MESH], "swarm_ingress"),
        ("10.20.0.0/16", [MESH], "swarm_ingress"),
        ("10.20.0.77", [HOST_MODE, "80:80"], "swarm_ingress"),
        ("10.20.0.77", [HOST_MODE], ""),
        ("10.0.0.0/8", [MESH], ""),
        ("172.18.5.0/24", [MESH], "swarm_gwbridge"),
        ("172.18.5.0/24", [HOST_MODE], "swarm_gwbridge"),
        ("172.18.0.0/16", [MESH], ""),
        ("172.18.0.0/24", [MESH], ""),
        ("172.16.0.0/12", [MESH], ""),
        ("192.168.77.0/24", [MESH], ""),
        ("fd00::/8", [MESH], ""),
    ],
)
def test_the_plan_names_the_variable_once(source, publish, variable):
    run = run_with(source, publish)
    warnings = client_warnings(run, ["m1"]) + bridge_warnings(run)
    assert [source in text and variable in text for text in warnings] == [True] * bool(variable)


def test_the_role_firewall_compares_with_the_published_ports():
    assert len(client_warnings(run_with("10.20.0.77", publish=(), planning=False), ["m1"])) == 1


@pytest.mark.parametrize(("source", "variable"), [("10.20.0.77", "swarm_ingress"), ("172.18.5.9", "swarm_gwbridge")])
def test_the_subnet_after_the_run_counts(source, variable):
    moved = {variable: {"subnet": "10.99.0.0/24"}}
    assert client_warnings(run_with(source, **moved), ["m1"]) == []
    assert len(client_warnings(run_with("10.99.0.77", **moved), ["m1"])) == 1


def test_the_entry_for_the_own_containers_is_no_other_machine():
    run = run_with("172.18.0.0/16", swarm_gwbridge={"subnet": "172.18.0.0/16"})
    assert "172.18.0.0/16" not in bridge_option(run)["needed"]


@pytest.mark.parametrize(
    ("source", "findings", "hints"),
    [("10.20.0.77", ["F204"], 0), ("172.18.5.0/24", ["F204"], 0), ("10.0.0.0/8", [], 1), ("172.18.0.0/16", [], 0), ("0.0.0.0/0", [], 0)],
)
def test_the_doctor_reports_them_once_for_all_hosts(source, findings, hints):
    hosts = recorded()
    for evidence in hosts.values():
        evidence["own_rules"] = {"published": [{"port": 8080, "sources": [source]}]}
        evidence["networks"]["mesh"] = evidence["networks"].pop("ingress")
    cluster = read_cluster(hosts)
    assert [case.finding.id for case in check_firewall(cluster, run_with(source))] == findings
    assert len(list(firewall_notes(cluster))) == hints
