# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds all calls of one of our roles in the playbooks of this run, also those that come later.

Ansible has no public interface for the tasks of a playbook. This file loads its own copy of them.
It does not run them, so it reports what it cannot resolve, and never takes that for empty.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from ansible import context
from ansible.errors import AnsibleError
from ansible.template import Templar, trust_as_template

from .ansible_internals import (
    COLLECTION,
    Call,
    call_of,
    imported_folder,
    included_blocks,
    inventory_of,
    kind_of,
    load_plays,
    playbook_path,
    reads_playbooks,
    role_blocks,
    role_of,
)
from .output import PLAYBOOKS

UNKNOWN = trust_as_template("{{ undef() | mandatory }}")
"""The value of a variable that a later task computes. Each template that uses it fails, also with the filter `default`."""
DEPLOYING = tuple(PLAYBOOKS / f"{name}.yml" for name in ("site", "service", "stack"))
"""Our playbooks that count as a call of each role."""
REGROUPING = ("group_by", "add_host")


class RoleCall(NamedTuple):
    """One call of a role or of its module. It has several `readings` of its variables if a task can still change them.

    `depends_on` is the place of a task that can still set any variable. Calls in a loop look alike, so several `can_be_current`.
    """

    place: str
    readings: Sequence[Mapping[str, Any]]
    call: Call
    depends_on: str = ""
    can_be_current: bool = False


@dataclass
class Calls:
    """The calls that were `found`, and the places of the includes that are `unread`. These can have any call."""

    found: list[RoleCall] = field(default_factory=list)
    unread: list[str] = field(default_factory=list)


@dataclass
class _Progress:
    """What the walk carries from play to play. It `is_ahead` once it has passed the current task.

    `pending` are the variables of tasks that have not run. `depends_on` is the place of such a task whose variables are not known.
    `missed` are those of earlier files that each whole run loads, and that `--tags` or `--start-at-task` can have left out.
    """

    is_ahead: bool
    set_by_tasks: dict[str, Any] = field(default_factory=dict)
    pending: dict[str, Any] = field(default_factory=dict)
    missed: dict[str, Any] = field(default_factory=dict)
    depends_on: str = ""
    regroups: bool = False


@reads_playbooks
def other_calls(task: Any, role: str, hosts: Sequence[str]) -> Calls:
    """Return the calls of a role beside that of the task, each with its variables on the first of the `hosts` that its play has.

    Conditions and tags do not count.
    """
    if not any(playbooks_of_user()):
        return Calls()
    progress = _Progress(is_ahead=False)
    calls = _walk_playbooks(task, role, hosts, progress)
    current = [call for call in calls.found if call.can_be_current]
    if not current:
        # any task can be a later one
        return _walk_playbooks(task, role, hosts, _Progress(is_ahead=True))
    if len(current) == 1:
        calls.found = [call for call in calls.found if not call.can_be_current]
        if progress.missed:
            calls.found.append(current[0]._replace(readings=[{**current[0].readings[0], **progress.missed}], depends_on=""))
    return calls


def playbooks_of_user() -> Iterator[str]:
    """Yield the playbooks of the command line that are not ours."""
    return (str(path) for path in _playbooks() if path.resolve().parent != PLAYBOOKS)


def _playbooks() -> list[Path]:
    paths = [Path(playbook_path(name)).absolute() for name in context.CLIARGS.get("args") or ()]
    return [path for path in paths if path.is_file()]


def _walk_playbooks(task: Any, role: str, hosts: Sequence[str], progress: _Progress) -> Calls:
    loader = task.get_loader()
    current_folder = loader.get_basedir()
    calls = Calls()
    try:
        for path in _playbooks():
            try:
                for play in load_plays(str(path), task):
                    loader.set_basedir(imported_folder(play) or os.path.dirname(path))
                    of_play = _Walk(play, hosts, role, task, progress).calls()
                    calls.found += of_play.found
                    calls.unread += of_play.unread
            except AnsibleError:
                calls.unread.append(str(path))
    finally:
        loader.set_basedir(current_folder)
    return calls


def _file_of(node: Any) -> Path:
    file, _colon, _line = node.get_path().rpartition(":")
    return Path(file)


def _includes_of(task: Any) -> list[str]:
    """Return the places of the includes that lead to a task, from the nearest one."""
    include = task.get_first_parent_include()
    return [include.get_path(), *_includes_of(include)] if include else []


def _role_names(task: Any) -> set[str]:
    return {role.get_name() for role in task.get_dep_chain() or ()}


