# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Today's code continues the deploys that released versions recorded."""

import base64
import json
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes import docker_cli
from fakes.week import App

SAMPLES = yaml.safe_load(Path(__file__).with_name("deploys.yml").read_text())


def load(app, sample):
    """Give the swarm the services and configs of a sample."""
    swarm = app.engine.managed()
    swarm.cluster.update(json.loads(sample["swarm"]))
    swarm.configs.clear()
    identities = {network["Name"]: network["Id"] for network in app.engine.get("/networks")}
    identities.update({service["Spec"]["Name"]: service["ID"] for service in swarm.services.values()})

    def parse(text):
        for name, identity in identities.items():
            text = text.replace(f"ID_OF_{name}", identity)
        return json.loads(text)

    for stored in map(parse, sample["services"]):
        name = stored["Spec"]["Name"]
        docker_cli.service_update(app.engine, name, **stored["Spec"]["TaskTemplate"]["ContainerSpec"])
        swarm.services[identities[name]].update(stored)
    for config in map(parse, sample["configs"]):
        config["Data"] = base64.b64encode(json.dumps(config["Data"]).encode()).decode()
        app.engine.do(Call("POST", "/configs/create", body=config))


@pytest.fixture
def app(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.services = {"web": {"image": "web:${TAG}", "environment": {"A": "${TAG}"}}, "worker": {"image": "worker:${TAG}"}}
    app.compose = {"services": app.services}
    app.env["TAG"] = "1"
    app.entry.update(keep_env=["TAG"], on_failure="rollback", pinned=[])
    assert not app.deploy()["failed"]
    return app


def assert_runs(app, result, tag):
    assert not result["failed"], result["msg"]
    assert app.images() == {"web": f"web:{tag}", "worker": f"worker:{tag}"}
    assert app.container("web")["Env"] == [f"A={tag}"]


@pytest.mark.parametrize(
    ("sample", "kept", "actions"),
    [
        ("1.6.0 deployed", "3", []),
        ("1.6.0 rolled_back", "2", []),
        ("1.6.0 failed", "2", ["update"]),
        ("1.6.0 canceled", "3", ["check", "check"]),
        ("1.7.0 canceled", "3", ["check", "check"]),
    ],
)
def test_a_deploy_keeps_the_value_and_a_rollback_returns_it(app, sample, kept, actions):
    load(app, SAMPLES[sample])
    result = app.deploy()
    assert_runs(app, result, kept)
    assert [step["action"] for step in result["steps"]] == ["record", *actions]
    assert all(step["impact"] for step in result["steps"][1:])
    assert_runs(app, app.rollback(), "2")
    assert not app.deploy()["changed"]
    assert "A=" not in app.records()


def test_a_kept_value_lasts_until_the_recorded_value_of_the_inventory_changes(app):
    load(app, SAMPLES["3.0.0 deployed"])
    assert_runs(app, app.deploy(), "3")
    assert_runs(app, app.rollback(), "2")
    app.env["TAG"] = "4"
    assert_runs(app, app.deploy(), "4")


@pytest.mark.parametrize("rolls_back", [True, False])
def test_a_service_that_was_taken_for_a_user_of_a_variable_needs_no_step(app, rolls_back):
    app.services["cache"] = {"image": "cache:1"}
    app.deploy()
    load(app, SAMPLES["1.6.0 deployed"])
    label = '{"format_version": 1, "number": 1, "used": ["TAG"], "values": {"TAG": "1"}}'
    app.engine.managed().services[app.service("cache")["ID"]]["Spec"]["Labels"]["io.meshwork.swarm.last-release"] = label
    if rolls_back:
        assert app.rollback()["warnings"] == []
        assert [step["action"] for step in app.deploy()["steps"]] == ["record"]
    assert [step["action"] for step in app.deploy(TAG="4")["steps"]] == ["update", "update"]
    assert not app.deploy()["changed"]


def test_the_next_deploy_replaces_the_labels(app):
    load(app, SAMPLES["1.6.0 deployed"])
    assert_runs(app, app.deploy(TAG="4"), "4")
    assert "last-release" not in str(app.service("web")["Spec"])
    assert_runs(app, app.rollback(), "3")


@pytest.mark.parametrize("command", ["service update", "stack deploy"])
def test_a_label_does_not_overrule_the_docker_cli(app, command):
    load(app, SAMPLES["1.6.0 deployed"])
    if command == "stack deploy":
        docker_cli.stack_deploy(app.engine, {"app_web": "web:hotfix"})
    else:
        docker_cli.service_update(app.engine, "app_web", Image="web:hotfix")
    assert "it has changed since the last deploy" in app.rollback()["msg"]
    assert "Set TAG in the environment" in app.deploy()["msg"]
    assert app.images() == {"web": "web:hotfix", "worker": "worker:3"}
