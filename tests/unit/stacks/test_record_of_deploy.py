# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook rollback returns, finds the earlier release running, or fails without a change."""

import base64
import json

import pytest
from fakes import docker_cli
from fakes.week import OPTIONS, App

SCHEDULED = {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}


@pytest.fixture
def app(run_module, tmp_path):
    """The stack without its database."""
    app = App(run_module, tmp_path)
    del app.services["db"], app.compose["secrets"], app.entry["pinned"]
    app.entry["keep_env"] = ["APP_IMAGE"]
    return app


def succeeded(result):
    assert not result["failed"], result["msg"]
    return result


def refusal(app, command, *arguments):
    writes = len(app.engine.done)
    result = command(*arguments)
    assert result["failed"]
    assert app.engine.done[writes:] == []
    return result["msg"]


def deploy_twice(app):
    succeeded(app.deploy())
    succeeded(app.deploy(APP_IMAGE="app:2"))


@pytest.mark.parametrize("kind", ["configs", "secrets"])
def test_a_new_external_content_is_a_deploy_of_its_own(app, kind):
    def set_content(text, later):
        options = {kind: [{"name": "settings", "content": text}], "services_updated_later": later}
        succeeded(app.run_module(kind, app.engine, {**options, **OPTIONS}))

    set_content("good", [])
    app.compose[kind] = {"settings": {"external": True}}
    app.services["web"][kind] = ["settings"]
    deploy_twice(app)
    good = app.container("web")
    neighbor = {"name": "neighbor", "image": "app:1", kind: [{"source": "settings"}]}
    succeeded(app.run_module("services", app.engine, {"services": [neighbor], **OPTIONS}))
    set_content("bad", ["app_web"])
    assert app.deploy()["changed"]
    for _call in range(2):
        assert f"service neighbor: it keeps the newer content of {kind[:-1]} settings" in succeeded(app.rollback())["warnings"][-1]
        assert app.container("web") == good
    # the advice of the warning
    set_content("good", ["app_web"])
    succeeded(app.deploy())
    outside = docker_cli.service_inspect(app.engine, "neighbor")["Spec"]["TaskTemplate"]["ContainerSpec"]
    noun = kind[:-1].capitalize()
    creations = [call.body for call in app.engine.done if call.path == f"/{kind}/create"]
    contents = {spec["Name"]: base64.b64decode(spec["Data"]) for spec in creations}
    for container in (outside, app.container("web")):
        assert contents[container[f"{noun}s"][0][f"{noun}Name"]] == b"good"
    set_content("rotated without a deploy", [])
    assert "service app_web: it has changed since the last deploy" in refusal(app, app.rollback)


def test_a_deploy_that_a_new_secret_has_carried_past_its_failure_is_one_release_with_its_fix(app):
    app.compose["secrets"] = {"token": {"environment": "TOKEN"}}
    app.services["prepare"] = {"image": "prepare:1", "restart": "no"}
    app.services["worker"].update(secrets=["token"], depends_on={"prepare": {"condition": "service_completed_successfully"}})
    app.services["migrate"]["image"] = "${APP_IMAGE}-migrate"
    succeeded(app.deploy(TOKEN="first"))
    app.engine.managed().failing["app:2-migrate"] = 1
    assert app.deploy(TOKEN="second", APP_IMAGE="app:2")["failed"]
    assert (app.images()["web"], app.images()["worker"]) == ("app:1", "app:2")
    app.services["migrate"]["image"] = "${APP_IMAGE}-fixed"
    succeeded(app.deploy(TOKEN="second", APP_IMAGE="app:2"))
    succeeded(app.rollback())
    assert (app.images()["web"], app.images()["worker"]) == ("app:1", "app:1")


