# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The findings of doctor on hosts whose hostnames are not their names in the inventory."""

from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from fakes.evidence import recorded

from .findings import diagnose
from .test_data import move_volume


def renamed():
    """Return the evidence of node1 to node3, which the inventory calls server1 to server3."""
    hosts = recorded()
    move_volume(hosts)
    return {name.replace("node", "server"): evidence for name, evidence in hosts.items()}


def test_a_fix_has_the_hostnames_that_docker_needs():
    (found,) = diagnose(renamed())
    assert found.host == "server2"
    assert "server3 (node3)" in found.impact
    assert "`node.hostname == node3` and give up the new data with the label meshwork.swarm.abandon=node2." in found.fix


def test_the_node_of_a_host_that_does_not_answer_has_its_name():
    hosts = renamed()
    membership = hosts["server3"]["membership"]
    hosts["server3"] = {"error": "no route to host", "unreachable": True, "address": membership["node_addr"]}
    assert read_cluster(hosts).host_name(membership["node_id"]) == "server3"
