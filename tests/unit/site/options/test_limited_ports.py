# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A limited port opens only on purpose."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import parse_published
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role import limit_verdict, moved_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.missed_ports import judge_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.moved_ports import plan_limits
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import after_firewall, apply_firewall_rules
from fakes.effects import plan_with
from fakes.site import report, run_of

from .test_limits import LACKS, LIMIT, NODES, OLD, OPEN, containers, plans_of_a_move, role, run_with

PUBLIC = {"port": 9000, "sources": ["0.0.0.0/0", "::/0"]}
ON_OLD_PORT = {
    "_published": {"9001/tcp": "ingress"},
    "_service_ports": {"admin": [{"port": 9001, "protocol": "tcp", "target": 80}]},
    "_limits": [OLD],
}
WAYS = {"site": {}, "service": {"selection": {"service": ["admin"]}}, "role": role("services")}


def admin(*publish: Any, name: str = "admin") -> dict[str, Any]:
    return {"name": name, "image": "admin:1", "publish": list(publish)}


@pytest.mark.parametrize("options", [{}, {"tags": ["firewall"]}, role("firewall")], ids=["site", "tag", "role"])
@pytest.mark.parametrize(
    ("services", "stays"),
    [
        ([{"name": "admin", "image": "admin:1"}], True),
        ([], True),
        ([{"name": "admin", "state": "absent"}], True),
        ([admin("9000:80")], True),
        ([admin("9001:80", name="other")], True),
        ([admin("9001:80")], False),
    ],
    ids=["deleted publish", "deleted entry", "absent", "moved", "handed over", "opened on purpose"],
)
def test_a_deleted_limit_stays_unless_the_entry_publishes_its_port(options: Any, services: Any, stays: bool) -> None:
    found = apply_firewall_rules(run_with(ON_OLD_PORT, {"swarm_services": services, "swarm_published": []}, **options))
    assert found.get("_leaving") == ([{"port": 9001, "protocol": "tcp"}] if stays else None)
    assert found["_site"]["opened"] == ([] if stays else ["9001/tcp"])


@pytest.mark.parametrize(
    ("of_inventory", "of_play", "expected"),
    [
        ([OLD], [LIMIT], [LIMIT, OLD]),
        ([OLD], [], [OLD]),
        ([], [LIMIT], [LIMIT]),
        ([OLD], [{**PUBLIC, "port": 9001}], [{**PUBLIC, "port": 9001}]),
    ],
    ids=["another port", "no port", "only the play has limits", "opened on purpose"],
)
def test_the_list_of_a_play_removes_no_limit_of_the_inventory(of_inventory: Any, of_play: Any, expected: Any) -> None:
    variables = {"swarm_services": [admin("9001:80")], "swarm_published": of_play}
    run = run_with(ON_OLD_PORT, variables, inventory=lambda _host: {"swarm_published": of_inventory}, **role("firewall"))
    assert parse_published(apply_firewall_rules(run)["published"]) == parse_published(expected)


def test_all_limits_stay_without_a_live_manager() -> None:
    run = run_of({"m1": {"live_manager_info": report(1, "manager")}}, common={"swarm_published": []})
    assert {port["port"] for port in apply_firewall_rules(run)["_leaving"]} == {"1-65535"}


@pytest.mark.parametrize(("variables", "opened"), [(containers("9000:80"), ["9000/tcp"]), (containers(), []), ({}, [])])
def test_only_its_entry_opens_the_port_of_a_container(variables: Any, opened: list[str]) -> None:
    listeners = {"programs": {"9000/tcp": "docker-proxy"}, "containers": {"9000/tcp": "admin"}}
    assert apply_firewall_rules(run_with({"_listeners": listeners}, variables))["_site"]["opened"] == opened


