# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard's copy of the limits of published ports. A deploy reads it without root, and without the code of the backends."""

from __future__ import annotations

import json

from ..core.errors import SwarmError
from ..core.table import Json
from .host import Host

LIMITS_FILE = "/run/meshwork-swarm-guard/limits.json"
"""The guard writes it with each check. systemd removes it when the guard ends, so it is never stale."""


def read_limits(host: Host) -> list[Json] | None:
    """Return the limits as the option `published`. None if no guard knows them."""
    try:
        return list(json.loads(host.read(LIMITS_FILE) or "")["published"])
    except (SwarmError, ValueError, KeyError, TypeError):
        return None
