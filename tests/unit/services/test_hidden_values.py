# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No plan, diff or result has a value from the vault or the content of a secret, nor the value that it replaces."""

import base64
import json
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive_results import censored
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn, with_known_secrets
from fakes.engine import FakeEngine
from fakes.served import served
from fakes.week import App

COLLECTIONS = Path(__file__).resolve().parents[3] / ".build" / "collections"
OLD, NEW = "tide-old1", "tide-new2"
FREE = [
    {"args": ["--requirepass", "PW"]},
    {"command": ["sh", "-c", "serve --password=PW"]},
    {"healthcheck": {"test": ["CMD-SHELL", "cli -a PW ping"]}},
    {"labels": {"auth": "admin:PW", "tier": "1"}},
    {"hostname": "PW"},
]
OTHERS = [
    {"image": "web:PW"},
    {"mounts": [{"source": "PW", "target": "/d", "read_only": True}]},
    {"mounts": [{"type": "tmpfs", "target": "/PW"}]},
    {"dns": {"search": ["a.example", "PW.example"]}},
    {"sysctls": {"kernel.domainname": "PW"}},
    {"logging": {"driver": "json-file", "options": {"tag": "PW"}}},
    {"hosts": {"PW.example": "192.0.2.1", "b.example": "192.0.2.2"}},
]


@pytest.fixture
def engine(run_module):
    found = FakeEngine()
    run_module("cluster", found, {})
    return found


@pytest.fixture
def deploy(run_module, engine):
    def run(options, password="", known=True, module="services"):
        KNOWN.clear()
        learn([password] if known else [])
        text = json.dumps(options).replace("PW", json.dumps(password)[1:-1])
        entry = {"name": "web", "image": "web:1", "recreate": True, **json.loads(text)}
        result = run_module(module, engine, {module: [entry]})
        assert (result.get("msg"), result["changed"]) == (None, True)
        return result

    return run


@pytest.mark.parametrize("module", ["services", "containers"])
@pytest.mark.parametrize("options", FREE + OTHERS)
def test_a_secret_hides_the_value_that_it_replaces(deploy, options, module):
    deploy(options, OLD, known=False, module=module)
    assert "tide" not in json.dumps(deploy(options, NEW, module=module))


@pytest.mark.parametrize("password", ["tide", "tidewater", 'it\'s "low" tide\\', "--tide"])
def test_a_password_can_have_any_form(deploy, engine, password):
    assert "tide" not in json.dumps(deploy(FREE[0], password))
    assert engine.get("/services")[0]["Spec"]["TaskTemplate"]["ContainerSpec"]["Args"] == ["--requirepass", password]


@pytest.mark.parametrize("options", FREE)
def test_a_run_that_does_not_know_the_secret_hides_it(deploy, run_module, engine, options):
    results = [deploy(options, NEW), deploy({"replicas": 2}), deploy(options, OLD, known=False)]
    results.append(run_module("cluster_info", engine, {"gather": ["services"]}))
    assert run_module("services", engine, {"services": results[2]["services"]})["steps"] == []
    results.append(deploy({"exact": True}))
    assert "tide" not in json.dumps(results)


@pytest.mark.parametrize("options", FREE + OTHERS)
def test_the_controller_hides_a_secret_that_the_module_has_only_read(deploy, run_module, options):
    deploy(options, NEW, known=False)
    result = deploy(options, OLD, known=False)
    learn([NEW])
    shown = censored(result)
    assert "tide" not in json.dumps([shown["steps"], shown["diff"]])


def test_hidden_hostnames_can_be_given_back(deploy, run_module, engine):
    result = deploy(OTHERS[-1], NEW)
    assert result["services"][0]["hosts"] == {"(hidden)": "(hidden)"}
    assert run_module("services", engine, {"services": result["services"]})["steps"] == []


def test_a_service_of_an_earlier_version_needs_no_update(deploy, run_module, engine):
    deploy(FREE[0], NEW, known=False)
    learn([NEW])
    result = run_module("services", engine, {"services": [{"name": "web", "args": ["--requirepass", NEW]}]})
    assert (result["steps"], result["services"][0]["args"]) == ([], ["(hidden)", "(hidden)"])


def test_a_failed_wait_hides_the_health_check(deploy, run_module, engine):
    deploy(FREE[2], NEW)
    KNOWN.clear()
    for task in engine.swarm.tasks:
        task["Status"]["State"] = "starting"
    result = run_module("services", engine, {"services": [{"name": "web"}], "wait_timeout": 5})
    assert "health check `(hidden)` has not passed" in json.dumps(result)
    assert "tide" not in json.dumps(result)


