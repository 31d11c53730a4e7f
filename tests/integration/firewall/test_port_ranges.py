# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A range in the limits of published ports, on each backend."""

from test_hosts.base import OTHER, PEERS, FirewallHost
from test_hosts.traffic import OPEN, SILENT


def test_a_range_limits_its_ports_and_stays_without_the_option(host: FirewallHost) -> None:
    published = [{"port": "8000-9089", "protocol": "tcp", "sources": ["peers"]}]
    host.run(published=published)
    assert not host.run(published=published).descriptions
    assert not host.run().descriptions
    assert [host.connect(who, "tcp", 8080) for who in (PEERS[0], OTHER)] == [OPEN, SILENT]
    assert host.connect(OTHER, "tcp", 9090) == OPEN
