# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service starts only with all its data: after the loss of all nodes, and after the restore of its swarm."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives import apply_isolation
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import StateFolder
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import Restored
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import AWAITS_LABEL
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_role.tasks import (
    choose_restored_limits,
    find_moved_data,
    list_steps_after_restore,
)
from fakes.data_swarm import DataSwarm
from fakes.site import run_of


@pytest.fixture
def new(tmp_path, monkeypatch):
    return DataSwarm(tmp_path, monkeypatch, replicas=0, labels={AWAITS_LABEL: '{"replicas": 1}'})


def test_each_dump_is_loaded_or_the_service_stays_stopped(new):
    new.add_backup("sales", "orders", dumps="sales")
    good = new.add_backup("crm", "customers", dumps="crm")
    new.add_backup("crm", "refused", 2000, dumps="crm")
    for _run in range(2):
        assert not new.first_start("sales", "crm"), new.output
        assert not new.opened
    new.succeeds("restore_volume", restore_volume_backup="crm", restore_volume_snapshot=good)
    assert new.first_start("sales", "crm"), new.output
    assert new.opened == ["customers orders"]


@pytest.mark.parametrize(
    ("first", "second", "served"),
    [
        ({"time": 2000, "pause": True}, {"dumps": "rows"}, "first"),
        ({"pause": True}, {"time": 2000, "dumps": "rows"}, "second"),
        ({"pause": True}, {"time": 2000, "dumps": "sales"}, "first second"),
        ({"time": 2000}, {"dumps": "sales"}, "second"),
        ({"pause": True}, {"time": 2000, "pause": True}, "second"),
        ({"time": 2000, "dumps": "rows"}, {"dumps": "rows"}, "first"),
        ({"dumps": "crm"}, {"dumps": "sales"}, "first second"),
    ],
    ids=["newer files", "newer dump", "newer part", "unpaused files", "two copies", "same command", "two parts"],
)
def test_the_newest_consistent_copy_counts(new, first, second, served):
    new.add_backup("first", "first", **first)
    new.add_backup("second", "second", **second)
    assert new.first_start("first", "second"), new.output
    assert new.opened == [served]


def test_no_dump_is_loaded_into_data_that_the_node_had(new):
    new.write(rows="own")
    new.add_backup("sales", "orders", dumps="sales")
    assert new.first_start("sales"), new.output
    assert new.opened == ["own"]


@pytest.fixture
def restored(tmp_path, monkeypatch):
    """The service is on the manager, which has none of its data."""
    return DataSwarm(tmp_path, monkeypatch, placement={"constraints": ["node.role == manager"]})


@pytest.fixture(autouse=True)
def rules(tmp_path, monkeypatch):
    """The rules in the table raw."""
    found = []

    def iptables(program, command, *words):
        line = f"-A {' '.join(words)}"
        if command == "--insert":
            found.append((program, line))
        elif command == "--delete":
            found.remove((program, line))
        return "\n".join(rule for owner, rule in found if owner == program)

    monkeypatch.setattr(apply_isolation, "_raw_table", iptables)
    monkeypatch.setattr(apply_isolation, "RESTORE_NOTE", str(tmp_path / "note"))
    return found


def hold(swarm, is_new=True, volumes=None, **options):
    """Run the steps of the role restore. Only with `is_new` does this run start the Engine."""
    if is_new:
        apply_isolation.isolate(4789, {"volumes": volumes or {}, "time": 0})
    note = swarm.call("_data_manager", {"step": "note"}, "node1")["note"]
    result = swarm.call("_data_manager", {"step": "hold", "note": note, **options}, "node1")
    assert not result["failed"], result["msg"]
    swarm.call("_data_manager", {"step": "admit"}, "node1")
    return result["held"]


def test_clients_stay_away_until_the_services_are_held(restored, rules):
    rules.append(("iptables", "-A PREROUTING -j NOTRACK"))
    apply_isolation.isolate(4789, {"volumes": {}, "time": 0})
    assert {program for program, rule in rules if "docker_gwbridge" in rule and "DROP" in rule} == {"iptables", "ip6tables"}
    assert hold(restored, is_new=False) == {"db": 1}
    assert rules == [("iptables", "-A PREROUTING -j NOTRACK")] and not apply_isolation.is_isolated()


