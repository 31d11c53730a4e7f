# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `_prepare`, with the module networks in place of those that would change the machine of the test."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._site import apply_host
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read_plans import deploy_module

from ...base.core.test_reconcile import new_swarm


@pytest.fixture
def prepare(run_module, monkeypatch):
    monkeypatch.setattr(apply_host, "MODULES", {"networks": deploy_module("networks")})
    engine = new_swarm()

    def run(*entries, check=False):
        modules = [{"name": "networks", "options": {"networks": [entry]}} for entry in entries]
        outcomes = run_module("_prepare", engine, {"modules": modules}, check=check)["outcomes"]
        return outcomes, {network["Name"] for network in engine.get("/networks")} & {"first", "second"}

    return run


def test_each_module_runs_and_has_its_own_result(prepare):
    outcomes, created = prepare({"name": "first"}, {"name": "first"}, {"name": "second"})
    assert [outcome["changed"] for outcome in outcomes] == [True, False, True]
    assert created == {"first", "second"}


def test_no_module_runs_after_a_failure(prepare):
    (outcome,), created = prepare({"name": "first", "subnets": [{"subnet": "none"}]}, {"name": "second"})
    assert outcome["failed"]
    assert created == set()


def test_check_mode_reaches_each_module(prepare):
    outcomes, created = prepare({"name": "first"}, {"name": "second"}, check=True)
    assert [outcome["changed"] for outcome in outcomes] == [True, True]
    assert created == set()
