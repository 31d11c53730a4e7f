# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks: allocation, refusals, removal, and the ingress network."""

from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.values import overlap
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import VNI_OPTION, is_allocated, read_network
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.subnets import Pool
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.read import read_ingress
from fakes.module import Runner

from .subjects import IMAGE, Subject


def is_new(swarm: Subject) -> bool:
    """Whether the Engine has other errors than Engine 20.10."""
    return bool(swarm.engine.api >= (1, 44))


FULL: dict[str, Any] = {
    "name": "contract-full",
    "driver": "overlay",
    "scope": "swarm",
    "subnets": [
        {"subnet": "10.62.0.0/16"},
        {"subnet": "10.61.1.0/24", "gateway": "10.61.1.254", "ip_range": "10.61.1.0/25"},
        {"subnet": "fd00:61::/64"},
    ],
    "ipam_driver": "default",
    "ipam_opts": {"com.example.shape": "round"},
    "enable_ipv6": True,
    "vnis": [8003, 8001, 8002],
    "attachable": True,
    "internal": True,
    "encrypted": True,
    "mtu": 1376,
    "driver_opts": {"com.example.color": "blue"},
    "labels": {"tier": 1},
}


def request(name: str, *subnets: str, **fields: Any) -> dict[str, Any]:
    """The body of POST /networks/create."""
    config = {"IPAM": {"Config": [{"Subnet": subnet} for subnet in subnets]}} if subnets else {}
    return {"Name": name, "CheckDuplicate": True, "Driver": "overlay", **config, **fields}


def create(swarm: Subject, name: str) -> None:
    """Create a network, and wait for its subnet."""
    swarm.post("/networks/create", request(name))
    swarm.until(lambda: swarm.network(name), lambda network: network["IPAM"]["Config"])


@pytest.fixture
def with_network(swarm: Subject) -> None:
    """The swarm has the network contract-a."""
    if "contract-a" not in swarm.names():
        create(swarm, "contract-a")


@pytest.fixture
def no_swarm(swarm: Subject) -> Iterator[Subject]:
    """The Engine outside of a swarm. The other tests get a new swarm afterwards."""
    swarm.reset()
    yield swarm
    swarm.reset()
    swarm.init()


def test_a_new_swarm_has_an_ingress_network(swarm: Subject) -> None:
    ingress = swarm.until(lambda: swarm.network("ingress"), lambda network: network["IPAM"]["Config"])
    assert (ingress["Ingress"], ingress["Scope"], ingress["Driver"], ingress["Attachable"]) == (True, "swarm", "overlay", False)
    assert VNI_OPTION in ingress["Options"]


def test_the_ingress_network_lists_the_addresses_of_all_nodes(swarm: Subject, run_module: Runner) -> None:
    """The addresses for gossip and for the traffic of containers. Workers list them, too, but no network without a task there."""

    def look() -> Any:
        found = run_module("cluster_info", swarm.engine, {"gather": ["overlays"]})["overlays"]
        return {name: value for name, value in found.items() if not name.startswith("_")}

    swarm.until(look, lambda found: found == {"peers": [swarm.address], "encrypted": []})
    swarm.post("/networks/create", request("contract-secret", Options={"encrypted": ""}))
    swarm.until(look, lambda found: found["encrypted"] == ["contract-secret"])
    swarm.delete("/networks/contract-secret")


def test_a_network_is_allocated_after_its_creation(swarm: Subject) -> None:
    created = swarm.post("/networks/create", request("contract-new"))
    assert set(created) == {"Id", "Warning"}
    network = swarm.until(lambda: swarm.network("contract-new"), lambda network: network["IPAM"]["Config"])
    assert (network["Id"], network["Driver"], network["Scope"]) == (created["Id"], "overlay", "swarm")
    assert len(network["IPAM"]["Config"]) == 1
    assert set(network["IPAM"]["Config"][0]) == {"Subnet", "Gateway"}
    assert int(network["Options"][VNI_OPTION]) >= 4096
    ingress = swarm.network("ingress")["IPAM"]["Config"][0]["Subnet"]
    assert not overlap(network["IPAM"]["Config"][0]["Subnet"], ingress)


