# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names that the swarm accepts for networks and services."""

from __future__ import annotations

import re

from ..._base.core.errors import InvalidOption, at
from ..._base.core.item import Item

LONGEST_NAME = 63
_NAME = re.compile(r"[a-zA-Z0-9](?:[a-zA-Z0-9_-]*[a-zA-Z0-9])?")
"""swarmkit controlapi/common.go: isValidDNSName"""


def check_swarm_name(item: Item) -> None:
    """Raise InvalidOption if the swarm refuses the name."""
    if not _NAME.fullmatch(item.name) or len(item.name) > LONGEST_NAME:
        expected = f"up to {LONGEST_NAME} letters and digits, with - and _ between them"
        raise InvalidOption(at(item.where, "name"), expected, item.name)