def test_a_restart_does_not_hide_an_automatic_rollback(app):
    del app.services["migrate"], app.services["web"]["depends_on"]
    app.entry["on_failure"] = "rollback_all"
    deploy_twice(app)
    app.engine.managed().failing["app:3"] = 1
    assert app.deploy(APP_IMAGE="app:3")["failed"]
    succeeded(app.restart())
    assert "already runs (app_web has app:2, app_worker has app:2)" in app.rollback()["warnings"][0]
    assert app.images() == {"web": "app:2", "worker": "app:2"}


def test_a_deploy_that_only_removed_a_service_is_not_skipped(app):
    app.entry["prune"] = True
    deploy_twice(app)
    del app.services["worker"]
    succeeded(app.deploy())
    assert "its last deploy, which removed app_worker" in refusal(app, app.rollback)


def test_a_named_service_that_the_last_deploy_did_not_change_is_refused(app):
    app.services["cleanup"] = {"image": "cleanup:1", "deploy": SCHEDULED}
    deploy_twice(app)
    app.services["cleanup"]["image"] = "cleanup:2"
    succeeded(app.deploy())
    assert "which changed app_cleanup" in refusal(app, app.rollback, "app_web")


def test_a_port_that_has_moved_to_a_new_service_returns_after_its_removal(app):
    app.services["web"]["ports"] = ["8001:8080"]
    succeeded(app.deploy())
    app.services["proxy"] = {**app.services["web"]}
    del app.services["web"]["ports"]
    succeeded(app.deploy())
    assert "`docker service rm app_proxy`, or deploy the files of the earlier release" in refusal(app, app.rollback)
    docker_cli.service_rm(app.engine, "app_proxy")
    succeeded(app.rollback())
    assert app.service("web")["Spec"]["EndpointSpec"]["Ports"][0]["PublishedPort"] == 8001


def test_after_docker_stack_deploy_neither_a_rollback_nor_a_kept_value_changes_anything(app):
    deploy_twice(app)
    docker_cli.stack_deploy(app.engine, {f"app_{name}": "app:cli" for name in app.services})
    assert "service app_web: it has changed since the last deploy" in refusal(app, app.rollback)
    assert "Set APP_IMAGE in the environment" in refusal(app, app.deploy)
    tasks = app.tasks("web")
    succeeded(app.deploy(APP_IMAGE="app:cli"))
    assert not succeeded(app.deploy())["changed"]
    assert app.tasks("web") == tasks


def test_the_order_in_which_the_docker_cli_leaves_the_mounts_is_no_change(app):
    app.services["web"]["volumes"] = ["/etc/app:/etc/app:ro", {"type": "tmpfs", "target": "/cache"}]
    deploy_twice(app)
    docker_cli.service_update(app.engine, "app_web")
    succeeded(app.rollback())
    assert app.images()["web"] == "app:1"


def test_a_hotfix_of_one_service_rolls_back_no_other(app):
    succeeded(app.deploy())
    app.services["worker"]["user"] = "nobody"
    succeeded(app.deploy())
    docker_cli.service_update(app.engine, "app_web", Image="app:hotfix")
    assert "service app_web: it has changed" in refusal(app, app.rollback)


def test_a_hotfix_to_which_a_rollback_returns_is_not_overruled_either(app):
    succeeded(app.deploy())
    docker_cli.service_update(app.engine, "app_web", Image="app:hotfix")
    succeeded(app.deploy(APP_IMAGE="app:2"))
    succeeded(app.rollback())
    assert "another client has changed its image" in refusal(app, app.deploy)


def test_docker_service_rollback_to_the_newer_release_is_not_overruled(app):
    deploy_twice(app)
    succeeded(app.rollback())
    docker_cli.service_rollback(app.engine, "app_web")
    assert "Set APP_IMAGE in the environment" in refusal(app, app.deploy)


