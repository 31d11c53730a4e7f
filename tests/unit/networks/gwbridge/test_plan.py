# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of docker_gwbridge: before a host joins, on a member of a swarm, and when a replacement is refused."""

import json
from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.bridge_subnets import ADDRESS_OPTION, LocalAddresses
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import OWNER_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.local_addresses import read_kernel
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.first_bridge import with_first_bridge
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import read_network
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.plan import (
    DOCKER_OPTIONS,
    GatewayBridge,
    can_replace_when_drained,
    parse_bridge,
    plan_bridge,
)
from hypothesis import given
from hypothesis import strategies as st

MEMBER = Membership(state="active", node_id="n1", control=True, managers=(("n1", "10.0.0.11"),))
SUBNET = {"subnets": [{"subnet": "172.31.240.0/24"}]}


def network(subnet: str = "172.18.0.0/16", **options: str) -> Any:
    """The bridge in the JSON of the Engine, by default as Docker creates it."""
    pool = {"Subnet": subnet, "Gateway": subnet.replace(".0/", ".1/").partition("/")[0]}
    document = {"Name": "docker_gwbridge", "Id": "g1", "Driver": "bridge", "Scope": "local", "IPAM": {"Config": [pool]}}
    return read_network({**document, "Options": {**DOCKER_OPTIONS, **options}})


JOINED = GatewayBridge(network(), MEMBER, mesh="gateway_ingress-sbox", managers={"n1": True})


def plan(options: dict[str, Any], found: GatewayBridge, drained: bool = False, assume_drained: bool = False) -> Plan[GatewayBridge]:
    return plan_bridge(parse_bridge(options), found, drained, assume_drained)


def test_a_new_bridge_has_the_options_of_docker() -> None:
    planned = plan({**SUBNET, "mtu": 1400}, GatewayBridge(None))
    (step,) = planned.steps
    assert step.description == "create bridge network docker_gwbridge 172.31.240.0/24, MTU 1400"
    assert str(step.call) == "POST /networks/create"
    body = {**step.call.body}
    assert body.pop("Options") == {**DOCKER_OPTIONS, "com.docker.network.driver.mtu": "1400"}
    assert body.pop("IPAM") == {"Config": [{"Subnet": "172.31.240.0/24"}]}
    assert body == {"Name": "docker_gwbridge", "CheckDuplicate": True, "Driver": "bridge", "Labels": {}}
    assert OWNER_LABEL not in str(step.call.body), "networks with exclusive=true would remove it"


def test_a_new_bridge_warns_before_it_inherits_an_address(monkeypatch: pytest.MonkeyPatch) -> None:
    settings = json.dumps({"default-network-opts": {"bridge": {ADDRESS_OPTION: "127.0.0.1"}}})
    monkeypatch.setattr(Host, "read", lambda _host, path: settings if path.endswith("daemon.json") else None)
    local = LocalAddresses(routed=["172.18.5.0/24"], default_binding=read_kernel().default_binding)
    for planned in (plan(SUBNET, GatewayBridge(None, local=local)), with_first_bridge(Plan(None, None), local)):
        assert "inherits the address 127.0.0.1" in str(planned.warnings)
    assert not plan({**SUBNET, "driver_opts": {ADDRESS_OPTION: "0.0.0.0"}}, GatewayBridge(None, local=local)).warnings
    assert not plan({}, GatewayBridge(network(), local=local)).warnings


def test_options_that_are_not_set_are_not_compared() -> None:
    assert not plan({}, JOINED).steps
    assert not plan({"subnets": [{"subnet": "172.18.0.0/16"}]}, JOINED).steps
    assert not plan({"mtu": 1500}, JOINED).steps, "the default of the driver"
    assert not plan({"driver_opts": {}}, JOINED).steps, "the options of Docker are always included"


