# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the file in which the role `maintenance` saves the availability of a node before it drains the node."""

from __future__ import annotations

from dataclasses import dataclass

from ..._base.core.formats import read_words
from ..._base.old_formats.names import stored_name
from ..._base.system.host import Host

FILE = "/var/lib/meshwork-swarm/availability"


@dataclass(frozen=True)
class SavedAvailability:
    """The availability to restore, and the ID of its node. Both are "" without a file."""

    availability: str = ""
    node_id: str = ""

    def of(self, node_id: str) -> str:
        """Return the availability, if it belongs to this node. Without a saved ID, it belongs to any node."""
        return self.availability if node_id and self.node_id in ("", node_id) else ""


def read_saved_availability(host: Host) -> SavedAvailability:
    """Read the file. Raises CommandFailed."""
    path = stored_name(FILE, lambda candidate: host.read(candidate) is not None)
    return SavedAvailability(*read_words("availability", host.read(path) or "", path)[:2])
