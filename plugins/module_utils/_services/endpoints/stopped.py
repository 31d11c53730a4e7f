# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The spec of a service during a cutover, which stops all old tasks before the first new one starts.

The spec itself says how to start the service again, so any later run can do so.
"""

from __future__ import annotations

from ..._base.core.formats import read_json, write_json
from ..._base.core.item import OUR_LABELS
from ..._base.core.table import Document, Json, dig
from ..spec.spec import with_placement
from ..spec.suspended_ports import constraints_of, with_constraints

LABEL = OUR_LABELS + "cutover"
"""Holds the replicas of a replicated service."""
NO_NODE = "node.id==meshwork.swarm.cutover"
"""Stops a global service."""
IS_STOPPED = "StoppedForCutover"
WAS_STOPPED = "StartedByCutover"
"""The keys that `without_stops` adds to the document of a service."""


def replicas_of(spec: Document) -> int | None:
    """Return the number of replicas; None for a global service."""
    replicated = dig(spec, ("Mode", "Replicated"))
    return None if replicated is None else int(replicated.get("Replicas", 1))


def stopped(spec: Document) -> Json:
    """Return the spec for which Docker stops all tasks at once."""
    replicas = replicas_of(spec)
    if replicas is None:
        return with_constraints(spec, [*constraints_of(spec), NO_NODE])
    labels = {**(spec.get("Labels") or {}), LABEL: write_json("cutover", {"replicas": replicas})}
    return {**with_placement(spec), "Labels": labels, "Mode": {"Replicated": {"Replicas": 0}}}


def is_stopped(spec: Document) -> bool:
    """Return whether this is a spec of `stopped`."""
    return NO_NODE in constraints_of(spec) or (replicas_of(spec) == 0 and _saved_replicas(spec) > 0)


def without_stops(service: Document) -> Document:
    """Return a service with its specs as they were before a stop, which is no release."""
    spec = service["Spec"]
    previous = service.get("PreviousSpec") or {}
    shown = {**service, "Spec": _without_label(spec)}
    # the label is history if another client has updated the service since the stop
    if is_stopped(spec) and not _saved_replicas(previous):
        shown.update({"Spec": _started(spec), IS_STOPPED: True})
    if is_stopped(previous):
        shown.update({"PreviousSpec": _started(previous), WAS_STOPPED: True})
    return shown


def _started(spec: Document) -> Json:
    if replicas_of(spec) is None:
        return with_constraints(spec, [text for text in constraints_of(spec) if text != NO_NODE])
    return {**_without_label(spec), "Mode": {"Replicated": {"Replicas": _saved_replicas(spec)}}}


def _without_label(spec: Document) -> Document:
    labels = dict(spec.get("Labels") or {})
    if labels.pop(LABEL, None) is None:
        return spec
    return {**spec, "Labels": labels}


def _saved_replicas(spec: Document) -> int:
    """Return the number in the label, or 0. Raises SwarmError for a newer format."""
    text = dig(spec, ("Labels", LABEL))
    if not text:
        return 0
    try:
        return int(read_json("cutover", text, f"service {spec['Name']}, label {LABEL}")["replicas"])
    except (ValueError, KeyError, TypeError):
        return 0
