# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which ports a run tests before a join or a promotion, and which closed ones stop it."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import OwnPlay
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role import paths
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import judge_member_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import rule_options
from fakes.site import report, run_of

ROLE = {"own_play": OwnPlay("cluster"), "roles": ["cluster"]}
TAG = {"tags": ["cluster"], "planning": True}


def hosts_with(new: str = "w2", **variables: Any) -> dict[str, Any]:
    nodes = [{"id": f"n{n}", "address": f"10.0.0.{n}", "hostname": f"h{n}", "state": "ready", "role": "worker"} for n in (1, 2)]
    nodes = [{**node, "availability": "active"} for node in nodes]
    reports = {"m1": {**report(1, "manager"), "nodes": nodes}, "w1": report(2, "worker"), new: report(3)}
    return {name: {"live_manager_info": info, **variables} for name, info in reports.items()}


def verdict(closed: tuple[str, str], options: dict[str, Any], **variables: Any) -> dict[str, Any]:
    """Return the messages if this port is closed at this address."""
    given = hosts_with(**variables, **({paths.STEPS: [paths.JOIN]} if "own_play" in options else {}))
    answer = {"closed": [dict(zip(("peer", "port"), closed, strict=True))]}
    requests = paths.list_needed_paths(run_of(given, **options))["requests"]["w2"]
    given["w2"]["__cluster_tested_paths"] = {"results": [{"cluster_request": request, **answer} for request in requests]}
    return paths.judge_paths(run_of(given, **options))


@pytest.mark.parametrize(
    ("closed", "options", "variables", "kind"),
    [
        (("10.0.0.1", "2377/tcp"), ROLE, {}, "problems"),
        (("10.0.0.1", "2377/tcp"), TAG, {"preflight_ignore": ["PortReachable"]}, "problems"),
        (("10.0.0.1", "2377/tcp"), TAG, {"ansible_check_mode": True}, "problems"),
        (("10.0.0.2", "7946/tcp"), ROLE, {}, "problems"),
        (("10.0.0.3", "7946/tcp"), TAG, {}, "problems"),
        (("10.0.0.3", "7946/tcp"), ROLE, {}, "problems"),
        (("10.0.0.3", "7946/tcp"), {"skipped_tags": ["firewall"], "planning": True}, {}, "problems"),
        # a task of the user has only planned to open the port
        (("10.0.0.1", "2377/tcp"), ROLE, {"ansible_check_mode": True}, "warnings"),
        (("10.0.0.2", "7946/tcp"), TAG, {"preflight_ignore": ["PortReachable"]}, "warnings"),
    ],
)
def test_a_closed_port_stops_only_a_join_that_would_fail_or_do_harm(closed: Any, options: Any, variables: Any, kind: str) -> None:
    found = verdict(closed, options, **variables)
    assert {name: len(texts) for name, texts in found.items()} == {"problems": 0, "warnings": 0, kind: 1}


@pytest.mark.parametrize(
    ("options", "variables"), [({"planning": True}, {"firewall_state": "absent"}), (ROLE, {"firewall_result": {"changed": False}})]
)
def test_a_port_that_our_firewall_does_not_open_is_left_to_the_user(options: Any, variables: Any) -> None:
    assert verdict(("10.0.0.1", "2377/tcp"), options, **variables)["problems"] == [
        "w2: the join needs 2377/tcp on m1, which a firewall blocks. "
        "Allow this traffic between the nodes in your own firewalls and security groups."
    ]


def test_a_plan_that_opens_the_firewalls_tests_no_port() -> None:
    assert paths.list_needed_paths(run_of(hosts_with(), planning=True)) == {"requests": {}}


def test_a_new_manager_must_be_reachable_itself() -> None:
    requests = paths.list_needed_paths(run_of(hosts_with("m2"), **TAG))["requests"]["m2"]
    assert {request["host"]: [(path["peer"], path["port"]) for path in request["paths"]] for request in requests} == {
        "m2": [("10.0.0.1", "2377/tcp"), ("10.0.0.1", "7946/tcp"), ("10.0.0.2", "7946/tcp")],
        "m1": [("10.0.0.3", "7946/tcp"), ("10.0.0.3", "2377/tcp")],
    }


