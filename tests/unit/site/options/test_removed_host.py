# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host whose node was removed by force has one problem, which the role cluster reports."""

from dataclasses import replace

from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import judge_member_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import update_nodes

from ...operations.test_changed_addresses import swarm


def test_the_plan_of_the_nodes_leaves_it_out():
    run = replace(swarm("m1 w1 w2", {}), planning=True)
    assert [entry["name"] for entry in update_nodes(run)["nodes"]] == ["m1", "w1", "w2"]
    run.info_of("m1")["nodes"].pop()
    assert [problem.partition(":")[0] for problem in judge_member_states(run)["problems"]] == ["w2"]
    assert [entry["name"] for entry in update_nodes(run)["nodes"]] == ["m1", "w1"]
