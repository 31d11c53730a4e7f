# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes that docker_gwbridge must not overlap, and the state of the node after a restart of Docker."""

from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge import read
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.apply import GwbridgeWork
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.plan import DOCKER_OPTIONS, GatewayBridge
from fakes.engine import FakeEngine
from fakes.module import Runner


def used_subnets(monkeypatch: pytest.MonkeyPatch, *routes: tuple[str, str]) -> dict[str, Any]:
    monkeypatch.setattr(read, "routes", lambda: routes)
    found = read.read_bridge(FakeEngine(), SimpleNamespace(read=lambda _path: None))  # type: ignore[arg-type]
    return {owner: subnets for owner, subnets in found.used_subnets.items() if owner.startswith("route")}


def test_default_routes_and_its_own_route_are_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    vpn = [("0.0.0.0/1", "tun0"), ("128.0.0.0/1", "tun0"), ("0.0.0.0/0", "eth0")]
    assert used_subnets(monkeypatch, *vpn, ("172.18.0.0/16", "docker_gwbridge")) == {}


def test_routes_to_networks_and_hosts_are_compared(monkeypatch: pytest.MonkeyPatch) -> None:
    assert used_subnets(monkeypatch, ("10.0.0.0/24", "eth0"), ("10.1.2.3/32", "eth0")) == {"route on eth0": ("10.0.0.0/24", "10.1.2.3/32")}


def with_bridge(monkeypatch: pytest.MonkeyPatch) -> FakeEngine:
    """A host whose docker_gwbridge has its own subnet."""
    monkeypatch.setattr(read, "routes", list)
    engine = FakeEngine()
    engine.do(create("172.31.240.0/24"))
    return engine


def create(*subnets: str) -> Call:
    body = {
        "Name": "docker_gwbridge",
        "Driver": "bridge",
        "Options": DOCKER_OPTIONS,
        "IPAM": {"Config": [{"Subnet": each} for each in subnets]},
    }
    return Call("POST", "/networks/create", body=body)


def bridge(engine: FakeEngine) -> Any:
    return next(each for each in engine.get("/networks") if each["Name"] == "docker_gwbridge")


def test_a_bridge_that_docker_creates_in_the_meantime_is_replaced(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    """Docker creates the bridge when a task starts or when the host joins a swarm."""
    engine = with_bridge(monkeypatch)

    def create_before(call: Call) -> None:
        if call.path == "/networks/create":
            engine.interfere = None
            engine.do(create())

    engine.interfere = create_before
    result = run_module("gwbridge", engine, {"mtu": 1400})
    assert not result["failed"], result["msg"]
    assert bridge(engine)["Options"]["com.docker.network.driver.mtu"] == "1400"


def test_the_old_bridge_is_restored_if_docker_refuses_the_new_one(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    """After an earlier refusal, Docker can keep a subnet that no network has."""
    engine = with_bridge(monkeypatch)
    old = bridge(engine)

    def refuse(call: Call) -> None:
        if call.path == "/networks/create" and call.body["IPAM"]["Config"][0]["Subnet"] == "172.31.0.0/24":
            raise client._refused(str(call), 403, "Pool overlaps with other one on this address space")

    engine.interfere = refuse
    result = run_module("gwbridge", engine, {"subnets": [{"subnet": "172.31.0.0/24"}]})
    assert result["msg"].endswith("(HTTP 403). The previous network docker_gwbridge is restored."), result
    assert {**bridge(engine), "Id": "", "Created": ""} == {**old, "Id": "", "Created": ""}


def test_a_locked_manager_is_an_error_after_the_restart() -> None:
    work = GwbridgeWork.__new__(GwbridgeWork)
    work._restarted = True
    assert work.pending(GatewayBridge(None, Membership(state="pending")))
    assert not work.pending(GatewayBridge(None, Membership(state="active", node_id="n1", control=True)))
    with pytest.raises(SwarmError, match="this manager is locked now"):
        work.pending(GatewayBridge(None, Membership(state="locked")))
