# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of playbooks before the first change: hosts in another swarm, and hosts outside of --limit."""

from pathlib import Path
from typing import Any

import pytest
from fakes.archives import archive_in

from .conftest import CHECKOUT, Node, Play

ONE = {"m1": Node("manager"), "w1": Node(), "w2": Node()}
THREE = {"m1": Node("manager"), "m2": Node("manager"), "m3": Node("manager"), "w1": Node()}
NEW = Node(swarm="")
FRONT = {"name": "front", "subnets": [{"subnet": "10.20.1.0/24"}]}
BACK = {"name": "back", "subnets": [{"subnet": "10.20.2.0/24"}]}


@pytest.mark.parametrize("tag", ["firewall", "engine,host", "nodes"])
def test_a_host_in_another_swarm_stops_the_run_before_any_change(play: Play, tag: str) -> None:
    done = play("site", {**ONE, "m2": Node("manager", "other")}, "--tags", tag)
    assert (
        "m2: this host is in another swarm (node id-m2, managers 10.97.0.14:2377), not in the swarm of m1. Check its ansible_host"
        in done.text
    )
    assert done.changes == []


def test_a_swarm_without_managers_of_the_inventory_is_not_changed(play: Play) -> None:
    groups = {"swarm_managers": ["m1"], "swarm_workers": ["other"]}
    done = play("site", {"m1": NEW, "other": Node("manager", "other")}, "--tags", "firewall", groups=groups)
    assert "other: this host manages a swarm, but no host of the managers' group is in this swarm (node id-other)" in done.text
    assert done.changes == []


@pytest.mark.parametrize("tag", ["nodes", "firewall"])
def test_an_empty_managers_group_stops_the_run(play: Play, tag: str) -> None:
    groups = {"managers": ["m1", "m2", "m3"], "swarm_workers": ["w1"]}
    done = play("site", THREE, "--tags", tag, groups=groups)
    assert "The managers' group of the inventory has no hosts." in done.text
    assert done.changes == []


def test_a_run_for_one_worker_uses_the_state_of_its_managers(play: Play) -> None:
    nodes = {name: Node(node.role, port=4790, variables={"swarm_labels": {"zone": name}}) for name, node in ONE.items()}
    done = play("site", nodes, "--limit", "w2", "--tags", "firewall,cluster,nodes,services", swarm_services=[{"name": "web"}])
    assert done.returncode == 0, done.output
    assert done.changes == [("w2", "firewall"), ("m1", "nodes")]
    assert done.of("firewall")["w2"]["data_path_port"] == 4790
    assert [node["name"] for node in done.of("nodes")["m1"]["nodes"]] == ["w2"]
    assert "nodes ~ swarm update node w2: labels (zone added)" in done.text


def test_a_worker_whose_managers_are_down_is_not_changed(play: Play) -> None:
    done = play("site", {**ONE, "m1": Node("manager", up=False)}, "--limit", "w2", "--tags", "firewall")
    assert (
        "w2: this host is in a swarm, but none of its managers answered as a live manager (node id-w2, managers 10.97.0.11:2377)"
        in done.text
    )
    assert done.changes == []


def test_a_new_host_joins_only_if_all_firewalls_can_accept_it(play: Play) -> None:
    nodes = {**ONE, "w3": NEW, "gone": Node(up=False)}
    refused = play("site", nodes, "--limit", "w3", "--tags", "cluster")
    message = "w3: the firewalls of all nodes must accept a new host before it joins. Add to --limit: m1, w1, w2, gone."
    assert message in refused.text
    assert refused.changes == []
    joined = play("site", nodes, "--limit", "!gone", "--tags", "cluster")
    assert ("w3", "membership") in joined.changes, joined.output


def test_no_swarm_is_created_without_a_manager_in_the_run(play: Play) -> None:
    done = play("site", {"m1": NEW, "w1": NEW}, "--limit", "w1", groups={"swarm_managers": ["m1"], "swarm_workers": ["w1"]})
    assert "There is no swarm yet, and no manager is in this run. Add to --limit: m1." in done.text
    assert done.changes == []


