# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for nftables only: the reload of its service, tables for one address family, the choice of the backend, and a large cluster."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Commands
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import SEARCH_PATH
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_rollback
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import apply_nftables_boot
from test_hosts.base import OTHER, PEERS
from test_hosts.namespaces import sh
from test_hosts.nftables import Nftables, NftablesDefaultDrop
from test_hosts.traffic import OPEN, REFUSED

pytestmark = pytest.mark.namespaces

OF_IPTABLES = "table ip filter {{\n chain INPUT {{\n type filter hook input priority filter; policy {policy};\n }}\n}}\n"
OF_ONE_FAMILY = """
table ip narrow {
  chain arriving {
    type filter hook input priority 5; policy drop;
    ct state established accept
    tcp dport 22 accept
  }
}
"""
OF_DOCKER = """
table ip docker-overlay {
  chain enc-in {
    type filter hook input priority raw; policy accept;
    udp dport 4789 meta secpath missing drop
  }
}
"""


@pytest.fixture
def bare(tmp_path: Path) -> Iterator[Nftables]:
    """A host without rules of the administrator."""
    host = Nftables(tmp_path)
    yield host
    host.close()


@pytest.fixture
def closed(tmp_path: Path) -> Iterator[NftablesDefaultDrop]:
    """A host whose rules block all unknown packets."""
    host = NftablesDefaultDrop(tmp_path)
    yield host
    host.close()


@pytest.mark.parametrize(
    "before", [{}, {"role": "worker"}, {"peers": ["10.99.0.11"], "block_others": False}], ids=["nothing", "worker", "one"]
)
@pytest.mark.parametrize("kind", [Nftables, NftablesDefaultDrop])
def test_the_rollback_restores_the_previous_rules(tmp_path: Path, kind: type[Nftables], before: dict[str, Any]) -> None:
    host = kind(tmp_path)
    try:
        if before:
            host.run(**before)
        previous = host.ruleset(), sorted(path.read_text() for path in tmp_path.rglob("meshwork*") if path.is_file())
        requested = {"peers": ["10.99.0.12"], "published": [{"port": 8080, "protocol": "tcp", "sources": ["peers"]}]}
        work = host.work(**requested)
        plan = work.plan(work.read())
        rollback = apply_rollback.rollback_actions(plan, work._backend)
        assert host.run(**requested).changed
        assert host.ruleset() != previous[0]
        host.machine.do(Commands(tuple(rollback)))
        assert (host.ruleset(), sorted(path.read_text() for path in tmp_path.rglob("meshwork*") if path.is_file())) == previous
        if before:
            assert not host.run(**before).changed
    finally:
        host.close()


def test_local_vxlan_is_blocked(bare: Nftables) -> None:
    def send(port: int) -> str:
        sending = "import socket, sys; socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(b'x', ('10.99.0.11', int(sys.argv[1])))"
        done = subprocess.run(
            ["ip", "netns", "exec", bare.host, sys.executable, "-c", sending, str(port)], capture_output=True, text=True, check=False
        )
        return done.stderr.strip().splitlines()[-1] if done.returncode else "sent"

    bare.run()
    assert (send(4789), send(4790)) == ("sent", "sent")
    assert bare.run(block_local_vxlan=True).descriptions[0] == "block programs on this host from sending to 4789/udp"
    assert not bare.run(block_local_vxlan=True).changed
    assert (send(4789), send(4790)) == ("PermissionError: [Errno 1] Operation not permitted", "sent")
    assert bare.run(block_local_vxlan=True, data_path_port=4790).changed
    assert (send(4789), send(4790)) == ("sent", "PermissionError: [Errno 1] Operation not permitted")


def test_the_rules_load_again_after_a_reload_of_the_service(closed: NftablesDefaultDrop) -> None:
    closed.run()
    applied = closed.ruleset()
    closed.reload()
    assert closed.ruleset() == applied
    closed.reload()
    assert closed.ruleset() == applied
    (unit,) = closed.machine.enabled()
    for key in ("ExecReload", "ExecStart"):
        closed.machine.start(unit, key)
        assert closed.ruleset() == applied, "the unit can load the rules twice"
    assert (closed.connect(PEERS[0], "tcp", 7946, 6), closed.connect(OTHER, "tcp", 7946)) == (OPEN, REFUSED)


