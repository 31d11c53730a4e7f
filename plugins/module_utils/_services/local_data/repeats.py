# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the current and the previous spec of a service say about the tasks that it has had.

A restart, and the return to an earlier number of replicas, give a service no flaw that it has not had.
"""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..spec.auto_pin import without_auto_pin
from ..spec.local_data import (
    AWAITS_LABEL,
    CONCURRENT_LABEL,
    DISPOSABLE_LABEL,
    SHARED_LABEL,
    STOPPED_LABEL,
    is_pinned,
    label_entries,
    mounts_of,
    state_of,
)
from .data_change import requested_tasks, started_tasks


def is_repeat(service: Document, after: Document, nodes: Sequence[Item]) -> bool:
    """Return whether an update only restarts a service, or scales it to no more tasks than it has had."""
    most = known_tasks(service, after, nodes)
    return most is not None and requested_tasks(after, nodes) <= most


def known_tasks(service: Document, after: Document, nodes: Sequence[Item]) -> int | None:
    """Return the most tasks that a service has had with the options of an update. None if it does more than restart or scale."""
    before = service["Spec"]
    # a restart without room for start-first takes the other order
    if dig(before, ("UpdateConfig", "Order")) == "start-first" and dig(after, ("UpdateConfig", "Order")) == "stop-first":
        before = {**before, "UpdateConfig": {**before["UpdateConfig"], "Order": "stop-first"}}
    loses_pin = is_pinned(before) and not is_pinned(after)
    if loses_pin or _options(before) != _options(after):
        return None
    return max(requested_tasks(service["Spec"], nodes), earlier_replicas(service))


def earlier_replicas(service: Document) -> int:
    """Return the replicas of a service before its last update, or 0 if this has changed where they keep their files."""
    previous = service.get("PreviousSpec")
    if not previous or _places(previous) != _places(service["Spec"]):
        return 0
    return int(dig(previous, ("Mode", "Replicated", "Replicas")) or 0)


def is_unused_cluster(service: Document, tasks: Sequence[Document]) -> bool:
    """Return whether a service with a volume for each task has 0 replicas, and shows no sign that it ever had more."""
    spec = service["Spec"]
    if started_tasks(tasks) or {AWAITS_LABEL, STOPPED_LABEL}.intersection(spec.get("Labels") or ()):
        return False
    if requested_tasks(spec, ()) or requested_tasks(service.get("PreviousSpec") or spec, ()):
        return False
    return any(data.is_for_each_slot for data in state_of(spec))


def _options(spec: Document) -> tuple[object, ...]:
    """Return what a restart and a scale leave as it is. Both can add the default pin."""
    spec = without_auto_pin(spec)
    template = {**spec["TaskTemplate"], "ForceUpdate": 0, "Placement": None}
    return template, _places(spec), list(spec.get("Mode") or ()), spec.get("UpdateConfig"), spec.get("EndpointSpec")


def _places(spec: Document) -> tuple[object, ...]:
    placement = {key: value for key, value in (dig(spec, ("TaskTemplate", "Placement")) or {}).items() if value}
    labels = [label_entries(spec, label) for label in (CONCURRENT_LABEL, DISPOSABLE_LABEL, SHARED_LABEL)]
    return mounts_of(spec), placement, labels