def test_a_new_network_requires_the_addresses_of_every_node(play: Play) -> None:
    limit = ("--limit", "m1", "--tags", "networks")
    same = play("site", ONE, *limit, swarm_networks=[FRONT], listing={"networks": [FRONT]})
    assert same.changes == [("m1", "networks")], same.output
    done = play("site", ONE, *limit, swarm_networks=[FRONT, BACK], listing={"networks": [FRONT]})
    assert "networks back: their subnets must be free on every node, but these nodes are not in this run: w1 (10.97.0.12), w2" in done.text
    assert done.changes == []


@pytest.mark.parametrize(
    ("limit", "nodes", "message"),
    [
        (("--limit", "m1"), THREE, "These nodes of the swarm are up, but not in this run: m2 (10.97.0.12), m3 (10.97.0.13), w1"),
        ((), {**ONE, "w2": Node("manager", "other")}, "w2: this host is in another swarm"),
    ],
)
def test_a_swarm_is_only_removed_from_all_hosts(play: Play, limit: tuple[str, ...], nodes: dict[str, Node], message: str) -> None:
    done = play("reset", nodes, *limit, reset_confirmation="remove the swarm", listing={"services": [{"name": "web"}]})
    assert message in done.text
    assert done.changes == []


def test_a_swarm_is_removed_without_a_lost_node(play: Play) -> None:
    nodes = {**ONE, "w2": Node(up=False)}
    listing = {"services": [{"name": "web", "stack": ""}]}
    done = play("reset", nodes, "--limit", "!w2", reset_confirmation="remove the swarm", listing=listing)
    assert done.changes[0] == ("m1", "services"), done.output
    assert {("m1", "membership"), ("w1", "membership")} <= set(done.changes)


RECOVERY = {"recover_node": "m1", "recover_confirmation": "force a new cluster", "recover_leader_timeout": 0}


@pytest.mark.parametrize(
    ("nodes", "variables", "message"),
    [
        (
            {"m1": Node("manager", leader=False), "m2": Node("manager"), "m3": Node("manager")},
            {},
            "The swarm has a leader, so it has not lost its majority: m2, m3 can manage it.",
        ),
        ({"m1": Node("manager", leader=False), "m2": Node("manager", up=False), "m3": Node("manager", up=False)}, {}, ""),
        (
            {
                "m1": Node("manager", leader=False, answering=("m1", "m2", "m3")),
                "m2": Node("manager", up=False),
                "m3": Node("manager", up=False),
            },
            {},
            "Without m1, they are still a majority, so a new cluster would be a second swarm.",
        ),
    ],
)
def test_a_new_cluster_is_not_forced_if_the_swarm_has_a_leader(
    play: Play, nodes: dict[str, Node], variables: dict[str, Any], message: str
) -> None:
    done = play("recover", nodes, "--limit", "m1", **RECOVERY, **variables)
    assert message in done.text
    assert done.changes == ([] if message else [("m1", "cluster")]), done.output


def test_managers_are_demoted_only_after_the_new_ones_have_joined(play: Play) -> None:
    groups = {"swarm_managers": ["m1", "n2"], "swarm_workers": ["m2", "m3"]}
    nodes = {"m1": Node("manager"), "m2": Node("manager"), "m3": Node("manager"), "n2": Node(up=False)}
    done = play("site", nodes, "--tags", "nodes", groups=groups)
    assert "m2, m3: not demoted, because these hosts of the managers' group did not answer as managers: n2. Make sure" in done.text
    assert "1 problem. Nothing was changed." in done.text
    assert done.changes == []


