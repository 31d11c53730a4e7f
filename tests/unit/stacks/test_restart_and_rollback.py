# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks restart and rollback, with the modules on a simulated Engine."""

import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import read_service
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import end_restart_or_rollback
from fakes.sweep import Killed
from fakes.week import OPTIONS, App

RETURNED = {"migrate": "app:2", "web": "app:1", "worker": "app:1"}


@pytest.fixture
def app(run_module, tmp_path):
    app = App(run_module, tmp_path)
    assert not app.deploy()["failed"]
    return app


def changed(result):
    return sorted(step["item"] for step in result["steps"])


def update_by_hand(app, name, **container):
    service = app.service(name)
    service["Spec"]["TaskTemplate"]["ContainerSpec"].update(container)
    app.engine.do(Call("POST", f"/services/{service['ID']}/update", {"version": service["Version"]["Index"]}, service["Spec"]))


@pytest.mark.parametrize("later", [["/etc/hosts:/h:ro"], []], ids=["changed", "removed"])
def test_a_rollback_writes_the_mounts_as_they_were(app, later):
    """The Engine rejects a task whose mount has even an empty section of another type."""
    others = ["cache:/cache:ro", {"type": "tmpfs", "target": "/scratch"}]
    app.compose.setdefault("volumes", {})["cache"] = {}
    app.services["worker"]["volumes"] = ["/etc/hostname:/h:ro", *others]
    assert not app.deploy()["failed"]
    earlier = app.container("worker")["Mounts"]
    app.services["worker"]["volumes"] = [*later, *others]
    assert app.deploy()["changed"]
    assert not app.rollback()["failed"]
    for mount in app.container("worker")["Mounts"]:
        assert {key for key in mount if key.endswith("Options")} <= {f"{mount['Type'].capitalize()}Options"}
    assert [mount.get("Source") or "" for mount in app.container("worker")["Mounts"]] == [mount.get("Source", "") for mount in earlier]


def test_a_restart_of_one_service_makes_no_secret_and_leaves_the_database(app):
    before = app.tasks("web")
    result = app.restart("app_web")
    assert changed(result) == ["service app_web"]
    assert result["warnings"] == []
    assert app.tasks("web") != before
    assert len(app.engine.managed().secrets) == 1
    assert not app.deploy()["changed"]


def test_a_restart_of_a_stack_leaves_out_databases_and_jobs_and_says_so(app):
    result = app.restart()
    assert changed(result) == ["service app_web", "service app_worker"]
    assert sorted(result["warnings"]) == [
        "job app_migrate: it does not run again.",
        "service app_db: it is a database, so it is not restarted. To restart it, use -e service=app_db.",
    ]


def test_a_named_database_is_restarted_unless_two_servers_would_share_its_files(app):
    assert changed(app.restart("app_db")) == ["service app_db"]
    service = app.service("db")
    spec = {**service["Spec"], "UpdateConfig": {"Order": "start-first"}}
    app.engine.do(Call("POST", f"/services/{service['ID']}/update", {"version": service["Version"]["Index"]}, spec))
    before = app.tasks("db")
    assert "start-first" in app.restart("app_db")["msg"]
    assert app.tasks("db") == before


@pytest.mark.parametrize(("name", "message"), [("web", "Did you mean app_web?"), ("app_migrate", "it is a job")])
def test_a_wrong_name_and_a_job_are_refused(app, name, message):
    assert message in app.restart(name)["msg"]
    assert message in app.rollback(name)["msg"]


def test_a_rollback_returns_the_services_together_and_runs_no_job(app):
    app.deploy(APP_IMAGE="app:2")
    runs = app.tasks("migrate")
    result = app.rollback()
    assert app.images() == RETURNED
    assert app.tasks("migrate") == runs
    assert "roll back service app_web: image from 'app:2' to 'app:1'" in [step["description"] for step in result["steps"]]
    assert "service app_web: the next site or deploy undoes this rollback, unless" in " ".join(result["warnings"])
    assert "job app_migrate: it does not run again, and what it has done is not undone." in result["warnings"]


def test_a_second_rollback_changes_nothing_also_after_a_restart(app):
    app.deploy(APP_IMAGE="app:2")
    app.rollback()
    app.restart()
    result = app.rollback()
    assert not result["changed"]
    assert "the release before its last deploy already runs" in result["warnings"][0]


def test_a_restart_and_a_scale_are_no_release(app):
    app.compose["configs"] = {"site": {"content": "first"}}
    app.services["web"].update(environment={"TOKEN": "planted-first"}, configs=["site"])
    app.deploy()
    before = app.container("web")
    app.compose["configs"]["site"]["content"] = "second"
    app.services["web"]["environment"] = {"TOKEN": "planted-second"}
    app.deploy(APP_IMAGE="app:2")
    app.restart()
    app.scale("app_web", 3)
    assert "planted" not in app.records()
    result = app.rollback()
    assert not result["failed"], result["msg"]
    assert app.container("web") == before
    assert app.service("web")["Spec"]["Mode"] == {"Replicated": {"Replicas": 3}}
    assert "planted" not in json.dumps(result["steps"])