def test_the_unit_is_valid_for_systemd(closed: NftablesDefaultDrop, tmp_path: Path) -> None:
    closed.run()
    path = closed.machine.place(apply_nftables_boot.UNIT_FILE)
    assert sh("systemd-analyze", "verify", str(path)) == ""
    root = tmp_path / "another"
    (root / "etc/systemd/system").mkdir(parents=True)
    shutil.copy(path, root / "etc/systemd/system")
    sh("systemctl", f"--root={root}", "enable", apply_nftables_boot.UNIT)
    assert {f"/{link.relative_to(root)}" for link in root.glob("etc/systemd/system/*.wants/*")} == set(apply_nftables_boot.LINKS)


def test_a_deleted_table_is_not_created_again_at_boot(closed: NftablesDefaultDrop) -> None:
    closed.run()
    closed.administrator_rules = ""
    closed.reboot()
    assert "table inet filter" not in closed.ruleset()
    assert (closed.connect(PEERS[0], "tcp", 7946), closed.connect(OTHER, "tcp", 7946)) == (OPEN, REFUSED)


def test_a_table_for_one_address_family_allows_peers(bare: Nftables) -> None:
    bare.nft(OF_ONE_FAMILY)
    before = bare.ruleset()
    assert bare.connect(PEERS[0], "tcp", 2377) != OPEN
    assert "allow peers in table ip narrow" in bare.run().descriptions[0]
    assert [bare.connect(PEERS[0], "tcp", 2377, family) for family in (4, 6)] == [OPEN, OPEN]
    assert bare.connect("itself", "tcp", 2377) == OPEN
    assert not bare.run().changed
    bare.run(state="absent")
    assert bare.ruleset() == before


def test_the_rules_are_removed_from_a_table_that_no_longer_blocks(bare: Nftables) -> None:
    bare.nft(OF_ONE_FAMILY)
    bare.run()
    bare.nft("add chain ip narrow arriving { policy accept; }\n")
    assert bare.run().descriptions[0] == "remove the rules for peers from table ip narrow"
    assert bare.ruleset().count("jump meshwork_swarm") == 0


def test_the_rule_of_docker_against_cleartext_still_applies(bare: Nftables) -> None:
    bare.nft(OF_DOCKER)
    bare.run()
    assert bare.connect(PEERS[0], "udp", 4789) != OPEN
    assert bare.connect(PEERS[0], "udp", 7946) == OPEN
    assert "jump" not in bare.ruleset()


def test_auto_uses_nftables_if_the_administrator_has_rules_there(bare: Nftables, closed: NftablesDefaultDrop) -> None:
    assert closed.run(checking=True, backend="auto").returned["backend"] == "nftables"
    assert bare.run(checking=True, backend="auto", persistent=False).returned["backend"] == "iptables"
    bare.run()
    assert bare.run(backend="auto").returned == bare.run().returned, "the module keeps its backend"
    assert bare.run(backend="auto", state="absent").changed


def test_nftables_cannot_be_used_if_iptables_blocks_everything(bare: Nftables) -> None:
    bare.nft(OF_IPTABLES.format(policy="drop"))
    before = bare.ruleset()
    with pytest.raises(SwarmError, match=r"iptables blocks all unknown packets \(chain ip filter INPUT\).*Use backend=iptables"):
        bare.run()
    assert bare.ruleset() == before
    bare.nft(OF_IPTABLES.format(policy="accept"))
    bare.run()
    assert "jump" not in bare.ruleset()


def test_a_plan_for_200_hosts_takes_less_than_a_second(closed: NftablesDefaultDrop) -> None:
    closed.nft("table inet many {\n chain other {\n" + "".join(f"tcp dport {port} accept\n" for port in range(10000, 12000)) + "}\n}\n")
    peers = [f"10.98.{number // 250}.{number % 250 + 1}" for number in range(200)]
    runs, costs = [], []
    for each in (peers[:2], peers, peers):
        before, start = closed.machine.runs, sum(os.times()[:4])
        closed.run(peers=each, published=[{"port": 8080, "protocol": "tcp", "sources": ["peers"]}])
        runs.append(closed.machine.runs - before)
        costs.append(sum(os.times()[:4]) - start)
    # If iptables is installed, the module also reads Docker's published ports from it, for each address family.
    families = [program for program in ("iptables-save", "ip6tables-save") if shutil.which(program, path=SEARCH_PATH)]
    docker = 0 if "iptables-save" not in families else len(families) if os.path.exists("/proc/net/if_inet6") else 1
    # the chains, and the table `legacy`, whose policy does not tell whether it is in use
    choice_of_backend = 2
    # the ruleset, and the table filter of iptables
    reading = 1 + bool(docker)
    unchanged = choice_of_backend + docker + reading
    changed = unchanged + 1 + reading
    assert runs == [changed + 2, changed, unchanged], "read, one transaction, at first the two commands of the unit, read again"
    assert max(costs) < 1, costs
