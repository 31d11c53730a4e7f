# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cause needs evidence, a restart needs a cause that it repairs, and what was not read is said."""

import socket
import threading
from dataclasses import asdict
from types import SimpleNamespace
from typing import Any, cast

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import Swarm, read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.send_requests import request_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.model import DENIED, LIMITED, NODE, Flow, Obstacle, Passage
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import read_nftables_listing
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import summary
from fakes.evidence import RECORDED, Hosts, container, recorded

from .findings import diagnose
from .test_diagnose import lose_pings

ADDRESSES = {"node1": "10.97.0.11", "node2": "10.97.0.12", "node3": "10.97.0.13"}


@pytest.fixture
def hosts() -> Hosts:
    """Each node has tested port 8080 of all nodes."""
    found = recorded()
    known = {name: each["membership"]["node_addr"] for name, each in found.items()}
    ADDRESSES.update(known)
    for evidence in found.values():
        evidence["requests"] = [{"address": address, "port": 8080, "sent": 2, "failed": {}} for address in known.values()]
    return found


def only(hosts: Hosts) -> Finding:
    (finding,) = diagnose(hosts)
    return finding


def notes(hosts: Hosts) -> list[str]:
    return [" | ".join(note.shown().values()) for note in find_notes(read_cluster(hosts))]


def close(hosts: Hosts, target: str, senders: tuple[str, ...] = (), outcome: str = "timed out") -> None:
    """The connections of some hosts to a port fail, by default those of all others."""
    for name in senders or set(hosts) - {target}:
        next(each for each in hosts[name]["requests"] if each["address"] == ADDRESSES[target])["failed"] = {outcome: 2}


def firewall(chains: Any = ()) -> dict[str, Any]:
    """What the evidence has for the rules of a healthy node."""
    saved = (RECORDED / "engine-28.5" / "node1.iptables").read_text()
    host = SimpleNamespace(has=("iptables-save", "ipset").__contains__, output=lambda command: "" if "ipset" in command.argv else saved)
    swarm = Swarm("10.97.0.12", "eth0", [], 4789, manager=False, published=(8080,), gateway="172.18.0.1")
    return read_firewall(cast(Host, host), swarm, True, chains)


def test_rules_that_cannot_be_read_are_named(hosts: Hosts, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_nftables_listing, "LIBRARY", "libmissing.so.1")
    chains = [{"family": "inet", "table": "hardening", "name": "forward", "drops": True}]
    assert firewall(chains=[{"family": "ip", "table": "filter", "name": "FORWARD", "drops": True}])["unread"] == {}
    hosts["node2"]["firewall"] = firewall(chains=chains)
    (note,) = notes(hosts)
    assert note.startswith("not_checked | node2 | rules of nftables | the kernel has the chain inet hardening forward (policy drop)")
    assert summary(diagnose(hosts), hosts, find_notes(read_cluster(hosts))).endswith("Not everything was checked.")
    close(hosts, "node2")
    finding = only(hosts)
    assert (finding.id, finding.host, finding.repair) == ("F118", "node2", None)
    assert finding.seen == "4 of 4 connections to port 8080/tcp of web on node2 failed (timed out)"
    assert finding.cause.startswith("not known") and "inet hardening forward" in finding.cause


def test_a_port_that_is_closed_between_all_nodes_is_not_checked(hosts: Hosts) -> None:
    """A security group can open it for a load balancer only."""
    close(hosts, "node1")
    close(hosts, "node2")
    assert (only(hosts).id, notes(hosts)) == ("F118", [])
    close(hosts, "node3")
    assert diagnose(hosts) == ()
    assert "closed between all nodes" in notes(hosts)[0]


def test_a_limited_port_and_a_sender_that_may_not_connect_are_no_findings(hosts: Hosts) -> None:
    close(hosts, "node3", ("node1",))
    close(hosts, "node2")
    stop_nodes(hosts, Obstacle(LIMITED, "", "the limit excludes them"))
    assert diagnose(hosts) == ()
    assert "swarm_published" in notes(hosts)[0]


def stop_nodes(hosts: Hosts, obstacle: Obstacle) -> None:
    flow = Flow(NODE, "tcp", ADDRESSES["node1"], ADDRESSES["node2"], 8080, "eth0")
    hosts["node2"]["flows"] = [asdict(Passage(flow, (), [obstacle]))]


