# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host that filters its output, and one that rejects listed clients. The rules are real, in a network namespace of the test."""

import re
import socket
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Commands
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import BACKENDS, FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import rollback_actions
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import apply_iptables_boot, firewalld_outgoing
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_firewalld_nftables import FirewalldOnNftables
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal import read
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.removal.plan import SwarmStatus

from .guard_service.test_guard import apply, planned, repaired
from .guard_service.test_guard_kernel import CLOSED, node, pytestmark, shell
from .test_limits import deploy, limit

__all__ = ["node", "pytestmark"]

PEER, PEER6, STRANGER = "10.9.0.12", "fd00:9::12", "10.9.0.99"
OUTPUT_CHAIN = "nft 'add table inet own; add chain inet own output { type filter hook output priority 0; }'"
NO_OUTPUT = {
    "iptables": "iptables -P OUTPUT DROP; ip6tables -P OUTPUT DROP",
    "nftables": f"{CLOSED}; {OUTPUT_CHAIN}; nft add rule inet own output drop",
}
EGRESS_POLICY = '<policy target="DROP"><ingress-zone name="HOST"/><egress-zone name="ANY"/></policy>'
each_backend = pytest.mark.parametrize("backend", NO_OUTPUT)


@pytest.fixture(autouse=True)
def network(node: Any, options: dict[str, Any]) -> None:
    shell("ip link add eth0 up type bridge; ip address add 10.9.0.11/24 dev eth0; ip address add fd00:9::11/64 dev eth0 nodad")
    options["peers"] = [*options["peers"], PEER6]


def can_send(address: str = PEER, port: int = 7946) -> bool:
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sender:
        try:
            sender.sendto(b"", (address, port))
        except PermissionError:
            return False
    return True


def follow(warning: str) -> None:
    shell(re.findall("`(.*)`", warning)[0])


@each_backend
def test_only_the_ports_of_the_swarm_open_to_the_peers(node: Any, options: dict[str, Any], backend: str) -> None:
    shell(NO_OUTPUT[backend])
    apply(node, options, backend=backend, role="worker")
    assert can_send() and can_send(PEER6) and can_send(port=4789)
    assert not can_send(STRANGER) and not can_send(port=53)
    again = planned(node, options, backend=backend, role="worker")
    assert (again.steps, again.warnings, again.faults) == ((), (), ())
    assert f"2377/tcp to {PEER} on eth0" in [entry.subject for entry in again.before.permanent[4].outgoing]
    apply(node, options, backend=backend, state="absent", _without_swarm=True)
    assert not can_send() and "meshwork" not in shell("nft list ruleset").lower()


@each_backend
def test_the_guard_and_a_deploy_keep_the_output_open(node: Any, options: dict[str, Any], backend: str) -> None:
    shell(NO_OUTPUT[backend])
    apply(node, options, backend=backend, block_local_vxlan=True)
    assert deploy(node, limit(9000, "peers")).problems == ()
    shell(f"nft flush ruleset; {NO_OUTPUT[backend]}")
    assert not can_send()
    repaired(node)
    assert can_send() and not can_send(port=4789)


@each_backend
def test_absent_waits_for_rules_that_open_the_output(node: Any, options: dict[str, Any], monkeypatch: Any, backend: str) -> None:
    monkeypatch.setattr(read, "read_member", lambda _host: SwarmStatus(["10.9.0.11", PEER], is_manager=True))
    shell(NO_OUTPUT[backend])
    apply(node, options, backend=backend, peers=["10.9.0.11", PEER])
    work = FirewallWork({**options, "state": "absent"}, node)
    problems = work.plan(work.read()).problems
    assert "outgoing" in str(problems)
    for problem in problems:
        follow(problem.fix)
    apply(node, options, state="absent")
    assert can_send() and can_send(port=4789)


def test_the_unit_of_iptables_opens_the_output_at_boot(node: Any, options: dict[str, Any], tmp_path: Any) -> None:
    shell(NO_OUTPUT["iptables"])
    apply(node, options)
    shell(f"nft flush ruleset; {NO_OUTPUT['iptables']}")
    for path, text in node.files.items():
        (tmp_path / path.rpartition("/")[2]).write_text(text)
    for command in re.findall("ExecStart=-?(.*)", node.files[apply_iptables_boot.UNIT_FILE]):
        shell(command.replace(apply_iptables_boot.FOLDER, str(tmp_path)))
    assert can_send() and can_send(PEER6)


