# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard restores the rules of Docker. The programs of the firewall, and real connections between network namespaces, judge."""

import os
import random
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished, RemoveFile, WriteFile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import PID_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.netfilter import RulesWatch
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.docker_process import DAEMON_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_guard
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy import read_copy
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.facts import MESH as OF_MESH
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.facts import Binding, Bridge, Facts
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.read_facts import FactsReader
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import read_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_docker import DockerGuard
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_encryption import Encryption
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

from ...diagnosis.flows.node import ADDRESS, AGENT, CLIENT, MESH, SERVER, STRANGER, WEB, Node, shell
from ...diagnosis.flows.test_faults import LONG, SHORT, pytestmark

__all__ = ["pytestmark"]

BRIDGE = "docker_gwbridge"
FLUSH = "nft flush ruleset"
NEIGHBOR6, WEB6 = "fd97::1", "fd18::4"
UNPUBLISHED, PUBLISHED, IN_IPV6 = (STRANGER, WEB, 8080), (STRANGER, AGENT, 8080), (NEIGHBOR6, WEB6, 8086)
OF_CLIENT, OUTGOING = (CLIENT, WEB, 8080), (WEB, SERVER, 8000)
DIRECT_ROUTING = "iptables -t raw -F; iptables -F DOCKER-INGRESS"
ENGINE_27 = f"""iptables -t raw -F; iptables -F; iptables -A FORWARD -j DOCKER-USER
iptables -N DOCKER-ISOLATION-STAGE-1; iptables -N DOCKER-ISOLATION-STAGE-2; iptables -A FORWARD -j DOCKER-ISOLATION-STAGE-1
iptables -A DOCKER-ISOLATION-STAGE-1 -i {BRIDGE} ! -o {BRIDGE} -j DOCKER-ISOLATION-STAGE-2
iptables -A DOCKER-ISOLATION-STAGE-2 -o {BRIDGE} -j DROP
iptables -A FORWARD -o {BRIDGE} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
iptables -A FORWARD -o {BRIDGE} -j DOCKER; iptables -A FORWARD -i {BRIDGE} ! -o {BRIDGE} -j ACCEPT
iptables -A DOCKER -d {AGENT} ! -i {BRIDGE} -o {BRIDGE} -p tcp --dport 8080 -j ACCEPT"""
IP6TABLES = f"ip6tables -N DOCKER; ip6tables -A DOCKER ! -i {BRIDGE} -o {BRIDGE} -j DROP; ip6tables -A FORWARD -o {BRIDGE} -j DOCKER"
IN_MESH, IN_HOST_MODE = (CLIENT, ADDRESS, 8080), (STRANGER, ADDRESS, 9100)
WORKING = {IN_MESH: True, IN_HOST_MODE: True, OUTGOING: True}
TABLES = ("raw", "nat", "filter")
SCRIPT = "for table in raw nat filter; do iptables -t $table -F; iptables -t $table -X; done; iptables -P FORWARD ACCEPT"
NFTABLES = f"""{FLUSH}; nft -f - <<END
table ip docker-bridges {{
    map filter-forward-in-jumps {{ type ifname : verdict; elements = {{ "{BRIDGE}" : jump filter-forward-in__{BRIDGE},
        "docker0" : jump filter-forward-in__docker0 }}; }}
    map nat-postrouting-in-jumps {{ type ifname : verdict; }}
    map nat-postrouting-out-jumps {{ type ifname : verdict; elements = {{ "{BRIDGE}" : jump nat-postrouting-out__{BRIDGE} }}; }}
    chain filter-FORWARD {{ type filter hook forward priority filter; oifname vmap @filter-forward-in-jumps; }}
    chain nat-POSTROUTING {{ type nat hook postrouting priority srcnat; iifname vmap @nat-postrouting-out-jumps; }}
    chain nat-PREROUTING {{ type nat hook prerouting priority dstnat; fib daddr type local counter jump nat-prerouting-and-output; }}
    chain nat-prerouting-and-output {{
        tcp dport 8080 counter dnat to {MESH}:8080 comment "DNAT"
        iifname != "{BRIDGE}" tcp dport 9100 counter dnat to {AGENT}:8080 comment "DNAT"
    }}
    chain raw-PREROUTING {{
        type filter hook prerouting priority raw
        ip daddr {AGENT} iifname != "{BRIDGE}" counter drop comment "DROP DIRECT ACCESS"
    }}
    chain filter-forward-in__docker0 {{ }}
    chain filter-forward-in__{BRIDGE} {{
        ct state established,related counter accept
        ip daddr {MESH} tcp dport 8080 counter accept
        ip daddr {AGENT} tcp dport 8080 counter accept
        counter drop comment "UNPUBLISHED PORT DROP"
    }}
    chain nat-postrouting-out__{BRIDGE} {{ oifname != "{BRIDGE}" ip saddr 172.18.0.0/16 counter masquerade comment "MASQUERADE"; }}
}}
END
"""
HOSTS = {
    "Engine 29": ("", {UNPUBLISHED: False, PUBLISHED: False}),
    "allow-direct-routing": ("iptables -t raw -F", {UNPUBLISHED: True, PUBLISHED: True}),
    "a trusted interface": (f"iptables -t raw -I PREROUTING -d {AGENT} -i eth0 -j ACCEPT", {UNPUBLISHED: False, PUBLISHED: True}),
    "nat-unprotected": (f"{DIRECT_ROUTING}; iptables -R DOCKER 3 ! -i {BRIDGE} -o {BRIDGE} -j ACCEPT", {UNPUBLISHED: True}),
    "Engine 27": (f"{ENGINE_27}; iptables -X DOCKER-FORWARD", {UNPUBLISHED: False, PUBLISHED: True}),
    "internal": (f"iptables -A DOCKER-INTERNAL ! -d 172.18.0.0/16 -i {BRIDGE} -j DROP", {OUTGOING: False}),
    "IPv6": (IP6TABLES, {IN_IPV6: False}),
    "IPv6 without rules of Docker": ("", {IN_IPV6: True}),
    "nftables": (NFTABLES, {UNPUBLISHED: False, PUBLISHED: False}),
}
"""What changes the rules of a recorded node, and the connections that work with the result, or do not."""


