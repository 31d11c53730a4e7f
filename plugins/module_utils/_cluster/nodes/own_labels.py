# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the labels that the inventory has set on a node. Others write labels, too, so only these go with their lines."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ..._base.core.item import OUR_LABELS
from ..._base.core.own_keys import BESIDE_INVENTORY, Place, Record, left_keys, next_record, own_settings, record_of

RECORD = OUR_LABELS + "labels"
"""The label with their record, as JSON. In a request, and as version 2.0 stored it, it is the list of their names."""
PLACE = RECORD + ".place"
"""Only a request has this label: the `Place` of its labels, as JSON."""


def with_record(labels: Mapping[str, Any], place: Place = BESIDE_INVENTORY) -> dict[str, Any]:
    """Return all labels that the inventory has for a node, and their record. None removes a label."""
    names = sorted(str(name) for name, value in labels.items() if value is not None)
    request = {**labels, RECORD: json.dumps(names) if names else None}
    return {**request, PLACE: json.dumps(place)} if any(place) else request


def left_by(requested: Mapping[str, Any], current: Mapping[str, str], place: Place) -> dict[str, str]:
    """Return the labels that are not `requested`, and stay because only other places have set them. Each has the folder of one."""
    record = _record(current)
    return left_keys(requested, own_settings(current, record, without=place), record)


def without_record(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels that a plan shows."""
    return {name: value for name, value in labels.items() if name != RECORD}


def own_labels(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels of a node that the inventory has set, and no other program has changed since."""
    return own_settings(labels, _record(labels))


def of_others(labels: Mapping[str, str], place: Place = BESIDE_INVENTORY) -> dict[str, str]:
    """Return the labels of a node that this place has not set."""
    removable = own_labels(labels).keys() - own_settings(labels, _record(labels), without=place).keys()
    return {name: value for name, value in labels.items() if name not in removable}


def with_stored_record(requested: Mapping[str, str], current: Mapping[str, str], place: Place) -> dict[str, str]:
    """Return the `requested` labels with the record that the node stores. One of version 2.0 stays until the labels change."""
    record = next_record(requested, _record(current), _record(requested), place)
    # readdress sends the stored record of the old node
    is_copy = requested.get(RECORD, "").startswith("{")
    if is_copy or (requested.get(RECORD) == current.get(RECORD) and record == _record(current)):
        return dict(requested)
    return {**requested, RECORD: json.dumps(record, sort_keys=True)} if record else without_record(requested)


def _record(labels: Mapping[str, str]) -> Record:
    """Return the record among the labels of a node. A damaged one names none."""
    try:
        recorded = json.loads(labels.get(RECORD) or "{}")
    except ValueError:
        return {}
    if isinstance(recorded, list):
        return record_of({name: value for name, value in labels.items() if name in recorded})
    return recorded if isinstance(recorded, dict) else {}
