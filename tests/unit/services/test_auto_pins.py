# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service with local data stays on its node without an option, and a job runs where its data is."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import pin_of, without_auto_pin

from .test_data_rule import ABANDON, FREE_DB, NEW_ENV, NFS, mount, on
from .test_shared_volumes import APP, Stacks

USED_DB = FREE_DB | {"networks": [{"name": "back"}], "secrets": [{"source": "pw"}], "publish": [{"published_port": 1, "target_port": 1}]}
WIKI = FREE_DB | {"image": "wiki:1"} | mount("wiki", "/data")
KEEP = "meshwork.swarm.keep"
RESTART = {"name": "db", "force": True}
SCHEDULED = APP | {"deploy": {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "daily"}}}
MIGRATION = APP | {"deploy": {"mode": "replicated-job"}}


@pytest.fixture
def swarm(run_module, tmp_path):
    return Stacks(run_module, tmp_path)


def loose_on_node2(swarm, entry):
    """Create a service without a pin, as version 1 did. The simulated Engine would start its next task on node1."""
    swarm.create(entry | on("node2"))
    swarm.engine.managed().services[service(swarm)["ID"]]["Spec"]["TaskTemplate"]["Placement"]["Constraints"] = []


def moved_to_node2(swarm, entry):
    """Create a service without a pin whose earlier task ran on node3."""
    loose_on_node2(swarm, entry)
    tasks = swarm.engine.managed().tasks
    ended = {"ID": "old", "DesiredState": "shutdown", "Status": {**tasks[-1]["Status"], "State": "shutdown"}}
    tasks.insert(0, {**tasks[-1], **ended, "NodeID": swarm.node("node3")})


def service(swarm, name="db"):
    return next(service for service in swarm.engine.get("/services") if service["Spec"]["Name"] == name)


def pin(swarm, name="db"):
    return pin_of(service(swarm, name)["Spec"]).removeprefix("node.hostname == ")