def test_a_rule_for_the_nodes_counts_if_their_connections_fail(hosts: Hosts) -> None:
    rule = "iptables: -A FORWARD -s 10.97.0.0/24 -j DROP"
    stop_nodes(hosts, Obstacle(DENIED, rule, "a rule drops the packets", is_selective=True, commands=["iptables -D FORWARD 1"]))
    assert diagnose(hosts) == ()
    close(hosts, "node2")
    finding = only(hosts)
    assert (finding.id, finding.host, finding.repair) == ("F63", "node2", None)
    assert finding.cause.endswith(rule) and finding.whole_fix.endswith("iptables -D FORWARD 1")


def test_a_host_that_is_a_container_leaves_the_limit_of_conntrack_to_its_outer_host(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["parameters"] = {f"net/netfilter/nf_conntrack_{name}": "1000" for name in ("count", "max")}
    assert (only(hosts).id, only(hosts).repair) == ("F32", None)
    assert "outer host" in only(hosts).fix


def test_a_program_that_hangs(hosts: Hosts) -> None:
    for name in hosts:
        close(hosts, name, tuple(hosts), "no answer")
    assert "no program sends data or closes them" in only(hosts).cause


def test_a_state_of_the_host_explains_its_requests(hosts: Hosts) -> None:
    close(hosts, "node2")
    hosts["node2"]["kernel"]["parameters"]["net/ipv4/ip_forward"] = "0"
    assert (only(hosts).id, len(only(hosts).explains)) == ("F28", 1)


@pytest.mark.parametrize(
    ("sockets", "cause"),
    [
        ({"80/tcp": ["0.0.0.0"]}, "the program listens on 80/tcp, not on 8080/tcp"),
        ({"8080/udp": ["::"]}, "the program listens on 8080/udp, not on 8080/tcp"),
        ({"8080/tcp": ["::ffff:127.0.0.1"]}, "the program listens on 8080/tcp of ::ffff:127.0.0.1 only"),
        ({"8080/tcp": ["10.20.1.9"]}, "the program listens on 8080/tcp of 10.20.1.9 only"),
        ({}, "the program listens on no port"),
    ],
)
def test_where_the_program_listens(hosts: Hosts, sockets: dict[str, list[str]], cause: str) -> None:
    container(hosts, "node1", "web")["listening"] = sockets
    close(hosts, "node1", tuple(hosts), "connection refused")
    assert only(hosts).cause == cause


@pytest.mark.parametrize(("protocol", "targets", "found"), [("tcp", [443], ["F110"]), ("udp", [443], []), ("tcp", [21, 22, 23], [])])
def test_ranges_and_udp_can_be_closed_beside_an_open_port(hosts: Hosts, protocol: str, targets: list[int], found: list[str]) -> None:
    web = next(each for each in hosts["node1"]["swarm"]["services"] if each["name"] == "web")
    web["ports"] += [{"protocol": protocol, "target": port, "published": port, "mode": "host"} for port in targets]
    assert ([each.id for each in diagnose(hosts)], len(notes(hosts))) == (found, 0 if found else 1)


def test_real_connections_are_counted() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))

        def accept_and_close() -> None:
            server.accept()[0].close()

        thread = threading.Thread(target=accept_and_close, daemon=True)
        thread.start()
        found = request_ports([server.getsockname(), closed.getsockname(), closed.getsockname()], {})
    assert [(each["sent"], each["failed"]) for each in found] == [(1, {}), (2, {"connection refused": 2})]


def lose_esp(hosts: Hosts) -> None:
    for name, evidence in hosts.items():
        for ping in evidence["pings"]:
            if ping["network"] == "back" and (name == "node2" or ping["vtep"] == ADDRESSES["node2"]):
                ping.update(full=False, small=False)


