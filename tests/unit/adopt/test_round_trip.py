# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory of a recorded swarm plans nothing, and after one change by hand exactly that one."""

import base64
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import MissingLibrary, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import nested
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.plain import reading_engine
from fakes.recorded_swarm import RecordedEngine, served

from .round_trip import RoundTrip

CONTAINER = "TaskTemplate/ContainerSpec/"
SHOP = "group_vars/swarm/stacks.d/shop.yml"
TEXTS = [
    *("{{ lookup('pipe', 'id') }}", "{{.Node.Hostname}}", "{% if %}", "{# a", "#jinja2: a", "{{ a }}\n{{ b }}\n", "$a ${b} $$ $"),
    *("1.10", "no", "y", "On", "~", "null", "22:22", "0755", "0o7", "1e3", "1_0", "0x1F", ".inf", "2026-01-31", "true", "True", "=", "-"),
    *(" a", "a ", "a\n", "\n", "a\n\n", " a\n  b", "a \nb", "a\r\nb", "a\tb", "a\x85b", "a\u2028b", "\ufeff", "\x1b[0m", "grüße 🐳"),
    *("a: b", "a #b", "'", '"', "\\", "[a]", "{a}", "*a", "&a", "!a", "a,b", "a=b", "---", "https://user:s3cret@example.org/", "a" * 200),
]


@pytest.fixture(scope="module")
def trip(tmp_path_factory: pytest.TempPathFactory) -> RoundTrip:
    return RoundTrip(RecordedEngine(), tmp_path_factory.mktemp("adopted"))


def changed(service: str, path: str, value: Any, engine: RecordedEngine | None = None) -> RecordedEngine:
    engine = engine or RecordedEngine()
    *parents, name = path.split("/")
    nested(engine.named("/services", service), parents)[name] = value
    return engine


def test_the_plan_is_empty(trip: RoundTrip) -> None:
    assert trip.plan(RecordedEngine()) == []
    assert [note.partition(":")[0] for note in trip.adopted.notes] == [
        "node2, node3",
        "The contents of the secrets db_password, shop_key",
        "node1",
    ]
    assert ["exact" in each for each in trip.variables["swarm_services"]] == [False] * 10
    assert [each["name"] for each in trip.variables["swarm_stacks"]] == ["monitor", "shop", "tools"]


@pytest.mark.parametrize(
    ("service", "path", "value", "step"),
    [
        ("plain", CONTAINER + "Env", ["A=1"], "env (A removed) / replaces 1 task"),
        ("plain", CONTAINER + "Init", True, "init from true to unset / replaces 1 task"),
        ("web", "UpdateConfig/Parallelism", 1, "update_config.parallelism from 1 to 2"),
        ("shop_web", "Mode/Replicated/Replicas", 1, "replicas from 1 to 2"),
    ],
)
def test_a_change_by_hand_is_the_only_step(trip: RoundTrip, service: str, path: str, value: Any, step: str) -> None:
    assert trip.plan(changed(service, path, value)) == [f"update service {service}: {step}"]


def test_a_setting_by_hand_stops_the_takeover_of_a_stack(trip: RoundTrip) -> None:
    (problem,) = trip.plan(changed("tools_shell", CONTAINER + "User", "1"))
    assert "tools_shell: the stack in the inventory would remove settings" in problem and "user from '1' to " in problem
    assert "has no owner yet" in problem and "`prune_settings: true`" in problem


def test_a_new_label_of_a_node_is_the_only_step(trip: RoundTrip) -> None:
    engine = RecordedEngine()
    next(each for each in engine.answers["/nodes"] if each["Description"]["Hostname"] == "node1")["Spec"]["Labels"]["new"] = "1"
    (step,) = trip.plan(engine)
    assert step.startswith("update node node1: labels")


def test_entries_have_short_forms_and_no_defaults(trip: RoundTrip) -> None:
    assert trip.entry("swarm_services", "plain") == {"name": "plain", "image": "meshwork-lab:1"}
    assert trip.entry("swarm_services", "web")["publish"] == ["5353:53/udp", "7000:7000", "7001:7001", "8080:8080", "8081"]
    files = trip.entry("swarm_services", "files")
    assert files["secrets"] == ["db_password", {"source": "db_password", "target": "other", "uid": "10", "gid": "20", "mode": "0400"}]
    assert files["mounts"][:2] == ["data:/data", "/etc/hostname:/host:ro"]
    assert trip.entry("swarm_networks", "small") == {"name": "small", "internal": True, "mtu": 1350}
    assert trip.entry("swarm_networks", "back")["subnet"] == "10.20.2.0/24"
    shop = trip.written(SHOP)
    assert shop["networks"]["default"] is None
    assert shop["secrets"] == {"db_password": {"external": True}, "key": {"external": True, "name": "shop_key"}}
    assert shop["services"]["db"]["volumes"] == ["data:/data", "archive:/archive:ro", "/etc/hostname:/host:ro"]


