# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions under which a network is created, kept or removed."""

from __future__ import annotations

import pytest
from fakes.engine import FakeEngine


@pytest.fixture
def run(run_module):
    """Runs a module on the manager of a new swarm."""
    engine = FakeEngine()
    run_module("cluster", engine, {})
    return lambda module, **options: run_module(module, engine, options)


def test_exclusive_keeps_an_ingress_network_of_the_collection(run):
    assert run("ingress_network", mtu=1400)["changed"]
    result = run("networks", networks=[{"name": "back"}], exclusive=True)
    assert not result["failed"]
    assert [step["action"] for step in result["steps"]] == ["create"]


def test_the_removal_of_a_network_is_refused_if_one_of_its_services_stays(run):
    run("networks", networks=[{"name": "back"}])
    run("services", services=[{"name": name, "image": "app:1", "networks": [{"name": "back"}]} for name in ("web", "api")])
    result = run("networks", networks=[{"name": "back", "state": "absent"}], planned_services={"web": []})
    assert "in use by" in result["msg"]