@pytest.mark.parametrize("playbook", sorted(path.stem for path in (CHECKOUT / "playbooks").glob("*.yml") if path.stem != "adopt"))
def test_a_misspelled_group_is_an_error(play: Play, playbook: str) -> None:
    done = play(playbook, {}, "-i", "node1,", groups={})
    assert (
        f"The inventory has no hosts in the {'group edge' if playbook == 'edge' else 'groups swarm_managers and swarm_workers'}"
        in done.text
    )
    assert done.returncode != 0, done.output


def test_an_inventory_without_hosts_is_an_error(play: Play) -> None:
    """Ansible only warns if the path of the inventory is wrong."""
    done = play("site", {}, groups={})
    assert "The inventory has no hosts. Set its path with -i. Nothing was changed." in done.text
    assert done.returncode == 2, done.output


def test_no_backup_is_restored_if_the_swarm_has_a_leader(play: Play, tmp_path: Path) -> None:
    done = play("restore", {**THREE, "new": NEW}, "--limit", "new", restore_node="new", restore_archive=str(archive_in(tmp_path)))
    assert "m1, m2, m3: managers of a running swarm" in done.text
    assert [module for _host, module in done.changes] == ["systemd_service"]


@pytest.mark.parametrize(
    ("playbook", "variables", "change"),
    [
        ("scale", {"scale_services": {"web": 3}}, ("m1", "services")),
        ("rotate", {"rotate_secrets": ["worker_token"]}, ("m1", "cluster")),
        ("remove_node", {"removal_node": "w1"}, ("m1", "nodes")),
    ],
)
def test_a_manager_outside_of_the_run_is_used(play: Play, playbook: str, variables: dict[str, Any], change: tuple[str, str]) -> None:
    done = play(playbook, ONE, "--limit", "w1", **variables)
    assert done.returncode == 0, done.output
    assert done.changes[0] == change


def test_a_node_is_not_drained_if_its_host_cannot_leave(play: Play) -> None:
    done = play("remove_node", ONE, "--limit", "m1", removal_node="w1")
    assert "w1: this host is not in this run, so it cannot leave the swarm. Add it to --limit" in done.text
    assert done.changes == []


def test_nodes_move_only_if_all_firewalls_are_in_the_run(play: Play) -> None:
    done = play("readdress", ONE, "--limit", "m1,w1")
    assert "These nodes of the swarm are up, but not in this run: w2 (10.97.0.13). Add to --limit: w2." in done.text
    assert done.changes == []


def test_a_backup_is_taken_from_a_manager_that_is_not_the_leader(play: Play) -> None:
    done = play("backup", THREE, "--limit", "m1")
    assert "m2: this manager is not in the run, so the role cannot back up its state. Add it to --limit" in done.text
    assert done.changes == []


def test_the_edge_reads_a_manager_outside_of_the_run(play: Play) -> None:
    groups = {"swarm_managers": ["m1", "m2"], "edge": ["e1"]}
    nodes = {"m1": Node("manager", up=False), "m2": Node("manager"), "e1": NEW}
    done = play("edge", nodes, "--limit", "e1", groups=groups, listing={"services": [], "tasks": []})
    reads = [(call.host, call.options.get("gather")) for call in done.calls if call.module == "cluster_info"]
    assert reads[:2] == [("m2", ["nodes", "interfaces"]), ("m2", ["nodes", "services", "tasks"])], done.output


def test_the_error_of_a_manager_outside_of_the_run_is_shown(play: Play) -> None:
    error = "No permission to access unix:///var/run/docker.sock."
    nodes = {"m1": Node("manager", error=error), "m2": Node("manager"), "w1": Node()}
    continued = play("scale", nodes, "--limit", "w1", scale_services={"web": 3})
    assert continued.changes == [("m2", "services")], continued.output
    assert f"m1: {error}" in continued.text and "ignored=0" in continued.text
    refused = play("scale", {**nodes, "m2": Node("manager", up=False)}, "--limit", "w1", scale_services={"web": 3})
    assert f"No manager of the inventory is a live manager of a swarm: m1 ({error}), m2 (" in refused.text
    assert refused.changes == []
