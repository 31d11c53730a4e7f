# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the networks of Engine 29 differ from those of older ones."""

DUAL = {"name": "contract-dual", "enable_ipv6": True, "subnets": [{"subnet": "10.21.0.0/24"}, {"subnet": "fd00:21::/64"}]}


def test_an_ipv6_subnet_is_never_allocated_since_engine_27(swarm, run_module):
    planned = run_module("networks", swarm.engine, {"networks": [DUAL]}, check=True)
    pools = [{"Subnet": pool["subnet"]} for pool in DUAL["subnets"]]
    swarm.post("/networks/create", {"Name": DUAL["name"], "Driver": "overlay", "EnableIPv6": True, "IPAM": {"Config": pools}})
    if swarm.major >= 27:
        assert "cannot allocate an overlay network with the IPv6 subnet fd00:21::/64" in planned["msg"]
        swarm.stays(lambda: swarm.network(DUAL["name"]), lambda network: not network["IPAM"]["Config"])
    else:
        assert not planned["failed"]
        swarm.until(lambda: swarm.network(DUAL["name"]), lambda network: network["IPAM"]["Config"])
    swarm.delete(f"/networks/{DUAL['name']}")


def test_a_config_only_network_hides_its_subnets_since_engine_29(swarm, run_module):
    options = {"scope": "local", "networks": [{"name": "contract-lan", "config_only": True, "subnets": [{"subnet": "10.50.0.0/24"}]}]}
    first = run_module("networks", swarm.engine, options)
    assert (first["failed"], first["changed"]) == (False, True), first
    hidden = swarm.network("contract-lan")["IPAM"]["Config"] is None
    again = run_module("networks", swarm.engine, options)
    swarm.delete("/networks/contract-lan")
    assert hidden == (swarm.major >= 29)
    assert (again["failed"], again["changed"]) == (False, False), again
    # this Engine is not on the host of the module
    assert any("they are not compared" in warning for warning in run_module.warnings) == hidden
