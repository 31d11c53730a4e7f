# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The waits of moves, restores and drains name their tasks, with nodes and states."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.read import list_nodes, name_tasks, tasks_on
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.baseline import ServiceBaseline, missing_services
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.workload import read_services
from fakes.data_swarm import DataSwarm


def keep_task_running(swarm):
    (task,) = swarm.engine.managed().tasks
    update = swarm.engine.updater

    def with_old_task(engine, service):
        update(engine, service)
        task["Status"]["State"] = "running"

    swarm.engine.updater = with_old_task


def test_a_move_names_the_task_that_does_not_stop(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch)
    keep_task_running(swarm)

    swarm.fails("move_volume", "these tasks have not stopped: db.1 on node2 (running)", move_volume_node="node3")


def test_a_move_ends_when_another_client_starts_the_service_again(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch)
    keep_task_running(swarm)
    (service,) = swarm.engine.managed().services.values()

    def scale_up(seconds):
        swarm.runner.clock.sleep(seconds)
        if not service["Spec"]["Mode"]["Replicated"]["Replicas"]:
            spec = {**service["Spec"], "Mode": {"Replicated": {"Replicas": 1}}}
            swarm.engine.do(Call("POST", f"/services/{service['ID']}/update", {"version": service["Version"]["Index"]}, spec))

    monkeypatch.setattr("time.sleep", scale_up)

    swarm.fails("move_volume", "Another client has changed service db", move_volume_node="node3")
    assert swarm.served().version == "node2"


def test_the_wait_after_a_drain_names_the_task_that_does_not_run(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch)
    (task,) = swarm.engine.managed().tasks
    task["Status"]["State"] = "assigned"
    services = read_services(swarm.engine.get("/services"), [task])

    missing = missing_services([{task["ServiceID"]: ServiceBaseline(1, 0, {}, {})}], list_nodes(swarm.engine), services, (), None)

    assert list(missing.values()) == ["service db runs 0 of 1 tasks: db.1 on node2 (assigned)"]
    assert name_tasks(swarm.engine, tasks_on(swarm.engine, [task["NodeID"]])) == "db.1 on node2 (assigned)"
