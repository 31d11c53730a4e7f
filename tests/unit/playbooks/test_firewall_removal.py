# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The role firewall removes no rule while one host refuses it."""

from typing import Any

import pytest

from . import conftest
from .conftest import Play
from .test_own_plays import HOSTS, in_project, playbook

__all__ = ["in_project"]

ROLE = {"roles": ["meshwork.swarm.firewall"]}


@pytest.mark.parametrize("serial", [0, 1])
def test_the_last_host_stops_the_first_one(play: Play, monkeypatch: pytest.MonkeyPatch, serial: int) -> None:
    answers = conftest.answers

    def with_refusal(name: str, *arguments: Any) -> Any:
        refusal = {"firewall": {"failed": True, "msg": "ufw blocks ESP"}} if name == "w1" else {}
        return {**answers(name, *arguments), **refusal}

    monkeypatch.setattr(conftest, "answers", with_refusal)
    done = play(playbook({**ROLE, "serial": serial}), HOSTS, swarm_firewall_state="absent")
    assert done.returncode == 2, done.output
    assert "ufw blocks ESP" in done.text
    assert {call.check_mode for call in done.calls if call.module == "firewall"} == {True}


def test_without_a_refusal_each_host_changes(play: Play) -> None:
    done = play(playbook(ROLE), HOSTS, "--tags", "firewall", swarm_firewall_state="absent")
    assert done.returncode == 0, done.output
    runs = [(call.host, call.check_mode) for call in done.calls if call.module == "firewall"]
    assert sorted(runs) == [("m1", False), ("m1", True), ("w1", False), ("w1", True)]