def test_no_file_has_an_id_and_only_one_has_values_of_env(trip: RoundTrip) -> None:
    answers, files = RecordedEngine().answers, trip.adopted.files
    ids = [each.get("ID") or each["Id"] for path in ("/nodes", "/services", "/networks", "/configs", "/secrets") for each in answers[path]]
    assert not [each for each in ids for content in files.values() if each[:12].encode() in content]
    assert [name for name, content in files.items() if b"s3cret" in content] == ["group_vars/swarm/vault.yml"]


def test_text_stays_text(tmp_path: Path) -> None:
    engine = RecordedEngine()
    labels = {**{f"t{n}": text for n, text in enumerate(TEXTS)}, **dict.fromkeys(TEXTS, "key")}
    for service in ("plain", "shop_web"):
        engine.named("/services", service)["Labels"].update(labels)
        changed(service, CONTAINER + "Args", TEXTS, engine)
        changed(service, CONTAINER + "Env", [f"a{'-_'[n % 2]}{n // 2}={text}" for n, text in enumerate(TEXTS)], engine)
    for node in engine.answers["/nodes"]:
        node["Spec"]["Labels"] = labels
    for n, text in enumerate(TEXTS):
        spec = {"Name": f"text{n}", "Data": base64.b64encode(text.encode()).decode()}
        engine.answers["/configs"].append({"ID": f"text{n}", "Spec": spec})
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert trip.variables["swarm_labels"] == labels
    assert "exact" not in trip.entry("swarm_services", "plain")
    assert "web" in trip.written(SHOP)["services"]


def test_the_digest_of_a_tag_is_left_out(tmp_path: Path) -> None:
    engine, digest = RecordedEngine(), "@sha256:" + "a" * 64
    for service, image in (("plain", "nginx:1.27"), ("shop_web", "shop:2"), ("web", "localhost:5000/web")):
        changed(service, CONTAINER + "Image", image + digest, engine)
        changed(service, "TaskTemplate/Placement/Platforms", [{"OS": "linux", "Architecture": "amd64"}, {"OS": "unknown"}], engine)
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert trip.entry("swarm_services", "plain") == {"name": "plain", "image": "nginx:1.27"}
    assert trip.entry("swarm_services", "web")["image"] == "localhost:5000/web" + digest
    assert trip.written(SHOP)["services"]["web"]["image"] == "shop:2"


@pytest.mark.parametrize(
    ("service", "path", "value", "note"),
    [
        ("plain", CONTAINER + "Env", ["A=s3cret", "A=2"], "service plain.env: the inventory has no form for this value."),
        ("plain", "TaskTemplate/Placement/Constraints", ["node.zone==a"], "The entry has no `placement`"),
        ("agent", "UpdateConfig", {"Parallelism": 1, "Order": "start-first"}, "The entry has no `update_config`"),
        ("plain", CONTAINER + "Future", {"Option": 1}, "no option for TaskTemplate.ContainerSpec.Future.Option"),
        ("plain", "TaskTemplate", {"Runtime": "plugin", "PluginSpec": {}}, "no form for the runtime plugin"),
        ("shop_web", "TaskTemplate/Networks", [], "stack shop cannot define its networks"),
        ("shop_web", CONTAINER + "Privileges/SELinuxContext", {"User": "u"}, "stack shop cannot define its selinux.user"),
        ("plain", "Labels", {"com.docker.stack.namespace": "../a"}, "stack ../a cannot define its name"),
    ],
)
def test_what_has_no_form_is_listed_and_stays(service: str, path: str, value: Any, note: str, tmp_path: Path) -> None:
    engine = changed(service, path, value)
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    listed = (tmp_path / "NOT-ADOPTED.md").read_text()
    assert note in listed and "s3cret" not in listed


def test_a_stack_does_not_define_what_other_services_need(tmp_path: Path) -> None:
    engine = RecordedEngine()
    changed("plain", "TaskTemplate/Networks", [{"Target": engine.named("/networks", "metrics")["Id"]}], engine)
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert trip.entry("swarm_networks", "metrics")["labels"] == {"com.docker.stack.namespace": "monitor"}
    assert trip.written("group_vars/swarm/stacks.d/monitor.yml")["networks"] == {"metrics": {"external": True}}


