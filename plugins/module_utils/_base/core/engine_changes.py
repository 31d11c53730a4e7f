# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Engines in which the rules of a node have changed."""

from __future__ import annotations

BINDS_MESH_PORTS = (29, 8)
"""From this version on, the routing mesh gives up on all ports of a service if one is in use, at any address (moby/moby#53118)."""
_MARKS_ONLY_VXLAN = (((25, 0, 19), (26,)), ((29, 8, 2), (10**6,)))


def marks_only_vxlan(version: tuple[int, ...]) -> bool:
    """Return whether this Engine keeps programs on the host from sending into encrypted networks (CVE-2026-92542)."""
    return any(first <= version < end for first, end in _MARKS_ONLY_VXLAN)
