# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The gate of each removal that follows from a missing line: a file that Ansible has skipped looks like a deletion, too."""

from collections.abc import Mapping, Sequence

from ...module_utils._base.core.table import Json
from ...module_utils._base.core.wording import list_names
from .._inventory.gaps import ALL_PORTS, Gap
from .variables import Variables
from .without_effect import inventory_gaps


def removal_obstacle(own: Variables) -> Gap | None:
    """Return the file because of which this run removes nothing. None if it may remove."""
    return next(iter(inventory_gaps(own)), None)


def kept_faults(own: Variables, kept: Sequence[str]) -> list[str]:
    """Return a fault if these things, such as "service web", stay only because this run may not remove."""
    gap = removal_obstacle(own) if kept else None
    if gap is None:
        return []
    reason = f"Ansible does not apply this file, which can have their lines, so the run keeps {list_names(kept)}."
    return [f"{gap.place}: {reason} Correct the file. {gap.way_around}"]


def with_kept(own: Variables, result: Json, kept: Sequence[str]) -> Json:
    """Return the result of a task with this fault."""
    faults = kept_faults(own, kept)
    return {**result, "faults": [*result.get("faults", ()), *faults]} if faults else result


def notes_by_folder(left: Mapping[str, str]) -> list[str]:
    """Return the notes for labels or keys that stay because another place has set them. An empty folder means the inventory."""
    return [_left_note([name for name in left if left[name] == folder], folder) for folder in sorted(set(left.values()))]


def _left_note(left: Sequence[str], folder: str) -> str:
    if folder:
        origin = f"The group_vars or host_vars in the folder `{folder}` have set this, and this run does not read them."
        fix = "Run the playbook of that folder, or move its variables beside the inventory."
    else:
        origin = "The inventory has set this, and the group_vars or host_vars beside this playbook change the variable."
        fix = "Move these variables beside the inventory."
    return f"The run keeps {list_names(left)}. {origin} {fix} To remove a key, set it to null."


def with_warnings(result: Json, warnings: Sequence[str]) -> Json:
    """Return the result of a task with these warnings. A role on its own has no plan that could show a note."""
    return {**result, "warnings": [*result.get("warnings", ()), *warnings]} if warnings else result


def unread_limits(own: Variables) -> list[Json]:
    """Return the ports that keep their limits: all, if this run may not remove."""
    gap = removal_obstacle(own)
    return [{"port": port, "protocol": protocol, "place": gap.place} for port, protocol in ALL_PORTS] if gap else []
