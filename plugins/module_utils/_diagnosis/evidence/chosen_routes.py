# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entry of a routing table that decides on the packets of a host to an address. Pure."""

from __future__ import annotations

from dataclasses import dataclass

MAIN_TABLE = "main"


@dataclass(frozen=True)
class ChosenRoute:
    """`rejects` is the type of a route that sends nothing, such as blackhole."""

    subnet: str
    interface: str = ""
    gateway: str = ""
    table: str = MAIN_TABLE
    rejects: str = ""

    @property
    def words(self) -> tuple[str, ...]:
        """The route as `ip route` takes it."""
        words = [self.rejects, self.subnet] if self.rejects else [self.subnet]
        if self.gateway:
            words += ["via", self.gateway]
        if self.interface:
            words += ["dev", self.interface]
        if self.table != MAIN_TABLE:
            words += ["table", self.table]
        return tuple(words)

    def __str__(self) -> str:
        return " ".join(self.words)