def test_a_deploy_gets_only_the_secrets_of_its_modules():
    learn([OLD, NEW])
    action = SimpleNamespace(_execute_module=lambda _name, options: {"is_sent": options["_context"]["_sensitive"] == [NEW]})
    options = {"modules": [{"name": "services", "options": {"services": [{"name": "web", "args": [NEW]}]}}]}
    with with_known_secrets(action, {}, is_for_user=False):
        assert action._execute_module("meshwork.swarm._phases", options) == {"is_sent": True}


def test_a_user_name_in_the_vault_leaves_the_plan_readable(deploy):
    deploy({"image": "grafana:1", "args": ["-v"]}, "grafana")
    (step,) = deploy({"image": "grafana:2", "args": ["-q"]}, "grafana")["steps"]
    assert step["description"] == "update service web: image from 'grafana:1' to 'grafana:2', args from `-v` to `-q`"


def test_a_stack_and_its_rollback_hide_the_content_of_a_secret(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.compose["secrets"]["cache"] = {"environment": "PW"}
    app.services["worker"].update(command=["--requirepass", "${PW}"], secrets=["cache"], deploy={"labels": {"auth": "${PW}"}})
    results = []
    for password in (OLD, NEW):
        results.append(app.deploy(PW=password))
        KNOWN.clear()
    results.append(app.rollback())
    assert app.container("worker")["Args"] == ["--requirepass", OLD]
    assert "tide" not in json.dumps(results)


def test_ansible_shows_no_value_from_the_vault(ansible, engine, tmp_path):
    def encrypted(text):
        return VaultLib().encrypt(text, VaultSecret(b"key")).decode()

    (tmp_path / "key").write_text("key")
    (tmp_path / "vault.yml").write_text(encrypted("of_file: tide-1"))
    (tmp_path / ".env").write_text(encrypted("PW=tide-2"))
    (tmp_path / "plain.yml").write_text(f"inline: !vault {json.dumps(encrypted('tide-3'))}\nindirect: 'a {{{{ of_file }}}}'")
    (tmp_path / "c.yml.j2").write_text("services: {a: {image: 'a:1', command: ['${PW}'], labels: {a: '{{ inline }}'}}}")
    with served(engine) as address:
        entry = {"name": "web", "image": "web:1", "command": "serve {{ indirect }}", "user": "{{ inline }}"}
        tasks = [
            {"meshwork.swarm.services": {"services": [entry], "docker_host": address}},
            {"meshwork.swarm.stacks": {"stacks": [{"name": "s", "files": ["c.yml.j2"]}], "docker_host": address}},
            {"meshwork.swarm.cluster_info": {"gather": ["services"], "docker_host": address}},
        ]
        play = {"hosts": "localhost", "gather_facts": False, "vars_files": ["vault.yml", "plain.yml"], "tasks": tasks}
        (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
        command = ["play.yml", "--diff", "-vvvv", "--vault-password-file", "key"]
        done = ansible.play(command, tmp_path, {"ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)})
    assert done.returncode == 0, done.output
    assert "tide" not in done.output
    assert all(f"tide-{number}" in json.dumps(engine.get("/services")) for number in (1, 2, 3))


@pytest.mark.parametrize("text", ["a:{}", "ab:{}", "abc:{}", "{}:and-more"])
def test_a_password_is_found_in_the_base64_of_a_longer_text(deploy, text):
    encoded = base64.b64encode(text.format(NEW).encode()).decode()
    result = deploy({"labels": {"auth": f"Basic {encoded}"}}, NEW)
    assert result["services"][0]["labels"] == {"auth": "(hidden)"}
    assert encoded not in json.dumps(result)


def test_a_secret_stays_hidden_in_lowercase():
    learn(["Tide-One1"])
    assert "tide" not in json.dumps(censored({"steps": [], "diff": [{"before": {}, "after": {"web": {"args": ["tide-one1"]}}}]}))


def test_a_secret_with_a_comma_stays_hidden_in_the_parts_of_a_list():
    learn(["tide-one1,tide-two2"])
    diff = {"before": {}, "after": {"web": {"args": ["x", "tide-one1", "tide-two2"]}}}
    assert "tide" not in json.dumps(censored({"steps": [], "diff": [diff]}))


def test_the_doctor_gets_the_error_of_a_task_without_the_secret():
    learn([NEW])
    task = {"node": "node1", "error": f'exec: "serve {NEW}": executable file not found'}
    action = SimpleNamespace(_execute_module=lambda *_arguments: {"evidence": {"tasks": [task]}})
    with with_known_secrets(action, {}, is_for_user=False):
        (shown,) = action._execute_module("meshwork.swarm._evidence", {})["evidence"]["tasks"]
    assert shown == {"node": "node1", "error": 'exec: "serve (hidden)": executable file not found'}
