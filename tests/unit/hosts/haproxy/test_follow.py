# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backends follow the swarm, and never lead to another service."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import parse, servers_in, with_backends
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.deploys import Changes, module_warnings, titles
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.follow import Edge, leads_to, other_addresses
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.limits import blocked_edges
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.plan import lost_routes
from fakes.edge import API, NODES, OF_1_7, WIKI, node, role_plan, service, swarm, written
from fakes.effects import plan_with
from fakes.site import report, run_of, site

MOVED_WIKI = service("wiki", 8083, host="wiki.test")


def edge_of(text, state):
    return Edge(parse(text), state, other_addresses(parse(text), state, {}))


def followed(text, state, *entries):
    edge = edge_of(text, state)
    return with_backends(text, edge.backends(replace(edge, swarm=state.after(entries))), "swarm1", edge.addresses)


def servers(text, name):
    """The servers of a service, as "NUMBER OF THE NODE:PORT"."""
    return " ".join(server.endpoint.removeprefix("10.97.0.1") for server in servers_in(parse(text).backends[f"service:{name}"]))


@pytest.mark.parametrize(
    ("constraint", "expected"),
    [
        ("node.hostname != node1", "2:80 3:80"),
        ("node.labels.zone == a", "1:80 3:80"),
        ("node.role == worker", "3:80"),
        ("engine.labels.disk == ssd", "1:80 2:80 3:80"),
    ],
)
def test_host_mode_lists_the_nodes_that_have_or_can_get_a_task(constraint, expected):
    nodes = [node(1, labels={"zone": "a"}), *NODES[1:]]
    assert servers(written(swarm(service("api", 80, "host", constraint, host="a"), nodes=nodes)), "api") == expected


@pytest.mark.parametrize(("constraints", "expected"), [((), "3:8082"), (("node.hostname == node1",), "2:8082 3:8082")])
def test_nodes_on_which_another_service_can_take_the_port_are_left_out(constraints, expected):
    plan = role_plan(swarm(API, service("admin", 8082, "host", *constraints), admin=1))
    assert servers(plan["configuration"], "api") == expected
    assert "admin can publish port 8082 on the same nodes" in plan["warnings"][0]


def test_neither_another_program_nor_haproxy_itself_becomes_a_server():
    assert servers(written(swarm(), occupied=["10.97.0.12:8082"]), "api") == "1:8082 3:8082"
    assert servers(written(swarm(service("api", 80, "host", host="a")), node_id="id-node1"), "api") == "2:80 3:80"


def test_the_role_lists_its_routes():
    assert role_plan(swarm(API))["routes"] == ["  api.test -> service api, port 8082 on node1, node2, node3"]


@pytest.mark.parametrize("text", [OF_1_7, written(swarm())], ids=["1.7.0", "today"])
@pytest.mark.parametrize(
    "state",
    [swarm(), swarm(nodes=NODES[:2], api=1), swarm(API, MOVED_WIKI), swarm(nodes=[*NODES, node(4)])],
    ids=["unchanged", "removed node", "new port", "new node"],
)
def test_a_followed_file_equals_a_new_one(text, state):
    assert not parse(text).is_edited
    assert followed(text, state) == written(state)


def test_settings_and_addresses_that_only_the_role_had_stay():
    variables = {"addresses": {"node1": "192.0.2.1"}, "http_port": 81, "extra_config": "backend own\n    server x 192.0.2.9:80"}
    readdressed = swarm(nodes=[node(1), node(2, address="10.98.0.12"), node(3)])
    assert followed(written(swarm(), **variables), readdressed) == written(readdressed, **variables)
    assert other_addresses(parse(OF_1_7.replace("10.97.0.11", "192.0.2.1")), swarm(), {}) == {"node1": "192.0.2.1"}


@pytest.mark.parametrize("away", [{"state": "down"}, {"availability": "drain"}])
def test_a_node_that_is_away_stays_and_gets_the_new_port(away):
    state = swarm(API, MOVED_WIKI, nodes=[node(1, **away), *NODES[1:]])
    assert followed(written(swarm()), state) == written(swarm(API, MOVED_WIKI))


def test_a_stale_node_is_no_server():
    state = swarm(nodes=[node(1, id="old", state="down"), node(1, address="10.97.0.19"), node(2, id="older", state="down"), *NODES[1:]])
    assert servers(followed(OF_1_7, state), "wiki") == "9:8081 2:8081 3:8081"


def test_a_deploy_has_the_old_and_the_new_port_until_it_ends():
    during = followed(OF_1_7, swarm(), MOVED_WIKI)
    assert servers(during, "wiki") == "1:8081 2:8081 3:8081 1:8083 2:8083 3:8083"
    assert followed(during, swarm()) == written(swarm())
    assert followed(during, swarm(API, MOVED_WIKI)) == written(swarm(API, MOVED_WIKI))


@pytest.mark.parametrize(
    "ports", [[{}], [{"target_port": 81}], [{"published_port": 8090}, {"published_port": 8081}]], ids=["chosen", "new target", "two"]
)
def test_a_route_keeps_its_servers_if_docker_chooses_its_port_or_it_gets_a_second_one(ports):
    target = WIKI["ports"][0]["target_port"]
    entry = {"name": "wiki", "publish": [{"target_port": target, **port} for port in ports]}
    assert lost_routes(swarm(), swarm().after([entry])) == []
    assert followed(written(swarm()), swarm(), entry) == written(swarm())