ADDED = {
    "command": ["serve", "--password", "planted"],
    "environment": {"A": "planted"},
    "healthcheck": {"test": ["CMD", "true"], "interval": "3s"},
    "init": True,
    "user": "app",
    "ports": ["8080:80"],
    "secrets": ["password"],
    "labels": {"a": "b"},
    "cap_add": ["NET_ADMIN"],
    "ulimits": {"nofile": 1000},
    "extra_hosts": ["a:10.0.0.1"],
    "stop_grace_period": "20s",
    "logging": {"driver": "splunk", "options": {"splunk-token": "planted"}},
    "volumes": [{"type": "tmpfs", "target": "/cache"}, "/etc/app:/etc/app:ro"],
    "deploy": {
        "labels": {"c": "d"},
        "resources": {"limits": {"memory": "100M", "cpus": "0.5"}},
        "update_config": {"order": "start-first"},
        "restart_policy": {"max_attempts": 3},
        "placement": {"constraints": ["node.role == manager"]},
    },
}


@pytest.mark.parametrize(("first", "second"), [({}, ADDED), (ADDED, {})], ids=["added", "removed"])
def test_all_kinds_of_options_return(app, first, second):
    app.services["worker"] = {"image": "app:1", **first}
    app.deploy()
    before = read_service(app.service("worker")).values
    app.services["worker"] = {"image": "app:2", **second}
    app.deploy()
    assert "planted" not in app.records()
    result = app.rollback()
    assert not result["failed"], result["msg"]
    assert read_service(app.service("worker")).values == before


def test_the_defaults_inside_of_a_mount_and_a_secret_return(app):
    app.services["worker"].update(volumes=["/run/app:/run/app"], secrets=["password"])
    app.deploy()
    before = read_service(app.service("worker")).values
    app.services["worker"].update(volumes=["/run/app:/run/app:ro"], secrets=[{"source": "password", "uid": "7"}])
    app.deploy()
    app.rollback()
    assert read_service(app.service("worker")).values == before


def test_only_the_services_of_the_last_deploy_return(app):
    app.deploy(APP_IMAGE="app:2")
    app.services["worker"]["user"] = "nobody"
    app.services["cache"] = {"image": "cache:1"}
    app.deploy(APP_IMAGE="app:2")
    result = app.rollback()
    assert changed(result) == ["service app_worker"]
    assert "service app_cache: it stays, because it has no earlier release." in result["warnings"]


def test_an_interrupted_deploy_and_its_repetition_are_one_release(app):
    def kill(call):
        if call.path == f"/services/{web}/update":
            raise Killed

    web = app.service("web")["ID"]
    app.engine.interfere = kill
    with pytest.raises(Killed):
        app.deploy(APP_IMAGE="app:2")
    app.engine.interfere = None
    assert app.images()["worker"] == "app:2"
    app.deploy(APP_IMAGE="app:2")
    app.rollback()
    assert app.images() == RETURNED


def deploy_broken(app, image, **given):
    """Deploy an image of web that exits, so that Docker pauses its update."""
    swarm = app.engine.managed()
    swarm.failing[image] = 1
    assert app.deploy(WEB_IMAGE=image, **given)["failed"]
    swarm.services[app.service("web")["ID"]]["UpdateStatus"] = {"State": "paused"}


@pytest.fixture
def failed(app):
    """Release 2 has run its job and updated the worker, and then web has failed and stayed."""
    app.entry["keep_env"] = ["APP_IMAGE"]
    app.services["web"].update(image="${WEB_IMAGE}", environment={"A": "first"})
    app.services["web"]["depends_on"]["worker"] = {"condition": "service_started"}
    app.env["WEB_IMAGE"] = "app:1"
    assert not app.deploy()["failed"]
    app.services["web"]["environment"] = {"A": "second"}
    deploy_broken(app, "broken:1", APP_IMAGE="app:2")
    assert app.images() == {"migrate": "app:2", "web": "broken:1", "worker": "app:2"}
    return app


@pytest.mark.parametrize("worker", ["app:2", "app:3"], ids=["one service is fixed", "all are new"])
def test_a_rollback_does_not_return_to_a_failed_deploy(failed, worker):
    assert not failed.deploy(APP_IMAGE=worker, WEB_IMAGE="app:3")["failed"]
    result = failed.rollback()
    assert not result["failed"], result["msg"]
    assert failed.images() == {**RETURNED, "migrate": worker}
    assert failed.container("web")["Env"] == ["A=first"]
    assert not failed.rollback()["changed"]
    assert not failed.deploy(WEB_IMAGE="app:1")["failed"]
    assert failed.images()["worker"] == "app:1"


