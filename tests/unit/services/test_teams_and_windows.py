# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The team of a service, and services on encrypted networks in a swarm with a Windows node."""

import copy
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.site import run_of

WEB = {"name": "web", "image": "nginx:1.27"}
ON_BACK = {**WEB, "networks": [{"name": "back"}]}
PROBLEM = "services[0] (web): Docker can run its tasks on Windows (win1), which cannot use the encrypted network back. "
LINUX = "Add the constraint `node.platform.os == linux`."


@pytest.fixture
def engine() -> FakeEngine:
    found = FakeEngine()
    found.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    for name, options in (("back", {"encrypted": ""}), ("front", {})):
        found.do(Call("POST", "/networks/create", body={"Name": name, "Driver": "overlay", "Options": options}))
    return found


def join_windows(engine: FakeEngine, availability: str = "active") -> None:
    node = copy.deepcopy(next(iter(engine.managed().nodes.values())))
    del node["ManagerStatus"]
    node["Description"].update(Hostname="win1", Platform={"Architecture": "x86_64", "OS": "windows"})
    engine.managed().nodes["win1"] = {**node, "ID": "win1", "Spec": {"Labels": {}, "Role": "worker", "Availability": availability}}


@pytest.mark.parametrize("availability", ["active", "drain"])
@pytest.mark.parametrize(
    ("entry", "fix"),
    [
        ({}, LINUX),
        ({"mode": "global"}, LINUX),
        ({"placement": {"constraints": ["node.role == worker"]}}, "Use a network without `encrypted`, or a" + LINUX[1:]),
        ({"placement": {"constraints": ["node.platform.os == linux"]}}, ""),
        ({"placement": {"constraints": ["node.role == manager"]}}, ""),
        ({"placement": {"platforms": [{"os": "linux", "architecture": "amd64"}]}}, ""),
        ({"networks": [{"name": "front"}]}, ""),
    ],
)
def test_encrypted_network_and_windows(run_module: Runner, engine: FakeEngine, availability: str, entry: dict[str, Any], fix: str) -> None:
    join_windows(engine, availability)
    result = run_module("services", engine, {"services": [{**ON_BACK, **entry}], "wait": False})
    assert (result["msg"] if result["failed"] else "") == (PROBLEM + fix if fix else "")


def test_a_windows_node_that_joins_later_stops_the_plan_but_not_scaling(run_module: Runner, engine: FakeEngine, monkeypatch) -> None:
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, warning: warnings.append(warning))
    assert not run_module("services", engine, {"services": [ON_BACK]})["failed"]
    join_windows(engine)
    assert run_module("services", engine, {"services": [ON_BACK]})["msg"] == PROBLEM + LINUX
    scaled = run_module("services", engine, {"services": [{"name": "web", "replicas": 2}], "wait": False})
    assert not scaled["failed"] and PROBLEM + LINUX in warnings


@pytest.mark.parametrize(("name", "encrypted"), [("new", True), ("front", True), ("back", False)])
def test_the_plan_knows_the_encryption_after_the_run(run_module: Runner, engine: FakeEngine, name: str, encrypted: bool) -> None:
    join_windows(engine)
    inventory = {"swarm_networks": [{"name": name, "encrypted": encrypted}], "swarm_services": [{**WEB, "networks": [name]}]}
    result = run_module("services", engine, services_options(run_of({"m1": inventory}, planning=True)), check=True)
    assert ("on Windows" in result.get("msg", "")) is encrypted


def test_a_stack_passes_its_team_and_its_encrypted_networks(tmp_path) -> None:
    compose = 'services: {web: {image: "web:1", networks: [n]}}\nnetworks: {n: {driver_opts: {encrypted: ""}}}'
    (tmp_path / "compose.yml").write_text(compose)
    options = load_stacks({"stacks": [{"name": "shop", "team": "bank", "files": [str(tmp_path / "compose.yml")]}]}).entries[-1]["options"]
    assert (options["services"][0]["team"], options["planned"]["_encrypted"]) == ("bank", {"shop_n": True})


@pytest.mark.parametrize("exact", [False, True])
@pytest.mark.parametrize("image", ["nginx:1.27", "nginx:1.28"])
@pytest.mark.parametrize("team", ["audit", ""])
def test_the_team_is_a_label_that_can_change(run_module: Runner, engine: FakeEngine, exact: bool, image: str, team: str) -> None:
    run_module("services", engine, {"services": [{**WEB, "team": "bank", "exact": exact}]})
    changed = {"services": [{**WEB, "image": image, "team": team, "labels": {"a": "b"}, "exact": exact}]}
    (step,) = run_module("services", engine, changed)["steps"]
    assert bool(step["impact"]) is (image != WEB["image"])
    (service,) = engine.managed().services.values()
    assert service["Spec"]["Labels"].get("io.meshwork.swarm.team") == (team or None)
    assert not run_module("services", engine, changed)["changed"]