def test_the_team_of_the_services_is_that_of_their_stack(tmp_path: Path) -> None:
    engine = RecordedEngine()
    for service in ("shop_db", "shop_web", "tools_shell"):
        engine.named("/services", service)["Labels"]["io.meshwork.swarm.team"] = "sales"
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert trip.entry("swarm_stacks", "shop")["team"] == trip.entry("swarm_services", "tools_shell")["team"] == "sales"


def test_an_interrupted_replacement_of_a_network_is_refused(tmp_path: Path) -> None:
    engine = RecordedEngine()
    engine.named("/networks", "small")["Labels"] = {"io.meshwork.swarm.journal.parallel-to": "back"}
    with pytest.raises(SwarmError, match="network small: the replacement of a network is not complete"):
        RoundTrip(engine, tmp_path)


def test_a_host_without_the_docker_sdk_is_read_and_not_changed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "docker", None)
    params = {"docker_host": f"unix://{tmp_path}/s", "timeout": 5}
    with pytest.raises(MissingLibrary):
        reading_engine(params)
    with served(RecordedEngine(), tmp_path / "s"):
        engine = reading_engine(params)
        assert [each["Name"] for each in engine.get("/networks", {"filters": {"driver": ["host"]}})] == ["host"]
        with pytest.raises(MissingLibrary):
            engine.do(Call("DELETE", "/services/web"))


def test_a_local_socket_is_read_in_parallel_and_without_the_sdk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client.Engine", None)
    recorded, paths = RecordedEngine(), ["/networks", "/services", "/nodes"] * 8
    with served(recorded, tmp_path / "s"), ThreadPoolExecutor(4) as pool:
        engine = reading_engine({"docker_host": f"unix://{tmp_path}/s", "timeout": 30})
        assert list(pool.map(engine.get, paths)) == list(map(recorded.get, paths))
        assert json.loads(engine.raw(Call("GET", "/nodes"), 30)) == engine.get("/nodes")
        engine.close()


def test_a_compose_file_has_all_that_its_stack_can_have(tmp_path: Path) -> None:
    engine = RecordedEngine()
    stack = {"com.docker.stack.namespace": "tools"}
    default = engine.named("/networks", "tools_default")
    default["Options"]["com.docker.network.driver.mtu"] = "1400"
    for name in ("files", "process", "healthy", "windows", "sweep", "web", "agent", "texts"):
        spec = engine.named("/services", name)
        spec.update(Name=f"tools_{name}", Labels={**spec["Labels"], **stack})
        task, container = spec["TaskTemplate"], spec["TaskTemplate"]["ContainerSpec"]
        task["Networks"] = [{"Target": default["Id"], "Aliases": [name], "DriverOpts": {"a": "s3cret"}}]
        container["Labels"] = {**container.get("Labels", {}), **stack}
        for mount in container.get("Mounts", ()):
            mount.get("VolumeOptions", {}).get("Labels", {}).update(stack)
            mount.get("TmpfsOptions", {}).update(Options=[["exec"]])
    changed("tools_process", CONTAINER + "Privileges", {"NoNewPrivileges": True, "Seccomp": {"Mode": "unconfined"}}, engine)
    engine.api = engine.services_api = (1, 46)
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert [each["name"] for each in trip.variables["swarm_services"]] == ["batch", "plain"]
    assert trip.written("group_vars/swarm/stacks.d/tools.yml")["networks"]["default"] == {
        "driver_opts": {"com.docker.network.driver.mtu": "1400"}
    }


def test_networks_of_other_drivers(tmp_path: Path) -> None:
    engine = RecordedEngine()
    pools = [{"Subnet": "192.0.2.0/24", "IPRange": "192.0.2.64/27", "AuxiliaryAddresses": {"a": "192.0.2.65"}}, {"Subnet": "fd00::/64"}]
    engine.answers["/networks"] += [
        {"Id": "a", "Name": "lan", "Scope": "swarm", "Driver": "macvlan", "ConfigFrom": {"Network": "lan-config"}},
        {
            "Id": "b",
            "Name": "lan-config",
            "Scope": "local",
            "Driver": "null",
            "ConfigOnly": True,
            "EnableIPv6": True,
            "IPAM": {"Config": pools},
        },
    ]
    engine.named("/networks", "docker_gwbridge")["Options"]["com.docker.network.driver.mtu"] = "1400"
    trip = RoundTrip(engine, tmp_path)
    assert trip.plan(engine) == []
    assert trip.entry("swarm_networks", "lan") == {"name": "lan", "driver": "macvlan", "config_from": "lan-config"}
    assert set(trip.entry("swarm_host_local_networks", "lan-config")) == {"name", "config_only", "subnets", "enable_ipv6"}
    assert trip.variables["swarm_gwbridge"] == {"mtu": 1400}