def test_a_server_goes_before_another_service_gets_its_port():
    text = written(swarm())
    assert servers(followed(text, swarm(), service("admin", 8082, "host", "node.hostname == node1")), "api") == "2:8082 3:8082"
    assert servers(followed(text, swarm(), MOVED_WIKI, service("admin", 8081)), "wiki") == "1:8083 2:8083 3:8083"
    assert servers(followed(text, swarm(API, service("admin", 8081))), "wiki") == ""


def test_the_plan_knows_the_route_whose_port_another_service_takes():
    assert Changes({"wiki": WIKI}, {"wiki": MOVED_WIKI}).displaced_routes == []
    assert titles(Changes({"wiki": WIKI}, {"wiki": MOVED_WIKI, "admin": service("admin", 8081)}).displaced_routes) == "wiki.test"


def test_the_routing_mesh_must_not_take_the_port_of_a_tcp_route():
    database = {**service("db", 8102), "labels": {"io.meshwork.edge.mode": "tcp", "io.meshwork.edge.listen": "9000"}}
    edge = edge_of(written(swarm(database)), swarm(database))
    (problem,) = edge.covered_listeners(swarm(database, service("admin", 9000)))
    assert problem.startswith("service admin: HAProxy listens on port 9000 of a node for service db")
    assert not list(edge.covered_listeners(swarm(service("db", 8102), service("admin", 9000))))


def test_no_path_is_checked_while_a_deploy_changes_it():
    old, new = (service("wiki", 8081, host="wiki.test", check=path) for path in ("/healthz", "/ready"))
    during = followed(written(swarm(old)), swarm(old), new)
    assert "httpchk" not in during
    assert followed(during, swarm(new)) == written(swarm(new))
    assert followed(during, swarm(old)) == written(swarm(old))


def test_a_deploy_that_docker_will_refuse_takes_no_server():
    assert followed(written(swarm()), swarm(), service("admin", 8081)) == written(swarm())


def test_a_renamed_service_keeps_its_route_and_a_wrong_label_changes_nothing():
    renamed = swarm(API, {**MOVED_WIKI, "name": "docs_wiki"})
    assert servers(followed(OF_1_7, renamed), "wiki") == "1:8083 2:8083 3:8083"
    assert edge_of(OF_1_7, renamed).missing_routes() == []
    assert followed(written(swarm()), swarm(API, service("wiki", 8081, hots="wiki.test"))) == written(swarm())


def test_each_kind_of_route_is_read_back():
    kinds = [{"host": "*.test", "path": "/a,/b/c"}, {"path": "/d"}, {"path": "/"}, {}]
    services = [service(f"s{index}", 9000 + index, **labels) for index, labels in enumerate(kinds)]
    services[-1]["labels"] = {"io.meshwork.edge.mode": "tcp", "io.meshwork.edge.listen": "7000"}
    state = swarm(*services)
    assert edge_of(written(state), state).missing_routes() == []
    assert titles(edge_of(OF_1_7, state).missing_routes()) == "*, *.test/a, *.test/b/c, */d, port 7000"


def test_the_edge_of_another_swarm_and_an_edited_file_are_known():
    assert leads_to(parse(OF_1_7), "swarm1", swarm(), {})
    assert not leads_to(parse(OF_1_7), "swarm2", swarm(nodes=[node(1, address="10.98.0.11")]), {})
    assert not leads_to(parse(written(swarm())), "swarm2", swarm(), {})
    assert parse(OF_1_7 + "listen own\n").is_edited


def test_a_module_names_the_routes_that_it_moves():
    (warning,) = module_warnings([plan_with("services", {"wiki": WIKI}, {"wiki": MOVED_WIKI})])
    assert warning.endswith("until you run the playbook edge: wiki.test.")
    assert module_warnings([plan_with("services", {"wiki": WIKI}, {"wiki": {**WIKI, "image": "app:2"}})]) == []


def test_the_role_removes_no_route_of_another_swarm():
    own = vars(parse(written(swarm())))
    of_other = {**own, "swarm": "production"}
    assert "would lose its routes: wiki.test." in role_plan(swarm(API), configured=of_other)["problems"][0]
    assert role_plan(swarm(), configured=of_other)["problems"] == []
    assert role_plan(swarm(API), configured=own)["problems"] == []


@pytest.mark.parametrize(("leaving", "is_refused"), [("10.0.0.7", True), ("10.0.0.8", False)])
def test_an_edge_host_must_not_lose_its_routes_with_its_place_among_the_peers(leaving, is_refused):
    limit = {"port": "8081", "protocol": "tcp", "sources": ["peers"]}
    diff = {"before": {"in force": {"peers": ["10.0.0.1", leaving]}}, "after": {"in force": {"peers": ["10.0.0.1"]}}}
    manager = {
        "live_manager_info": {**report(1, "manager", live_manager=True), "_limits": [limit]},
        "site_host_plan": {"plans": {"firewall": plan_with("firewall", **diff)}},
    }
    common = {
        "groups": {"all": ["m1", "e1"], "swarm": ["m1"], "swarm_managers": ["m1"], "edge": ["e1"]},
        "live_manager_host": "m1",
        "swarm_published": [limit],
        "swarm_services": [{key: WIKI[key] for key in ("name", "image", "publish", "labels")}],
    }
    hosts = {"m1": {**common, **manager}, "e1": {"ansible_host": "10.0.0.7"}}
    problems, warnings = blocked_edges(replace(run_of({"m1": hosts["m1"]}), site=site(hosts, common["groups"])))
    assert ("lack the edge host e1" in str(problems), warnings) == (is_refused, [])
