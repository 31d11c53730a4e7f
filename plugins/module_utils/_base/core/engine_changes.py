# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The version of an Engine, and the Engines in which the rules or the encryption of a node have changed."""

from __future__ import annotations

import re

BINDS_MESH_PORTS = (29, 8)
"""From this version on, the routing mesh gives up on all ports of a service if one is in use, at any address (moby/moby#53118)."""
FOLLOWS_FIREWALLD = (29, 9, 3)
"""From this version on, Docker restores its rules when firewalld starts (moby: dbusConnectionChanged)."""
CALLS_PRESENT_MANAGERS = (29, 10)
"""From this version on, a node brings a restarted manager back into the gossip, also a promoted one (moby/moby#53715)."""
SHARES_MACVLAN_PARENTS = (27,)
"""From this version on, several macvlan networks can have one parent interface (moby/moby#47318)."""
CHECKS_IPVLAN_FLAG = (23,)
"""Earlier versions ignore the driver option ipvlan_flag."""
_MARKS_ONLY_VXLAN = (((25, 0, 19), (26,)), ((29, 8, 2), (10**6,)))
_VERSION = re.compile(r"(?:^\s*|version )(?:\d+:)?v?(\d+(?:\.\d+){0,2})")
LAST = 999
"""Stands for the last release of a series."""
OTHER_SPI = (
    ((25, 0, 13), (25, 0, 15)),
    ((28, 2, 2), (28, 3, 0)),
    ((29, 0, 0), (29, 2, 1)),
)
"""The first affected and the first corrected version of each range."""
LATEST = "latest"
"""In place of the version from a repository that the host does not have yet."""


class EngineVersion(tuple[int, ...]):
    """Up to three numbers, which compare with tuples such as (29, 8). It is empty, and so the oldest, if the version is not known."""

    @classmethod
    def parse(cls, text: str | None) -> EngineVersion:
        """Read the version that an Engine, its package or `dockerd --version` reports: v29.1.3, 5:28.5.2-1~debian, 29.*."""
        found = _VERSION.search(text or "")
        return cls(map(int, found[1].split(".")) if found else ())

    def __str__(self) -> str:
        return ".".join(map(str, self))

    @property
    def major(self) -> int:
        return self[0] if self else 0

    @property
    def newest(self) -> EngineVersion:
        """The newest version that a short one such as 29.1 can mean."""
        return EngineVersion((*self, LAST, LAST)[:3]) if self else self


def marks_only_vxlan(version: tuple[int, ...]) -> bool:
    """Return whether this Engine keeps programs on the host from sending into encrypted networks (CVE-2026-92542)."""
    return any(first <= version < end for first, end in _MARKS_ONLY_VXLAN)


def has_other_spi(version: str) -> bool:
    """Return whether the encrypted networks of this Engine pass no traffic to those of other Engines (moby/moby#51798).

    Such Engines hash an IPv4 address as 4 bytes for the SPIs of IPsec, and all others as 16. The ranges follow from
    buildSPI and its callers (libnetwork/drivers/overlay/encryption.go) in each tag of Moby from 1.13 to 29.10.2.
    A short version such as 29.1 means the last one of its series.
    """
    newest = EngineVersion.parse(version).newest
    return any(first <= newest < corrected for first, corrected in OTHER_SPI)
