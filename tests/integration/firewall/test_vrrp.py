# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rule for floating addresses on each backend, as the firewall's own tools print it."""

import re

from stories.machines import eventually
from test_hosts.base import FirewallHost


def vrrp_rules(host: FirewallHost) -> list[str]:
    return [line for line in host.ruleset().splitlines() if re.search(r"vrrp|(-p|l4proto) 112\b", line)]


def test_vrrp_is_open_for_the_peers_until_it_is_closed(host: FirewallHost) -> None:
    host.run(vrrp=True, persistent=True)
    assert vrrp_rules(host) and all(re.search(r"meshwork-swarm-[46]|@(\w+_)?peers[46]", line) for line in vrrp_rules(host))
    assert not host.run(vrrp=True, persistent=True).changed and not host.run(persistent=True).changed
    host.run(vrrp=False, persistent=True)
    # firewalld lists its old permanent rules until it notices the changed file
    eventually(lambda: vrrp_rules(host), lambda rules: rules == [], 60, "no rule for VRRP is left")


def test_an_edge_host_has_no_rules_for_the_ports_of_the_swarm(host: FirewallHost) -> None:
    own = host.ruleset().count("7946")
    host.run(role="edge", vrrp=True)
    assert vrrp_rules(host) and host.ruleset().count("7946") == own
    assert not host.run(role="edge", vrrp=True).changed
