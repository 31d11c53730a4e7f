# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy adds to a job, and which operations wait for one."""

from dataclasses import asdict
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.read import list_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_status import read_swarm
from ansible_collections.meshwork.swarm.plugins.module_utils._services.jobs import entries
from ansible_collections.meshwork.swarm.plugins.module_utils._services.jobs.reservations import leftovers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.schedule import SCHEDULE_LABEL, is_paused
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_jobs import check_jobs
from fakes.week import App

from .test_auto_pins import service
from .test_data_rule import DB, NEW_ENV, Swarm, on

JOB = {"name": "job", "image": "app:1", "mode": "replicated-job"}
SCHEDULED = JOB | {"labels": {SCHEDULE_LABEL: "daily"}}
RESERVING = JOB | {"reservations": {"memory": "256M"}}
ON_BACK = {"networks": [{"name": "back"}]}
ENCRYPTED = [{"name": "back", "encrypted": True, "replace": "rolling"}]
BOTH_KINDS = pytest.mark.parametrize("kind", [{"exact": False}, {"exact": True}], ids=["entry", "stack"])


@pytest.fixture
def swarm(run_module):
    swarm = Swarm(run_module)
    swarm.run("networks", networks=[{"name": "back"}])
    return swarm


def template(swarm):
    return service(swarm, "job")["Spec"]["TaskTemplate"]


def set_engine(swarm, version):
    for node in swarm.engine.managed().nodes.values():
        node["Description"].update(Engine={"EngineVersion": version}, Resources={"MemoryBytes": 2**30, "NanoCPUs": 10**9})


@BOTH_KINDS
def test_the_health_check_of_the_image_is_off_from_the_next_run_on(swarm, kind):
    swarm.create(JOB | kind | {"healthcheck": {"disable": False}})
    assert (swarm.deploy(JOB | kind), swarm.engine.done) == ("silent", [])
    swarm.create(JOB | kind | NEW_ENV)
    assert template(swarm)["ContainerSpec"]["Healthcheck"]["Test"] == ["NONE"]
    swarm.create(JOB | kind | {"healthcheck": {"test": ["CMD", "true"]}})
    assert template(swarm)["ContainerSpec"]["Healthcheck"]["Test"] == ["CMD", "true"]


@BOTH_KINDS
def test_a_job_with_a_schedule_loses_that_check_at_once(swarm, kind):
    swarm.create(SCHEDULED | kind | {"healthcheck": {"disable": False}})
    swarm.create(SCHEDULED | kind)
    assert template(swarm)["ContainerSpec"]["Healthcheck"]["Test"] == ["NONE"]
    assert swarm.engine.get("/tasks") == []


@pytest.mark.parametrize(
    "pause",
    [SCHEDULED | {"replicas": 0}, SCHEDULED | {"total_completions": 0, "max_concurrent": 0, "exact": True}, {"name": "job", "replicas": 0}],
)
def test_no_replicas_pause_a_schedule(swarm, pause):
    swarm.create(SCHEDULED)
    swarm.create(pause)
    swarm.create({"name": "job"} | NEW_ENV)
    assert is_paused(service(swarm, "job"))
    # as the playbook adopt of 1.6.0 wrote it
    assert "To pause the job" in swarm.deploy(SCHEDULED | {"total_completions": 0})
    assert is_paused(service(swarm, "job"))
    swarm.create(SCHEDULED)
    assert not is_paused(service(swarm, "job"))
    assert swarm.engine.get("/tasks") == []


@BOTH_KINDS
@pytest.mark.parametrize(("first", "second", "memory"), [("26.1.5+dfsg1", "29.6.0", 0), ("29.6.0", "29.5.3", 2**28)])
def test_a_job_reserves_nothing_on_an_older_engine_and_does_not_run_for_that(swarm, kind, first, second, memory):
    set_engine(swarm, first)
    result = swarm.run_module("services", swarm.engine, {"services": [RESERVING | kind]})
    assert not result["failed"]
    assert template(swarm).get("Resources", {}).get("Reservations", {}).get("MemoryBytes", 0) == memory
    set_engine(swarm, second)
    swarm.create(RESERVING | kind)
    assert swarm.engine.done == []


