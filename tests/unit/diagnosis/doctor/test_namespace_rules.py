# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of Docker inside of its load balancers and containers."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_namespaces import _balancer_rules, _container_rules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.ruleset.iptables import from_iptables

BALANCER = """*mangle
-A PREROUTING -p tcp -m tcp --dport 8080 -j MARK --set-xmark 0x101/0xffffffff
-A INPUT -d 10.0.0.3/32 -j MARK --set-xmark 0x102/0xffffffff
*nat
-A POSTROUTING -d 127.0.0.11/32 -j DOCKER_POSTROUTING
-A POSTROUTING -d 10.0.0.0/24 -m ipvs --ipvs -j SNAT --to-source 10.0.0.2
"""
CONTAINER = """*nat
:PREROUTING ACCEPT [0:0]
:OUTPUT ACCEPT [0:0]
-A PREROUTING -d 10.0.0.5/32 -p tcp -m tcp --dport 8080 -j REDIRECT --to-ports 80
-A OUTPUT -d 127.0.0.11/32 -j DOCKER_OUTPUT
-A DOCKER_OUTPUT -d 127.0.0.11/32 -p udp -m udp --dport 53 -j DNAT --to-destination 127.0.0.11:41000
*filter
:INPUT ACCEPT [0:0]
:OUTPUT ACCEPT [0:0]
{}
-A INPUT -d 10.0.0.5/32 -p tcp -m tcp --dport 80 -m conntrack --ctstate NEW,ESTABLISHED -j ACCEPT
-A INPUT -d 10.0.0.5/32 -p tcp -j DROP
-A OUTPUT -s 10.0.0.5/32 -p tcp -m tcp --sport 80 -m conntrack --ctstate ESTABLISHED -j ACCEPT
-A OUTPUT -s 10.0.0.5/32 -p tcp -j DROP
"""


def test_a_load_balancer_has_marks_for_addresses_and_ports():
    expected = {"marks": {"10.0.0.3": 0x102}, "ports": {"8080/tcp": 0x101}, "translated": ["10.0.0.0/24"], "denied": []}
    assert _balancer_rules(from_iptables(BALANCER)) == {**expected, "before_snat": []}


@pytest.mark.parametrize("denied", [[], ["-A INPUT -p tcp -m tcp --dport 80 -j DROP"], ["-A OUTPUT -p tcp -m tcp --sport 80 -j DROP"]])
def test_a_container_can_close_the_target_of_a_port_in_both_directions(denied):
    found = _container_rules(from_iptables(CONTAINER.format("".join(denied))), {"links": {"eth0": {"addresses": ["10.0.0.5/24"]}}}, {})
    assert found == {"dns": True, "redirected": {"8080/tcp": 80}, "denied": denied}
