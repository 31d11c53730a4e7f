# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs that change what a route depends on, with an edge host that version 1.7.0 configured."""

import json
from dataclasses import asdict, replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import parse, servers_in
from fakes.edge import API, OF_1_7, WIKI, service, swarm

from .conftest import CHANGED, Node

MANAGERS = {f"node{number}": Node("manager") for number in (1, 2, 3)}
GROUPS = {"swarm_managers": list(MANAGERS), "edge": ["e1"]}
CONFIGURED = {**asdict(parse(OF_1_7)), "swarm": "swarm1"}
READ = {"configured": CONFIGURED, "running": CONFIGURED["digest"], "open": [], "failing": {}}
EDGE = Node(swarm="", results={"_edge_host": READ, "_edge_reload": {"changed": True}})
MOVED_WIKI = service("wiki", 8083, host="wiki.test")
NEW_PORT = {"*": {"*": {}, "services": {**CHANGED, "diff": [{"before": {"wiki": WIKI}, "after": {"wiki": MOVED_WIKI}}]}}}
ENTRIES = [{"name": "wiki", "image": "app:1", "publish": ["8083:8080"], "labels": WIKI["labels"]}]


@pytest.fixture
def run(play, tmp_path):
    def run_playbook(playbook, *arguments, edge=EDGE, nodes=MANAGERS, state=None, plans=NEW_PORT, **variables):
        if isinstance(playbook, list):
            (tmp_path / "own.yml").write_text(json.dumps([{"hosts": "swarm_managers", "gather_facts": False, "tasks": playbook}]))
            playbook = "own.yml"
        state = state or swarm()
        options = {"groups": GROUPS, "parent": "all", "plans": plans, "listing": {"services": state.services, "tasks": state.tasks}}
        return play(playbook, {**nodes, "e1": edge}, *arguments, **options, **{"swarm_services": ENTRIES, **variables})

    return run_playbook


def role(name, **options):
    return [{"ansible.builtin.include_role": {"name": f"meshwork.swarm.{name}", **options}}]


def order(done, module):
    return [call.module for call in done.calls if call.module in (module, "_edge_reload")]


def first_servers(done, name):
    update = next(call.options["update"] for call in done.calls if call.module == "_edge_reload")
    return servers_in(update["backends"][f"service:{name}"])


def test_the_edge_gets_the_other_nodes_before_a_node_is_drained(run):
    done = run("remove_node", removal_node="node3")
    assert (done.returncode, order(done, "nodes")) == (0, ["_edge_reload", "nodes", "nodes", "_edge_reload"]), done.output
    assert [server.address for server in first_servers(done, "api")] == ["10.97.0.11", "10.97.0.12", "10.97.0.13"]


@pytest.mark.parametrize(
    ("words", "fails"),
    [(["site"], False), (["site"], True), (["service", "-e", "service=wiki"], True), ([role("services")], True)],
    ids=["site", "failed site", "failed service", "failed role"],
)
def test_the_edge_gets_a_new_port_before_the_deploy_and_follows_its_result(run, words, fails):
    done = run(*words, nodes={**MANAGERS, "node1": Node("manager", refusing="services" if fails else "")})
    assert (bool(done.returncode), order(done, "services")) == (fails, ["_edge_reload", "services", "_edge_reload"]), done.output
    assert {server.port for server in first_servers(done, "wiki")} == {8081, 8083}


def test_a_new_image_needs_no_edge_host(run):
    diff = [{"before": {"wiki": WIKI}, "after": {"wiki": {**WIKI, "image": "app:2"}}}]
    done = run("service", service="wiki", plans={"*": {"*": {}, "services": {**CHANGED, "diff": diff}}})
    assert done.of("services") and "e1" not in dict(done.runs), done.output


