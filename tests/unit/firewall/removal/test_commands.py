# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands for ufw and firewalld, and what Docker reports about the swarm of a host."""

from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.commands import allow_commands
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.plan import SwarmStatus
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.read import member_of
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.verdicts import End
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.packet import Packet

ESP = Packet("esp", source="10.9.0.12")


def test_a_rule_for_ufw_comes_before_a_rule_that_denies() -> None:
    assert allow_commands("ufw", ESP, End("DROP", "INPUT")) == ["ufw allow proto esp from 10.9.0.12"]
    denied = End("DROP", "ufw6-user-input", 1)
    assert allow_commands("ufw", Packet("udp", 7946, "fd00::2"), denied) == ["ufw prepend allow proto udp from fd00::2 to any port 7946"]


@pytest.mark.parametrize(
    ("backend", "chain", "command"),
    [
        ("ufw", "OUTPUT", "ufw allow out proto udp to fd00::2 port 7946"),
        ("iptables", "OUTPUT", "ip6tables -A OUTPUT -d fd00::2 -p udp --dport 7946 -j ACCEPT"),
        ("nftables", "inet own output", "nft insert rule inet own output ip6 daddr fd00::2 udp dport 7946 accept"),
        ("firewalld", "inet firewalld filter_OUT_policy_egress", "--policy=egress --add-rich-rule='rule family=ipv6 destination address="),
        ("firewalld", "OUTPUT_direct", "firewall-cmd --direct --add-rule ipv6 filter OUTPUT -1 -d fd00::2 -p udp --dport 7946 -j ACCEPT"),
    ],
)
def test_the_commands_for_outgoing_packets(backend: str, chain: str, command: str) -> None:
    packet = Packet("udp", 7946, "fd00::1", "fd00::2", from_host=True)
    assert command in allow_commands(backend, packet, End("DROP", chain))[0]


def test_vrrp_needs_no_recent_ufw() -> None:
    now, at_boot = allow_commands("ufw", Packet("vrrp", source="10.9.0.12"), End("DROP", "INPUT"))
    assert now == "iptables -I ufw-before-input -s 10.9.0.12 -p 112 -j ACCEPT"
    assert at_boot.endswith("-A ufw-before-input -s 10.9.0.12 -p 112 -j ACCEPT' /etc/ufw/before.rules")


@pytest.mark.parametrize("chain", ["inet firewalld filter_IN_work", "IN_work", "inet firewalld filter_IN_work_to_HOST", "IN_work_to_HOST"])
def test_a_rule_for_firewalld_is_in_the_zone_that_blocks(chain: str) -> None:
    options = "--zone=work --add-rich-rule='rule family=ipv4 source address=10.9.0.12 protocol value=50 accept'"
    assert allow_commands("firewalld", ESP, End("REJECT", chain, 9)) == [f"firewall-cmd {options}", f"firewall-cmd --permanent {options}"]


@pytest.mark.parametrize(
    ("swarm", "expected"),
    [
        ({"LocalNodeState": "inactive"}, None),
        ({"LocalNodeState": "locked"}, SwarmStatus()),
        ({"LocalNodeState": "active"}, SwarmStatus({"10.9.0.12"}, has_encrypted=True)),
        (
            {"LocalNodeState": "active", "ControlAvailable": True},
            SwarmStatus({"10.9.0.12", "10.9.0.13"}, is_manager=True, has_encrypted=True),
        ),
    ],
)
def test_only_live_nodes_count(swarm: dict[str, Any], expected: SwarmStatus | None) -> None:
    answers = {
        "/info": {"Swarm": swarm},
        "/networks": [{"Id": "mesh", "Ingress": True}, {"Id": "back", "Options": {"encrypted": ""}}],
        "/networks/mesh": {"Peers": [{"IP": "10.9.0.12"}]},
        "/nodes": [{"Status": {"State": "ready", "Addr": "10.9.0.13"}}, {"Status": {"State": "down", "Addr": "10.9.0.14"}}],
    }
    engine: Any = SimpleNamespace(get=lambda path, _query=None: answers[path])
    assert member_of(engine) == expected