@pytest.mark.parametrize(
    ("module", "options"),
    [
        ("services", {"services": [RESTART]}),
        ("services", {"services": [USED_DB | NEW_ENV | {"exact": True}]}),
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
    assert outcome.startswith(("silent", "warned")), outcome
    assert {start.hostname for start in swarm.engine.starts} == {"node2"}
    assert pin_of(service(swarm)["PreviousSpec"]) == "node.hostname == node2"
    swarm.create(USED_DB)
    assert (swarm.deploy(USED_DB), swarm.engine.done) == ("silent", [])


@pytest.mark.parametrize("entry", [FREE_DB, WIKI, WIKI | mount("/srv/wiki", "/data"), WIKI | {"exact": True}])
def test_a_new_service_with_data_is_pinned(swarm, entry):
    result = swarm.run_module("services", swarm.engine, {"services": [entry]})
    assert "pinned to node2" in result["steps"][-1]["description"]
    assert (pin(swarm), swarm.run_module.warnings) == ("node2", [])
    assert (swarm.deploy(entry), swarm.engine.done) == ("silent", [])


@pytest.mark.parametrize("exact", [False, True])
def test_a_running_service_is_pinned_where_it_runs_and_keeps_its_task(swarm, exact):
    loose_on_node2(swarm, WIKI | {"exact": exact})
    assert swarm.deploy(WIKI | {"exact": exact}) == "silent"
    assert (pin(swarm), swarm.engine.starts) == ("node2", [])


def test_a_service_that_refuses_its_pin_gets_none_from_a_run_without_its_entry(swarm):
    swarm.create(WIKI)
    swarm.create(WIKI | {"pinned": False})
    swarm.create(RESTART)
    assert pin(swarm) == ""
    assert (swarm.deploy(WIKI | {"pinned": False}), swarm.engine.done) == ("silent", [])


def test_a_service_that_only_reads_a_volume_joins_its_writer(swarm):
    reader = {"name": "nginx", "image": "nginx:1", "mounts": [WIKI["mounts"][0] | {"read_only": True}]}
    assert swarm.deploy(reader, WIKI) == "silent"
    assert swarm.homes() == {"nginx": "node2", "db": "node2"}


def test_a_stopped_database_returns_to_its_node(swarm):
    loose_on_node2(swarm, FREE_DB)
    for replicas in (0, 1):
        swarm.deploy({"name": "db", "replicas": replicas})
    assert swarm.homes() == {"db": "node2"}


@pytest.mark.parametrize("restarts", [0, 1], ids=["without a pin", "with an automatic pin"])
@pytest.mark.parametrize("entry", [FREE_DB, FREE_DB | {"exact": True}])
def test_a_removed_database_returns_to_its_node(swarm, entry, restarts):
    loose_on_node2(swarm, FREE_DB)
    for _restart in range(restarts):
        swarm.create(RESTART)
    swarm.deploy({"name": "db", "state": "absent"})
    assert swarm.deploy(entry) == "silent"
    assert (swarm.homes(), pin(swarm)) == ({"db": "node2"}, "node2")
    swarm.deploy(entry)
    assert swarm.engine.done == []


def test_a_database_can_leave_the_data_of_a_removed_one(swarm):
    swarm.create(FREE_DB)
    swarm.deploy({"name": "db", "state": "absent"})
    swarm.create(FREE_DB | {"labels": {ABANDON: "node2"}})
    assert pin(swarm) == "node3"


@pytest.mark.parametrize("options", [{}, {"pinned": True}])
def test_a_new_database_starts_on_the_only_node_with_its_volume(swarm, options):
    swarm.deploy(FREE_DB | options, _volume_nodes={"db": [swarm.node("node3")]})
    assert (swarm.homes(), pin(swarm)) == ({"db": "node3"}, "node3")


def test_the_user_names_the_copy_for_a_new_database(swarm):
    copies = {"db": [swarm.node("node1"), swarm.node("node3")]}
    assert swarm.deploy(FREE_DB, _volume_nodes=copies).startswith("refused: services[0] (db): node1, node3 each have their own copy")
    assert swarm.deploy(FREE_DB | {"labels": {KEEP: "node3"}}, _volume_nodes=copies) == "silent"
    assert swarm.homes() == {"db": "node3"}


@pytest.mark.parametrize("kept", ["node2", "node3"])
@pytest.mark.parametrize("entry", [FREE_DB, WIKI, FREE_DB | {"pinned": True}])
def test_a_service_that_has_left_its_data_fails_each_run_until_the_user_names_a_copy(swarm, entry, kept):
    moved_to_node2(swarm, entry | {"pinned": None})
    assert "it runs on node2 without the data that it had on node3" in swarm.deploy(entry)
    # Docker forgets the old task
    del swarm.engine.managed().tasks[0]
    assert f"earlier data, set the service label {KEEP}=node3" in swarm.deploy(entry)
    assert swarm.deploy(entry | NEW_ENV).startswith("refused")
    assert (pin(swarm), swarm.engine.starts) == ("", [])
    assert swarm.deploy(entry | {"labels": {KEEP: kept}}) == "silent"
    assert (pin(swarm), swarm.homes()) == (kept, {"db": kept})
    assert swarm.deploy(entry | {"labels": {}}) == "silent"


def test_a_service_that_has_left_its_data_stops_no_other_one(swarm):
    moved_to_node2(swarm, FREE_DB)
    assert swarm.deploy(FREE_DB, {"name": "web", "image": "web:1"}).startswith("failed")
    assert "web" in swarm.homes()


@pytest.mark.parametrize(("entry", "kind"), [(FREE_DB, "refused"), (WIKI, "silent")])
def test_only_a_database_fails_for_a_move_that_its_entry_allows(swarm, entry, kind):
    moved_to_node2(swarm, entry)
    assert swarm.deploy(entry | NEW_ENV | {"pinned": False}).startswith(kind)


def test_an_old_choice_of_a_copy_moves_no_pin(swarm):
    swarm.create(FREE_DB)
    swarm.create(FREE_DB | {"labels": {KEEP: "node3"}})
    assert pin(swarm) == "node2"


def test_a_database_that_the_docker_cli_has_stopped_starts_on_the_node_of_its_last_task(swarm):
    loose_on_node2(swarm, FREE_DB)
    stored = swarm.engine.managed().services[service(swarm)["ID"]]
    stored["Spec"]["Mode"]["Replicated"]["Replicas"] = 0
    for task in swarm.engine.managed().tasks:
        task.update(DesiredState="shutdown", Status={**task["Status"], "State": "shutdown"})
    swarm.deploy({"name": "db", "replicas": 1})
    assert pin(swarm) == "node2"


@pytest.mark.parametrize(
    "options",
    [
        mount("db", "/data", **NFS),
        mount("/var/run/docker.sock", "/var/run/docker.sock"),
        mount("/etc/localtime", "/etc/localtime"),
        mount("/var/log/wiki", "/logs"),
        mount("/srv/wiki.conf", "/etc/wiki.conf"),
        {"mode": "global"},
        {"pinned": False},
        {"labels": {"meshwork.swarm.disposable": "wiki"}},
    ],
)
def test_other_services_get_no_pin(swarm, options):
    assert swarm.deploy(WIKI | options) == "silent"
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
    swarm.create(RESTART)
    assert swarm.deploy(FREE_DB) == "silent"
    assert pin(swarm) == swarm.homes()["db"] != "node2"


@pytest.mark.parametrize("pinned", [[], ["files"], ["files", "job"]])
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
    assert planned["steps"][-1]["impact"] == "replaces 1 task"


def test_no_run_drives_a_database_from_a_paused_node(swarm):
    swarm.run("secrets", secrets=[{"name": "pw", "content": "old"}])
    loose_on_node2(swarm, FREE_DB | {"secrets": [{"source": "pw"}]})
    swarm.run("nodes", nodes=[{"id": swarm.node("node2"), "availability": "pause"}])
    for outcome in (swarm.deploy(RESTART), swarm.run("secrets", secrets=[{"name": "pw", "content": "new"}])):
        assert outcome.startswith("refused: service db: it could no longer run on node2, which has its volume db")


def test_a_database_with_this_pin_waits_for_a_drained_node_and_blocks_its_removal(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(RESTART)
    node = {"id": swarm.node("node2")}
    assert "move_volume" in swarm.run("nodes", nodes=[node | {"state": "absent", "force": True}])
    planned = swarm.run_module("nodes", swarm.engine, {"nodes": [node | {"availability": "drain"}]}, check=True)
    assert "service db is down until the node is back" in planned["steps"][0]["impact"]


def test_the_pin_that_docker_stack_deploy_has_removed_returns_with_the_next_run(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(RESTART)
    stored = swarm.engine.managed().services[service(swarm)["ID"]]
    stored["Spec"] = without_auto_pin(stored["Spec"])
    swarm.deploy(FREE_DB)
    assert (swarm.engine.starts, pin(swarm)) == ([], "node2")


@pytest.mark.parametrize("options", [{}, {"exact": True}, {"pinned": True} | on("node2")])
def test_an_entry_with_an_automatic_pin_can_be_given_back(swarm, run_module, options):
    loose_on_node2(swarm, FREE_DB)
    (returned,) = run_module("services", swarm.engine, {"services": [FREE_DB | NEW_ENV]})["services"]
    assert run_module("services", swarm.engine, {"services": [returned | options]})["steps"] == []
    assert pin(swarm) == "node2"


def test_a_scheduled_job_with_its_own_volume_is_pinned(swarm):
    stack = swarm.stack("shop", {"job": SCHEDULED}) | {"pinned": []}
    assert (swarm.apply(stack), pin(swarm, "shop_job")) == ("silent", "node2")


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