def test_the_plan_removes_a_limit_after_its_port_has_closed_and_names_one_that_stays() -> None:
    plans = plans_of_a_move()
    plans["firewall"]["results"]["_kept_limits"].append({**OLD, "port": "7000"})
    (warning,) = moved_ports.plan_limits(run_with({}, {"site_host_plan": {"plans": plans}}), {"m1": plans})["warnings"]
    assert warning.startswith("Port 7000/tcp: its limit stays") and "{port: 7000, protocol: tcp, sources: [0.0.0.0/0" in warning
    assert [step["description"] for step in plans["old_limits"]["steps"]] == ["remove the limit of 9001/tcp, after its port has closed"]


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(
    ("publish", "limits", "is_refused"),
    [
        (["9000:80"], [OLD], True),
        (["9000:81"], [OLD], True),
        (["9000:80"], [], True),
        ([{"target_port": 80}], [OLD], True),
        (["9000:80"], [LIMIT], False),
        (["9000:80"], [PUBLIC], False),
        (["9000:81"], [], False),
        (["9001:80", "9000:81"], [OLD], False),
        ([], [], False),
    ],
    ids=["moved", "other target", "deleted limit", "chosen port", "moved limit", "on purpose", "replaced", "further port", "retired"],
)
def test_a_port_does_not_move_away_from_its_limit(way: str, publish: Any, limits: Any, is_refused: bool) -> None:
    run = run_with(ON_OLD_PORT, {"swarm_services": [admin(*publish)], "swarm_published": limits}, **WAYS[way])
    problems = limit_verdict.judge_limits(run)["problems"]
    assert ["it moves from the limited port 9001/tcp" in problem for problem in problems] == [True] * is_refused
    # a role asks for the verdict only if it has a request
    assert run.hosts.limits or way != "role" or not is_refused


def test_the_port_of_a_container_does_not_move_away_from_its_limit() -> None:
    listeners = {"programs": {"9001/tcp": "docker-proxy"}, "containers": {"9001/tcp": "admin"}}
    run = run_with({"_listeners": listeners}, {**containers("9000:80"), "swarm_published": [OLD]}, **role("containers"))
    assert run.hosts.limits and "container admin: it moves" in limit_verdict.judge_limits(run)["problems"][0]


TARGET = {**LIMIT, "port": "80"}


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(
    ("variables", "swarm", "kind"),
    [
        ({"swarm_published": [TARGET]}, {}, "problems"),
        ({"swarm_published": [{**LIMIT, "protocol": "udp"}]}, {}, "problems"),
        ({"swarm_published": [TARGET, PUBLIC]}, {}, ""),
        ({"swarm_published": [{**LIMIT, "port": "1-1000"}]}, {}, ""),
        ({"swarm_published": [TARGET]}, {"_published": {"80/tcp": "ingress"}}, ""),
        ({"swarm_published": [TARGET], "swarm_services": [admin("9000:80"), admin("80:80", name="other")]}, {}, ""),
        ({"swarm_published": [{**LIMIT, "port": 22}], "swarm_services": [admin("2222:22")]}, {}, ""),
    ],
    ids=["target", "protocol", "on purpose", "range", "port of a team", "port of another entry", "SSH"],
)
def test_a_limit_needs_the_published_port(way: str, variables: Any, swarm: Any, kind: str) -> None:
    found = judge_ports(run_with(swarm, variables, **WAYS[way]), "m1")
    assert [name for name, texts in found._asdict().items() if texts] == [kind] * bool(kind)


@pytest.mark.parametrize(
    ("in_force", "options", "kinds"),
    [([], {}, ["problems"]), ([TARGET], {}, ["faults"]), ([], WAYS["service"], ["faults"]), ([], {"selection": {"action": "restart"}}, [])],
    ids=["new limit", "old limit", "deploy", "restart"],
)
def test_a_port_that_was_open_before_stops_only_a_new_limit(in_force: Any, options: Any, kinds: list[str]) -> None:
    run = run_with({**OPEN, "_limits": in_force}, {"swarm_published": [TARGET]}, active=["m1"], **options)
    assert [name for name, texts in judge_ports(run, "m1")._asdict().items() if texts] == kinds


def test_the_role_firewall_refuses_a_limit_of_the_target_port() -> None:
    run = run_with(OPEN, {"swarm_published": [TARGET]}, **role("firewall"))
    assert "Set `port: 9000`" in apply_firewall_rules.problems(run)[0]
    converged = run_with({**OPEN, "_limits": [TARGET]}, {"swarm_published": [TARGET]}, **role("firewall"))
    assert not apply_firewall_rules.problems(converged) and after_firewall(converged, {})["faults"]


def test_site_fails_again_for_a_node_that_its_limit_excludes() -> None:
    swarm, options = {**OPEN, "_limits": [LIMIT]}, {"targeted": ["m1"], "active": ["m1"]}
    (request,) = run_with(swarm, {}, **options).hosts.limits
    run = run_with(swarm, {"__firewall_limits": {"results": [{**LACKS, "firewall_request": request}]}}, **options)
    (fault,) = limit_verdict.judge_limits(run)["faults"]
    assert fault.startswith("w1: swarm_published limits 9000/tcp")


