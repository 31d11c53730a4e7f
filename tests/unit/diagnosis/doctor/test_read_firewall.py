# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the evidence shows of the rules of a host."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any, cast

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import Swarm, read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_published_ports import parse_rules
from fakes.evidence import RECORDED

SWARM = Swarm("10.0.0.11", "eth0", ["10.0.0.12"], 4789, manager=True, published=(8080,), gossip=("10.0.0.11", "eth0"))
DOCKER = "-A PREROUTING -j DOCKER-INGRESS\n-A DOCKER-INGRESS -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.18.0.2:8080\n"


class Rules:
    """A host with iptables."""

    def __init__(self, filtered: str = "", nat: str = "") -> None:
        self.saved = (
            f"*nat\n:PREROUTING ACCEPT [0:0]\n:DOCKER-INGRESS - [0:0]\n{nat}{DOCKER}COMMIT\n"
            f"*filter\n:INPUT ACCEPT [0:0]\n:FORWARD ACCEPT [0:0]\n:OUTPUT ACCEPT [0:0]\n{filtered}COMMIT\n"
        )

    def has(self, program: str) -> bool:
        return program == "iptables-save"

    def output(self, command: Command) -> str:
        return self.saved


def read(rules: Rules) -> dict[str, Any]:
    return read_firewall(cast(Host, rules), SWARM, uses_iptables=True)


def test_the_rules_of_docker_close_nothing() -> None:
    found = read(Rules())
    assert found["denied"] == []
    assert found["published"]["8080/tcp"]["to"] == "172.18.0.2:8080"


@pytest.mark.parametrize(
    ("rule", "port", "direction"),
    [
        ("-A INPUT -p udp -m udp --dport 4789 -j DROP", "4789/udp", "in"),
        ("-A OUTPUT -p tcp -m tcp --sport 7946 -j DROP", "7946/tcp", "in"),
        ("-A INPUT -p tcp -m tcp --sport 7946 -j DROP", "7946/tcp", "out"),
        ("-A INPUT -p udp -m udp --dport 4789 -m length --length 1000:65535 -j DROP", "4789/udp", "in"),
    ],
    ids=["request", "reply to a peer", "reply of a peer", "large packets"],
)
def test_rules_that_close_ports(rule: str, port: str, direction: str) -> None:
    denied = read(Rules(f"{rule}\n"))["denied"]
    assert {(each["port"], each["direction"], each["rule"]) for each in denied} >= {(port, direction, f"iptables: {rule}")}
    assert {each["uncertain"] for each in denied} == {"--length" in rule}


def test_a_redirected_port_between_the_nodes_is_closed() -> None:
    rule = "-A PREROUTING -p udp -m udp --dport 4789 -j REDIRECT --to-ports 9"
    denied = read(Rules(nat=f"{rule}\n"))["denied"]
    assert {(each["port"], each["rule"]) for each in denied} >= {("4789/udp", f"iptables: -t nat {rule}")}


def test_a_published_port_that_another_rule_redirects() -> None:
    rule = "-A PREROUTING -p tcp -m tcp --dport 8080 -j REDIRECT --to-ports 22"
    assert read(Rules(nat=f"{rule}\n"))["published"]["8080/tcp"] == {
        "to": ":22",
        "rule": f"iptables: -t nat {rule}",
        "foreign": True,
        "denied": "",
    }


def docker(version: str, table: str = "", *rules: str) -> Rules:
    """The rules of a healthy node, with others in front of those of a table."""
    found = Rules()
    saved = (RECORDED / version / "node1.iptables").read_text()
    before, _star, after = saved.partition(f"*{table}\n") if table else (saved, "", "")
    first = min(after.find("-A "), after.find("COMMIT"), key=lambda place: place if place >= 0 else len(after))
    found.saved = f"{before}*{table}\n{after[:first]}" + "".join(f"{rule}\n" for rule in rules) + after[first:] if table else saved
    return found


VERSIONS = sorted(path.name for path in RECORDED.glob("engine-*"))


@pytest.mark.parametrize("version", VERSIONS)
def test_the_protection_of_containers_in_the_raw_table_closes_no_published_port(version: str) -> None:
    assert "-A PREROUTING -d 172.18.0.2/32 ! -i docker_gwbridge -j DROP" in docker(version).saved
    found = read(docker(version))["published"]["8080/tcp"]
    assert (found["to"], found["denied"]) == ("172.18.0.2:8080", "")


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize(
    ("table", "rule", "denies"),
    [
        # before DNAT, the packet is for the host
        ("raw", "-A PREROUTING -d 10.0.0.11/32 -p tcp -m tcp --dport 8080 -j DROP", True),
        ("mangle", "-A PREROUTING -p tcp -m addrtype --dst-type LOCAL -m tcp --dport 8080 -j DROP", True),
        ("mangle", "-A PREROUTING -d 172.18.0.0/16 -j DROP", False),
        ("mangle", "-A PREROUTING -m conntrack --ctstate DNAT -j DROP", False),
        # before connection tracking, it has no state
        ("raw", "-A PREROUTING -p tcp -m tcp --dport 8080 -m conntrack --ctstate NEW -j DROP", False),
        ("mangle", "-A PREROUTING -p tcp -m tcp --dport 8080 -m conntrack --ctstate NEW -j DROP", True),
        # after DNAT, it is for the container
        ("filter", "-A DOCKER-USER -d 10.0.0.11/32 -j DROP", False),
        ("filter", "-A DOCKER-USER -d 172.18.0.2/32 -j DROP", True),
        ("filter", "-A DOCKER-USER -p tcp -m conntrack --ctorigdst 10.0.0.11 --ctorigdstport 8080 --ctdir ORIGINAL -j DROP", True),
        ("filter", "-A DOCKER-USER -p tcp -m conntrack --ctorigdstport 8081 -j DROP", False),
        ("filter", "-A INPUT -p tcp -m tcp --dport 8080 -j DROP", False),
    ],
)
def test_each_table_sees_the_packet_of_its_place(version: str, table: str, rule: str, denies: bool) -> None:
    assert read(docker(version, table, rule))["published"]["8080/tcp"]["denied"].endswith(rule) is denies


