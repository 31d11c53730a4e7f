# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each operation that replaces tasks completes, although Engine 29 cancels the start of one."""

import pytest
from fakes import documents
from fakes.scheduler import has_template
from fakes.stopped_updates import CANCELED, EXITED, StoppedUpdate
from fakes.week import run_on_running

from .test_auto_pins import service
from .test_data_rule import Swarm

WEB = {
    "name": "web",
    "image": "web:1",
    "replicas": 2,
    "networks": [{"name": "back"}],
    "secrets": [{"source": "pw"}],
    "configs": [{"source": "conf"}],
    "publish": [{"published_port": 8080, "target_port": 80}],
}
OPTIONS = {
    "secrets": {"secrets": [{"name": "pw", "content": "new"}]},
    "configs": {"configs": [{"name": "conf", "content": "new"}]},
    "networks": {"networks": [{"name": "back", "encrypted": True, "replace": "rolling"}]},
    "ingress_network": {"mtu": 1400, "replace": "in_use"},
}
UPDATES = [("secrets", 0), ("configs", 0), ("networks", 0), ("networks", 3), ("ingress_network", 0), ("ingress_network", 1)]


@pytest.fixture
def swarm(run_module):
    swarm = Swarm(run_module)
    swarm.run("networks", networks=[{"name": "back"}])
    swarm.run("secrets", secrets=[{"name": "pw", "content": "old"}])
    swarm.run("configs", configs=[{"name": "conf", "content": "old"}])
    swarm.create(WEB)
    return swarm


def assert_all_tasks_run(swarm):
    web = service(swarm, "web")
    running = [task for task in swarm.engine.managed().tasks if task["Status"]["State"] == "running"]
    assert [has_template(task, web) for task in running] == [True, True]
    assert web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == "web:1"
    assert documents.publishes(web)


@pytest.mark.parametrize("failure_action", ["pause", "rollback"])
@pytest.mark.parametrize(("module", "skip"), UPDATES)
def test_the_operation_completes(swarm, module, skip, failure_action):
    swarm.create(WEB | {"update_config": {"failure_action": failure_action}})
    StoppedUpdate(swarm.engine, "web", CANCELED, skip)
    outcome = swarm.run(module, **OPTIONS[module])
    assert outcome == "silent"
    assert_all_tasks_run(swarm)
    assert (swarm.run(module, **OPTIONS[module]), swarm.engine.done) == ("silent", [])


@pytest.mark.parametrize("module", OPTIONS)
def test_another_error_stops_the_operation(swarm, module):
    StoppedUpdate(swarm.engine, "web", EXITED)
    assert swarm.run(module, **OPTIONS[module]).startswith("failed")
    assert service(swarm, "web")["UpdateStatus"]["State"] == "paused"


def test_the_rollback_of_on_failure_completes(swarm):
    swarm.create(WEB | {"image": "web:2"})
    stop = StoppedUpdate(swarm.engine, "web", CANCELED)
    assert swarm.deploy(_roll_back=["web"]) == "silent"
    assert stop.has_happened
    assert_all_tasks_run(swarm)


def test_a_rollback_by_docker_completes_and_fails_the_run(swarm):
    stop = StoppedUpdate(swarm.engine, "web", CANCELED, skip=1)
    update = swarm.engine.updater

    def update_and_roll_back(engine, web):
        update(engine, web)
        if not stop.has_happened:
            documents.update_service(web, web["Spec"], True)
            update(engine, web)

    swarm.engine.updater = update_and_roll_back
    outcome = swarm.deploy(WEB | {"image": "web:2"})
    assert outcome.startswith("failed") and "complete the rollback of service web" in outcome, outcome
    assert_all_tasks_run(swarm)


@pytest.mark.parametrize(("playbook", "image"), [("rollback", "web:2"), ("restart", "web:1")])
def test_the_playbook_completes(swarm, playbook, image):
    swarm.create(WEB | {"image": image})
    stop = StoppedUpdate(swarm.engine, "web", CANCELED)
    assert not run_on_running(swarm.run_module, swarm.engine, playbook, "service", "web")["failed"]
    assert stop.has_happened
    assert_all_tasks_run(swarm)
