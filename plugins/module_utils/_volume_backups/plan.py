# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the timers of the backups of one host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._core.item import Item
from .._core.plan import Plan, Problem, Step
from .._services.local_data import Storage, local_data
from .model import PROGRAM, unit


@dataclass(frozen=True)
class Timers:
    """The backups of a host. `settings` are by name, and `complete` are the requested ones whose files and timer are as they should be.

    `schedules` has the error of systemd for each requested schedule that it refuses. `filesystems` has the type of each mount point.
    """

    settings: Mapping[str, Mapping[str, Any]] = field(repr=False)
    complete: frozenset[str] = frozenset()
    restic: bool = True
    schedules: Mapping[str, str] = field(default_factory=dict)
    filesystems: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class SetTimer:
    """Write the files of a backup and start its timer, or remove them."""

    item: Item = field(repr=False)

    def __str__(self) -> str:
        timer = unit(self.item.name, "timer")
        if self.item.state == "absent":
            return f"systemctl disable --now {timer}; remove its files"
        return f"restic cat config || restic init; write {PROGRAM}, the settings and the units; systemctl enable --now {timer}"


def _on_own_disk(repository: str, filesystems: Mapping[str, str]) -> bool:
    mount = {"Type": "bind", "Source": repository}
    spec = {"TaskTemplate": {"ContainerSpec": {"Mounts": [mount]}}}
    return repository.startswith("/") and bool(local_data(spec, Storage(filesystems=filesystems)))


def plan_backups(requested: Sequence[Item], found: Timers) -> Plan[Timers]:
    """The steps for the requested backups. Others stay as they are."""
    present = [item for item in requested if item.state == "present"]
    steps = [Step("install", "package restic", "install restic", "the role installs the package")] if present and not found.restic else []
    after = dict(found.settings)
    for item in requested:
        name, exists = f"backup {item.name}", item.name in found.settings
        if item.state == "absent" and exists:
            steps.append(Step("remove", name, f"remove {name}", SetTimer(item), "its snapshots stay in the repository"))
            del after[item.name]
        elif item.state == "present" and (item.name not in found.complete or found.settings.get(item.name) != item.values):
            action = "update" if exists else "create"
            impact = f"service {item.values['service']} does not answer during each backup" if item.values["pause"] else ""
            steps.append(Step(action, name, f"{action} {name}, with the schedule {item.values['schedule']}", SetTimer(item), impact))
            after[item.name] = item.values
    fix = "Use a calendar event of systemd.time(7), such as '03:00' or 'Sun 02:30'"
    problems = [Problem(f"{item.where}.schedule", found.schedules[item.name], fix) for item in present if item.name in found.schedules]
    warnings = [
        f"backup {name}: its timer runs, but it is not in swarm_backups. To remove it, list it with `state: absent`."
        for name in sorted(found.settings.keys() - {item.name for item in requested})
    ]
    warnings += [
        f"backup {item.name}: its repository {item.values['repository']} is on the disk of this host. It is lost with the host, and other "
        "nodes cannot restore from it. Mount shared storage there, or use a location such as sftp:HOST:/PATH."
        for item in present
        if _on_own_disk(item.values["repository"], found.filesystems)
    ]
    done = replace(found, settings=after, complete=frozenset(item.name for item in present), restic=True)
    return Plan(found, done, tuple(steps), tuple(problems), tuple(warnings))
