# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An upgrade has flushed the rules of Docker only if their jumps are gone."""

import re
from types import SimpleNamespace

from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_jumps import read_jumps
from fakes.evidence import RECORDED

SAVED = (RECORDED / "engine-29.7" / "node1.iptables").read_text()


def jumps(saved):
    return read_jumps(SimpleNamespace(has=lambda _program: True, run=lambda _command: SimpleNamespace(output=saved)))


def test_other_names_of_the_chains_are_no_loss():
    assert jumps(re.sub("DOCKER(?!-USER)", "MOBY", SAVED)) == jumps(SAVED)


def test_the_flush_of_each_chain_is_a_loss():
    for chain in ("FORWARD", "PREROUTING", "OUTPUT"):
        assert jumps(SAVED) - jumps(re.sub(f"-A {chain} .*\n", "", SAVED))


def test_a_comment_in_a_jump_is_no_loss():
    assert jumps(SAVED.replace(" -j DOCKER", " -m comment --comment docker -j DOCKER")) == {"FORWARD", "PREROUTING", "OUTPUT"}