def port_rules(number: int, address: str) -> list[tuple[str, str, str]]:
    """Return the table, the command and the rest of each rule with which Docker publishes a port of a container."""
    return [
        ("raw", "-A", f"PREROUTING -d {address} ! -i {BRIDGE} -j DROP"),
        ("nat", "-A", f"DOCKER ! -i {BRIDGE} -p tcp --dport {number} -j DNAT --to-destination {address}:8080"),
        ("filter", "-I", f"DOCKER -d {address} ! -i {BRIDGE} -o {BRIDGE} -p tcp --dport 8080 -j ACCEPT"),
    ]


class Guarded(Host):
    """A node with a guard. Its files and its Engine are in memory, and its programs run in the namespace of the node."""

    iptables = "iptables"

    def __init__(self, node: Node) -> None:
        super().__init__(timeout=120.0)
        self.node, self.files = node, {PID_FILE: "7", guard.WANTED_LINK: "", guard.RUNNING: "", "/proc/net/if_inet6": ""}
        self.bridges = {
            BRIDGE: Bridge("gw", ["172.18.0.0/16", "fd18::/64"], ["eth0"]),
            "docker0": Bridge("default", ["172.17.0.0/16"]),
        }
        self.owners = {MESH: OF_MESH, AGENT: "agent", WEB: "web"}
        self.bindings = {OF_MESH: [Binding("tcp", "", "8080", "8080")], "agent": [Binding("tcp", "0.0.0.0", "9100", "8080")], "web": []}
        self.answers, self.state, self.now = True, "active", 0.0
        self.start()

    def start(self) -> None:
        self.docker = DockerGuard(self, lambda: self.now)

    def facts(self) -> Facts:
        assert self.state in ("active", "reloading"), "a connection to docker.socket starts a Docker that a user stops"
        interfaces = {"docker0", *(name for _index, name in socket.if_nameindex())}
        listening = [binding.name for bindings in self.bindings.values() for binding in bindings]
        return Facts(interfaces, self.bridges, self.answers, self.owners if self.answers else None, self.bindings, listening, encrypts=True)

    def publish(self, number: int, address: str) -> None:
        self.owners[address], self.bindings[address] = address, [Binding("tcp", "0.0.0.0", str(number), "8080")]
        shell("\n".join(f"iptables -t {table} {command} {rule}" for table, command, rule in port_rules(number, address)))

    def unpublish(self, number: int, address: str) -> None:
        del self.bindings[self.owners.pop(address)]
        shell("\n".join(f"iptables -t {table} -D {rule} 2>/dev/null || true" for table, _command, rule in port_rules(number, address)))

    def check(self) -> list[str]:
        """Return the journal of one check, and of the one that follows at once after a doubt."""
        lines: list[str] = []
        self.docker.observe()
        for _check in range(2):
            try:
                lines += apply_guard.repair(self, Encryption(self, can_mark=False), self.docker)
            except SwarmError as error:
                lines.append(str(error))
            if not self.docker.has_doubts:
                break
        return lines

    def stop(self) -> None:
        list(apply_guard.stop(self, Encryption(self, can_mark=False), self.docker))

    def connections(self, expected: dict[Any, bool]) -> dict[Any, bool]:
        return {flow: self.node.connects(*flow, LONG if works else SHORT) for flow, works in expected.items()}

    def reaches(self, flow: Any) -> bool:
        return self.node.connects(*flow, LONG)

    def blocks(self, flow: Any) -> bool:
        return not self.node.connects(*flow, SHORT)

    def run(self, command: Command) -> Finished:
        program, *arguments = command.argv
        if program == "systemctl":
            return Finished(0, f"{self.state}\n", "")
        return super().run(replace(command, argv=(program.replace("iptables", self.iptables), *arguments)))

    def exists(self, path: str) -> bool:
        return path in self.files

    def read(self, path: str) -> str | None:
        return self.files.get(path)

    def write(self, action: WriteFile, mode: int = 0o644) -> None:
        self.files[action.path] = action.text

    def remove(self, action: RemoveFile) -> None:
        self.files.pop(action.path, None)


