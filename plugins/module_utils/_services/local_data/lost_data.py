# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first question of the rule for data: which data does the service see afterwards?"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.table import Document
from ..._cluster.nodes.model import hostname, name_and_hostname, ready, takes_tasks
from ..spec.auto_pin import pin_of
from ..spec.image_names import image_of
from ..spec.local_data import (
    ABANDON_LABEL,
    AWAITS_LABEL,
    CONCURRENT_LABEL,
    DISPOSABLE_LABEL,
    KEEP_LABEL,
    SHARED_LABEL,
    STOPPED_LABEL,
    LocalData,
    declares,
    is_pinned,
    is_within,
    label_entries,
    local_data,
    mounts_of,
    passing_mounts,
    state_of,
    written_data,
)
from ..spec.placement import matching_nodes
from .data_change import Change, is_global, one_task_per_node, requested_tasks, suitable_nodes
from .database_mounts import Files
from .homes import labeled_nodes
from .layouts import FOLDER_FOR_EACH_VERSION, is_newest_postgres, is_older_major, name_and_tag
from .risks import DATA, SOURCE, Risk, read_only_first, rescue


def hidden_data(change: Change) -> Iterator[Risk]:
    """Find the files that the new spec takes out of sight."""
    yield from _other_mounts(change, change.old.spec)
    yield from _covered_folders(change)


def _other_mounts(change: Change, before: Document) -> Iterator[Risk]:
    """Find data that the new tasks do not mount, or not where and how the program expects it."""
    old, new = change.old, change.new
    databases = change.databases(old)
    for data in written_data(before):
        if not data.has_state and data not in databases:
            continue
        # the label alone does not make a new version start: it also needs another place
        has_other_version = _new_major(change) or _is_downgrade(change)
        cannot_start = has_other_version and data in new.databases and (new.lacks_volume or new.opens_files_of(old, data))
        if (change.abandons(data) and not cannot_start) or declares(new.spec, DISPOSABLE_LABEL, data):
            continue
        if old.lacks_volume and old.folder_is_certain and data in databases:
            continue
        moved = old.place_of(data.target) != new.place_of(data.target)
        if moved and before["Name"] != change.name:
            yield _renamed(before, data, data in databases)
        elif data in databases:
            yield from _other_database(change, data)
        elif moved and not change.belongs_to_server(data) and not _has_new_target(change, data):
            yield Risk(
                f"it would no longer see its files in {DATA} at {data.target}",
                f"Restore this mount. To leave the files behind, add the service label {ABANDON_LABEL}={SOURCE}. No file is deleted",
                [data],
            )


def _has_new_target(change: Change, data: LocalData) -> bool:
    """Return whether the same files only get another path, as for a new version of the image."""
    is_mounted = any(mount.get("Source") == data.source for mount in mounts_of(change.after))
    return is_mounted and not change.new.place_of(data.target)


def _renamed(before: Document, data: LocalData, database: bool) -> Risk:
    keep = f"Keep the mount at {data.target}"
    if data.kind == "volume" and STACK_LABEL in (before.get("Labels") or {}):
        keep = f'Keep the volume with `name: {data.source}` in the Compose file: see "Rename a stack" in docs/data/databases.md'
    return Risk(
        f"it takes the place of service {before['Name']}, but starts without its {'database' if database else 'files'} in {DATA}",
        f"{keep}. To leave the data behind, add the service label {ABANDON_LABEL}={SOURCE}",
        [data],
        certain=database,
    )