class _Walk:
    """The tasks of a play for one host, with those of its dynamic includes."""

    def __init__(self, play: Any, hosts: Sequence[str], role: str, current: Any, progress: _Progress) -> None:
        self._play = play
        self._hosts = hosts
        self._host = inventory_of(play).get_host(hosts[0])
        self._role = role
        self._current = current
        self._is_current_play = play.get_path() == current.get_play().get_path()
        self._progress = progress
        self._loader = play.get_loader()
        self._manager = play.get_variable_manager()
        self._calls = Calls()
        self._noted: set[str] = set()
        self._is_for_swarm = True
        self._depends_on = ""

    def calls(self) -> Calls:
        """Return the calls of the play. A play for other hosts has none, but it can change the groups."""
        play = self._play
        file = _file_of(play).resolve()
        if file in DEPLOYING:
            self._add(play.get_path(), self._readings(None), Call(), self._is_current_play)
        elif file.parent != PLAYBOOKS:
            self._read_play()
            self._visit([*play.compile(), *play.compile_roles_handlers(), *play.handlers])
        return self._calls if self._is_for_swarm else Calls()

    def _read_play(self) -> None:
        """Choose the host. An earlier play can define the hosts or the files of this one."""
        play, progress = self._play, self._progress
        try:
            pattern = Templar(self._loader, self._manager.get_vars(play=play)).template(play.hosts)
            members = inventory_of(play).get_hosts(pattern, ignore_limits=True, ignore_restrictions=True)
            by_name = {host.name: host for host in members}
            ours = [by_name[name] for name in self._hosts if name in by_name]
            self._is_for_swarm = bool(ours) or progress.regroups
            self._host = next(iter([*ours, *members]), self._host)
            # Ansible leaves out a file whose name has an undefined variable
            self._template(None, play.vars_files)
        except AnsibleError:
            self._depends_on = play.get_path()
        if not self._is_current_play and self._is_for_swarm and progress.is_ahead:
            progress.pending.update({prompt["name"]: UNKNOWN for prompt in play.vars_prompt or ()})

    def _readings(self, task: Any) -> list[Mapping[str, Any]]:
        """Return the variables of a task, not yet templated: as they are now, and as the tasks before it can set them."""
        progress = self._progress
        found = self._manager.get_vars(play=self._play, host=self._host, task=task)
        folders = task.get_search_path() if task else []
        now = {**progress.set_by_tasks, **found, "ansible_search_path": [*folders, self._loader.get_basedir()]}
        if not progress.set_by_tasks and not progress.pending:
            return [now]
        return [now, {**now, **progress.set_by_tasks}, {**now, **progress.pending}]

    def _variables(self, task: Any) -> Mapping[str, Any]:
        return self._readings(task)[-1]

    def _add(self, place: str, readings: Sequence[Mapping[str, Any]], call: Call, can_be_current: bool = False) -> None:
        depends_on = self._depends_on or self._progress.depends_on
        self._calls.found.append(RoleCall(place, readings, call, depends_on, can_be_current))
        self._progress.is_ahead |= can_be_current

    def _visit(self, nodes: Iterable[Any], inside: Sequence[str] = ()) -> None:
        """Note each call. `inside` are the places of the includes around the nodes."""
        for node in nodes:
            kind = kind_of(node)
            if kind == "block":
                self._visit([*node.block, *node.rescue, *node.always], inside)
                continue
            role, entry_point = role_of(node)
            if role == COLLECTION + self._role and entry_point in ("main", "role", self._role):
                self._visit_call(node, inside)
            elif role.startswith(COLLECTION):
                continue
            elif kind != "task":
                self._visit_include(node, inside)
            else:
                self._visit_task(node)

    def _visit_call(self, node: Any, inside: Sequence[str]) -> None:
        """Note a call at its first task. Ansible loads a role again for each call, and gives it a new ID."""
        readings = self._readings(node)
        call_id = readings[0]["role_uuid"]
        if call_id in self._noted:
            return
        self._noted.add(call_id)
        place = inside[-1] if inside else self._play.get_path()
        self._add(place, readings, call_of(node), self._can_be_current(node, inside))

    def _can_be_current(self, node: Any, inside: Sequence[str]) -> bool:
        current = self._current
        has_same_way = set(inside) <= set(_includes_of(current)) and _role_names(node) <= _role_names(current)
        return self._is_current_play and has_same_way and role_of(node) == role_of(current)

    def _visit_include(self, include: Any, inside: Sequence[str]) -> None:
        place = include.get_path()
        # The second pass of a recursive include stands for all further ones.
        if inside.count(place) > 1:
            return
        outer = self._depends_on
        if place in inside:
            self._depends_on = place
        for item in self._loop(include):
            one = include.copy(exclude_tasks=True)
            one.vars = {**include.vars, **item}
            try:
                self._visit(self._load(one), [*inside, place])
            except (AnsibleError, OSError):
                self._calls.unread.append(place)
        self._depends_on = outer

    def _visit_task(self, task: Any) -> None:
        """Note what a task of the user sets, and its entries if it runs the module of the role."""
        progress = self._progress
        is_pending = progress.is_ahead or not self._is_selected(task)
        action = task.action.rpartition(".")[2]
        if is_pending and (action in REGROUPING or task.args.get("_raw_params") == "refresh_inventory"):
            # a new group also brings its variables
            progress.regroups = True
            progress.depends_on = task.get_path()
        if not self._is_for_swarm:
            return
        if is_pending and task.resolved_action == COLLECTION + self._role and task.args.get("scope") != "local":
            self._add_module(task)
        values = self._set_by(task, action)
        progress.set_by_tasks.update(values or {})
        if action == "include_vars" and self._can_be_missed(task):
            progress.missed.update(values or {})
        if is_pending:
            self._note_pending(task, values)

    def _can_be_missed(self, task: Any) -> bool:
        """Return whether the command line can have left out an earlier task. One with a condition or a tag is meant to be optional."""
        if self._progress.is_ahead or task.when or set(task.tags) - set(self._play.tags):
            return False
        return bool(context.CLIARGS.get("start_at_task")) or not self._is_selected(task)

    def _is_selected(self, task: Any) -> bool:
        try:
            return bool(task.evaluate_tags(self._play.only_tags, self._play.skip_tags, all_vars={}))
        except AnsibleError:
            return False

    def _note_pending(self, task: Any, values: Mapping[str, Any] | None) -> None:
        progress = self._progress
        if values is None:
            progress.depends_on = task.get_path()
        for name, value in (values or {}).items():
            is_one_of_several = task.when and name in progress.pending
            progress.pending[name] = UNKNOWN if is_one_of_several else value
        # from ansible-core 2.21 on, it maps each name to a part of the result
        registered = [task.register] if isinstance(task.register, str) else task.register
        progress.pending.update(dict.fromkeys(registered or (), UNKNOWN))

    def _add_module(self, task: Any) -> None:
        as_role = {
            f"{self._role}_list": task.args.get(self._role, UNKNOWN),
            "services_exclusive_team": task.args.get("exclusive_team"),
        }
        for item in self._loop(task):
            readings = [{**variables, **item, **as_role} for variables in self._readings(task)]
            self._add(task.get_path(), readings, Call())

    def _set_by(self, task: Any, action: str) -> Mapping[str, Any] | None:
        """Return what set_fact or include_vars sets. None if not even the names are known."""
        if action == "set_fact":
            if any("{{" in name for name in task.args):
                return None
            return dict(task.args) if task.loop is None else dict.fromkeys(task.args, UNKNOWN)
        if action != "include_vars":
            return {}
        if "name" in task.args:
            return {task.args["name"]: UNKNOWN}
        if "dir" in task.args or task.loop is not None:
            return None
        try:
            content = self._read_file(task, "vars")
        except (AnsibleError, OSError):
            return None
        return content if isinstance(content, Mapping) else {}

    def _read_file(self, task: Any, subfolder: str) -> Any:
        name = self._template(task, task.args.get("_raw_params") or task.args.get("file"))
        folders = task.get_search_path()
        if subfolder == "tasks":
            folders.insert(0, str(_file_of(task).parent))
        path = self._loader.path_dwim_relative_stack(folders, subfolder, name)
        return self._loader.load_from_file(path, trusted_as_template=True)

    def _loop(self, task: Any) -> Sequence[Mapping[str, Any]]:
        """Return the loop variable for each pass of a task. A loop whose items are not known yet can have several."""
        if task.loop is None:
            return [{}]
        items = self._items(task)
        if items is None:
            items = [UNKNOWN, UNKNOWN]
        return [{task.loop_control.loop_var: item} for item in items]

    def _items(self, task: Any) -> Sequence[Any] | None:
        if isinstance(task.loop, str) and (self._depends_on or self._progress.depends_on):
            return None
        try:
            items = self._template(task, task.loop)
        except AnsibleError:
            return None
        if task.loop_with == "dict" and isinstance(items, Mapping):
            return [{"key": key, "value": value} for key, value in items.items()]
        if task.loop_with not in (None, "items", "list") or not isinstance(items, list):
            return None
        is_flattened = task.loop_with == "items" and any(isinstance(item, list) for item in items)
        return None if is_flattened else items

    def _load(self, include: Any) -> Any:
        """Return the blocks that an include adds to the play."""
        tools = {"play": self._play, "variable_manager": self._manager, "loader": self._loader}
        if kind_of(include) == "include_role":
            return role_blocks(include, Templar(self._loader, self._variables(include)), **tools)
        tasks = self._read_file(include, "tasks")
        return included_blocks(include, tasks, **tools)

    def _template(self, task: Any, value: Any) -> Any:
        return Templar(self._loader, self._variables(task)).template(value)
