# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a network has no subnet, and which subnets of the default pools are free."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item, parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.allocation import describe_missing_subnet
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import NETWORK, read_network
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.pools import DefaultPools
from fakes import documents, networks

POOLS = DefaultPools(("10.50.0.0/22",), 24)


def requested(**options: object) -> Item:
    """A requested network."""
    return parse_items(NETWORK, [{"name": "new", **options}], "networks")[0]


def found(name: str, subnet: str, vni: str = "") -> Item:
    """An existing network of the swarm."""
    document = documents.network({"Name": name, "Driver": "overlay", "IPAM": {"Config": [{"Subnet": subnet}]}})
    document["Options"] = {networks.VNI_OPTION: vni}
    return read_network(document)


CURRENT = read_network(networks.unallocated(documents.network({"Name": "new", "Driver": "overlay"})))


@pytest.mark.parametrize(
    ("used", "free"),
    [
        ([], 4),
        (["10.50.0.0/24"], 3),
        (["10.50.0.0/25", "10.50.0.128/25"], 3),
        (["10.50.2.0/23", "10.51.0.0/24", "fd00::/64"], 2),
        (["10.0.0.0/8"], 0),
    ],
)
def test_number_of_free_subnets(used: list[str], free: int) -> None:
    assert POOLS.free(used) == free


def test_free_subnets_of_several_pools() -> None:
    assert DefaultPools(("10.0.0.0/8", "10.50.0.0/22"), 24).free([]) == 2**16 + 4


def test_a_full_pool_is_reported() -> None:
    others = [found(f"n{number}", f"10.50.{number}.0/24") for number in range(4)]
    assert describe_missing_subnet(requested(), CURRENT, [CURRENT, *others], POOLS) == (
        "network new has no subnet yet: the default address pool 10.50.0.0/22 has no free /24. "
        "Set a subnet outside of the pool, or remove networks"
    )
    message = describe_missing_subnet(requested(), CURRENT, [CURRENT, *others[1:]], POOLS)
    assert message == f'network new has no subnet yet: search the log of the leader for "Failed allocation for network {CURRENT.id}"'


def test_a_conflict_with_another_network_is_reported() -> None:
    other = found("old", "10.60.1.0/24", "5001")
    assert "subnet 10.60.0.0/16 overlaps 10.60.1.0/24 of network old" in describe_missing_subnet(
        requested(subnets=[{"subnet": "10.60.0.0/16"}]), CURRENT, [CURRENT, other], POOLS
    )
    assert "VNI 5001 is in use by network old" in describe_missing_subnet(requested(vnis=[5001]), CURRENT, [CURRENT, other], POOLS)


def test_a_pool_without_a_subnet_size_is_reported() -> None:
    assert "a default address pool without a subnet size" in describe_missing_subnet(
        requested(), CURRENT, [CURRENT], DefaultPools(("10.50.0.0/16",), 0)
    )


@pytest.mark.parametrize(
    ("size", "used", "subnet"),
    [
        (24, [], "10.50.3.0/24"),
        (24, ["10.50.3.128/32"], "10.50.2.0/24"),
        (26, ["10.50.3.128/32", "10.50.3.192/26"], "10.50.3.64/26"),
        (24, ["10.50.2.0/23", "10.50.0.0/24"], "10.50.1.0/24"),
        (24, ["10.0.0.0/8"], ""),
        (23, ["10.50.0.1/32", "10.50.3.0/24"], ""),
    ],
)
def test_last_free_subnet(size: int, used: list[str], subnet: str) -> None:
    assert POOLS.last_free(size, used) == subnet


def test_a_route_to_a_whole_pool_is_skipped_fast() -> None:
    pools = DefaultPools(("10.0.0.0/8", "10.50.0.0/22"), 28)
    assert pools.last_free(28, ["10.0.0.0/9", "10.128.0.0/9"]) == ""