def _other_database(change: Change, data: LocalData) -> Iterator[Risk]:
    old, new = change.old, change.new
    # the change can be the repair of a server that does not start, or follow a copy by hand
    has_served = change.runs or _ran_until_update(change, data)
    in_use = (has_served and not change.reverts) or STOPPED_LABEL in (old.spec.get("Labels") or {})
    major = _new_major(change)
    is_repair = not in_use and change.tasks_before and any(mount.source == data.source for mount in written_data(new.spec))
    is_downgrade = _is_downgrade(change)
    if is_repair or ((major or is_downgrade) and change.reverts):
        return
    if major:
        yield Risk(
            f"PostgreSQL {major} would fail, or start without its database. The files in {DATA} are from PostgreSQL {old.layout.major}",
            f"Keep version {old.layout.major}. To change the version, load a dump into a new volume, and add the service label "
            f'{ABANDON_LABEL}={SOURCE}. See "Upgrade PostgreSQL" in docs/data/databases.md',
            [data],
            certain=in_use,
        )
    elif is_downgrade:
        newer, older = (":".join(name_and_tag(image_of(files.spec))) for files in (old, new))
        yield Risk(
            f"{older} could fail on the database in {DATA}, or damage it. It is an older major version than {newer}, which used the files",
            f"Keep {newer}. To roll back only the other services, name them in `-e service=`. "
            f"To use {older}, load a dump into a new volume, and add the service label {ABANDON_LABEL}={SOURCE}",
            [data],
            certain=in_use,
        )
    elif not new.opens_files_of(old, data):
        cause = "The mounts or the data folder would change"
        keep = f"Keep the mount at {data.target} and the data folder"
        if new.layout.folder not in ("", old.layout.folder):
            cause = f"The new image expects the database in {new.folder}"
            keep = f"Keep the image and the mount at {data.target}"
        yield Risk(
            f"it would start without its database, which is in {DATA}. {cause}",
            f"{keep}. If you have copied the data, or do not need it, add the service label {ABANDON_LABEL}={SOURCE}",
            [data],
            certain=in_use,
        )


def _new_major(change: Change) -> str:
    """Return the major version of PostgreSQL if the new tasks have another one than the data."""
    old, new = change.old.layout.major, change.new.layout.major
    image = image_of(change.after)
    same_image = image == image_of(change.old.spec)
    # pgautoupgrade converts the files when it starts
    if not old or (same_image and not change.replaces_tasks) or "upgrade" in name_and_tag(image)[0]:
        return ""
    same_tag = name_and_tag(image) == name_and_tag(image_of(change.old.spec))
    if not new and not same_tag and is_newest_postgres(image) and old.isdigit() and int(old) < FOLDER_FOR_EACH_VERSION:
        return f"{FOLDER_FOR_EACH_VERSION} or newer"
    return new if new != old else ""


def _is_downgrade(change: Change) -> bool:
    """Return whether a server gets an older major version. That of PostgreSQL must not change at all."""
    is_server = change.old.runs_server and not change.old.layout.major
    return is_server and is_older_major(image_of(change.after), image_of(change.old.spec))


def _ran_until_update(change: Change, data: LocalData) -> bool:
    """Return whether this image ran on these files until Docker stopped it. The cause of its outage is then another option."""
    if not change.tasks_before:
        return False
    # Docker also stops the next attempt of a task that crashes
    failed = [task.get("Spec") for task in change.tasks or () if task["Status"]["State"] in ("failed", "rejected")]
    for task in change.tasks or ():
        if task["Status"]["State"] != "shutdown" or task.get("Spec") in (None, *failed):
            continue
        earlier = replace(change.old, spec={**change.old.spec, "TaskTemplate": task["Spec"]})
        if image_of(earlier.spec) == image_of(change.old.spec) and change.old.opens_files_of(earlier, data):
            return True
    return False


def _covered_folders(change: Change) -> Iterator[Risk]:
    """Yield the risks of covered folders. A new mount inside of another one hides what is there. A read-only one usually adds a setting."""
    before, after = change.old.spec, change.after
    old_targets = {mount.get("Target") for mount in mounts_of(before)}
    kept = [data for data in written_data(before) if data.has_state and data in written_data(after)]
    named = [data.target for data in written_data(after) if data.has_state]
    for target in (*named, *passing_mounts(after, ("volume", "tmpfs"))):
        if target in old_targets or target in change.abandoned:
            continue
        for data in kept:
            if is_within(target, data.target):
                yield Risk(
                    f"the new mount at {target} hides any files that {data} has there",
                    f"Copy them first. If there are none, add the service label {ABANDON_LABEL}={target}",
                )


