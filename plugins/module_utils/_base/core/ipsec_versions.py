# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Engines whose encrypted networks pass no traffic to those of other Engines (moby/moby#51798).

They hash an IPv4 address as 4 bytes for the SPIs of IPsec, and all others as 16. The ranges follow from
buildSPI and its callers (libnetwork/drivers/overlay/encryption.go) in each tag of Moby from 1.13 to 29.7.2.
"""

from __future__ import annotations

from .engine_changes import EngineVersion

OTHER_SPI = (
    ((25, 0, 13), (25, 0, 15)),
    ((28, 2, 2), (28, 3, 0)),
    ((29, 0, 0), (29, 2, 1)),
)
"""The first affected and the first corrected version of each range."""
LATEST = "latest"
"""In place of the version from a repository that the host does not have yet."""


def has_other_spi(version: str) -> bool:
    """Return whether this is such an Engine. A short version such as 29.1 means the last one of its series."""
    newest = EngineVersion.parse(version).newest
    return any(first <= newest < corrected for first, corrected in OTHER_SPI)
