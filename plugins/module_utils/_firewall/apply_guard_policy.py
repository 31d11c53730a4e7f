# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard's IPsec policy, which drops a packet of an encrypted network that no policy of Docker encrypts.

When a node drops out of the gossip, Docker removes its policy before its forwarding entry (Moby, overlay/peerdb.go, deleteNeighbor).
A packet in between has the mark, and would leave in cleartext.
"""

from __future__ import annotations

from collections.abc import Iterator

from .._base.core.commands import Command, Commands
from .._base.kernel import netlink
from .._base.system.host import Host
from .._cluster.membership.ports import IPSEC_MARK
from .read_overlays import read_ends

ALL_ADDRESSES = {4: "0.0.0.0/0", 6: "::/0"}
LAST_PRIORITY = 2**31 - 1
"""The policies of Docker and those of a VPN come first."""


def block_cleartext(host: Host) -> Iterator[str]:
    """Add the policy for each address family in which Docker encrypts. Docker removes it when it starts. Raises SwarmError."""
    for family in sorted(_families(read_ends()) - _families(read_ends(netlink.BLOCK))):
        host.do(_policy("update", family, "priority", str(LAST_PRIORITY), "action", "block"))
        yield f"added the IPsec policy for IPv{family} that drops packets of encrypted networks which Docker does not encrypt"


def remove_block(host: Host) -> None:
    """Remove the policy. Raises SwarmError."""
    for family in sorted(_families(read_ends(netlink.BLOCK))):
        host.do(_policy("delete", family))


def _families(ends: frozenset[tuple[str, str]]) -> set[int]:
    return {6 if ":" in source else 4 for source, _destination in ends}


def _policy(verb: str, family: int, *options: str) -> Commands:
    addresses = ALL_ADDRESSES[family]
    selector = ("src", addresses, "dst", addresses, "proto", "udp", "dir", "out", "mark", str(IPSEC_MARK))
    return Commands((Command(("ip", "xfrm", "policy", verb, *selector, *options)),))
