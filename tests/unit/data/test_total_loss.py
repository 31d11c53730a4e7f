# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service starts only with all its data: after the loss of all nodes, and after the restore of its swarm."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data import AWAITS_LABEL
from fakes.data_swarm import DataSwarm


@pytest.fixture
def new(tmp_path, monkeypatch):
    return DataSwarm(tmp_path, monkeypatch, replicas=0, labels={AWAITS_LABEL: '{"replicas": 1}'})


def test_each_dump_is_loaded_or_the_service_stays_stopped(new):
    new.add_backup("sales", "orders", dumps="sales")
    good = new.add_backup("crm", "customers", dumps="crm")
    new.add_backup("crm", "refused", 2000, dumps="crm")
    for _run in range(2):
        assert not new.first_start("sales", "crm") and not new.opened
    assert new.play("restore_volume", restore_volume_backup="crm", restore_volume_snapshot=good)
    assert new.first_start("sales", "crm") and new.opened == ["customers orders"]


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
    assert new.first_start("first", "second") and new.opened == [served], new.output


def test_no_dump_is_loaded_into_data_that_the_node_had(new):
    new.write(rows="own")
    new.add_backup("sales", "orders", dumps="sales")
    assert new.first_start("sales") and new.opened == ["own"]


@pytest.fixture
def restored(tmp_path, monkeypatch):
    """The service is on the manager, which has none of its data."""
    return DataSwarm(tmp_path, monkeypatch, placement={"constraints": ["node.role == manager"]})


def hold(swarm, **options):
    result = swarm.call("_missing_data", {"step": "hold", "is_new": True, **options}, "node1")
    assert not result["failed"], result["msg"]
    return result["held"]


def test_a_service_without_its_data_is_held_until_all_its_backups_are_restored(restored):
    restored.add_backup("sales", "orders", dumps="sales")
    restored.add_backup("crm", "customers", dumps="crm")
    assert hold(restored) == hold(restored, is_new=False) == {"db": 1}
    assert restored.play("restore_volume", restore_volume_backup="sales") and not restored.served().answers
    assert restored.play("restore_volume", restore_volume_backup="crm") and restored.served().data == "customers orders"


def test_what_an_early_task_has_written_does_not_count_as_the_data(restored):
    restored.add_backup("db", "saved")
    restored.write("node1", rows="initialized")
    restored.engine.volumes["db"] = {"Name": "db", "Driver": "local", "Mountpoint": str(restored.volume("node1"))}
    hold(restored)
    assert restored.first_start("db") and restored.served().data == "saved" and "initialized" in restored.read().copies


@pytest.mark.parametrize("options", [{"volumes": {"db": True}}, {"is_new": False}], ids=["has data", "started since"])
def test_a_service_is_not_held(restored, options):
    assert hold(restored, **options) == {} and restored.served().answers


def test_a_database_of_another_lost_manager_is_pinned_there(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch, pinned=False, placement={"constraints": ["node.role == worker"]})
    assert hold(swarm, nodes=[{"id": swarm.ids["node2"], "role": "manager"}]) == {}
    assert "node.hostname == node2" in swarm.engine.get("/services")[0]["Spec"]["TaskTemplate"]["Placement"]["Constraints"]
