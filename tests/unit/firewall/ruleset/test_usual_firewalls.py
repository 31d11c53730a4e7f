# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Closed firewalls with their usual exceptions, as the real programs list them: a finding without our rules, and none with them."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import Swarm, read_firewall

from ..guard_service.test_guard_kernel import apply, node, pytestmark, shell

__all__ = ["node", "pytestmark"]

SWARM = Swarm("10.9.0.11", "eth0", ["10.9.0.12"], 4789, manager=True, gossip=("10.9.0.11", "eth0"))
IPTABLES = """iptables-restore <<END
*filter
:INPUT DROP
:not-local -
-A INPUT -i lo -j ACCEPT
-A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
-A INPUT -m conntrack --ctstate INVALID -j DROP
-A INPUT -p icmp --icmp-type echo-request -j ACCEPT
-A INPUT -p udp --sport 67 -j ACCEPT
-A INPUT -j not-local
-A INPUT -m addrtype --dst-type MULTICAST -j ACCEPT
-A INPUT -p tcp --dport 22 -m recent ! --update --seconds 30 -j ACCEPT
-A INPUT -m limit --limit 3/min -j LOG --log-prefix "[BLOCK] "
-A not-local -m addrtype --dst-type LOCAL -j RETURN
-A not-local -j DROP
COMMIT
END"""
NFTABLES = """nft -f - <<END
table inet zones {
    chain early {
        type filter hook prerouting priority 10
        icmpv6 type { nd-router-advert, nd-neighbor-solicit } accept
        fib saddr . mark . iif oif missing drop
    }
    chain public {
        tcp dport 22 ct state { new, untracked } accept
        ip6 daddr fe80::/64 udp dport 546 accept
        meta l4proto { icmp, ipv6-icmp } accept
        limit rate 3/minute log prefix "rejected: "
        reject with icmpx admin-prohibited
    }
    chain input {
        type filter hook input priority 10
        ct state { established, related } accept
        ct status dnat accept
        ct state invalid drop
        iifname vmap { "lo" : accept, "eth0" : goto public }
    }
}
END"""


@pytest.mark.parametrize(("backend", "rules"), [("iptables", IPTABLES), ("nftables", NFTABLES)], ids=["iptables", "nftables"])
def test_the_diagnosis_sees_that_the_role_opens_the_ports(node: Any, options: dict[str, Any], backend: str, rules: str) -> None:
    shell(rules)
    closed = {(each["port"], each["direction"], each["partial"]) for each in read_firewall(node, SWARM, True)["denied"]}
    assert closed == {(port, "in", False) for port, _packet in SWARM.ports()}
    apply(node, options, backend=backend, peers=[SWARM.address, *SWARM.peers], block_local_vxlan=True)
    assert read_firewall(node, SWARM, True)["denied"] == []