@pytest.mark.usefixtures("with_network")
def test_a_name_is_unique(swarm: Subject) -> None:
    refusal = swarm.refused(lambda: swarm.post("/networks/create", request("contract-a")))
    assert (refusal.status, refusal.message) == (409, "network with name contract-a already exists")


@pytest.mark.usefixtures("with_network")
def test_a_name_can_be_the_beginning_of_an_id(swarm: Subject, run_module: Runner) -> None:
    """The Engine compares names before IDs, also for the networks of a service."""
    names = [swarm.network(other)["Id"][:3] for other in ("contract-a", "bridge")]
    options = {"networks": [{"name": name} for name in names], "wait_timeout": 60}
    result = run_module("networks", swarm.engine, options)
    assert (result["failed"], len(result["steps"])) == (False, 2), result
    body = {"Name": "contract-named", "Mode": {"Replicated": {"Replicas": 0}}, "EndpointSpec": {"Mode": "vip"}}
    body["TaskTemplate"] = {"ContainerSpec": {"Image": IMAGE}, "Networks": [{"Target": name} for name in names]}
    service = swarm.post("/services/create", body)["ID"]
    attached = swarm.service("contract-named")["Spec"]["TaskTemplate"]["Networks"]
    assert [each["Target"] for each in attached] == [swarm.network(name)["Id"] for name in names]
    swarm.delete(f"/services/{service}")
    gone = run_module("networks", swarm.engine, {"networks": [{"name": name, "state": "absent"} for name in names]})
    assert not gone["failed"], gone
    assert {"contract-a", "bridge"} <= set(swarm.names())


@pytest.mark.usefixtures("with_network")
def test_overlapping_subnets_are_accepted_and_never_allocated(swarm: Subject) -> None:
    """The reason why the module networks compares subnets itself."""
    taken = swarm.network("contract-a")["IPAM"]["Config"][0]["Subnet"]
    swarm.post("/networks/create", request("contract-overlap", taken))
    swarm.stays(lambda: swarm.network("contract-overlap"), lambda network: (network["Driver"], network["IPAM"]["Config"]) == ("", None))
    assert not is_allocated(read_network(swarm.network("contract-overlap")))
    swarm.delete("/networks/contract-overlap")


def test_a_gateway_outside_its_subnet_is_refused(swarm: Subject) -> None:
    body = request("contract-gateway") | {"IPAM": {"Config": [{"Subnet": "10.63.0.0/24", "Gateway": "10.64.0.1"}]}}
    refusal = swarm.refused(lambda: swarm.post("/networks/create", body))
    reason = "subnet 10.63.0.0/24 does not contain gateway 10.64.0.1"
    if is_new(swarm):
        reason = "invalid gateway 10.64.0.1: parent subnet 10.63.0.0/24 doesn't contain this address"
    assert (refusal.status, refusal.message.endswith(reason)) == (400, True)


def test_host_bits_are_kept_by_old_engines_and_ignored_by_the_module(swarm: Subject) -> None:
    body = request("contract-hostbits", "10.65.1.7/24", Options={"com.docker.network.driver.mtu": "much"})
    if is_new(swarm):
        assert "it should be 10.65.1.0/24" in swarm.refused(lambda: swarm.post("/networks/create", body)).message
        return
    swarm.post("/networks/create", body)
    network = swarm.until(lambda: swarm.network("contract-hostbits"), lambda network: network["IPAM"]["Config"])
    assert network["IPAM"]["Config"][0]["Subnet"] == "10.65.1.7/24"
    values = read_network(network).values
    assert (values["subnets"], values["mtu"]) == ((Pool("10.65.1.0/24", "10.65.1.1"),), 1450)


