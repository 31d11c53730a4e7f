# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kernel modules that a file of modprobe.d blocks."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.blocked_modules import find_blocks
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import FEATURES, OPTIONS, FeatureError, parse_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.observed import Observed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host

FILE = "/etc/modprobe.d/dirtyfrag.conf"
BLOCKS = find_blocks({FILE: "install esp4 /bin/false\nblacklist esp4\ninstall rxrpc /bin/false\n"})


def plan(encrypted, loaded=(), **errors):
    defaults = {name: entry.get("default") for name, entry in OPTIONS.items()}
    features = {feature.name: errors.get(feature.name) for feature in FEATURES}
    return plan_host(
        parse_host({**defaults, "encrypted": encrypted}), Observed("6.12", loaded=frozenset(loaded), features=features, blocks=BLOCKS)
    )


def test_the_problem_names_the_file_and_no_package():
    (problem,) = [
        str(problem) for problem in plan(True, esp=FeatureError("Requested type not found")).problems if "kernel 6.12" in str(problem)
    ]
    assert f"{FILE} blocks the module esp4 with `install esp4 /bin/false`" in problem
    assert "boot a fixed kernel first" in problem
    assert "without `encrypted`" in problem
    assert "modules-extra" not in problem


@pytest.mark.parametrize("encrypted", [True, False])
def test_a_loaded_module_that_the_next_boot_lacks(encrypted):
    assert any(FILE in str(fault) for fault in plan(encrypted, loaded=["esp4"]).faults) == encrypted


@pytest.mark.parametrize(
    "files",
    [
        {FILE: "# install esp4 /bin/false\n"},
        {FILE: "install esp4 /sbin/modprobe --ignore-install esp4\n"},
        {FILE: "", "/usr/lib/modprobe.d/dirtyfrag.conf": "install esp4 /bin/false\n"},
    ],
    ids=["a comment", "a command that loads it", "a hidden file"],
)
def test_lines_that_block_nothing(files):
    assert find_blocks(files) == {}
