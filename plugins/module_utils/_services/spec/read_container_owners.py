# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the owners of the containers that have none in their label, or an earlier one."""

from __future__ import annotations

from ..._base.core.errors import SwarmError
from ..._base.core.formats import read_json
from ..._base.core.table import Json
from ..._base.system.host import Host
from . import container_owners


def read_taken_over() -> Json:
    """Return the records by the names of the containers. Raises SwarmError."""
    path = container_owners.OWNERS_FILE
    try:
        return dict(read_json(container_owners.FORMAT, Host().read(path) or "{}", path).get("containers", {}))
    except ValueError:
        raise SwarmError(f"{path}: this file is not valid. Remove it, and the next run writes it again.") from None
