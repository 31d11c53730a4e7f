# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A process on the controller renews the lock of an operation, from its note to its last task."""

import time

import pytest

from . import conftest
from .conftest import Node

HOSTS = {"m1": Node("manager"), "m2": Node("manager"), "m3": Node("manager")}


@pytest.fixture(autouse=True)
def lock_is_free(monkeypatch):
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "_lock": {"lock": "held"}})


def test_another_manager_renews_the_lock_while_the_first_one_reboots(play, tmp_path):
    done = play("reboot", HOSTS, "--limit", "m1")
    calls = [(call.host, call.options["step"] if call.module == "_lock" else call.module) for call in done.calls]
    (other,) = {host for host, name in calls if name == "nodes"}
    assert calls.index(("m1", "take")) < calls.index((other, "nodes")), done.output
    assert {("m1", "renew"), (other, "renew"), ("m1", "release"), (other, "release")} <= set(calls)
    assert [call.options["required"] for call in done.calls if call.options.get("step") == "take"] == [True]
    time.sleep(3)
    log = (tmp_path / "log").read_text()
    time.sleep(3)
    assert (tmp_path / "log").read_text() == log and "abandon" not in log


def test_a_repair_continues_without_the_lock_and_warns(play, monkeypatch):
    answers = conftest.answers
    no_lock = {"lock": "", "problem": "The run cannot lock the swarm."}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "_lock": no_lock})
    hosts = {"m1": Node("manager"), "w1": Node()}
    nodes = [conftest.listed(name, node, hosts) for name, node in hosts.items()]
    old = {**nodes[1], "id": "old", "state": "down", "labels": {"io.meshwork.swarm.readdress": "w1 worker active - -"}}
    done = play("readdress", hosts, listing={"nodes": [*nodes, old]}, readdress_firewall=False)
    assert done.returncode == 0, done.output
    assert {call.options["required"] for call in done.calls if call.options.get("step") == "take"} == {False}
    assert "m1: The run cannot lock the swarm. This playbook repairs the swarm, so it continues." in done.text
