# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A value of an encrypted file stays hidden if it has a template."""

import os
import subprocess
import sys

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import (
    censored_message,
    learn,
    learn_definitions,
    literal_parts,
)
from fakes.served import served

from .test_hidden_values import COLLECTIONS, NEW, engine

__all__ = ["engine"]


@pytest.mark.playbook
def test_the_password_in_a_connection_string_is_hidden(engine, tmp_path):
    host = "{{ db_host }}"
    (tmp_path / "key").write_text("key")
    (tmp_path / "hosts").write_text("localhost ansible_connection=local ansible_python_interpreter='{{ ansible_playbook_python }}'\n")
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars/all.yml").write_bytes(VaultLib().encrypt(f'vault_dsn: "host={host} password={NEW}"', VaultSecret(b"key")))
    entry = {"name": "web", "image": "web:1", "args": ["--dsn", "{{ vault_dsn }}"]}
    with served(engine) as address:
        task = {"meshwork.swarm.services": {"services": [entry], "docker_host": address}}
        play = {"hosts": "localhost", "gather_facts": False, "vars": {"db_host": "db"}, "tasks": [task]}
        (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
        command = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts", "play.yml", "-CD", "--vault-password-file", "key"]
        env = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS), "ANSIBLE_HOME": str(tmp_path / "home")}
        done = subprocess.run(command, cwd=tmp_path, env=env, input="", capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0 and "args" in done.stdout, done.stdout + done.stderr
    assert [line for line in done.stdout.splitlines() if NEW in line] == []


@pytest.mark.parametrize(
    ("template", "rendered"),
    [
        ("postgres://app:tide-1@{{ db_host }}/app", "postgres://app:tide-1@db/app"),
        ("{{ user }}:tide", "app:tide"),
        ("{{ 'tide 1' | urlencode }}", "tide%201"),
        ("{{ lookup('env', 'KEY') | default('tide-1', true) }}", "tide-1"),
        ("{% if live %}tide-1{% else %}tide-2{% endif %}", "tide-2"),
        ("{% raw %}tide{{1{% endraw %}", "tide{{1"),
    ],
)
def test_a_definition_with_a_template_is_hidden(run_module, engine, template, rendered):
    learn_definitions([{"args": [template]}])
    result = run_module("services", engine, {"services": [{"name": "web", "image": "web:1", "args": [rendered]}]})
    assert result["changed"]
    assert "tide" not in str(result)


@pytest.mark.parametrize("template", ["https://{{ domain }}/", "host={{ hostvars['node1'].address }}", "{{ lookup('env', 'HOME') }}"])
def test_the_syntax_of_a_template_is_no_secret(template):
    assert list(literal_parts(template)) == []


def test_an_address_is_also_hidden_without_its_prefix_length():
    learn(["192.0.2.77/32"])
    assert censored_message("limit 8100/tcp to 192.0.2.77 and peers") == "limit 8100/tcp to (hidden) and peers"
