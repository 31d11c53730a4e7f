# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the addresses that a host can have in a swarm."""

from __future__ import annotations

import json

from ..._base.core.formats import FLOATING_SETTINGS as SETTINGS
from ..._base.kernel import host_network


def interfaces() -> dict[str, tuple[str, ...]]:
    """Return the addresses of each interface, without floating ones. So its name stands for one address, whichever host holds these."""
    try:
        with open(SETTINGS, encoding="utf-8") as file:
            floating = json.load(file).get("addresses") or ()
    except (OSError, ValueError):
        floating = ()
    fixed = {}
    for name, addresses in host_network.interfaces().items():
        fixed[name] = tuple(address for address in addresses if address not in floating)
    return fixed
