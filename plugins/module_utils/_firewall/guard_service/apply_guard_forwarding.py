# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restores the table that keeps a host with Docker's firewall backend nftables from being a router."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.core.commands import Command
from ..._base.core.docker_names import FORWARDING_FILE, FORWARDING_TABLE
from ..._base.kernel.netlink import nftables_chains
from ..._base.system.host import Host


def keep_forwarding_filter(host: Host) -> Iterator[str]:
    """Load the stored table if it is missing. The file of a host with its own filter has no chain. Raises SwarmError."""
    is_stored = "hook forward" in (host.read(FORWARDING_FILE) or "")
    if is_stored and not any(chain["table"] == FORWARDING_TABLE for chain in nftables_chains()):
        host.output(Command(("nft", "-f", FORWARDING_FILE)))
        yield f"restored table inet {FORWARDING_TABLE}, which forwards only the packets of Docker"