@pytest.mark.parametrize(("options", "stops"), [(TAG, True), ({"planning": True}, False), ({**TAG, "skipped_tags": ["engine"]}, False)])
def test_a_host_without_docker_needs_the_tag_engine(options: Any, stops: bool) -> None:
    problems = judge_member_states(run_of(hosts_with(), **options))["problems"]
    assert ("w2: a node needs Docker, which does not answer here. Add engine and host to --tags." in problems) == stops


@pytest.mark.parametrize(("has_mesh", "port"), [(True, None), (False, 4790)])
def test_without_a_live_manager_a_changed_port_does_not_close_the_one_in_use(has_mesh: bool, port: int | None) -> None:
    leaderless = {"live_manager_info": report(1, "manager", mesh=has_mesh, live_manager=False, data_path_port=0, error="no leader")}
    run = run_of({"m1": leaderless}, common={"swarm_settings": {"data_path_port": 4790}})
    assert rule_options(run).get("data_path_port") == port


@pytest.mark.parametrize("encrypted", [["back"], []])
def test_the_role_tests_esp_for_a_host_that_joins_a_swarm_with_encryption(encrypted: list[str]) -> None:
    given = hosts_with(**{paths.STEPS: [paths.JOIN]})
    given["m1"]["live_manager_info"]["overlays"] = {"encrypted": encrypted, "peers": []}
    requests = paths.list_needed_paths(run_of(given, **ROLE))["requests"]["w2"]
    testers = {request["host"] for request in requests for path in request["paths"] if path["port"] == paths.ESP}
    assert testers == ({"m1", "w1", "w2"} if encrypted else set())


@pytest.mark.parametrize("active", [["m1", "w1", "w2"], ["m1", "w2"]], ids=["all", "limit"])
@pytest.mark.parametrize(("drained", "kind"), [("", "problems"), ("m1", "problems"), ("w1", "warnings"), ("w2", "warnings")])
def test_closed_esp_of_a_drained_node_is_a_warning(drained: str, kind: str, active: list[str]) -> None:
    given = hosts_with(**{paths.STEPS: [paths.JOIN]})
    manager = given["m1"]["live_manager_info"]
    manager["overlays"] = {"encrypted": ["back"], "peers": []}
    for name, node in zip(("m1", "w1"), manager["nodes"], strict=True):
        node["availability"] = "drain" if name == drained else "active"
    given["w2"]["swarm_availability"] = "drain" if drained == "w2" else "active"
    options = {**ROLE, "active": active}
    requests = paths.list_needed_paths(run_of(given, **options))["requests"]["w2"]
    (request,) = (request for request in requests if request["host"] == "w1")
    given["w2"]["__cluster_tested_paths"] = {"results": [{"cluster_request": request, "closed": request["paths"]}]}
    found = paths.judge_paths(run_of(given, **options))
    assert {name: len(texts) for name, texts in found.items()} == {"problems": 0, "warnings": 0, kind: 1}


@pytest.mark.parametrize(("options", "variables"), [(ROLE, {paths.STEPS: [paths.JOIN]}), (TAG, {}), ({"planning": True}, {})])
def test_no_way_joins_a_host_whose_own_firewall_drops_esp(options: Any, variables: Any) -> None:
    given = hosts_with(**variables)
    given["m1"]["live_manager_info"]["overlays"] = {"encrypted": ["back"], "peers": []}
    given["w2"]["firewall_state"] = "absent"
    (request,) = (each for each in paths.list_needed_paths(run_of(given, **options))["requests"]["w2"] if each["host"] == "w2")
    closed = [path for path in request["paths"] if path["port"] == paths.ESP]
    given["w2"]["__cluster_tested_paths"] = {"results": [{"cluster_request": request, "closed": closed}]}
    (problem,) = paths.judge_paths(run_of(given, **options))["problems"]
    assert problem.startswith("w2: the join needs ESP on w2")
