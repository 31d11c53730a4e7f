# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new guard continues with the rules of Docker that the guard of 1.11.0 has seen."""

from pathlib import Path
from types import SimpleNamespace

import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.read_copy import read_memory

FILES = yaml.safe_load(Path(__file__).with_name("version_1_11_0.yml").read_text())


def test_the_policy_and_the_bridges_are_known():
    memory = read_memory(SimpleNamespace(read=FILES.get), 4)
    assert (memory.others.drops, sorted(memory.copy.networks)) == (True, ["docker0", "docker_gwbridge"])
    assert memory.others.chains["FORWARD"] == ["-j DOCKER-USER"]
