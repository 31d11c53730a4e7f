# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services are planned on the nodes and networks that the earlier phases of the run will leave."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.node_names import Identity
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.read_inventory import HOSTS

from .test_read import engine, entry, plan

__all__ = ["engine", "plan"]


@pytest.mark.parametrize(
    ("hostname", "constraint", "is_met"),
    [
        ("", "node.hostname == node2", True),
        ("node2", "node.hostname == node2", True),
        ("vm-17", "node.hostname == vm-17", True),
        ("vm-17", "node.hostname == node2", False),
        ("node2", "node.platform.os == linux", True),
    ],
)
def test_a_host_that_joins_in_this_run_can_meet_a_constraint(engine, plan, monkeypatch, hostname, constraint, is_met):
    monkeypatch.setitem(HOSTS, "node2", Identity("", hostname, "10.0.0.12"))
    web = {"name": "web", "image": "x", "placement": {"constraints": [constraint, "node.role == worker"]}}
    planned = plan(engine, entry("nodes", nodes=[{"id": "", "name": "node2"}]), entry("services", services=[web]))["services"]
    assert planned["problems"] == []
    assert ["The hostnames are node1, vm-17." in text for text in planned["warnings"]] == ([] if is_met else [True])
