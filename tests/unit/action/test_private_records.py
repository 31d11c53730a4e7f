# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The records between the controller and a module are in no result, log or file."""

import json
import sys
from pathlib import Path

from ansible import constants
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.records import effects_of
from fakes.edge import service
from fakes.effects import plan_with
from fakes.engine import FakeEngine
from fakes.served import served

COLLECTIONS = Path(__file__).resolve().parents[3] / ".build" / "collections"
DOMAIN = "tide.example"
SSH = '#!/bin/sh\nfor command; do :; done\nexec sh -c "$command"\n'
"""Only the connection ssh prints what a module returns. This client runs the command here."""
LABELS = {"io.meshwork.edge.host": "wiki.{{ vault_domain }}"}


def test_only_the_plan_and_the_file_together_have_the_record(monkeypatch, tmp_path):
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))
    plan = plan_with("services", {}, {"wiki": service("wiki", 8081, host=DOMAIN)})
    (file,) = tmp_path.iterdir()
    assert DOMAIN not in f"{plan} {file.read_text()}"
    (wiki,) = effects_of([plan]).after.services
    assert wiki["labels"] == {"io.meshwork.edge.host": DOMAIN}


def services_task(port, address):
    entry = {"name": "wiki", "image": "app:1", "publish": [f"{port}:80"], "labels": LABELS}
    return {"meshwork.swarm.services": {"services": [entry], "docker_host": address}}


def test_no_output_of_a_module_has_a_record(ansible, run_module, tmp_path):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    (tmp_path / "ssh").write_text(SSH)
    (tmp_path / "ssh").chmod(0o755)
    (tmp_path / "key").write_text("key")
    (tmp_path / "vault.yml").write_bytes(VaultLib().encrypt(f"vault_domain: {DOMAIN}", VaultSecret(b"key")))
    (tmp_path / "compose.yml").write_text(json.dumps({"services": {"web": {"image": "app:1", "ports": ["8090:80"]}}}))
    connection = {
        "ansible_ssh_executable": str(tmp_path / "ssh"),
        "ansible_ssh_transfer_method": "piped",
        "ansible_control_path_dir": str(tmp_path),
        "ansible_python_interpreter": sys.executable,
        "ansible_remote_tmp": str(tmp_path / "remote"),
        "ansible_async_dir": str(tmp_path / "jobs"),
    }
    with served(engine) as address:
        stacks = {"stacks": [{"name": "shop", "files": ["compose.yml"]}], "docker_host": address}
        tasks = [
            {**services_task(8081, address), "async": 600, "poll": 1, "register": "created"},
            {**services_task(8083, address), "check_mode": True, "register": "moved"},
            {"meshwork.swarm.stacks": stacks, "check_mode": True, "register": "stack"},
            {"ansible.builtin.debug": {"msg": "{{ [created, moved, stack] }}"}},
        ]
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "vars": connection, "tasks": tasks}]))
        command = ["-i", "m1,", "play.yml", "-vvvv", "--diff", "-e", "@vault.yml", "--vault-password-file", "key"]
        done = ansible.play(command, tmp_path, {"ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)})
    assert done.returncode == 0, done.output
    assert "run the playbook edge: wiki.(hidden)." in " ".join(done.output.split())
    for text in ('_effects"', '_receipt"', '"_context"', DOMAIN):
        assert [line for line in done.output.splitlines() if text in line] == []
