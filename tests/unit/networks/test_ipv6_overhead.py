# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The header of an IPv6 data path is subtracted once: by the Engine, or by the plan."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions import read_overhead
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.address_plan import (
    HostAddresses,
    Underlay,
    collect_underlays,
)

INGRESS = {"Name": "ingress", "Id": "i1", "Driver": "overlay", "Ingress": True, "IPAM": {"Config": [{"Subnet": "10.0.0.0/24"}]}}
ENGINE = SimpleNamespace(get=lambda *_arguments: [INGRESS], on_this_host=True)


@pytest.mark.parametrize(("sizes", "chosen"), [([1430, 1430], {}), ([1450, 1450], {"mtu": 1430}), ([1430, 1450], {"mtu": 1430})])
def test_a_new_network_follows_the_interfaces_of_the_nodes(sizes, chosen, monkeypatch):
    sandboxes = iter({"10.0.0.2": size, "172.18.0.2": 1430, "::1": 65536} for size in sizes)
    monkeypatch.setattr(read_overhead, "find_balancer", str)
    monkeypatch.setattr(read_overhead, "docker_namespace", lambda _name: SimpleNamespace(close=lambda: None))
    monkeypatch.setattr(read_overhead, "mtu_by_address", lambda _sandbox: next(sandboxes))
    hosts = []
    for address in ("fd97::1", "fd97::2"):
        found = {
            "mtus": {"eth0": 1500},
            "_interfaces": {"eth0": [address]},
            "_counts_ipv6_header": read_overhead.counts_ipv6_header(ENGINE),
        }
        hosts.append({"inventory_hostname": address, "live_manager_info": {"membership": {"node_addr": address}, "addresses": found}})
    underlays = tuple(Underlay(**underlay) for underlay in collect_underlays(hosts))
    assert HostAddresses(underlays=underlays).chosen_mtu({}) == chosen
