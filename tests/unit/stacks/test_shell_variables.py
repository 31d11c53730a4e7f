# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run from another shell does not replace the values of a pipeline with defaults."""

import os
from unittest import mock

import pytest
from fakes.week import App

PASSWORD = "Zq81-Kx77-Lm30"


@pytest.fixture
def app(run_module, tmp_path):
    app = App(run_module, tmp_path)
    del app.services["db"], app.services["migrate"], app.services["web"]["depends_on"], app.entry["pinned"], app.compose["secrets"]
    return app


def deploy_with(app, **shell):
    with mock.patch.dict(os.environ, shell):
        result = app.deploy()
    assert not result["failed"], result["msg"]
    return result


@pytest.mark.parametrize(
    ("options", "value", "place"),
    [
        ({"image": "shop:${RELEASE:-latest}"}, "abc123", "image"),
        ({"environment": {"SMTP_PASSWORD": "${RELEASE:-}"}}, PASSWORD, "env.SMTP_PASSWORD"),
        ({"command": "serve ${RELEASE:+--debug}"}, "yes", "args"),
        ({"deploy": {"replicas": "${RELEASE-1}"}}, "3", "replicas"),
        ({"deploy": {"resources": {"limits": {"memory": "${RELEASE:-64M}"}}}}, "128M", "limits.memory"),
        ({"deploy": {"labels": {"site": "${RELEASE:-test}"}}}, "live", "labels.site"),
        ({"ports": ["${RELEASE:-8080}:80"]}, "8081", "publish"),
        ({"volumes": ["${RELEASE:-/srv/a}:/files:ro"]}, "/srv/b", "mounts"),
    ],
)
def test_a_run_without_the_variable_is_refused(app, options, value, place):
    app.services["worker"].update(options)
    deploy_with(app)
    deploy_with(app, RELEASE=value)
    spec = app.service("worker")["Spec"]
    message = app.deploy()["msg"]
    assert f"service app_worker: its {place} would change" in message and "RELEASE is not set" in message
    assert "Set RELEASE in the environment" in message
    assert PASSWORD not in message + app.records()
    assert app.service("worker")["Spec"] == spec
    assert not deploy_with(app, RELEASE=value)["changed"]


@pytest.mark.parametrize("kind", ["secrets", "configs"])
def test_a_content_does_not_return_to_its_value_in_the_env_file(app, tmp_path, kind):
    (tmp_path / ".env").write_text("MAIL_KEY=for-laptops\n")
    app.compose.setdefault(kind, {})["mail"] = {"environment": "MAIL_KEY"}
    app.services["worker"][kind] = ["mail"]
    deploy_with(app)
    deploy_with(app, MAIL_KEY=PASSWORD)
    message = app.deploy()["msg"]
    assert f"service app_worker: its {kind} would change" in message and "MAIL_KEY is not set" in message
    assert "Set MAIL_KEY in the environment" in message


def test_a_default_that_comes_later_does_not_replace_a_required_value(app):
    app.services["worker"]["image"] = "shop:${RELEASE:?}"
    deploy_with(app, RELEASE="7")
    app.services["worker"]["image"] = "shop:${RELEASE:-latest}"
    assert "the variable RELEASE is not set" in app.deploy()["msg"]


@pytest.mark.parametrize(
    ("file", "options"),
    [
        (".env", {"environment": {"API_KEY": "${API_KEY:-}"}}),
        (".env", {"env_file": [{"path": ".env", "required": False}]}),
        ("local/app.env", {"env_file": [{"path": "local/app.env", "required": False}]}),
    ],
)
def test_a_clone_without_an_optional_env_file_is_refused_until_the_file_is_empty(app, tmp_path, file, options):
    path = tmp_path / file
    path.parent.mkdir(exist_ok=True)
    app.services["worker"].update(options)
    deploy_with(app)
    path.write_text(f"API_KEY={PASSWORD}\n")
    deploy_with(app)
    path.unlink()
    message = app.deploy()["msg"]
    assert "service app_worker: its env.API_KEY" in message and f"file {file} is missing" in message and "create it empty" in message
    assert app.container("worker")["Env"] == [f"API_KEY={PASSWORD}"] and PASSWORD not in message + app.records()
    path.write_text("")
    deploy_with(app)
    path.unlink()
    assert PASSWORD not in str(app.container("worker")) and not deploy_with(app)["changed"]


@pytest.mark.parametrize("keep_env", [[], ["RELEASE"]])
def test_a_variable_of_the_shell_does_not_stand_for_another_one_of_the_env_file(app, tmp_path, keep_env):
    app.entry["keep_env"] = keep_env
    app.services["worker"]["command"] = "serve --release=${RELEASE} --password=${API_KEY:-}"
    (tmp_path / ".env").write_text(f"API_KEY={PASSWORD}\n")
    deploy_with(app, RELEASE="7")
    (tmp_path / ".env").unlink()
    with mock.patch.dict(os.environ, RELEASE="8"):
        assert "file .env is missing" in app.deploy()["msg"]
    assert PASSWORD in str(app.container("worker")["Args"])


@pytest.fixture
def from_file(app, tmp_path):
    app.services["worker"]["command"] = "serve --release=${RELEASE} --password=${API_KEY:-}"
    (tmp_path / ".env").write_text(f"RELEASE=7\nAPI_KEY={PASSWORD}\n")
    return app