@pytest.fixture
def guarded(monkeypatch: pytest.MonkeyPatch) -> Iterator[Guarded]:
    """The neighbor has a route to the bridge."""
    monkeypatch.setattr(read_networks, "read_networks", list)
    monkeypatch.setattr(FactsReader, "read", lambda reader, *_options, **_more: reader._host.facts())
    with ExitStack() as stack:
        node = Node(stack)
        shell(f"ip address add fd97::13/64 dev eth0 nodad; ip address add fd18::1/64 dev {BRIDGE} nodad")
        shell("sysctl -qw net.ipv6.conf.all.forwarding=1")
        # a link-local address is the source of neighbor discovery for forwarded packets
        shell(f"for name in eth0 {BRIDGE}; do ip address add fe80::13/64 dev $name nodad; done")
        with node.outside():
            shell(f"ip address add {NEIGHBOR6}/64 dev port0 nodad; ip route add fd18::/64 via fd97::13")
            shell(f"ip route add 172.18.0.0/16 via {ADDRESS}")
        with node.inside():
            shell(f"ip address add {WEB6}/64 dev eth0 nodad; ip route add default via fd18::1")
            stack.enter_context(socket.create_server(("::", 8086), family=socket.AF_INET6))
        yield Guarded(node)


def listed(command: str = "nft list ruleset") -> str:
    return subprocess.run(["sh", "-ec", command], capture_output=True, text=True, check=True, timeout=60).stdout


def rules_of_docker(program: str = "iptables") -> dict[str, list[str]]:
    """Return the lines of each chain in their order, without those for the ports of the swarm."""
    found: dict[str, list[str]] = {}
    for table in TABLES:
        for line in listed(f"{program} -t {table} -S; ip6tables -t {table} -S | sed s/^-./\\&6/").splitlines():
            if "MESHWORK-SWARM" not in line and "MESHWORK-OUTPUT" not in line:
                found.setdefault(" ".join((table, *line.split()[:2])), []).append(line)
    for chain in listed("nft --stateless list table ip docker-bridges 2>/dev/null || true").split("\t}")[:-1]:
        found[chain.partition("{\n\t\t")[0].split()[-1]] = [line for line in chain.splitlines() if line.startswith("\t\t")]
    return found


def flush(guarded: Guarded, command: str = FLUSH) -> list[str]:
    assert guarded.check() == []
    shell(command)
    return guarded.check()


@pytest.mark.parametrize("name", HOSTS)
def test_a_flush_neither_opens_nor_blocks_a_connection(guarded: Guarded, name: str) -> None:
    rules, expected = HOSTS[name]
    expected = {IN_HOST_MODE: True, OUTGOING: True, **expected}
    shell(f"{rules}\niptables -t mangle -F; iptables -t mangle -X")
    before = rules_of_docker()
    assert guarded.connections(expected) == expected
    assert flush(guarded)[0].startswith("restored the rules of Docker for ")
    assert rules_of_docker() == before
    assert guarded.connections(expected) == expected
    assert guarded.check() == []


@pytest.mark.parametrize(
    "command",
    [SCRIPT, "iptables -F", "iptables -F FORWARD", "iptables -F DOCKER", "iptables -t nat -F DOCKER", "iptables -t raw -F"],
)
def test_a_part_of_a_flush_counts(guarded: Guarded, command: str) -> None:
    before, watch = rules_of_docker(), RulesWatch([], apply_guard.OWN_WORDS)
    fingerprint = watch.fingerprint()
    assert guarded.check() == [] and watch.fingerprint() == fingerprint
    shell(command)
    assert watch.fingerprint() != fingerprint
    assert guarded.check()
    assert rules_of_docker() == before


def test_a_flush_of_iptables_legacy(guarded: Guarded) -> None:
    shell(f"iptables-save | grep -v 'MESHWORK' | iptables-legacy-restore; {FLUSH}")
    guarded.iptables = "iptables-legacy"
    before = rules_of_docker("iptables-legacy")
    assert flush(guarded, SCRIPT.replace("iptables", "iptables-legacy"))
    assert rules_of_docker("iptables-legacy") == before
    assert guarded.connections(WORKING) == WORKING


def test_no_port_returns_before_its_limit(guarded: Guarded) -> None:
    """No file has this limit, as with `firewall_persistent: false`."""
    limit = "iptables -t mangle -A PREROUTING -p tcp --dport 9100 -m comment --comment 'meshwork.swarm: published, others' -j DROP"
    shell(limit)
    flush(guarded)
    assert guarded.check() == [] and "DNAT" not in listed("iptables-save") and guarded.reaches(OUTGOING)
    shell(limit)
    guarded.check()
    assert guarded.reaches(IN_MESH) and guarded.blocks(IN_HOST_MODE)