def test_a_service_without_its_data_is_held_until_all_its_backups_are_restored(restored):
    restored.add_backup("sales", "orders", dumps="sales")
    restored.add_backup("crm", "customers", dumps="crm")
    assert hold(restored) == hold(restored, is_new=False) == {"db": 1}
    restored.succeeds("restore_volume", restore_volume_backup="sales")
    assert not restored.served().answers
    restored.succeeds("restore_volume", restore_volume_backup="crm")
    assert restored.served().data == "customers orders"


def test_a_held_service_must_pass_its_checks_after_its_start(restored):
    restored.add_backup("db", "wrong")
    hold(restored)
    restored.fails("restore_volume", "is restored on node1")
    assert restored.served().data == "wrong"


@pytest.mark.parametrize("interrupted", ["never", "before the stop", "after the stop"])
def test_what_an_early_task_has_written_does_not_count_as_the_data(restored, tmp_path, interrupted):
    restored.add_backup("db", "saved")
    if interrupted == "after the stop":
        hold(restored)
    if interrupted != "never":
        # as 1.5.0 stores it
        (tmp_path / "note").write_text('{"format_version": 1, "time": 1798590000.5, "volumes": {"other": true}}')
    restored.write("node1", rows="initialized")
    restored.engine.volumes["db"] = {"Name": "db", "Driver": "local", "Mountpoint": str(restored.volume("node1"))}
    hold(restored, is_new=interrupted == "never")
    assert restored.first_start("db"), restored.output
    assert restored.served().data == "saved"
    assert "initialized" in restored.read().copies


@pytest.mark.parametrize("options", [{"volumes": {"db": True}}, {"is_new": False}], ids=["has data", "started since"])
def test_a_service_is_not_held(restored, options):
    assert hold(restored, **options) == {} and restored.served().answers


@pytest.mark.parametrize(
    ("target", "year", "hostname", "held"),
    [
        ("/uploads", 2025, "node1", {}),
        ("/uploads", 2027, "node1", {"db": 1}),
        ("/uploads", 2025, "node2", {"db": 1}),
        ("/var/lib/mysql", 2025, "node1", {"db": 1}),
    ],
    ids=["original", "newer than the archive", "other machine", "database"],
)
def test_only_the_original_volume_can_be_empty(tmp_path, monkeypatch, target, year, hostname, held):
    mounts = [{"type": "volume", "source": "db", "target": target}]
    swarm = DataSwarm(tmp_path, monkeypatch, mounts=mounts, image="app:1", placement={"constraints": ["node.role == manager"]})
    swarm.engine.data_root = str(tmp_path)
    (tmp_path / "swarm").mkdir()
    StateFolder(str(tmp_path / "swarm")).record(Restored("0", "2026-01-01T00:00:00Z", hostname))
    volume = {"Name": "db", "Driver": "local", "Mountpoint": str(swarm.volume("node1")), "CreatedAt": f"{year}-01-01T00:00:00Z"}
    swarm.engine.volumes["db"] = volume
    assert hold(swarm, volumes={"db": False}) == held


def test_a_database_of_another_lost_manager_is_pinned_there(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch, pinned=False, placement={"constraints": ["node.role == worker"]})
    assert hold(swarm, nodes=[{"id": swarm.ids["node2"], "role": "manager"}]) == {}
    assert "node.hostname == node2" in swarm.engine.get("/services")[0]["Spec"]["TaskTemplate"]["Placement"]["Constraints"]


def test_a_service_returns_to_the_node_that_got_its_data_after_the_backup(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch)
    assert hold(swarm, moved={"db": swarm.ids["node3"]}) == {}
    assert swarm.engine.get("/services")[0]["Spec"]["TaskTemplate"]["Placement"]["Constraints"] == ["node.hostname == node3"]


def test_a_service_whose_data_is_on_a_newer_node_is_held(tmp_path, monkeypatch):
    assert hold(DataSwarm(tmp_path, monkeypatch), moved={"db": "joined-later"}) == {"db": 1}


