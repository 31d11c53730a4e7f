# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The errors and the differences that a finding shows."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.differences import Difference, ranked
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.investigation import FIRST_LINES, investigate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render
from fakes.evidence import Hosts, recorded

from .test_diagnose import lose_pings


@pytest.fixture
def hosts() -> Hosts:
    found = recorded()
    for number, evidence in enumerate(found.values()):
        parameters = {"net.ipv4.tcp_mem": f"{16000 + number} 22000", "net.ipv4.tcp_sack": "1"}
        state = {"rules": {}, "network parameters": parameters, "programs": {"the kernel": f"6.{number}"}}
        evidence["details"] = {"state": state, "errors": []}
    return found


def findings(hosts: Hosts) -> list[Finding]:
    cluster = read_cluster(hosts)
    return investigate(cluster, find_causes(cluster))


def fail(hosts: Hosts) -> None:
    next(each for each in hosts["node1"]["swarm"]["nodes"] if each["hostname"] == "node3")["state"] = "down"


def state(hosts: Hosts, host: str, part: str) -> dict[str, str]:
    found: dict[str, str] = hosts[host]["details"]["state"][part]
    return found


def log(hosts: Hosts, host: str, text: str, first: float, last: float, **more: Any) -> None:
    now = hosts[host]["clock"]
    hosts[host]["details"]["errors"].append(
        {"source": "dockerd", "count": 1, "text": text, "first": now - first, "last": now - last, **more}
    )


def test_differences_are_no_findings(hosts: Hosts) -> None:
    state(hosts, "node3", "rules")["rule `-j DROP`"] = ""
    assert findings(hosts) == []


def test_only_what_the_working_nodes_agree_on_is_a_difference(hosts: Hosts) -> None:
    fail(hosts)
    state(hosts, "node3", "network parameters")["net.ipv4.tcp_sack"] = "0"
    assert findings(hosts)[0].evidence == ("node3: net.ipv4.tcp_sack is 0; on node1, node2: 1",)


def test_errors_are_recent_and_of_this_node_alone_and_the_earliest_is_first(hosts: Hosts) -> None:
    fail(hosts)
    log(hosts, "node3", "effect", 20, 20)
    log(hosts, "node3", "cause", 200, 5, count=7)
    log(hosts, "node3", "last week", 600000, 600000)
    for number, host in enumerate(hosts):
        log(hosts, host, f"no DNS for 10.0.0.{number}", 30, 30)
    assert findings(hosts)[0].evidence == ("node3 dockerd, 7 times in 3 min: cause", "node3 dockerd, 20 s ago: effect")


def test_an_engine_that_does_not_answer_still_has_its_last_errors(hosts: Hosts) -> None:
    hosts["node3"].update(engine={"error": "No Engine answers"}, networks={}, containers=[], addresses=None, pings=[], reach={})
    log(hosts, "node3", "panic: page 3 already freed", 9000, 9000)
    assert findings(hosts)[0].evidence == ("node3 dockerd, 2 h ago: panic: page 3 already freed",)


def test_many_rules_and_errors_do_not_hide_another_difference(hosts: Hosts) -> None:
    fail(hosts)
    state(hosts, "node3", "network parameters")["net.ipv4.tcp_sack"] = "0"
    for number in range(30):
        state(hosts, "node3", "rules")[f"rule `-s 192.0.2.{number} -j DROP`"] = ""
        log(hosts, "node3", "error " + "x" * number, 10, 10)
    (found,) = findings(hosts)
    assert any("tcp_sack" in line for line in found.evidence[:FIRST_LINES])
    shown = [line for line, _color in render([found], hosts)]
    assert sum(line[11:].startswith("- ") for line in shown) == FIRST_LINES
    assert "  more     30 other observations (-v lists them)" in shown


def test_two_faults_on_one_node_of_the_lab() -> None:
    """The switch drops the VXLAN frames of node3 that carry TCP, and node3 lacks runc."""
    lost, failing = findings(recorded("tcp-lost-and-runc-missing"))
    assert (lost.id, lost.host, failing.id, failing.host) == ("F06", "node3", "F110", "node3")
    assert lost.cause.startswith("they are lost between the hosts: node3 sent packets to node1 (16 of TCP in VXLAN)")
    assert failing.cause.startswith("Docker finds no program runc on the node")
    assert [line[:31] for line in failing.evidence if "node1, node2" in line] == ["node3: program runc is missing;"]


