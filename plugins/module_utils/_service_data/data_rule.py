# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rule for each step that starts or replaces tasks.

It asks which data the service sees afterwards, and whether two tasks can write it at once. A certain
loss is a problem, and one that can be intended is a warning. A label of the service accepts either.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from .._core.item import Item
from .._core.plan import Problem
from .._core.table import Document, dig
from .._nodes.model import hostname, takes_tasks
from .._services.local_data import (
    ABANDON_LABEL,
    CONCURRENT_LABEL,
    DISPOSABLE_LABEL,
    SHARED_LABEL,
    STOPPED_LABEL,
    LocalData,
    declares,
    is_within,
    label_entries,
    local_data,
    mounts_of,
    written_data,
)
from .._services.model import is_job
from .data_change import Change, is_global, one_task_per_node, requested_tasks, suitable_nodes
from .database_mounts import data_folder, database_mounts, database_place, lacks_volume, opens_same_files, place_of, runs_server


@dataclass(frozen=True)
class Verdict:
    problems: tuple[Problem, ...] = ()
    warnings: tuple[str, ...] = ()


@dataclass(frozen=True)
class _Risk:
    reason: str
    fix: str
    certain: bool = False


def judge(*changes: Change) -> Verdict:
    """What these changes do to the data of their services."""
    problems = []
    warnings = []
    for change in changes:
        for risk in _risks(change):
            problem = Problem(f"service {change.name}", risk.reason, risk.fix)
            if risk.certain:
                problems.append(problem)
            else:
                warnings.append(str(problem))
    return Verdict(tuple(problems), tuple(warnings))


def with_order(spec: Document, order: str) -> Document:
    """The spec with another update order."""
    return {**spec, "UpdateConfig": {"Parallelism": 1, **(spec.get("UpdateConfig") or {}), "Order": order}}


def must_stop_first(spec: Document) -> bool:
    """Whether the rule refuses start-first for a service. This is for steps that can choose the order."""
    return bool(judge(Change(spec, with_order(spec, "start-first"))).problems)


def _risks(change: Change) -> Iterator[_Risk]:
    if is_job({"Spec": change.after}):
        return
    if change.before:
        yield from _other_mounts(change, change.before)
        yield from _covered_folders(change.before, change.after)
        yield from _anonymous_volume(change, change.before)
        yield from _other_nodes(change, change.before)
    databases = database_mounts(change.after, change.dumped)
    for data in written_data(change.after):
        if declares(change.after, CONCURRENT_LABEL, data):
            continue
        if data in databases:
            yield from _database_starts_first(change, data)
            yield from _more_databases(change, data)
            yield from _database_of_two_services(change, data)
        elif not declares(change.after, SHARED_LABEL, data):
            yield from _two_writers(change, data)


# Which data does the service see afterwards?


def _other_mounts(change: Change, before: Document) -> Iterator[_Risk]:
    """Data that the new tasks do not mount, or not where the program looks for it."""
    after = change.after
    databases = database_mounts(before, change.dumped)
    # the change can be the repair of a server that does not start, or follow a copy by hand
    runs = any(task["Status"]["State"] == "running" for task in change.tasks)
    in_use = runs or STOPPED_LABEL in (before.get("Labels") or {})
    for data in written_data(before):
        if declares(after, ABANDON_LABEL, data) or declares(after, DISPOSABLE_LABEL, data):
            continue
        accept = f"add the service label {ABANDON_LABEL}={data.source}"
        if data in databases:
            if not opens_same_files(data, before, after):
                yield _Risk(
                    f"its database is in {data}. With the new mounts or data folder, it starts without these files",
                    f"Keep the mount at {data.target} and the data folder. If you have copied the data, or do not need it, {accept}",
                    certain=in_use,
                )
        elif place_of(before, data.target) != place_of(after, data.target):
            yield _Risk(
                f"the new tasks do not see the files that it has in {data} at {data.target}",
                f"The files stay where they are. If that is intended, {accept}",
            )


