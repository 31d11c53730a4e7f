# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the evidence shows of the rules of a host."""

import re
from dataclasses import replace
from typing import Any, cast

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import nf_tables
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import Swarm, read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.published_ports import parse_rules
from fakes.evidence import RECORDED

from ...firewall.test_read_published_ports import unlisted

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
    return read_firewall(cast(Host, rules), SWARM, has_iptables=True)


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


def docker(version: str) -> Rules:
    """The rules of a healthy node."""
    found = Rules()
    found.saved = (RECORDED / version / "node1.iptables").read_text()
    return found


VERSIONS = sorted(path.name for path in RECORDED.glob("engine-*"))


@pytest.mark.parametrize("table", ["filter", "nat", "mangle"])
def test_rules_in_a_table_that_iptables_cannot_list_are_not_judged(monkeypatch: pytest.MonkeyPatch, table: str) -> None:
    rules = docker(VERSIONS[-1])
    rules.saved = unlisted(rules.saved, table)
    monkeypatch.setattr(nf_tables, "read_rules", lambda _table: ["FORWARD", "DOCKER"])
    found = read(rules)
    assert "published" not in found and found["unread"]["rules of iptables"].startswith(f"table ip {table}: ")


def test_a_table_that_a_tool_has_replaced_lacks_the_rules(monkeypatch: pytest.MonkeyPatch) -> None:
    rules = docker(VERSIONS[-1])
    rules.saved = unlisted(rules.saved, "filter")
    monkeypatch.setattr(nf_tables, "read_rules", lambda _table: ["FORWARD"])
    found = read(rules)
    assert (found["has_jumps"], found["replaced"]) == (False, ["filter"])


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
    assert found == {"to": "172.18.0.2:8080"}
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


@pytest.mark.parametrize("version", VERSIONS)
def test_other_names_of_chains_and_another_match_for_the_vni_are_no_fault(version: str) -> None:
    rules = docker(version)
    rules.saved = re.sub("DOCKER(?!-USER)", "MOBY", rules.saved).replace("-m bpf --bytecode", "-m future --code")
    found = read_firewall(cast(Host, rules), replace(SWARM, encrypted=[4099], gateway="172.18.0.1"), True)
    port = found["published"]["8080/tcp"]
    assert port == {"to": "172.18.0.2:8080"}
    assert found["egress"] == {"translated": True}
    assert found["encryption"] == {"4099": {"marked": True, "guarded": True}}


@pytest.mark.parametrize(
    ("later", "command"),
    [
        ("", "iptables -I INPUT 1 -s 10.0.0.12 -p udp --dport 4789 -j ACCEPT"),
        ("-A INPUT -p udp -m policy --dir in --pol none -j DROP\n", "iptables -D INPUT -p udp -j DROP"),
    ],
)
def test_no_fix_leads_past_the_rule_against_cleartext(later: str, command: str) -> None:
    first, *_others = read(Rules(f"-A INPUT -p udp -j DROP\n{later}"))["denied"]
    assert first["fixes"]["10.0.0.12"]["commands"] == [command]
