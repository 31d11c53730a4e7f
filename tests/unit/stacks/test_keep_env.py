# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `keep_env`: the tag that a pipeline has deployed stays."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks import kept_env
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.kept_env import hidden_variables
from fakes.week import App


@pytest.fixture
def app(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.entry["keep_env"] = ["APP_IMAGE"]
    assert not app.deploy()["failed"]
    return app


def test_a_run_from_a_laptop_keeps_the_image_of_the_pipeline_and_runs_no_migration(app):
    app.deploy(APP_IMAGE="app:3")
    result = app.deploy()
    assert not result["changed"]
    assert result["warnings"] == []


def test_another_change_keeps_the_image(app):
    app.deploy(APP_IMAGE="app:3")
    app.services["web"]["user"] = "nobody"
    assert app.deploy()["changed"]
    assert set(app.images().values()) == {"app:3"}
    assert not app.deploy()["changed"]


def test_the_environment_sets_a_kept_variable(app, monkeypatch):
    monkeypatch.setenv("APP_IMAGE", "app:5")
    app.deploy()
    assert set(app.images().values()) == {"app:5"}


def test_a_hidden_variable_of_the_environment_is_a_problem_without_its_value(app):
    shell = {"DB_PASSWORD": "planted-other", "APP_IMAGE": "app:5"}
    (problem,) = hidden_variables(app.entry, shell, ())
    assert "DB_PASSWORD has another value in the environment" in problem and "planted" not in problem
    assert not list(hidden_variables({**app.entry, "ignore": ["DB_PASSWORD"]}, shell, ()))
    assert not list(hidden_variables(app.entry, {"DB_PASSWORD": "planted-password"}, ()))


def test_a_rollback_lasts_and_its_job_runs_only_with_the_next_release(app):
    app.deploy(APP_IMAGE="app:2")
    app.deploy(APP_IMAGE="app:3")
    assert "undoes this rollback" not in " ".join(app.rollback()["warnings"])
    assert not app.deploy()["changed"]
    assert app.images() == {"migrate": "app:3", "web": "app:2", "worker": "app:2"}
    app.deploy(APP_IMAGE="app:4")
    assert set(app.images().values()) == {"app:4"}
    app.rollback()
    assert app.images()["web"] == "app:2"


@pytest.mark.parametrize("change", ["secret", "command"])
def test_a_job_that_must_run_again_after_a_rollback_has_the_release_of_the_services(app, change):
    app.services["migrate"].update(secrets=["password"], environment={"RELEASE": "${APP_IMAGE}"})
    app.deploy(APP_IMAGE="app:2")
    app.deploy(APP_IMAGE="app:3")
    app.rollback()
    assert not app.deploy()["changed"]
    if change == "secret":
        app.env["DB_PASSWORD"] = "planted-other"
    else:
        app.services["migrate"]["command"] = ["migrate"]
    assert "image from 'app:3' to 'app:2'" in str(plan_modules(app.load().entries)["stack_services"]["steps"])
    assert not app.deploy()["failed"]
    assert set(app.images().values()) == {"app:2"}
    assert app.container("migrate")["Env"] == ["RELEASE=app:2"]
    assert not app.deploy()["changed"]


def test_a_change_of_another_service_after_a_rollback_runs_no_job(app):
    app.deploy(APP_IMAGE="app:2")
    app.rollback()
    runs = app.tasks("migrate")
    app.env["DB_PASSWORD"] = "planted-other"
    assert app.deploy()["changed"]
    assert app.tasks("migrate") == runs


def test_a_job_with_a_schedule_follows_a_rollback(app):
    app.services["cleanup"] = {
        "image": "${APP_IMAGE}",
        "deploy": {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}},
    }
    app.deploy(APP_IMAGE="app:2")
    app.deploy(APP_IMAGE="app:3")
    assert "app_cleanup" not in " ".join(app.rollback()["warnings"])
    assert not app.deploy()["changed"]
    assert app.images() == {"migrate": "app:3", "web": "app:2", "worker": "app:2", "cleanup": "app:2"}
    assert app.tasks("cleanup") == []


def test_a_release_that_was_rolled_back_automatically_is_not_kept(app):
    app.entry["on_failure"] = "rollback_all"
    app.deploy(APP_IMAGE="app:2")
    app.services["web"]["image"] = "${APP_IMAGE}-web"
    app.engine.managed().failing["app:3-web"] = 1
    assert app.deploy(APP_IMAGE="app:3")["failed"]
    app.services["web"]["image"] = "${APP_IMAGE}"
    assert not app.deploy()["changed"]
    assert app.images()["web"] == "app:2"


