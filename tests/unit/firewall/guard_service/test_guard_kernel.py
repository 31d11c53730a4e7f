# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The repairs of the guard with the real programs, in a network namespace of the test."""

import ctypes
import os
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.netfilter import RulesWatch
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.send_connections import drops_esp
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard import OWN_WORDS
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import apply_iptables_boot

from ..encryption.test_encryption_order import DOCKER, DROP
from .test_guard import apply, planned, repaired

NEW_NETWORK = 0x40000000
CLOSED = "nft 'add table inet own; add chain inet own input { type filter hook input priority 0; policy drop; }'"
BANS = "nft 'add set inet own bans { type ipv4_addr; }; add element inet own bans { 203.0.113.1 }'"

pytestmark = [
    pytest.mark.namespaces,
    pytest.mark.skipif(os.geteuid() != 0, reason="needs root"),
    pytest.mark.programs("ip", "nft", "iptables-nft", "ipset"),
]


def shell(line: str) -> str:
    return subprocess.run(["sh", "-ec", line], stdout=subprocess.PIPE, text=True, check=True, timeout=60).stdout


@pytest.fixture
def node(host: Any) -> Iterator[Any]:
    """The files and systemd are simulated. The test and its programs run in a new network namespace."""
    simulated = host.run
    host.listed = ""

    def run(command: Command) -> Finished:
        if command.argv[0] in ("systemctl", "firewall-cmd", "firewall-offline-cmd"):
            return simulated(command)
        if command.argv[0] == "/bin/sh" and command.argv[1] in host.files:
            command = Command(("/bin/sh", "-c", host.files[command.argv[1]]))
        done = Host().run(command)
        host.listed += done.output
        return done

    host.run = run
    host.programs.add("nft")
    libc = ctypes.CDLL(None)
    with open("/proc/thread-self/ns/net", "rb") as original:
        if libc.unshare(NEW_NETWORK):
            pytest.skip("cannot create a network namespace")
        try:
            yield host
        finally:
            assert libc.setns(original.fileno(), NEW_NETWORK) == 0


def test_saved_rules_of_nftables_do_not_admit_a_removed_peer(node: Any, options: dict[str, Any], tmp_path: Any) -> None:
    shell(CLOSED)
    apply(node, options, backend="nftables")
    shell(f"nft list ruleset >{tmp_path}/saved")
    apply(node, options, backend="nftables", peers=["10.9.0.11"], published=[])
    expected = shell("nft list chain inet meshwork_swarm input")
    shell(f"nft -f {tmp_path}/saved")
    assert "removed 10.9.0.12, which the role firewall had removed" in repaired(node)[0]
    assert shell("nft list chain inet meshwork_swarm input") == expected
    assert "10.9.0.12" not in shell("nft list ruleset")
    assert "8080" not in shell("nft list ruleset")


def test_a_repair_of_nftables_keeps_what_an_administrator_has_added(node: Any, options: dict[str, Any]) -> None:
    apply(node, options, backend="nftables")
    shell("nft insert rule inet meshwork_swarm input ip saddr 10.9.0.98 accept")
    shell("nft add rule inet meshwork_swarm input ip saddr 10.9.0.97 drop")
    shell("nft add element inet meshwork_swarm peers4 { 10.9.0.99 }")
    before = shell("nft list ruleset")
    assert repaired(node) == []
    handle = shell("nft -a list ruleset | grep management").split()[-1]
    shell(f"nft delete rule inet meshwork_swarm input handle {handle}; nft flush chain inet meshwork_swarm published")
    shell("nft delete element inet meshwork_swarm peers4 { 10.9.0.12 }")
    assert "admitted 10.9.0.12 again" in repaired(node)[0]
    assert shell("nft list ruleset") == before


def test_the_rules_return_after_a_flush_without_a_look_at_foreign_sets(node: Any, options: dict[str, Any]) -> None:
    shell(f"{CLOSED}; {BANS}")
    apply(node, options, backend="nftables")
    before = sorted(shell("nft list ruleset").splitlines())
    shell(f"nft flush ruleset; {CLOSED}; {BANS}")
    node.listed = ""
    assert len(repaired(node)) == 2
    assert sorted(shell("nft list ruleset").splitlines()) == before
    assert "203.0.113.1" not in node.listed


def test_a_repair_of_iptables_keeps_what_an_administrator_has_added(node: Any, options: dict[str, Any]) -> None:
    apply(node, options, backend="iptables")
    shell("iptables -I MESHWORK-SWARM -s 10.9.0.98 -j ACCEPT; iptables -t mangle -I MESHWORK-PUBLISHED -s 10.9.0.98 -j RETURN")
    rules = "iptables -S; iptables -t mangle -S"
    before = shell(rules)
    shell("iptables -D MESHWORK-SWARM 4; iptables -F INPUT; iptables -t mangle -D MESHWORK-PUBLISHED 3")
    assert len(repaired(node)) == 2
    assert shell(rules) == before


