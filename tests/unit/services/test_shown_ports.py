# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of a task hides the values of its environment, except the number of a port."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.logs import printable


def test_only_the_number_of_a_port_stays_readable():
    environment = ["PORT=8080", "DB_PORT=5432", "PIN=4711", "PASSPORT=12345", "API_PORT=s3cret"]
    task = {"Spec": {"ContainerSpec": {"Env": environment}}}

    assert printable("127.0.0.1:8080 5432 4711 12345 s3cret", task) == ["127.0.0.1:8080 5432 (hidden) (hidden) (hidden)"]
