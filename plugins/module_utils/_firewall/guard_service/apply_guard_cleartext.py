# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the rule that drops packets of encrypted networks which would leave in cleartext.

A kernel that refuses the tables gets an IPsec policy instead. It drops the packets with Docker's mark for
which Docker has no policy. The guard of version 1.6.0 used this policy on all hosts.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..._base.core.commands import Command, Commands
from ..._base.kernel import netlink, nf_tables
from ..._base.system.host import Host
from ..._cluster.membership.ports import IPSEC_MARK
from ..backends.apply_iptables import read_families
from ..rules.guard import ENCRYPTION_TABLE
from .read_guard_tables import OF_HOST
from .read_overlays import Overlay, read_ends

ALL_ADDRESSES = {4: "0.0.0.0/0", 6: "::/0"}
LAST_PRIORITY = 2**31 - 1
"""The policies of Docker and those of a VPN come first."""


def block_cleartext(host: Host, encrypted: Sequence[Overlay], has_tables: bool) -> Iterator[str]:
    """Add the rule if a network needs it. Raises SwarmError and OSError."""
    if not encrypted:
        return
    purpose = "which drops packets of encrypted networks that would leave in cleartext"
    if not has_tables:
        for family in sorted(set(read_families(host)) - _blocked_families()):
            host.do(_policy("update", family, "priority", str(LAST_PRIORITY), "action", "block"))
            yield f"added an IPsec policy for IPv{family}, {purpose}"
        return
    if not nf_tables.is_complete(OF_HOST):
        nf_tables.write_table(OF_HOST)
        yield f"added table inet {ENCRYPTION_TABLE}, {purpose}"
    if all(overlay.tagged for overlay in encrypted):
        _remove_policy(host)


def remove_block(host: Host) -> None:
    """Remove the table and the policy. Raises SwarmError and OSError."""
    if nf_tables.read_rules(OF_HOST):
        nf_tables.delete_table(OF_HOST)
    _remove_policy(host)


def _remove_policy(host: Host) -> None:
    for family in sorted(_blocked_families()):
        host.do(_policy("delete", family))


def _blocked_families() -> set[int]:
    return {6 if ":" in source else 4 for source, _destination in read_ends(netlink.BLOCK)}


def _policy(verb: str, family: int, *options: str) -> Commands:
    addresses = ALL_ADDRESSES[family]
    selector = ("src", addresses, "dst", addresses, "proto", "udp", "dir", "out", "mark", str(IPSEC_MARK))
    return Commands((Command(("ip", "xfrm", "policy", verb, *selector, *options)),))
