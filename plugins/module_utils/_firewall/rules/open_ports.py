# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module `open_ports`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ..._base.core.errors import InvalidOption

OPTIONS: dict[str, Any] = {
    "ports": {"type": "list", "elements": "int", "required": True},
    "zone": {"type": "str"},
}


@dataclass(frozen=True)
class OpenPorts:
    """The TCP ports, and the zone of firewalld. An empty zone stands for the default zone."""

    ports: tuple[int, ...]
    zone: str = ""


def parse_open_ports(options: Mapping[str, Any]) -> OpenPorts:
    """Parse the requested ports from the options of the module. Raises InvalidOption."""
    for index, port in enumerate(options["ports"]):
        if not 1 <= port <= 65535:
            raise InvalidOption(f"ports[{index}]", "a port from 1 to 65535", port)
    return OpenPorts(tuple(sorted(set(options["ports"]))), options.get("zone") or "")
