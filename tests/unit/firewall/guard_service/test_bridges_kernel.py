# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard keeps Docker's bridges closed after a flush. Real connections between network namespaces of the test judge."""

import os
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, suppress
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
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import read_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_bridges import Bridges
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_encryption import Encryption
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

from ...diagnosis.flows.node import ADDRESS, AGENT, CLIENT, SERVER, STRANGER, WEB, Node, shell
from ...diagnosis.flows.test_docker_nftables import BRIDGES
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
IN_CHAIN = f"docker-bridges filter-forward-in__{BRIDGE}"
NFTABLES = f"""{FLUSH}; nft -f - <<END
{BRIDGES}
table ip6 docker-bridges {{
    chain filter-forward-in__{BRIDGE} {{ ct state established,related counter accept; counter drop comment "UNPUBLISHED PORT DROP"; }}
    chain filter-FORWARD {{ type filter hook forward priority 0; oifname {BRIDGE} jump filter-forward-in__{BRIDGE}; }}
}}
END
"""


def hidden_in_nftables(*interfaces: str) -> str:
    rule = f"ip daddr {AGENT} iifname != {{ {', '.join(interfaces)} }} counter drop"
    return f"{NFTABLES}nft 'table ip docker-bridges {{ chain raw-PREROUTING {{ type filter hook prerouting priority -300; {rule}; }}; }}'"


HOSTS = {
    "Engine 29": ("", {UNPUBLISHED: False, PUBLISHED: False}),
    "allow-direct-routing, or routed": (DIRECT_ROUTING, {UNPUBLISHED: False, PUBLISHED: True}),
    "a trusted interface": (
        f"iptables -F DOCKER-INGRESS; iptables -t raw -I PREROUTING -d {AGENT} -i eth0 -j ACCEPT",
        {UNPUBLISHED: False, PUBLISHED: True},
    ),
    "another trusted interface": (f"iptables -t raw -I PREROUTING -d {AGENT} -i eth1 -j ACCEPT", {PUBLISHED: False}),
    "an exception that only PREROUTING can have": (
        "iptables -F DOCKER-INGRESS; iptables -t raw -I PREROUTING -m rpfilter -j ACCEPT",
        {UNPUBLISHED: False, PUBLISHED: True},
    ),
    "nat-unprotected": (f"{DIRECT_ROUTING}; iptables -R DOCKER 3 ! -i {BRIDGE} -o {BRIDGE} -j ACCEPT", {UNPUBLISHED: True}),
    "DOCKER-USER": (
        f"{DIRECT_ROUTING}; iptables -A DOCKER-USER -s {CLIENT} -m comment --comment 'not -j DROP' -j ACCEPT",
        {UNPUBLISHED: False, OF_CLIENT: True},
    ),
    "a chain with a set": (
        f"""{DIRECT_ROUTING}; ipset create office hash:ip; ipset add office {CLIENT}; iptables -N office; iptables -A DOCKER-USER -g office
        iptables -A office -m set --match-set office src -j ACCEPT""",
        {UNPUBLISHED: False, OF_CLIENT: True},
    ),
    "a VPN that marks": (
        f"{DIRECT_ROUTING}; iptables -I FORWARD -m mark --mark 4 -j ACCEPT; iptables -I FORWARD -s {CLIENT} -j MARK --set-mark 4",
        {UNPUBLISHED: False, OF_CLIENT: True},
    ),
    "Engine 27": (ENGINE_27, {UNPUBLISHED: False, PUBLISHED: True}),
    "Engine 27 with the policy ACCEPT": (f"{ENGINE_27}; iptables -P FORWARD ACCEPT", {UNPUBLISHED: True}),
    "internal": (f"iptables -A DOCKER-INTERNAL ! -d 172.18.0.0/16 -i {BRIDGE} -j DROP", {OUTGOING: False}),
    "nftables, internal": (
        f"""{NFTABLES}nft 'table ip docker-bridges {{ chain filter-forward-out__{BRIDGE} {{ oifname != {BRIDGE} counter drop; }}; }}'
        nft insert rule ip docker-bridges filter-FORWARD iifname {BRIDGE} jump filter-forward-out__{BRIDGE}""",
        {OUTGOING: False},
    ),
    "IPv6": (IP6TABLES, {IN_IPV6: False}),
    "IPv6, routed": (f"{IP6TABLES}; ip6tables -I DOCKER -d {WEB6} -p tcp --dport 8086 -j ACCEPT", {IN_IPV6: True}),
    "IPv6 without rules of Docker": ("", {IN_IPV6: True}),
    "nftables": (hidden_in_nftables(BRIDGE), {UNPUBLISHED: False, PUBLISHED: False, IN_IPV6: False}),
    "nftables, a trusted interface": (hidden_in_nftables(BRIDGE, "eth0"), {UNPUBLISHED: False, PUBLISHED: True}),
    "nftables, routed": (f"{NFTABLES}nft insert rule ip6 {IN_CHAIN} tcp dport 8086 accept", {PUBLISHED: True, IN_IPV6: True}),
    "nftables, nat-unprotected": (f"{NFTABLES}nft flush chain ip {IN_CHAIN}; nft add rule ip {IN_CHAIN} accept", {UNPUBLISHED: True}),
}
"""What changes the rules of a recorded node, and the connections that work with the result, or do not."""


