# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports of the host and the fixed addresses that two containers need. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.item import grouped
from ..._base.core.table import Values


class Needs:
    """What the containers of a list need, each given by its options."""

    def __init__(self, containers: Sequence[Values]) -> None:
        self._ports = grouped(
            ((port.published, port.protocol), (index, port))
            for index, own in enumerate(containers)
            for port in own["publish"]
            if port.published
        )
        self._addresses = grouped((address, index) for index, own in enumerate(containers) for address in _addresses(own))

    def shared_with(self, container: Values) -> dict[int, str]:
        """Return the positions of those that have a conflict with a container, in their order. Each has the first port or address."""
        found: dict[int, str] = {}
        for port in container["publish"]:
            for index, other in self._ports.get((port.published, port.protocol), ()):
                if port.collides(other):
                    found.setdefault(index, f"port {port.published}/{port.protocol}")
        for network, address in sorted(_addresses(container)):
            for index in self._addresses.get((network, address), ()):
                found.setdefault(index, f"address {address}")
        return dict(sorted(found.items()))


def _addresses(values: Values) -> set[tuple[str, str]]:
    networks = values.get("networks", ())
    return {(network["name"], network[key]) for network in networks for key in ("ipv4_address", "ipv6_address") if network.get(key)}