@pytest.mark.parametrize(("version", "runs", "ids"), [("26.1.5", 4, ["F203"]), ("26.1.5", 1, []), ("29.7.2", 4, [])])
def test_doctor_adds_up_the_reservations_of_completed_tasks(swarm, version, runs, ids):
    set_engine(swarm, "29.7.2")
    swarm.create(RESERVING)
    set_engine(swarm, version)
    job = service(swarm, "job")
    found = leftovers(list_nodes(swarm.engine), swarm.engine.get("/tasks") * runs, {job["ID"]: job["Spec"]})
    cluster = SimpleNamespace(swarm={"job_reservations": list(map(asdict, found))})
    assert [case.finding.id for case in check_jobs(cluster)] == ids


def test_a_job_with_a_schedule_moves_to_the_encrypted_network(swarm):
    swarm.create(SCHEDULED | ON_BACK)
    assert swarm.run("networks", networks=ENCRYPTED) == "silent"
    assert (swarm.deploy(SCHEDULED | ON_BACK), swarm.engine.done, swarm.engine.starts) == ("silent", [], [])


def test_only_a_job_that_stays_is_an_obstacle_to_that(swarm):
    swarm.create(JOB | ON_BACK | {"stack": "shop", "labels": {"com.docker.stack.namespace": "shop"}})
    assert "is a job" in swarm.run("networks", networks=ENCRYPTED, _removals={"pruned": ["shop"], "kept": ["job"]})
    assert swarm.run("networks", networks=ENCRYPTED, _removals={"pruned": ["shop"]}) == "silent"
    assert swarm.engine.get("/services") == []


@pytest.mark.parametrize(("node", "waits"), [("node1", False), ("node2", True), ("node3", True)])
def test_a_reboot_waits_for_the_jobs_that_it_would_interrupt(swarm, node, waits):
    swarm.create(DB | ON_BACK)
    swarm.create(JOB | ON_BACK | on("node3"))
    swarm.engine.managed().tasks[-1]["Status"]["State"] = "running"
    plan = swarm.run_module("_drain_impact", swarm.engine, {"batches": [[swarm.node(node)]]})
    assert ("Job job is running" in str(plan["downtimes"])) == waits
    outcome = swarm.run("_maintenance_swarm", step="note", nodes=[swarm.node(node)], seconds=0)
    assert outcome.startswith("refused: Timed out after 0 s waiting for job job" if waits else "silent")


def test_a_restore_waits_for_the_jobs_of_its_service(swarm):
    swarm.create(DB | ON_BACK)
    swarm.create(JOB | ON_BACK)
    options = {"step": "jobs", "request": {"service": "db"}, "wait_timeout": 0}
    assert swarm.run("_data_manager", **options) == "silent"
    swarm.engine.managed().tasks[-1]["Status"]["State"] = "running"
    assert "waiting for job job" in swarm.run("_data_manager", **options)


@pytest.mark.parametrize(("change", "second"), [({}, 1), (NEW_ENV, 3), ({"labels": {"a": "b"}}, 2)])
def test_an_election_is_no_change_of_a_service(swarm, change, second):
    swarm.create(DB)
    swarm.create(DB | change)
    (stored,) = swarm.engine.managed().services.values()
    stored.update(CreatedAt="1970-01-01T00:00:01Z", UpdatedAt="2099-01-01T00:00:00Z")
    stored["UpdateStatus"] = {"StartedAt": "1970-01-01T00:00:03Z"} if change == NEW_ENV else None
    swarm.engine.managed().tasks[-1]["CreatedAt"] = "1970-01-01T00:00:02Z"
    assert read_swarm(swarm.engine)["services"][0]["changed"] == second


def test_an_addition_is_no_release_and_a_rollback_keeps_it_and_a_pause(run_module, tmp_path, monkeypatch):
    app = App(run_module, tmp_path)
    deploy = {"mode": "replicated-job", "replicas": 0, "labels": {SCHEDULE_LABEL: "daily"}}
    app.services["cleanup"] = {"image": "${APP_IMAGE}", "deploy": deploy}
    with monkeypatch.context() as earlier_version:
        earlier_version.setattr(entries, "_health_check", lambda *_values: {})
        app.deploy()
        app.deploy(APP_IMAGE="app:2")
    migrations = app.tasks("migrate")
    assert app.deploy(APP_IMAGE="app:2")["changed"]
    assert not app.rollback()["failed"]
    assert app.images() == {"migrate": "app:2", "web": "app:1", "worker": "app:1", "cleanup": "app:1"}
    assert app.container("cleanup")["Healthcheck"]["Test"] == ["NONE"]
    assert is_paused(app.service("cleanup"))
    assert (app.tasks("migrate"), app.tasks("cleanup")) == (migrations, [])