def test_the_rollback_of_the_first_kept_value_returns_to_the_inventory(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.deploy()
    app.entry["keep_env"] = ["APP_IMAGE"]
    app.deploy(APP_IMAGE="app:2")
    app.rollback()
    assert not app.deploy()["changed"]
    assert app.images()["web"] == "app:1"


def test_a_run_that_has_waited_for_a_pipeline_does_not_undo_its_deploy(app):
    waiting = app.load()
    app.deploy(APP_IMAGE="app:3")
    assert "its last deploy has set APP_IMAGE to app:3, and this run would undo that" in app.apply(waiting)["msg"]
    assert set(app.images().values()) == {"app:3"}


def test_the_content_of_a_secret_is_not_kept(app):
    app.entry["keep_env"].append("DB_PASSWORD")
    message = app.deploy()["msg"]
    assert "DB_PASSWORD is the content of secret app_password" in message
    assert "planted" not in message


def notes(app):
    return plan_modules(app.load().entries)["stack_services"].get("notes", [])


def test_a_kept_value_lasts_until_the_inventory_changes(app):
    app.deploy(APP_IMAGE="app:3")
    (note,) = notes(app)
    assert note.startswith("stack app: keep_env keeps APP_IMAGE=app:3 of the last deploy. The inventory has app:1")
    app.env["APP_IMAGE"] = "app:4"
    assert notes(app) == []
    assert app.deploy()["changed"] and set(app.images().values()) == {"app:4"}
    app.deploy(APP_IMAGE="app:5")
    assert not app.deploy()["changed"]


def test_a_pipeline_wins_over_a_change_of_the_inventory_in_the_same_run(app, monkeypatch):
    app.env["APP_IMAGE"] = "app:4"
    with monkeypatch.context() as patch:
        patch.setenv("APP_IMAGE", "app:5")
        app.deploy()
    assert not app.deploy()["changed"] and app.images()["web"] == "app:5"


def test_an_inventory_that_catches_up_replaces_no_task_and_keeps_the_way_back(app):
    app.deploy(APP_IMAGE="app:3")
    tasks = app.tasks("web")
    app.env["APP_IMAGE"] = "app:3"
    assert not app.deploy()["failed"] and not app.deploy()["changed"]
    assert app.tasks("web") == tasks
    assert "undoes this rollback" in " ".join(app.rollback()["warnings"])
    assert app.images()["web"] == "app:1"


def test_the_revert_of_an_inventory_that_had_caught_up_is_deployed(app):
    app.deploy(APP_IMAGE="app:3")
    for image in ("app:3", "app:1"):
        app.env["APP_IMAGE"] = image
        assert not app.deploy()["failed"]
    assert app.images()["web"] == "app:1"


def test_each_retry_of_a_failed_value_of_the_inventory_fails(app):
    app.entry["on_failure"] = "rollback_all"
    app.services["migrate"]["image"] = "app:1"
    app.deploy()
    app.engine.managed().failing["app:4"] = 1
    app.env["APP_IMAGE"] = "app:4"
    for _attempt in range(2):
        assert app.deploy()["failed"] and app.images()["web"] == "app:1"


def test_the_inventory_can_follow_the_docker_cli(app):
    app.deploy(APP_IMAGE="app:3")
    app.run_module("services", app.engine, {"services": [{"name": "app_web", "stack": "app", "image": "app:4"}]})
    app.env["APP_IMAGE"] = "app:4"
    assert not app.deploy()["failed"] and set(app.images().values()) == {"app:4"}


def test_a_kept_value_outside_of_an_image_is_not_shown(app):
    app.entry["keep_env"].append("MODE")
    app.services["web"]["environment"] = {"MODE": "${MODE}"}
    app.env["MODE"] = "planted-default"
    app.deploy(MODE="planted-kept")
    assert "keeps MODE=(hidden)" in str(notes(app)) and "planted" not in str(notes(app))


def test_a_record_without_the_value_of_the_inventory_keeps_its_own_and_says_how_to_change_it(app, monkeypatch):
    """Version 2.0.0 wrote such records."""
    with monkeypatch.context() as patch:
        patch.setattr(kept_env, "_defaults", lambda *_arguments: {})
        app.deploy(APP_IMAGE="app:3")
    assert not app.deploy()["changed"]
    assert notes(app)[0].endswith("The inventory has app:1. To deploy that, set APP_IMAGE in the environment of one run.")
    monkeypatch.setenv("APP_IMAGE", "app:5")
    app.deploy()
    monkeypatch.delenv("APP_IMAGE")
    app.env["APP_IMAGE"] = "app:6"
    assert app.deploy()["changed"] and app.images()["web"] == "app:6"


def test_a_value_that_the_inventory_looks_up_in_the_environment_is_kept(app, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setenv("APP_IMAGE", "app:5")
        patch.setitem(app.env, "APP_IMAGE", "app:5")
        app.deploy()
    assert not app.deploy()["changed"] and app.images()["web"] == "app:5"