@pytest.mark.parametrize(("port", "denies"), [(9000, True), (80, False)])
def test_a_port_in_host_mode_has_its_published_number_before_dnat(port: int, denies: bool) -> None:
    rules = Rules(nat="-A PREROUTING -p tcp -m tcp --dport 9000 -j DNAT --to-destination 172.18.0.3:80\n")
    rules.saved += f"*raw\n:PREROUTING ACCEPT [0:0]\n-A PREROUTING -p tcp -m tcp --dport {port} -j DROP\nCOMMIT\n"
    assert bool(read_firewall(cast(Host, rules), replace(SWARM, published=(9000,)), True)["published"]["9000/tcp"]["denied"]) is denies


def test_a_port_of_a_container_on_another_bridge_leaves_through_that_bridge() -> None:
    rules = Rules("-A FORWARD -o docker_gwbridge -j DROP\n", "-A PREROUTING -p tcp --dport 8080 -j DNAT --to-destination 172.17.0.2:80\n")
    swarm = replace(SWARM, bridges={"172.17.0.1/16": "docker0", "172.18.0.1/16": "docker_gwbridge"})
    assert read_firewall(cast(Host, rules), swarm, True)["published"]["8080/tcp"]["denied"] == ""


def test_the_security_table_and_translated_outgoing_packets_close_ports() -> None:
    rules = Rules(nat=":OUTPUT ACCEPT [0:0]\n-A OUTPUT -p tcp -m tcp --dport 2377 -j REDIRECT --to-ports 3128\n")
    rules.saved += "*security\n:INPUT ACCEPT [0:0]\n-A INPUT -p udp -m udp --dport 7946 -j DROP\nCOMMIT\n"
    assert {(each["port"], each["direction"]) for each in read(rules)["denied"]} == {("2377/tcp", "out"), ("7946/udp", "in")}


def test_the_routing_mesh_of_engine_29_8_is_in_the_chain_docker() -> None:
    """The rules are from a node with a development version of 29.8."""
    rules = Rules()
    rules.saved = (RECORDED / "without-docker-ingress.iptables").read_text()
    assert "DOCKER-INGRESS" not in rules.saved
    found = read(rules)["published"]["8080/tcp"]
    assert (found["to"], found["denied"]) == ("172.18.0.2:8080", "")
    for_the_firewall = parse_rules(
        rules.saved, mesh="*mangle\n-A PREROUTING -p tcp -m tcp --dport 8080 -j MARK --set-xmark 0x100/0xffffffff"
    )
    assert (for_the_firewall.published, for_the_firewall.missing) == ({(8080, "tcp")}, ())


@pytest.mark.parametrize(
    "rules",
    [
        "-A INPUT -m rpfilter --invert -j DROP",
        "-A INPUT -p udp -m udp --dport 4789 -j NFQUEUE --queue-num 1",
        "-A INPUT -p udp -m udp --dport 4789 -m set --match-set bans src -j DROP",
        "-A INPUT -m mac --mac-source 02:00:00:00:00:01 -j own\n-A INPUT -j DROP\n-A own -j ACCEPT",
        "-A INPUT -p tcp -m tcp --dport 2377 -m recent --update --hitcount 6 -j own\n-A own -j REJECT",
    ],
)
def test_an_unknown_match_closes_no_port(rules: str) -> None:
    assert read(Rules(f"{rules}\n"))["denied"] == []


def test_the_rule_that_denies_the_allowed_clients_is_named_and_not_their_limit() -> None:
    rules = Rules("-A FORWARD -j limit\n-A FORWARD -j REJECT\n-A limit -s 10.5.0.0/16 -j RETURN\n-A limit -j DROP\n")
    assert read(rules)["published"]["8080/tcp"]["denied"] == "iptables: -A FORWARD -j REJECT"


def test_a_goto_can_exempt_a_port_from_its_translation() -> None:
    found = read(Rules(nat=":own - [0:0]\n-A PREROUTING -p tcp -g own\n"))["published"]["8080/tcp"]
    assert (found["to"], found["exempt"]) == ("", "iptables: -t nat -A PREROUTING -p tcp -g own")


@pytest.mark.parametrize("version", VERSIONS)
def test_other_names_of_chains_and_another_match_for_the_vni_are_no_fault(version: str) -> None:
    rules = docker(version)
    rules.saved = re.sub("DOCKER(?!-USER)", "MOBY", rules.saved).replace("-m bpf --bytecode", "-m future --code")
    found = read_firewall(cast(Host, rules), replace(SWARM, encrypted=[4099], gateway="172.18.0.1"), True)
    port = found["published"]["8080/tcp"]
    assert (port["to"], port["foreign"], port["denied"]) == ("172.18.0.2:8080", False, "")
    assert found["egress"] == {"translated": True, "denied": "", "exempt": ""}
    assert found["encryption"] == {"4099": {"marked": True, "guarded": True}}
