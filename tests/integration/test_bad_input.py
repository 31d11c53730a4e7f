# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user who may not open the socket of the Engine gets one message with the fix. The kernel and the Docker SDK word the error."""

import pytest
from stories.machines import Machines
from stories.playing import Ansible


@pytest.mark.usefixtures("unchanged")
def test_no_permission_on_the_socket(cluster: Machines, ansible: Ansible) -> None:
    options = {"networks": [{"name": "story"}]}
    message = ansible.module(cluster.manager, "networks", options, "--become", "--become-user", "nobody").refused()
    assert "No permission to access unix:///var/run/docker.sock" in message
    assert "become: true" in message and "group docker" in message