@pytest.mark.parametrize("rules", ["", NFTABLES], ids=["iptables", "nftables"])
def test_a_port_returns_only_if_the_engine_has_it_at_this_address(guarded: Guarded, rules: str) -> None:
    shell(rules)
    guarded.check()
    shell(FLUSH)
    guarded.owners[AGENT], guarded.bindings = "web", {OF_MESH: [], "web": []}
    guarded.check()
    assert "dport" not in listed() and guarded.reaches(OUTGOING)


def test_what_docker_deletes_stays_deleted(guarded: Guarded) -> None:
    guarded.check()
    guarded.unpublish(9100, AGENT)
    before = rules_of_docker()
    assert guarded.check() == []
    assert flush(guarded) and rules_of_docker() == before


@pytest.mark.parametrize("rules", ["", NFTABLES], ids=["iptables", "nftables"])
def test_the_present_rules_win_over_an_old_copy(guarded: Guarded, rules: str, tmp_path: Path) -> None:
    """The port 9100 has moved from one container to another, and a third one has the first address now."""
    save, load = ("nft --stateless list ruleset", f"{FLUSH}; nft -f") if rules else ("iptables-save", "iptables-restore <")
    shell(f"{rules}\n{save} >{tmp_path}/old; sed 's/{AGENT}/{WEB}/; /{WEB}.*DROP/d' {tmp_path}/old >{tmp_path}/new; {load} {tmp_path}/new")
    guarded.owners.update({AGENT: "web", WEB: "agent"})
    assert "removed old rules of Docker for 9100/tcp" in str(flush(guarded, f"{load} {tmp_path}/old"))
    assert f"{AGENT}:8080" not in listed(save) and f"{WEB}:8080" in listed(save)
    assert guarded.reaches(IN_HOST_MODE) and guarded.check() == []


def test_an_old_copy_that_only_adds_a_port(guarded: Guarded, tmp_path: Path) -> None:
    shell(f"iptables-save >{tmp_path}/old")
    guarded.check()
    guarded.unpublish(9100, AGENT)
    guarded.owners[AGENT] = "web"
    shell(f"iptables -t raw -A {port_rules(9100, AGENT)[0][2]}")
    flush(guarded, f"iptables-restore <{tmp_path}/old")
    assert guarded.blocks(IN_HOST_MODE)


def test_an_old_copy_of_an_earlier_engine(guarded: Guarded) -> None:
    before = rules_of_docker()
    flush(guarded, ENGINE_27)
    assert guarded.connections({**WORKING, UNPUBLISHED: False}) == {**WORKING, UNPUBLISHED: False}
    assert "-j DOCKER-ISOLATION" not in listed("iptables-save")
    assert rules_of_docker()["filter -A DOCKER"] == before["filter -A DOCKER"]


def test_rules_that_docker_or_a_tool_adds_again_are_not_doubled(guarded: Guarded, tmp_path: Path) -> None:
    before = rules_of_docker()
    shell(f"iptables-save | grep -v MESHWORK >{tmp_path}/saved")
    flush(guarded)
    shell(f"grep -v '^:DOCKER' {tmp_path}/saved | iptables-restore --noflush")
    guarded.check()
    assert rules_of_docker() == before


def test_a_port_of_the_mesh_that_an_old_copy_has_already_is_not_doubled(guarded: Guarded) -> None:
    """Engine 26 does not look whether the rule exists."""
    before = rules_of_docker()
    flush(guarded, "iptables -t nat -F DOCKER")
    shell(f"iptables -t nat -I DOCKER-INGRESS -p tcp --dport 8080 -j DNAT --to-destination {MESH}:8080")
    guarded.check()
    assert rules_of_docker() == before


OWN_RULES = (
    f"-t nat -A DOCKER -p tcp -m tcp --dport 81 -j DNAT --to-destination {WEB}:8080",
    f"-t nat -A POSTROUTING -s 172.18.0.0/16 ! -o {BRIDGE} -j SNAT --to-source {ADDRESS}",
    "-t nat -A POSTROUTING -s 10.8.0.0/24 ! -o tun0 -j MASQUERADE",
    "-t nat -A POSTROUTING -s 10.0.3.5/32 -d 10.0.3.5/32 -p tcp -m tcp --dport 80 -j MASQUERADE",
    "-t raw -A PREROUTING -d 127.0.0.1/32 ! -i lo -p tcp -m tcp --dport 5432 -j DROP",
    f"-t filter -A FORWARD -i {BRIDGE} ! -o {BRIDGE} -j ACCEPT",
    "-t filter -A DOCKER-USER -j RETURN",
    "-t filter -A DOCKER -s 192.0.2.7/32 -j DROP",
)


def test_the_guard_neither_removes_nor_restores_a_similar_rule_of_an_administrator(guarded: Guarded) -> None:
    guarded.check()
    before = rules_of_docker()
    shell("\n".join(f"iptables {rule}" for rule in OWN_RULES))
    assert guarded.check() == guarded.check() == []
    shell("\n".join(f"iptables {rule.replace('-A', '-D')}" for rule in OWN_RULES))
    assert guarded.check() == [] and rules_of_docker() == before
    shell("\n".join(f"iptables {rule}" for rule in OWN_RULES))
    assert flush(guarded) and rules_of_docker() == before


