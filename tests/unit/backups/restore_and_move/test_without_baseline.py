# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Most restores begin with a service that fails its checks. One that ends in the same way has not succeeded."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.tasks import is_running
from fakes.data_swarm import DataSwarm, contents
from fakes.sweep import Served


@pytest.fixture
def swarm(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch)
    swarm.add_backup("db", "wrong snapshot")
    return swarm


def test_after_the_loss_of_a_node_a_restore_that_fails_its_check_fails(swarm):
    swarm.engine.managed().nodes[swarm.ids["node2"]]["Status"]["State"] = "down"
    swarm.lost_hosts.append("node2")
    swarm.broken_hosts.append("node2")

    has_succeeded = swarm.play("restore_volume", restore_volume_node="node3")

    assert swarm.served() == Served("node3", "wrong snapshot", answers=False)
    assert not has_succeeded, swarm.output


def test_a_restore_that_does_not_mend_damaged_data_fails(swarm):
    swarm.write(rows="wrong since a migration")

    has_succeeded = swarm.play("restore_volume")

    assert not swarm.served().answers
    assert not has_succeeded, swarm.output


def test_the_failed_restore_keeps_the_new_data_and_the_way_back(swarm):
    swarm.write(rows="wrong since a migration")

    swarm.fails("restore_volume", "To undo it: ansible-playbook meshwork.swarm.undo_restore")
    assert swarm.served().data == "wrong snapshot"
    assert not swarm.read().leftovers

    swarm.fails("undo_restore", "The restore is undone")
    assert swarm.served().data == "wrong since a migration log"


def test_a_restore_that_mends_damaged_data_succeeds(swarm):
    swarm.write(rows="wrong since a migration")
    swarm.add_backup("db", "saved", time=2000)

    swarm.succeeds("restore_volume")


def test_the_failure_names_the_backups_that_are_not_restored(swarm):
    swarm.write(rows="wrong since a migration")
    swarm.add_backup("crm", "customers", dumps="crm")

    swarm.fails("restore_volume", "its other backups: crm.", restore_volume_leave_data=True)


def test_a_move_and_a_drill_do_not_answer_for_the_data_of_the_service(swarm):
    swarm.write(rows="wrong since a migration")

    swarm.succeeds("drill")
    swarm.succeeds("move_volume", move_volume_node="node3")


def with_slow_recovery(swarm, monkeypatch, was_running):
    """The service does not leave the state `starting` on the next snapshot."""
    swarm.add_backup("db", "recovers", time=2000)
    get = swarm.engine.get

    def get_tasks(path, query=None):
        found = get(path, query)
        is_down = "recovers" in contents(swarm.volume()) or not was_running
        if path != "/tasks" or not is_down:
            return found
        return [{**task, "Status": {**task["Status"], "State": "starting"}} if is_running(task) else task for task in found]

    monkeypatch.setattr(swarm.engine, "get", get_tasks)


@pytest.mark.parametrize(("was_running", "data"), [(False, "recovers"), (True, "live log")])
def test_a_slow_start_returns_only_to_data_on_which_the_service_ran(swarm, monkeypatch, was_running, data):
    with_slow_recovery(swarm, monkeypatch, was_running)

    swarm.fails("restore_volume", "Timed out", swarm_wait_timeout=5)

    assert contents(swarm.volume()) == data
    assert swarm.shows("still starting on the new data") != was_running
    assert not swarm.read().leftovers


def test_the_end_of_an_interrupted_restore_does_not_stop_a_recovery(swarm, monkeypatch):
    with_slow_recovery(swarm, monkeypatch, was_running=False)
    swarm.kill("new", "restore_volume", swarm_wait_timeout=5)
    swarm.runner("services", swarm.engine, {"services": [{"name": "db", "replicas": 1}], "wait": False})

    swarm.play("move_volume", move_volume_node="node2", swarm_wait_timeout=5)

    assert contents(swarm.volume()) == "recovers", swarm.output
