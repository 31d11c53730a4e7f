# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What nodes need for Docker's firewall backend nftables."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from typing import Any

from .machines import LAB, Machines, run

NFTABLES, IPTABLES = {"firewall-backend": "nftables"}, {"firewall-backend": "iptables"}
BACKEND = "docker info --format '{{.FirewallBackend.Driver}}'"
ENGINE_TABLE = "docker-forwarding-meshwork"
CURRENT_NFT = "DEBIAN_FRONTEND=noninteractive apt-get install -qy nftables"
"""With the nft of Debian 13, Docker's load balancer does not work on the kernel of the lab."""


def has_swarm_with_nftables() -> bool:
    """Whether LAB_ENGINE allows this backend in a swarm."""
    folder = os.environ.get("LAB_ENGINE")
    version = re.findall(r"\d+", run([f"{folder}/dockerd", "--version"]).stdout) if folder else []
    return tuple(map(int, version[:2])) >= (29, 10)


def offer_current_nft(machines: Machines) -> None:
    run([str(LAB), "--name", machines.name, "packages", "--suite", "unstable", "nftables"], timeout=1800)


def by_node(settings: Mapping[str, Mapping[str, str]]) -> dict[str, Any]:
    """Return extra variables that give each node its own engine_daemon."""
    return {"daemon_by_node": settings, "engine_daemon": "{{ daemon_by_node[inventory_hostname] }}"}