@pytest.mark.parametrize("address", [WEB, MESH])
@pytest.mark.parametrize("is_first", [True, False], ids=["before the guard", "later"])
def test_a_port_of_an_administrator_outlasts_its_container(guarded: Guarded, address: str, is_first: bool, tmp_path: Path) -> None:
    rule = f"-A DOCKER -p tcp -m tcp --dport 81 -j DNAT --to-destination {address}:8080"
    if is_first:
        guarded.unpublish(82, WEB)
    else:
        guarded.check()
    shell(f"iptables -t nat {rule}; iptables-save >{tmp_path}/saved")
    assert guarded.check() == []
    if not is_first:
        guarded.unpublish(82, WEB)
    for command in ("iptables -F FORWARD", FLUSH):
        guarded.start()
        assert "removed" not in str(flush(guarded, command))
        assert (rule in listed("iptables-save")) == (command != FLUSH)
    shell(f"iptables-restore <{tmp_path}/saved")
    guarded.check()
    assert rule in listed("iptables-save") and f"-d {WEB}/32 ! -i" not in listed("iptables-save -t raw")


@pytest.mark.parametrize("state", ["active", "activating"], ids=["later", "while Docker starts"])
def test_an_old_copy_with_a_port_that_the_guard_has_never_seen(guarded: Guarded, state: str) -> None:
    guarded.state = state
    guarded.check()
    guarded.state = "active"
    shell(f"iptables -t nat -A {port_rules(9101, '172.18.0.9')[1][2]}")
    assert guarded.check() == ["removed old rules of Docker for 9101/tcp (IPv4)"]


def test_the_rules_of_docker_return_to_their_place_between_those_that_the_tool_has_loaded(guarded: Guarded) -> None:
    first, last = "FORWARD -s 192.0.2.7/32 -j DROP", "FORWARD -j DROP"
    shell(f"iptables -I {first}; iptables -A {last}")
    before = rules_of_docker()
    flush(guarded, f"{SCRIPT}; iptables -A {first}; iptables -A {last}")
    assert rules_of_docker() == before


LIMIT = f"iptables -A DOCKER-USER ! -s {CLIENT} -i eth0 -p tcp -m conntrack --ctorigdstport 9100 --ctdir ORIGINAL -j DROP"


def test_the_end_of_a_start_of_docker_is_a_change(guarded: Guarded) -> None:
    guarded.state = "activating"
    guarded.check()
    before = guarded.docker.fingerprint()
    guarded.state = "active"
    assert guarded.docker.fingerprint() != before


def test_a_slow_list_of_the_networks_costs_no_rule(guarded: Guarded, monkeypatch: pytest.MonkeyPatch) -> None:
    before, facts = rules_of_docker(), guarded.facts()
    with monkeypatch.context() as patched:
        patched.setattr(guarded, "facts", lambda: facts._replace(bridges={}, owners={}, is_complete=False))
        flush(guarded, "iptables -F")
    guarded.check()
    assert rules_of_docker() == before


def test_a_port_that_the_guard_has_not_seen_is_named(guarded: Guarded) -> None:
    guarded.check()
    guarded.publish(9101, "172.18.0.9")
    shell(FLUSH)
    journal = [*guarded.check(), *guarded.check(), *guarded.check()]
    assert [line.partition(" (")[0] for line in journal if "site" in line] == ["Docker has no rules for 9101/tcp"]
    assert read_copy.read_lacking(guarded) == ["9101/tcp"] and guarded.reaches(IN_HOST_MODE)
    guarded.unpublish(9101, "172.18.0.9")
    assert read_copy.read_lacking(guarded) == []


def test_a_rule_is_noted_between_two_checks(guarded: Guarded) -> None:
    guarded.check()
    guarded.publish(9101, "172.18.0.9")
    guarded.docker.observe()
    before = rules_of_docker()
    shell(FLUSH)
    guarded.docker.observe()
    assert guarded.check() and rules_of_docker() == before


def test_without_an_answer_of_the_engine_the_bridges_close_and_the_ports_wait(guarded: Guarded) -> None:
    guarded.check()
    guarded.answers = False
    shell(FLUSH)
    guarded.check()
    assert guarded.blocks(UNPUBLISHED) and guarded.reaches(OUTGOING) and "DNAT" not in listed("iptables-save")
    assert guarded.docker.needs_check
    guarded.answers = True
    guarded.check()
    assert guarded.connections(WORKING) == WORKING


def test_a_container_that_starts_keeps_its_rules(guarded: Guarded) -> None:
    guarded.check()
    guarded.publish(9101, "172.18.0.9")
    del guarded.bindings["172.18.0.9"]
    assert flush(guarded, "iptables -F FORWARD") and "172.18.0.9:8080" in listed("iptables-save")


