# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the labels that the inventory has set on a node. Others write labels, too, so only these go with their lines."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ..._base.core.item import OUR_LABELS

RECORD = OUR_LABELS + "labels"
"""The label with their names, as a JSON list."""


def with_record(labels: Mapping[str, Any]) -> dict[str, Any]:
    """Return all labels that the inventory has for a node, and their record. None removes a label."""
    names = sorted(str(name) for name, value in labels.items() if value is not None)
    return {**labels, RECORD: json.dumps(names) if names else None}


def without_record(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels that a plan shows."""
    return {name: value for name, value in labels.items() if name != RECORD}


def of_others(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels of a node that are not in its record. A damaged record names none."""
    try:
        recorded = json.loads(labels.get(RECORD) or "[]")
    except ValueError:
        recorded = None
    return {name: value for name, value in labels.items() if not (isinstance(recorded, list) and name in recorded)}
