# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later


"""A share needs no label. A restart, and a scale to an earlier number, pass with the flaws that a service has."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data import read_data

from .test_auto_pins import KEEP, RESTART, pin
from .test_data_defaults import UPLOADS, WEB, anonymous, assert_refused, scale_with_cli
from .test_data_rule import DB, FREE_DB, NEW_ENV, NFS, START_FIRST, mount, on
from .test_shared_volumes import Stacks

FOLDER = WEB | mount("/srv/files", "/uploads")


@pytest.fixture
def swarm(run_module, tmp_path):
    made = Stacks(run_module, tmp_path)
    made.engine.spreads = True
    return made


def scale(swarm, replicas):
    return swarm.deploy({"name": "db", "replicas": replicas})


@pytest.mark.parametrize("entry", [FOLDER, WEB | mount("files", "/uploads", **NFS), UPLOADS], ids=["folder", "mount", "volume of the host"])
def test_a_share_counts_as_the_label_shared(swarm, monkeypatch, entry):
    monkeypatch.setattr(swarm.engine, "on_this_host", True)
    monkeypatch.setattr(read_data, "filesystems", lambda: {"/": "ext4", "/srv/files": "nfs4"})
    swarm.engine.volumes["uploads"] = {"Name": "uploads", "Driver": "local", "Options": NFS["driver_opts"]}
    assert swarm.deploy(entry | START_FIRST) == "silent"
    assert swarm.deploy(entry | START_FIRST | {"replicas": 3}) == "silent"
    assert scale(swarm, 1) == "silent"
    assert (swarm.deploy(entry | START_FIRST | NEW_ENV | {"replicas": 3}), pin(swarm)) == ("silent", "")


def test_a_second_server_of_a_database_gets_no_advice_that_is_refused(swarm):
    assert swarm.deploy(FREE_DB) == "silent"
    outcome = scale(swarm, 2)
    assert_refused(outcome, "Run one replica")
    assert "`pinned: true`" not in outcome


def test_a_share_takes_only_one_database_server(swarm):
    assert swarm.deploy(FREE_DB | mount("db", **NFS)) == "silent"
    assert_refused(scale(swarm, 2), "2 database servers would write")


@pytest.mark.parametrize(("replicas", "outcome"), [(1, "refused"), (3, "silent")])
def test_the_volume_of_a_plugin_can_start_first_if_several_tasks_write_to_it(swarm, replicas, outcome):
    entry = WEB | mount("files", "/uploads", driver="disks") | {"replicas": replicas}
    assert swarm.deploy(entry) == "silent"
    assert swarm.deploy(entry | START_FIRST | NEW_ENV).startswith(outcome)


@pytest.mark.parametrize(
    "entry",
    [
        FOLDER | {"replicas": 2, "image": "nginx:1"},
        UPLOADS | {"replicas": 2} | START_FIRST,
        UPLOADS | START_FIRST,
        FREE_DB | {"replicas": 3},
    ],
    ids=["spread folder", "spread volume", "start-first", "spread database"],
)
def test_an_old_flaw_stops_a_deploy_and_no_restart(swarm, entry):
    swarm.create(entry)
    assert swarm.deploy(entry | NEW_ENV).startswith("refused")
    assert swarm.deploy(RESTART) == "silent" and swarm.engine.starts


@pytest.mark.parametrize(
    ("entry", "text"),
    [
        (DB | START_FIRST, "second database server"),
        (DB | {"mounts": []}, "on no named volume"),
        (WEB | anonymous("/data"), "anonymous volume"),
    ],
)
def test_a_restart_destroys_no_data(swarm, entry, text):
    swarm.create(entry)
    assert_refused(swarm.deploy(RESTART), text)


def test_a_restart_does_not_fail_for_a_volume_that_is_already_split(swarm):
    swarm.create(UPLOADS)
    swarm.create(UPLOADS | {"name": "worker", "labels": {"meshwork.swarm.disposable": "uploads"}} | on("node3"))
    for stored in swarm.engine.managed().services.values():
        stored["Spec"]["Labels"].pop("meshwork.swarm.disposable", None)
    assert swarm.deploy(RESTART) == "silent"
    assert "each node has its own files" in swarm.deploy(UPLOADS)


@pytest.mark.parametrize("numbers", [(1,), (0,), (2, 1)])
@pytest.mark.parametrize(
    "entry",
    [FOLDER, UPLOADS | on("node2"), FREE_DB, WEB | mount("files", "/uploads", driver="disks")],
    ids=["spread", "one node", "database", "plugin"],
)
def test_scale_returns_to_an_earlier_number(swarm, entry, numbers):
    swarm.create(entry | {"replicas": 3})
    for replicas in numbers:
        scale_with_cli(swarm, replicas)
    assert scale(swarm, 3) == "silent"


def test_scale_returns_to_the_replicas_that_ran_under_a_pin(swarm):
    swarm.create(UPLOADS)
    scale_with_cli(swarm, 3)
    assert (scale(swarm, 1), scale(swarm, 3), pin(swarm)) == ("silent", "silent", "node2")


def test_scale_returns_to_one_replica_and_leaves_the_choice_of_the_copy_to_a_deploy(swarm):
    swarm.create(FOLDER | {"replicas": 3})
    scale_with_cli(swarm, 1)
    assert scale(swarm, 3) == "silent"
    outcome = scale(swarm, 1)
    assert outcome.startswith("warned") and KEEP in outcome, outcome
    assert_refused(swarm.deploy(FOLDER | NEW_ENV), KEEP)


def test_scale_starts_no_second_server_on_a_database_again(swarm):
    swarm.create(DB)
    scale_with_cli(swarm, 3)
    assert scale(swarm, 1) == "silent"
    assert_refused(scale(swarm, 3), "3 database servers would write")


def test_the_number_before_a_new_mount_is_no_earlier_number(swarm):
    assert swarm.deploy(WEB | on("node2") | {"replicas": 3}) == swarm.deploy(UPLOADS | on("node2") | {"replicas": 1}) == "silent"
    assert_refused(scale(swarm, 3), "several of its 3 tasks could write")


@pytest.mark.parametrize(("change", "is_refused"), [({"force": True}, False), ({"replicas": 4}, False), ({"replicas": 6}, True)])
def test_tasks_that_already_lack_a_node_stop_only_more_replicas(swarm, change, is_refused):
    swarm.create(WEB | {"placement": {"replicas_max_per_node": 1}})
    scale_with_cli(swarm, 5)
    # the fake also starts the tasks for which Docker has no node
    tasks = swarm.engine.managed().tasks
    tasks[:] = {task["NodeID"]: task for task in tasks}.values()
    assert swarm.deploy({"name": "db"} | change, wait=False).startswith("refused") == is_refused
