# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ingress network is replaced while services publish ports, on a simulated Engine: with interruptions, failures and other clients."""

import copy
import json
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.read import read_ingress, read_ingress_users
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.suspended_ports import (
    SUSPENDED_PORTS_LABEL,
    restore_ports,
    saved_endpoint,
    suspend_ports,
)
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.published import HOST, REQUESTED, TCP, UDP, is_interrupted, on_mesh, published, specs, subnets


def test_services_have_their_old_settings_after_the_replacement(run_module: Runner) -> None:
    engine = published()
    before = specs(engine)
    twin = copy.deepcopy(engine)
    dry = run_module("ingress_network", twin, REQUESTED, check=True)
    result = run_module("ingress_network", engine, REQUESTED)
    assert not result["failed"], result["msg"]
    assert result.pop("downtime_seconds") >= 0
    assert (result, twin.done) == (dry, [])
    actions = ["unpublish", "unpublish", "wait", "remove", "create", "update", "publish", "publish"]
    assert [step["action"] for step in result["steps"]] == actions
    assert specs(engine) == before
    assert subnets(engine) == ["10.44.0.0/24"]
    assert on_mesh(engine) == ["dns", "web", "web"]
    again = run_module("ingress_network", engine, REQUESTED)
    assert (again["failed"], again["changed"], "downtime_seconds" in again) == (False, False, False)


@pytest.mark.parametrize("calls", range(6))
@pytest.mark.parametrize(
    ("next_options", "subnet"),
    [
        (REQUESTED, "10.44.0.0/24"),
        ({**REQUESTED, "replace": "in_use", "subnets": [{"subnet": "10.55.0.0/24"}]}, "10.55.0.0/24"),
        ({"replace": "in_use", "wait_timeout": 30}, ""),
        ({"resume_only": True, "wait_timeout": 30}, ""),
    ],
)
def test_the_next_run_completes_an_interrupted_replacement(
    calls: int, next_options: dict[str, Any], subnet: str, run_module: Runner
) -> None:
    engine = published()
    before = specs(engine)
    assert is_interrupted(run_module, engine, REQUESTED, calls)
    assert is_interrupted(run_module, engine, next_options, 1) or specs(engine) == before, "the second run is interrupted, too"
    result = run_module("ingress_network", engine, next_options)
    assert not result["failed"], result["msg"]
    assert specs(engine) == before
    assert not subnet or subnets(engine) == [subnet]
    assert on_mesh(engine) == ["dns", "web", "web"]
    again = run_module("ingress_network", engine, next_options)
    assert (again["failed"], again["changed"]) == (False, False)


def test_a_paused_update_stops_the_run_with_the_error_of_the_task(run_module: Runner) -> None:
    engine = published()

    def pause_update(call: Call) -> None:
        if len(engine.done) == 2:
            web = next(each for each in engine.managed().services.values() if each["Spec"]["Name"] == "dns")
            web["UpdateStatus"] = {"State": "paused"}
            engine.delays.task_stop = 10**6
            status = {"State": "failed", "Err": "task: non-zero exit (1)", "Timestamp": "2026-11-21", "ContainerStatus": {"ExitCode": 1}}
            engine.managed().tasks[-1]["Status"].update(status)

    engine.interfere = pause_update
    result = run_module("ingress_network", engine, REQUESTED)
    assert result["failed"]
    assert result["msg"] == "The update failed: service dns: 0 of 1 tasks running, update paused (node1: task: non-zero exit (1))."
    assert not any(call.method == "DELETE" for call in engine.done)
    engine.interfere = None
    engine.delays.task_stop = 0
    engine.done.clear()
    planned = run_module("ingress_network", engine, REQUESTED, check=True)
    assert planned["steps"][0]["description"] == "update service dns: retry the paused update", "the old task would use the network forever"
    before = specs(engine)["dns"]
    run_module("ingress_network", engine, {**REQUESTED, "wait_timeout": 5})
    assert engine.done[0].body == before


def test_the_network_is_not_removed_while_tasks_use_it(run_module: Runner) -> None:
    engine = published()
    engine.delays.task_stop = 10**6
    result = run_module("ingress_network", engine, {**REQUESTED, "wait_timeout": 5})
    assert result["msg"] == (
        "Timed out after 10 s: these tasks still use the ingress network: "
        "dns on node1 (running), web on node1 (running), web on node1 (running)"
    )
    assert not any(call.method == "DELETE" for call in engine.done)


