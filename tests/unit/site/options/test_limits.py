# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each way to publish a port keeps its limit. tests/integration/test_guard.py has a client outside of the swarm."""

from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import OwnPlay
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role import limit_verdict, moved_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import after_firewall
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.live_manager_role.tasks import compare_for_role
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role import encryption
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.ports import listeners_option
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks import module_limits
from fakes.effects import plan_with
from fakes.site import report, run_of

NODES = [{"id": f"n{number}", "address": f"10.0.0.{number}", "hostname": "", "role": "worker", "state": "ready"} for number in (1, 2)]
ONE_DOWN = {"nodes": [NODES[0], {**NODES[1], "hostname": "w1", "state": "down"}]}
LIMIT = {"port": "9000", "protocol": "tcp", "sources": ["peers"]}
OLD = {**LIMIT, "port": "9001"}
INVENTORY = {"swarm_services": [{"name": "admin", "image": "admin:1", "publish": ["9000:80"]}], "swarm_published": [LIMIT]}
DEPLOY = {"selection": {"service": ["admin"]}, "active": ["m1"]}
ROLE = {"roles": ["live_manager", "services"], "targeted": ["m1"], "active": ["m1"]}
OPEN = {"_published": {"9000/tcp": "ingress"}}
HAS, LACKS, DOWN = {"_lacks": []}, {"_lacks": ["9000/tcp"]}, {"_error": "No route to host"}
NO_ROOT = {**LACKS, "_error": "only root can change the firewall"}


