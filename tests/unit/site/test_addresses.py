# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The address of a host that has only a name in the inventory."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site import cluster, hosts
from fakes.site import report, run_of


def named(number, resolved=(), cards=2, role=""):
    """A host with an address in 10.0.0.0/24, and with two cards one in 10.0.1.0/24."""
    interfaces = {f"eth{card}": [f"10.0.{card}.{number}", "fe80::1"] for card in range(cards)}
    routes = [{"subnet": f"10.0.{card}.0/24", "interface": f"eth{card}"} for card in range(cards)]
    info = {
        **report(number, role),
        "_name_addresses": list(resolved),
        "interfaces": {**interfaces, "lo": ["127.0.0.1"], "docker0": ["172.17.0.1"]},
        "addresses": {"routes": [{"subnet": "0.0.0.0/0", "interface": "eth0"}, *routes], "addresses": []},
    }
    return {"ansible_host": f"node{number}.example.com", "live_manager_info": info}


@pytest.mark.parametrize(
    ("manager", "worker", "expected"),
    [
        (named(1, ["10.0.1.1"]), named(2, ["10.0.0.2"]), {"m1": "10.0.1.1", "w1": "10.0.0.2"}),
        (named(1, ["127.0.1.1"], cards=1), named(2, ["203.0.113.2"]), {"m1": "10.0.0.1", "w1": "10.0.0.2"}),
        ({**named(1), "swarm_address": "eth1"}, named(2), {"w1": "10.0.1.2"}),
        (named(1), named(2, ["10.0.1.2"]), {"m1": "10.0.1.1", "w1": "10.0.1.2"}),
        (named(1, ["10.0.1.1"], role="manager"), named(2), {"m1": "10.0.0.1", "w1": "10.0.0.2"}),
    ],
    ids=["the name is on the host", "the only address", "the way to the managers", "the way to a worker", "a member keeps its address"],
)
def test_the_address_is_chosen(manager, worker, expected):
    run = run_of({"m1": manager, "w1": worker}, "w1")
    assert (run.hosts.addresses, run.hosts.address_problems) == (expected, [])
    assert cluster.addresses(run, "w1") == {"advertise_addr": expected["w1"]}
    assert set(expected.values()) <= set(hosts.firewall(run)["peers"])


def test_one_problem_names_all_hosts_with_several_addresses():
    run = run_of({"m1": named(1), "w1": named(2), "w2": named(3)})
    assert hosts.firewall_problems(run) == [
        "m1, w1, w2: the address for the swarm is not clear. node1.example.com is no address or interface of m1, which has 10.0.0.1 on "
        "eth0, 10.0.1.1 on eth1. Set the interface or the address, for example `swarm_address: eth0`."
    ]
