# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions under which a service gets a published port."""

from __future__ import annotations

from .test_taken_ports import judged


def test_the_routing_mesh_takes_ssh_also_on_nodes_without_a_task():
    assert "SSH port of m1" in judged("22/tcp", placement={"constraints": ["node.role == worker"]})[0]