@pytest.mark.parametrize("is_automatic", [False, True])
def test_a_change_after_a_rollback_does_not_bring_its_value_back(app, is_automatic):
    app.compose["services"] = {"web": {"image": "${APP_IMAGE}"}}
    app.entry["on_failure"] = "rollback"
    succeeded(app.deploy())
    if is_automatic:
        app.engine.managed().failing["app:2"] = 1
    assert app.deploy(APP_IMAGE="app:2")["failed"] == is_automatic
    succeeded(app.rollback())
    docker_cli.service_update(app.engine, "app_web", User="nobody")
    succeeded(app.deploy())
    assert app.container("web")["Image"] == "app:1"


def test_a_hotfix_after_a_rollback_is_compared_with_the_earlier_value(app):
    app.compose["services"] = {"web": {"image": "${APP_IMAGE}"}}
    deploy_twice(app)
    succeeded(app.rollback())
    docker_cli.service_update(app.engine, "app_web", Image="app:hotfix")
    assert "the kept APP_IMAGE=app:1 would undo that" in refusal(app, app.deploy)


def test_drift_beside_a_kept_value_is_repaired(app):
    app.services["web"]["environment"] = {"RELEASE": "${APP_IMAGE}"}
    deploy_twice(app)
    docker_cli.service_update(app.engine, "app_web", Env=["DEBUG=1", "RELEASE=app:2"])
    succeeded(app.deploy())
    assert app.container("web")["Env"] == ["RELEASE=app:2"]


def test_docker_service_rollback_returns_the_kept_value(app):
    deploy_twice(app)
    docker_cli.service_rollback(app.engine, "app_web")
    succeeded(app.deploy())
    assert app.images() == {"migrate": "app:2", "web": "app:1", "worker": "app:1"}
    assert not succeeded(app.rollback())["changed"]


@pytest.mark.parametrize("failing", ["web", "migrate"])
def test_the_value_of_a_deploy_that_not_all_users_have_is_not_kept(app, failing):
    app.entry["on_failure"] = "rollback"
    app.services[failing]["image"] = "${APP_IMAGE}-own"
    succeeded(app.deploy())
    app.engine.managed().failing["app:2-own"] = 1
    assert app.deploy(APP_IMAGE="app:2")["failed"]
    succeeded(app.deploy())
    assert app.images()["worker"] == "app:1"


@pytest.mark.parametrize(
    ("options", "value"),
    [
        ({"configs": ["settings"]}, "17"),
        ({"environment": ["KEPT"]}, "postgres"),
        ({"deploy": {"replicas": "${KEPT:-1}"}}, "2"),
        ({"deploy": {"resources": {"limits": {"memory": "${KEPT:-64M}"}}}}, "17M"),
        ({"read_only": "${KEPT:-false}"}, "true"),
        ({"user": "app${KEPT:+-debug}"}, "17"),
    ],
)
def test_a_kept_value_stays_wherever_it_is_used(app, options, value):
    app.entry["keep_env"] = ["KEPT"]
    app.compose["configs"] = {"settings": {"content": "workers=${KEPT:-4}"}}
    app.compose["services"] = {"web": {"image": "app:1", **options}, "other": {"image": "postgres-client:17"}}
    succeeded(app.deploy())
    assert succeeded(app.deploy(KEPT=value))["changed"]
    assert not succeeded(app.deploy())["changed"]
    assert [name for name, member in json.loads(app.records())["services"].items() if member["after"]["used"]] == ["app_web"]


def test_a_rollback_advises_only_what_keep_env_does_not_return(app):
    app.services["web"]["environment"] = {"MESSAGE": "${APP_IMAGE}"}
    succeeded(app.deploy())
    app.services["web"]["environment"]["COLOR"] = "red"
    succeeded(app.deploy(APP_IMAGE="app:2"))
    (advice,) = [warning for warning in app.rollback()["warnings"] if "undoes this rollback" in warning]
    assert advice.endswith("has the earlier env.COLOR.")