def test_the_boot_unit_removes_the_members_of_a_saved_set(node: Any, options: dict[str, Any], tmp_path: Any) -> None:
    """Version 1.5.0 did not record the peers that it removed."""
    apply(node, options, backend="iptables")
    shell("ipset add meshwork-swarm-4 10.9.0.13")
    path = apply_iptables_boot.SETS_FILE[4]
    (tmp_path / "peers").write_text(node.files[path])
    for line in node.files[apply_iptables_boot.UNIT_FILE].splitlines():
        if line.startswith("ExecStart=") and path in line:
            shell(line.removeprefix("ExecStart=").lstrip("-").replace(path, str(tmp_path / "peers")))
    assert shell("ipset save | grep '^add meshwork-swarm-4' | sort") == "add meshwork-swarm-4 10.9.0.11\nadd meshwork-swarm-4 10.9.0.12\n"


@pytest.mark.parametrize(
    ("change", "noticed"),
    [
        ("nft add element inet own bans { 203.0.113.2 }", False),
        ("nft flush set inet own bans", False),
        ("nft add rule inet own input ip saddr 203.0.113.2 reject", False),
        ("iptables-nft -I INPUT -s 203.0.113.2 -j REJECT", False),
        ("iptables-nft -I INPUT -s 203.0.113.2 -j DROP; iptables-nft -D INPUT 1", False),
        ("iptables-nft -I INPUT -j ACCEPT", True),
        ("iptables-nft -D INPUT 1", True),
        ("iptables-nft -t mangle -F", True),
        ("nft flush set inet meshwork_swarm peers4", True),
        ("nft flush chain inet own input", True),
        ("nft flush chain inet meshwork_swarm output", True),
        ("nft flush ruleset", True),
    ],
)
def test_a_ban_starts_no_check(node: Any, options: dict[str, Any], change: str, noticed: bool) -> None:
    shell(f"{CLOSED}; {BANS}; iptables-nft -A INPUT {DROP}; iptables-nft -t mangle -A OUTPUT {DOCKER}")
    apply(node, options, backend="nftables", block_local_vxlan=True)
    watch = RulesWatch([], OWN_WORDS)
    before = watch.fingerprint()
    shell(change)
    assert (watch.fingerprint() != before) == noticed


@pytest.mark.programs("iptables-legacy", "ip6tables-legacy")
@pytest.mark.usefixtures("node")
@pytest.mark.parametrize(("program", "loopback"), [("iptables-legacy", "127.0.0.1"), ("ip6tables-legacy", "::1")])
def test_an_old_copy_of_the_same_size_starts_a_check_and_a_packet_does_not(program: str, loopback: str) -> None:
    shell(f"ip link set lo up; for port in 9201 9202; do {program} -A OUTPUT -p udp --dport $port -m limit --limit 1/s; done")
    watch = RulesWatch([], OWN_WORDS)
    before = watch.fingerprint()
    for port in (9201, 9202):
        shell(f"bash -c 'echo >/dev/udp/{loopback}/{port}'")
    assert shell(f"{program}-save --counters").count("\n[1:") == 2
    assert watch.fingerprint() == before
    shell(f"{program}-save | sed s/9202/9203/ | {program}-restore")
    assert watch.fingerprint() != before


@pytest.mark.usefixtures("node")
def test_a_replaced_peer_starts_a_check() -> None:
    shell("ipset create peers hash:ip; ipset add peers 192.0.2.1")
    watch = RulesWatch(["peers"], OWN_WORDS)
    before = watch.fingerprint()
    assert watch.fingerprint() == before
    shell("ipset flush peers; ipset add peers 192.0.2.2")
    assert watch.fingerprint() != before


@pytest.mark.parametrize(("backend", "closing"), [("iptables", "iptables -P INPUT DROP"), ("nftables", CLOSED)])
def test_the_rules_show_whether_esp_passes(node: Any, options: dict[str, Any], backend: str, closing: str) -> None:
    own = {"name": "m1", "address": "10.9.0.11", "data_path": "10.9.0.11", "manager": True, "member": True}
    params = {"own": "m1", "peers": [own], "data_path_port": 4789, "_untested": ["10.9.0.12"]}
    assert not drops_esp(params, Host())
    shell(closing)
    apply(node, options, backend=backend, encrypted=False)
    assert drops_esp(params, Host())
    apply(node, options, backend=backend, encrypted=True)
    assert not drops_esp(params, Host())


STOCK_FILE = "nft 'flush ruleset; table inet filter { chain input { type filter hook input priority filter; }; }'"


def test_a_restart_of_nftables_with_the_file_of_debian_moves_no_rule(node: Any, options: dict[str, Any]) -> None:
    apply(node, options)
    shell(STOCK_FILE)
    repaired(node)
    assert planned(node, options).steps == ()


@pytest.mark.parametrize(
    ("command", "paths", "reason"),
    [
        ("nft add rule inet filter input tcp dport 3306 drop", (), "table inet filter has input rules"),
        ("true", ("/etc/systemd/system/sysinit.target.wants/nftables.service",), "nftables.service is enabled"),
    ],
)
def test_the_plan_says_why_the_backend_changes(node: Any, options: dict[str, Any], command: str, paths: Any, reason: str) -> None:
    apply(node, options)
    shell(f"{STOCK_FILE}; {command}")
    node.paths.update(paths)
    assert planned(node, options).steps[0].description == f"move the rules from iptables to nftables, because {reason}"
