# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No finding contradicts a probe, and `trace` does not contradict a finding."""

import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_namespaces import _balancer_rules
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.routes import TableEntry
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.iptables import from_iptables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.report import render
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace
from fakes.evidence import balancer, container, destroy, network

from .advice import ADDRESSES, MEND, advised, answering, fail_port, lines
from .test_diagnose import lose_pings

SNAT = "-A POSTROUTING -d 10.20.0.0/24 -m ipvs --ipvs -j SNAT --to-source 10.20.0.2"
SKIP = "-A POSTROUTING -d 10.20.0.0/24 -m ipvs --ipvs -j ACCEPT"
PUBLIC, BY_HAND = "10.98.0.12", "br-0123456789ab"


@pytest.fixture
def hosts():
    return answering()


def traced(hosts, to, source="client"):
    return " ".join(" ".join(line for line, _color in render(trace(hosts, source, to))).split())


def hints(hosts):
    cluster = read_cluster(hosts)
    return [f"{note.host}: {note.text}" for note in find_notes(cluster, find_causes(cluster)) if note.kind == "hint"]


def rename_bridge(host):
    host["kernel"]["links"][BY_HAND] = host["kernel"]["links"].pop("docker_gwbridge")
    next(bridge for bridge in host["addresses"]["networks"] if bridge["name"] == "docker_gwbridge")["interface"] = BY_HAND
    for route in host["addresses"]["routes"]:
        route["interface"] = route["interface"].replace("docker_gwbridge", BY_HAND)


def test_a_gwbridge_with_another_interface_is_healthy_and_is_still_checked(hosts):
    own = hosts["node2"]
    rename_bridge(own)
    for host in hosts.values():
        host["requests"] = []
    assert advised(hosts) == []
    assert "The packet arrives" in traced(hosts, "node2:8080")
    swarm = read._swarm(own, own["kernel"], own["namespaces"], ADDRESSES["node2"], [])
    assert (swarm.bridge, swarm.gateway) == (BY_HAND, "172.18.0.1")
    own["kernel"]["links"][BY_HAND]["up"] = False
    assert [lines(found) for found in advised(hosts)] == [[f"ip link set dev {BY_HAND} up"]]


@pytest.mark.parametrize(
    ("inject", "identity"),
    [
        (lambda hosts: hosts["node2"]["kernel"]["links"].pop("docker_gwbridge"), "F21"),
        (lambda hosts: hosts["node2"]["kernel"]["routes"].pop("172.18.0.0/16"), "F21"),
        (lambda hosts: destroy(hosts, "node2", "ingress_sbox"), "F54"),
        (lambda hosts: hosts["node2"]["firewall"]["published"]["8080/tcp"].update(to=""), "F61"),
    ],
)
def test_nothing_is_missing_that_a_connection_has_passed(hosts, inject, identity):
    inject(hosts)
    assert advised(hosts) == []
    fail_port(hosts, "node2")
    assert [(found.id, found.host) for found in advised(hosts)] == [(identity, "node2")]


def lose_incoming_states(hosts):
    ipsec = hosts["node2"]["kernel"]["ipsec"]
    ipsec["states"] = [state for state in ipsec["states"] if state["to"] != ADDRESSES["node2"]]


@pytest.mark.parametrize(
    ("inject", "name", "identity"),
    [
        (lambda hosts: network(hosts, "node2", "front")["links"].pop("vxlan0"), "front", "F105"),
        (lambda hosts: network(hosts, "node2", "front")["links"]["vxlan0"].update(port=8472), "front", "F105"),
        (lambda hosts: [link.update(mac="") for link in balancer(hosts, "node2", "front")["links"].values()], "front", "F114"),
        (lose_incoming_states, "back", "F72"),
    ],
)
def test_nothing_is_missing_that_a_ping_has_passed(hosts, inject, name, identity):
    inject(hosts)
    assert advised(hosts) == []
    lose_pings(hosts, "node2", name)
    assert {(found.id, found.host) for found in advised(hosts)} == {(identity, "node2")}


