# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles readdress, recover and reset hand their decisions to the modules, and accept their old variables with one warning."""

import pytest

from .conftest import Node, Play, listed


def test_an_interrupted_move_is_completed(play: Play) -> None:
    hosts = {"m1": Node("manager"), "w1": Node()}
    nodes = [listed(name, node, hosts) for name, node in hosts.items()]
    old = {**nodes[1], "id": "old", "state": "down", "labels": {"io.meshwork.swarm.readdress": "w1 worker pause - -", "disk": "ssd"}}
    done = play("readdress", hosts, listing={"nodes": [*nodes, old]}, readdress_firewall=False, readdress_allow_unencrypted=True)
    assert [call.options["nodes"] for call in done.calls if call.module == "nodes"] == [
        [{"id": "id-w1", "name": "w1", "role": "worker", "availability": "pause", "labels": {"disk": "ssd"}}],
        [{"id": "old", "state": "absent", "_away": "rejoin"}],
    ], done.output


def test_a_recovery_removes_the_named_node(play: Play) -> None:
    hosts = {"m1": Node("manager"), "w1": Node(up=False)}
    done = play(
        "recover", hosts, recover_node="m1", recover_confirmation="force a new cluster", recover_leader_timeout=0, recover_remove="w1"
    )
    assert done.changes == [("m1", "cluster"), ("m1", "nodes")], done.output
    assert done.of("cluster")["m1"]["advertise_addr"] == "10.97.0.11"
    assert done.of("nodes")["m1"]["nodes"] == [{"id": "id-w1", "state": "absent"}]


@pytest.mark.parametrize(
    ("playbook", "variables"),
    [
        ("recover", {"recover_node": "m1", "recover_confirmation": "force a new cluster"}),
        ("reboot", {"reboot_node": "m1", "swarm_allow_interruption": True}),
    ],
)
def test_the_only_manager_calls_the_nodes_that_have_forgotten_it(play: Play, playbook: str, variables: dict[str, object]) -> None:
    rebooted = {"work": "reboot", "action": "", "engine_version": "", "restart_containerd": False}
    hosts = {"m1": Node("manager", results={"_wait": {"addresses": ["10.97.0.12"]}, "_upgrade": rebooted}), "w1": Node()}
    done = play(playbook, hosts, **variables)
    assert done.of("_repair")["m1"]["repairs"][0]["commands"] == [["join-gossip", "10.97.0.12"]], done.output
    assert done.returncode != 0 and "m1: this manager is outside of the gossip" in done.text


def test_hosts_without_a_live_manager_are_reset(play: Play) -> None:
    done = play("reset", {"m1": Node("manager", leader=False), "w1": Node()}, reset_confirmation="remove the swarm", reset_firewall=False)
    assert (done.returncode, done.changes[:2]) == (0, [("w1", "membership"), ("m1", "membership")]), done.output
    assert sorted(done.changes[2:]) == [("m1", "file"), ("w1", "file")]
    assert "[WARNING]" not in done.text, done.output


def test_a_lost_manager_outside_of_the_limit_does_not_end_a_reboot_without_a_word(play: Play) -> None:
    hosts = {"m1": Node("manager"), "m2": Node("manager"), "m3": Node("manager", up=False), "w1": Node()}
    done = play("reboot", hosts, "--check", "--limit", "w1")
    assert done.returncode == 0 and "1. w1 (worker, active): reboot" in done.text, done.output
