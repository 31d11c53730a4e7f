# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Standalone containers on attachable networks: the answers of the Engine, and each option of an attachment in six runs."""

from collections.abc import Iterator, Mapping
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.attachments.model import ATTACHMENT
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions import read_containers as read
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.read_overlays import container_name
from fakes import containers
from fakes.module import Runner

from .subjects import IMAGE, Fake, Real, Subject
from .test_networks import request
from .test_swarm_options import check_option

NAME = "contract-db"
OTHER = "contract-cache"
VALUES: dict[str, tuple[Any, Any]] = {
    "aliases": (["db", "sql"], ["db"]),
    "ipv4_address": ("10.71.0.77", "10.71.0.78"),
}


@pytest.fixture(scope="module")
def shared_network(swarm: Subject) -> Iterator[str]:
    """An attachable network, another network, and two containers that are not connected."""
    swarm.post("/networks/create", request("contract-open", "10.71.0.0/24", Attachable=True))
    swarm.post("/networks/create", request("contract-closed", "10.72.0.0/24"))
    for name in ("contract-open", "contract-closed"):
        swarm.until(lambda name=name: swarm.network(name), lambda found: found["IPAM"]["Config"])
    for name in (NAME, OTHER):
        if isinstance(swarm, Real):
            swarm.on_node(f"docker rm --force {name} >/dev/null 2>&1; docker run --detach --name {name} {IMAGE}")
        else:
            assert isinstance(swarm, Fake)
            containers.add(swarm.engine, name)
    yield "contract-open"
    if isinstance(swarm, Real):
        swarm.on_node(f"docker rm --force {NAME} {OTHER}")


@pytest.fixture
def network(swarm: Subject, shared_network: str, run_module: Runner) -> Iterator[str]:
    """The attachable network. Both containers are disconnected after the test."""
    yield shared_network
    entries = [{"container": name, "network": shared_network, "state": "absent"} for name in (NAME, OTHER)]
    result = run_module("attachments", swarm.engine, {"attachments": entries})
    assert not result["failed"], result["msg"]
    swarm.until(lambda: read.show_attachments(swarm.engine), lambda attachments: not attachments)


@pytest.fixture
def connected(swarm: Subject, network: str, run_module: Runner) -> None:
    """The first container has the address 10.71.0.78 on the network."""
    entry = {"container": NAME, "network": network, "ipv4_address": "10.71.0.78"}
    result = run_module("attachments", swarm.engine, {"attachments": [entry]})
    assert not result["failed"], result["msg"]


def identity(swarm: Subject, name: str) -> str:
    listed = swarm.get("/containers/json", all="true")
    return next(str(each["Id"]) for each in listed if container_name(each) == name)


def attachment(swarm: Subject, network: str, name: str = NAME) -> Any:
    """The requested address and the aliases of a container on a network."""
    found = swarm.get(f"/containers/{identity(swarm, name)}/json")["NetworkSettings"]["Networks"].get(network)
    return found and (found["IPAMConfig"], sorted(found["Aliases"] or ()))


def test_only_attachable_networks_take_containers(swarm: Subject, network: str) -> None:
    for name in ("contract-closed", "ingress"):
        body = {"Container": identity(swarm, NAME)}
        refusal = swarm.refused(lambda name=name, body=body: swarm.post(f"/networks/{name}/connect", body))
        assert (refusal.status, refusal.message.endswith(f"network {name} not manually attachable")) == (500, True)
    refusal = swarm.refused(lambda: swarm.post("/networks/contract-none/connect", {"Container": identity(swarm, NAME)}))
    assert (refusal.status, refusal.message.endswith("network contract-none not found")) == (500, True)


