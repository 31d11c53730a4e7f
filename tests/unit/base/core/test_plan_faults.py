# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A module applies its steps, and then fails for the faults of its plan."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Problem
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.apply import NetworksWork

from .test_reconcile import new_swarm

FAULT = Problem("network back", "it leaks", "seal it")


@pytest.fixture(autouse=True)
def with_fault(monkeypatch):
    plan = NetworksWork.plan
    monkeypatch.setattr(NetworksWork, "plan", lambda work, found: replace(plan(work, found), faults=(FAULT,)))


def test_the_steps_are_applied_and_each_run_fails(run_module):
    engine = new_swarm()
    for changed in (True, False):
        result = run_module("networks", engine, {"networks": [{"name": "back"}]})
        assert (result["failed"], result["changed"], result["msg"]) == (True, changed, "network back: it leaks. Seal it.")
