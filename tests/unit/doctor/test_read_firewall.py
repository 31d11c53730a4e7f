# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the evidence shows of the rules of a host."""

from __future__ import annotations

from typing import Any, cast

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._evidence.read_firewall import Swarm, read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._system.host import Host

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
    assert read(Rules(nat=f"{rule}\n"))["published"]["8080/tcp"] == {"to": ":22", "rule": f"iptables: -t nat {rule}", "denied": ""}