def test_two_failed_deploys_are_no_release_either(failed):
    deploy_broken(failed, "broken:2", APP_IMAGE="app:3")
    failed.deploy(WEB_IMAGE="app:4")
    failed.rollback("app_web")
    failed.rollback()
    assert failed.images() == {**RETURNED, "migrate": "app:3"}


def test_the_fix_of_a_failed_deploy_is_a_release_of_its_own(failed):
    failed.deploy(WEB_IMAGE="app:3")
    failed.deploy(WEB_IMAGE="app:4")
    failed.rollback()
    assert failed.images() == {"migrate": "app:2", "web": "app:3", "worker": "app:2"}


def test_a_rollback_changes_nothing_after_a_deploy_has_undone_the_failed_one(failed):
    failed.services["web"]["environment"] = {"A": "first"}
    failed.deploy(APP_IMAGE="app:1")
    result = failed.rollback()
    assert not result["changed"]
    assert "already runs" in result["warnings"][0]


def test_a_failed_restart_does_not_make_its_release_a_failed_one(app):
    app.deploy(APP_IMAGE="app:2")
    app.restart("app_web")
    app.engine.managed().services[app.service("web")["ID"]]["UpdateStatus"] = {"State": "paused"}
    app.deploy(APP_IMAGE="app:3")
    app.rollback()
    assert app.images()["web"] == "app:2"


def test_the_rollback_of_a_stack_completes_that_of_one_service(app):
    app.deploy(APP_IMAGE="app:2")
    assert "service app_worker: it stays on the last release." in " ".join(app.rollback("app_web")["warnings"])
    assert changed(app.rollback()) == ["service app_worker"]


def test_a_release_that_was_rolled_back_automatically_is_not_rolled_back_further(app):
    app.entry["on_failure"] = "rollback_all"
    del app.services["migrate"], app.services["web"]["depends_on"]
    app.deploy(APP_IMAGE="app:2")
    app.engine.managed().failing["app:3"] = 1
    assert app.deploy(APP_IMAGE="app:3")["failed"]
    assert not app.rollback()["changed"]
    assert app.images() == {"web": "app:2", "worker": "app:2"}


def test_a_rollback_that_would_part_a_database_from_its_data_changes_nothing(app):
    app.compose["volumes"]["new"] = {}
    labels = {"meshwork.swarm.abandon": "app_db"}
    app.services["db"].update(volumes=["new:/var/lib/postgresql/data"], deploy={"labels": labels})
    assert not app.deploy(APP_IMAGE="app:2")["failed"]
    assert "its database, which is in volume app_new" in app.rollback()["msg"]
    assert app.images()["web"] == "app:2"


def test_a_rollback_starts_no_older_major_version_on_the_files_of_a_newer_one(app):
    app.services["wiki"] = {"image": "mariadb:10.11", "volumes": ["wiki:/var/lib/mysql"]}
    app.compose["volumes"]["wiki"] = {}
    assert not app.deploy()["failed"]
    app.services["wiki"]["image"] = "mariadb:11.8"
    assert not app.deploy()["failed"]
    assert "Keep mariadb:11.8" in app.rollback()["msg"]


def test_a_record_is_history_after_a_change_by_another_client(app):
    app.deploy(APP_IMAGE="app:2")
    update_by_hand(app, "web", Image="app:hotfix")
    assert "service app_web: it has changed since the last deploy" in app.rollback()["msg"]
    assert app.images()["worker"] == "app:2"


def test_an_environment_that_docker_has_forgotten_is_not_guessed(app):
    app.services["web"]["environment"] = {"A": "1"}
    app.deploy()
    app.services["web"]["environment"] = {"A": "2"}
    app.deploy()
    app.restart()
    swarm = app.engine.managed()
    swarm.tasks[:] = [task for task in swarm.tasks if task["Spec"]["ContainerSpec"].get("Env") != ["A=1"]]
    assert "Docker no longer has the earlier value of env" in app.rollback()["msg"]


def test_an_entry_of_swarm_services_returns_after_its_first_update(app):
    def deploy(image):
        app.run_module("services", app.engine, {"services": [{"name": "app_alone", "image": image}], **OPTIONS})

    deploy("alone:1")
    assert "no update is recorded" in app.rollback("app_alone")["msg"]
    deploy("alone:2")
    app.rollback("app_alone")
    assert app.container("alone")["Image"] == "alone:1"


