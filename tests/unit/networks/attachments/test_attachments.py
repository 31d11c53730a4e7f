# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module attachments on a simulated Engine: fixed and automatic addresses, the order of the steps, and repeated attempts."""

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.read_containers import without_automatic_addresses
from fakes import containers
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.refusal import NO_LEADER

ADDRESS = "10.71.0.9"


def manager() -> FakeEngine:
    """A manager with an attachable network."""
    engine = FakeEngine(on_this_host=True)
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    body = {"Name": "front", "Driver": "overlay", "Attachable": True, "IPAM": {"Config": [{"Subnet": "10.71.0.0/24"}]}}
    engine.do(Call("POST", "/networks/create", body=body))
    for _read in range(5):
        engine.get("/networks")
    return engine


def restarted(folder: Path, automatic: bool) -> FakeEngine:
    """A host with a restarted container. The Engine shows automatic addresses like fixed ones then."""
    engine = manager()
    container = containers.add(engine, "db")
    endpoint = {"Aliases": ["sql"], "IPAMConfig": {"IPv4Address": ADDRESS}}
    engine.do(Call("POST", "/networks/front/connect", body={"Container": container["Id"], "EndpointConfig": endpoint}))
    container["ResolvConfPath"] = str(folder / "resolv.conf")

    def write_config(automatic: bool) -> None:
        networks = {"front": {"IPAMConfig": {"IPv4Address": ADDRESS}, "IPAMOperational": automatic}}
        (folder / "config.v2.json").write_text(json.dumps({"NetworkSettings": {"Networks": networks}}))

    def connected(call: Call) -> None:
        if call.path.endswith("/connect"):
            write_config("IPAMConfig" not in call.body["EndpointConfig"])

    write_config(automatic)
    engine.interfere = connected
    engine.done.clear()
    return engine


def endpoint_config(engine: FakeEngine) -> Any:
    """The EndpointConfig of the last connection."""
    return next(call.body["EndpointConfig"] for call in reversed(engine.done) if call.path.endswith("/connect"))


@pytest.mark.parametrize(("automatic", "changed"), [(True, False), (False, True)])
def test_an_automatic_address_stays(automatic: bool, changed: bool, tmp_path: Path, run_module: Runner) -> None:
    engine = restarted(tmp_path, automatic)
    result = run_module("attachments", engine, {"attachments": [{"container": "db", "network": "front", "ipv4_address": ""}]})
    assert (result["failed"], result["changed"]) == (False, changed)


@pytest.mark.parametrize(("automatic", "kept"), [(True, {}), (False, {"IPAMConfig": {"IPv4Address": ADDRESS}})])
def test_new_aliases_keep_only_a_fixed_address(automatic: bool, kept: dict[str, Any], tmp_path: Path, run_module: Runner) -> None:
    engine = restarted(tmp_path, automatic)
    result = run_module("attachments", engine, {"attachments": [{"container": "db", "network": "front", "aliases": ["pg"]}]})
    assert (result["failed"], result["changed"]) == (False, True)
    assert endpoint_config(engine) == {"Aliases": ["pg"], **kept}


@pytest.mark.parametrize("path", ["", "/nowhere/resolv.conf"])
def test_without_access_to_the_file_every_address_is_fixed(path: str) -> None:
    container = {"ResolvConfPath": path, "NetworkSettings": {"Networks": {"front": {"IPAMConfig": {"IPv4Address": ADDRESS}}}}}
    assert without_automatic_addresses(container) == container


def with_two_containers(*addresses: str) -> FakeEngine:
    """A manager with two containers on a network, with these addresses."""
    engine = manager()
    for name, address in zip(("db", "cache"), addresses, strict=True):
        endpoint = {"Aliases": [name], "IPAMConfig": {"IPv4Address": address}}
        container = containers.add(engine, name)
        engine.do(Call("POST", "/networks/front/connect", body={"Container": container["Id"], "EndpointConfig": endpoint}))
    return engine


def test_containers_are_reconnected_one_after_the_other(run_module: Runner) -> None:
    engine = with_two_containers("10.71.0.9", "10.71.0.10")
    requested = [{"container": name, "network": "front", "aliases": [name, "more"]} for name in ("db", "cache")]
    result = run_module("attachments", engine, {"attachments": requested})
    assert not result["failed"], result
    assert [step["item"] for step in result["steps"]] == ["db on front", "db on front", "cache on front", "cache on front"]
    assert [step["action"] for step in result["steps"]] == ["disconnect", "connect"] * 2


def test_two_containers_can_exchange_their_addresses(run_module: Runner) -> None:
    engine = with_two_containers("10.71.0.9", "10.71.0.10")
    addresses = {"db": "10.71.0.10", "cache": "10.71.0.9"}
    requested = [{"container": name, "network": "front", "ipv4_address": address} for name, address in addresses.items()]
    result = run_module("attachments", engine, {"attachments": requested})
    assert not result["failed"], result
    assert [step["action"] for step in result["steps"]] == ["disconnect", "disconnect", "connect", "connect"]
    again = run_module("attachments", engine, {"attachments": requested})
    assert (again["failed"], again["changed"]) == (False, False)
    assert {each["container"]: each["address"] for each in again["attachments"]} == addresses


@pytest.fixture
def ambiguous() -> tuple[FakeEngine, str]:
    """A manager with the container db, and a network whose name is the beginning of the ID of the network bridge."""
    engine = manager()
    name = next(each["Id"] for each in engine.get("/networks") if each["Name"] == "bridge")[:3]
    engine.do(Call("POST", "/networks/create", body={"Name": name, "Driver": "overlay", "Attachable": True}))
    for _read in range(5):
        engine.get("/networks")
    containers.add(engine, "db")
    return engine, name


