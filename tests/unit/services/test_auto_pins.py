# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database without a pin stays on its node in each run, and a job runs where its data is."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import pin_of, without_auto_pin

from .test_data_rule import ABANDON, FREE_DB, NEW_ENV, NFS, mount, on
from .test_shared_volumes import APP, Stacks

USED_DB = FREE_DB | {"networks": [{"name": "back"}], "secrets": [{"source": "pw"}], "publish": [{"published_port": 1, "target_port": 1}]}
RESTART = {"name": "db", "force": True}
SCHEDULED = APP | {"deploy": {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "daily"}}}
MIGRATION = APP | {"deploy": {"mode": "replicated-job"}}


@pytest.fixture
def swarm(run_module, tmp_path):
    return Stacks(run_module, tmp_path)


def loose_on_node2(swarm, entry):
    """Create a service whose next task the simulated Engine would start on node1."""
    swarm.create(entry | on("node2"))
    swarm.create(entry | {"placement": {"constraints": []}})
    assert pin(swarm) == ""


def service(swarm, name="db"):
    return next(service for service in swarm.engine.get("/services") if service["Spec"]["Name"] == name)


def pin(swarm, name="db"):
    return pin_of(service(swarm, name)["Spec"]).removeprefix("node.hostname == ")


@pytest.mark.parametrize(
    ("module", "options"),
    [
        ("services", {"services": [RESTART]}),
        ("services", {"services": [USED_DB | NEW_ENV | {"exact": True, "pinned": False}]}),
        ("secrets", {"secrets": [{"name": "pw", "content": "new"}]}),
        ("networks", {"networks": [{"name": "back", "encrypted": True, "replace": "rolling"}]}),
        ("ingress_network", {"mtu": 1400, "replace": "in_use"}),
    ],
)
def test_no_run_moves_a_database(swarm, module, options):
    swarm.run("networks", networks=[{"name": "back"}])
    swarm.run("secrets", secrets=[{"name": "pw", "content": "old"}])
    loose_on_node2(swarm, USED_DB)
    outcome = swarm.run(module, **options)
    assert outcome.startswith("warned"), outcome
    assert "this run pins it there" in outcome
    assert "is not pinned" not in outcome
    assert {start.hostname for start in swarm.engine.starts} == {"node2"}
    assert pin_of(service(swarm)["PreviousSpec"]) == "node.hostname == node2"
    assert (swarm.deploy(USED_DB | {"pinned": False}), swarm.engine.done) == ("silent", [])


def test_a_stopped_database_returns_to_its_node(swarm):
    loose_on_node2(swarm, FREE_DB)
    for replicas in (0, 1):
        swarm.deploy({"name": "db", "replicas": replicas})
    assert swarm.homes() == {"db": "node2"}


@pytest.mark.parametrize("restarts", [0, 1], ids=["without a pin", "with an automatic pin"])
@pytest.mark.parametrize("entry", [FREE_DB, FREE_DB | {"exact": True, "pinned": False}])
def test_a_removed_database_returns_to_its_node(swarm, entry, restarts):
    loose_on_node2(swarm, FREE_DB)
    for _restart in range(restarts):
        swarm.create(RESTART)
    swarm.deploy({"name": "db", "state": "absent"})
    assert "this run pins it there" in swarm.deploy(entry)
    assert (swarm.homes(), pin(swarm)) == ({"db": "node2"}, "node2")
    swarm.deploy(entry)
    assert swarm.engine.done == []


@pytest.mark.parametrize("change", [mount("other"), {"labels": {ABANDON: "node2"}}, on("node3")])
def test_a_database_that_leaves_the_data_of_a_removed_one_gets_no_pin(swarm, change):
    loose_on_node2(swarm, FREE_DB)
    swarm.deploy({"name": "db", "state": "absent"})
    swarm.create(FREE_DB | change)
    assert pin(swarm) == ""


@pytest.mark.parametrize("options", [{}, {"pinned": True}])
def test_a_new_database_starts_on_the_only_node_with_its_volume(swarm, options):
    swarm.deploy(FREE_DB | options, _volume_nodes={"db": [swarm.node("node3")]})
    assert (swarm.homes(), pin(swarm)) == ({"db": "node3"}, "node3")


