# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Today's code reads the files that 1.10.0 writes for Docker's backend nftables. test_outgoing.py reads its outgoing rules."""

from pathlib import Path

import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import RemoveFile
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.firewall_backend import (
    DROP_IN,
    RULES_FILE,
    BackendFacts,
    return_steps,
)

FILES = yaml.safe_load(Path(__file__).with_name("version_1_10_0.yml").read_text())["docker_nftables"]
FACTS = BackendFacts(drop_in=FILES[DROP_IN], rules=FILES[RULES_FILE], has_table=True)


def test_the_files_tell_what_protects_each_address_family():
    assert (FACTS.filters(4), FACTS.keeps_policy(4)) == (True, False)
    assert (FACTS.filters(6), FACTS.keeps_policy(6)) == (False, True)


def test_the_return_to_iptables_removes_the_files_and_restores_the_policy():
    (step,) = return_steps(FACTS)
    assert step.call.actions[0].argv == ("iptables", "--wait", "-P", "FORWARD", "DROP")
    assert {action.path for action in step.call.actions if isinstance(action, RemoveFile)} == set(FILES)