def behind_nat(hosts):
    """node2 advertises a public address, and Docker encrypts with its private one."""
    own = json.dumps(hosts["node2"]["kernel"]), json.dumps(hosts["node2"]["addresses"])
    hosts = json.loads(json.dumps(hosts).replace(ADDRESSES["node2"], PUBLIC))
    hosts["node2"].update(kernel=json.loads(own[0]), addresses=json.loads(own[1]))
    hosts["node2"]["host"].update(address_here=False, address_interface="")
    route = TableEntry("default via 10.97.0.1 dev eth0", "0.0.0.0/0", "main", "", "eth0", ["10.97.0.1"], 0, 3)._asdict()
    for found in hosts["node2"]["reach"].values():
        found.update(source=ADDRESSES["node2"], route=route)
    return hosts


def test_a_node_that_is_reached_at_an_address_that_it_lacks_is_behind_nat(hosts):
    hosts = behind_nat(hosts)
    lose_pings(hosts, "node2", "back")
    (found,) = advised(hosts)
    assert (found.host, found.cause, found.repair) == ("node2", "this node is behind NAT", None)
    assert found.impact.startswith("plain networks work, but encrypted ones do not")
    assert found.fix.startswith("Connect the nodes with private addresses or a tunnel")
    assert hints(hosts) == []
    assert "(F10)" in traced(hosts, "tasks.api:8080", "web")
    assert "through eth0, from 10.97.0.12" in traced(hosts, "node2:8080")


def test_nat_is_a_hint_in_a_swarm_without_encryption(hosts):
    hosts = json.loads(json.dumps(behind_nat(hosts)).replace('"encrypted": true', '"encrypted": false'))
    assert advised(hosts) == []
    assert hints(hosts) == ["node2: this node is behind NAT, which plain networks can cross, and encrypted ones cannot"]


@pytest.mark.parametrize(("senders", "found"), [(["node2"], ["F10"]), (["node1", "node2", "node3"], ["F10", "F118"])])
def test_a_node_behind_nat_need_not_reach_its_own_public_address(hosts, senders, found):
    hosts = behind_nat(hosts)
    for request in (request for name in senders for request in hosts[name]["requests"]):
        if (request["address"], request["port"]) == (PUBLIC, 8080):
            request["failed"] = {"timed out": 2}
    assert [finding.id for finding in advised(hosts)] == found


def test_an_address_that_no_node_reaches_is_gone(hosts):
    hosts = behind_nat(hosts)
    for name in ("node1", "node3"):
        hosts[name]["reach"][PUBLIC]["7946/tcp"] = "timed out"
    assert [(found.id, found.host) for found in advised(hosts)] == [("F12", "node2")]


def test_of_two_nodes_with_one_address_the_one_that_lacks_it_has_the_finding(hosts):
    hosts["node2"]["membership"].update(node_addr=ADDRESSES["node1"], data_path_addr=ADDRESSES["node1"])
    hosts["node2"]["host"].update(address_here=False, address_interface="")
    for known in hosts["node1"]["networks"].values():
        known["peers"] = {name: address for name, address in known["peers"].items() if address != ADDRESSES["node1"]}
    fail_port(hosts, "node1")
    (found,) = advised(hosts)
    assert (found.id, found.host) == ("F12", "node2")
    assert found.cause.startswith("this node advertises 10.97.0.11, which is an address of node1")
    assert "Add the address" not in found.fix
    assert "Then restart Docker on node1" in found.fix
    assert lines(found) == ["ansible-playbook meshwork.swarm.readdress", f"{MEND} -e swarm_allow_interruption=true"]


def test_no_fix_adds_an_address_that_another_host_has(hosts):
    hosts["node2"]["host"].update(address_here=False, address_interface="")
    hosts["node2"]["addresses"]["addresses"].remove(ADDRESSES["node2"])
    hosts["node3"]["addresses"]["addresses"].append(ADDRESSES["node2"])
    (found,) = advised(hosts)
    assert "which is an address of node3" in found.cause
    assert "Add the address" not in found.fix


