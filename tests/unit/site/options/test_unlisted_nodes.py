# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which nodes a run calls unlisted, and which of their ports open. It never advises to remove the node of a host."""

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import OwnPlay
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import after_firewall
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.unlisted_nodes import Unlisted, unlisted_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.removal_role.tasks import check_node_is_down, plan_removal
from fakes.site import report, run_of

MANAGER = {"id": "n1", "address": "10.0.0.1", "hostname": "m1", "role": "manager", "state": "ready", "availability": "active", "labels": {}}
WORKER = {**MANAGER, "id": "n2", "address": "10.0.0.2", "hostname": "w1", "role": "worker"}
OTHER = {**WORKER, "id": "n9", "address": "10.0.0.9", "hostname": "other"}
TRANSLATED = {**WORKER, "address": "192.0.2.2", "hostname": "ip-2"}
LIMIT = {"port": 8080, "sources": ["peers"]}
READ = report(2, "worker", hostname="w1")


def swarm(nodes: Any, worker: Any = READ, in_force: Any = (), **variables: Any) -> Any:
    manager = {**report(1, "manager", live_manager=True, hostname="m1"), "nodes": [MANAGER, *nodes]}
    manager.update(_published={"8080/tcp": "ingress"}, _limits=list(in_force))
    return run_of({"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": worker}}, common=variables)


@pytest.mark.parametrize(
    ("nodes", "worker"),
    [
        ([WORKER, {**OTHER, "os": "windows"}], READ),
        ([WORKER, {**WORKER, "id": "old", "state": "down"}], READ),
        ([TRANSLATED], {}),
        ([{**WORKER, "state": "down"}], report(2, hostname="new")),
    ],
    ids=["Windows", "stale", "unread host", "reinstalled host"],
)
def test_these_nodes_are_not_unlisted(nodes: Any, worker: Any) -> None:
    assert unlisted_nodes(swarm(nodes, worker, swarm_published=[LIMIT])) == Unlisted()


def test_a_clone_with_the_hostname_of_a_host_is_unlisted() -> None:
    (removal,) = unlisted_nodes(swarm([WORKER, {**OTHER, "hostname": "w1"}])).removals
    assert "removal_node=n9" in removal


def test_no_command_removes_a_node_that_can_be_an_unread_host() -> None:
    found = unlisted_nodes(swarm([TRANSLATED, OTHER], {}))
    (warning,) = found.warnings
    assert not found.removals and "no host for 1 of these nodes" in warning and "removal_node" not in warning


def host_mode(constraint: str) -> dict[str, Any]:
    publish = [{"published_port": 8080, "target_port": 80, "mode": "host"}]
    return {"swarm_services": [{"name": "web", "image": "web:1", "publish": publish, "placement": {"constraints": [constraint]}}]}


@pytest.mark.parametrize(
    ("case", "is_open"),
    [
        ({}, False),
        ({"swarm_published": [{**LIMIT, "port": "8000-8100"}]}, True),
        ({"swarm_published": [{**LIMIT, "port": 9000}]}, False),
        ({"in_force": [LIMIT]}, True),
        ({"in_force": [LIMIT], "swarm_published": []}, False),
        ({"swarm_published": [LIMIT], **host_mode("node.role == manager")}, False),
        ({"swarm_published": [LIMIT], **host_mode("node.role == worker")}, True),
    ],
    ids=["no limit", "range", "not published", "kept limit", "removed limit", "host mode elsewhere", "host mode there"],
)
def test_the_role_firewall_fails_for_a_limited_port_of_the_node(case: Any, is_open: bool) -> None:
    run = replace(swarm([WORKER, OTHER], **case), own_play=OwnPlay("firewall"))
    faults = after_firewall(run, {}).get("faults", [])
    assert [fault.startswith("other (worker") and "can reach 8080/tcp" in fault for fault in faults] == [True] * is_open


def test_a_node_whose_host_has_just_left_is_removed_without_force() -> None:
    variables = {"removal_node": "other", "groups": {"all": ["m1", "w1"]}}
    plan = plan_removal(swarm([WORKER, OTHER], **variables))

    def check(state: str) -> Any:
        return check_node_is_down(swarm([], removal_plan=plan, __removal_nodes={"nodes": [{**OTHER, "state": state}]}, **variables))

    assert check("down") == {}
    with pytest.raises(SwarmError, match="other: this node is ready"):
        check("ready")


def test_a_manager_that_is_down_without_a_vote_is_called_down() -> None:
    found = unlisted_nodes(swarm([WORKER, {**OTHER, "role": "manager", "state": "down"}], swarm_published=[LIMIT]))
    assert "other (manager, 10.0.0.9)" in found.warnings[0] and "It is down" in found.warnings[0]
    assert "Whenever its Docker runs, a port without its limit is open" in found.open_ports[0]
