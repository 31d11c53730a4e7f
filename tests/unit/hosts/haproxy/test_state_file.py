# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""HAProxy must be able to read its state file with SELinux."""

from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import with_backends


def test_the_file_of_1_8_moves_beside_the_configuration():
    old = "# managed\nglobal\n    server-state-file /run/meshwork-swarm-edge/servers.state\n    log /dev/log local0\n"
    lines = with_backends(old, {}, "swarm1", {}).splitlines()
    assert [line.split()[1] for line in lines if "server-state-file" in line] == ["/etc/meshwork-swarm-edge/servers.state"]