def test_the_plan_names_the_nodes_with_a_copy_of_a_new_database(swarm):
    result = swarm.deploy(FREE_DB, _volume_nodes={"db": [swarm.node("node1"), swarm.node("node3")]})
    assert "node1, node3 each have their own volume db" in result


def test_an_automatic_pin_names_the_node_with_the_earlier_data(swarm):
    loose_on_node2(swarm, FREE_DB)
    tasks = swarm.engine.managed().tasks
    ended = {"ID": "old", "DesiredState": "shutdown", "Status": {**tasks[-1]["Status"], "State": "shutdown"}}
    tasks.insert(0, {**tasks[-1], **ended, "NodeID": swarm.node("node3")})
    assert "its earlier data is on node3" in swarm.deploy(FREE_DB | {"env": {"A": "1"}})
    assert pin(swarm) == "node2"


def test_a_volume_on_several_nodes_or_of_another_server_gives_no_pin(swarm):
    swarm.deploy(FREE_DB | {"name": "primary"}, _volume_nodes={"db": [swarm.node("node1"), swarm.node("node3")]})
    swarm.deploy(FREE_DB | {"placement": {"constraints": ["node.hostname != node1"]}}, _volume_nodes={"db": [swarm.node("node3")]})
    assert (pin(swarm, "primary"), pin(swarm)) == ("", "")


def test_a_database_that_the_docker_cli_has_stopped_starts_on_the_node_of_its_last_task(swarm):
    loose_on_node2(swarm, FREE_DB)
    stored = swarm.engine.managed().services[service(swarm)["ID"]]
    stored["Spec"]["Mode"]["Replicated"]["Replicas"] = 0
    for task in swarm.engine.managed().tasks:
        task.update(DesiredState="shutdown", Status={**task["Status"], "State": "shutdown"})
    swarm.deploy({"name": "db", "replicas": 1})
    assert pin(swarm) == "node2"


@pytest.mark.parametrize("options", [mount("db", **NFS), mount("files", "/files") | {"image": "web:1"}])
def test_other_services_get_no_pin(swarm, options):
    loose_on_node2(swarm, FREE_DB | options)
    swarm.create(RESTART)
    assert pin(swarm) == ""


@pytest.mark.parametrize(
    "change",
    [{"labels": {"meshwork.swarm.shared": "db"}}, {"labels": {ABANDON: "node2"}} | on("node3"), on("node2")],
)
def test_the_pin_ends_with_its_reason(swarm, change):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(RESTART)
    swarm.create(FREE_DB | change)
    assert pin(swarm) == ""


