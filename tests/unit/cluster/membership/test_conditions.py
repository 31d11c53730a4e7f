# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions under which a host joins, leaves, or changes another node."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.apply import MembershipWork
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.plan import (
    HostMembership,
    RequestedMembership,
    plan_membership,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.problems import NO_LEADER, own_problem
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.replaced_managers import demotion_steps, replaced_managers


def test_the_join_of_a_manager_waits_until_it_reaches_a_leader():
    work = SimpleNamespace(requested=RequestedMembership(role="manager"))
    assert MembershipWork.pending(work, HostMembership(Membership(state="active", node_id="n2", control=True, error="no leader")))


def test_a_manager_demotes_only_its_own_old_node():
    common = {"Version": {"Index": 1}, "Spec": {"Role": "manager"}, "ManagerStatus": {"Addr": "10.0.0.2:2377"}}
    nodes = [{**common, "ID": "old", "Status": {"State": "down"}}, {**common, "ID": "new", "Status": {"State": "ready"}}]
    assert (len(demotion_steps(nodes, "new")), len(demotion_steps(nodes, "other"))) == (1, 0)


def test_of_two_managers_with_one_address_the_ready_one_keeps_its_vote():
    common = {"ManagerStatus": {"Addr": "10.0.0.2:2377"}}
    restored = {**common, "ID": "restored", "Status": {"State": "ready"}, "CreatedAt": "2026-01-01"}
    newer = {**common, "ID": "newer", "Status": {"State": "down"}, "CreatedAt": "2026-02-01"}
    assert replaced_managers([restored, newer]) == {"newer": "restored"}


@pytest.mark.parametrize("state", ["active", "error", "locked", "pending"])
def test_the_key_unlocks_only_a_locked_manager(state):
    found = HostMembership(Membership(state=state, node_id="n1", control=True))
    plan = plan_membership(RequestedMembership(role="manager", unlock_key="key"), found)
    assert [step.action for step in plan.steps] == (["unlock"] if state == "locked" else [])


@pytest.mark.parametrize("state", ["active", "error"])
@pytest.mark.parametrize("answering", [1, 2, 3])
def test_a_recovery_is_advised_only_if_the_majority_does_not_answer(state, answering):
    managers = tuple((f"n{number}", f"10.0.0.{number}:2377") for number in (1, 2, 3))
    addresses = tuple(address for _id, address in managers[:answering])
    problem = own_problem(Membership(state=state, node_id="n1", error=NO_LEADER, managers=managers, answering=addresses))
    assert ("playbook recover" in problem.fix) == (answering == 1)


@pytest.mark.parametrize("is_manager", [True, False])
def test_any_error_of_an_active_manager_means_that_it_reaches_no_leader(is_manager):
    problem = own_problem(Membership(state="active", node_id="n1", control=is_manager, error="context deadline exceeded"))
    assert ("reaches no leader" in str(problem)) == is_manager
