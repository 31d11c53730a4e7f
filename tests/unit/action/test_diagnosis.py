# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which findings the action plugin diagnosis confirms."""

from typing import Any
from unittest.mock import MagicMock

import pytest
from ansible_collections.meshwork.swarm.plugins.action import _diagnosis as diagnosis
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from fakes.evidence import recorded


def test_a_problem_that_has_changed_its_name_gets_a_third_diagnosis(monkeypatch: pytest.MonkeyPatch) -> None:
    hosts = recorded()
    hosts["node2"]["kernel"]["parameters"]["net/ipv4/ip_forward"] = "0"
    monkeypatch.setattr(diagnosis, "all_evidence", lambda _variables: hosts)
    monkeypatch.setattr(diagnosis, "current_run", MagicMock(side_effect=SwarmError("swarm_networks is not a list")))

    def run(**options: Any) -> dict[str, Any]:
        return diagnosis.ActionModule(MagicMock(args=options, async_val=0), *(MagicMock() for _argument in range(4))).run()

    other = [{"id": "F102", "host": "node2", "subject": "Docker Engine"}]
    second = run(confirm=other, last=False)
    assert not second["confirmed"]
    assert run(confirm=second["findings"]) == {"failed": True, "msg": "1 problem found on node2."}
    last = run(confirm=other)
    assert (last["findings"], last["confirmed"]) == ([], True)
    assert [(note["kind"], note["text"]) for note in last["notes"]] == [
        ("not_checked", "swarm_networks is not a list"),
        ("hint", "only the last diagnosis found: 0"),
    ]


def test_a_cause_that_only_the_longer_watch_finds_confirms_the_failed_check(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(diagnosis, "all_evidence", lambda _variables: recorded("running-tasks"))
    monkeypatch.setattr(diagnosis, "current_run", MagicMock(side_effect=SwarmError("no inventory")))
    answer = {"name": "check proxy:8080/", "service": "proxy", "state": "failed"}
    options = {"confirm": [{"id": "F146", "host": "swarm", "subject": "service proxy"}], "fail": False}
    action = diagnosis.ActionModule(MagicMock(args=options, async_val=0), *(MagicMock() for _argument in range(4)))
    result = action.run(task_vars={"__doctor_checks": {"send": True}, "checks_found": {"results": [answer]}})
    assert [(finding["id"], finding["subject"]) for finding in result["findings"]] == [("F144", "service proxy")]