def _covered_folders(before: Document, after: Document) -> Iterator[_Risk]:
    """A new mount inside of another one hides what is there. A read-only one usually adds a setting."""
    old_targets = {mount.get("Target") for mount in mounts_of(before)}
    kept = [data for data in written_data(before) if data in written_data(after)]
    for mount in mounts_of(after):
        target = str(mount.get("Target"))
        if target in old_targets or mount.get("ReadOnly") or target in label_entries(after, ABANDON_LABEL):
            continue
        for data in kept:
            if is_within(target, data.target):
                yield _Risk(
                    f"the new mount at {target} hides any files that {data} has there",
                    f"Copy them first. If there are none, add the service label {ABANDON_LABEL}={target}",
                )


def _anonymous_volume(change: Change, before: Document) -> Iterator[_Risk]:
    """A database without a volume is often one for tests, so its loss can be intended."""
    folder = data_folder(before)
    if lacks_volume(before) and change.replaces_tasks and folder not in label_entries(change.after, ABANDON_LABEL):
        yield _Risk(
            f"its database in {folder} is on no named volume, so the new task starts without it",
            f"Save a dump first, and mount a volume there. If the loss is intended, add the service label {ABANDON_LABEL}={folder}",
        )


def _other_nodes(change: Change, before: Document) -> Iterator[_Risk]:
    """Local data that stays behind, because new tasks must or can start on other nodes."""
    sources = {data.source for data in written_data(before)}
    local = [data for data in local_data(change.after, change.storage) if data.source in sources]
    if not local or not change.nodes:
        return
    left = _nodes_left(change, before)
    if left:
        yield _leaves_nodes(change, before, local, left)
    elif change.starts_tasks and _has_choice_of_nodes(change):
        keep = "Use one pinned service for each replica"
        if change.tasks_after == 1:
            keep = "Set `pinned` to keep it on its node"
        yield _Risk(
            f"Docker can start a new task on another node, where {_listed(local)} is empty or old",
            f"{keep}, or name the mount in the label {DISPOSABLE_LABEL} or {SHARED_LABEL}",
        )


def _nodes_left(change: Change, before: Document) -> list[Item]:
    """The nodes with data on which no task runs afterwards, without those that the user gives up."""
    homes: Sequence[Item] = change.homes
    if not homes and not change.tasks_before:
        # Docker deletes the tasks of a service without replicas
        bound_to = suitable_nodes(before, change.nodes)
        homes = bound_to if len(bound_to) == 1 else ()
    rescheduled = change.replaces_tasks and not is_global(change.after)
    possible = change.destinations if rescheduled else change.suitable
    abandoned = label_entries(change.after, ABANDON_LABEL)
    return [node for node in homes if node not in possible and hostname(node) not in abandoned]


def _leaves_nodes(change: Change, before: Document, local: Sequence[LocalData], left: Sequence[Item]) -> _Risk:
    databases = database_mounts(before, change.dumped)
    # a folder of the host often has settings or logs, and exists on each node
    only_there = any(data in databases or data.kind == "volume" for data in local)
    names = sorted(map(hostname, left))
    fix = "Keep the service on these nodes"
    if change.tasks_before <= 1 and not is_global(before):
        move = f"meshwork.swarm.move_volume -e move_volume_service={change.name} -e move_volume_node=NODE"
        fix = f"To move the data, use `pinned` in place of a constraint, and run the playbook `{move}`"
    accept = f"add the service label {ABANDON_LABEL}={','.join(names)}"
    if change.changes_nodes:
        # the nodes change before the service would get a label
        accept = f"add {change.name} to nodes_accept_data_loss (in the module nodes: accept_data_loss)"
    return _Risk(
        f"its {_listed(local)} is on {_listed(names)}, where it cannot run after this change. On another node, the data is empty or old",
        f"{fix}. To leave the data behind, {accept}. If all nodes have the data, name the mount in {SHARED_LABEL}",
        certain=only_there and change.starts_tasks and len(left) == len(change.homes),
    )


def _has_choice_of_nodes(change: Change) -> bool:
    active = sum(map(takes_tasks, change.suitable))
    fills_all = one_task_per_node(change.after) and change.tasks_before >= active
    return active > 1 and not fills_all and not is_global(change.after)


# Can two tasks write it at once?


