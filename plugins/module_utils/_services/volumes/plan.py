# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the volumes and folders of a host, and whether the mounts of its services and containers would get what they ask for."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from ..._base.core.errors import at
from ..._base.core.item import Item, owner_label
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.table import differences, write
from .model import VOLUME, User, bound_path, is_local, mounts_volume, read_volume, volume_of

DEFAULT_MODE = 0o755


class Folder(NamedTuple):
    """A path that exists. `directory` is false for a file or a socket."""

    owner: int
    group: int
    mode: int
    directory: bool = True

    def shown(self) -> dict[str, Any]:
        """Return the folder as users write it."""
        return {"owner": self.owner, "group": self.group, "mode": f"{self.mode:04o}"}


@dataclass(frozen=True)
class SetFolder:
    """Creates a folder if it is missing, and sets its owner and mode. Its content stays as it is."""

    path: str
    folder: Folder

    def __str__(self) -> str:
        return f"install -d -o {self.folder.owner} -g {self.folder.group} -m {self.folder.mode:04o} {self.path}"


class Holder(NamedTuple):
    """A container that mounts a volume. `owners` has its own name, or those of its service and stack: ("service web", "stack shop").

    An ended task is `waiting` if it has never started, as during the delay of a restart.
    """

    id: str
    owners: tuple[str, ...]
    ended_task: bool = False
    waiting: bool = False


@dataclass(frozen=True)
class Volumes:
    """The volumes of a host and their containers, by name.

    `paths` has those paths of the request that could be checked, with None for the missing ones. `ids` has the numbers of the requested
    owners and groups that exist, by option and name. `own` has those of the user that runs the module. `services` are those whose tasks
    could start on this host, also if they have none now. It is None on a worker that has not got them from a manager.
    """

    items: Mapping[str, Item] = field(default_factory=dict)
    holders: Mapping[str, Sequence[Holder]] = field(default_factory=dict)
    paths: Mapping[str, Folder | None] = field(default_factory=dict)
    ids: Mapping[tuple[str, str], int] = field(default_factory=dict)
    own: tuple[int, int] = (0, 0)
    services: Sequence[User] | None = ()


@dataclass(frozen=True)
class RequestedVolumes:
    """The entries, and the `users` that can run on this host.

    The run changes the services, stacks and containers in `changed_earlier` before it removes volumes. They then have only these mounts.
    With `needs_services`, no volume is removed unless the services of the swarm are known.
    """

    volumes: tuple[Item, ...] = ()
    folders: tuple[Item, ...] = ()
    users: tuple[User, ...] = ()
    changed_earlier: frozenset[str] = frozenset()
    needs_services: bool = False

    def mounts(self, kind: str) -> Iterator[tuple[User, Mapping[str, Any]]]:
        """Yield the mounts of this type with a source. Docker fills in the templates in a source for each task."""
        for user in self.users:
            for mount in user.values.get("mounts") or ():
                if mount.get("type", "volume") == kind and mount.get("source") and "{{" not in mount["source"]:
                    yield user, mount

    def sources(self) -> Iterator[tuple[str, str]]:
        """Return the paths that must exist, each with what mounts it."""
        found = [(user.name, mount["source"]) for user, mount in self.mounts("bind")]
        found += [(user.name, bound_path(volume_of(mount))) for user, mount in self.mounts("volume")]
        found += [(item.where, bound_path(item.values)) for item in self.volumes if item.state == "present"]
        return ((name, posixpath.normpath(path)) for name, path in dict.fromkeys(found) if path.startswith("/"))


def plan_volumes(requested: RequestedVolumes, found: Volumes) -> Plan[Volumes]:
    """Plan the folders first, since a volume can mount one. Only an entry with `state: absent` removes anything."""
    steps: list[Step] = []
    problems: list[Problem] = []
    paths, after = dict(found.paths), dict(found.items)
    for item in sorted(requested.folders, key=lambda entry: entry.name):
        unfit = _folder_problems(item, found)
        problems += unfit
        if not unfit:
            paths[item.name] = folder = _folder(item, found)
            steps += _folder_steps(item.name, found.paths[item.name], folder)
    for item in requested.volumes:
        existing = found.items.get(item.name)
        if item.state == "absent":
            problems += _removal_problems(item, requested, found)
            if existing:
                steps.append(_remove(after.pop(item.name), found.services is None))
        elif existing:
            problems += _difference(item.where, item.name, item.values, existing)
        else:
            steps.append(_create(item))
            after[item.name] = replace(read_volume(write(VOLUME, item.values, {"Name": item.name})), where=item.where)
    problems += [*_mount_problems(requested, after), *_source_problems(requested, found)]
    return Plan(found, replace(found, items=after, paths=paths), tuple(steps), tuple(dict.fromkeys(problems)))