def test_another_pipeline_does_not_run_the_old_migration(app):
    app.entry["keep_env"].append("FRONT_IMAGE")
    app.env["FRONT_IMAGE"] = "front:1"
    app.services["front"] = {"image": "${FRONT_IMAGE}"}
    deploy_twice(app)
    succeeded(app.rollback())
    runs = app.tasks("migrate")
    succeeded(app.deploy(FRONT_IMAGE="front:2"))
    assert not succeeded(app.deploy())["changed"]
    assert app.tasks("migrate") == runs


@pytest.mark.parametrize(
    "client",
    [{"environment": {"DB_PASS": "${PW}"}}, {"environment": {"URL": "postgres://app:${PW}@db/app"}}, {"command": ["--password=${PW}"]}],
)
def test_a_client_does_not_return_to_the_old_password_of_its_database(run_module, tmp_path, client):
    app = App(run_module, tmp_path)
    app.services["db"]["environment"] = {"POSTGRES_PASSWORD": "${PW}"}
    app.services["web"].update(client)
    succeeded(app.deploy(PW="planted-first"))
    app.services["db"]["labels"] = {"meshwork.swarm.password-changed": "2027-01-05"}
    succeeded(app.deploy(PW="planted-second"))
    message = refusal(app, app.rollback, "app_web")
    assert "the password of a database" in message
    assert "planted" not in message


def test_no_state_of_a_record_has_a_secret(app):
    app.entry["on_failure"] = "rollback"
    app.services["web"].update(
        environment={"A": "${PW}"},
        entrypoint=["${PW}"],
        command=["${PW}"],
        healthcheck={"test": ["CMD", "${PW}"]},
        logging={"driver": "splunk", "options": {"splunk-token": "${PW}"}},
        labels={"source": "https://app:${PW}@example.org"},
        deploy={"labels": {"traefik.http.middlewares.app.basicauth.users": "${PW}", "unchanged": "planted"}},
    )
    succeeded(app.deploy(PW="planted-first"))
    first = app.service("web")["Spec"]
    succeeded(app.deploy(PW="planted-second"))
    succeeded(app.rollback())
    assert app.service("web")["Spec"] == first
    stored = b"".join(base64.b64decode(call.body["Data"]) for call in app.engine.done if call.path == "/configs/create")
    assert b'"Env": ["A"]' in stored
    assert b"planted" not in stored


def test_a_record_has_no_label_that_came_from_the_vault(app):
    for value in ("planted-first", "planted-second"):
        entry = {"name": "app_alone", "image": "app:1", "labels": {"note": value}, "user": value}
        succeeded(app.run_module("services", app.engine, {"services": [entry], "_sensitive": [value], **OPTIONS}))
    assert "planted" not in app.records()
    succeeded(app.rollback("app_alone"))
    assert app.service("alone")["Spec"]["Labels"]["note"] == "planted-first"


def test_a_record_alone_confirms_no_guess(run_module, tmp_path):
    fingerprints = set()
    for _swarm in range(2):
        app = App(run_module, tmp_path)
        succeeded(app.deploy())
        fingerprints.update(json.loads(app.records())["services"]["app_web"]["after"]["fingerprints"])
        assert app.engine.get("/swarm")["ID"] not in app.records()
    assert len(fingerprints) == 2


def test_the_record_ends_with_its_stack(app):
    deploy_twice(app)
    app.entry["state"] = "absent"
    succeeded(app.deploy())
    assert app.engine.get("/configs") == []


def test_a_record_without_the_names_of_the_variables_still_returns(app):
    """Version 1.7.0-beta1 wrote these."""
    app.services["web"]["environment"] = {"A": "${APP_IMAGE}"}
    deploy_twice(app)
    (config,) = app.engine.managed().configs.values()
    config["Spec"]["Data"] = base64.b64encode(app.records().replace('["A"]', '"(hidden)"').encode()).decode()
    assert '"Env": "(hidden)"' in app.records()
    succeeded(app.rollback())
    assert app.container("web")["Env"] == ["A=app:1"]
