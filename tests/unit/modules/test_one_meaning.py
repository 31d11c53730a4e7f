# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry means the same in a task and in the inventory, also if a module has returned it."""

import json
from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.extra_variables import Extra, find_mistyped
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.ignored_limits import Scope
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.module_options import long_forms
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks import module_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.command_line import describe_command
from fakes.engine import FakeEngine
from fakes.site import run_of

WEB = {
    "name": "web",
    "image": "web:1",
    "args": ["--db", "postgres://shop:tide@db/shop"],
    "env": {"MESSAGE": "tide", "OF_IMAGE": None},
    "publish": ["8090:8080"],
    "logging": {"driver": "splunk", "options": {"splunk-token": "tide"}},
    "mounts": [{"source": "data", "target": "/d", "volume_options": {"driver": "local", "driver_opts": {"o": "password=tide"}}}],
}
ENTRIES = {
    "services": WEB,
    "containers": {**WEB, "env": {"MESSAGE": "tide"}},
    "networks": {"name": "web", "driver_opts": {"key": "tide"}},
    "volumes": {"name": "web", "driver_opts": {"type": "cifs", "device": "//nas/a", "o": "password=tide"}},
    "secrets": {"name": "web", "content": "tide"},
    "configs": {"name": "web", "content": "tide"},
    "nodes": {"name": "node1", "labels": ["ssd"]},
}


@pytest.fixture
def engine(run_module):
    found = FakeEngine()
    run_module("cluster", found, {})
    return found


@pytest.fixture
def task(run_module, engine):
    return lambda module, *entries: run_module(module, engine, long_forms(module, {module: list(entries)}))


def in_inventory(options, module="services"):
    return parse_variable(f"swarm_{module}", [{"name": "web", **options}], lambda value: value)


@pytest.mark.parametrize("module", ["services", "containers"])
@pytest.mark.parametrize(
    ("option", "short", "long"),
    [
        ("command", "/serve 8080", ["/serve", "8080"]),
        ("command", "sh -c 'echo a,b'", ["sh", "-c", "echo a,b"]),
        ("command", "sh,-c,echo a", ["sh", "-c", "echo a"]),
        ("command", r"C:\serve.exe", [r"C:\serve.exe"]),
        ("args", "a,b", ["a", "b"]),
        ("args", "--peers a,b --fast", ["--peers", "a,b", "--fast"]),
        ("healthcheck", {"test": "sleep 1"}, {"test": ["CMD-SHELL", "sleep 1"]}),
        ("healthcheck", {}, {}),
        ("limits", {}, {}),
        ("env", {}, {}),
    ],
)
def test_a_short_form_has_one_meaning(module, option, short, long):
    (entry,) = long_forms(module, {module: [{"name": "web", option: short}]})[module]
    parsed = in_inventory({option: short}, module)
    assert entry[option] == parsed.value[0][option] == long
    assert parsed.problems == ()


@pytest.mark.parametrize(
    ("driver", "option", "is_refused"), [("overlay", "encrypt", True), ("overlay", "dsr", False), ("weave", "secure", False)]
)
def test_a_driver_option_that_only_resembles_encrypted_is_refused(driver, option, is_refused):
    options = {"driver": driver, "driver_opts": {option: "true"}}
    assert ("write `encrypted: true`" in str(in_inventory(options, "networks").problems)) is is_refused
    with pytest.raises(SwarmError, match="write `encrypted: true`") if is_refused else nullcontext():
        long_forms("networks", {"networks": [{"name": "web", **options}]})


@pytest.mark.parametrize("module", ["ingress_network", "gwbridge"])
def test_a_single_network_takes_its_subnet(module):
    assert long_forms(module, {"subnet": "10.1.0.0/24"}) == {"subnets": [{"subnet": "10.1.0.0/24"}]}