def test_a_service_is_read_again_if_another_client_changes_it(run_module: Runner) -> None:
    engine = published()

    def change_services(call: Call) -> None:
        if len(engine.done) == 2:
            for service in engine.managed().services.values():
                service["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] = ["A=2"]
                engine.managed().bump(service)

    engine.interfere = change_services
    result = run_module("ingress_network", engine, REQUESTED)
    assert not result["failed"], result["msg"]
    assert all(spec["TaskTemplate"]["ContainerSpec"]["Env"] == ["A=2"] for spec in specs(engine).values())
    assert [spec["EndpointSpec"].get("Ports") for spec in specs(engine).values()] == [[HOST, TCP], [UDP], None]


def test_the_module_services_does_not_change_suspended_ports(run_module: Runner) -> None:
    engine = published()
    assert is_interrupted(run_module, engine, REQUESTED, 3)
    before = specs(engine)
    requested = {
        "name": "web",
        "publish": [{"target_port": 80, "published_port": 8080}, {"target_port": 9100, "mode": "host"}],
    }
    same = run_module("services", engine, {"services": [{**requested, "labels": {"com.docker.stack.namespace": "shop"}}]})
    assert (same["failed"], same["changed"]) == (False, False), same
    other = run_module("services", engine, {"services": [{"name": "web", "publish": [], "stack": "shop"}]})
    assert other["failed"] and other["msg"].startswith("services[0] (web): ") and "published ports are off" in other["msg"]
    assert specs(engine) == before
    # a service that fails can stop the change of the ingress network
    repaired = run_module("services", engine, {"services": [{"name": "dns", "env": {"A": "2"}, "stack": "shop"}]})
    assert repaired["changed"], repaired
    before["dns"]["TaskTemplate"]["ContainerSpec"]["Env"] = ["A=2"]
    assert specs(engine) == before
    engine.done.clear()
    assert not run_module("ingress_network", engine, REQUESTED)["failed"]
    assert not run_module("services", engine, {"services": [requested]})["changed"]


@pytest.mark.parametrize(
    ("error", "fix"),
    [
        ("subnet sandbox join failed: error creating vxlan interface: file exists", "remove it with `ip link delete vx-...`"),
        ("No such image: nginx:1.27", "Fix these services first."),
    ],
)
def test_no_port_is_suspended_while_a_node_rejects_tasks(run_module: Runner, error: str, fix: str) -> None:
    engine = published()
    (dns,) = [each["ID"] for each in engine.managed().services.values() if each["Spec"]["Name"] == "dns"]
    for task in engine.managed().tasks:
        if task["ServiceID"] == dns:
            task["Status"].update(State="rejected", Err=error, Timestamp="2026-12-17")
    result = run_module("ingress_network", engine, REQUESTED)
    assert (result["failed"], engine.done) == (True, [])
    assert "service dns: 0 of 1 tasks running" in result["msg"] and f"(node1: {error})" in result["msg"] and fix in result["msg"]


def test_every_node_is_refreshed_after_the_creation_of_the_network(run_module: Runner) -> None:
    """A node can fail to set up a new ingress network: "failed to find a load balancer IP" (Engine 26.1)."""
    engine = published()
    engine.node["Spec"]["Labels"] = {"zone": "a"}
    refused = iter([True, False, False, False])

    def allocate(call: Call) -> None:
        if call.path.startswith("/nodes/") and next(refused):
            engine.managed().bump(engine.node)

    engine.interfere = allocate
    assert not run_module("ingress_network", engine, REQUESTED)["failed"]
    paths = [call.path.split("/")[1] for call in engine.done]
    assert paths.index("nodes") > next(at for at, call in enumerate(engine.done) if call.path == "/networks/create")
    labels = [call.body["Labels"] for call in engine.done if call.path.startswith("/nodes/")]
    added = {"zone": "a", "io.meshwork.swarm.set-up": "true"}
    assert labels == [added, added, {"zone": "a"}], "the first update collided with another one"


def test_repair_nodes_only_refreshes_these_nodes(run_module: Runner) -> None:
    engine = published()
    options = {"resume_only": True, "repair_nodes": [engine.node_id]}
    dry = run_module("ingress_network", engine, options, check=True)
    assert [step["description"] for step in dry["steps"]] == [
        "update node node1: add and remove a label, so that Docker sets up the ingress network there"
    ]
    result = run_module("ingress_network", engine, options)
    assert (result["failed"], result["changed"], {call.path.split("/")[1] for call in engine.done}) == (False, True, {"nodes"})
    assert engine.node["Spec"]["Labels"] == {}


def test_an_unchanged_network_needs_three_calls(run_module: Runner) -> None:
    engine = published()
    run_module("ingress_network", engine, REQUESTED)
    engine.calls = 0
    run_module("ingress_network", engine, REQUESTED)
    assert engine.calls == 3


def test_resume_only_changes_nothing_without_an_interruption(run_module: Runner) -> None:
    engine = published()
    engine.calls = 0
    assert not run_module("ingress_network", engine, {"resume_only": True})["changed"]
    assert engine.calls == 3
    (mesh,) = [each for each in engine.managed().networks.values() if each["Ingress"]]
    for service in list(engine.managed().services.values()):
        engine.do(Call("DELETE", f"/services/{service['ID']}"))
    for _read in range(10):
        engine.get("/tasks")
    engine.do(Call("DELETE", f"/networks/{mesh['Id']}"))
    for _read in range(10):
        engine.get("/networks")
    engine.done.clear()
    result = run_module("ingress_network", engine, {"resume_only": True, "wait_timeout": 5})
    assert (result["failed"], result["changed"], engine.done) == (False, False, []), "a missing network is not created"


def test_the_progress_of_jobs_is_not_read() -> None:
    engine = published()
    template = {"ContainerSpec": {"Image": "busybox"}}
    endpoint = {"Mode": "vip", "Ports": [{**TCP, "PublishedPort": 8090}]}
    spec = {"Name": "once", "Mode": {"ReplicatedJob": {}}, "TaskTemplate": template, "EndpointSpec": endpoint}
    engine.do(Call("POST", "/services/create", body=spec))
    found = read_ingress_users(engine, read_ingress(engine))
    assert [each.name for each in found.services] == ["dns", "once", "web"]
    assert [each.name for each in found.progress] == ["dns", "web"]


def test_a_label_with_other_contents_is_ignored() -> None:
    for text in ("", "x", "[]", '{"Ports": []}', '{"Ports": [{"PublishMode": "host"}]}'):
        assert saved_endpoint({"Labels": {SUSPENDED_PORTS_LABEL: text}}) is None


def test_ports_that_were_published_in_the_meantime_stay() -> None:
    spec = {"Name": "web", "Labels": {"a": "b"}, "EndpointSpec": {"Mode": "vip", "Ports": [HOST, TCP]}}
    suspended = suspend_ports(spec)
    assert suspended["EndpointSpec"] == {"Mode": "vip", "Ports": [HOST]}
    assert restore_ports(suspended) == spec
    published_again = {**suspended, "EndpointSpec": {"Mode": "vip", "Ports": [UDP]}}
    assert restore_ports(published_again) == {**spec, "EndpointSpec": {"Mode": "vip", "Ports": [UDP]}}
    other = {**HOST, "PublishedPort": 9200}
    changed = {**suspended, "EndpointSpec": {"Mode": "vip", "Ports": [other]}}
    assert restore_ports(changed) == {**spec, "EndpointSpec": {"Mode": "vip", "Ports": [other, TCP]}}


@pytest.mark.parametrize(("reads", "grace"), [(60, 0), (300, 60)])
def test_the_wait_for_old_tasks_is_as_long_as_their_updates(reads: int, grace: int, run_module: Runner) -> None:
    """An update replaces one task after the other. If the run ended before, all ports would stay off until the next one."""
    engine = published()
    engine.delays.task_stop = reads
    for service in engine.managed().services.values():
        service["Spec"]["TaskTemplate"]["ContainerSpec"]["StopGracePeriod"] = grace * 10**9
    result = run_module("ingress_network", engine, {**REQUESTED, "wait_timeout": 5})
    assert not result["failed"], result["msg"]


def test_the_network_counts_as_used_while_the_engine_cannot_list_its_endpoints(monkeypatch: pytest.MonkeyPatch) -> None:
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    for _read in range(3):
        engine.get("/networks")
    assert not read_ingress_users(engine, read_ingress(engine)).users
    answer = engine.get

    def panic(path: str, query: dict[str, Any] | None = None) -> Any:
        if query and "verbose" in query:
            raise EngineUnreachable("Remote end closed connection without response")
        return answer(path, query)

    monkeypatch.setattr(engine, "get", panic)
    assert read_ingress_users(engine, read_ingress(engine)).users


def test_a_replacement_of_the_first_release_is_completed(run_module: Runner) -> None:
    """It kept the ports in the label `parked`, without a format version."""
    engine = published()
    before = specs(engine)
    (web,) = (each for each in engine.get("/services") if each["Spec"]["Name"] == "web")
    labels = {**web["Spec"]["Labels"], "io.meshwork.swarm.parked": json.dumps(web["Spec"]["EndpointSpec"])}
    spec = {**web["Spec"], "Labels": labels, "EndpointSpec": {"Mode": "vip", "Ports": [HOST]}}
    engine.do(Call("POST", f"/services/{web['ID']}/update", {"version": web["Version"]["Index"]}, spec))
    result = run_module("ingress_network", engine, {"resume_only": True})
    assert [step["description"] for step in result["steps"]] == ["update service web: publish 8080->80/tcp again"], result
    assert specs(engine) == before


def test_a_new_ingress_network_gets_an_mtu_that_fits(run_module: Runner) -> None:
    underlay = [{"host": "node1", "interface": "eth0", "mtu": 1400}]
    options = {"subnets": REQUESTED["subnets"], "replace": "in_use", "underlay": underlay}
    result = run_module("ingress_network", published(), options, check=True)
    assert any("10.44.0.0/24, MTU 1350" in step["description"] for step in result["steps"]), result