@pytest.mark.parametrize(
    ("files", "state", "names_it"),
    [
        ({PID_FILE: "8"}, "active", True),
        ({PID_FILE: "8", DAEMON_FILE: '{"iptables": false}'}, "active", False),
        ({}, "deactivating", False),
    ],
    ids=["another dockerd", "one without rules", "Docker stops"],
)
def test_a_copy_counts_only_for_its_dockerd(guarded: Guarded, files: dict[str, str], state: str, names_it: bool) -> None:
    guarded.check()
    guarded.files.update(files)
    guarded.state = state
    shell(FLUSH)
    assert ("the guard has no copy" in str(guarded.check())) == names_it
    assert "DOCKER" not in listed() and guarded.blocks(UNPUBLISHED)


@pytest.mark.parametrize("is_paused", [True, False], ids=["paused", "removed"])
def test_the_copy_outlasts_only_a_pause(guarded: Guarded, is_paused: bool) -> None:
    shell(LIMIT)
    flush(guarded)
    if not is_paused:
        del guarded.files[guard.WANTED_LINK]
    guarded.stop()
    shell(FLUSH)
    guarded.start()
    guarded.check()
    assert ("DOCKER" in listed(), "ctorigdstport 9100" in listed("iptables-save")) == (is_paused, is_paused)


@pytest.mark.parametrize("name", ["lan", "br-0123456789ab"])
def test_the_rules_of_a_removed_network_do_not_return_for_the_next_one(guarded: Guarded, name: str) -> None:
    rule = f"DOCKER-FORWARD -i {name} -j ACCEPT"
    guarded.bridges[name] = Bridge("first", ["172.19.0.0/16"])
    shell(f"ip link add {name} type bridge; iptables -A {rule}")
    guarded.check()
    guarded.bridges[name] = Bridge("second", ["172.19.0.0/16"])
    shell(f"iptables -D {rule}")
    assert guarded.check() == []
    assert flush(guarded) and rule not in listed("iptables-save")


@pytest.mark.parametrize("text", ["", "[]", '{"copy": {"process": "7"}}'])
def test_a_file_that_does_not_open_is_replaced(guarded: Guarded, text: str) -> None:
    guarded.files[guard.DOCKER_COPY[4]] = text
    guarded.start()
    assert flush(guarded) and guarded.connections(WORKING) == WORKING


def test_the_chains_of_the_earlier_guard_stay_until_docker_has_its_rules(guarded: Guarded, tmp_path: Path) -> None:
    chain = "iptables -t mangle -N MESHWORK-BRIDGES; iptables -t mangle -A FORWARD -j MESHWORK-BRIDGES"
    shell(f"iptables-save -t filter >{tmp_path}/saved; {FLUSH}; {chain}; iptables -t mangle -A MESHWORK-BRIDGES -o {BRIDGE} -j DROP")
    assert "the guard has no copy" in str(guarded.check()) and guarded.blocks(UNPUBLISHED)
    shell(f"iptables-restore <{tmp_path}/saved")
    guarded.check()
    assert "MESHWORK-BRIDGES" not in listed()


def test_a_flow_of_udp_that_began_without_the_rules_gets_its_nat(guarded: Guarded) -> None:
    guarded.check()
    shell("iptables -t nat -F; iptables -t nat -A POSTROUTING -o vpn0 -j MASQUERADE")
    with guarded.node.inside():
        client = socket.socket(type=socket.SOCK_DGRAM)
    with guarded.node.outside():
        server = socket.socket(type=socket.SOCK_DGRAM)
    with client, server:
        client.bind((WEB, 0))
        server.bind((SERVER, 8000))
        server.settimeout(LONG)
        client.sendto(b"first", (SERVER, 8000))
        assert server.recvfrom(9)[1][0] == WEB
        guarded.check()
        client.sendto(b"second", (SERVER, 8000))
        assert server.recvfrom(9)[1][0] == ADDRESS


BAN = f"""iptables -N f2b-web; iptables -A f2b-web -j RETURN; iptables -I DOCKER-USER -p tcp -j f2b-web
iptables -I f2b-web -s {STRANGER} -j REJECT"""
REPLIES = "iptables -A DOCKER-USER -m conntrack --ctstate RELATED,ESTABLISHED -j RETURN"
OF_PORT = f"-i eth0 -p tcp -m conntrack --ctorigdst {ADDRESS} --ctorigdstport"
USER_RULES = {
    "no rule": ("", ()),
    "a denied subnet": ("iptables -I DOCKER-USER -s 203.0.113.0/24 -j DROP", (IN_HOST_MODE,)),
    "a ban of fail2ban": (BAN, (IN_HOST_MODE,)),
    "one address and port": (f"iptables -I DOCKER-USER -s {STRANGER} -p tcp -m conntrack --ctorigdstport 9100 -j DROP", (IN_HOST_MODE,)),
    "an allow-list": (f"iptables -I DOCKER-USER {OF_PORT} 9100 ! -s {CLIENT} -j DROP", (IN_HOST_MODE,)),
    "one public port": (
        f"""{REPLIES}; iptables -A DOCKER-USER -i {BRIDGE} -j RETURN
        iptables -A DOCKER-USER {OF_PORT} 9100 -j RETURN; iptables -A DOCKER-USER -j DROP""",
        (IN_MESH,),
    ),
    "a rate": (
        f"""{REPLIES}; iptables -A DOCKER-USER {OF_PORT} 9100 -m hashlimit --hashlimit-upto 900/s --hashlimit-name web -j RETURN
        iptables -A DOCKER-USER -i eth0 -j DROP""",
        (IN_MESH,),
    ),
    "outgoing traffic": (f"{REPLIES}; iptables -A DOCKER-USER -i {BRIDGE} -d 10.0.0.0/8 -j DROP", (OUTGOING,)),
    "two chains and a set": (
        f"""ipset -exist create office hash:ip; ipset -exist add office {CLIENT}; iptables -N office; iptables -N deny
        iptables -A DOCKER-USER -d {AGENT} -j office; iptables -A office -m set ! --match-set office src -g deny
        iptables -A deny -m comment --comment 'not "our" -j office' -j DROP""",
        (IN_HOST_MODE,),
    ),
}
"""Rules in DOCKER-USER, and the connections that they deny."""
FLOWS = (IN_MESH, IN_HOST_MODE, (CLIENT, ADDRESS, 9100), OUTGOING)
REMOVE_USER_RULES = (
    "iptables -F DOCKER-USER; for name in f2b-web office deny; do iptables -F $name && iptables -X $name; done 2>/dev/null; :"
)