class Guarded(Host):
    """A node with a guard. Its files are in memory, and its programs run in the namespace of the node."""

    iptables = "iptables"

    def __init__(self, node: Node) -> None:
        super().__init__(timeout=120.0)
        self.node, self.files = node, {PID_FILE: "7", guard.WANTED_LINK: "", "/proc/net/if_inet6": ""}
        self.start()

    def start(self) -> None:
        self._bridges = [Bridges(self, family) for family in (4, 6)]

    def check(self) -> list[str]:
        return list(apply_guard.repair(self, Encryption(self, can_mark=False), self._bridges))

    def stop(self) -> None:
        list(apply_guard.stop(self, Encryption(self, can_mark=False)))

    def connections(self, expected: dict[Any, bool]) -> dict[Any, bool]:
        return {flow: self.node.connects(*flow, LONG if works else SHORT) for flow, works in expected.items()}

    def reaches(self, flow: Any) -> bool:
        return self.node.connects(*flow, LONG)

    def blocks(self, flow: Any) -> bool:
        return not self.node.connects(*flow, SHORT)

    def run(self, command: Command) -> Finished:
        program, *arguments = command.argv
        if program == "systemctl":
            return Finished(0, "active\n", "")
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
    """The neighbor has a route to the bridge. The node has no Engine to ask."""
    monkeypatch.setattr(read_networks, "read_networks", list)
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


def flush(guarded: Guarded, command: str = FLUSH) -> list[str]:
    assert guarded.check() == []
    shell(command)
    return guarded.check()


@pytest.mark.parametrize("name", HOSTS)
def test_a_flush_neither_opens_nor_blocks_a_connection(guarded: Guarded, name: str) -> None:
    rules, expected = HOSTS[name]
    expected = {OUTGOING: True, **expected}
    shell(rules)
    assert guarded.connections(expected) == expected
    assert flush(guarded)[0].startswith(f"closed {BRIDGE} while the rules of Docker are missing")
    assert guarded.connections(expected) == expected
    assert guarded.check() == []


@pytest.mark.parametrize("rules", ["", NFTABLES], ids=["iptables", "nftables"])
def test_the_copy_lasts_until_the_rules_of_docker_are_back(guarded: Guarded, rules: str, tmp_path: Path) -> None:
    shell(f"{rules}\niptables-save -t filter >{tmp_path}/saved")
    flush(guarded)
    shell(FLUSH)
    assert guarded.reaches(UNPUBLISHED)
    guarded.start()
    assert guarded.check() and guarded.blocks(UNPUBLISHED)
    # the forwarded port of a user, or one that Docker publishes now
    shell(f"iptables -t nat -A PREROUTING -p tcp --dport 81 -j DNAT --to-destination {WEB}:8080")
    assert guarded.reaches((STRANGER, ADDRESS, 81))
    shell(rules.removeprefix(f"{FLUSH}; ") or f"iptables-restore <{tmp_path}/saved")
    assert guarded.check()[0] == "left the bridges to the rules of Docker (IPv4)"
    assert "MESHWORK-BRIDGES" not in listed() and "bridges-meshwork" not in listed()


