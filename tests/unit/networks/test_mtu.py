# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The MTU of overlay networks on small and on IPv6 underlays, and what counts as encrypted."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call, Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.address_plan import HostAddresses, Underlay
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import (
    MTU_OPTION,
    Networks,
    RequestedNetworks,
    is_encrypted,
    read_network,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.plan import plan_networks
from fakes.engine import FakeEngine
from fakes.module import Runner

IPV6 = Underlay("node1", "eth0", 1500, ipv6=True)


def plan(values: dict[str, Any], *underlays: Underlay, existing: tuple[Item, ...] = ()) -> Plan[Networks]:
    requested = RequestedNetworks((Item("e", {"scope": "swarm", **values}, where="networks[0] (e)"),))
    return plan_networks(requested, Networks(existing), HostAddresses(underlays=underlays))


@pytest.mark.parametrize(
    ("values", "underlays", "mtu", "option"),
    [
        ({}, [IPV6], 1430, "1480"),
        ({"encrypted": True}, [IPV6], 1404, "1480"),
        ({}, [IPV6, Underlay("node2", "eth0", 1490)], 1430, "1480"),
        ({}, [IPV6, Underlay("node2", "wg0", 1420)], 1370, "1420"),
        ({"mtu": 1300}, [IPV6], 1300, "1350"),
        ({}, [Underlay("node1", "eth0", 9000, ipv6=True)], 1450, None),
        ({"driver": "bridge"}, [IPV6], 1500, None),
    ],
)
def test_a_new_network_gets_an_mtu_that_fits(values: dict[str, Any], underlays: list[Underlay], mtu: int, option: str | None) -> None:
    planned = plan(values, *underlays)
    (step,) = planned.steps
    assert isinstance(step.call, Call)
    assert (step.call.body.get("Options") or {}).get(MTU_OPTION) == option
    assert planned.after.items[0].values["mtu"] == mtu
    assert not planned.problems
    assert not any("packets" in warning for warning in planned.warnings)


def test_an_mtu_that_is_too_large_for_ipv6_is_a_problem() -> None:
    (problem,) = plan({"mtu": 1450}, IPV6).problems
    assert "up to 1520 bytes with IPv6, but the MTU of eth0 on node1 is 1500. Set `mtu: 1430`" in str(problem)


def test_an_existing_network_stays_and_fails_the_run() -> None:
    document = {"Name": "e", "Id": "1", "Scope": "swarm", "Driver": "overlay", "IPAM": {"Config": [{"Subnet": "10.0.1.0/24"}]}}
    planned = plan({"replace": "rolling"}, IPV6, existing=(read_network(document),))
    assert (planned.steps, planned.problems) == ((), ())
    (fault,) = planned.faults
    assert "the MTU of eth0 on node1 is 1500" in str(fault)


@pytest.mark.parametrize("value", [True, False, "false", "False", "no", "0", 0, "true", "Yes", " on", 1, "1", None])
def test_encrypted_means_what_the_module_sends_to_docker(run_module: Runner, value: Any) -> None:
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    run_module("networks", engine, {"networks": [{"name": "e", "encrypted": value}]})
    (created,) = (each for each in engine.get("/networks") if each["Name"] == "e")
    assert is_encrypted({"encrypted": value}) is ("encrypted" in (created.get("Options") or {}))


@pytest.mark.parametrize("value", ["", "true", "false"])
def test_the_driver_option_encrypts_with_any_value(value: str) -> None:
    assert is_encrypted({"driver_opts": {"encrypted": value}})
    assert not is_encrypted({"driver_opts": {"other": value}})