def test_the_timeouts_of_the_engine_leave_room_for_the_differences_behind_lost_packets() -> None:
    hosts = recorded("tcp-lost-and-runc-missing")
    for name, value in (("node1", "0"), ("node2", "0"), ("node3", "1")):
        state(hosts, name, "network parameters").update({f"net.ipv4.parameter_{number}": value for number in range(10)})
    for number in range(30):
        log(hosts, "node3", "timeout " + "x" * number, 10, 10)
    first = findings(hosts)[0].evidence[:FIRST_LINES]
    assert (sum("node1, node2" in line for line in first), sum(line.startswith("node3 containerd") for line in first)) == (5, 2)


def test_a_stopped_manager_is_why_another_one_has_no_leader(hosts: Hosts) -> None:
    hosts["node3"].update(engine={"error": "No Engine answers"}, networks={}, containers=[], addresses=None, pings=[], reach={})
    hosts["node3"]["units"]["docker"].update(active="inactive", state="dead")
    hosts["node3"]["membership"]["role"] = hosts["node3"]["host"]["certificate"]["role"] = "manager"
    hosts["node1"]["membership"].update(error="The swarm does not have a leader", live_manager=False)
    hosts["node1"]["swarm"] = None
    first = findings(hosts)[0]
    assert (first.id, first.host, str(first.repair)) == ("F40", "node3", "systemctl start docker")


def report(hosts: Hosts, details: bool = False) -> str:
    return "\n".join(line for line, _color in render(findings(hosts), hosts, details))


def test_the_evidence_of_another_fault_needs_the_details() -> None:
    hosts = recorded("tcp-lost-and-runc-missing")
    lost, failing = report(hosts).split("F110")
    assert "runc" not in lost
    assert "program runc is missing" in failing
    assert "closed fifo" not in failing
    assert "closed fifo" in report(hosts, details=True)


def test_an_unknown_cause_shows_the_rule_that_drops_and_not_the_stock_firewall(hosts: Hosts) -> None:
    hosts["node3"]["reach"]["10.97.0.11"]["7946/tcp"] = "timed out"
    rules = [f"-A ufw-after-input -p udp --dport {port} -j DROP" for port in range(60)]
    rules += ["-A INPUT -i lo -j ACCEPT", "-A INPUT -m ttl --ttl-lt 65 -j DROP"]
    state(hosts, "node3", "rules").update({f"rule `{rule}`": "" for rule in rules})
    assert [rule for rule in rules if rule in report(hosts)] == rules[-1:]


def test_a_difference_with_a_port_of_the_symptom_is_first_and_then_the_one_with_most_words() -> None:
    names = ["rule `-s 10.1.1.53 -j DROP`", "rule `-i bridge -j DROP`", "rule `-i bridge --comment resolver -j DROP`", "rule `--dport 53`"]
    found = [Difference("node3", ["node1"], "rules", name, "", None) for name in names]
    found.append(Difference("node3", ["node1"], "settings", "dns in daemon.json", "resolver.example:53", None))
    ordered = ranked(found, ("rules", "settings"), "the resolver behind the bridge does not answer on port 53")
    assert [found.index(difference) for difference in ordered] == [4, 3, 2, 1, 0]


def test_the_source_of_an_error_ranks_no_difference() -> None:
    socket = Difference("node3", ["node1"], "listeners", "a socket of dockerd on *:8080/tcp", None, "")
    sysctl = Difference("node3", ["node1"], "network parameters", "net.ipv4.conf.eth0.arp_ignore", "8", "0")
    assert ranked([socket, sysctl], ("listeners", "network parameters"), "ARP 10, 10 node3 dockerd: no route to host") == [sysctl, socket]


def test_a_rule_that_drops_packets_only_on_the_failing_node_is_the_first_evidence(hosts: Hosts) -> None:
    for host in hosts.values():
        host["details"]["drops"] = {"iptables -t filter -P INPUT DROP": 900}
    hosts["node3"]["details"]["drops"]["iptables -t raw -A PREROUTING -m u32 --u32 0x0 -j DROP"] = 12
    lose_pings(hosts, "node3", "ingress", "front")
    (found,) = findings(hosts)
    counted = "node3: during the tests, the counter of `iptables -t raw -A PREROUTING -m u32 --u32 0x0 -j DROP` rose by 12"
    assert [line for line in found.evidence if "counter" in line] == [found.evidence[0]] == [counted]
    assert counted not in found.background
