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
    missing = [node for node in inventory.nodes() if node_id(node) not in members]
    assert not missing, f"these hosts are not in the swarm: {', '.join(missing)}"
    assert len(members) == len(inventory.nodes()), f"the swarm has {len(members)} nodes, but the inventory has {len(inventory.nodes())}"


@pytest.mark.parametrize("node", inventory.nodes())
def test_a_node_is_ready_in_its_role(node: str) -> None:
    assert node_id(node), f"{node} is in no swarm"
    state = swarm.manager().check_output("docker node inspect --format '{{.Status.State}} {{.Spec.Role}}' %s", node_id(node))
    expected = f"ready {inventory.nodes()[node]['role']}"
    assert state == expected, f"{node} is a {state}, but must be a {expected}"
