# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan that restarts a node with other addresses in the files of its Engine."""

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.addresses import Addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.node_addresses import (
    RequestedAddresses,
    StoredNode,
    plan_node_addresses,
)

OLD, NEW = "10.0.0.1", "10.0.0.21"
CREATED = {"LocalAddr": OLD, "RemoteAddr": "", "ListenAddr": "0.0.0.0:2377", "AdvertiseAddr": f"{OLD}:2377", "DataPathAddr": ""}
MANAGER = StoredNode(Membership("active", "m", OLD, control=True, managers=(("m", f"{OLD}:2377"),)), {**CREATED, "SubnetSize": 24})
WORKER = StoredNode(
    Membership("pending", "w", "10.0.0.2", managers=(("m", f"{OLD}:2377"),)),
    {**CREATED, "LocalAddr": "", "RemoteAddr": f"{OLD}:2377", "AdvertiseAddr": "10.0.0.2:2377"},
)


def actions(requested: RequestedAddresses, found: StoredNode) -> list[str]:
    plan = plan_node_addresses(requested, found)
    assert not plan.problems and not plan_node_addresses(requested, plan.after).steps
    return [step.action for step in plan.steps]


@pytest.mark.parametrize(
    ("stored", "requested", "changed"),
    [
        ({}, Addresses(NEW), {"LocalAddr": NEW, "AdvertiseAddr": f"{NEW}:2377"}),
        ({"LocalAddr": "", "AdvertiseAddr": ""}, Addresses(NEW), {"LocalAddr": NEW, "AdvertiseAddr": f"{NEW}:2377"}),
        ({"DataPathAddr": "10.1.0.1"}, Addresses("fd00::1"), {"LocalAddr": "fd00::1", "AdvertiseAddr": "[fd00::1]:2377"}),
        (
            {"ListenAddr": f"{OLD}:2377", "DataPathAddr": OLD},
            Addresses(NEW),
            {"LocalAddr": NEW, "DataPathAddr": NEW, "AdvertiseAddr": f"{NEW}:2377", "ListenAddr": f"{NEW}:2377"},
        ),
        ({}, Addresses(OLD, None, "10.1.0.1"), {"DataPathAddr": "10.1.0.1"}),
    ],
)
def test_only_the_addresses_change(stored: dict[str, Any], requested: Addresses, changed: dict[str, str]) -> None:
    found = replace(MANAGER, joined_with={**MANAGER.joined_with, **stored})
    restart = plan_node_addresses(RequestedAddresses(requested), found).steps[0]
    assert restart.call.files == {"docker-state.json": {**found.joined_with, **changed}}


def test_a_manager_starts_its_containers_again_and_stores_its_address() -> None:
    assert actions(RequestedAddresses(Addresses(NEW)), replace(MANAGER, containers=("db",))) == ["restart", "start", "update"]


def test_a_restored_manager_needs_no_restart() -> None:
    restored = replace(MANAGER, membership=replace(MANAGER.membership, managers=(("m", "10.0.0.99:2377"),)), containers=("db",))
    assert actions(RequestedAddresses(Addresses()), restored) == ["update"]


def test_a_worker_gets_the_address_of_its_manager() -> None:
    requested = RequestedAddresses(Addresses(), f"{NEW}:2377")
    assert actions(requested, WORKER) == ["restart"]
    assert plan_node_addresses(requested, WORKER).steps[0].call.files == {
        "docker-state.json": {**WORKER.joined_with, "RemoteAddr": f"{NEW}:2377"},
        "state.json": [{"addr": f"{NEW}:2377"}],
    }


@pytest.mark.parametrize(("key", "wrong", "reason"), [("", False, "is not set"), ("SWMKEY-1-old", True, "is wrong")])
def test_a_manager_that_would_stay_locked_does_not_restart(key: str, wrong: bool, reason: str) -> None:
    plan = plan_node_addresses(RequestedAddresses(Addresses(NEW), unlock_key=key), replace(MANAGER, autolock=True, wrong_key=wrong))
    assert not plan.steps
    assert f"the unlock key {reason}. Set swarm_unlock_key" in str(plan.problems[0])


def test_one_of_several_managers_is_refused() -> None:
    several = replace(MANAGER, membership=replace(MANAGER.membership, managers=(("m", f"{OLD}:2377"), ("n", "10.0.0.3:2377"))))
    assert "is not the only one" in str(plan_node_addresses(RequestedAddresses(Addresses(NEW)), several).problems[0])