def test_usual_settings_are_not_blamed_for_lost_packets(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["parameters"]["net/ipv4/conf/all/rp_filter"] = "1"
    hosts["node2"]["kernel"]["rules"] += ["from all fwmark 0x80000/0xff0000 unreachable", "from all lookup 52"]
    lose_esp(hosts)
    assert only(hosts).id == "F04"
    hosts["node2"]["kernel"]["rules"].append("from 172.18.0.0/16 ipproto 6 dport 25 prohibit")
    assert only(hosts).id == "F04"


def test_a_router_that_answers_for_all_nodes_is_not_blamed(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["neighbors"] = dict.fromkeys((ADDRESSES["node1"], ADDRESSES["node3"]), "12:34:56:78:9a:bc")
    hosts["node2"]["reach"][ADDRESSES["node3"]]["7946/tcp"] = "timed out"
    assert (only(hosts).id, only(hosts).cause[:9]) == ("F01", "not known")


def test_another_gateway_is_a_finding_only_if_it_is_the_one_that_does_not_answer(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["routes"]["0.0.0.0/0"] = "10.97.0.99"
    for answers, found in (((True, True, True), []), ((False, False, False), []), ((True, False, True), [("F13", "node2")])):
        for evidence, answer in zip(hosts.values(), answers, strict=True):
            evidence["gateway_answers"] = answer
        assert [(each.id, each.host) for each in diagnose(hosts)] == found


def test_failed_requests_alone_do_not_blame_a_filter(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["shaped"]["eth0"] = "clsact"
    close(hosts, "node2")
    assert only(hosts).id == "F118"


@pytest.mark.parametrize(("version", "identity"), [("28.5.2", "F47"), ("29.1.0", "F50")])
def test_only_some_versions_have_other_ipsec_states(hosts: Hosts, version: str, identity: str) -> None:
    hosts["node2"]["engine"]["version"] = version
    for state in hosts["node2"]["kernel"]["ipsec"]["states"]:
        state["spi"] = 1 if state["from"] == ADDRESSES["node1"] else state["spi"]
    lose_pings(hosts, "node2", "back", peer="node1")
    assert (only(hosts).id, bool(only(hosts).repair)) == (identity, identity == "F47")


def test_a_namespace_that_was_not_read_is_not_missing(hosts: Hosts) -> None:
    del hosts["node3"]["namespaces"]["ingress_sbox"]
    hosts["node3"]["unread_namespaces"] = ["ingress_sbox"]
    assert (diagnose(hosts), notes(hosts)) == ((), ["not_checked | node3 | namespace ingress_sbox | the module cannot read it"])


def test_a_problem_of_a_node_has_a_sentence_as_its_cause(hosts: Hosts) -> None:
    hosts["node3"]["host"]["clock_offset"] = -900.0
    assert "behind" in only(hosts).cause


@pytest.mark.parametrize("in_play", [False, True])
def test_a_windows_node_is_not_checked(hosts: Hosts, in_play: bool) -> None:
    nodes = hosts["node1"]["swarm"]["nodes"]
    nodes.append({**nodes[-1], "id": "w", "hostname": "WIN1", "role": "worker", "address": "10.97.0.50", "os": "windows"})
    hosts.update({"win1": {"error": "no Python", "unreachable": False}} if in_play else {})
    assert diagnose(hosts) == ()
    assert notes(hosts)[0] == "not_checked | WIN1 | node | it is a Windows node, and the tests run only on Linux"


def test_an_empty_node_is_a_hint(hosts: Hosts) -> None:
    for task in hosts["node1"]["swarm"]["tasks"]:
        task["node"] = hosts["node1"]["membership"]["node_id"] if task["slot"] else task["node"]
    (note,) = notes(hosts)
    assert note.startswith("hint | node2, node3 | node | it runs no task of a replicated service") and note.endswith("playbook rebalance")
    for node in hosts["node1"]["swarm"]["nodes"]:
        node["availability"] = "active" if node["hostname"] == "node1" else "drain"
    assert notes(hosts) == []


def test_an_interrupted_replacement_of_the_ingress_network_restarts_nothing(hosts: Hosts) -> None:
    networks = hosts["node1"]["swarm"]["networks"]
    next(each for each in networks if each["ingress"]).update(name="meshwork-ingress-bypass", ingress=False)
    del hosts["node3"]["namespaces"]["ingress_sbox"]
    assert (only(hosts).id, only(hosts).repair) == ("F123", None)


@pytest.mark.parametrize(
    ("address", "network", "is_named"), [("127.0.0.1", "bridge", True), ("0.0.0.0", "bridge", False), ("127.0.0.1", "", False)]
)
def test_the_address_of_the_engine_is_named_for_a_port_in_host_mode(hosts: Hosts, address: str, network: str, is_named: bool) -> None:
    web = next(service for service in hosts["node1"]["swarm"]["services"] if service["name"] == "web")
    web["ports"][0]["mode"] = "host"
    name, task = next((name, task) for name in hosts for task in hosts[name]["containers"] if task["service"] == "web")
    task["networks"].update({network: "172.17.0.2"} if network else {})
    hosts[name]["settings"] = {"error": "", "live_restore": False, "without_iptables": False, "ip": address}
    close(hosts, name, tuple(hosts))
    (finding,) = [finding for finding in diagnose(hosts) if finding.id == "F118"]
    assert (address in finding.cause and "`ip: null` in engine_daemon" in finding.fix) is is_named
