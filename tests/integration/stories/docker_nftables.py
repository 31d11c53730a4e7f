# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes with Docker's firewall backend nftables."""

import os
import re
from collections.abc import Mapping
from typing import Any

from .machines import run

NFTABLES, IPTABLES = {"firewall-backend": "nftables"}, {"firewall-backend": "iptables"}
BACKEND = """curl --silent --unix-socket /run/docker.sock http://docker/info | grep -oP '"FirewallBackend":{"Driver":"\\K[a-z]+'"""
"""Prints the backend. The docker CLI of Debian does not know it."""
ENGINE_TABLE = "docker-forwarding-meshwork"


def has_swarm_with_nftables() -> bool:
    """Whether LAB_ENGINE allows this backend in a swarm."""
    folder = os.environ.get("LAB_ENGINE")
    version = re.findall(r"\d+", run([f"{folder}/dockerd", "--version"]).stdout) if folder else []
    return tuple(map(int, version[:2])) >= (29, 10)


def by_node(settings: Mapping[str, Mapping[str, str]]) -> dict[str, Any]:
    """Return extra variables that give each node its own engine_daemon."""
    return {"daemon_by_node": settings, "engine_daemon": "{{ daemon_by_node[inventory_hostname] }}"}