def anonymous_volumes(change: Change) -> Iterator[Risk]:
    """Find the data that ends with its task, if the step replaces this task, or creates the mount for the next update to drop."""
    yield from loose_database(change)
    old, new = passing_mounts(change.old.spec), passing_mounts(change.after)
    # only a mount that a failed release has added goes without a question
    guarded = [path for path in old if path in passing_mounts(change.worked or change.old.spec)]
    dropped = guarded if guarded and change.replaces_tasks and change.runs else []
    known = [*old, *passing_mounts(change.worked or {})]
    folders = [files.folder for files in (change.old, change.new) if files.lacks_volume]
    for target in dict.fromkeys((*dropped, *(path for path in new if path not in known))):
        if any(is_within(folder, target) for folder in folders) or target in label_entries(change.after, DISPOSABLE_LABEL):
            continue
        disposable = f"If its files may be lost, add the service label {DISPOSABLE_LABEL}={target}"
        if target not in dropped:
            yield Risk(
                f"each update would lose its files, because {target} is an anonymous volume", f"Give the volume a name. {disposable}"
            )
        elif target not in change.abandoned:
            keep = f"To keep the files, copy them into a named volume. Mount it at {target}, and add the label {ABANDON_LABEL}={target}"
            yield Risk(f"a new task would lose the files in {target}, because they are in an anonymous volume", f"{disposable}. {keep}")


def loose_database(change: Change) -> Iterator[Risk]:
    """Yield the risk of a database without a named volume, if the step creates it so, or replaces its task."""
    is_guarded = not change.worked or (change.runs and Files(change.worked).lacks_volume)
    loses = change.old.lacks_volume and change.replaces_tasks and not change.reverts and is_guarded
    files = change.old if loses else change.new
    had_none = change.old.lacks_volume or Files(change.worked or {}).lacks_volume
    is_new = change.new.lacks_volume and not had_none and not change.old.databases
    # a configuration file can send the database to another mount
    is_lost = (loses or is_new) and (files.folder_is_certain or not files.misplaced)
    if is_lost and not _is_disposable(change.after, files) and not (loses and files.folder in change.abandoned):
        yield _without_volume(change, files, loses)


def misplaced_volume(change: Change) -> Iterator[Risk]:
    """Yield the risk of a database that already runs beside its volume."""
    files = change.new
    is_running_so = change.old.lacks_volume and change.tasks_after
    if is_running_so and files.misplaced and files.folder_is_certain and not _is_disposable(change.after, files):
        yield _without_volume(change, files, loses=False)


def _is_disposable(spec: Document, files: Files) -> bool:
    by_mounts = files.misplaced and all(declares(spec, DISPOSABLE_LABEL, data) for data in files.misplaced)
    return bool(by_mounts) or files.folder in label_entries(spec, DISPOSABLE_LABEL)


def _without_volume(change: Change, files: Files, loses: bool) -> Risk:
    fix = rescue(files.folder, files.right_target) if change.old.lacks_volume else f"Mount a volume at {files.right_target}"
    fix += f". If its data may be lost, add the service label {DISPOSABLE_LABEL}={files.folder}"
    reason = f"each new task would start with an empty database. The database is in {files.folder}, on no named volume"
    if not files.misplaced:
        return Risk(reason, fix)
    data = files.misplaced[0]
    certain = loses and change.runs
    return Risk(f"{reason}. The mount of {DATA} at {data.target} does not contain it", fix, [data], certain)


