# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the labels of a node, and the mark of a stack with `prune: false`, as version 3.0.0 stores them."""

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import own_labels

from ..services.test_whole_entries import FULL, WEB, Swarm


def test_the_labels_of_a_node():
    record = '{"disk": "ac8d8342", "zone": "ac8d8342"}'
    assert own_labels({"io.meshwork.swarm.labels": record, "zone": "a", "disk": "changed", "rack": "a"}) == {"zone": "a"}


def test_a_part_of_a_stack(run_module):
    swarm = Swarm(run_module)
    swarm.task(FULL)
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["Labels"]["io.meshwork.swarm.defined-by"] = "part of stack"
    assert not run_module("services", swarm.engine, {"services": [{**WEB, "_defined_by": "stack"}]})["failed"]
    assert "publish" not in swarm.options()