@pytest.mark.parametrize(
    "options",
    [
        *({"command": [True]}, {"command": True}, {"user": False}, {"user": {"a": 1}}, {"env": [{"A": "b=c"}]}),
        *({"args": "--title=two words"}, {"args": "echo a; sleep 1"}, {"networks": [{"name": "a", "aliases": [["a", "b"]]}]}),
        *({"mounts": ["/etc:/cfg:readonly"]}, {"mounts": ["/etc:/cfg:ro,rw"]}),
    ],
)
def test_a_wrong_type_is_refused(options):
    assert in_inventory(options).problems
    with pytest.raises(SwarmError, match=r"^services\[0\]\."):
        long_forms("services", {"services": [{"name": "web", **options}]})


@pytest.mark.parametrize("module", ENTRIES)
def test_a_returned_entry_changes_nothing(task, run_module, engine, module):
    created = task(module, ENTRIES[module])
    assert not created["failed"], created["msg"]
    returned = created[module]
    if module not in ("containers", "volumes"):
        returned += [entry for entry in run_module("cluster_info", engine, {"gather": [module]})[module] if not entry.get("ingress")]
    assert "tide" not in json.dumps(returned)
    for entry in returned:
        result = task(module, entry)
        assert (result.get("msg"), result.get("steps")) == (None, [])
        assert module == "nodes" or in_inventory(entry, module).problems == ()


@pytest.mark.parametrize("exact", [False, True])
def test_a_placeholder_keeps_its_value_beside_a_change(task, engine, exact):
    (web,) = task("services", WEB)["services"]
    assert task("services", {**web, "env": {**web["env"], "DEBUG": "1"}, "exact": exact})["changed"]
    container = engine.get("/services")[0]["Spec"]["TaskTemplate"]["ContainerSpec"]
    assert (container["Env"], container["Args"]) == (["DEBUG=1", "MESSAGE=tide", "OF_IMAGE"], WEB["args"])


@pytest.mark.parametrize("change", [{"name": "copy"}, {"env": {"OTHER": "(hidden)"}}, {"args": ["--db", "postgres://***@other/shop"]}])
def test_a_placeholder_without_a_value_is_refused(task, change):
    (web,) = task("services", WEB)["services"]
    result = task("services", {**web, **change})
    assert "there is no such value" in result["msg"]
    assert not result["changed"]


def test_a_service_with_a_changed_secret_can_be_given_back(task, run_module, engine):
    task("secrets", {"name": "key", "content": "tide-1"})
    task("services", {**WEB, "secrets": ["key"]})
    assert task("secrets", {"name": "key", "content": "tide-2"})["secrets"][0]["object"] == "key-2"
    result = task("services", *run_module("cluster_info", engine, {"gather": ["services"]})["services"])
    assert (result.get("msg"), result["steps"]) == (None, [])


def join(run_module, engine, number, hostname):
    worker = FakeEngine(f"10.0.0.{number}", hostname, hosts=engine.hosts)
    token = engine.get("/swarm")["JoinTokens"]["Worker"]
    run_module("membership", worker, {"role": "worker", "remote_addrs": ["10.0.0.11:2377"], "join_token": token})
    return worker.node_id


def test_null_removes_one_label(task):
    task("nodes", {"name": "node1", "labels": {"zone": "a", "disk": "ssd"}})
    removal = {"name": "node1", "labels": {"zone": None}}
    assert task("nodes", removal)["nodes"][0]["labels"] == {"disk": "ssd"}
    assert not task("nodes", removal)["changed"]


@pytest.mark.parametrize("option", ["id", "name"])
def test_only_a_unique_hostname_selects_a_node(task, run_module, engine, option):
    first, second = join(run_module, engine, 12, "twin"), join(run_module, engine, 13, "twin")
    removal = {"state": "absent", "force": True}
    refused = task("nodes", {option: "twin", **removal})
    assert first in refused["msg"] and second in refused["msg"]
    del engine.swarm.nodes[first]
    assert not task("nodes", {"id": first, "name": "twin", **removal})["changed"]
    planned = run_module("nodes", engine, {"nodes": [{option: "twin", **removal}]}, check=True)
    assert planned["steps"][-1]["call"] == f"DELETE /nodes/{second}"