def run_with(swarm: Any, variables: Any, **options: Any) -> Any:
    manager = {**report(1, "manager", live_manager=True), "nodes": NODES, "_published": {}, **swarm}
    hosts = {"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2, "worker")}}
    return run_of(hosts, common={**INVENTORY, **variables}, **options)


@pytest.mark.parametrize(
    ("swarm", "options", "asked"),
    [
        ({}, DEPLOY, ["w1", "m1"]),
        ({}, ROLE, ["w1", "m1"]),
        ({}, {"tags": ["services"]}, ["w1", "m1"]),
        ({}, {"targeted": ["m1"], "active": ["m1"]}, ["w1"]),
        ({}, {}, []),
        ({}, {**DEPLOY, "skipped_tags": ["firewall"]}, []),
        ({**OPEN, "_limits": [LIMIT]}, DEPLOY, []),
        ({**OPEN, "_limits": []}, DEPLOY, ["w1", "m1"]),
    ],
)
def test_which_nodes_a_run_asks(swarm: Any, options: Any, asked: list[str]) -> None:
    assert [request["host"] for request in run_with(swarm, {}, **options).hosts.limits] == asked


def verdict(swarm: Any, answers: Any, allowed: Any = None, **variables: Any) -> Any:
    requests = run_with(swarm, variables, **ROLE).hosts.limits
    results = [{**answer, "firewall_request": request} for answer, request in zip(answers, requests, strict=True)]
    return limit_verdict.judge_limits(
        run_with(swarm, {**variables, "__firewall_limits": {"results": results}}, own_play=OwnPlay("services", limit=allowed), **ROLE)
    )


@pytest.mark.parametrize(
    ("swarm", "answers", "kinds"),
    [
        ({}, [HAS, HAS], []),
        ({}, [LACKS, HAS], ["steps"]),
        ({}, [NO_ROOT, NO_ROOT], ["problems"]),
        ({}, [DOWN, LACKS], ["steps", "problems"]),
        ({}, [DOWN, HAS], ["warnings"]),
        (ONE_DOWN, [DOWN, HAS], ["problems"]),
        (ONE_DOWN, [LACKS, HAS], ["steps"]),
        ({**ONE_DOWN, **OPEN}, [DOWN, LACKS], ["steps", "warnings"]),
        (OPEN, [NO_ROOT, NO_ROOT], ["faults"]),
        (OPEN, [DOWN, LACKS], ["faults"]),
        (OPEN, [DOWN, HAS], ["warnings"]),
    ],
)
def test_a_run_stops_only_if_it_would_open_the_port(swarm: Any, answers: Any, kinds: list[str]) -> None:
    found = verdict(swarm, answers)
    assert [kind for kind in ("steps", "problems", "faults", "warnings") if found[kind]] == kinds
    assert all("--tags firewall" in text for text in found["problems"] + found["faults"] + found["warnings"])


@pytest.mark.parametrize(
    ("swarm", "of_worker", "changed"),
    [(OPEN, NO_ROOT, []), (OPEN, DOWN, []), (OPEN, LACKS, ["w1", "m1"]), (OPEN, HAS, ["m1"]), ({**OPEN, **ONE_DOWN}, DOWN, ["m1"])],
)
def test_the_manager_shows_the_retry_that_a_running_node_lacks_a_limit(swarm: Any, of_worker: Any, changed: list[str]) -> None:
    found = verdict({**swarm, "_limits": []}, [of_worker, LACKS])
    assert [request["host"] for request in found["requests"]] == changed
    assert bool(found["faults"]) == (not changed)


def test_a_new_port_gets_its_limit_beside_one_that_a_node_lacks() -> None:
    services = [{"name": "admin", "image": "admin:1", "publish": ["9000:80", "9001:81"]}]
    found = verdict(OPEN, [NO_ROOT, {"_lacks": ["9000/tcp", "9001/tcp"]}], swarm_services=services, swarm_published=[LIMIT, OLD])
    assert [(request["host"], request["limits"]) for request in found["requests"]] == [("m1", [OLD])]


def test_a_host_outside_of_the_limit_does_not_change() -> None:
    (problem,) = verdict({}, [LACKS, LACKS], allowed=["m1"])["problems"]
    assert problem.startswith("w1: swarm_published limits 9000/tcp, but this run cannot set the limit: --limit excludes")


@pytest.mark.parametrize("entry", [{**LIMIT, "sources": ["office"]}, {"port": 9000, "source": ["peers"]}])
def test_a_mistake_in_a_limit_does_not_open_its_port(entry: Any) -> None:
    assert "swarm_published[0]" in verdict({}, [{}, {}], swarm_published=[entry])["problems"][0]


def plans_of_a_move() -> dict[str, Any]:
    sides = {"before": 9001, "after": 9000}
    diff = {side: {"admin": {"publish": [{"target_port": 80, "published_port": port}]}} for side, port in sides.items()}
    return {"services": {"phase": "services", **plan_with("services", **diff)}, "firewall": {"results": {"_kept_limits": [OLD]}}}


@pytest.mark.parametrize(
    ("inventory", "in_force", "expected"),
    [
        ([OLD], [OLD], "from the limited port 9001/tcp to 9000/tcp"),
        ([OLD], None, "from the limited port 9001/tcp to 9000/tcp"),
        ([OLD, LIMIT], [OLD], "whose limit in swarm_published is not set"),
        ([OLD], [OLD, LIMIT], ""),
        ([], [], ""),
    ],
)
def test_a_rollback_does_not_open_a_limited_service(inventory: Any, in_force: Any, expected: str) -> None:
    run = run_with({"_limits": in_force}, {"swarm_services": [], "swarm_published": inventory}, selection={"action": "rollback"})
    problems = moved_ports.plan_limits(run, {"m1": plans_of_a_move()})["problems"]
    assert bool(problems) == bool(expected)
    assert expected in str(problems)


def test_a_play_on_one_manager_asks_its_rules_about_the_esp_of_the_others() -> None:
    options = {**ROLE, "roles": ["live_manager", "networks"]}
    run = run_with({"overlays": {"encrypted": []}}, {"swarm_networks": [{"name": "back", "encrypted": True}]}, **options)
    assert encryption.member_options(run)["_untested"] == ["10.0.0.2"]


def test_a_deploy_sets_only_its_own_ports_of_a_range() -> None:
    variables = {"swarm_published": [{**LIMIT, "port": "8990-9010"}]}
    assert [request["limits"] for request in run_with({}, variables, **DEPLOY).hosts.limits] == [[LIMIT], [LIMIT]]
    assert run_with({**OPEN, "_limits": [LIMIT]}, variables, **DEPLOY).hosts.limits == []


@pytest.mark.parametrize(
    ("reports", "check_mode", "outcome"),
    [
        ([{"_limits": []}], False, "refusal"),
        ([{"_limits": []}], True, "warning"),
        ([{"_limits": None}], False, "warning"),
        ([{"_limits": []}, {"_limits": [LIMIT]}], False, ""),
        ([{"_limits": [], **OPEN}], False, ""),
        ([{"_limits": [LIMIT], **ONE_DOWN}], False, "refusal"),
        ([{"_limits": [LIMIT], **ONE_DOWN, **OPEN}], False, ""),
    ],
)
def test_a_module_does_not_open_a_limited_port(monkeypatch: pytest.MonkeyPatch, reports: Any, check_mode: bool, outcome: str) -> None:
    run = run_with({}, {}, caller="m1", check_mode=check_mode)
    answers = iter(reports)
    warnings: list[str] = []
    action = SimpleNamespace(_task=SimpleNamespace(args={}), _execute_module=lambda *_call, **_named: {"_published": {}, **next(answers)})
    monkeypatch.setattr(module_limits, "current_run", lambda *_task: run)
    monkeypatch.setattr(module_limits, "Display", lambda: SimpleNamespace(warning=warnings.append))
    monkeypatch.setattr(module_limits, "GUARD_SECONDS", 0 if outcome == "refusal" else 600)
    problems = module_limits.limit_problems(action, INVENTORY, run.own.services_list)
    assert (bool(problems), bool(warnings)) == (outcome == "refusal", outcome == "warning")
    assert all(("remove_node" if "nodes" in reports[0] else "role firewall") in text for text in problems + warnings)


def containers(*publish: str) -> dict[str, Any]:
    return {"swarm_services": [], "swarm_containers": [{"name": "admin", "image": "admin:1", "publish": list(publish)}]}


def role(name: str) -> dict[str, Any]:
    return {"roles": ["live_manager", name], "own_play": OwnPlay(name)}


@pytest.mark.parametrize(
    ("port", "options", "asked"),
    [
        ("9000:80", {"tags": ["containers"]}, ["w1", "m1"]),
        ("9000:80", {"tags": ["containers"], "targeted": ["w1"], "active": ["w1"]}, ["w1"]),
        ("9000:80", role("containers"), ["w1", "m1"]),
        ("9000:80", role("networks"), []),
        ("9000:80", {}, []),
        ("9000:80", {"skipped_tags": ["firewall"]}, []),
        ("9001:80", {"tags": ["containers"]}, []),
        ("127.0.0.1:9000:80", {"tags": ["containers"]}, []),
    ],
)
def test_a_container_gets_the_limit_on_its_host(port: str, options: Any, asked: list[str]) -> None:
    requests = run_with({}, containers(port), **options).hosts.limits
    assert requests == [{"host": host, "limits": [LIMIT], "opens": ["9000/tcp"], "without_swarm": True} for host in asked]


def test_the_port_of_a_running_container_is_not_new() -> None:
    run = run_with({"_listeners": {"programs": {"9000/tcp": "docker-proxy"}}}, containers("9000:80"), **role("containers"))
    assert {request["host"]: request["opens"] for request in run.hosts.limits} == {"w1": ["9000/tcp"], "m1": []}


@pytest.mark.parametrize(
    ("has_swarm", "options", "asked"),
    [
        (True, {"tags": ["cluster"]}, ["w1"]),
        (True, role("cluster"), ["w1"]),
        (True, {}, []),
        (False, {"tags": ["cluster", "services"]}, ["m1", "w1"]),
        (False, {"tags": ["cluster"]}, []),
    ],
)
def test_a_host_gets_the_limits_before_it_joins(has_swarm: bool, options: Any, asked: list[str]) -> None:
    manager = {**report(1, "manager", live_manager=True), "nodes": NODES[:1], **OPEN} if has_swarm else report(1)
    run = run_of({"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2)}}, common=INVENTORY, **options)
    assert [(request["host"], request["limits"]) for request in run.hosts.limits] == [(host, [LIMIT]) for host in asked]


@pytest.mark.parametrize(("published", "listed"), [([], "80/tcp, 9000/tcp"), ([LIMIT], "80/tcp")])
def test_site_lists_the_ports_that_are_open_after_the_run(published: Any, listed: str) -> None:
    run = run_with({}, {"swarm_published": published, "site_host_plan": {"plans": plans_of_a_move()}, "site_phase": {}})
    (note,) = after_firewall(run, {"open_ports": ["80/tcp", "9001/tcp"]})["notes"]
    assert note.startswith(f"Any client can reach {listed}. ")


def test_a_role_does_not_take_the_port_of_a_service_for_that_of_another_program() -> None:
    listeners = {"ssh": [], "programs": {"9000/tcp": "dockerd", "25/tcp": "exim"}}
    run = run_with({**OPEN, "_listeners": listeners}, {}, **role("services"))
    assert listeners_option(run)["_listeners"][0]["programs"] == {"25/tcp": "exim"}


@pytest.mark.parametrize(("programs", "reads"), [({"9000/tcp": "nginx"}, True), ({"25/tcp": "exim"}, False)])
def test_a_role_reads_the_hosts_again_before_it_refuses_a_taken_port(programs: Any, reads: bool) -> None:
    proxy = {"name": "proxy", "image": "proxy:1", "publish": [{"published_port": 9000, "target_port": 80, "mode": "host"}]}
    variables = {"swarm_services": [proxy], "live_manager_host": "m1"}
    run = run_with({"_listeners": {"ssh": [], "programs": programs}}, variables, **role("services"))
    assert compare_for_role(run)["read"] == reads
    assert not listeners_option(run)["_listeners"][0]["outdated"]


@pytest.mark.parametrize(
    ("service", "families"),
    [
        ({"publish": ["9000:80"]}, []),
        ({"publish": [{"published_port": 9000, "target_port": 80, "mode": "host"}]}, [6]),
        ({"networks": ["host"]}, [4, 6]),
        ({"networks": ["back"]}, []),
    ],
)
def test_a_new_service_on_a_port_that_the_host_closes_gets_a_warning(service: Any, families: list[int]) -> None:
    result = {"_closed_ports": [{"port": 9000, "protocol": "tcp", "family": family, "warning": f"IPv{family}"} for family in (4, 6)]}
    run = run_with({}, {"swarm_services": [{"name": "admin", "image": "admin:1", **service}]})
    plans = {"services": {"phase": "services", "steps": [{"action": "create"}]}, "firewall": {"results": result}}
    assert moved_ports.plan_limits(run, {"m1": plans})["warnings"] == [f"m1: IPv{family}" for family in families]
    assert after_firewall(run, {**result, "changed": True})["notes"] == [f"IPv{family}" for family in families]


@pytest.mark.parametrize(("publish", "is_refused"), [(["9002:80"], True), (["9000:80", "9002:81"], False)])
def test_a_module_moves_no_port_away_from_its_limit(monkeypatch: pytest.MonkeyPatch, publish: list[str], is_refused: bool) -> None:
    run = run_with({}, {"swarm_services": [{"name": "admin", "publish": publish}]}, caller="m1")
    found = {**OPEN, "_limits": [LIMIT], "_service_ports": {"admin": [{"port": 9000, "protocol": "tcp", "target": 80}]}}
    action = SimpleNamespace(_task=SimpleNamespace(args={}), _execute_module=lambda *_call, **_named: found)
    monkeypatch.setattr(module_limits, "current_run", lambda *_task: run)
    problems = module_limits.limit_problems(action, INVENTORY, run.own.services_list)
    assert ["it moves from the limited port 9000/tcp to 9002/tcp" in text for text in problems] == [True] * is_refused
