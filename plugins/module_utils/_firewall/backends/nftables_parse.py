# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names of the folder ruleset that the backend nftables uses."""

from __future__ import annotations

from ..ruleset.nftables import can_block
from ..ruleset.nftables_parse import (
    ADDRESS,
    Chain,
    NamedSet,
    Rule,
    Ruleset,
    Table,
    blocks_everything,
    format_addresses,
    in_braces,
    read_ruleset,
    subnet_ranges,
    to_subnets,
    to_text,
)

__all__ = [
    "ADDRESS",
    "Chain",
    "NamedSet",
    "Rule",
    "Ruleset",
    "Table",
    "blocks_everything",
    "can_block",
    "format_addresses",
    "in_braces",
    "read_ruleset",
    "subnet_ranges",
    "to_subnets",
    "to_text",
]