@each_backend
def test_a_rollback_restores_the_output_of_before(node: Any, options: dict[str, Any], backend: str) -> None:
    apply(node, options, backend=backend)
    shell(NO_OUTPUT[backend])
    for changes, was_open in (({}, False), ({"peers": ["10.9.0.11"]}, True)):
        plan = planned(node, options, backend=backend, **changes)
        apply(node, options, backend=backend, **changes)
        assert can_send() != was_open
        node.do(Commands(tuple(rollback_actions(plan, BACKENDS[backend](node)))))
        assert can_send() == was_open
        apply(node, options, backend=backend)


@pytest.mark.parametrize(
    ("backend", "rules"),
    [
        ("iptables", "iptables -A OUTPUT -p tcp --dport 25 -j REJECT; iptables -A OUTPUT -m owner --uid-owner 33 -j DROP"),
        ("iptables", "iptables -P OUTPUT DROP; iptables -A OUTPUT -o eth0 -j ACCEPT"),
        ("nftables", f"{OUTPUT_CHAIN}; nft add rule inet own output ct state invalid drop"),
    ],
)
def test_a_host_that_reaches_its_peers_sees_no_change(node: Any, options: dict[str, Any], backend: str, rules: str) -> None:
    apply(node, options, backend=backend, block_local_vxlan=True)
    shell(rules)
    plan = planned(node, options, backend=backend)
    assert (plan.steps, plan.warnings, plan.before.runtime[4].outgoing) == ((), (), None)


@pytest.mark.parametrize(("backend", "other"), [("iptables", "nftables"), ("nftables", "iptables")])
def test_the_output_of_another_firewall_gets_its_commands(node: Any, options: dict[str, Any], backend: str, other: str) -> None:
    shell(NO_OUTPUT[other])
    (fault,) = planned(node, options, backend=backend).faults
    assert f"{other} blocks outgoing 2377/tcp" in fault.reason
    follow(fault.fix)
    assert can_send() and can_send(PEER6)
    assert planned(node, options, backend=backend).faults == ()


def test_firewalld_gets_a_second_policy(node: Any, options: dict[str, Any]) -> None:
    daemon = node.start_firewalld()
    node.firewalld_backend = "nftables"
    node.files["/etc/firewalld/policies/egress.xml"] = EGRESS_POLICY
    apply(node, options)
    assert planned(node, options).steps == ()
    shell("nft 'add table inet firewalld; add chain inet firewalld filter_OUTPUT { type filter hook output priority 10; policy drop; }'")
    plan = planned(node, options)
    apply(node, options)
    rules = daemon.policies[firewalld_outgoing.POLICY]["rich rules"]
    assert f'destination address="{PEER}" port port="7946" protocol="udp" accept' in str(rules)
    node.do(Commands(tuple(rollback_actions(plan, FirewalldOnNftables(node, False, True)))))
    assert not rules and firewalld_outgoing.FILE not in node.files
    apply(node, options)
    assert rules and daemon.reloads == 2 and planned(node, options).steps == ()
    apply(node, options, state="absent", _without_swarm=True)
    assert not rules and firewalld_outgoing.FILE not in node.files


@pytest.mark.parametrize("rules", ["iptables -P INPUT DROP; ip6tables -P INPUT DROP", CLOSED])
def test_a_listed_source_that_the_host_rejects_gets_its_command(node: Any, options: dict[str, Any], rules: str) -> None:
    shell(rules)
    published = [limit(9200, "192.0.2.0/24", "fd00:9::1", "peers")]
    apply(node, options, published=published)
    work = FirewallWork({**options, "published": published}, node)
    plan = work.plan(work.read())
    assert plan.warnings == ()
    with socket.create_server(("::", 9200), family=socket.AF_INET6, dualstack_ipv6=True):
        ipv4, ipv6 = planned(node, options, published=published).warnings
        assert f"blocks {PEER} and 192.0.2.0/24," in ipv4 and f"blocks {PEER6} and fd00:9::1," in ipv6
        assert [port["warning"] for port in work.results(plan.after)["_closed_ports"]] == [ipv4, ipv6]
        follow(ipv4)
        follow(ipv6)
        assert planned(node, options, published=published).warnings == ()


def test_a_port_that_docker_forwards_gets_no_warning(node: Any, options: dict[str, Any]) -> None:
    shell("iptables -P INPUT DROP; iptables -t nat -N DOCKER; iptables -t nat -A DOCKER -p tcp --dport 9100 -j DNAT --to 172.18.0.3:80")
    with socket.create_server(("", 9100)):
        assert planned(node, options, published=[limit(9100, "192.0.2.1")]).warnings == ()
