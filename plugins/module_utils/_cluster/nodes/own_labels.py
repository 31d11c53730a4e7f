# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the labels that the inventory has set on a node. Others write labels, too, so only these go with their lines."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ..._base.core.item import OUR_LABELS
from ..._base.core.own_keys import BESIDE_INVENTORY, Place, Record, folder_of, left_keys, own_settings, record_of, with_folder

RECORD = OUR_LABELS + "labels"
"""The label with their record, as JSON. In a request, and as version 2.0 stored it, it is the list of their names."""
PLACE = RECORD + ".place"
"""Only a request has this label: the `Place` of its labels, as JSON."""


def with_record(labels: Mapping[str, Any], place: Place = BESIDE_INVENTORY) -> dict[str, Any]:
    """Return all labels that the inventory has for a node, and their record. None removes a label."""
    names = sorted(str(name) for name, value in labels.items() if value is not None)
    request = {**labels, RECORD: json.dumps(names) if names else None}
    return {**request, PLACE: json.dumps(place)} if any(place) else request


def left_by(requested: Mapping[str, Any], current: Mapping[str, str], place: Place) -> str | None:
    """Return the folder of another place that has set a label which is not `requested`. None if the run may take the record over."""
    record = _record(current)
    if place.sees_lines_of(record) or not left_keys(requested, own_labels(current)):
        return None
    return folder_of(record)


def without_record(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels that a plan shows."""
    return {name: value for name, value in labels.items() if name != RECORD}


def own_labels(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels of a node that the inventory has set, and no other program has changed since."""
    return own_settings(labels, _record(labels))


def of_others(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the other labels of a node."""
    own = own_labels(labels)
    return {name: value for name, value in labels.items() if name not in own}


def stored_record(requested: Mapping[str, str], current: Mapping[str, str], folder: str) -> str:
    """Return the value of the record for the `requested` labels. One of version 2.0 stays until the labels change."""
    if not folder and requested[RECORD] == current.get(RECORD) and own_labels(requested) == own_labels(current):
        return current[RECORD]
    return json.dumps(with_folder(_record(requested), folder), sort_keys=True)


def _record(labels: Mapping[str, str]) -> Record:
    """Return the record among the labels of a node. A damaged one names none."""
    try:
        recorded = json.loads(labels.get(RECORD) or "{}")
    except ValueError:
        return {}
    if isinstance(recorded, list):
        return record_of({name: value for name, value in labels.items() if name in recorded})
    return recorded if isinstance(recorded, dict) else {}