@pytest.mark.parametrize(
    ("arguments", "edge", "reason"),
    [
        (["--limit", "swarm_managers"], EDGE, "--limit excludes this host"),
        ([], replace(EDGE, refusing="_edge_reload"), "The host has refused"),
    ],
)
def test_the_last_line_names_the_routes_of_a_host_that_was_not_updated(run, arguments, edge, reason):
    done = run("site", *arguments, edge=edge, state=swarm(API, MOVED_WIKI))
    assert (done.returncode == 0) == bool(arguments) and f"e1: HAProxy does not follow this run ({reason})" in done.text, done.output
    assert "Next: Update the routes that can fail on e1 (api.test, wiki.test): ansible-playbook" in done.text, done.output
    assert bool(done.of("_edge_reload")) != bool(arguments)


def test_an_unreachable_edge_host_does_not_stop_a_deploy(run):
    done = run("site", edge=replace(EDGE, up=False))
    assert done.returncode == 0 and done.of("services"), done.output
    assert "(Ansible cannot reach this host). These routes can fail until you run the playbook edge: wiki.test." in done.text


def test_the_plan_names_the_routes_that_a_limit_leaves_behind(run):
    done = run("site", "--check", "--limit", "swarm_managers")
    assert "until you run the playbook edge: wiki.test." in done.text and not done.changes, done.output


def test_a_dead_a_misled_and_a_missing_route_are_findings(run):
    edge = replace(EDGE, results={"_edge_host": {**READ, "failing": {"service:api": "it answers with status 503"}}})
    state = swarm(API, MOVED_WIKI, service("shop", 8081, host="shop.test"), api=1)
    shown = "{% for each in __edge_answers.findings %}{{ each.id }} {{ each.subject }}: {{ each.seen }}. {{ each.fix }}. {% endfor %}"
    done = run([*role("edge", tasks_from="ask"), {"debug": {"msg": shown}}], "--limit", "node1", edge=edge, state=state)
    assert "F197 route api.test: it answers with status 503. Run the playbook edge." in done.text, done.output
    assert "F198 route wiki.test: it leads to service shop at 10.97.0.11:8081" in done.text
    assert "F197 route shop.test: HAProxy does not have this route." in done.text


TWO_PORTS = [*MOVED_WIKI["ports"], {**MOVED_WIKI["ports"][0], "published_port": 9100, "target_port": 9100}]
AMBIGUOUS = {**WIKI, "ports": TWO_PORTS, "publish": TWO_PORTS}


@pytest.mark.parametrize("playbook", ["site", role("services")], ids=["site", "role"])
def test_a_deploy_that_leaves_a_route_without_its_port_is_refused(run, playbook):
    plans = {"*": {"*": {}, "services": {**CHANGED, "diff": [{"before": {"wiki": WIKI}, "after": {"wiki": AMBIGUOUS}}]}}}
    done = run(playbook, plans=plans, swarm_services=[{**ENTRIES[0], "publish": TWO_PORTS}])
    assert done.returncode and not done.of("services"), done.output
    assert "Otherwise, the route wiki.test fails." in done.text


def test_a_route_without_its_port_is_a_finding(run):
    edge = replace(EDGE, results={"_edge_host": {**READ, "failing": {"service:wiki": "it answers with status 503"}}})
    tasks = [*role("edge", tasks_from="ask"), {"debug": {"msg": "{{ __edge_answers.findings[0].fix }}"}}]
    done = run(tasks, "--limit", "node1", edge=edge, state=swarm(API, AMBIGUOUS))
    assert "Select one with the label io.meshwork.edge.port." in done.text, done.output


@pytest.mark.parametrize("playbook", ["site", role("live_manager") + role("firewall")], ids=["site", "role"])
@pytest.mark.parametrize(("source", "is_refused"), [("peers", True), ("0.0.0.0/0", False)])
def test_a_limit_must_admit_the_edge(run, playbook, source, is_refused):
    plans = {"*": {"*": {}, "firewall": CHANGED}}
    done = run(playbook, plans=plans, swarm_published=[{"port": 8083, "sources": [source]}])
    assert ("lack the edge host e1" in done.text, bool(done.returncode)) == (is_refused, is_refused), done.output
    assert bool(done.of("firewall")) != is_refused
