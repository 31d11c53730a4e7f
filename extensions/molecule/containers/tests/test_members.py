# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The swarm has the hosts of the inventory, with their roles."""

import inventory
import pytest
import swarm


def node_id(node: str) -> str:
    return swarm.host(node).check_output("docker info --format '{{.Swarm.NodeID}}'")


def test_the_swarm_has_exactly_the_hosts_of_the_inventory() -> None:
    members = swarm.manager().check_output("docker node ls --quiet").split()
    assert sorted(members) == sorted(map(node_id, inventory.nodes()))


@pytest.mark.parametrize("node", inventory.nodes())
def test_a_node_is_ready_in_its_role(node: str) -> None:
    state = swarm.manager().check_output("docker node inspect --format '{{.Status.State}} {{.Spec.Role}}' %s", node_id(node))
    assert state == f"ready {inventory.nodes()[node]['role']}"