@pytest.mark.parametrize(("created", "moved"), [("2026-01-01T00:00:00Z", True), ("2126-01-01T00:00:00Z", False)])
def test_the_hosts_remember_a_move_after_the_backup(tmp_path, monkeypatch, created, moved):
    swarm = DataSwarm(tmp_path, monkeypatch)
    swarm.succeeds("move_volume", move_volume_service="db", move_volume_node="node3")
    hosts = {host: {"__restore_stored": swarm.call("_data_node", {"step": "read"}, host)} for host in swarm.ids}
    run = run_of(hosts, common={"restore_result": {"manifest": {"created": created}}})
    assert find_moved_data(run)["moved"] == ({"db": swarm.ids["node3"]} if moved else {})


ARCHIVED = {"_service_ports": {"admin": [{"port": 8081, "protocol": "tcp", "target": 80}]}, "_published": {"8081/tcp": "ingress"}}
CLOSED = {"port": "8081", "protocol": "tcp", "sources": []}
OFFICE = {**CLOSED, "sources": ["192.0.2.0/24"]}


@pytest.mark.parametrize(
    ("entry", "listed", "expected"),
    [
        ({"image": "admin:1"}, [], [CLOSED]),
        ({"state": "absent"}, [], [CLOSED]),
        ({"image": "admin:1", "publish": ["8082:80"]}, [{**OFFICE, "port": 8082}], [CLOSED]),
        ({"image": "admin:1"}, [OFFICE], [OFFICE]),
        ({"image": "admin:1", "publish": ["8081:80"]}, [OFFICE], [OFFICE]),
        ({"image": "admin:1", "publish": ["8081:80"]}, [], []),
        ({"image": "admin:1", "publish": ["8082:80"]}, [], []),
        ({"image": "admin:1", "publish": [{"target_port": 80}]}, [], []),
        ({"replicas": 2}, [], []),
        ({"name": "other", "image": "admin:1"}, [], []),
    ],
)
def test_a_restore_limits_the_ports_of_the_archive_and_closes_the_retired_ones(entry, listed, expected):
    variables = {"restore_info": ARCHIVED, "swarm_published": listed, "swarm_services": [{"name": "admin", **entry}]}
    hosts = {"m1": {}, "w1": {}, "w2": {"live_manager_info": {"_lost": True}}}
    limits = {request["host"]: request["limits"] for request in choose_restored_limits(run_of(hosts, common=variables))["requests"]}
    assert limits == ({"m1": expected, "w1": expected} if expected else {})


@pytest.mark.parametrize(("answer", "faults"), [({"_error": "no ipset"}, 1), ({"unreachable": True}, 1), ({"changed": True}, 0)])
def test_a_restore_fails_for_a_host_without_its_limits(answer, faults):
    results = [{**answer, "firewall_request": {"host": "w1", "limits": [CLOSED]}}]
    assert len(list_steps_after_restore(run_of({"m1": {"__restore_limits": {"results": results}}}))["faults"]) == faults


@pytest.mark.parametrize(
    ("owner", "variables", "fault"),
    [
        ({}, {}, "any client can reach 8081/tcp"),
        ({"team": "shop"}, {}, ""),
        ({"is_ours": False}, {}, ""),
        ({}, {"swarm_published": [OFFICE]}, ""),
        ({}, {"swarm_services": [{"name": "admin", "image": "admin:1", "publish": ["8081:80"]}]}, ""),
        ({}, {"swarm_services": [{"name": "admin", "state": "absent"}]}, "8081/tcp, which the run could not close on w1"),
    ],
)
def test_a_restore_fails_for_a_port_that_it_leaves_open(owner, variables, fault):
    owners = [{"kind": "service", "name": "admin", "is_ours": True, "team": "", **owner}]
    common = {"restore_info": {**ARCHIVED, "_owners": owners}, "swarm_published": [], **variables}
    faults = list_steps_after_restore(run_of({"m1": {}, "w1": {"live_manager_info": {"_lost": True}}}, common=common))["faults"]
    assert [fault in text for text in faults] == [True] * bool(fault)