def test_a_network_with_every_option_is_created_kept_and_removed(swarm: Subject, run_module: Runner) -> None:
    network = FULL
    if swarm.major >= 27:
        # test_network_versions.py has the IPv6 subnet
        network = {**FULL, "subnets": FULL["subnets"][:2], "vnis": FULL["vnis"][:2]}
    first = run_module("networks", swarm.engine, {"networks": [network]})
    assert (first["failed"], first["changed"]) == (False, True), first
    options = swarm.network("contract-full")["Options"]
    assert "encrypted" in options
    # Docker subtracts 50 bytes for VXLAN and 26 for ESP
    assert options["com.docker.network.driver.mtu"] == "1452"
    again = run_module("networks", swarm.engine, {"networks": [network]})
    assert (again["failed"], again["changed"], again["diff"]) == (False, False, [])
    result = run_module("networks", swarm.engine, {"networks": [{"name": "contract-full", "state": "absent"}]})
    assert (result["failed"], result["changed"]) == (False, True), result
    assert "contract-full" not in swarm.names()
    refusal = swarm.refused(lambda: swarm.delete("/networks/contract-full"))
    assert (refusal.status, refusal.message) == (404, "network contract-full not found")


def test_there_is_one_ingress_network(swarm: Subject) -> None:
    refusal = swarm.refused(lambda: swarm.post("/networks/create", request("contract-mesh", Ingress=True)))
    assert (refusal.status, "is already present" in refusal.message) == (409, True)


def test_a_removed_ingress_network_stays_in_the_list_for_some_seconds(swarm: Subject) -> None:
    """In the meantime its name is in use, and another removal returns HTTP 500."""
    # a network that no node has set up yet disappears immediately
    swarm.wait_for_ingress()
    old = swarm.network("ingress")["Id"]
    swarm.delete(f"/networks/{old}")
    # Engine 26.1 removes it within milliseconds, so its answers depend on the moment
    if not is_new(swarm):
        assert old in [each["Id"] for each in swarm.get("/networks")]
        refusal = swarm.refused(lambda: swarm.post("/networks/create", request("ingress", Ingress=True)))
        assert (refusal.status, refusal.message) == (409, "network with name ingress already exists")
        refusal = swarm.refused(lambda: swarm.delete(f"/networks/{old}"))
        assert (refusal.status, refusal.message) == (500, f"network {old} not found")
    swarm.until(swarm.names, lambda names: "ingress" not in names)
    swarm.post("/networks/create", request("ingress", "10.66.0.0/24", Ingress=True))
    found = swarm.until(lambda: read_ingress(swarm.engine).network, lambda network: network and is_allocated(network))
    assert found is not None
    assert found.values["subnets"] == (Pool("10.66.0.0/24", "10.66.0.1"),)


def test_the_ingress_network_is_replaced(swarm: Subject, run_module: Runner) -> None:
    options = {"subnets": [{"subnet": "10.67.0.0/24", "gateway": "10.67.0.9"}], "mtu": 1400}
    first = run_module("ingress_network", swarm.engine, options)
    # the update of the node makes Docker set up the new network
    assert (first["failed"], [step["action"] for step in first["steps"]]) == (False, ["remove", "create", "update"]), first
    again = run_module("ingress_network", swarm.engine, options)
    assert (again["failed"], again["changed"]) == (False, False)