@pytest.fixture
def nightly(app):
    """The stack with a job that has a schedule and several attempts."""
    app.entry.update(keep_env=["APP_IMAGE"], on_failure="rollback_all")
    deploy = {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}
    app.services["cleanup"] = {"image": "${APP_IMAGE}", "restart": "on-failure:3", "deploy": deploy}
    assert not app.deploy(APP_IMAGE="app:2")["failed"]
    return app


@pytest.mark.parametrize("failing", ["migrate", "web"])
def test_a_job_with_a_schedule_does_not_keep_a_rejected_release(nightly, failing):
    before = read_service(nightly.service("cleanup")).values
    nightly.services[failing]["image"] = "broken:1"
    nightly.engine.managed().failing["broken:1"] = 1
    message = nightly.deploy(APP_IMAGE="app:3")["msg"]
    assert "Also rolled back: app_cleanup, app_worker." in message
    assert read_service(nightly.service("cleanup")).values == before
    assert nightly.tasks("cleanup") == []
    assert not nightly.rollback()["changed"]
    nightly.services[failing]["image"] = "${APP_IMAGE}"
    nightly.deploy()
    assert nightly.images()["web"] == "app:2"


def test_a_failure_names_the_job_with_a_schedule_that_keeps_the_release(nightly):
    nightly.entry["on_failure"] = "rollback"
    nightly.services["web"]["image"] = "broken:1"
    nightly.engine.managed().failing["broken:1"] = 1
    assert "stay on the new release: app_cleanup, app_worker." in nightly.deploy(APP_IMAGE="app:3")["msg"]


def test_a_rollback_does_not_start_a_job_whose_schedule_is_new(app):
    app.services["cleanup"] = {"image": "${APP_IMAGE}", "deploy": {"mode": "replicated-job"}}
    app.deploy()
    app.services["cleanup"]["deploy"]["labels"] = {"meshwork.swarm.schedule": "03:00"}
    app.deploy(APP_IMAGE="app:2")
    runs = app.tasks("cleanup")
    app.rollback()
    assert app.images()["cleanup"] == "app:1"
    assert app.tasks("cleanup") == runs


def test_a_job_that_cannot_return_does_not_prevent_the_rollback(nightly):
    nightly.deploy(APP_IMAGE="app:3")
    update_by_hand(nightly, "cleanup", Image="app:hotfix")
    assert "job app_cleanup: its next runs still use the last release" in " ".join(nightly.rollback()["warnings"])
    assert nightly.images()["web"] == "app:2"


@pytest.mark.parametrize("service", ["", "app_web"], ids=["stack", "client"])
def test_a_rollback_does_not_return_to_the_old_password_of_a_database(app, service):
    app.services["web"]["secrets"] = ["password"]
    app.deploy()
    app.env["DB_PASSWORD"] = "planted-other"
    app.deploy(APP_IMAGE="app:2")
    assert "has changed the secret app_password-2 of the database app_db" in app.rollback(service)["msg"]
    assert app.images()["web"] == "app:2"


def test_a_rollback_does_not_return_to_the_old_password_in_a_variable(app):
    app.services["db"]["environment"] = {"POSTGRES_PASSWORD": "planted-first"}
    app.deploy()
    app.services["db"]["environment"] = {"POSTGRES_PASSWORD": "planted-second"}
    app.services["db"]["labels"] = {"meshwork.swarm.password-changed": "2027-01-05"}
    app.deploy()
    message = app.rollback()["msg"]
    assert "has changed the password of a database in env.POSTGRES_PASSWORD" in message
    assert "planted" not in message


def test_a_secret_that_no_database_uses_returns(app):
    app.compose["secrets"]["token"] = {"environment": "TOKEN"}
    app.services["web"]["secrets"] = ["password", "token"]
    app.env["DB_PASSWORD"] = "planted-other"
    app.deploy(TOKEN="planted-first")
    before = app.container("web")
    app.deploy(TOKEN="planted-second")
    app.rollback()
    assert app.container("web") == before


def test_a_failed_rollback_advises_the_newer_release():
    failure = {"msg": "The update failed", "_release": {"updated": ["app_db", "app_web"], "failed": ["app_web"]}}
    result = end_restart_or_rollback(failure, [{"_earlier_release": True}])
    assert result["msg"].splitlines()[1:] == [
        "These services have the earlier release now: app_db, app_web.",
        "To undo the rollback, deploy the newer release again.",
    ]


@pytest.mark.parametrize("options", [{}, {"failure_timeout": 100, "check_image": False}])
def test_a_failed_restart_advises_no_earlier_release(options):
    failure = {"msg": "The update failed", "_release": {"updated": ["api", "web"], "failed": ["web"]}}
    result = end_restart_or_rollback(failure, [{"name": name, "force": True, **options} for name in ("api", "web")])
    assert result["msg"].splitlines()[1:] == ["These services were restarted, with the same release as before: api."]
