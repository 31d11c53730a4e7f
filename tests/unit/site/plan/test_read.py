# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several modules, planned in one run on one simulated Engine. Each uses what those before it would change."""

import importlib
import json
from collections.abc import Callable, Mapping
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable, NoLeader
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read
from fakes.engine import FakeEngine
from fakes.module import INTERFACES, Runner, run_in_phases, simulate_host

UTILITIES = "ansible_collections.meshwork.swarm.plugins.module_utils."
WEB = {"name": "web", "image": "nginx:1.27", "networks": [{"name": "back"}], "secrets": [{"source": "password"}]}
Plan = Callable[..., dict[str, dict[str, Any]]]


def entry(name: str, module: str = "", **options: Any) -> dict[str, Any]:
    return {"name": name, "module": module or name, "options": options}


@pytest.fixture
def plan(monkeypatch: pytest.MonkeyPatch) -> Plan:
    """Plans entries on an Engine. Without one, no Engine answers on the host."""
    for name in ("_operations.swarm.apply", "_operations.network_replacement.apply"):
        simulate_host(monkeypatch, importlib.import_module(UTILITIES + name), INTERFACES)

    def run(engine: FakeEngine | None, *entries: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
        def connect(_host: str, _timeout: float) -> FakeEngine:
            if engine is None:
                raise EngineUnreachable("No Engine answers at unix:///var/run/docker.sock.")
            return engine

        monkeypatch.setattr(client, "Engine", connect)
        return read.plan_modules(entries)

    return run


@pytest.fixture
def engine(run_module: Runner) -> FakeEngine:
    """The manager of a swarm."""
    manager = FakeEngine()
    assert run_module("cluster", manager, {})["changed"]
    return manager


def steps(plans: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    return {name: [step["description"] for step in each["steps"]] for name, each in plans.items()}


def test_a_whole_swarm_is_planned_and_nothing_is_changed(engine: FakeEngine, plan: Plan) -> None:
    before = len(engine.done)
    plans = plan(
        engine,
        entry("cluster", task_history_retention_limit=2),
        entry("networks", networks=[{"name": "back", "encrypted": True}]),
        entry("secrets", secrets=[{"name": "password", "content": "hunter2"}]),
        entry("services", services=[WEB], planned={"networks": ["back"], "secrets": ["password"]}),
    )
    assert [each["problems"] for each in plans.values()] == [[], [], [], []]
    assert [len(each["steps"]) for each in plans.values()] == [1, 1, 1, 1]
    assert steps(plans)["services"][0].startswith("create service web: nginx:1.27, 1 replica, networks back")
    assert len(engine.done) == before


def test_a_new_secret_updates_the_services_that_use_it(engine: FakeEngine, plan: Plan, run_module: Runner) -> None:
    run_module("networks", engine, {"networks": [{"name": "back"}]})
    run_module("secrets", engine, {"secrets": [{"name": "password", "content": "hunter2"}]})
    assert run_module("services", engine, {"services": [WEB], "wait": False})["changed"]

    def planned(content: str) -> dict[str, list[str]]:
        secrets = [{"name": "password", "content": content}]
        services = entry("services", services=[WEB], planned={"secrets": ["password"]}, wait=False)
        return steps(plan(engine, entry("secrets", secrets=secrets, services_updated_later=["web"]), services))

    assert planned("hunter2") == {"secrets": [], "services": []}
    changed = planned("correct horse")
    assert len(changed["secrets"]) == 1
    assert (
        [step for step in changed["services"] if step.startswith("update service web: secret password -> password-2")]
        == changed["services"]
        != []
    )


@pytest.mark.parametrize(("constraint", "hinted"), [("node.hostname == web-1", True), ("node.labels.zone == a", False)])
def test_a_constraint_with_an_unknown_hostname_gets_the_hostnames(plan: Plan, engine: FakeEngine, constraint: str, hinted: bool) -> None:
    web = {"name": "web", "image": "x", "placement": {"constraints": [constraint]}}
    warning = plan(engine, entry("services", services=[web]))["services"]["warnings"][0]
    assert warning.endswith("not the name in the inventory. The hostnames are node1.") == hinted


def test_services_are_planned_on_the_nodes_after_the_run(engine: FakeEngine, plan: Plan) -> None:
    """Two tasks with a port of their nodes need two nodes, and one of them joins in this run."""
    port = {"target_port": 80, "published_port": 80, "mode": "host"}
    web = {"name": "web", "image": "x", "replicas": 2, "publish": [port], "placement": {"constraints": ["node.labels.zone == a"]}}
    services = entry("services", services=[web])
    alone = plan(engine, services)["services"]
    assert "no node meets the constraint" in alone["warnings"][0]
    nodes = [{"id": engine.node_id, "name": "node1", "labels": {"zone": "a"}}, {"id": "", "name": "node2", "labels": {"zone": "a"}}]
    joined = plan(engine, entry("nodes", nodes=nodes), services)["services"]
    assert (joined["problems"], joined["warnings"]) == ([], [])
    one = plan(engine, entry("nodes", nodes=nodes[:1]), services)["services"]
    assert "so only 1 of 2 tasks can run" in one["problems"][0]


def test_a_failed_job_does_not_prevent_other_changes(engine: FakeEngine, plan: Plan, run_module: Runner) -> None:
    """The role services reports it at the end of the run. Another role can have the fix, such as a missing image."""
    job = {"services": [{"name": "import", "image": "import:broken", "mode": "replicated-job"}]}
    engine.managed().failing["import:broken"] = 3
    failure = run_module("services", engine, job)["msg"]
    planned = plan(engine, entry("services", **job))["services"]
    assert (planned["problems"], planned["pending"]) == ([], [failure])


def test_mistakes_in_several_modules_are_all_reported(engine: FakeEngine, plan: Plan) -> None:
    plans = plan(
        engine,
        entry("cluster", data_path_port=80),
        entry("networks", networks=[{"name": "back", "subnets": [{"subnet": "10.0.1.1/24"}]}, {"name": "front", "mtu": "x"}]),
        entry("secrets", secrets=[{"name": "password"}]),
        entry("services", services=[{"name": "web", "image": "x", "networks": [{"name": "lost"}]}]),
        entry("configs", config=[]),
    )
    problems = {name: each["problems"] for name, each in plans.items()}
    assert [bool(each) for each in problems.values()] == [True] * 5
    assert problems["services"][0].startswith("services[0] (web): network 'lost' does not exist in the swarm.")


def test_secrets_are_in_no_plan(engine: FakeEngine, plan: Plan) -> None:
    plans = plan(
        engine,
        entry("secrets", secrets=[{"name": "password", "content": "hunter2"}]),
        entry("configs", configs=[{"name": "web", "content": "hunter2"}]),
        entry(
            "services",
            services=[{"name": "web", "image": "example.org/web", "env": {"PASSWORD": "hunter2"}}],
            registries=[{"server": "example.org", "username": "deploy", "password": "hunter2"}],
        ),
    )
    assert all(each["steps"] for each in plans.values())
    assert "hunter2" not in json.dumps(plans)


def test_a_host_without_docker_is_planned_as_the_first_of_a_new_swarm(plan: Plan) -> None:
    containers = [{"container": "db", "network": "back"}, {"container": "old", "network": "back", "state": "absent"}]
    plans = plan(
        None,
        entry("cluster", advertise_addr="10.0.0.11"),
        entry("nodes", nodes=[{"id": "", "name": "node1", "labels": {"zone": "a"}}]),
        entry("networks", networks=[{"name": "back"}]),
        entry("services", services=[WEB]),
        entry("attachments", attachments=containers),
    )
    assert [each["problems"] for each in plans.values()] == [[], [], [], [], []]
    assert [len(found) for found in steps(plans).values()] == [1, 1, 1, 1, 1]
    assert steps(plans)["attachments"] == ["connect container db to network back"]


def test_the_plan_waits_for_a_leader(engine: FakeEngine, run_module: Runner) -> None:
    assert engine.swarm
    engine.swarm.electing = 4
    options = {"plans": [entry("networks", networks=[{"name": "back"}])]}
    result = run_in_phases(run_module, engine, "_host_plan", options)
    assert not result["failed"]
    assert len(result["plans"]["networks"]["steps"]) == 1


def test_a_swarm_without_a_leader_is_an_error_and_no_plan(engine: FakeEngine, plan: Plan, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_arguments: Any) -> None:
        raise NoLeader("GET /networks", 500, "The swarm does not have a leader")

    monkeypatch.setattr(engine, "get", refuse)
    with pytest.raises(NoLeader):
        plan(engine, entry("networks", networks=[]))


def test_the_plan_names_what_the_run_waits_for_beside_its_steps(
    engine: FakeEngine, plan: Plan, run_module: Runner, monkeypatch: pytest.MonkeyPatch
) -> None:
    services = [{"name": name, "image": "web:1"} for name in ("flaky", "web")]
    run_module("services", engine, {"services": services})
    get = engine.get
    monkeypatch.setattr(engine, "get", lambda path, query=None: [] if path == "/tasks" else get(path, query))
    found = plan(engine, entry("services", services=[services[0], {**services[1], "labels": {"v": "2"}}]))
    assert steps(found) == {"services": ["update service web: labels (v added)"]}
    assert (found["services"]["pending"], found["services"]["awaited"]) == (["service flaky: 0 of 1 tasks running"], ["flaky"])
