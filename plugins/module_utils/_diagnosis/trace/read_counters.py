# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads how many packets interfaces and IPsec states have processed."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from ..._base.core.errors import SwarmError
from ..._base.kernel import netlink
from ..._base.kernel.namespaces import in_namespace
from ..evidence.cluster import IPSEC

INTERFACES = Path("/proc/thread-self/net/dev")
RECEIVED, SENT = 1, 9
"""The columns with the numbers of packets."""


def read_counters(names: Iterable[str]) -> dict[str, int]:
    """Return the counters with these names (NAMESPACE/INTERFACE/received or sent, or ipsec/SPI). Those that do not exist are left out."""
    wanted = set(names)
    found: dict[str, int] = {}
    for namespace in {name.rsplit("/", 2)[0] for name in wanted}:
        found.update(_ipsec() if namespace == IPSEC else _interfaces(namespace))
    return {name: found[name] for name in sorted(wanted) if name in found}


def _ipsec() -> dict[str, int]:
    try:
        return {f"{IPSEC}/{state['spi']:#x}": state["packets"] for state in netlink.ipsec_states()}
    except OSError:
        return {}


def _interfaces(name: str) -> dict[str, int]:
    try:
        with in_namespace(name):
            lines = INTERFACES.read_text(encoding="ascii").splitlines()[2:]
    except SwarmError:
        # the container has stopped in the meantime
        return {}
    found = {}
    for line in lines:
        interface, _colon, numbers = line.partition(":")
        columns = numbers.split()
        found[f"{name}/{interface.strip()}/received"] = int(columns[RECEIVED])
        found[f"{name}/{interface.strip()}/sent"] = int(columns[SENT])
    return found