def other_nodes(change: Change) -> Iterator[Risk]:
    """Find local data that stays behind, because new tasks must or can start on other nodes."""
    sources = {data.source for data in written_data(change.old.spec)}
    kept = [data for data in state_of(change.after, change.storage) if data.source in sources]
    if not kept or _is_chosen(change) or _returns_to_its_node(change):
        return
    if left := _nodes_left(change, change.old.spec):
        # a global service that only leaves some nodes starts nowhere without its data
        if change.starts_tasks or not is_global(change.after):
            yield _leaves_nodes(change, change.old.spec, kept, left)
    elif released := _released_nodes(change):
        yield _starts_anywhere(change, kept, released)


def _returns_to_its_node(change: Change) -> bool:
    """Return whether the service can run only on the node to which the last release that worked was bound."""
    return bool(change.worked) and len(change.suitable) == 1 and suitable_nodes(change.worked or {}, change.nodes) == change.suitable


def _is_chosen(change: Change) -> bool:
    """Return whether a new pin names the copy that the user keeps. The label does not move an existing pin: it can be old."""
    kept = label_entries(change.after, KEEP_LABEL)
    labeled = labeled_nodes(change.name, change.nodes)
    is_open = not pin_of(change.old.spec) or any(node not in change.homes for node in labeled)
    return is_open and is_pinned(change.after) and any(hostname(node) in kept for node in change.suitable)


def spread_data(change: Change) -> Iterator[Risk]:
    """Find the local data of several tasks that Docker can start on any node."""
    if change.tasks_after < 2 or change.repeats or not _has_choice_of_nodes(change):
        return
    had = local_data(change.old.spec, change.storage)
    was_single = change.tasks_before == 1 or is_pinned(change.old.spec)
    was_spread = change.worked and requested_tasks(change.worked, change.nodes) > 1 and not is_pinned(change.worked)
    ran_so = local_data(change.worked or {}, change.storage) if was_spread else ()
    spread = [data for data in local_data(change.after, change.storage) if _must_be_one_copy(change, data) and data not in ran_so]
    spread = [data for data in spread if was_single or change.replaces_tasks or data not in had]
    if not spread:
        return
    # Docker spreads replicas, and a pin is refused for tasks that already run on several nodes
    can_be_pinned = was_single or not change.tasks_before
    fixes = [
        "Run one replica, or set `pinned` to keep all tasks on one node" if can_be_pinned else "Run one replica",
        f"If the data may be lost, add the service label {DISPOSABLE_LABEL}={SOURCE}",
        f"If all nodes have the same files, name the mount in the label {SHARED_LABEL}",
    ]
    if any(_can_be_of_member(change, data) for data in spread):
        targets = ",".join(data.target for data in spread)
        cluster = f"If its servers replicate their data, add the service label {CONCURRENT_LABEL}={targets}"
        fixes.insert(0 if any(data.is_for_each_slot for data in spread) else 1, cluster)
    reason = f"Docker could start its {change.tasks_after} tasks on different nodes, where {DATA} is empty or old"
    yield Risk(reason, _with_read_only(change, spread, ". ".join(fixes)), spread)


def _with_read_only(change: Change, mounts: Sequence[LocalData], fix: str) -> str:
    """A database writes to its files, and so does a task to a volume of its own."""
    return fix if any(_can_be_of_member(change, data) for data in mounts) else read_only_first(mounts, fix)


def _must_be_one_copy(change: Change, data: LocalData) -> bool:
    if _can_be_of_member(change, data):
        # the members of a cluster get the data from each other
        return not declares(change.after, CONCURRENT_LABEL, data)
    return data.is_for_one_task and data not in change.shared


def _can_be_of_member(change: Change, data: LocalData) -> bool:
    return data in change.databases(change.new) or (data.has_state and data.is_for_each_slot)


def _nodes_left(change: Change, before: Document) -> list[Item]:
    """Return the nodes with data on which no task runs afterwards, without those that the user gives up."""
    homes: Sequence[Item] = change.homes
    bound_to = [] if homes else suitable_nodes(before, change.nodes)
    # Docker deletes the tasks of a service without replicas, and those of a node that is down for a day
    if len(bound_to) == 1 and not (change.tasks_before and ready(bound_to[0])):
        homes = bound_to
    rescheduled = change.replaces_tasks and not is_global(change.after)
    possible = change.destinations if rescheduled else change.suitable
    return [node for node in homes if node not in possible and hostname(node) not in change.abandoned]


