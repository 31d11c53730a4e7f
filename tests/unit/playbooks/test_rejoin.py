# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that has joined again must answer like the others, whatever it did before."""

import pytest

from . import conftest
from .conftest import Node, Play

TOKENS = {"join_tokens": {"worker": "token"}}


@pytest.mark.parametrize("problems", [[], ["port 80/tcp does not answer through its routing mesh"]])
def test_a_dead_port_fails_the_rejoin(play: Play, monkeypatch: pytest.MonkeyPatch, problems: list[str]) -> None:
    # the modules have one answer for all of their steps, so only the test of the mesh gets the problems
    answer = f'    if options.get("step") == "mesh":\n        answer = {{{{"problems": {problems!r}}}}}\n    if "_swarm" in answers:'
    monkeypatch.setattr(conftest, "PYTHON", conftest.PYTHON.replace('    if "_swarm" in answers:', answer))
    hosts = {"m1": Node("manager"), "w1": Node()}
    done = play("readdress", hosts, listing=TOKENS, readdress_rejoin="w1", readdress_firewall=False, swarm_allow_interruption=True)
    assert [call.host for call in done.calls if call.options.get("step") == "mesh"] == ["w1"], done.output
    assert (done.returncode != 0, "w1: this node has joined again, but port 80/tcp" in done.text) == (bool(problems),) * 2, done.output