@pytest.mark.parametrize("rules", ["", NFTABLES], ids=["iptables", "nftables"])
@pytest.mark.parametrize("is_paused", [True, False], ids=["paused", "removed"])
def test_a_guard_that_stops_removes_the_copy(guarded: Guarded, rules: str, is_paused: bool) -> None:
    shell(rules)
    flush(guarded)
    if not is_paused:
        del guarded.files[guard.WANTED_LINK]
    guarded.stop()
    assert "meshwork" not in listed().lower()
    guarded.start()
    assert bool(guarded.check()) == is_paused


@pytest.mark.parametrize("command", ["iptables -F", "iptables -F FORWARD", "iptables -F DOCKER", "iptables -F; iptables -X"])
def test_a_part_of_a_flush_counts(guarded: Guarded, command: str) -> None:
    shell(f"{DIRECT_ROUTING}; iptables -P FORWARD ACCEPT")
    assert flush(guarded, command)
    assert guarded.blocks(UNPUBLISHED) and guarded.reaches(PUBLISHED)


def test_a_flush_of_only_the_table_raw_counts(guarded: Guarded, tmp_path: Path) -> None:
    shell(f"iptables-save -t raw >{tmp_path}/saved")
    guarded.check()
    watch = RulesWatch([], apply_guard.OWN_WORDS)
    before = watch.fingerprint()
    shell("iptables -t raw -F")
    assert watch.fingerprint() != before and guarded.reaches(PUBLISHED)
    # a container that starts later gets its rule
    shell(f"iptables -t raw -A PREROUTING -d 172.18.0.9 ! -i {BRIDGE} -j DROP")
    assert guarded.check() and guarded.blocks(PUBLISHED)
    assert guarded.reaches((CLIENT, ADDRESS, 8080)) and guarded.reaches(OUTGOING)
    shell(f"iptables-restore <{tmp_path}/saved")
    assert guarded.check() == ["left the bridges to the rules of Docker (IPv4)"]


def test_the_end_of_a_container_is_no_flush(guarded: Guarded) -> None:
    assert flush(guarded, f"iptables-save | grep -v '{AGENT}[/:]' | iptables-restore") == []


def test_a_flush_of_iptables_legacy(guarded: Guarded) -> None:
    shell(f"{DIRECT_ROUTING}; iptables-save -t filter | iptables-legacy-restore; {FLUSH}")
    guarded.iptables = "iptables-legacy"
    assert flush(guarded, "iptables-legacy -F; iptables-legacy -X; iptables-legacy -P FORWARD ACCEPT")
    assert "MESHWORK-BRIDGES" in listed("iptables-legacy-save -t mangle")
    assert guarded.blocks(UNPUBLISHED) and guarded.reaches(PUBLISHED)
    assert guarded.check() == []


def test_the_copy_follows_what_the_user_does_after_the_flush(guarded: Guarded) -> None:
    shell(f"{DIRECT_ROUTING}; ipset create gone hash:ip; iptables -A DOCKER-USER -m set --match-set gone src -j ACCEPT")
    shell(f"iptables -A DOCKER-USER -s {STRANGER} -j DROP")
    # the kernel releases the set a moment after the flush
    flush(guarded, f"{FLUSH}; until ipset destroy gone; do sleep 0.1; done")
    assert guarded.blocks(OF_CLIENT) and guarded.reaches(PUBLISHED)
    shell(f"iptables -N DOCKER-USER; iptables -A DOCKER-USER -s {CLIENT} -j ACCEPT; iptables -t mangle -A FORWARD -j MARK --set-mark 1")
    guarded.check()
    assert guarded.reaches(OF_CLIENT) and guarded.blocks(UNPUBLISHED)
    assert listed("iptables -t mangle -S FORWARD").endswith("-j MESHWORK-BRIDGES\n")
    shell("iptables -P FORWARD DROP")
    assert guarded.blocks(OF_CLIENT)


@pytest.mark.parametrize(("bridge", "removal"), [("lan", ""), ("br-0123456789ab", "ip link del $name; ip link add $name type bridge")])
def test_a_removed_network_is_no_flush(guarded: Guarded, bridge: str, removal: str) -> None:
    shell(f"ip link add {bridge} type bridge; iptables -A DOCKER ! -i {bridge} -o {bridge} -j DROP")
    assert flush(guarded, f"name={bridge}; iptables -D DOCKER ! -i $name -o $name -j DROP; {removal}") == []
    assert bridge not in flush(guarded)[0]


