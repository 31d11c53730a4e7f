# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The swarm lists nodes that are down, and whose hostname or address a live node has."""

import copy
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import node_name, untested_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.read import list_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.stale import stale_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_status import read_swarm
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_objects import READERS
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.scheduling import Candidates
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import why_not_now
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.across_hosts import plan_listed_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import demoted_nodes, judge_member_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.removal_role.tasks import plan_removal
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.check import same_machines
from fakes.engine import FakeEngine
from fakes.site import report, run_of

from ..membership.test_reinstalled_manager import hosts, node


def old(**values):
    return node(9, **{"id": "old", "state": "down", "role": "worker", "reachability": "", **values})


@pytest.mark.parametrize(
    ("values", "successor"),
    [
        ({"hostname": "m2"}, "n2"),
        ({"address": "10.0.0.2"}, "n2"),
        ({"hostname": "m1", "address": "10.0.0.2"}, "n2"),
        ({"hostname": "m2", "address": "10.0.0.2", "state": "unknown"}, "n2"),
        ({"hostname": "m2", "state": "unknown"}, None),
        ({"hostname": "m2", "state": "ready"}, None),
        ({}, None),
    ],
)
def test_which_node_is_stale(values, successor):
    assert stale_nodes([node(1), node(2), old(**values)]).get("old") == successor


@pytest.mark.parametrize("shared", [{"hostname": "ubuntu"}, {"address": "192.0.2.1"}])
def test_what_live_nodes_share_identifies_no_machine(shared):
    assert stale_nodes([node(1, **shared), node(2, **shared), old(**shared)]) == {}


def test_the_node_of_a_host_that_answers_is_not_stale():
    assert stale_nodes([node(1), old(hostname="m1")], in_use={"old"}) == {}


def test_a_live_host_is_not_called_untested_because_of_its_stale_node():
    assert untested_nodes([node(1), old(hostname="m1")], ["n1"]) == []


@pytest.fixture
def engine(run_module):
    """A manager, and a stale node with its hostname."""
    engine = FakeEngine()
    run_module("cluster", engine, {})
    twin = copy.deepcopy(engine.swarm.nodes[engine.node_id])
    del twin["ManagerStatus"]
    twin["Spec"]["Role"] = "worker"
    engine.swarm.nodes["old"] = {**twin, "ID": "old", "Status": {"State": "down", "Addr": "10.0.0.99"}}
    return engine


def test_a_message_has_the_id_of_a_stale_node(engine):
    assert sorted(map(node_name, list_nodes(engine))) == ["node1", "node1 (old node old)"]


def test_a_constraint_on_the_hostname_binds_a_service_to_the_live_node(engine):
    suitable = Candidates(list_nodes(engine)).suitable({"placement.constraints": ["node.hostname == node1"]})
    assert [each.id for each in suitable] == [engine.node_id]


def test_the_last_task_of_a_stale_node_does_not_count_as_running(run_module, engine):
    run_module("services", engine, {"services": [{"name": "agent", "image": "agent:1", "mode": "global"}]})
    service = {**engine.get("/services")[0], "ServiceStatus": {"RunningTasks": 2, "DesiredTasks": 1}}
    lost = {**engine.get("/tasks")[0], "NodeID": "old", "DesiredState": "shutdown"}
    recorded = {"/services": [service], "/tasks": [lost]}
    reader = SimpleNamespace(get=lambda path, query=None: recorded.get(path) or engine.get(path, query))
    assert read_swarm(reader)["services"][0]["running"] == 1
    assert READERS["services"](reader)[0]["running"] == 1


def test_a_rotation_of_the_ca_that_could_not_end_does_not_begin(run_module, engine):
    before = copy.deepcopy(engine.get("/swarm"))
    assert "removal_node=old" in run_module("cluster", engine, {"rotate": ["ca"]})["msg"]
    assert engine.get("/swarm") == before


def test_a_manager_behind_a_node_that_masquerades_keeps_its_vote(run_module, engine):
    off = engine.swarm.nodes["old"]
    off["Spec"]["Role"] = "manager"
    off["Description"]["Hostname"] = "behind"
    off["Status"]["Addr"] = "10.0.0.3"
    off["ManagerStatus"] = {"Addr": "10.9.0.4:2377", "Reachability": "unreachable"}
    (shown,) = [each for each in run_module("cluster_info", engine, {"gather": ["nodes"]})["nodes"] if each["id"] == "old"]
    run = run_of(hosts("manager", **shown))
    assert demoted_nodes(run) == {}
    assert judge_member_states(run)["warnings"] == []


def test_site_names_a_stale_node_with_the_address_of_a_host():
    run = run_of(hosts("manager", hostname="retired7", role="worker", reachability=""))
    (warning,) = judge_member_states(run)["warnings"]
    assert warning.startswith("m3: ") and "removal_node=old" in warning


def test_two_names_of_one_machine_get_no_advice_to_leave():
    inventory = hosts("manager", hostname="retired7", role="worker", reachability="")
    run = run_of({**inventory, "retired7": {**inventory["m3"], "ansible_host": "10.0.0.3"}})
    expected = (
        "m3, retired7: these hosts have the same address 10.0.0.3, so they are one machine. "
        "Keep one of them in the inventory, or correct their ansible_host."
    )
    assert judge_member_states(run)["problems"] == [expected]
    assert same_machines(run) == [expected]


@pytest.mark.parametrize("own", [{"ansible_port": 2222}, {"swarm_address": "10.1.0.2"}])
def test_one_address_can_lead_to_two_machines(own):
    second = {"live_manager_info": report(2), "ansible_host": "10.0.0.1", **own}
    assert same_machines(run_of({"m1": {"live_manager_info": report(1)}, "w2": second})) == []


@pytest.mark.parametrize("third", ["", "manager"])
def test_site_names_the_manager_that_was_lost_before_a_recovery(third):
    (warning,) = judge_member_states(run_of(hosts(third, reachability="")))["warnings"]
    assert "removal_node=old" in warning and "majority" not in warning


@pytest.mark.parametrize(("reachability", "role"), [("", None), ("unreachable", "worker")])
def test_only_a_manager_with_a_vote_is_demoted_before_its_removal(reachability, role):
    variables = {"removal_node": "old", "groups": {"all": ["m1", "m2", "m3"]}}
    (entry,) = plan_removal(run_of(hosts("manager", reachability=reachability), common=variables))["drain"]
    assert entry.get("role") == role


def test_that_manager_does_not_count():
    nodes = [node(1), node(2), old(role="manager")]
    assert plan_listed_nodes([{"id": "", "name": "m3", "role": "manager"}], nodes)["warnings"] == []
    assert why_not_now([*nodes, node(3)], "n1") == ""
