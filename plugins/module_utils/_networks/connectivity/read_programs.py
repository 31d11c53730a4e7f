# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the ports on which the programs of a container listen."""

from __future__ import annotations

from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.table import dig
from ..._base.kernel.namespaces import in_namespace
from ..._base.kernel.ports import listening
from .dns import EMBEDDED_DNS


def program_ports() -> dict[str, list[str]]:
    """Return the ports in this thread's namespace, without those of the DNS server that dockerd runs in that of a container."""
    found = {port: [address for address in addresses if address != EMBEDDED_DNS[0]] for port, addresses in listening().items()}
    return {port: addresses for port, addresses in found.items() if addresses}


def read_program_ports(engine: Any, container: str) -> dict[str, list[str]] | None:
    """Return the ports on which the programs of a container listen. None if it has stopped in the meantime."""
    try:
        namespace = dig(engine.get(f"/containers/{container}/json"), ("NetworkSettings", "SandboxKey"))
        if not namespace:
            return None
        with in_namespace(namespace):
            return program_ports()
    except SwarmError:
        return None
