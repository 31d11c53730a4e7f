# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of routes in a real kernel. The commands of the finding must bring back the way to the other nodes."""

from collections.abc import Iterator

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import host_network, netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.send_packets import _route
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.read_routes import read_routes_to
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.routes import TableEntry
from fakes.evidence import Hosts, recorded

from .findings import diagnose
from .own_network import own_network, shell

pytestmark = pytest.mark.programs("ip")

OWN = "10.97.0.13"
SECOND_ADDRESS = "ip address add 10.97.0.113/24 dev eth0; ip route replace 10.97.0.0/24 dev eth0 src 10.97.0.113"
FAULTS = {
    SECOND_ADDRESS: "prefers a second address of eth0",
    "ip route add blackhole 10.97.0.8/29": "`blackhole 10.97.0.8/29` rejects",
    "ip route add unreachable 10.97.0.11 metric 5": "`unreachable 10.97.0.11/32 metric 5` rejects",
    "ip route add 10.97.0.11 via 10.97.0.99": "10.97.0.11/32 via 10.97.0.99",
    "ip route add 10.97.0.0/25 dev vpn0": "10.97.0.0/25 dev vpn0",
    "ip route add default dev vpn0 table 52; ip rule add priority 5270 lookup 52": "dev vpn0 table 52",
    "ip route add prohibit default table 7; ip rule add priority 9 lookup 7": "prohibit default table 7",
    "ip route flush dev eth0": "lead nowhere",
}


@pytest.fixture(autouse=True)
def network() -> Iterator[None]:
    with own_network():
        yield


def read() -> Hosts:
    """The other nodes answer only what comes from the address of the node, directly through eth0."""
    hosts = recorded()
    here = hosts["node2"]
    here["kernel"]["links"]["eth0"]["addresses"] = netlink.links()["eth0"]["addresses"]
    del here["kernel"]["routes"]["10.97.0.0/24"]
    here["kernel"]["routes"].update(host_network.gateways())
    routes = read_routes_to(here["reach"], "tcp", 7946)
    for address, found in here["reach"].items():
        route = routes.get(address, {})
        found.update(_route(address), route=route)
        if (found["source"], route.get("interface"), route.get("gateways")) != (OWN, "eth0", ("",)):
            found["7946/tcp"] = "timed out"
    for name in ("node1", "node3"):
        hosts[name]["reach"][OWN]["route"] = TableEntry("10.97.0.0/24 dev eth0", "10.97.0.0/24", "main", "", "eth0", [""], 0, 2)._asdict()
    return hosts


@pytest.mark.parametrize("fault", FAULTS)
def test_the_fix_heals_the_route(fault: str) -> None:
    shell(fault)
    (found,) = diagnose(read())
    assert (found.id, {step.place for step in found.steps}) == ("F13", {"node2"})
    assert FAULTS[fault] in found.cause
    shell("\n".join(step.line for step in found.steps))
    assert diagnose(read()) == ()


def test_the_ipsec_states_that_a_wrong_source_address_costs_need_no_restart() -> None:
    shell(SECOND_ADDRESS)
    hosts = read()
    hosts["node2"]["kernel"]["ipsec"]["states"] = []
    (found,) = diagnose(hosts)
    assert (found.subject, found.repair) == ("way to node1, node3", None)
    assert "IPsec" in found.explains[0]


def test_a_router_that_both_nodes_use_is_not_blamed() -> None:
    shell("ip route add 10.97.0.11 via 10.97.0.1")
    hosts = read()
    hosts["node1"]["reach"][OWN]["route"]["gateways"] = ["10.97.0.1"]
    assert [found.id for found in diagnose(hosts)] == ["F01"]


def test_a_silent_gateway_is_replaced_by_that_of_the_other_hosts() -> None:
    shell("ip route replace default via 10.97.0.99")
    hosts = read()
    for name, evidence in hosts.items():
        evidence["gateway_answers"] = name != "node2"
    (found,) = diagnose(hosts)
    shell(found.steps[0].line)
    assert host_network.gateways()["0.0.0.0/0"] == "10.97.0.1"