def add_user_rules(guarded: Guarded, name: str) -> dict[Any, bool]:
    """Return the connections with their results."""
    rules, denied = USER_RULES[name]
    shell(rules)
    expected = {flow: flow not in denied for flow in FLOWS}
    assert guarded.connections(expected) == expected
    return expected


@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 12))])
def test_drawn_flushes_leave_the_rules_of_a_node_without_any(guarded: Guarded, seed: int, tmp_path: Path) -> None:
    """Containers get each other's addresses and ports, also between a flush and its repair. DOCKER-USER has drawn rules."""
    drawn, running = random.Random(seed), {}
    expected = add_user_rules(guarded, drawn.choice(list(USER_RULES)))
    base = {line for lines in rules_of_docker().values() for line in lines}
    shell(f"iptables-save >{tmp_path}/saved")
    flushes = (
        FLUSH,
        SCRIPT,
        "iptables -F",
        "iptables -t nat -F",
        f"iptables-restore <{tmp_path}/saved",
        f"iptables-save >{tmp_path}/saved",
    )
    guarded.check()
    for _step in range(12):
        number, is_flushed = drawn.randrange(9201, 9204), drawn.random() < 0.5
        if is_flushed:
            shell(drawn.choice(flushes))
        if number in running:
            guarded.unpublish(number, running.pop(number))
        else:
            guarded.check()
            running[number] = next(address for last in range(5, 9) if (address := f"172.18.0.{last}") not in running.values())
            guarded.publish(number, running[number])
        drawn.choice([guarded.docker.observe, guarded.check])()
        if not is_flushed:
            shell(drawn.choice(flushes))
        guarded.check()
        guarded.now += drawn.choice([1, 60])
        found = rules_of_docker()
        more = [line for lines in found.values() for line in lines if line not in base]
        assert base <= {line for lines in found.values() for line in lines} and len(more) == 3 * len(running)
        assert {(int(line.split()[10]), line.split()[-1]) for line in more if "DNAT" in line} == {
            (number, f"{address}:8080") for number, address in running.items()
        }
        assert found["filter -A DOCKER"][-1].endswith("-j DROP")
        assert guarded.connections(expected) == expected


@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 8))])
def test_drawn_rules_in_docker_user_give_each_client_the_same_after_a_drawn_flush(guarded: Guarded, seed: int) -> None:
    drawn = random.Random(seed)
    guarded.check()
    for name in drawn.sample(list(USER_RULES), 4):
        shell(REMOVE_USER_RULES)
        guarded.check()
        expected = add_user_rules(guarded, name)
        drawn.choice([guarded.docker.observe, guarded.check])()
        command = drawn.choice([FLUSH, SCRIPT, "iptables -F", "iptables -F FORWARD", "iptables -t nat -F; iptables -F DOCKER-USER"])
        shell(command)
        drawn.choice([guarded.docker.observe, guarded.start])()
        guarded.check()
        assert guarded.connections(expected) == expected, (name, command)


MACHINE = "172.29.8.2"
ROUTED = (STRANGER, MACHINE, 8087)
OF_VPN = f"iptables -N vpn; iptables -A vpn -d {MACHINE} -j ACCEPT; iptables -A vpn -s {MACHINE} -j ACCEPT; iptables -A FORWARD -j vpn"