@pytest.mark.parametrize("option", sorted(VALUES))
def test_each_option_of_an_attachment(option: str, swarm: Subject, network: str, run_module: Runner) -> None:
    def run(value: Any, check: bool) -> Mapping[str, Any]:
        entry = {"container": NAME, "network": network, option: value}
        return run_module("attachments", swarm.engine, {"attachments": [entry]}, check)

    check_option(run, lambda: attachment(swarm, network), *VALUES[option])


def test_every_option_has_test_values() -> None:
    assert set(VALUES) == {row.option for row in ATTACHMENT}


@pytest.mark.usefixtures("connected")
def test_a_manager_lists_attachments_only_with_a_filter(swarm: Subject, network: str) -> None:
    known = {each["container_id"]: each["address"] for each in read.show_attachments(swarm.engine)}
    assert known[identity(swarm, NAME)] == "10.71.0.78"
    assert not [task for task in swarm.get("/tasks") if "NetworkAttachmentSpec" in task["Spec"]]


@pytest.mark.usefixtures("connected")
def test_the_short_id_is_an_alias_before_api_1_45(swarm: Subject, network: str) -> None:
    _address, aliases = attachment(swarm, network)
    assert (identity(swarm, NAME)[:12] in aliases) == (swarm.engine.api < (1, 45))


@pytest.mark.usefixtures("connected")
def test_an_address_in_use_is_refused(swarm: Subject, network: str, run_module: Runner) -> None:
    entry = {"container": OTHER, "network": network, "ipv4_address": "10.71.0.78"}
    result = run_module("attachments", swarm.engine, {"attachments": [entry]})
    assert result["failed"] and "is in use by container" in result["msg"]
    assert result["steps"] == []


@pytest.mark.usefixtures("connected")
def test_a_network_with_a_container_is_not_removed(swarm: Subject, network: str, run_module: Runner) -> None:
    result = run_module("networks", swarm.engine, {"networks": [{"name": network, "state": "absent"}]})
    assert result["failed"] and f"network {network}: it is in use by container {NAME}." in result["msg"], result
    refusal = swarm.refused(lambda: swarm.delete(f"/networks/{network}"))
    assert (refusal.status, "is in use by task" in refusal.message) == (400, True)


@pytest.mark.usefixtures("connected")
def test_a_container_is_disconnected(swarm: Subject, network: str, run_module: Runner) -> None:
    requested = {"attachments": [{"container": NAME, "network": network, "state": "absent"}]}
    first = run_module("attachments", swarm.engine, requested)
    assert (first["failed"], [step["action"] for step in first["steps"]]) == (False, ["disconnect"]), first
    assert not run_module("attachments", swarm.engine, requested)["changed"]
    assert attachment(swarm, network) is None


def test_a_container_can_connect_after_a_timeout(swarm: Subject, network: str, run_module: Runner) -> None:
    """After a timeout, the swarm does not register the next connection, and would assign its address to others."""
    swarm.post(f"/networks/{network}/connect", {"Container": identity(swarm, OTHER)})
    held = {each["container_id"]: each["address"] for each in read.show_attachments(swarm.engine)}[identity(swarm, OTHER)]
    shown = swarm.get(f"/containers/{identity(swarm, OTHER)}/json")["NetworkSettings"]["Networks"][network]
    assert shown["IPAMConfig"] == {"IPv4Address": held}, "the Engine shows it like a requested address"
    body = {"Container": identity(swarm, NAME), "EndpointConfig": {"IPAMConfig": {"IPv4Address": held}}}
    refusal = swarm.refused(lambda: swarm.post(f"/networks/{network}/connect", body))
    assert refusal.message == containers.TIMED_OUT
    entry = {"container": NAME, "network": network, "aliases": ["db"]}
    for _run in range(2):
        assert not run_module("attachments", swarm.engine, {"attachments": [entry]})["failed"]

    def both() -> set[str]:
        return {each["container_id"] for each in read.show_attachments(swarm.engine)}

    swarm.stays(both, lambda seen: seen == {identity(swarm, NAME), identity(swarm, OTHER)}, 8)
