# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a message names the tasks that a run waits for."""

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import describe_tasks


def test_a_task_that_cannot_start_has_the_words_of_the_engine():
    running = {"ServiceID": "s", "Slot": 1, "NodeID": "n", "Status": {"State": "running"}}
    rejected = {**running, "Slot": 2, "Status": {"State": "rejected", "Err": "No such image: shop:1"}}
    text = describe_tasks([running, rejected], {"s": "shop"}, {"n": "node1"})
    assert "shop.1 on node1 (running)" in text and "shop.2 on node1 (rejected: No such image: shop:1)" in text