@pytest.fixture
def machine(guarded: Guarded) -> Iterator[None]:
    """Put a virtual machine behind an interface that is not Docker's. The neighbor has a route to it."""
    shell("ip link add tap0 type veth peer name tap1; ip address add 172.29.8.1/24 dev tap0; ip link set tap0 up")
    with guarded.node.inside(), open("/proc/thread-self/ns/net", "rb") as namespace:
        inside = os.dup(namespace.fileno())
    shell(f"ip link set tap1 netns /proc/self/fd/{inside}", descriptors=(inside,))
    os.close(inside)
    with guarded.node.inside():
        shell(f"ip address add {MACHINE}/24 dev tap1; ip link set tap1 up")
        shell("sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.tap1.rp_filter=0")
        shell(f"ip rule add from {MACHINE} lookup 8; ip route add default via 172.29.8.1 table 8")
        server = socket.create_server((MACHINE, ROUTED[2]))
    with guarded.node.outside():
        shell(f"ip route add {MACHINE} via {ADDRESS}")
    with server:
        yield


@pytest.mark.usefixtures("machine")
@pytest.mark.parametrize(
    ("rules", "is_routed"),
    [
        ("", False),
        (OF_VPN, True),
        ("iptables -N zone; iptables -A zone -j ACCEPT; iptables -A FORWARD -i vpn0 -j zone", False),
        ("iptables -P FORWARD ACCEPT", True),
    ],
    ids=["DROP", "VPN", "another VPN", "ACCEPT"],
)
def test_a_flush_does_not_change_what_the_host_routes(guarded: Guarded, rules: str, is_routed: bool) -> None:
    shell(rules)
    expected = {ROUTED: is_routed, UNPUBLISHED: False, **WORKING}
    before = rules_of_docker()
    flush(guarded)
    guarded.start()
    assert guarded.check() == []
    assert guarded.connections(expected) == expected
    shell(rules)
    guarded.check()
    assert rules_of_docker() == before


@pytest.mark.usefixtures("machine")
def test_the_policy_returns_if_docker_restarts_right_after_the_flush(guarded: Guarded, tmp_path: Path) -> None:
    guarded.check()
    shell(f"iptables-save | sed 's/^:FORWARD DROP/:FORWARD ACCEPT/' >{tmp_path}/docker; {FLUSH}; iptables-restore <{tmp_path}/docker")
    guarded.files[PID_FILE] = "8"
    assert guarded.check() == ["restored the policy DROP of FORWARD (IPv4)"] and guarded.blocks(ROUTED)


@pytest.mark.usefixtures("machine")
def test_a_policy_accept_of_the_user_stays(guarded: Guarded) -> None:
    assert flush(guarded, "iptables -P FORWARD ACCEPT") == []
    assert flush(guarded) and guarded.reaches(ROUTED) and guarded.blocks(UNPUBLISHED)


@pytest.mark.usefixtures("machine")
@pytest.mark.parametrize(
    "files",
    [
        {DAEMON_FILE: '{"ip-forward-no-drop": true}'},
        {DAEMON_FILE: '{"ip-forward": false}'},
        {DAEMON_FILE: '{"firewall-backend": "nftables"}'},
        {"/proc/8/cmdline": "dockerd\0--ip-forward-no-drop\0"},
    ],
)
def test_the_policy_does_not_return_against_the_settings_of_the_new_docker(guarded: Guarded, files: dict[str, str]) -> None:
    guarded.check()
    guarded.files.update({**files, PID_FILE: "8"})
    shell(FLUSH)
    guarded.check()
    assert guarded.reaches(ROUTED)


NATIVE = "ct state established,related accept"
"""With this rule of nftables, iptables-save cannot list the table."""


@pytest.mark.usefixtures("machine")
def test_a_table_that_iptables_cannot_list_is_no_flush(guarded: Guarded) -> None:
    guarded.check()
    shell(f"nft insert rule ip filter DOCKER-USER iifname eth0 oifname tap0 accept; nft insert rule ip filter DOCKER-USER {NATIVE}")
    before = listed("nft --stateless list ruleset")
    assert "cannot return" not in str(guarded.check())
    assert listed("nft --stateless list ruleset") == before and guarded.reaches(ROUTED)


def test_a_flush_that_leaves_such_a_table_opens_nothing(guarded: Guarded) -> None:
    shell(f"iptables -t raw -F; iptables -F DOCKER-INGRESS; {LIMIT}")
    journal = flush(guarded, f"{FLUSH}; nft 'table ip filter {{ chain FORWARD {{ type filter hook forward priority 0; {NATIVE}; }}; }}'")
    assert "Give your table another name" in journal[-1]
    expected = {OUTGOING: False, UNPUBLISHED: False, IN_HOST_MODE: False}
    assert guarded.connections(expected) == expected
    shell("nft delete table ip filter")
    guarded.check()
    expected[OUTGOING] = True
    assert guarded.connections(expected) == expected
    assert "-j DOCKER-FORWARD" in listed("iptables -S") and "UNPUBLISHED" not in listed("iptables-save")


def test_the_rule_against_forged_packets_returns(guarded: Guarded) -> None:
    shell("iptables -t mangle -A OUTPUT -p udp --dport 4789 -m owner --socket-exists -m mark --mark 0xd0c4e3 -j MARK --set-mark 0")
    before = listed("iptables -t mangle -S OUTPUT")
    assert flush(guarded, "iptables -t mangle -F OUTPUT") and listed("iptables -t mangle -S OUTPUT") == before
