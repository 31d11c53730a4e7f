# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rollback of a change that blocks SSH, on a node with systemd and sshd."""

import json
import time
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import SCRIPT
from stories.machines import CHECKOUT, eventually, run
from test_hosts.base import OTHER, PEERS
from test_hosts.lab_node import LabNode
from test_hosts.traffic import OPEN, SILENT

pytestmark = [
    pytest.mark.lab,
    pytest.mark.matrix,
    pytest.mark.parametrize("shared_host", ["iptables", "firewalld-iptables"], indirect=True, scope="session"),
]
NO_SSH = [{"port": 22, "protocol": "tcp", "sources": ["192.0.2.1"]}]
SECONDS = 20


def test_a_host_without_ssh_restores_its_previous_rules(host: LabNode) -> None:
    before = host.ruleset()
    # Over SSH, the module refuses this change.
    output = host.run_with_systemd(published=NO_SSH, confirm_within=SECONDS)
    # A slow sshd must not count as a blocked one.
    eventually(lambda: host.connect(OTHER, "tcp", 22, timeout=SECONDS / 2), lambda result: result == SILENT, 120, "SSH is blocked")
    assert host.connect(PEERS[0], "tcp", 22) == SILENT
    eventually(lambda: host.connect(OTHER, "tcp", 22), lambda result: result == OPEN, SECONDS + 90, "SSH works again")
    host.wait_for_rollback()
    assert f"schedule a rollback to the current rules {SECONDS} s after this run" in host.shell(f"cat {output}")
    host.settle()
    assert host.ruleset() == before
    with pytest.raises(SwarmError, match="this host restored its previous rules"):
        host.run(state="confirmed")


def test_the_module_does_not_block_its_own_ssh_connection(host: LabNode) -> None:
    before = host.ruleset()
    with pytest.raises(SwarmError, match="would block the SSH connection of this run"):
        host.run(published=NO_SSH, confirm_within=SECONDS)
    assert host.ruleset() == before


def test_the_role_confirms_over_a_new_connection(host: LabNode, tmp_path: Path) -> None:
    peers = [host.address(who) for who in PEERS]
    values = {"role": "manager", "peers": peers, "persistent": host.persistent, "confirm_within": SECONDS * 2}
    variables = tmp_path / "variables.json"
    variables.write_text(json.dumps({f"firewall_{name}": value for name, value in values.items()}))
    role = ["-m", "ansible.builtin.include_role", "-a", "name=meshwork.swarm.firewall"]
    run(["ansible", host.node, "-i", str(CHECKOUT / "inventories/lab"), *role, "-e", f"@{variables}"], timeout=120)
    applied = host.ruleset()
    assert not host.shell(f"ls {SCRIPT}", check=False)
    time.sleep(SECONDS * 2)
    assert host.ruleset() == applied
    assert {who: host.connect(who, "tcp", 7946) for who in PEERS} == dict.fromkeys(PEERS, OPEN)