def _folder_problems(item: Item, found: Volumes) -> list[Problem]:
    if item.name not in found.paths:
        return [Problem(item.where, "this path cannot be read", "Run the task on the host of the Engine, with `become: true`")]
    current = found.paths[item.name]
    if current and not current.directory:
        return [Problem(item.where, "this path exists, but is not a folder", "Remove this entry, or use another path")]
    return [
        Problem(at(item.where, option), f"this host has no {kind} {item.values[option]}", "Create it first, or use the numeric ID")
        for option, kind in (("owner", "user"), ("group", "group"))
        if option in item.values and (option, item.values[option]) not in found.ids
    ]


def _folder(item: Item, found: Volumes) -> Folder:
    current = found.paths[item.name] or Folder(*found.own, DEFAULT_MODE)
    ids = {option: found.ids[option, item.values[option]] for option in ("owner", "group") if option in item.values}
    return Folder(ids.get("owner", current.owner), ids.get("group", current.group), item.values.get("mode", current.mode))


def _folder_steps(path: str, current: Folder | None, folder: Folder) -> list[Step]:
    item, call, new = f"folder {path}", SetFolder(path, folder), folder.shown()
    if current is None:
        return [Step("create", item, f"create {item}, owner {folder.owner}:{folder.group}, mode {new['mode']}", call)]
    changes = [f"{option} from {old} to {new[option]}" for option, old in current.shown().items() if old != new[option]]
    return [Step("update", item, f"update {item}: {'; '.join(changes)}", call)] if changes else []


def _create(item: Item) -> Step:
    body = write(VOLUME, item.values, {"Name": item.name, "Labels": owner_label(item.values.get("labels"))})
    options = item.values.get("driver_opts") or {}
    details = [f"driver {item.values.get('driver', 'local')}"]
    details += [f"{name} {options[name]}" for name in ("type", "device") if name in options]
    # the Engine takes DriverOpts, and returns them as Options
    body = {key: value for key, value in body.items() if key != "Options"}
    call = Call("POST", "/volumes/create", body={**body, "DriverOpts": options})
    return Step("create", f"volume {item.name}", f"create volume {item.name}, {', '.join(details)}", call, name=item.name)


def _remove(item: Item, is_blind: bool) -> Step:
    kept = item.values["driver"] == "local" and not is_local(item.values)
    impact = "what it mounts stays" if kept else "its data is lost"
    impact += "; a worker cannot see whether a service without a running task mounts it" if is_blind else ""
    return Step(
        "remove", f"volume {item.name}", f"remove volume {item.name}", Call("DELETE", f"/volumes/{item.name}"), impact, name=item.name
    )


def _removal_problems(item: Item, requested: RequestedVolumes, found: Volumes) -> list[Problem]:
    users = {user.name for user, mount in requested.mounts("volume") if mount["source"] == item.name}
    holders = [
        holder for holder in found.holders.get(item.name, ()) if not holder.ended_task or (holder.waiting and found.services is None)
    ]
    users |= {holder.owners[0] for holder in holders if requested.changed_earlier.isdisjoint(holder.owners)}
    if item.name in found.items:
        if found.services is None and requested.needs_services:
            return [Problem(item.where, "no manager has answered, so a service could still mount this volume", "Run again when one does")]
        users |= {service.name for service in found.services or () if mounts_volume(service, item.name)}
    fix = "Remove the mount there, or delete this entry"
    return [Problem(item.where, f"this volume is in use by {', '.join(sorted(users))}", fix)] if users else []


def _difference(where: str, name: str, values: Mapping[str, Any], volume: Item) -> list[Problem]:
    """Return the options that a volume does not have. If it has a `where`, it is only planned."""
    changes = "; ".join(map(_described, differences(VOLUME, values, volume.values)))
    if not changes:
        return []
    if volume.where:
        return [Problem(where, f"volume {name} has other options in {volume.where}: {changes}", "Use the same options, or two names")]
    fix = f"Use another name for the volume. Or save its data, remove its services and containers, and run `docker volume rm {name}`"
    return [Problem(where, f"volume {name} exists with other options, so Docker would ignore this change: {changes}", fix)]


def _described(difference: Any) -> str:
    return str(difference) if difference.option == "driver" or not difference.found else f"the entry changes {difference.change}"


def _mount_problems(requested: RequestedVolumes, after: Mapping[str, Item]) -> Iterator[Problem]:
    """Yield the mounts whose options differ from their volume.

    The first mount of a missing volume creates it. All others get it as it is.
    """
    volumes = dict(after)
    for user, mount in sorted(requested.mounts("volume"), key=lambda user_and_mount: bool(volume_of(user_and_mount[1]))):
        name, values = mount["source"], volume_of(mount)
        volume = volumes.setdefault(name, Item(name, {"driver": "local", "driver_opts": {}, **values}, where=user.name))
        yield from _difference(user.name, name, values, volume)


def _source_problems(requested: RequestedVolumes, found: Volumes) -> Iterator[Problem]:
    for name, path in requested.sources():
        planned = any(f"{item.name}/".startswith(f"{path}/") for item in requested.folders)
        if path in found.paths and found.paths[path] is None and not planned:
            other = ", or keep the service off this node with placement.constraints" if name.startswith("service ") else ""
            fix = f"Add `{{path: {path}}}` to swarm_volumes{other}"
            yield Problem(name, f"the bind source {path} does not exist", fix)
