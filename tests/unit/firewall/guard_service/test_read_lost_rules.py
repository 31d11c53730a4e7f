# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the kernel has the rules of a firewalld that uses iptables."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.firewalld_policy import SETS
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_lost_rules import StoredRules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import Layer

JUMP = "-A INPUT -j INPUT_POLICIES\n"
ALLOW = f"-A IN_swarm_allow -p tcp -m set --match-set {SETS[4]} src -m tcp --dport 7946 -j ACCEPT\n"


@pytest.mark.parametrize(
    ("saved", "lost"),
    [
        (f"*filter\n{JUMP}{ALLOW}", []),
        (f"*filter\n{JUMP.replace('-j', '-m comment --comment zones -g')}{ALLOW}", []),
        (f"*filter\n{ALLOW}", [4]),
        (f"*filter\n{JUMP}", [4]),
        (f"*filter\n{JUMP}*mangle\n{ALLOW}", [4]),
    ],
    ids=["complete", "another form of the jump", "no jump", "no policy", "the set only in another table"],
)
def test_the_policy_needs_its_jump_and_its_rules(host, monkeypatch, saved, lost):
    monkeypatch.setattr(netlink, "nftables_chains", list)
    stored = StoredRules(host)
    stored.backends, stored.saved = {"firewalld": {4: Layer()}}, {4: saved}
    assert stored.lost_by_firewalld() == lost
