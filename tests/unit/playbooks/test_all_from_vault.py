# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An inventory has the same effect if each of its texts comes from the vault.

`site` gets the plans of the real planners, with their masking. Its module calls then run on a simulated Engine.
"""

import base64
import copy
import json
import re
from dataclasses import asdict
from types import SimpleNamespace

from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import parse
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation import apply as contents
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.hidden_options import PREFIX
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_plans
from fakes.edge import node, service, swarm, written
from fakes.engine import FakeEngine
from fakes.module import run_in_phases

from .conftest import CHANGED, Node

ON_ENGINE = ("networks", "secrets", "configs", "services")
WITH_FILES = ("daemon_config", "host", "firewall", "_edge_reload")
OLD = service("wiki-app", 8081, host="wiki.example.org", check="/healthz")
STATE = swarm(OLD, nodes=[node(1)], **{"wiki-app": 1})
INVENTORY = {
    "engine_daemon": {"log-driver": "json-file", "log-opts": {"max-size": "10m"}},
    "swarm_published": [{"port": 8083, "sources": ["10.97.0.0/24"]}],
    "swarm_networks": [{"name": "back-end", "subnet": "10.40.0.0/24", "labels": {"owner": "team-wiki"}}],
    "swarm_secrets": [{"name": "wiki-key", "content": "tide-key1"}],
    "swarm_configs": [{"name": "wiki-conf", "content": "theme = dark"}],
    "swarm_services": [
        {
            "name": "wiki-app",
            "image": "wiki-image:2",
            "exact": True,
            "args": ["--token", "tide-token2"],
            "env": {"PASSWORD": "tide-env3"},
            "publish": ["8083:8080"],
            "labels": {"io.meshwork.edge.host": "wiki.example.org", "io.meshwork.edge.check": "/is-ready"},
            "placement": {"constraints": ["node.role == manager"]},
            "networks": ["back-end"],
            "secrets": ["wiki-key"],
            "configs": ["wiki-conf"],
        },
        {"name": "wiki-db", "image": "postgres:17", "mounts": [{"source": "wiki-data", "target": "/var/lib/postgresql/data"}]},
    ],
}


def from_vault(value, vault):
    """Move each text into the vault, and return the value with a template in its place."""
    if isinstance(value, dict):
        return {name: from_vault(inner, vault) for name, inner in value.items()}
    if isinstance(value, list):
        return [from_vault(inner, vault) for inner in value]
    if not isinstance(value, str):
        return value
    name = f"vault_{len(vault)}"
    vault[name] = value
    return "{{ " + name + " }}"


def comparable(value):
    """Leave out what a vault must add: the list of the secrets, and the labels that hide an option in later runs."""
    if isinstance(value, dict):
        return {name: comparable(inner) for name, inner in value.items() if not name.startswith((PREFIX, "_sensitive"))}
    return value


def decoded(body):
    """Open the record of a deploy. Its fingerprints and its time vary, and its patches must not store what a secret replaces."""
    data = base64.b64decode((body or {}).get("Data", "")).decode()
    if not data.startswith("{"):
        return body
    return {**body, "Data": json.loads(data, object_hook=lambda part: {**part, **dict.fromkeys(("fingerprints", "patch", "time"))})}


def writes(engine):
    """Return the calls that changed an Engine, with names in place of its random IDs. Parallel steps have no order."""
    texts = [json.dumps([str(call), comparable(decoded(call.body))], sort_keys=True) for call in engine.done]
    for kind in ON_ENGINE:
        for found in engine.get(f"/{kind}"):
            name = found.get("Name") or found["Spec"]["Name"]
            texts = [text.replace(found.get("ID") or found["Id"], name) for text in texts]
    # the record of an unverified release is gone, so its ID has no name
    return sorted(re.sub(r"(?<=DELETE /configs/)\w{25}", "a removed one", text) for text in texts)


def test_the_engine_calls_and_the_files_are_the_same(play, run_module, monkeypatch, tmp_path):
    monkeypatch.setattr(contents, "secrets", SimpleNamespace(token_bytes=bytes))
    start = FakeEngine()
    run_module("cluster", start, {})
    run_module("services", start, {"services": [{name: OLD[name] for name in ("name", "image", "publish", "labels")}]})
    start.done.clear()
    configured = asdict(parse(written(STATE)))
    read = {"configured": configured, "running": configured["digest"], "open": [], "failing": {}}
    nodes = {"node1": Node("manager"), "e1": Node(swarm="", results={"_edge_host": read, "_edge_reload": {"changed": True}})}
    world = {
        "groups": {"swarm_managers": ["node1"], "edge": ["e1"]},
        "parent": "all",
        "listing": {"services": STATE.services, "tasks": STATE.tasks, "nodes": STATE.nodes},
    }

    def effect(variables, *arguments):
        engine = copy.deepcopy(start)
        monkeypatch.setattr(read_plans, "reading_engine", lambda _options: engine)
        asked = play("site", nodes, "--check", *arguments, **world, **variables)
        assert asked.returncode == 0, asked.output
        request = asked.of("_host_plan")["node1"]
        entries = [entry for entry in request["plans"] if entry["module"] in ON_ENGINE]
        KNOWN.clear()
        plans = run_in_phases(run_module, engine, "_host_plan", {"plans": entries}, _sensitive=request.get("_sensitive"))["plans"]
        plans.update({entry["name"]: CHANGED for entry in request["plans"] if entry["module"] in WITH_FILES})
        done = play("site", nodes, *arguments, plans={"*": {"*": {}, **plans}}, **world, **variables)
        assert done.returncode == 0, done.output
        for call in done.calls:
            if call.module in ON_ENGINE:
                # the simulated services answer no check
                result = run_module(call.module, engine, {**call.options, "_skip_checks": True, "_noted": None})
                assert not result["failed"], result["msg"]
        files = [(call.host, call.module, comparable(call.options)) for call in done.calls if call.module in WITH_FILES]
        return SimpleNamespace(writes=writes(engine), files=files, modules=done.changes, output=done.output)

    vault = {}
    templates = from_vault(INVENTORY, vault)
    (tmp_path / "key").write_text("key")
    (tmp_path / "vault.yml").write_bytes(VaultLib().encrypt(json.dumps(vault), VaultSecret(b"key")))
    plain = effect(INVENTORY)
    hidden = effect(templates, "-e", "@vault.yml", "--vault-password-file", "key")

    assert {module for _host, module in plain.modules} >= {*ON_ENGINE, *WITH_FILES}
    assert hidden.modules == plain.modules
    assert hidden.files == plain.files
    assert hidden.writes == plain.writes
    for secret in ("tide-token2", "wiki.example.org"):
        assert secret in plain.output
        assert secret not in hidden.output
