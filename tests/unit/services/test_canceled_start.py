# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Engine 29 cancels the start of a task of a good release, and pauses the update."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import LockLost
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Reconciliation
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.convergence import progress
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.failures import failure_report
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.tasks import created
from ansible_collections.meshwork.swarm.plugins.module_utils._services.waiting.apply_canceled import continue_update
from fakes.week import OPTIONS, App

from .test_failures import EXIT_3, NODES, service, task

CANCELED = "failed to read config content: rpc error: code = Canceled desc = context canceled"


@pytest.fixture
def app(run_module, tmp_path):
    app = App(run_module, tmp_path)
    del app.services["migrate"], app.services["web"]
    app.services["worker"].update(deploy={"replicas": 2}, environment={"RELEASE": "${APP_IMAGE}"}, secrets=["key"])
    app.compose["secrets"]["key"] = {"content": "key of ${APP_IMAGE}"}
    assert not app.deploy()["failed"]
    return app


def pause_next_update(app, error):
    """The first new task is rejected and replaced, and the second old one stays."""
    swarm, usual_updater = app.engine.managed(), app.engine.updater

    def update(engine, updated):
        old = next(each for each in swarm.tasks if each["ServiceID"] == updated["ID"] and each["DesiredState"] == "running")
        if old["Spec"]["ContainerSpec"]["Image"] == updated["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]:
            return
        engine.updater = usual_updater
        old.update(DesiredState="shutdown", Status={"State": "shutdown"})
        swarm.begin(updated, old["Slot"], old["NodeID"])
        rejected = {"ID": "rejected", "DesiredState": "shutdown", "Status": {"State": "rejected", "Err": error}}
        swarm.tasks.append({**swarm.tasks[-1], **rejected})
        updated["UpdateStatus"] = {"State": "paused"}

    app.engine.updater = update


def running_images(app):
    tasks = [each for each in app.engine.managed().tasks if each["ID"] in app.tasks("worker") and each["DesiredState"] == "running"]
    return sorted(each["Spec"]["ContainerSpec"]["Image"] for each in tasks)


@pytest.mark.parametrize("on_failure", ["fail", "rollback"])
def test_the_run_completes_the_update_and_the_playbook_can_undo_it(app, on_failure):
    app.entry["on_failure"] = on_failure
    before = app.container("worker")
    pause_next_update(app, CANCELED)
    result = app.deploy(APP_IMAGE="app:2")
    assert not result["failed"], result["msg"]
    assert "rejected" in app.tasks("worker")
    assert running_images(app) == ["app:2", "app:2"]
    assert not app.deploy(APP_IMAGE="app:2")["changed"]
    result = app.rollback()
    assert not result["failed"], result["msg"]
    assert app.container("worker") == before


def test_another_error_leaves_the_update_paused(app):
    pause_next_update(app, "No such image: app:2")
    assert app.deploy(APP_IMAGE="app:2")["failed"]
    assert running_images(app) == ["app:1", "app:2"]


@pytest.mark.parametrize("on_failure", ["rollback", "rollback_all"])
def test_a_release_that_fails_afterwards_is_rolled_back(app, on_failure):
    app.entry["on_failure"] = on_failure
    before = app.container("worker")
    pause_next_update(app, CANCELED)
    pause = app.engine.updater

    def pause_and_break(engine, updated):
        pause(engine, updated)
        if "rejected" in app.tasks("worker"):
            app.engine.managed().failing["app:2"] = 1

    app.engine.updater = pause_and_break
    assert app.deploy(APP_IMAGE="app:2")["failed"]
    assert app.container("worker") == before


def test_rollback_all_of_another_service_returns_it(app, run_module):
    def services(entries, **options):
        return run_module("services", app.engine, {"services": entries, **OPTIONS, **options})

    def release(image):
        entries = [{"name": "worker", "image": image, "replicas": 2}, {"name": "web", "image": "web:1", "on_failure": "rollback_all"}]
        return [{**entry, "check_image": False} for entry in entries]

    def image():
        specs = {each["Spec"]["Name"]: each["Spec"] for each in app.engine.get("/services")}
        return specs["worker"]["TaskTemplate"]["ContainerSpec"]["Image"]

    services(release("app:1"))
    pause_next_update(app, CANCELED)
    services(release("app:2"), _keep_unproved=True)
    assert image() == "app:2"
    services([], _roll_back=["worker"])
    assert image() == "app:1"


def test_a_run_that_has_lost_its_lock_does_not_continue(app, monkeypatch):
    def confirm_locks(_work):
        if "rejected" in app.tasks("worker"):
            raise LockLost

    monkeypatch.setattr(Reconciliation, "confirm_locks", confirm_locks)
    pause_next_update(app, CANCELED)
    assert app.deploy(APP_IMAGE="app:2")["failed"]
    assert running_images(app) == ["app:1", "app:2"]


@pytest.mark.parametrize(("state", "status", "stopped"), [("ready", {}, False), ("running", {}, False), ("failed", EXIT_3, True)])
def test_no_call_is_sent_before_the_next_task_has_run_for_its_monitor_time(state, status, stopped):
    paused = service(UpdateStatus={"State": "paused"})
    replacement = task(paused, 2, state, **status)
    replacement["UpdatedAt"] = replacement["CreatedAt"]
    found = progress(paused, [task(paused, 1, "rejected", Err=CANCELED), replacement], NODES, clock=created(replacement) + 1)
    judged, has_continued = continue_update(None, paused, found)
    assert (judged.done, judged.stopped, has_continued) == (False, stopped, False)


@pytest.mark.parametrize(
    ("state", "advice"), [("paused", "docker service update --detach app"), ("rollback_completed", "deploy the same release again")]
)
def test_the_advice_for_an_update_that_the_run_cannot_continue(state, advice):
    stopped = service(UpdateStatus={"State": state})
    found = progress(stopped, [task(stopped, 1, "rejected", Err=CANCELED)], NODES)
    assert f"  Next:    {advice}   (Docker has canceled the start of the task itself)" in failure_report(found, None, None)
