# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook validate in a pull request: without an SSH key, and without the password of the vault."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from textwrap import indent

import pytest
from fakes.playing import CHECKOUT, Ended

from .validating import encrypted

pytestmark = pytest.mark.playbook
SECRET = "correct-horse"
VARIABLES = """
ansible_host: "{{ vault_address }}"
ansible_user: "{{ vault_token }}"
ansible_become: true
ansible_become_password: "{{ vault_token }}"
swarm_services: [{name: web, image: app, env: {TOKEN: "{{ vault_token }}"}, replicas: "{{ count }}"}]
swarm_secrets:
  - {name: inline, content: "{{ inline }}"}
  - {name: file, content: "{{ lookup('file', inventory_dir ~ '/key') }}"}
swarm_stacks: [{name: shop, files: [compose.yml]}]
inline: !vault |
"""
VALIDATE = "meshwork.swarm.validate"
Play = Callable[..., Ended]


@pytest.fixture
def play(tmp_path: Path) -> Play:
    files = {
        "ansible.cfg": "[ssh_connection]\nssh_executable = /bin/false",
        "hosts.yml": "swarm: {children: {swarm_managers: {hosts: {node1: }}}}",
        "group_vars/swarm.yml": VARIABLES + indent(encrypted(SECRET), "  "),
        "group_vars/all/vault.yml": encrypted(f"vault_token: {SECRET}\nvault_address: 192.0.2.1\ncount: 2"),
        "compose.yml": "services: {web: {image: app, secrets: [key]}}\nsecrets: {key: {file: key}}",
        "key": encrypted(SECRET),
        "password": "password",
        "own.yml": "- {hosts: localhost, gather_facts: false, roles: [meshwork.swarm.validate]}",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "ansible_collections/meshwork").mkdir(parents=True)
    (tmp_path / "ansible_collections/meshwork/swarm").symlink_to(CHECKOUT)
    environment = {
        **os.environ,
        "ANSIBLE_COLLECTIONS_PATH": str(tmp_path),
        "ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg"),
    }

    # the fixture ansible reads no group_vars
    def run(*arguments: str) -> Ended:
        command = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts.yml", *arguments]
        done = subprocess.run(command, cwd=tmp_path, env=environment, input="", capture_output=True, text=True, timeout=600)
        return Ended(done.returncode, done.stdout + done.stderr)

    return run


@pytest.mark.daily
def test_without_the_password_the_vault_is_not_checked(play: Play) -> None:
    done = play(VALIDATE)
    assert done.returncode == 0, done.output
    assert "Not checked: group_vars/all/vault.yml: this file needs its vault password or its key." in done.output
    assert "swarm.yml:6: count is undefined, unless an encrypted file has it." in done.output
    assert "swarm.yml:9: this value needs the vault password." in done.output
    assert "swarm.yml:11: this value needs the vault password." in done.output


@pytest.mark.parametrize("playbook", [VALIDATE, "own.yml"])
def test_with_the_password_all_is_checked_and_no_secret_is_shown(play: Play, playbook: str) -> None:
    done = play(playbook, "--vault-password-file", "password", "-vvvv")
    assert done.returncode == 0, done.output
    assert "The inventory is valid." in done.output
    assert "Not checked" not in done.output
    assert SECRET not in done.output


def test_a_mistake_fails_the_run_with_any_tags(play: Play) -> None:
    done = play(VALIDATE, "-e", "count=many", "--tags", "networks")
    assert done.returncode == 2, done.output
    assert "'many' is not valid" in done.output
    assert "skips its work" not in done.output


def test_another_playbook_never_runs_without_the_variables_of_the_vault(play: Play) -> None:
    done = play(VALIDATE, "own.yml")
    assert done.returncode != 0
    assert "no vault secrets found" in done.output


def test_a_message_about_a_value_from_the_vault_hides_it(play: Play) -> None:
    done = play(VALIDATE, "--vault-password-file", "password", "-e", '{"count": "{{ vault_token }}"}')
    assert "'(hidden)' is not valid" in done.output
    assert SECRET not in done.output
