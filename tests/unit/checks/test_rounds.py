# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the checks of a round cost if nodes or applications are silent."""

from __future__ import annotations

import threading

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._checks import send
from ansible_collections.meshwork.swarm.plugins.module_utils._checks.answers import BLOCKED, FAILED, PASSED, Answer
from ansible_collections.meshwork.swarm.plugins.module_utils._checks.model import collect_checks
from ansible_collections.meshwork.swarm.plugins.module_utils._checks.targets import Target
from fakes.scheduling import SchedulingEngine

CHECKS = [{"service": f"w{number}", "port": 80} for number in range(10)]


def test_silent_applications_on_50_nodes_share_one_timeout(monkeypatch):
    checks = collect_checks(CHECKS, {}).by_name
    targets = [Target(Answer(name, node=str(node)), "127.0.0.1", 80) for name in checks for node in range(50)]
    all_wait = threading.Barrier(len(targets), timeout=60)

    def time_out(*_request):
        all_wait.wait()
        return FAILED, "no response"

    monkeypatch.setattr(send, "STALL_SECONDS", 0.01)
    monkeypatch.setattr(send, "send_check", time_out)
    assert [answer.state for answer in send.Sender(checks).send(targets)] == [FAILED] * 500


@pytest.fixture
def engine():
    simulated = SchedulingEngine.with_three_nodes()
    simulated.on_this_host = True
    return simulated


def release(tag):
    entries = []
    for number in range(10):
        publish = [{"target_port": 80, "published_port": 20000 + number}]
        entries.append({"name": f"w{number}", "image": f"app:{tag}", "publish": publish, "check_image": False})
    return {"services": entries, "_checks": CHECKS}


def test_a_silent_node_is_asked_only_before_the_change(run_module, engine, monkeypatch):
    rounds = []

    def answer(sender, targets):
        rounds.append((sender.takes_note, len(targets)))
        return [sender._answer(target, BLOCKED if target.answer.node == "node3" else PASSED, "") for target in targets]

    monkeypatch.setattr(send.Sender, "send", answer)
    run_module("services", engine, release(1))
    rounds.clear()
    note = run_module("_answers", engine, {"request": {"checks": CHECKS}})["survey"]
    assert not run_module("services", engine, release(2))["failed"]
    run_module("_answers", engine, {"request": {"checks": CHECKS, "before": note}})
    assert rounds == [(True, 60), (True, 30), (False, 20), (False, 40)]
