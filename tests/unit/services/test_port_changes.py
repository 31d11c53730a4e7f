# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of published ports: the new virtual IP, tasks that have missed a change, and the test of the ports."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity import send_tcp
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.results import ANSWERED, NO_ANSWER, ConnectAnswer
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress import read
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.port_answers import (
    OPEN,
    REFUSED,
    SILENT,
    unanswered,
    wrong_answers,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.suspended_ports import holds_tasks, suspend_ports
from fakes import documents
from fakes.engine import FakeEngine
from fakes.published import REQUESTED, on_mesh, published


def web(*ports, **options):
    publish = [{"target_port": 80, "published_port": port} for port in ports]
    return {"services": [{"name": "web", "image": "nginx:1.27", "replicas": 2, "publish": publish, **options}], "wait_timeout": 5}


@pytest.fixture
def engine(run_module):
    found = FakeEngine()
    found.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    assert not run_module("services", found, web(8080))["failed"]
    found.done.clear()
    return found


def service(engine):
    (found,) = engine.managed().services.values()
    return found


def ports(spec):
    return [port["PublishedPort"] for port in spec["EndpointSpec"].get("Ports") or ()]


def test_new_ports_get_a_new_virtual_ip_and_a_rollback_returns_to_the_old_ones(run_module, engine):
    before = service(engine)["Endpoint"]["VirtualIPs"]
    assert not run_module("services", engine, web(8080, 8083))["failed"]
    after = service(engine)
    assert after["Endpoint"]["VirtualIPs"] not in (before, [])
    assert (ports(after["PreviousSpec"]), ports(after["Spec"]), after["Spec"]["TaskTemplate"]["ForceUpdate"]) == ([8080], [8080, 8083], 1)
    assert not holds_tasks(after["PreviousSpec"])
    assert after["PreviousSpec"]["Labels"] == after["Spec"]["Labels"]


def updates(engine):
    return [call for call in engine.done if call.path.startswith("/services/")]


def test_other_changes_need_one_call(run_module, engine):
    run_module("services", engine, web(8080, image="nginx:1.28"))
    assert len(updates(engine)) == 1


@pytest.mark.parametrize("port", [8080, 8082])
def test_interrupted_change_is_completed(run_module, engine, port):
    def end(_call):
        if len(updates(engine)) == 2:
            raise SwarmError("killed")

    engine.interfere = end
    assert run_module("services", engine, web(8082))["failed"] and holds_tasks(service(engine)["Spec"])
    engine.interfere = None
    result = run_module("services", engine, web(port))
    assert not result["failed"] and "complete an interrupted change" in result["steps"][0]["description"]
    assert (ports(service(engine)["Spec"]), holds_tasks(service(engine)["Spec"])) == ([port], False)


def moved(engine):
    """One task has the constraint of a move."""
    task = engine.managed().tasks[0]
    task["Spec"]["Placement"] = {"Constraints": ["node.id!=drained"]}
    return task


def test_moved_task_with_the_current_ports_stays(run_module, engine):
    moved(engine)
    assert run_module("services", engine, web(8080), check=True)["steps"] == []


@pytest.mark.parametrize("source", ["previous spec", "gossip"])
def test_moved_task_with_old_ports_is_replaced(run_module, engine, monkeypatch, source):
    task, other = moved(engine), engine.managed().tasks[1]
    if source == "gossip":
        views = [(8080, other, task)] * 5 + [(8079, task, other)]
        answers = (
            {"Ports": [f"Target: 80, Publish: {port}"], "Tasks": [{"Name": f"web.1.{each['ID']}"} for each in tasks]}
            for port, *tasks in views
        )
        monkeypatch.setattr(read, "read_endpoints", lambda _engine, _network: {"Services": {"web": next(answers)}})
    else:
        service(engine)["PreviousSpec"] = {
            **service(engine)["Spec"],
            "EndpointSpec": {"Ports": [{"TargetPort": 80, "PublishedPort": 8079}]},
        }
    result = run_module("services", engine, web(8080))
    assert [step["description"] for step in result["steps"]] == ["update service web: replace 1 task with old published ports"]
    assert not result["failed"] and task["DesiredState"] == "shutdown"


@pytest.mark.parametrize(
    ("before", "after", "published", "wrong"),
    [
        ({80: OPEN}, {80: OPEN, 81: OPEN}, [80, 81], ""),
        ({80: OPEN}, {80: REFUSED, 81: REFUSED}, [80, 81], "port 80-81 does not answer on a"),
        ({80: OPEN}, {80: REFUSED, 81: REFUSED}, [81], "port 81 does not answer on a"),
        ({80: OPEN}, {80: OPEN, 81: OPEN}, [81], "port 80 still answers on a"),
        ({80: OPEN}, {80: SILENT}, [80], "port 80 does not answer on a"),
        ({80: OPEN}, {80: REFUSED, 81: SILENT}, [81], ""),
        ({80: OPEN}, {80: OPEN, 81: REFUSED}, [80, 81], ""),
        ({80: SILENT}, {80: SILENT, 81: SILENT}, [80, 81], ""),
    ],
)
def test_only_a_contradiction_fails_the_run(before, after, published, wrong):
    assert wrong_answers({"a": before}, {"a": after}, published) == wrong


def test_new_port_must_answer_on_all_nodes_or_gets_a_warning():
    after = {"a": {81: OPEN, 82: REFUSED}, "b": {81: REFUSED, 82: REFUSED}}
    assert (wrong_answers({}, after, [81, 82]), unanswered(after, [81, 82])) == ("port 81 does not answer on b", [82])


@pytest.mark.parametrize("listens", [True, False])
def test_run_tests_the_ports_before_it_succeeds(run_module, engine, monkeypatch, listens):
    def connect(port):
        served = port in ports(service(engine)["Spec"]) and (listens or port == 8080)
        return ConnectAnswer(ANSWERED if served else NO_ANSWER)

    engine.on_this_host = True
    monkeypatch.setattr(send_tcp, "ask_ports", lambda targets: [connect(port) for _address, port in targets])
    monkeypatch.setattr("ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile._lock", lambda _work: False)
    result = run_module("services", engine, web(8082, on_failure="rollback"))
    assert (result["failed"], ports(service(engine)["Spec"])) == (not listens, [8082 if listens else 8080])
    assert listens or "2 of 2 tasks running, but port 8082 does not answer on node1" in result["msg"]
    assert service(engine)["Spec"]["TaskTemplate"]["ForceUpdate"] == (1 if listens else 2), "the wait identifies the new tasks by it"


@pytest.mark.parametrize("suspended", [False, True], ids=["from the start", "left by 1.2.1"])
def test_replacement_of_the_ingress_network_reaches_a_moved_task(run_module, monkeypatch, suspended):
    def fits(task, document, as_before=documents.fits):
        template = {key: value for key, value in document["Spec"]["TaskTemplate"].items() if key != "Runtime"}
        return task["Spec"] == {**template, "Placement": {"Constraints": ["node.id!=drained"]}} or as_before(task, document)

    monkeypatch.setattr(documents, "fits", fits)
    engine = published()
    task = moved(engine)
    if suspended:
        own = engine.managed().services[task["ServiceID"]]
        engine.do(Call("POST", f"/services/{own['ID']}/update", {"version": own["Version"]["Index"]}, suspend_ports(own["Spec"])))
        assert task["DesiredState"] == "running"
    result = run_module("ingress_network", engine, REQUESTED)
    assert not result["failed"], result["msg"]
    assert (task["DesiredState"], on_mesh(engine)) == ("shutdown", ["dns", "web", "web"])