def test_a_full_address_pool_is_refused_before_the_first_change(no_swarm: Subject, run_module: Runner) -> None:
    """The ingress network has the first /24 of this pool, so only one is free. Docker never allocates a subnet for a further network."""
    no_swarm.init(DefaultAddrPool=["10.50.0.0/23"], SubnetSize=24)
    no_swarm.until(lambda: no_swarm.network("ingress"), lambda network: network["IPAM"]["Config"])
    requested = {"networks": [{"name": "contract-last"}, {"name": "contract-none"}]}
    refused = run_module("networks", no_swarm.engine, requested)
    assert refused["failed"] and refused["steps"] == [], refused
    reason = "the default address pools (10.50.0.0/23 with subnets of /24) have 1 of 2 subnets free, and 2 new networks need one"
    assert refused["msg"] == f"networks[1] (contract-none): {reason}. Set a subnet outside of these pools."
    assert not {"contract-last", "contract-none"} & set(no_swarm.names())
    for name in ("contract-last", "contract-none"):
        no_swarm.post("/networks/create", request(name))
    no_swarm.until(lambda: no_swarm.network("contract-last"), lambda network: network["IPAM"]["Config"])
    waiting = run_module("networks", no_swarm.engine, {"networks": [{"name": "contract-none"}], "wait_timeout": 5})
    assert waiting["failed"] and "the default address pool 10.50.0.0/23 has no free /24. Set a subnet outside of the pool" in waiting["msg"]
    for name in ("contract-last", "contract-none"):
        no_swarm.delete(f"/networks/{name}")
    no_swarm.until(no_swarm.names, lambda names: "contract-none" not in names)
    own_subnet = {"networks": [{"name": "contract-none", "subnets": [{"subnet": "10.52.0.0/24"}]}]}
    result = run_module("networks", no_swarm.engine, own_subnet)
    assert (result["failed"], result["changed"]) == (False, True), result


def test_a_refusal_changes_nothing(no_swarm: Subject, run_module: Runner) -> None:
    """A valid network is in the list before an invalid one."""
    no_swarm.init()
    create(no_swarm, "contract-none")
    good = {"name": "contract-good", "subnets": [{"subnet": "10.53.0.0/24"}]}
    existing = no_swarm.network("contract-none")
    too_new = [{"name": "contract-bad", "enable_ipv4": True}] if no_swarm.engine.api < (1, 48) else []
    for bad in (
        {"name": "bridge"},
        {"name": "contract-none", "driver": "macvlan"},
        {"name": "ingress", "attachable": True},
        {"name": "contract-bad", "subnets": [{"subnet": "10.54.0.0/30"}]},
        {"name": "contract-bad", "vnis": [int(existing["Options"][VNI_OPTION])]},
        *too_new,
        {"name": "contract-bad", "subnets": [{"subnet": "10.54.0.0/24", "aux_addresses": {"a": "10.54.0.9"}}]},
        {"name": "contract-bad", "driver": "macvlan", "subnets": [{"subnet": "10.54.0.0/24"}]},
        {"name": "contract-bad", "config_only": True},
    ):
        # docker_gwbridge is created and removed together with the swarm of each test
        before = set(no_swarm.names()) - {"docker_gwbridge"}
        refused = run_module("networks", no_swarm.engine, {"networks": [good, bad]})
        assert (refused["failed"], refused["changed"]) == (True, False), refused
        assert len(refused["msg"].splitlines()) == 1 and f"networks[1] ({bad['name']})" in refused["msg"], refused["msg"]
        assert set(no_swarm.names()) - {"docker_gwbridge"} == before
    missing = {"scope": "local", "networks": [{"name": "contract-wire", "driver": "macvlan", "config_from": "nowhere"}]}
    assert "no config-only network nowhere on this host" in run_module("networks", no_swarm.engine, missing)["msg"]


def test_address_pools_without_a_size_stop_the_allocator(no_swarm: Subject) -> None:
    """So the module cluster always sends a size."""
    no_swarm.init(DefaultAddrPool=["10.50.0.0/16"], SubnetSize=None)
    no_swarm.post("/networks/create", {"Name": "contract-none", "Driver": "overlay", "CheckDuplicate": True})
    no_swarm.stays(lambda: no_swarm.network("contract-none"), lambda network: not network["IPAM"]["Config"])
    assert not any(each["Ingress"] and each["IPAM"]["Config"] for each in no_swarm.get("/networks"))
