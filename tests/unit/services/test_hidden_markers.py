# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A marker from the vault in each text option stays out of all output and of the record: in a deploy, a failed one, and a rollback."""

import base64
import json
import os
import subprocess
import sys

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN, texts_in
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive_results import censored
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn
from fakes import week
from fakes.served import served
from fakes.week import App, run_on_running

from .test_hidden_values import COLLECTIONS, FREE, NEW, OLD, OTHERS, engine

__all__ = ["engine"]

BAD = "tide-bad3"
WITH_SYNTAX = [
    {"command": ["serve --password=PW"]},
    {"working_dir": "/PW"},
    {"placement": {"constraints": ["node.labels.zone != PW"]}},
    {"placement": {"preferences": [{"spread": "node.labels.PW"}]}},
    {"networks": [{"name": "back", "aliases": ["PW"]}]},
    {"mounts": [{"type": "bind", "source": "/srv/PW", "target": "/d", "read_only": True}]},
]
NO_FREE_TEXTS = ("team", "stop_signal", "cap_add", "cap_drop", "working_dir", "logging.options")
"""A name, values of a fixed list, and options that have their own case."""


@pytest.fixture(autouse=True)
def plans_leave_a_module(monkeypatch):
    """The simulated playbooks plan without the module `_phases`, so add its end."""
    plan = week.plan_modules
    monkeypatch.setattr(week, "plan_modules", lambda entries: censored({"plans": plan(entries)})["plans"])


def of_the_table():
    """Yield each option that takes any text, so that a new one is tested, too."""
    for row in SERVICE:
        value = {"str": "PW", "list": ["PW"], "dict": {"a": "PW"}}.get(row.kind.type)
        if value and row.option not in NO_FREE_TEXTS and accepts(row, value):
            for name in reversed(row.option.split(".")):
                value = {name: value}
            yield value


def accepts(row, value):
    try:
        return OLD in str(row.kind.parse(with_marker(value, OLD)))
    except ValueError, TypeError, AttributeError:
        return False


def with_marker(value, marker):
    return json.loads(json.dumps(value).replace("PW", marker))


def fail_with_quotes(engine, image):
    """Let the tasks of an image fail with an error that quotes their options, as those of runc do."""
    do = engine.do

    def with_error(call, *more):
        found = do(call, *more)
        for task in found if call.path == "/tasks" else ():
            if task["Status"].get("Err"):
                task["Status"]["Err"] = f"cannot use {[text for text in texts_in(task['Spec']) if 'tide' in text]}"
        return found

    engine.do = with_error
    engine.managed().failing[image] = 1


def leaks(value):
    return [line for line in json.dumps(value, indent=0).splitlines() if "tide" in line]


@pytest.mark.parametrize("options", [*FREE, *OTHERS, *WITH_SYNTAX, *of_the_table()], ids=json.dumps)
def test_no_marker_leaves_the_module(run_module, engine, options):
    run_module("networks", engine, {"networks": [{"name": "back"}]})

    def check(result):
        records = [base64.b64decode(config["Spec"]["Data"]).decode() for config in engine.get("/configs")]
        assert leaks([result, run_module.warnings, records]) == []
        return result

    def deploy(marker, image):
        entry = with_marker({"name": "web", "image": image, "recreate": True, **options}, marker)
        if marker == BAD:
            fail_with_quotes(engine, entry["image"])
        progress = {}
        while True:
            KNOWN.clear()
            learn([marker])
            result = check(run_module("services", engine, {"services": [entry], "wait_timeout": 30, "_progress": progress}))
            progress = result.get("progress", {})
            if "until" not in progress:
                return result.get("msg")

    def roll_back():
        KNOWN.clear()
        assert check(run_on_running(run_module, engine, "rollback", "service", "web")).get("msg") is None
        assert OLD in json.dumps(engine.get("/services")[0]["Spec"])

    assert [deploy(OLD, "web:1"), deploy(NEW, "web:2")] == [None, None]
    roll_back()
    assert "cannot use" in deploy(BAD, "web:3")
    roll_back()


def test_the_image_of_a_stack_is_also_in_a_label(run_module, tmp_path):
    app = App(run_module, tmp_path)
    results = []
    for marker in (OLD, NEW):
        app.services["worker"]["image"] = f"worker:{marker}"
        learn([marker])
        results.append(app.deploy())
        KNOWN.clear()
    results += [app.records(), app.rollback(), app.records()]
    assert app.images()["worker"] == f"worker:{OLD}"
    assert leaks(results) == []


def test_a_registry_from_the_vault_leaves_the_tag_readable(run_module, engine):
    learn(["tide.example"])
    for tag in (1, 2):
        result = run_module("services", engine, {"services": [{"name": "web", "image": f"tide.example/web:{tag}"}]})
    assert result["steps"][0]["description"] == "update service web: image from '(hidden)/web:1' to '(hidden)/web:2'"


def test_a_registry_from_the_vault_allows_a_rollback_after_a_restart(run_module, tmp_path):
    app = App(run_module, tmp_path)
    learn(["tide.example"])
    for tag in (1, 2):
        app.services["worker"]["image"] = f"tide.example/worker:{tag}"
        app.deploy()
    KNOWN.clear()
    results = [app.restart("app_worker"), app.rollback(), app.records()]
    assert app.images()["worker"].startswith("tide.example/worker:1@sha256:"), results[1]
    assert leaks(results) == []


def test_only_listed_results_are_shown():
    learn([NEW])
    release = {"updated": [NEW]}
    assert censored({"new": {"name": [NEW]}, "_release": release}) == {"new": {"name": ["(hidden)"]}, "_release": release}


@pytest.mark.playbook
def test_ansible_shows_no_marker_of_another_host_in_a_failure(engine, tmp_path):
    (tmp_path / "key").write_text("key")
    (tmp_path / "hosts").write_text("localhost ansible_connection=local ansible_python_interpreter='{{ ansible_playbook_python }}'\ndb\n")
    (tmp_path / "host_vars").mkdir()
    (tmp_path / "host_vars/db.yml").write_bytes(VaultLib().encrypt(f"a: {NEW}\nb: {OLD}", VaultSecret(b"key")))
    fail_with_quotes(engine, "web:1")
    # only the controller knows the value in env
    entry = {"name": "web", "image": "web:1", "command": ["serve --password={{ vault.a }}"], "env": {"B": "{{ vault.b }}"}}
    with served(engine) as address:
        task = {"meshwork.swarm.services": {"services": [entry], "docker_host": address, "wait_timeout": 3}}
        play = {"hosts": "localhost", "gather_facts": False, "vars": {"vault": "{{ hostvars.db }}"}, "tasks": [task]}
        (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
        # the fixture `ansible` loads no host_vars
        command = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts", "play.yml", "--diff", "-vvv", "--vault-password-file", "key"]
        env = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS), "ANSIBLE_HOME": str(tmp_path / "home")}
        done = subprocess.run(command, cwd=tmp_path, env=env, input="", capture_output=True, text=True, timeout=300, check=False)
    lines = (done.stdout + done.stderr).splitlines()
    assert any(line.startswith("[ERROR]") for line in lines)
    assert any("cannot use ['" in line for line in lines), lines
    assert NEW in json.dumps(engine.get("/services"))
    assert leaks(lines) == []
