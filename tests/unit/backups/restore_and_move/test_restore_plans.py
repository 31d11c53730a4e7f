# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a snapshot is restored for each kind of service, and what its temporary task can reach."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.job import Job, Part, Prepared
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.mounts import Mount, Replacement
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.snapshots import Snapshot
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.first_start import due_backups, release_step
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import (
    DataNode,
    Location,
    RestoreRequest,
    Use,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.plan_restore import Target, plan_restore
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.temporary import loading_spec, volumes_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import AWAITS_LABEL

ONE, TWO = DataNode("n1", "node1", True), DataNode("n2", "node2", True)
MOUNTS = (Mount("db", "/data", has_options=True),)
IN_PLACE = Location("db", ONE, ONE, exists=True, is_movable=True, mounts=MOUNTS, local=("db",))
ELSEWHERE = replace(IN_PLACE, target=TWO, moves=True)
SPREAD = replace(IN_PLACE, is_movable=False, source=DataNode())
RUNNING = Target(has_task=True, is_healthy=True, sizes={"db": 5})
ON_A_SHARE = replace(RUNNING, shared=frozenset({"db"}))
COMMAND = Job("db", "restore", "empty", Snapshot("a" * 64, 0, "", "node1", (), {}), (Part("db"),), MOUNTS)
DATABASE = replace(COMMAND, snapshot=replace(COMMAND.snapshot, tags={"database": "postgres"}))
FILES = replace(COMMAND, method="files")
NFS = {"DriverConfig": {"Options": {"type": "nfs", "device": ":/db"}}}
SPEC = {
    "Name": "shop_db",
    "Labels": {"traefik.enable": "true"},
    "EndpointSpec": {"Ports": [{"PublishedPort": 5432}]},
    "TaskTemplate": {
        "Networks": [{"Target": "back", "Aliases": ["db"]}, {"Target": "of-host"}],
        "ContainerSpec": {
            "Image": "postgres:17",
            "Secrets": [{"SecretName": "password"}],
            "Mounts": [
                {"Type": "volume", "Source": "db", "Target": "/data", "VolumeOptions": NFS},
                {"Type": "bind", "Source": "/srv/sockets", "Target": "/run/postgresql"},
                {"Type": "bind", "Source": "/srv/db.conf", "Target": "/db.conf"},
            ],
        },
    },
}


def planned(job, location=IN_PLACE, target=RUNNING, **request):
    return plan_restore(RestoreRequest("db", job.purpose, "latest", **request), location, job, target)


@pytest.mark.parametrize(
    ("job", "location", "target", "method"),
    [
        (DATABASE, IN_PLACE, RUNNING, "empty"),
        (DATABASE, replace(SPREAD, is_global=True), RUNNING, "empty"),
        (COMMAND, IN_PLACE, RUNNING, "copy"),
        (COMMAND, replace(IN_PLACE, is_stopped=True), Target(sizes={"db": 5}), "copy"),
        (COMMAND, IN_PLACE, Target(sizes={"db": 5}), "empty"),
        (COMMAND, ELSEWHERE, Target(sizes={"db": 5}), "empty"),
        (replace(COMMAND, parts=()), IN_PLACE, RUNNING, "service"),
        (COMMAND, SPREAD, RUNNING, "service"),
        (COMMAND, IN_PLACE, replace(RUNNING, other_user="service web uses db"), "service"),
    ],
    ids=["database", "global", "command", "interrupted", "crashed", "old copy", "no volume", "several nodes", "volume in use"],
)
def test_where_a_dump_is_loaded(job, location, target, method):
    plan = planned(job, location, target)
    assert plan.job.method == method
    assert any("while clients can reach it" in line for line in plan.lines) == (method == "service")


def test_a_failed_load_names_the_node_with_the_data_and_the_other_way():
    assert "with its data on node1" in planned(COMMAND, ELSEWHERE, Target()).after_failure
    assert "restore_volume_empty=true" in planned(COMMAND).after_failure
    assert planned(COMMAND, empty=True).job.method == "empty"


@pytest.mark.parametrize("location", [SPREAD, IN_PLACE])
def test_a_service_on_a_share_stops_and_is_not_pinned(location):
    switch = planned(FILES, location, ON_A_SHARE).switch
    assert (switch.stops, switch.pins) == (True, False)


@pytest.mark.parametrize(
    ("job", "location", "target", "message"),
    [
        (FILES, SPREAD, RUNNING, "Drain node1 first"),
        (FILES, replace(SPREAD, other_uses=(Use("db", "cron", "node2"),)), ON_A_SHARE, "service cron uses the shared db on node2"),
        (FILES, replace(ELSEWHERE, local=("db", "logs")), Target(), "without the files of logs. Run move_volume first"),
        (FILES, replace(SPREAD, awaits_restore=True), Target(), "Set `pinned: true`"),
        (DATABASE, Location("db", ONE), Target(), "the swarm has no service db"),
        (replace(DATABASE, parts=()), IN_PLACE, RUNNING, "has no volume or folder"),
    ],
)
def test_a_restore_that_would_do_harm_is_refused(job, location, target, message):
    with pytest.raises(Failed, match=message):
        planned(job, location, target)


def test_data_stays_behind_with_consent_or_on_a_lost_node():
    location = replace(ELSEWHERE, local=("db", "logs"))
    lost = replace(location, source=replace(ONE, is_ready=False))
    for plan in (planned(FILES, location, Target(), leave_data=True), planned(FILES, lost, Target())):
        assert "without the files of logs" in plan.lines[-1]


def test_a_missing_volume_is_created_with_the_options_of_its_mount():
    plan = planned(FILES, ELSEWHERE, Target(missing_volumes=frozenset({"db"})))
    (mount,) = volumes_spec(SPEC, plan)["TaskTemplate"]["ContainerSpec"]["Mounts"]
    assert plan.creates_volumes and mount["VolumeOptions"] == NFS | {"NoCopy": True}


@pytest.mark.parametrize(("job", "has_networks"), [(COMMAND, True), (DATABASE, False), (replace(COMMAND, purpose="drill"), False)])
def test_no_client_reaches_the_temporary_task_and_it_cannot_write_to_the_service(job, has_networks):
    prepared = Prepared(replacements=(Replacement("/data", "/new"), Replacement("/run/postgresql")))
    spec = loading_spec(SPEC, planned(job), prepared, ["of-host"])
    container = spec["TaskTemplate"]["ContainerSpec"]
    assert spec["TaskTemplate"]["Networks"] == [{"Target": "back" if has_networks else job.temporary_name}]
    assert "5432" not in str(spec) and "traefik" not in str(spec)
    assert {"127.0.0.1 db", "127.0.0.1 shop_db"} < set(container["Hosts"]) and container["Secrets"]
    assert [(mount.get("Source"), mount.get("ReadOnly")) for mount in container["Mounts"]] == [(None, None), ("/srv/db.conf", True)]


def test_a_restore_is_due_until_the_service_has_started():
    spec = {"Name": "db", "Labels": {AWAITS_LABEL: '{"replicas": 2}'}, "Mode": {"Replicated": {"Replicas": 0}}}
    awaiting = {"ID": "s1", "Version": {"Index": 1}, "Spec": spec}
    started = release_step(awaiting).call.body
    assert started == {"Name": "db", "Labels": {}, "Mode": {"Replicated": {"Replicas": 2}}}
    assert [due_backups({"dump": "db"}, services) for services in ([], [awaiting], [{"Spec": started}])] == [["dump"], ["dump"], []]


def test_the_plan_warns_if_the_settings_of_postgresql_do_not_follow():
    assert planned(DATABASE).carries_settings and "pg_hba.conf" not in " ".join(planned(DATABASE).lines)
    assert "pg_hba.conf" in planned(DATABASE, ELSEWHERE, Target()).lines[-1]


def test_only_a_share_is_restored_through_any_node():
    location = replace(SPREAD, is_any_node=True)
    assert planned(FILES, location, ON_A_SHARE).switch.stops
    with pytest.raises(Failed, match="restore_volume_node: no single running node"):
        planned(FILES, location, Target())
