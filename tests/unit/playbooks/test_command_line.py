# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Extra variables, as Ansible reads them."""

import shlex
from dataclasses import replace

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

from .conftest import Node

NODES = {"m1": Node("manager"), "w1": Node(), "w2": Node()}


@pytest.mark.daily
@pytest.mark.parametrize("imported", [False, True])
def test_a_mistyped_variable_stops_the_run_with_one_line_before_any_module(play, tmp_path, imported):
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


def with_variables(**variables):
    return {name: replace(node, variables=variables) for name, node in NODES.items()}


@pytest.mark.parametrize(
    ("playbook", "variables", "arguments", "message"),
    [
        ("reboot", {"hosts_file": "{% for node in groups['swarm'] %}{{ node }} {% endfor %}"}, "-e node=w1", "Did you mean reboot_node?"),
        ("reboot", {"reboot_node": "w1"}, "", "Remove it there, and use -e reboot_node=HOST."),
        ("site", {}, "-e ansible_check_mode=true", "Ansible sets it itself. Use --check."),
        ("wrapper.yml", {}, "-e dry_run=true", "use --check."),
        ("exec", {}, "-e 'exec_service=app exec_command=/app/reset TENANT=acme'", "Quote a command with arguments twice"),
    ],
)
def test_a_run_that_would_do_more_than_requested_stops(play, tmp_path, playbook, variables, arguments, message):
    (tmp_path / "wrapper.yml").write_text("- {hosts: localhost, gather_facts: false}\n- import_playbook: meshwork.swarm.site")
    done = play(playbook, with_variables(**variables), *shlex.split(arguments))
    assert (done.returncode, done.calls) == (2, [])
    assert message in done.text


def test_a_node_that_a_template_uses_only_warns(play):
    done = play("reboot", with_variables(greeting="{{ node }}"), "--check", "-e", "node=w1", swarm_allow_interruption=True)
    assert done.returncode == 0, done.output
    assert "Did you mean reboot_node?" in done.text