def _released_nodes(change: Change) -> list[Item]:
    """List the nodes with data to which a change no longer binds a service without a running task. Docker then chooses its node again."""
    before = change.old.spec
    bound_to = suitable_nodes(before, change.nodes)
    if change.runs or len(bound_to) > 1 or is_global(before):
        return []
    if AWAITS_LABEL in (before.get("Labels") or {}):
        # site keeps the pin of a restored service for its first start
        return []
    homes = change.homes
    if not homes and is_pinned(before):
        homes = [*bound_to] or labeled_nodes(change.name, change.nodes) or matching_nodes([pin_of(before)], change.nodes)
    if all(node in homes or node in bound_to for node in change.destinations):
        return []
    return [node for node in homes if hostname(node) not in change.abandoned]


def _starts_anywhere(change: Change, local: Sequence[LocalData], homes: Sequence[Item]) -> Risk:
    databases = change.databases(change.old)
    only_there = any(data in databases or data.kind == "volume" for data in local)
    # after a stop, the user can have copied the data, and a new constraint shows that
    is_unintended = change.tasks_before or is_pinned(change.old.spec)
    names = sorted(map(name_and_hostname, homes))
    hostnames = sorted(map(hostname, homes))
    return Risk(
        f"its {_listed(local)} is on {_listed(names)}, and no task runs. After this change, Docker can start it on another node, "
        "where the data is empty or old",
        "Keep `pinned` or the constraint until a task runs. `pinned` also follows a new hostname. "
        f"To leave the data behind, add the service label {ABANDON_LABEL}={','.join(hostnames)}",
        certain=bool(only_there and change.tasks_after and is_unintended),
    )


def _leaves_nodes(change: Change, before: Document, local: Sequence[LocalData], left: Sequence[Item]) -> Risk:
    databases = change.databases(change.old)
    # a folder of the host can exist on each node
    only_there = change.changes_nodes or any(data in databases or data.kind == "volume" for data in local)
    names = sorted(map(name_and_hostname, left))
    fix = "Keep the service on these nodes"
    if change.tasks_before <= 1 and not is_global(before):
        move = f"meshwork.swarm.move_volume -e move_volume_service={change.name} -e move_volume_node=NODE"
        fix = f"To move the data, leave out the constraint, and run the playbook `{move}`"
    if all(data.kind == "folder" for data in local):
        # on another node, a volume is also empty for a reader
        fix = _with_read_only(change, local, fix)
    accept = f"add the service label {ABANDON_LABEL}={','.join(sorted(map(hostname, left)))}"
    if change.changes_nodes:
        # the nodes change before the service would get a label
        accept = f"add {change.name} to nodes_accept_data_loss (in the module nodes: accept_data_loss)"
    if change.changes_nodes and is_pinned(before) and not change.suitable:
        return Risk(
            f"it would stop, because it could no longer run on {_listed(names)}. It is pinned there, with its {_listed(local)}",
            f"First remove its other constraints. To move it with its data, use the playbook move_volume. To let it stop, {accept}",
            certain=only_there,
        )
    return Risk(
        f"it could no longer run on {_listed(names)}, which has its {_listed(local)}. On another node, the data is empty or old",
        f"{fix}. To leave the data behind, {accept}. If all nodes have the data, name the mount in the label {SHARED_LABEL}",
        certain=only_there and change.starts_tasks and len(left) == len(change.homes),
    )


def _has_choice_of_nodes(change: Change) -> bool:
    active = sum(map(takes_tasks, change.suitable))
    fills_all = one_task_per_node(change.after) and change.tasks_after >= active
    return active > 1 and not fills_all and not is_global(change.after)


def _listed(values: Iterable[object]) -> str:
    return ", ".join(map(str, values))