def test_outside_of_a_swarm_docker_is_not_restarted() -> None:
    assert [step.action for step in plan(SUBNET, GatewayBridge(network())).steps] == ["remove", "create"]
    (problem,) = plan(SUBNET, GatewayBridge(network(), endpoints=("db",))).problems
    assert problem.reason.endswith("These containers are connected: db")


def test_a_replacement_keeps_options_that_are_not_set() -> None:
    old = network("172.31.240.0/24", **{"com.docker.network.driver.mtu": "1400", "com.docker.network.bridge.enable_icc": "true"})
    planned = plan({"labels": {"a": "b"}}, GatewayBridge(old))
    body = planned.steps[-1].call.body
    assert body["IPAM"] == {"Config": [{"Subnet": "172.31.240.0/24", "Gateway": "172.31.240.1"}]}
    assert body["Options"] == {**DOCKER_OPTIONS, "com.docker.network.driver.mtu": "1400", "com.docker.network.bridge.enable_icc": "true"}
    assert body["Labels"] == {"a": "b"}
    default = plan({"labels": {"a": "b"}}, GatewayBridge(network())).steps[-1].call.body
    assert default["Options"] == DOCKER_OPTIONS, "the default MTU of Docker is not set"


def test_on_a_member_the_replacement_must_be_allowed() -> None:
    refused = plan(SUBNET, JOINED)
    (problem,) = refused.problems
    assert "subnets is 172.18.0.0/16 (gateway=172.18.0.1), not 172.31.240.0/24" in problem.reason
    assert "`replace: drained`" in problem.fix
    assert can_replace_when_drained(parse_bridge(SUBNET), JOINED)


def test_on_a_drained_member_docker_is_restarted() -> None:
    planned = plan(SUBNET, JOINED, drained=True)
    assert not planned.problems
    assert [(step.action, str(step.call)) for step in planned.steps] == [
        ("record", "write /run/meshwork-swarm-gwbridge"),
        ("disconnect", "POST /networks/g1/disconnect"),
        ("remove", "DELETE /networks/g1"),
        ("create", "POST /networks/create"),
        ("restart", "systemctl restart docker.service"),
    ]
    assert planned.steps[1].call.body == {"Container": "gateway_ingress-sbox", "Force": True}
    assert planned.steps[1].impact and planned.steps[4].impact == "the swarm has no manager until Docker runs again"


def test_an_interrupted_replacement_is_completed() -> None:
    removed = replace(JOINED, network=None, mesh="", needs_restart=True)
    assert [step.action for step in plan(SUBNET, removed, drained=True).steps] == ["create", "restart"]
    planned = replace(removed, network=network("172.31.240.0/24"))
    assert [step.action for step in plan(SUBNET, planned, drained=True).steps] == ["restart"]
    (problem,) = plan(SUBNET, planned).problems
    assert "Docker was not restarted after the last replacement" in problem.reason


@pytest.mark.parametrize("busy", [{"containers": ("web.1", "db")}, {"endpoints": ("gateway_1",)}])
def test_running_containers_are_listed(busy: dict[str, Any]) -> None:
    found = replace(JOINED, **busy)
    (problem,) = plan(SUBNET, found, drained=True).problems
    (name,) = (names for names in busy.values())
    assert ", ".join(name) in problem.reason
    checked = plan(SUBNET, found, drained=True, assume_drained=True)
    assert not checked.problems and ", ".join(name) in checked.warnings[0]
    assert can_replace_when_drained(parse_bridge(SUBNET), found)


def test_containers_that_a_drain_does_not_stop_must_be_stopped_first() -> None:
    found = replace(JOINED, containers=("db", "web.1"), standalone=("db",))
    (problem,) = plan(SUBNET, found, drained=True, assume_drained=True).problems
    assert problem.fix.startswith("Stop db first")