def test_a_drain_that_accepts_the_loss_removes_the_pin(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(RESTART)
    swarm.run("nodes", nodes=[{"id": swarm.node("node2"), "availability": "drain"}], accept_data_loss=["db"], wait_timeout=1)
    assert pin(swarm) == ""


@pytest.mark.parametrize("pinned", [["files"], ["files", "job"]])
@pytest.mark.parametrize(("job", "server"), [(SCHEDULED, APP), (MIGRATION, APP | {"depends_on": ["job"]})])
def test_a_job_runs_where_its_data_is(swarm, job, server, pinned):
    stack = swarm.stack("shop", {"job": job, "files": server}) | {"pinned": pinned}
    assert swarm.apply(stack) == "silent"
    assert pin(swarm, "shop_job") == pin(swarm, "shop_files") == "node2"
    swarm.engine.done.clear()
    assert (swarm.apply(stack), swarm.engine.done) == ("silent", [])


@pytest.mark.parametrize("change", [NEW_ENV, {"pinned": True}])
def test_a_completed_job_follows_the_data_only_with_its_next_change(swarm, change):
    files = {"name": "files", "image": "app:1", **mount("files", "/files")}
    job = files | {"name": "job", "mode": "replicated-job"}
    swarm.create(job)
    swarm.create(files | on("node3"))
    swarm.deploy(job)
    assert swarm.engine.done == []
    swarm.deploy(job | change)
    assert [start.hostname for start in swarm.engine.starts] == ["node3"]


def test_the_plan_of_a_restart_that_pins_says_that_it_replaces_the_task(swarm):
    loose_on_node2(swarm, FREE_DB)
    planned = swarm.run_module("services", swarm.engine, {"services": [RESTART]}, check=True)
    assert planned["steps"][0]["impact"] == "replaces 1 task"


def test_the_plan_warns_about_a_job_on_the_volume_of_a_service_without_a_pin(swarm):
    stack = swarm.stack("shop", {"job": SCHEDULED, "files": APP}) | {"pinned": []}
    assert "job shop_job: it can run on a node where volume shop_files of service shop_files is empty" in swarm.apply(stack)


def test_no_run_drives_a_database_from_a_paused_node(swarm):
    swarm.run("secrets", secrets=[{"name": "pw", "content": "old"}])
    loose_on_node2(swarm, FREE_DB | {"secrets": [{"source": "pw"}]})
    swarm.run("nodes", nodes=[{"id": swarm.node("node2"), "availability": "pause"}])
    for outcome in (swarm.deploy(RESTART), swarm.run("secrets", secrets=[{"name": "pw", "content": "new"}])):
        assert outcome.startswith("refused: service db: its volume db is on node2, where it cannot run")


def test_a_database_with_this_pin_waits_for_a_drained_node_and_blocks_its_removal(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(RESTART)
    node = {"id": swarm.node("node2")}
    assert "move_volume" in swarm.run("nodes", nodes=[node | {"state": "absent", "force": True}])
    planned = swarm.run_module("nodes", swarm.engine, {"nodes": [node | {"availability": "drain"}]}, check=True)
    assert "service db is down until the node is back" in planned["steps"][0]["impact"]


def test_the_pin_that_docker_stack_deploy_has_removed_returns_with_the_next_update(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(RESTART)
    stored = swarm.engine.managed().services[service(swarm)["ID"]]
    stored["Spec"] = without_auto_pin(stored["Spec"])
    swarm.deploy(FREE_DB)
    assert (swarm.engine.done, pin(swarm)) == ([], "")
    swarm.deploy(FREE_DB | NEW_ENV)
    assert (swarm.homes(), pin(swarm)) == ({"db": "node2"}, "node2")


@pytest.mark.parametrize("options", [{}, {"exact": True}, {"pinned": True} | on("node2")])
def test_an_entry_with_an_automatic_pin_can_be_given_back(swarm, run_module, options):
    loose_on_node2(swarm, FREE_DB)
    (returned,) = run_module("services", swarm.engine, {"services": [FREE_DB | NEW_ENV]})["services"]
    assert run_module("services", swarm.engine, {"services": [returned | options]})["steps"] == []
    assert pin(swarm) == "node2"


def test_the_plan_warns_about_a_scheduled_job_with_its_own_volume(swarm):
    stack = swarm.stack("shop", {"job": SCHEDULED}) | {"pinned": []}
    assert "each run of this job on another node, where volume shop_files is empty or old" in swarm.apply(stack)
    assert swarm.apply(stack) == "silent"


@pytest.mark.parametrize(
    ("job", "pinned"), [(SCHEDULED, ["job"]), (SCHEDULED | {"labels": {"meshwork.swarm.disposable": "files"}}, []), (MIGRATION, [])]
)
def test_a_job_that_cannot_miss_its_own_data_gets_no_warning(swarm, job, pinned):
    assert swarm.apply(swarm.stack("shop", {"job": job}) | {"pinned": pinned}) == "silent"


def test_a_database_stays_on_its_node_through_a_new_volume_and_back(swarm):
    loose_on_node2(swarm, FREE_DB)
    (mount,) = FREE_DB["mounts"]
    for old, new in (("db", "db18"), ("db18", "db")):
        outcome = swarm.deploy(FREE_DB | {"mounts": [mount | {"source": new}], "labels": {"meshwork.swarm.abandon": old}})
        assert outcome.startswith(("silent", "warned")), outcome
        assert (swarm.homes()["db"], pin(swarm)) == ("node2", "node2")
