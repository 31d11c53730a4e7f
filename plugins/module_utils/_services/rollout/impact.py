# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The impact of an update on the tasks of a service."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.item import Item
from ..._base.core.table import Difference
from ..local_data.auto_pins import KEEPS_TASKS
from ..registries.logins import Logins
from ..spec.model import JOBS

TASK_OPTIONS = KEEPS_TASKS | {"mode"}


def update_impact(changes: Sequence[Difference], current: Item, tasks: int, logins: Logins, registry: str) -> str:
    """Describe what users notice of an update. `registry` is that of the image after the update.

    New credentials alone do not replace running tasks, but together with a change of the placement they do: swarmkit ignores
    credentials only after it has checked that nothing but the placement differs (IsTaskDirty).
    """
    if current.values["mode"] in JOBS:
        return _job_impact(changes, current)
    options = {change.option.partition(".")[0] for change in changes}
    if not tasks:
        return ""
    if not options or options - TASK_OPTIONS:
        return f"replaces {tasks_text(tasks)}"
    if "placement" in options and logins.may_differ(registry, current):
        return f"replaces {tasks_text(tasks)} if the credentials of {registry} have changed"
    # a service is pinned to the node of its tasks
    if "pinned" not in options and any(change.option == "placement.constraints" for change in changes):
        return "replaces the tasks on nodes that do not meet the new constraints"
    return ""


def _job_impact(changes: Sequence[Difference], current: Item) -> str:
    """Describe the impact of the update of a job. A job with a schedule has 0 completions, so an update starts no task."""
    completions = next(
        (change.requested for change in changes if change.option == "total_completions"), current.values["total_completions"]
    )
    for change in changes:
        if completions == 0 and change.option == "max_concurrent":
            return "resumes its schedule" if change.requested else "pauses its schedule"
    return "" if completions == 0 else "runs the job again"


def tasks_text(count: int) -> str:
    """Return the number of tasks: "1 task", "2 tasks"."""
    return f"{count} task" + ("" if count == 1 else "s")
