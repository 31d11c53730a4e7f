# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A manager is installed again, and the swarm still lists its old node."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import why_not_now
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import across_hosts as site_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import after_swarm, demoted_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.removal_role.tasks import plan_removal, remove_node_outcome
from fakes.engine import FakeEngine
from fakes.site import report, run_of


@pytest.fixture
def reinstalled(run_module):
    """The leader of three managers, the old node of node3, its new Engine, and the options of a join."""
    leader = FakeEngine()
    run_module("cluster", leader, {})
    options = {"role": "manager", "remote_addrs": ["10.0.0.11:2377"], "join_token": leader.get("/swarm")["JoinTokens"]["Manager"]}
    for number in (2, 3):
        engine = FakeEngine(f"10.0.0.1{number}", f"node{number}", hosts=leader.hosts)
        run_module("membership", engine, options)
    old = leader.swarm.nodes[engine.node_id]
    old["Status"]["State"] = "down"
    return leader, old, FakeEngine("10.0.0.13", "node3", hosts=leader.hosts), options


def test_the_old_node_is_unreachable_although_its_address_answers(run_module, reinstalled):
    leader, old, new, options = reinstalled
    new.do(Call("POST", "/swarm/join", body={"RemoteAddrs": options["remote_addrs"], "JoinToken": options["join_token"]}))
    nodes = run_module("cluster_info", leader, {"gather": ["nodes"]})["nodes"]
    assert [node["id"] for node in nodes if node["reachability"] == "unreachable"] == [old["ID"]]
    assert "2 of 4 managers are reachable" in why_not_now(nodes, leader.node_id)


def test_the_module_demotes_the_old_node_after_its_join(run_module, reinstalled):
    _leader, old, new, options = reinstalled
    assert not run_module("membership", new, options)["failed"]
    assert "ManagerStatus" not in old
    assert not run_module("membership", new, options)["changed"]


def node(number, **values):
    listed = {"id": f"n{number}", "hostname": f"m{number}", "address": f"10.0.0.{number}", "role": "manager", "leader": number == 1}
    return {**listed, "state": "ready", "reachability": "reachable", "availability": "active", "labels": {}, **values}


def hosts(third="", **old):
    nodes = [node(1), node(2), node(3, **{"id": "old", "state": "down", "reachability": "unreachable", **old})]
    if third:
        nodes.append(node(3))
    roles = enumerate(("manager", "manager", third), 1)
    return {f"m{number}": {"live_manager_info": {**report(number, role, hostname=f"m{number}"), "nodes": nodes}} for number, role in roles}


@pytest.mark.parametrize("old", [{}, {"hostname": "before"}, {"address": "10.0.0.99"}, {"state": "ready"}])
def test_the_old_node_loses_its_vote_before_the_join(old):
    run, plans = run_of(hosts(**old)), {"m1": {}, "m2": {}, "m3": {}}
    states = site_plans._plan_members(run, plans)
    assert [step["description"] for step in plans["m3"]["membership"]["steps"]] == [
        "demote the old node old of this host, which still counts for the majority",
        "join the swarm as a manager",
    ]
    assert "stays in the list of nodes. Remove" in states["warnings"][0]
    result = after_swarm(run, {})
    assert result["tasks"] == ["old_managers.yml", "join_managers.yml", "join.yml"]
    assert result["_old_nodes"] == [{"id": "old", "name": "m3", "role": "worker"}]


def test_an_old_node_from_an_earlier_join_is_demoted_too():
    assert demoted_nodes(run_of(hosts("manager"))) == {"old": "m3"}


@pytest.mark.parametrize("old", [{"hostname": "other", "address": "10.0.0.99"}, {"role": "worker", "reachability": ""}])
def test_other_nodes_stay_as_they_are(old):
    assert demoted_nodes(run_of(hosts(**old))) == {}


def test_a_manager_that_is_off_can_have_the_same_hostname():
    run = run_of({**hosts(address="10.0.0.4"), "m4": {}}, active=["m1", "m2", "m3"])
    assert demoted_nodes(run) == {}


def test_the_removal_of_the_old_node_leaves_its_host_alone():
    variables = {"removal_node": "old", "groups": {"all": ["m1", "m2", "m3"]}}
    plan = plan_removal(run_of(hosts("manager"), common=variables))
    assert plan["servers"] == ["old"]
    outcome = str(remove_node_outcome(run_of(hosts("manager"), common={**variables, "removal_plan": plan})))
    assert "m3 stays in the swarm" in outcome and "firewall" not in outcome