@pytest.mark.parametrize("exported", [{}, {"API_KEY": PASSWORD}])
def test_a_pipeline_without_the_env_file_needs_each_of_its_variables(from_file, tmp_path, exported):
    deploy_with(from_file, **exported)
    (tmp_path / ".env").unlink()
    with mock.patch.dict(os.environ, RELEASE="8"):
        message = from_file.deploy()["msg"]
    assert "file .env is missing" in message and "API_KEY" in message and "RELEASE" not in message
    assert PASSWORD not in message + from_file.records()
    deploy_with(from_file, RELEASE="8", API_KEY=PASSWORD)
    assert from_file.container("worker")["Args"] == ["serve", "--release=8", f"--password={PASSWORD}"]


def test_a_clone_without_a_large_env_file_is_refused(app, tmp_path):
    names = [f"KEY_{number}" for number in range(100)]
    app.services["worker"]["environment"] = {name: f"${{{name}:-}}" for name in names}
    (tmp_path / ".env").write_text("".join(f"{name}={PASSWORD}\n" for name in names))
    deploy_with(app)
    (tmp_path / ".env").unlink()
    assert "file .env is missing" in app.deploy()["msg"]
    assert f"KEY_99={PASSWORD}" in app.container("worker")["Env"]


def test_the_values_of_the_env_file_can_move_into_env_of_the_stack(from_file, tmp_path):
    deploy_with(from_file)
    (tmp_path / ".env").unlink()
    from_file.env.update(RELEASE="8", API_KEY=PASSWORD)
    deploy_with(from_file)
    assert from_file.container("worker")["Args"] == ["serve", "--release=8", f"--password={PASSWORD}"]


def test_a_deleted_line_of_the_env_file_removes_its_value(from_file, tmp_path):
    deploy_with(from_file)
    (tmp_path / ".env").write_text("RELEASE=7\n")
    deploy_with(from_file)
    assert from_file.container("worker")["Args"] == ["serve", "--release=7", "--password="]


def test_the_values_of_an_optional_env_file_can_move_into_the_compose_file(app, tmp_path):
    app.services["worker"]["env_file"] = [{"path": "app.env", "required": False}]
    (tmp_path / "app.env").write_text(f"API_KEY={PASSWORD}\n")
    deploy_with(app)
    (tmp_path / "app.env").unlink()
    app.services["worker"]["environment"] = {"API_KEY": "${API_KEY}"}
    app.env.update(API_KEY=PASSWORD, APP_IMAGE="app:2")
    deploy_with(app)
    assert app.container("worker")["Env"] == [f"API_KEY={PASSWORD}"] and app.images()["worker"] == "app:2"


def test_a_pipeline_needs_no_env_file_for_what_it_sets_itself_or_has_its_default(app, tmp_path):
    app.services["worker"].update(image="shop:${RELEASE:-latest}", environment={"LEVEL": "${LEVEL:-info}"})
    (tmp_path / ".env").write_text("RELEASE=7\nLEVEL=info\n")
    deploy_with(app)
    (tmp_path / ".env").unlink()
    deploy_with(app, RELEASE="8")
    assert app.images()["worker"] == "shop:8"


@pytest.fixture
def released(app):
    app.services["worker"].update(image="shop:${RELEASE:-latest}", environment={"LEVEL": "${LEVEL:-info}"})
    deploy_with(app, RELEASE="7", LEVEL="info")
    return app


def test_a_variable_that_had_its_default_is_not_needed(released):
    released.services["worker"]["environment"] = {"LEVEL": "${LEVEL:-warning}"}
    deploy_with(released, RELEASE="8")
    assert released.container("worker")["Env"] == ["LEVEL=warning"]


def test_the_same_value_in_the_env_file_allows_other_changes(released, tmp_path):
    (tmp_path / ".env").write_text("RELEASE=7\n")
    released.services["worker"]["user"] = "nobody"
    deploy_with(released)
    (tmp_path / ".env").write_text("RELEASE=8\n")
    deploy_with(released)
    assert released.images()["worker"] == "shop:8"


def test_a_file_can_drop_the_variable(released):
    released.services["worker"]["image"] = "shop:9"
    deploy_with(released)
    assert released.images()["worker"] == "shop:9"


def test_an_empty_variable_asks_for_the_default_and_later_runs_need_none(released):
    deploy_with(released, RELEASE="")
    assert released.images()["worker"] == "shop:latest"
    assert not deploy_with(released)["changed"]


def test_env_of_the_stack_sets_the_variable(released):
    released.env["RELEASE"] = "8"
    deploy_with(released)
    assert released.images()["worker"] == "shop:8"


def test_restart_and_rollback_need_no_variable_and_forget_none(released):
    deploy_with(released, RELEASE="8")
    assert not released.rollback()["failed"]
    assert not released.restart()["failed"]
    assert "the variable RELEASE is not set" in released.deploy()["msg"]
    assert released.images()["worker"] == "shop:7"


def test_a_deploy_of_another_service_remembers_the_variables_of_all(app):
    app.services["worker"]["image"] = "shop:${RELEASE:-latest}"
    app.env["RELEASE"] = "7"
    deploy_with(app)
    del app.env["RELEASE"]
    app.services["web"]["user"] = "nobody"
    deploy_with(app, RELEASE="7")
    message = app.deploy()["msg"]
    assert "service app_worker: " in message and "RELEASE is not set" in message and "Set RELEASE in the environment" in message
