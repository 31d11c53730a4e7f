# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the tests of the molecule scenario `containers` read an inventory."""

import runpy
import shutil
import textwrap
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

TESTS = Path(__file__).parents[2] / "extensions/molecule/containers/tests"
HOSTS = """
masters: {hosts: {m1: {}}}
nodes: {hosts: {w1: {swarm_firewall_state: absent}}}
databases: {hosts: {db1: {}}}
"""
VARIABLES = """
swarm_managers_group: masters
swarm_workers_group: nodes
swarm_settings: {data_path_port: 7789}
swarm_networks: [{name: back, subnets: [{subnet: "10.{{ 4 + 5 }}.0.0/24"}]}]
swarm_services: [{name: web, publish: ["{{ 8000 + 80 }}:80"], env: {PASSWORD: secret}}]
swarm_published: [{port: 8000-8100, sources: [peers, "{{ office }}"]}]
office: !vault |
"""


def load(folder: Path) -> SimpleNamespace:
    return SimpleNamespace(**runpy.run_path(str(folder / "inventory.py")))


@pytest.mark.parametrize(
    ("written", "ports"),
    [
        (80, [(0, 80, "tcp", "ingress")]),
        ("0.0.0.0:53:54/udp", [(53, 54, "udp", "ingress")]),
        ("81-82:91-92", [(81, 91, "tcp", "ingress"), (82, 92, "tcp", "ingress")]),
        ({"published_port": "81-82", "target_port": 80, "mode": "host"}, [(81, 80, "tcp", "host"), (82, 80, "tcp", "host")]),
    ],
)
def test_each_form_of_a_port_is_read(written: Any, ports: list[Any]) -> None:
    assert load(TESTS).ports(written) == ports


@pytest.mark.playbook
def test_groups_templates_and_the_vault_are_resolved(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(TESTS, tmp_path / "tests")
    office = VaultLib().encrypt("198.51.100.0/24", VaultSecret(b"word")).decode()
    files = {
        "inventory/hosts.yml": HOSTS,
        "inventory/outside.yml": "outside: {hosts: {outsider: {}}}",
        "inventory/group_vars/all.yml": VARIABLES + textwrap.indent(office, "  "),
        "isolate.yml": "- {hosts: all, gather_facts: false}",
        "vars/overrides.yml": "ansible_connection: local",
        "password": "word",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    monkeypatch.setenv("ANSIBLE_VAULT_PASSWORD_FILE", str(tmp_path / "password"))

    inventory = load(tmp_path / "tests")

    assert {name: node["role"] for name, node in inventory.nodes().items()} == {"m1": "manager", "w1": "worker"}
    assert int(inventory.setting("data_path_port")) == 7789
    assert inventory.subnets(inventory.entries("networks")["back"]) == {"10.9.0.0/24"}
    assert inventory.setting("services") == [{"name": "web", "publish": ["8080:80"]}]
    assert inventory.limit("m1", inventory.Port(8080, 80)) == ["peers", "198.51.100.0/24"]
    assert inventory.limit("m1", inventory.Port(8080, 80, "udp")) is None
    assert inventory.limit("w1", inventory.Port(8080, 80)) is None
