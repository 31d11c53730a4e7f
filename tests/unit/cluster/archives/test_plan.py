# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans for a backup and a restore: their order, and when they are refused."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.bridge_subnets import LocalAddresses
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.model import ArchivedNode, Manifest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.plan import (
    RequestedState,
    Source,
    Target,
    plan_backup,
    plan_restore,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node

LIVE = Membership("active", "n1", "10.0.0.11", "c1", control=True)


def nodes(*states: str) -> tuple[object, ...]:
    """Managers n1, n2 ... that are "leader", "reachable" or "unreachable"."""
    return tuple(
        read_node(
            {
                "ID": f"n{number}",
                "Version": {"Index": 1},
                "Spec": {"Role": "manager", "Availability": "active"},
                "ManagerStatus": {"Reachability": "unreachable" if state == "unreachable" else "reachable", "Leader": state == "leader"},
            }
        )
        for number, state in enumerate(states, 1)
    )


def manifest(autolock: bool = False, managers: int = 1) -> Manifest:
    members = tuple(ArchivedNode(f"n{number}", f"node{number}", "manager", f"10.0.0.1{number}") for number in range(1, managers + 1))
    return Manifest("c1", "n1", "node1", "10.0.0.11", "20.10.24", autolock, "2026-11-20T15:28:42Z", members)


@pytest.mark.parametrize(
    ("states", "problem"),
    [
        (["reachable", "leader", "reachable"], ""),
        (["reachable", "leader", "unreachable"], "the swarm would lose its majority: 1 of 3 managers reachable, a majority is 2"),
        (["reachable", "leader"], "the swarm would lose its majority: 1 of 2 managers reachable, a majority is 2"),
        (["leader"], "this is the only manager"),
        (["reachable", "leader", "reachable", "reachable", "unreachable"], ""),
    ],
)
def test_a_backup_costs_the_majority_only_if_that_is_allowed(states: list[str], problem: str) -> None:
    source = Source(LIVE, manifest(), nodes(*states))  # type: ignore[arg-type]
    plan = plan_backup("/root/a", False, source)
    assert (problem in plan.problems[0].reason) if problem else not plan.problems
    assert not plan_backup("/root/a", True, source).problems
    assert [step.action for step in plan.steps] == ["stop", "archive", "start"]


def test_with_autolock_the_manager_is_unlocked_and_without_it_the_step_names_the_cleartext() -> None:
    three = nodes("reachable", "leader", "reachable")
    locked = plan_backup("/root/a", False, Source(LIVE, manifest(True), three))  # type: ignore[arg-type]
    assert [step.action for step in locked.steps] == ["stop", "archive", "start", "unlock"]
    assert not locked.warnings
    assert "in cleartext" in plan_backup("/root/a", False, Source(LIVE, manifest(), three)).steps[1].impact  # type: ignore[arg-type]


def test_a_worker_cannot_be_backed_up() -> None:
    assert plan_backup("/root/a", True, Source(Membership("active", "n9"))).problems


@pytest.mark.parametrize(
    ("requested", "target", "actions", "problem"),
    [
        (RequestedState("/a"), Target(Membership(), manifest(), "/s"), ["stop", "restore", "start"], ""),
        (RequestedState("/a"), Target(LIVE, manifest(), "/s", True), None, "is in a swarm (state active, node n1)"),
        (RequestedState("/a"), Target(Membership(), manifest(), "/s", True), None, "/s is not empty"),
        (RequestedState("/a"), Target(Membership("active", "n7"), manifest(), "/s", True), None, "is in a swarm (state active, node n7)"),
        (
            RequestedState("/a", replace=True),
            Target(Membership("active", "n7"), manifest(), "/s", True),
            ["stop", "move", "restore", "start"],
            "",
        ),
        (RequestedState("/a"), Target(Membership(), manifest(True), "/s"), None, "the archive is encrypted with the unlock key"),
        (RequestedState("/a", unlock_key="k"), Target(Membership(), manifest(True), "/s"), ["stop", "restore", "start"], ""),
    ],
)
def test_a_restore_replaces_other_state_only_if_that_is_requested(
    requested: RequestedState, target: Target, actions: list[str] | None, problem: str
) -> None:
    plan = plan_restore(requested, target, "before")
    assert all(problem in found.reason for found in plan.problems)
    assert bool(plan.problems) == bool(problem)
    if actions is not None:
        assert [step.action for step in plan.steps] == actions
        assert plan_restore(requested, plan.after, "before").steps == ()


AGAIN = ["stop", "move", "restore", "start"]
GROWN = replace(LIVE, managers=(("n1", "10.0.0.11:2377"), ("n2", "10.0.0.12:2377")))


@pytest.mark.parametrize(
    ("membership", "record", "without_replace", "with_replace"),
    [
        (GROWN, "", None, AGAIN),
        (GROWN, "under way", [], []),
        (Membership(), "under way", AGAIN, AGAIN),
        (LIVE, "ended", [], AGAIN),
        (GROWN, "ended", None, AGAIN),
    ],
    ids=["made the backup", "interrupted", "interrupted outside of the swarm", "restored before", "has other managers since"],
)
def test_a_repeated_restore_is_known_by_its_record(
    membership: Membership, record: str, without_replace: list[str] | None, with_replace: list[str]
) -> None:
    target = Target(membership, manifest(), "/s", True, is_from_archive=bool(record), is_under_way=record == "under way")
    plans = [plan_restore(RequestedState("/a", replaces), target, "before") for replaces in (False, True)]
    assert [None if plan.problems else [step.action for step in plan.steps] for plan in plans] == [without_replace, with_replace]


def test_docker_gwbridge_avoids_the_ssh_client_before_the_restored_node_starts() -> None:
    target = Target(Membership(), manifest(), "/s", local=LocalAddresses("172.18.5.9"))
    first = plan_restore(RequestedState("/a"), target, "before").steps[0]
    assert first.call.body["IPAM"]["Config"] == [{"Subnet": "172.19.0.0/16"}]
