# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module _maintenance_host on a simulated Engine: what a host stores, and what it brings back."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import read_saved_availability
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_host
from fakes import containers
from fakes.engine import FakeEngine
from fakes.module import Runner


@pytest.fixture
def engine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeEngine:
    monkeypatch.setattr(apply_host, "BASELINE_FILE", str(tmp_path / "running"))
    for module in (apply_host, read_saved_availability):
        monkeypatch.setattr(module, "FILE", str(tmp_path / "availability"))
    found = FakeEngine()
    containers.add(found, "member", restart="always")
    containers.add(found, "job")
    return found


def step(run_module: Runner, engine: FakeEngine, name: str, **options: Any) -> dict[str, Any]:
    result = run_module("_maintenance_host", engine, {"step": name, "node_id": "n1", "availability": "pause", **options})
    assert not result["failed"], result["msg"]
    return result


def stop_all(engine: FakeEngine) -> None:
    for container in engine.containers.values():
        container["State"].update(Status="exited", Running=False)


def test_a_container_that_docker_has_given_up_starts_again_but_no_job(run_module: Runner, engine: FakeEngine, tmp_path: Path) -> None:
    assert step(run_module, engine, "save")["acted"]
    assert (tmp_path / "availability").read_text() == "pause n1 format_version=1\n", "as earlier releases read it"
    stop_all(engine)
    assert step(run_module, engine, "back")["problems"] == []
    assert {each["Name"]: each["State"]["Status"] for each in engine.containers.values()} == {"/member": "running", "/job": "exited"}
    assert step(run_module, engine, "forget")["acted"] and not [*tmp_path.iterdir()]


def test_the_note_of_an_interrupted_run_stays_and_belongs_to_its_node(run_module: Runner, engine: FakeEngine) -> None:
    step(run_module, engine, "save", services={"db": {"tasks": 1, "held": 1, "waiting": {"n1": 1}, "data": {}}})
    step(run_module, engine, "save", services={})
    assert step(run_module, engine, "mesh")["waits"]
    step(run_module, engine, "forget", keep_note=True)
    found = step(run_module, engine, "read")
    assert (found["noted"], found["saved_availability"]) == (True, "")
    assert not step(run_module, engine, "read", node_id="n2")["noted"]


def test_a_node_is_not_back_without_the_gossip_that_it_had(run_module: Runner, engine: FakeEngine) -> None:
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    step(run_module, engine, "save")
    assert step(run_module, engine, "back", seconds=0)["problems"] == [], "a swarm of one node"
    step(run_module, engine, "forget")
    nodes = engine.managed().nodes
    nodes["n2"] = {**engine.node, "ID": "n2", "Status": {"Addr": "192.0.2.99"}}
    step(run_module, engine, "save")
    assert step(run_module, engine, "back", seconds=0)["problems"] == []
    del nodes["n2"]
    assert step(run_module, engine, "back", seconds=0)["problems"] == ["it has no gossip with any other node"]


def test_the_password_of_a_volume_stays_on_its_host(run_module: Runner, engine: FakeEngine) -> None:
    options = {"type": "cifs", "device": "//nas/share", "o": "addr=nas,username=app,password=hunter2"}
    engine.volumes["share"] = {"Name": "share", "Driver": "local", "Options": options}
    volumes = step(run_module, engine, "read")["storage"]["volumes"]
    assert volumes == {"share": {"Driver": "local", "Options": {"type": "cifs", "o": "addr=", "device": ""}}}


def test_only_a_network_that_has_become_silent_is_a_problem(
    run_module: Runner, engine: FakeEngine, monkeypatch: pytest.MonkeyPatch
) -> None:
    silent = ["old"]
    monkeypatch.setattr(apply_host, "_silent", lambda *_, **_options: list(silent))
    before = step(run_module, engine, "save")["silent"]
    assert step(run_module, engine, "overlays", silent=before, seconds=0)["problems"] == []
    silent.append("back")
    assert step(run_module, engine, "overlays", silent=before, seconds=0)["problems"] == ["no other node answers on the network back"]