def test_the_stacks_have_the_names_of_their_objects(task, run_module, engine):
    labels = {"com.docker.stack.namespace": "shop"}
    task("services", {"name": "shop_web", "image": "web:1", "labels": labels}, {"name": "alone", "image": "web:1"})
    task("secrets", {"name": "shop_key", "content": "tide", "labels": labels})
    info = run_module("cluster_info", engine, {"gather": ["stacks", "configs"]})
    assert info["stacks"] == [{"name": "shop", "services": ["shop_web"], "networks": [], "secrets": ["shop_key"], "configs": []}]
    assert info["configs"] == []


@pytest.mark.parametrize("job", ["awx_job_id", "tower_job_id"])
@pytest.mark.parametrize(
    ("playbook", "name", "value"), [("site", "mode", "check"), ("reboot", "target", "workers"), ("site", "dry_run", True)]
)
def test_the_variables_of_an_awx_job_count_as_the_command_line(job, playbook, name, value):
    extras = [Extra(job, 7, "env/extravars"), Extra(name, value, "env/extravars")]
    scope = Scope(["m1", "w1"], {"all": ["m1", "w1"], "workers": ["w1"]}, False, "")
    (found,) = find_mistyped(describe_command(playbook, extras, scope))
    assert found.certain and found.widens_run


@pytest.mark.parametrize("option", ["id", "name"])
def test_a_removal_by_the_name_in_the_inventory_is_not_silent(run_module, engine, monkeypatch, option):
    join(run_module, engine, 12, "vm-7")
    removal = {"nodes": [{option: "w1", "state": "absent", "force": True}]}
    monkeypatch.setattr(module_nodes, "current_run", lambda *_task: run_of({"m1": {}, "w1": {"ansible_host": "10.0.0.12"}}))
    hosts = module_nodes.inventory_option(SimpleNamespace(_task=SimpleNamespace(args=removal)), {"groups": {"all": ["m1", "w1"]}})
    refused = run_module("nodes", engine, {**removal, **hosts})
    assert "w1 is a name in the inventory. Set `name` to its hostname vm-7" in refused["msg"]
    run_module("nodes", engine, {**removal, "_inventory": {"w1": ["", "", "192.0.2.1"]}})
    assert "removes nothing. The hostnames are node1, vm-7." in str(run_module.warnings)
    assert len(engine.swarm.nodes) == 2


@pytest.mark.parametrize("module", ["services", "containers"])
def test_a_port_that_yaml_has_read_as_a_number_needs_quotes(module):
    advice = "YAML reads 8410:53 as this number, so put it in quotes"
    assert advice in in_inventory({"publish": [504653]}, module).problems[0]
    with pytest.raises(SwarmError, match=advice):
        long_forms(module, {module: [{"name": "web", "publish": [504653]}]})


@pytest.mark.parametrize("module", sorted(set(ENTRIES) - {"nodes"}))
def test_the_result_has_the_order_of_the_entries(task, module):
    entry = {name: value for name, value in ENTRIES[module].items() if name != "publish"}
    for names in (["bb"], ["cc", "aa", "bb"], ["aa", "cc", "bb"]):
        result = task(module, *({**entry, "name": name} for name in names))
        assert [returned["name"] for returned in result[module]] == names


@pytest.mark.parametrize("module", ENTRIES)
def test_a_label_from_the_vault_is_hidden_and_can_be_given_back(task, run_module, engine, module):
    token = "Zx9-planted-77"
    options = long_forms(module, {module: [{**ENTRIES[module], "labels": {"token": token, "zone": "a"}}]})
    created = run_module(module, engine, {**options, "_sensitive": [token]})
    assert token not in json.dumps(created)
    assert created[module][0]["labels"] == {"token": "(hidden)", "zone": "a"}
    again = task(module, *created[module])
    assert (again.get("msg"), again.get("steps")) == (None, [])