@pytest.mark.parametrize("variables", [{}, {"swarm_published": []}], ids=["no variable", "kept limit"])
def test_a_host_that_joins_gets_the_limits_that_have_no_entry(variables: Any) -> None:
    manager = {**report(1, "manager", live_manager=True), "nodes": NODES[:1], **ON_OLD_PORT}
    hosts = {"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2)}}
    assert apply_firewall_rules(run_of(hosts, "w1", variables))["published"] == [OLD]
    (request,) = run_of(hosts, common=variables, **role("cluster")).hosts.limits
    assert (request["host"], request["limits"], request["opens"]) == ("w1", [OLD], ["9001/tcp"])


@pytest.mark.parametrize(
    ("of_worker", "port", "is_refused"),
    [
        ({}, "9000:80", True),
        ({"swarm_published": []}, "9000:80", True),
        ({"swarm_published": [PUBLIC]}, "9000:80", False),
        ({}, {"published_port": 9000, "target_port": 80, "mode": "host"}, False),
    ],
)
def test_a_port_of_the_mesh_needs_its_limit_on_each_node(of_worker: Any, port: Any, is_refused: bool) -> None:
    manager = {"live_manager_info": {**report(1, "manager", live_manager=True), "nodes": NODES, "_published": {}}}
    hosts = {"m1": {**manager, "swarm_published": [LIMIT]}, "w1": {"live_manager_info": report(2, "worker"), **of_worker}}
    problems = judge_ports(run_of(hosts, common={"swarm_services": [admin(port)]}), "m1").problems
    assert ["limits 9000/tcp on m1, but the routing mesh also answers on w1" in text for text in problems] == [True] * is_refused


@pytest.mark.parametrize(
    ("variables", "is_refused"),
    [({"swarm_published": []}, True), ({}, False), ({"swarm_published": [], "swarm_services": [admin("9000:80")]}, False)],
    ids=["retired", "without limits", "public in the inventory"],
)
def test_a_rollback_does_not_open_a_retired_port(variables: Any, is_refused: bool) -> None:
    manager = {"live_manager_info": {**report(1, "manager", live_manager=True), "nodes": NODES, "_published": {}, "_limits": []}}
    run = run_of({"m1": manager}, common={"swarm_services": [admin()], **variables}, selection={"action": "rollback"})
    sides = {"before": {"admin": {"publish": []}}, "after": {"admin": {"publish": [{"target_port": 80, "published_port": 9000}]}}}
    problems = plan_limits(run, {"m1": {"services": {"phase": "services", **plan_with("services", **sides)}}})["problems"]
    assert ["it opens 9000/tcp again to any client" in text for text in problems] == [True] * is_refused


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(
    ("variables", "swarm", "is_refused"),
    [
        ({}, {}, True),
        ({"engine_daemon": {"ip": "10.0.0.1", "dns": "{{ later }}"}}, {}, True),
        ({}, {"_published": {"9000/tcp": "host"}}, True),
        ({"swarm_published": [LIMIT]}, {}, False),
        ({"swarm_published": [PUBLIC]}, {}, False),
        ({}, OPEN, False),
        ({"engine_daemon": {"ip": "0.0.0.0"}}, {}, False),
        ({"engine_daemon": {"ip": None}}, {}, False),
        ({"swarm_services": [admin({"published_port": 9000, "target_port": 80, "mode": "host"})]}, {}, False),
    ],
    ids=["new", "undefined neighbor", "from host mode", "limited", "on purpose", "old", "all addresses", "removed", "host mode"],
)
def test_the_address_of_the_engine_does_not_hide_a_port_of_the_mesh(way: str, variables: Any, swarm: Any, is_refused: bool) -> None:
    run = run_with(swarm, {"engine_daemon": {"ip": "127.0.0.1"}, "swarm_published": [], **variables}, **WAYS[way])
    problems = judge_ports(run, "m1").problems
    assert [all(word in text for word in ("engine_daemon", "9000/tcp", "swarm_published")) for text in problems] == [True] * is_refused
    assert run.hosts.limits or way != "role" or not is_refused