def _database_starts_first(change: Change, data: LocalData) -> Iterator[_Risk]:
    """The order is also reported if no task is replaced now, since the docker CLI does not ask."""
    if _kept_apart(change, data):
        return
    for option, section, event in (("update_config", "UpdateConfig", "an update"), ("rollback_config", "RollbackConfig", "a rollback")):
        if dig(change.after, (section, "Order")) == "start-first":
            yield _Risk(
                f"with the order start-first, {event} starts a second database server while the first one writes to {data}. "
                "That can destroy the data",
                f"Set `{option}.order: stop-first`, which alone replaces no task. {_allow_writers(data)}",
                certain=change.replaces_tasks and section == "UpdateConfig",
            )


def _more_databases(change: Change, data: LocalData) -> Iterator[_Risk]:
    if _crowds(change, data):
        yield _Risk(
            f"with {change.tasks_after} tasks, several database servers write to {data} at once. That can destroy the data",
            f"Run one task, or give each its own volume. {_allow_writers(data)}",
            # if they already run, the storage is not what it seems, such as a plugin for local disks
            certain=change.tasks_after > change.tasks_before,
        )
    elif change.tasks_before == 1 < change.tasks_after and not _for_each_slot(data):
        # the members of a cluster are kept on different nodes
        separate = one_task_per_node(change.after) or is_global(change.after)
        yield _Risk(
            f"its database is in {data} on one node. More tasks serve other data under the same name",
            f"Run one task. If the servers replicate their data, add the service label {CONCURRENT_LABEL}={data.source}",
            certain=not separate,
        )


def _database_of_two_services(change: Change, data: LocalData) -> Iterator[_Risk]:
    """A renamed or copied service. Docker does not wait for the tasks of one that is removed."""
    if not change.starts_tasks or "{{" in data.source:
        return
    for other in change.others:
        same_source = any(mount.source == data.source for mount in database_mounts(other))
        if not same_source or database_place(other) != database_place(change.after):
            continue
        if is_job({"Spec": other}) or not requested_tasks(other, change.nodes):
            continue
        other_nodes = suitable_nodes(other, change.nodes)
        shared = not _on_each_node(change, data)
        if not shared and not any(node in other_nodes for node in change.destinations):
            continue
        same_files = shared or len(other_nodes) == len(change.destinations) == 1
        yield _Risk(
            f"a new task can start on the database in {data} while a task of service {other['Name']} still writes to it",
            f"Use another volume, or first scale {other['Name']} to 0 or remove it, in a run of its own. {_allow_writers(data)}",
            certain=same_files and runs_server(other) and runs_server(change.after),
        )


def _two_writers(change: Change, data: LocalData) -> Iterator[_Risk]:
    """Two writers do no harm to a folder of uploads, but the rule does not know each database."""
    starts_first = dig(change.after, ("UpdateConfig", "Order")) == "start-first"
    if starts_first and change.replaces_tasks and not _kept_apart(change, data):
        yield _Risk(
            f"with the order start-first, an old and a new task can write to {data} at once",
            f"For a database, set `update_config.order: stop-first`. {_allow_writers(data)}",
        )
    elif change.tasks_before == 1 and _crowds(change, data):
        yield _Risk(
            f"with {change.tasks_after} tasks, several write to {data} at once",
            f"For a database, run one task. {_allow_writers(data)}",
        )


def _crowds(change: Change, data: LocalData) -> bool:
    """Whether the change starts tasks, of which two must use the same files from then on."""
    if not change.starts_tasks or change.tasks_after < 2 or _for_each_slot(data):
        return False
    if not _on_each_node(change, data):
        return True
    return not one_task_per_node(change.after) and 0 < len(change.suitable) < change.tasks_after


def _kept_apart(change: Change, data: LocalData) -> bool:
    """Whether an old and a new task cannot meet: each has its own node, with its own copy."""
    return one_task_per_node(change.after) and _on_each_node(change, data) and change.tasks_after > 1


def _on_each_node(change: Change, data: LocalData) -> bool:
    """Whether each node has other files under this name."""
    return ".Node." in data.source or data in local_data(change.after, change.storage)


def _for_each_slot(data: LocalData) -> bool:
    return ".Task.Slot" in data.source


def _allow_writers(data: LocalData) -> str:
    return f"If the program allows several writers, add the service label {CONCURRENT_LABEL}={data.source}"


def _listed(values: Iterable[object]) -> str:
    return ", ".join(map(str, values))
