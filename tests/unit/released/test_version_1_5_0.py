# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Today's code completes what an interrupted run of 1.5.0 has left. firewall/test_earlier_releases.py updates its guard."""

import base64
import json
import time
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives import apply_isolation
from fakes.data_swarm import DataSwarm
from fakes.releases import CheckedStack, http_server
from fakes.sweep import Served

STORED = yaml.safe_load(Path(__file__).with_name("version_1_5_0.yml").read_text())


def cancel_release(shop, port, tag):
    """Leave the swarm as 1.5.0 does if it is canceled after its update from the tag 1 to this one."""
    shop.deploy("1")
    web = shop.document()
    (network,) = web["Spec"]["TaskTemplate"]["Networks"]
    record = STORED["release"]["Data"].replace("8080", str(port))
    record = record.replace("SERVICE_ID", web["ID"]).replace("NETWORK_ID", network["Target"])
    shop.update_by_hand(**json.loads(record)["previous"])
    shop.update_container_by_hand(Image=f"web:{tag}")
    config = {**STORED["release"], "Data": base64.b64encode(record.encode()).decode()}
    shop.engine.do(Call("POST", "/configs/create", body=config))


@pytest.mark.parametrize(("tag", "served"), [("2", "2"), ("bad", "1")])
def test_a_canceled_release_is_kept_or_rolled_back(run_module, tmp_path, tag, served):
    with http_server() as server:
        shop = CheckedStack(run_module, server, tmp_path)
        cancel_release(shop, server.server_port, tag)
        result = shop.deploy(tag)
    assert result["failed"] == (served != tag), result
    assert shop.running() == {"web": served}
    assert [name for name in shop.configs() if "takeover" not in name] == []


def test_the_note_of_an_interrupted_restore_of_a_manager_opens_whole(tmp_path, monkeypatch):
    note = tmp_path / "note"
    note.write_text(STORED["restore"])
    monkeypatch.setattr(apply_isolation, "RESTORE_NOTE", str(note))
    assert apply_isolation.is_isolated()
    assert apply_isolation.interrupted_note() == {"time": 1798590000.5, "volumes": {"other": True}}


@pytest.fixture
def interrupted(tmp_path, monkeypatch):
    """1.5.0 has stopped the service and replaced its data, and was killed before the start."""
    stored = STORED["interrupted_restore"]
    journal = json.loads(stored["journals"]["db.switch.json"])
    monkeypatch.setattr(time, "time", lambda: journal["time"] + 60)
    swarm = DataSwarm(tmp_path, monkeypatch)
    swarm.add_backup("db", "saved")
    (service,) = swarm.engine.get("/services")
    spec = service["Spec"]
    spec["Labels"].update(stored["labels"])
    spec["Mode"]["Replicated"]["Replicas"] = 0
    swarm.engine.do(Call("POST", f"/services/{service['ID']}/update", {"version": service["Version"]["Index"]}, spec))
    swarm.volume().rename(f"{swarm.volume()}.replaced-{journal['stamp']}")
    swarm.volume().mkdir()
    swarm.write(rows="saved")
    for name, text in stored["journals"].items():
        (tmp_path / "node2/state" / name).write_text(text.replace("NODE_ID", swarm.ids["node2"]))
    return swarm


def test_an_interrupted_restore_of_a_volume_is_undone(interrupted):
    interrupted.succeeds("undo_restore")
    assert interrupted.served() == Served("node2", "live log")
    assert interrupted.read().leftovers == ()


def test_an_interrupted_restore_of_a_volume_is_repeated_and_then_undone(interrupted):
    interrupted.succeeds("restore_volume")
    assert interrupted.served() == Served("node2", "saved")
    interrupted.succeeds("undo_restore")
    assert interrupted.served() == Served("node2", "live log")
    assert interrupted.read().leftovers == ()
