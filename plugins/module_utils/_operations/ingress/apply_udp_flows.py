# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clears the stale conntrack entries of clients that sent to a UDP port before the routing mesh published it (moby/moby#35135)."""

from __future__ import annotations

from collections.abc import Collection

from ..._base.core.errors import SwarmError
from ..._base.core.waiting import look_until
from ..._base.kernel import conntrack, host_network
from ..._base.kernel.ports import listening

GOSSIP_SECONDS = 10.0


def forget_earlier_flows(ports: Collection[int]) -> int:
    """Delete the conntrack entries that bypass the routing mesh, and return their number. Raises SwarmError."""
    addresses = host_network.addresses()
    try:
        if not conntrack.untranslated_udp(addresses, ports):
            return 0
        # a node learns of a port from the gossip. dockerd opens it after it has added its rule
        look_until(listening, lambda found: all(f"{port}/udp" in found for port in ports), GOSSIP_SECONDS)
        flows = conntrack.untranslated_udp(addresses, ports)
        conntrack.forget(flows)
    except OSError as error:
        fix = "Run `conntrack -D -p udp --dport PORT` on this host for each new port."
        raise SwarmError(f"Cannot delete the conntrack entries of earlier UDP clients: {error.strerror}. {fix}") from None
    return len(flows)
