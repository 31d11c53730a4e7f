# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Extra variables, as Ansible reads them."""

from __future__ import annotations

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

from .conftest import Node

NODES = {"m1": Node("manager"), "w1": Node(), "w2": Node()}


@pytest.mark.daily
@pytest.mark.parametrize("imported", [False, True])
def test_a_slip_stops_the_run_with_one_line_before_any_module(play, tmp_path, imported):
    (tmp_path / "job.yml").write_text("- import_playbook: meshwork.swarm.restore_volume")
    done = play("job.yml" if imported else "restore_volume", NODES, "-e", "snapshot=1a2b", restore_volume_backup="db")
    assert (done.returncode, done.calls) == (2, [])
    (line,) = done.output.strip().splitlines()
    assert "snapshot: the playbook restore_volume has no such variable. Did you mean restore_volume_snapshot?" in line


def test_variables_of_the_inventory_and_of_a_vault_pass(play, tmp_path):
    (tmp_path / "password").write_text("word")
    (tmp_path / "vault.yml").write_bytes(VaultLib().encrypt("rotate_test: true", VaultSecret(b"word")))
    (tmp_path / "shared.json").write_text('{"dry_run": true}')
    nodes = {"m1": Node("manager", variables={"own": "{{ secrets }}"})}
    files = ("-e", "@vault.yml", "--vault-password-file", "password", "-e", "@shared.json")
    done = play("rotate", nodes, *files, "-e", "secrets=x rotate_secrets=worker_token")
    assert done.returncode == 0, done.output
    assert done.text.count("no such variable") == 1 and "shared.json: dry_run: the playbook" in done.text


def test_reboot_node_plans_only_this_node(play):
    done = play("reboot", NODES, "--check", "-e", "reboot_node=w1")
    assert done.returncode == 0, done.output
    assert [line.split()[1] for line in done.output.splitlines() if "): reboot" in line] == ["w1"]
