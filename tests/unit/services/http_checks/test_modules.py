# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules `_answers` and `services` on a simulated Engine, whose service is a real server."""

import itertools
import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_tcp import ask_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import send_traffic
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work as rollout
from fakes.engine import FakeEngine


@pytest.fixture
def engine(monkeypatch):
    simulated = FakeEngine()
    simulated.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    simulated.node["Status"]["Addr"] = "127.0.0.1"
    simulated.node["ManagerStatus"]["Addr"] = "127.0.0.1:2377"
    simulated.on_this_host = True
    monkeypatch.setattr(reconcile, "_lock", lambda _work: False)
    return simulated


@pytest.fixture
def deploy(run_module, engine, server):
    def run(image, **options):
        publish = [{"target_port": 80, "published_port": server.server_port}]
        entry = {"name": "web", "image": image, "publish": publish, "labels": {LABEL: json.dumps({"port": 80})}}
        return run_module(
            "services", engine, {"services": [{**entry, "on_failure": "rollback", "check_image": False}], "wait_timeout": 20, **options}
        )

    result = run("shop:1")
    assert not result["failed"], result["msg"]
    server.requests.clear()
    return run


def image(engine):
    (service,) = engine.managed().services.values()
    return service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]


def test_a_release_that_runs_and_answers_500_is_rolled_back(deploy, engine, server):
    server.status = lambda: 500 if image(engine) == "shop:2" else 200
    result = deploy("shop:2")
    assert result["failed"] and "check web:80/ fails on node1 (status 500, expected 2xx)" in result["msg"]
    assert image(engine) == "shop:1"


def test_a_check_that_failed_before_rolls_nothing_back_and_fails_each_run_until_it_passes(deploy, engine, server):
    server.status = lambda: 503
    for _attempt in range(2):
        assert "did not pass before this run either" in deploy("shop:2")["msg"] and image(engine) == "shop:2"
    server.status = lambda: 200
    assert not deploy("shop:2")["failed"]


def test_a_run_without_steps_sends_no_request(deploy, server):
    assert not deploy("shop:1")["changed"] and server.requests == []


@pytest.mark.usefixtures("deploy")
def test_the_comparison_fails_for_a_check_that_passes_only_between_failures(run_module, engine, server):
    note = run_module("_answers", engine, {})["check_results"]
    statuses = itertools.cycle([503, 200, 200])
    server.status = lambda: next(statuses)
    results = run_module("_answers", engine, {"request": {"before": note, "seconds": 10}})["check_results"]
    assert [answer["state"] for answer in results["answers"]] == ["failed", "passed"]


@pytest.mark.usefixtures("deploy")
@pytest.mark.parametrize(("failures", "state", "seconds"), [(0, "passed", 0), (3, "passed", 5), (99, "failed", 10)])
def test_the_comparison_waits_until_its_deadline(run_module, engine, server, failures, state, seconds):
    note = run_module("_answers", engine, {})["check_results"]
    assert [answer["state"] for answer in note["answers"]] == ["passed", "passed"]
    statuses = iter([503] * failures)
    server.status = lambda: next(statuses, 200)
    started = run_module.clock.now
    results = run_module("_answers", engine, {"request": {"before": note, "seconds": 10}})["check_results"]
    assert [answer["state"] for answer in results["answers"]] == [state, "passed"]
    assert run_module.clock.now - started == pytest.approx(seconds)


def test_a_node_without_the_rules_of_the_routing_mesh_is_not_back(engine, server, dockerd_port, monkeypatch):
    monkeypatch.setattr(send_traffic, "_own_address", lambda _engine: "127.0.0.1")
    monkeypatch.setattr(send_traffic, "ask_ports", lambda targets: ask_ports(targets, 1))
    expected = {"ports": [server.server_port, dockerd_port], "ingress": False, "peers": []}
    assert send_traffic.mesh_problems(engine, expected) == [f"port {dockerd_port}/tcp does not answer through its routing mesh"]


@pytest.mark.usefixtures("deploy")
def test_a_service_outside_of_the_comparison_gets_no_request(run_module, engine, server):
    results = run_module("_answers", engine, {"request": {"only_services": []}})["check_results"]
    assert (results["answers"], server.requests) == ([], [])


def test_a_slow_start_names_its_time_and_option_and_shows_the_log(deploy, engine, server, run_module, monkeypatch):
    monkeypatch.setattr(rollout, "monotonic", run_module.clock)
    monkeypatch.setattr(engine, "raw", lambda _call, _timeout: (7).to_bytes(8, "big") + image(engine).encode())
    server.status = lambda: 503 if image(engine) == "shop:2" else 200
    result = deploy("shop:2", wait_timeout=300, logs=True)
    assert "also after 40 s (failure_timeout)" in result["msg"]
    assert (result["logs"], image(engine)) == ({"web": ["shop:2"]}, "shop:1")
