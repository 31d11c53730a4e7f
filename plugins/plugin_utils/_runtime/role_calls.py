# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds all calls of one of our roles in the playbooks of this run, also those that come later.

Ansible has no public interface for the tasks of a playbook. This file loads its own copy of them.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from ansible import context
from ansible.errors import AnsibleError
from ansible.playbook import Playbook
from ansible.playbook.block import Block
from ansible.playbook.role_include import IncludeRole
from ansible.playbook.task_include import TaskInclude
from ansible.template import Templar

from .ansible_internals import (
    COLLECTION,
    Call,
    call_of,
    imported_folder,
    included_blocks,
    inventory_of,
    playbook_path,
    render_role_name,
    role_of,
)
from .output import PLAYBOOKS

UNKNOWN_LOOP: Sequence[Mapping[str, Any]] = ({}, {})
"""A loop whose items are not known yet can have several."""


class RoleCall(NamedTuple):
    """One call of a role. It has several `readings` of its variables if a task can still change them."""

    readings: Sequence[Mapping[str, Any]]
    call: Call


def role_calls(task: Any, role: str, hosts: Sequence[str]) -> list[RoleCall]:
    """Return each call of a role, with its variables on the first of the `hosts` that its play has.

    Conditions and tags do not count. The playbook site is a call of each role.
    """
    loader, manager = task.get_loader(), task.get_variable_manager()
    current_folder = loader.get_basedir()
    calls: list[RoleCall] = []
    try:
        for path in playbooks_of_user():
            for play in Playbook.load(path, variable_manager=manager, loader=loader).get_plays():
                loader.set_basedir(imported_folder(play) or os.path.dirname(path))
                # an earlier play can define the hosts or the files of this one
                with suppress(AnsibleError):
                    calls += _calls_in_play(play, role, hosts)
    finally:
        loader.set_basedir(current_folder)
    return calls


def playbooks_of_user() -> Iterator[str]:
    """Yield the playbooks of the command line that are not ours."""
    for name in context.CLIARGS.get("args") or ():
        path = Path(playbook_path(name)).absolute()
        if path.is_file() and path.resolve().parent != PLAYBOOKS:
            yield str(path)


def _calls_in_play(play: Any, role: str, hosts: Sequence[str]) -> list[RoleCall]:
    manager = play.get_variable_manager()
    file = _file_of(play).resolve()
    if file == PLAYBOOKS / "site.yml":
        return [RoleCall([manager.get_vars(play=play, host=inventory_of(play).get_host(hosts[0]))], Call())]
    if file.parent == PLAYBOOKS:
        return []
    pattern = Templar(play.get_loader(), manager.get_vars(play=play)).template(play.hosts)
    members = inventory_of(play).get_hosts(pattern, ignore_limits=True, ignore_restrictions=True)
    by_name = {host.name: host for host in members}
    host = next((by_name[name] for name in hosts if name in by_name), None)
    if host is None:
        return []
    walk = _Walk(play, host, COLLECTION + role)
    return [RoleCall(list(walk.readings(task)), call_of(task)) for task in walk.first_tasks(play.compile())]


def _file_of(node: Any) -> Path:
    file, _colon, _line = node.get_path().rpartition(":")
    return Path(file)


class _Walk:
    """The tasks of a play for one host, with those of its dynamic includes."""

    def __init__(self, play: Any, host: Any, role: str) -> None:
        self._play = play
        self._host = host
        self._role = role
        self._loader = play.get_loader()
        self._manager = play.get_variable_manager()
        self._set_by_tasks: dict[str, Any] = {}

    def variables(self, task: Any) -> Mapping[str, Any]:
        """Return the variables of a task, not yet templated."""
        found = self._manager.get_vars(play=self._play, host=self._host, task=task)
        search_path = [*task.get_search_path(), self._loader.get_basedir()]
        return {**self._set_by_tasks, **found, "ansible_search_path": search_path}

    def readings(self, task: Any) -> Iterator[Mapping[str, Any]]:
        """Yield the variables of a call as they are now, and as the tasks before it can set them."""
        current = self.variables(task)
        yield current
        if self._set_by_tasks:
            yield {**current, **self._set_by_tasks}

    def first_tasks(self, nodes: Iterable[Any], inside: Collection[str] = ()) -> Iterator[Any]:
        """Yield the include in main.yml for each call of the role. `inside` ends a recursive include."""
        for node in nodes:
            if isinstance(node, Block):
                yield from self.first_tasks([*node.block, *node.rescue, *node.always], inside)
                continue
            role, entry_point = role_of(node)
            if not role.startswith(COLLECTION):
                self._note_variables(node)
            if not isinstance(node, TaskInclude) or node.get_path() in inside:
                continue
            if role == self._role and entry_point == "main":
                yield node
            elif not role.startswith(COLLECTION):
                yield from self.first_tasks(self._included(node), {*inside, node.get_path()})

    def _note_variables(self, task: Any) -> None:
        """Record what set_fact or include_vars sets."""
        action = task.action.rpartition(".")[2]
        if action == "set_fact":
            self._set_by_tasks.update(task.args)
        elif action == "include_vars" and "name" not in task.args and "dir" not in task.args:
            with suppress(AnsibleError, OSError):
                content = self._read_file(task, "vars")
                if isinstance(content, Mapping):
                    self._set_by_tasks.update(content)

    def _read_file(self, task: Any, subfolder: str) -> Any:
        name = self._template(task, task.args.get("_raw_params") or task.args.get("file"))
        folders = task.get_search_path()
        if subfolder == "tasks":
            folders.insert(0, str(_file_of(task).parent))
        path = self._loader.path_dwim_relative_stack(folders, subfolder, name)
        return self._loader.load_from_file(path, trusted_as_template=True)

    def _included(self, include: Any) -> Iterator[Any]:
        for item in self._loop(include):
            one = include.copy(exclude_tasks=True)
            one.vars = {**include.vars, **item}
            # the name of the role or the file can depend on a later task
            with suppress(AnsibleError, OSError):
                yield from self._load(one)

    def _loop(self, include: Any) -> Sequence[Mapping[str, Any]]:
        """Return the loop variable for each pass of an include."""
        if include.loop is None:
            return [{}]
        try:
            items = self._template(include, include.loop)
        except AnsibleError:
            return UNKNOWN_LOOP
        if include.loop_with == "dict" and isinstance(items, Mapping):
            items = [{"key": key, "value": value} for key, value in items.items()]
        elif include.loop_with not in (None, "items", "list") or not isinstance(items, list):
            return UNKNOWN_LOOP
        return [{include.loop_control.loop_var: item} for item in items]

    def _load(self, include: Any) -> Any:
        """Return the blocks that an include adds to the play."""
        tools = {"play": self._play, "variable_manager": self._manager, "loader": self._loader}
        if isinstance(include, IncludeRole):
            render_role_name(include, Templar(self._loader, self.variables(include)))
            blocks, _handlers = include.get_block_list(**tools)
            return blocks
        tasks = self._read_file(include, "tasks")
        return included_blocks(include, tasks, **tools)

    def _template(self, task: Any, value: Any) -> Any:
        return Templar(self._loader, self.variables(task)).template(value)