@pytest.mark.parametrize(
    ("managers", "refused"),
    [
        ({"n1": True}, False),
        ({"n1": True, "n2": True}, False),
        ({"n1": True, "n2": True, "n3": True}, False),
        ({"n1": True, "n2": True, "n3": False}, True),
        ({"n1": False, "n2": True, "n3": True}, False),
    ],
)
def test_docker_is_not_restarted_if_the_swarm_would_lose_the_majority(managers: dict[str, bool], refused: bool) -> None:
    found = replace(JOINED, managers=managers)
    planned = plan(SUBNET, found, drained=True)
    assert bool(planned.problems) is refused
    assert can_replace_when_drained(parse_bridge(SUBNET), found) is not refused, "the node must not be drained in vain"


def test_a_locked_member_is_not_changed() -> None:
    found = replace(JOINED, membership=replace(MEMBER, state="locked"))
    assert "the state of this node is locked" in plan(SUBNET, found, drained=True).problems[0].reason


def test_the_new_subnet_must_be_free() -> None:
    used = {"route on eth1": ("172.31.0.0/16",), "network bridge": ("172.17.0.0/16",)}
    (problem,) = plan(SUBNET, replace(JOINED, used_subnets=used), drained=True).problems
    assert str(problem).startswith("gwbridge: subnet 172.31.240.0/24 overlaps 172.31.0.0/16 (route on eth1)")
    assert not can_replace_when_drained(parse_bridge(SUBNET), replace(JOINED, used_subnets=used))


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (
            {"driver_opts": {"com.docker.network.bridge.name": "br0"}},
            "gwbridge.driver_opts[com.docker.network.bridge.name]: 'br0' is not valid. Use docker_gwbridge",
        ),
        (
            {"subnets": [{"subnet": "10.1.0.0/24"}, {"subnet": "10.2.0.0/24"}]},
            "gwbridge.subnets: [10.1.0.0/24, 10.2.0.0/24] is not valid. Use a single IPv4 subnet",
        ),
        ({"subnets": [{"subnet": "fd00::/64"}]}, "gwbridge.subnets: 'fd00::/64' is not valid. Use an IPv4 subnet"),
        ({"mtu": 60}, "gwbridge.mtu: 60 is not valid. Use at least 68"),
    ],
)
def test_invalid_options_are_refused(options: dict[str, Any], message: str) -> None:
    with pytest.raises(SwarmError) as raised:
        parse_bridge(options)
    assert str(raised.value).startswith(message)


@given(
    st.fixed_dictionaries(
        {},
        optional={
            "subnets": st.sampled_from(["172.18.0.0/16", "172.31.240.0/24"]).map(lambda each: [{"subnet": each}]),
            "mtu": st.sampled_from([1400, 1500]),
            "driver_opts": st.sampled_from([{}, {"com.docker.network.bridge.enable_icc": True}]),
            "labels": st.sampled_from([{}, {"a": "b"}]),
        },
    ),
    st.sampled_from(
        [GatewayBridge(None), GatewayBridge(network()), JOINED, replace(JOINED, network=None), replace(JOINED, needs_restart=True)]
    ),
    st.booleans(),
)
def test_the_plan_for_its_result_is_empty(options: dict[str, Any], found: GatewayBridge, drained: bool) -> None:
    planned = plan(options, found, drained)
    if not planned.problems:
        assert plan(options, planned.after, drained).steps == ()


def test_a_bridge_without_its_interface_is_recreated_with_its_values_on_a_drained_node() -> None:
    lost = GatewayBridge(network("172.31.240.0/24"), MEMBER, is_lost=True)
    planned = plan({}, lost, drained=True)
    assert [step.action for step in planned.steps] == ["record", "remove", "create", "restart"]
    assert planned.steps[2].call.body["IPAM"]["Config"][0]["Subnet"] == "172.31.240.0/24"
    assert not planned.problems and not plan({}, planned.after, drained=True).steps
    assert plan({}, lost) == Plan(lost, lost), "a refusal would keep site from its repair"