def test_a_network_name_can_be_the_beginning_of_another_id(ambiguous: tuple[FakeEngine, str], run_module: Runner) -> None:
    engine, name = ambiguous
    options = {"attachments": [{"container": "db", "network": name}]}
    assert run_module("attachments", engine, options)["changed"]
    (container,) = engine.containers.values()
    assert set(container["NetworkSettings"]["Networks"]) == {name}
    again = run_module("attachments", engine, options)
    assert (again["failed"], again["changed"]) == (False, False)
    gone = run_module("attachments", engine, {"attachments": [{"container": "db", "network": name, "state": "absent"}]})
    assert (gone["failed"], container["NetworkSettings"]["Networks"]) == (False, {})


def test_a_stopped_container_is_not_connected_to_the_wrong_network(ambiguous: tuple[FakeEngine, str], run_module: Runner) -> None:
    engine, name = ambiguous
    (container,) = engine.containers.values()
    container["State"].update(Status="exited", Running=False)
    refused = run_module("attachments", engine, {"attachments": [{"container": "db", "network": name}]})
    reason = f"the ID of network bridge begins with {name}, so Docker would use that network while db is stopped"
    assert refused["msg"] == f"attachments[0] (db on {name}): {reason}. Start db first, or rename the network."
    assert container["NetworkSettings"]["Networks"] == {}


def test_the_module_waits_before_it_connects_again(run_module: Runner) -> None:
    """A busy node can need longer than the 20 s after which the Engine cancels a connection."""
    engine = manager()
    containers.add(engine, "db")
    times: list[float] = []

    def time_out_twice(call: Call) -> None:
        if call.path.endswith("/connect") and "EndpointConfig" in call.body:
            times.append(run_module.clock.now)
            if len(times) < 3:
                raise EngineError(str(call), 500, containers.TIMED_OUT)

    engine.interfere = time_out_twice
    result = run_module("attachments", engine, {"attachments": [{"container": "db", "network": "front"}]})
    assert not result["failed"], result
    assert len(times) == 3 and times[0] < times[1] < times[2]


def test_connections_are_repeated_until_the_deadline(run_module: Runner) -> None:
    engine = manager()
    containers.add(engine, "db")

    def time_out(call: Call) -> None:
        if call.path.endswith("/connect"):
            raise EngineError(str(call), 500, containers.TIMED_OUT)

    engine.interfere = time_out
    result = run_module("attachments", engine, {"attachments": [{"container": "db", "network": "front"}], "wait_timeout": 5})
    assert result["failed"] and "Possible causes: the network is full" in result["msg"]
    assert 5 <= run_module.clock.now < 10


@pytest.mark.parametrize("message", [containers.TIMED_OUT, "Could not attach to network front: no available IP addresses"])
def test_a_container_returns_to_its_old_address_if_docker_refuses_the_new_one(message: str, run_module: Runner) -> None:
    """A task of a service can have the new address, which the module does not know."""
    engine = with_two_containers("10.71.0.9", "10.71.0.10")
    before = endpoint_config(engine)

    def refuse(call: Call) -> None:
        if call.path.endswith("/connect") and "10.71.0.20" in str(call.body):
            raise EngineError(str(call), 500, message)

    engine.interfere = refuse
    requested = [{"container": "cache", "network": "front", "ipv4_address": "10.71.0.20"}]
    result = run_module("attachments", engine, {"attachments": requested, "wait_timeout": 5})
    assert result["failed"] and message in result["msg"], result
    assert result["msg"].endswith("(HTTP 500). The previous connection is restored."), result["msg"]
    assert endpoint_config(engine) == before
    cache = next(each for each in engine.containers.values() if each["Name"] == "/cache")
    assert cache["NetworkSettings"]["Networks"]["front"]["IPAddress"] == "10.71.0.10"


def test_a_container_keeps_its_aliases_if_the_leader_is_lost(run_module: Runner) -> None:
    """The container is off the network when the run plans again, and the inventory does not have its aliases."""
    engine = with_two_containers("10.71.0.9", "10.71.0.10")
    engine.done.clear()
    lost: list[Call] = []

    def lose_leader(call: Call) -> None:
        if call.path.endswith("/connect") and not lost:
            lost.append(call)
            raise client._refused(str(call), 500, NO_LEADER)

    engine.interfere = lose_leader
    result = run_module("attachments", engine, {"attachments": [{"container": "db", "network": "front", "ipv4_address": "10.71.0.20"}]})
    assert lost and not result["failed"], result
    assert endpoint_config(engine) == {"Aliases": ["db"], "IPAMConfig": {"IPv4Address": "10.71.0.20"}}


@pytest.mark.parametrize("has_gap", [True, False])
def test_a_run_with_a_gap_keeps_an_unlisted_network_as_a_fault(has_gap: bool, tmp_path: Path, run_module: Runner) -> None:
    engine = restarted(tmp_path, automatic=True)
    options = {"attachments": [{"container": "db", "network": "old", "state": "absent"}], "exclusive": True, "_has_gap": has_gap}
    result = run_module("attachments", engine, options)
    assert any(call.path.endswith("/disconnect") for call in engine.done) != has_gap
    assert ("skipped a file of the inventory" in str(result)) == has_gap, result