@pytest.mark.parametrize(
    ("rules", "found"),
    [
        ([SKIP, SNAT], [SKIP]),
        (["-A POSTROUTING -p tcp -j RETURN", SNAT], ["-A POSTROUTING -p tcp -j RETURN"]),
        ([SNAT, SKIP], []),
        ([SKIP.replace("10.20.0.", "10.21.0."), SNAT.replace("10.20.0.", "10.22.0."), SNAT], []),
        ([SKIP], []),
    ],
)
def test_rules_before_the_snat_of_a_balancer(rules, found):
    assert _balancer_rules(from_iptables("\n".join(["*nat", *rules])))["before_snat"] == [f"-t nat {rule}" for rule in found]


def test_a_rule_that_skips_the_snat_is_the_cause_if_the_port_fails(hosts):
    balancer(hosts, "node1", "ingress")["before_snat"] = [f"-t nat {SKIP}"]
    assert advised(hosts) == []
    fail_port(hosts, "node1")
    (found,) = advised(hosts)
    assert (found.id, found.host, found.repair) == ("F63", "node1", None)
    assert SKIP in found.cause
    assert "replies do not return to the balancer" in found.cause
    assert lines(found) == [f"nsenter --net=/var/run/docker/netns/ingress_sbox iptables -t nat {SKIP.replace('-A', '-D')}"]
    report = traced(hosts, "8080")
    assert "SNAT ingress_sbox makes itself the source, so that it gets the reply, unless the earlier rule" in report
    assert lines(found)[0] in report


@pytest.mark.parametrize("port", [8080, 9100])
def test_a_program_that_refuses_ipv4_on_its_only_socket_listens_only_on_ipv6(hosts, port):
    service = {8080: "web", 9100: "agent"}[port]
    for name, host in hosts.items():
        for task in (each for each in host["containers"] if each["service"] == service):
            task["listening"] = container(hosts, name, service)["listening"] = {"8080/tcp": ["::"]}
    assert advised(hosts) == []
    fail_port(hosts, *ADDRESSES, port=port, outcome="connection refused")
    (found,) = advised(hosts)
    assert (found.id, found.fix) == ("F110", "Let it also listen on 0.0.0.0")
    assert "probably accepts only IPv6" in found.cause
    assert found.cause in traced(hosts, str(port))
    assert "playbook trace" not in traced(hosts, str(port))


def test_trace_names_a_port_that_docker_has_not_bound(hosts):
    dead = {
        "name": "",
        "published": 9100,
        "target": 8080,
        "protocol": "tcp",
        "mode": "host",
        "reason": "it has only internal networks",
        "fix": "Add one",
    }
    next(service for service in hosts["node1"]["swarm"]["services"] if service["name"] == "agent")["dead_ports"] = [dead]
    for host in hosts.values():
        for task in host["containers"]:
            task["ports"] = []
    report = traced(hosts, "9100")
    assert "the tasks of agent run without a bound port 9100/tcp" in report
    assert report.endswith("hop port (F129). Cause: it has only internal networks. Fix: Add one.")


def test_trace_has_the_next_step_of_the_doctor(hosts):
    fail_port(hosts, "node2")
    assert traced(hosts, "8080").endswith(MEND)


def test_no_packet_of_a_client_arrives_against_a_finding_for_its_port(hosts):
    fail_port(hosts, "node2", outcome="no answer", count=1)
    assert {(path.entrance[0], path.cause and path.cause.id) for path in trace(hosts, "client", "8080")} == {
        ("node1", None),
        ("node2", "F118"),
        ("node3", None),
    }
    assert "The packet arrives" in traced(hosts, "9100")
    of_node = traced(hosts, "node2:8080", "node1")
    assert "(F118)" in of_node
    assert "arrives." not in of_node
    assert "No hop stops this packet" in of_node


@pytest.mark.parametrize("holder", ["", "consul"])
def test_no_restart_is_advised_while_another_program_has_the_gossip_port(hosts, holder):
    destroy(hosts, "node3", "ingress_sbox")
    fail_port(hosts, "node3")
    hosts["node3"]["gossip_holder"] = holder
    (found,) = advised(hosts)
    assert (found.id, bool(found.commands), found.cause.startswith("consul uses port 7946/tcp")) == ("F54", not holder, bool(holder))
