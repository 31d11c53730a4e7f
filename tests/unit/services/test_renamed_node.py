# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pin follows its node to a new hostname, and no repair starts the database on another copy without the user's word."""

import copy

import pytest

from .test_data_rule import ABANDON, FREE_DB, on
from .test_shared_volumes import Stacks

PINNED = FREE_DB | {"pinned": True}
UNPINNED = FREE_DB | {"pinned": False}


class Renaming(Stacks):
    """The pinned database has its data on node2. Version 1.5.0 stored the same constraint and labels."""

    def rename(self, hostname, new_name):
        """Docker stops each task whose node no longer meets its constraints."""
        swarm = self.engine.managed()
        node = next(node for node in swarm.nodes.values() if node["Description"]["Hostname"] == hostname)
        node["Description"]["Hostname"] = new_name
        for task in swarm.tasks:
            if task.get("NodeID") == node["ID"]:
                stop(task)

    def moved_by_docker(self, hostname):
        """Replace the last task with one on another node."""
        swarm = self.engine.managed()
        node = next(node for node in swarm.nodes.values() if node["Description"]["Hostname"] == hostname)
        task = copy.deepcopy(swarm.tasks[-1])
        stop(swarm.tasks[-1])
        task |= {"ID": "moved", "NodeID": node["ID"], "DesiredState": "running", "CreatedAt": "2099-01-01T00:00:00Z"}
        task["Status"]["State"] = "running"
        swarm.tasks.append(task)

    def constraints(self):
        (service,) = self.engine.managed().services.values()
        return service["Spec"]["TaskTemplate"]["Placement"].get("Constraints") or []


def stop(task):
    task["DesiredState"] = "shutdown"
    task["Status"] |= {"State": "shutdown", "ContainerStatus": {"ContainerID": "ended"}}


@pytest.fixture
def swarm(run_module, tmp_path):
    made = Renaming(run_module, tmp_path)
    made.create(PINNED)
    assert made.constraints() == ["node.hostname == node2"]
    return made


@pytest.mark.parametrize("has_tasks", [True, False], ids=["with its old task", "without a task history"])
def test_the_pin_follows_a_new_hostname(swarm, has_tasks):
    swarm.rename("node2", "wrk-1")
    if not has_tasks:
        swarm.engine.managed().tasks.clear()
    assert swarm.deploy(PINNED) == "silent"
    assert swarm.homes() == {"db": "wrk-1"}
    assert swarm.deploy(PINNED) == "silent"


def test_the_pin_of_a_stack_follows_a_new_hostname(run_module, tmp_path):
    swarm = Renaming(run_module, tmp_path)
    stack = swarm.stack("vote", {"db": {"image": "postgres:17", "volumes": ["db:/var/lib/postgresql/data"]}})
    swarm.apply(stack)
    swarm.rename("node2", "wrk-1")
    assert swarm.apply(stack | {"pinned": [], "unpinned": ["db"]}).startswith("refused")
    swarm.apply(stack)
    assert swarm.homes() == {"vote_db": "wrk-1"}


def test_the_pin_stays_with_its_node_when_another_one_takes_the_name(swarm):
    swarm.rename("node2", "wrk-1")
    swarm.rename("node3", "node2")
    swarm.deploy(PINNED)
    assert swarm.constraints() == ["node.hostname == wrk-1"]


def test_the_run_asks_if_the_service_has_started_on_the_node_that_took_the_name(swarm):
    swarm.rename("node2", "wrk-1")
    swarm.rename("node3", "node2")
    swarm.moved_by_docker("node2")
    assert "failed: services[0] (db): it runs on node2 without the data that it had on wrk-1" in swarm.deploy(PINNED)
    swarm.deploy(PINNED | {"labels": {ABANDON: "node2"}})
    assert swarm.homes() == {"db": "wrk-1"}


def test_an_old_label_does_not_take_the_pin_from_a_lost_node(swarm):
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["TaskTemplate"]["Placement"]["Constraints"] = ["node.hostname == node9"]
    stop(swarm.engine.managed().tasks[-1])
    swarm.deploy(PINNED, wait_timeout=1)
    assert swarm.constraints() == ["node.hostname == node9"]


@pytest.mark.parametrize("has_tasks", [True, False], ids=["with its old task", "without a task history"])
def test_a_service_without_a_running_task_keeps_its_pin(swarm, has_tasks):
    swarm.rename("node2", "wrk-1")
    if not has_tasks:
        swarm.engine.managed().tasks.clear()
    assert "refused: service db: its volume db is on wrk-1, and no task runs" in swarm.deploy(UNPINNED)
    assert swarm.deploy(UNPINNED | {"labels": {ABANDON: "wrk-1"}}) == "silent"


def test_a_constraint_of_the_user_counts_like_a_pin(run_module, tmp_path):
    swarm = Renaming(run_module, tmp_path)
    swarm.create(FREE_DB | on("node2"))
    swarm.rename("node2", "wrk-1")
    assert swarm.deploy(FREE_DB | {"placement": {"constraints": []}, "pinned": False}).startswith("refused")
    assert swarm.deploy(FREE_DB | on("wrk-1")) == "silent"


def test_a_stopped_service_keeps_its_pin(swarm):
    swarm.deploy(PINNED | {"replicas": 0})
    assert swarm.deploy(UNPINNED | {"replicas": 1}).startswith("refused")
    assert "refused: service db: its volume db is on node2, and no task runs" in swarm.deploy(UNPINNED)


@pytest.mark.parametrize(("abandoned", "home"), [("node1", "node2"), ("node2", "node1")])
def test_a_new_pin_asks_which_of_two_copies_counts(swarm, abandoned, home):
    swarm.deploy(UNPINNED)
    swarm.moved_by_docker("node1")
    assert "it runs on node1 without the data that it had on node2" in swarm.deploy(PINNED)
    swarm.deploy(PINNED | {"labels": {ABANDON: abandoned}})
    assert swarm.constraints() == [f"node.hostname == {home}"]


def test_the_fix_of_doctor_moves_a_pin_to_the_older_copy(swarm):
    assert swarm.deploy(PINNED | on("node3")).startswith("refused")
    swarm.deploy(PINNED | on("node3") | {"labels": {ABANDON: "node2"}})
    assert swarm.deploy(PINNED | {"placement": {"constraints": []}, "labels": {}}) == "silent"
    assert swarm.homes() == {"db": "node3"}
    assert swarm.constraints() == ["node.hostname == node3"]