@pytest.mark.parametrize(
    ("settings", "rules", "is_closed"),
    [("{}", FLUSH, True), ('{"iptables": false}', FLUSH, False), ("{}", NFTABLES, False)],
    ids=["a flush at once", "without rules", "another backend"],
)
def test_a_restart_of_docker(guarded: Guarded, settings: str, rules: str, is_closed: bool) -> None:
    guarded.check()
    guarded.files.update({PID_FILE: "8", DAEMON_FILE: settings})
    shell(rules)
    assert bool(guarded.check()) == is_closed


@pytest.mark.parametrize("text", ["", "[]", '{"process": "7"}'])
def test_a_file_that_does_not_open_is_replaced(guarded: Guarded, text: str) -> None:
    guarded.files[guard.SEEN_BRIDGES[4]] = text
    guarded.start()
    assert flush(guarded) and guarded.blocks(UNPUBLISHED)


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
    ("rules", "is_routed"), [("", False), (OF_VPN, True), ("iptables -P FORWARD ACCEPT", True)], ids=["DROP", "VPN", "ACCEPT"]
)
def test_a_flush_and_a_restart_of_docker_do_not_change_what_the_host_routes(
    guarded: Guarded, rules: str, is_routed: bool, tmp_path: Path
) -> None:
    shell(f"iptables-save -t filter | sed 's/^:FORWARD DROP/:FORWARD ACCEPT/' >{tmp_path}/docker\n{rules}")
    expected = {ROUTED: is_routed}
    assert guarded.connections(expected) == expected
    flush(guarded)
    guarded.start()
    guarded.check()
    assert guarded.connections(expected) == expected
    guarded.files[PID_FILE] = "8"
    shell(f"iptables-restore <{tmp_path}/docker")
    guarded.check()
    assert guarded.connections(expected) == expected
    assert "MESHWORK-BRIDGES" not in listed() and "-j DOCKER-FORWARD" in listed("iptables -S FORWARD")


@pytest.mark.usefixtures("machine")
def test_a_policy_accept_of_the_user_stays(guarded: Guarded) -> None:
    flush(guarded, "iptables -F; iptables -P FORWARD ACCEPT")
    assert guarded.reaches(ROUTED) and guarded.blocks(UNPUBLISHED)


NATIVE = "ct state established,related accept"
"""With this rule of nftables, iptables-save cannot list the table."""


@pytest.mark.usefixtures("machine")
def test_a_table_that_iptables_cannot_list_is_no_flush(guarded: Guarded) -> None:
    guarded.check()
    shell(f"nft insert rule ip filter DOCKER-USER iifname eth0 oifname tap0 accept; nft insert rule ip filter DOCKER-USER {NATIVE}")
    with suppress(SwarmError):
        guarded.check()
    assert guarded.reaches(ROUTED)


def test_a_flush_that_leaves_such_a_table_is_one(guarded: Guarded) -> None:
    guarded.check()
    shell(f"{FLUSH}; nft 'table ip filter {{ chain FORWARD {{ type filter hook forward priority 0; {NATIVE}; }}; }}'")
    with suppress(SwarmError):
        guarded.check()
    assert guarded.blocks(UNPUBLISHED)


@pytest.mark.usefixtures("machine")
@pytest.mark.parametrize(
    "files",
    [
        {DAEMON_FILE: '{"ip-forward-no-drop": true}'},
        {DAEMON_FILE: '{"ip-forward": false}'},
        {"/proc/8/cmdline": "dockerd\0--ip-forward-no-drop\0"},
    ],
)
def test_the_policy_does_not_return_against_the_settings_of_the_new_docker(guarded: Guarded, files: dict[str, str], tmp_path: Path) -> None:
    shell(f"iptables-save -t filter | sed 's/^:FORWARD DROP/:FORWARD ACCEPT/' >{tmp_path}/docker")
    flush(guarded)
    guarded.files.update({**files, PID_FILE: "8"})
    shell(f"iptables-restore <{tmp_path}/docker")
    guarded.check()
    assert guarded.reaches(ROUTED)
