# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the diagnosis concludes if an Engine renames or hides its private parts."""

import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.journal import classify
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.trace import read_counters
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.repairs import encryption_rules, link_up
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import mend_state, plan_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace
from fakes.evidence import destroy, network, recorded

from .findings import diagnose
from .test_diagnose import lose_pings


@pytest.fixture
def hosts():
    return recorded("engine-29.7")


def test_other_names_of_namespaces_and_interfaces_change_nothing(hosts):
    hosts = json.loads(json.dumps(hosts).replace('"br0"', '"switch"').replace('"vxlan0"', '"tunnel"'))
    for host in read_cluster(hosts).hosts:
        names = {name: f"moved/{number}" for number, name in enumerate(host.namespaces)}
        for _name, overlay in host.overlay_networks:
            overlay["balancer"] = names[host.balancer(overlay)[0]]
        host.evidence["namespaces"] = {names[name]: state for name, state in host.namespaces.items()}
    assert diagnose(hosts) == ()
    assert "not all of its namespaces" not in str(find_notes(read_cluster(hosts)))
    assert {path.arrives for path in trace(hosts, "client", "node1:8080")} == {True}


@pytest.mark.parametrize("kinds", ["network", "balancer", "network balancer", "network balancer container"])
def test_namespaces_that_were_not_found_cause_a_note_and_no_restart(hosts, kinds):
    for host in hosts.values():
        host["namespaces"] = {name: state for name, state in host["namespaces"].items() if state["kind"] not in kinds}
    assert diagnose(hosts) == ()
    assert "not all of its namespaces were found" in str(find_notes(read_cluster(hosts)))
    with pytest.raises(SwarmError, match="cannot trace network ingress"):
        trace(hosts, "client", "node1:8080")


def test_a_sandbox_that_has_lost_only_its_name_is_not_restarted(hosts):
    del hosts["node2"]["namespaces"]["ingress_sbox"]
    assert [(finding.id, finding.repair) for finding in diagnose(hosts)] == [("F54", None)]


def test_a_namespace_that_is_gone_gets_one_restart(hosts):
    (name,) = (name for name, state in hosts["node2"]["namespaces"].items() if state is network(hosts, "node2", "front"))
    destroy(hosts, "node2", name)
    lose_pings(hosts, "node2", "front")
    findings = [finding.shown() for finding in diagnose(hosts)]
    assert plan_repairs(findings)["restarts"] == {"node2": "F105: network front"}
    hosts["node2"]["unrepaired"] = mend_state(findings)["reasons"]["node2"]
    again = plan_repairs([finding.shown() for finding in diagnose(hosts)])
    assert again["restarts"] == {}
    assert "A restart of Docker did not help" in again["remaining"][0]
    assert "readdress_rejoin=node2" in again["remaining"][0]


@pytest.mark.parametrize(("name", "path"), [("overlay/0-abc", "/var/run/docker/netns/overlay/0-abc"), ("/srv/abc", "/srv/abc")])
def test_repairs_and_counters_reach_a_namespace_in_any_folder(monkeypatch, name, path):
    assert str(link_up("vxlan0", name)).startswith(f"nsenter --net={path} ")
    monkeypatch.setattr(read_counters, "_interfaces", lambda namespace: {f"{namespace}/vxlan0/sent": 3})
    assert read_counters.read_counters([f"{name}/vxlan0/sent"]) == {f"{name}/vxlan0/sent": 3}


@pytest.mark.parametrize(("version", "is_fixed"), [((25, 0, 19), True), ((26, 1, 5), False), ((29, 8, 1), False), ((29, 10, 0), True)])
def test_the_repair_of_a_fixed_engine_marks_no_packet_of_a_program(version, is_fixed):
    commands = [" ".join(command) for command in encryption_rules(4789, {4097: 0}, (), version).commands]
    assert ("-m owner ! --socket-exists" in commands[0]) == is_fixed
    assert commands[-1].endswith("--socket-exists -m mark --mark 13681891 -j MARK --set-mark 0") == is_fixed


def test_the_message_of_engine_29_10_for_a_taken_port_is_known():
    message = "Failed to publish this service's Swarm ingress ports on this node"
    line = f'1.0 node1 dockerd[9]: msg="{message}" error="failed to bind host port 0.0.0.0:53/udp: address already in use"'
    assert classify([line])["port_in_use"]["values"] == ["53"]
