# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions under which a host joins, leaves, or changes another node."""

from __future__ import annotations

from types import SimpleNamespace

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.apply import MembershipWork
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.plan import HostMembership, RequestedMembership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.replaced_managers import demotion_steps


def test_the_join_of_a_manager_waits_until_it_reaches_a_leader():
    work = SimpleNamespace(requested=RequestedMembership(role="manager"))
    assert MembershipWork.pending(work, HostMembership(Membership(state="active", node_id="n2", control=True, error="no leader")))


def test_a_manager_demotes_only_its_own_old_node():
    common = {"Version": {"Index": 1}, "Spec": {"Role": "manager"}, "ManagerStatus": {"Addr": "10.0.0.2:2377"}}
    nodes = [{**common, "ID": "old", "Status": {"State": "down"}}, {**common, "ID": "new", "Status": {"State": "ready"}}]
    assert (len(demotion_steps(nodes, "new")), len(demotion_steps(nodes, "other"))) == (1, 0)
