# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new name gives a volume no second writer. A database starts neither empty nor in an older major version."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.homes import UNREAD

from .test_auto_pins import pin
from .test_data_defaults import UPLOADS, WEB, assert_refused
from .test_data_rule import ABANDON, CONCURRENT, DB, FREE_DB, NFS, mount, on
from .test_shared_volumes import Stacks

DOCS = UPLOADS | {"name": "docs"}


@pytest.fixture
def swarm(run_module, tmp_path):
    made = Stacks(run_module, tmp_path)
    made.engine.spreads = True
    return made


def test_a_copy_of_a_service_does_not_write_to_its_volume(swarm):
    swarm.create(UPLOADS)
    outcome = swarm.deploy(DOCS | {"image": "web:2"})
    assert_refused(outcome, "service docs: it is a copy of service db")
    assert "volume uploads" in outcome and "`state: absent`" in outcome
    assert (swarm.deploy({"name": "db", "state": "absent"}, DOCS), swarm.homes()) == ("silent", {"docs": "node2"})


@pytest.mark.parametrize(
    "change", [{"command": ["worker"]}, {"env": {"ROLE": "worker"}}, {"image": "backup:1"}, {"labels": {CONCURRENT: "uploads"}}]
)
def test_another_program_can_share_a_volume(swarm, change):
    swarm.create(UPLOADS)
    assert swarm.deploy(DOCS | change) == "silent"


def test_a_new_name_starts_only_after_the_old_task_has_stopped(swarm, monkeypatch):
    swarm.create(UPLOADS)
    stopping = [task | {"DesiredState": "remove"} for task in swarm.engine.get("/tasks")]
    get = swarm.engine.get
    monkeypatch.setattr(swarm.engine, "get", lambda path, query=None: stopping if (path, query) == ("/tasks", None) else get(path, query))
    outcome = swarm.deploy({"name": "db", "state": "absent"}, DOCS, wait_timeout=5)
    assert "the tasks of the removed service db" in outcome and not swarm.engine.starts, outcome


@pytest.mark.parametrize("entry", [FREE_DB, FREE_DB | {"pinned": True}, WEB | mount("/srv/wiki", "/data")])
def test_no_node_is_chosen_for_a_first_start_while_one_is_unread(swarm, entry):
    unread = {"_volume_nodes": {UNREAD: [swarm.node("node3")]}}
    outcome = swarm.deploy(entry, **unread)
    assert_refused(outcome, "node3 did not answer")
    assert "node.hostname ==" in outcome
    assert swarm.deploy(entry | on("node2"), **unread) == "silent"


@pytest.mark.parametrize("entry", [FREE_DB | mount("db", **NFS), FREE_DB | {"placement": {"constraints": ["node.hostname != node3"]}}])
def test_an_unread_node_that_cannot_have_the_data_stops_nothing(swarm, entry):
    assert swarm.deploy(entry, _volume_nodes={UNREAD: [swarm.node("node3")]}) == "silent"


def test_a_first_start_goes_to_its_volume_while_another_node_is_unread(swarm):
    found = {UNREAD: [swarm.node("node3")], "db": [swarm.node("node1")]}
    assert (swarm.deploy(FREE_DB, _volume_nodes=found), pin(swarm)) == ("silent", "node1")


@pytest.mark.parametrize(
    ("name", "target", "old", "new", "is_refused"),
    [
        ("mariadb", "/var/lib/mysql", "11.8", "10.11", True),
        ("mariadb", "/var/lib/mysql", "10.11.9-jammy", "10.6", True),
        ("mariadb", "/var/lib/mysql", "10.11", "11.8", False),
        ("mariadb", "/var/lib/mysql", "11.8.3", "11.8.2", False),
        ("mariadb", "/var/lib/mysql", "11.8", "11", False),
        ("mariadb", "/var/lib/mysql", "11.8", "3f2a1bc", False),
        ("mysql", "/var/lib/mysql", "8.4", "8.0", True),
        ("mongo", "/data/db", "8", "7", True),
        ("elasticsearch", "/usr/share/elasticsearch/data", "9.0.1", "8.18.0", True),
        ("wiki", "/data", "2.0", "1.0", False),
    ],
)
def test_a_database_keeps_its_newer_major_version(swarm, name, target, old, new, is_refused):
    entry = DB | mount("db", target)
    swarm.create(entry | {"image": f"{name}:{old}"})
    outcome = swarm.deploy(entry | {"image": f"{name}:{new}"})
    assert f"Keep {name}:{old}" in outcome if is_refused else outcome == "silent", outcome


def test_an_older_major_version_needs_a_new_volume(swarm):
    swarm.create(DB | mount("db", "/var/lib/mysql") | {"image": "mariadb:11.8"})
    older = DB | {"image": "mariadb:10.11", "labels": {ABANDON: "db"}}
    assert_refused(swarm.deploy(older | mount("db", "/var/lib/mysql")), "older major version")
    assert swarm.deploy(older | mount("new", "/var/lib/mysql")) == "silent"
