# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`state: absent` beside the real rules of another firewall."""

import re
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal import read
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.plan import SwarmStatus

from ..guard_service.test_guard import apply
from ..guard_service.test_guard_kernel import CLOSED, node, pytestmark, shell

__all__ = ["node", "pytestmark"]

NODES = ["10.9.0.11", "10.9.0.12"]
MANAGER = SwarmStatus(NODES, is_manager=True, has_encrypted=True)
DROP = "iptables -P INPUT DROP"
ALL = "2377/tcp, 7946/tcp, 7946/udp, ESP and 4789/udp"


@pytest.fixture
def removal(node: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> Any:
    """Sets the rules of the user and then ours. Returns a function that plans their removal."""
    shell("ip link add eth0 up type bridge; ip address add 10.9.0.11/24 dev eth0")

    def plan(**more: Any) -> Any:
        work = FirewallWork({**options, "state": "absent", **more}, node)
        return work.plan(work.read())

    def build(rules: str, member: SwarmStatus | None = MANAGER, **changes: Any) -> Any:
        monkeypatch.setattr(read, "read_member", lambda _host: member)
        shell(rules)
        apply(node, options, **{"peers": NODES, "published": [], **changes})
        return plan

    return build


@pytest.mark.parametrize(
    ("rules", "blocked"),
    [
        (DROP, ALL),
        ("iptables -A INPUT -p tcp -j ACCEPT; iptables -A INPUT -p udp -j ACCEPT; iptables -A INPUT -j REJECT", "ESP"),
        (f"{DROP}; iptables -N OWN; iptables -A INPUT -p tcp -g OWN; iptables -A INPUT -j ACCEPT", "2377/tcp and 7946/tcp"),
        (f"{DROP}; iptables -A INPUT -i eth1 -j ACCEPT; iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT", ALL),
        (CLOSED, ALL),
        (f"{CLOSED}; nft 'add rule inet own input ip saddr 10.9.0.0/24 meta l4proto {{ tcp, udp }} accept'", "ESP"),
    ],
)
def test_the_printed_commands_end_the_refusal(removal: Any, rules: str, blocked: str) -> None:
    plan = removal(rules)
    refused = plan()
    (problem,) = refused.problems
    assert problem.reason.endswith(f"blocks {blocked} from 10.9.0.12")
    assert not refused.steps
    shell(re.findall("`(.*)`", problem.fix)[0])
    accepted = plan()
    assert accepted.steps
    assert not accepted.problems
    assert "may block" not in str(accepted.warnings)


@pytest.mark.parametrize(
    ("rules", "member"),
    [
        (f"{DROP}; iptables -A INPUT -m mark --mark 1 -j ACCEPT", MANAGER),
        (f"{DROP}; iptables -N OWN; iptables -A OWN -j ACCEPT; iptables -A INPUT -m mark --mark 1 -j OWN", MANAGER),
        (f"{CLOSED}; nft add rule inet own input ether saddr 02:00:00:00:00:01 accept", MANAGER),
        (DROP, SwarmStatus()),
        (DROP, SwarmStatus(NODES[:1], is_manager=True, has_encrypted=True)),
    ],
    ids=["mark", "jump", "MAC address", "Docker does not answer", "no other live node"],
)
def test_an_uncertain_block_is_a_warning(removal: Any, rules: str, member: SwarmStatus) -> None:
    plan = removal(rules, member)()
    assert not plan.problems
    assert f"may block {ALL} from 10.9.0.12" in plan.warnings[-1]


@pytest.mark.parametrize(
    ("rules", "member", "more"),
    [
        (f"{DROP}; iptables -A INPUT -i eth0 -s 10.9.0.0/24 -d 10.9.0.11 -j ACCEPT", MANAGER, {}),
        (f"{DROP}; iptables -A INPUT -s 10.9.0.0/24 ! -p 50 -j ACCEPT", SwarmStatus(NODES, is_manager=True), {}),
        (DROP, None, {}),
        (DROP, MANAGER, {"_without_swarm": True}),
    ],
    ids=["allowed", "no encrypted network", "in no swarm", "reset"],
)
def test_a_harmless_removal_has_no_message(removal: Any, rules: str, member: SwarmStatus | None, more: dict[str, Any]) -> None:
    plan = removal(rules, member)(**more)
    assert plan.steps
    assert (plan.problems, plan.warnings) == ((), ())


def test_a_data_path_on_another_network_is_not_refused(removal: Any) -> None:
    shell("ip link add eth1 up type bridge; ip address add 10.8.0.11/24 dev eth1")
    allowed = ("-i eth1", "-p tcp", "-p udp --dport 7946")
    rules = "; ".join([DROP, *(f"iptables -A INPUT {match} -j ACCEPT" for match in allowed)])
    plan = removal(rules, peers=[*NODES, "10.8.0.11", "10.8.0.12"])
    assert not plan().problems
    shell("iptables -D INPUT -i eth1 -j ACCEPT")
    assert plan().problems[0].reason.endswith("blocks ESP and 4789/udp from 10.8.0.12 and 10.9.0.12")


def test_the_plan_names_each_port_that_opens(removal: Any) -> None:
    limits = [{"port": port, "protocol": "tcp", "sources": ["peers"]} for port in ("8082", "9000-9009")]
    single, ports, of_swarm = removal("true", published=limits)().steps[-1].impact.split("; ")[-3:]
    assert single.startswith("port 8082/tcp opens")
    assert ports.startswith("port 9000-9009/tcp opens")
    assert "outside of the swarm can reach 2377/tcp, 7946/tcp, 7946/udp and 4789/udp" in of_swarm
