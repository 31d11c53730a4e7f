# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the task files of a role in this process, so that a sweep sees their real order, conditions and rescues.

Ansible would need seconds for each of the hundreds of runs. This knows only the keywords that the roles for data use.
"""

from __future__ import annotations

import functools
from collections import ChainMap
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import jinja2
import yaml
from jinja2 import meta

ROLES = Path(__file__).resolve().parents[2] / "roles"
KEYWORDS = {"name", "when", "vars", "run_once", "register", "delegate_to", "loop", "changed_when", "failed_when", "rescue", "always"}


class Undefined(jinja2.ChainableUndefined, jinja2.StrictUndefined):
    """As in Ansible, only `default` and `defined` accept it."""


JINJA = jinja2.Environment(undefined=Undefined)
JINJA.filters["flatten"] = lambda lists: [entry for entries in lists for entry in entries]
JINJA.filters["bool"] = bool
JINJA.tests["failed"] = lambda result: bool(result.get("failed"))


class TaskFailed(Exception):
    """Its argument is the result of the task."""


@functools.cache
def load(role: str, name: str):
    path = ROLES / role / name
    return yaml.load(path.read_text(), yaml.CSafeLoader) if path.exists() else {}


@functools.cache
def _compiled(text: str):
    names = meta.find_undeclared_variables(JINJA.parse(text))
    if text.startswith("{{") and text.endswith("}}") and text.count("{{") == 1:
        return JINJA.compile_expression(text[2:-2], undefined_to_none=False), names
    return JINJA.from_string(text).render, names


@dataclass
class Play:
    """One run. `call` gets the module, its options and its host. `roles` stand in for other roles, and get the name of the file."""

    hosts: list[str]
    variables: Mapping
    call: Callable[[str, dict, str], dict]
    roles: Mapping[str, Callable[[str], None]]
    registered: dict[str, dict] = field(default_factory=dict)

    def role(self, role: str, file: str, scope: ChainMap | None = None, conditions=(), once=False) -> None:
        """Run a file of a role. Raises TaskFailed."""
        if role in self.roles:
            if self._holds(conditions, scope):
                self.roles[role](file)
            return
        own = ChainMap(load(role, "vars/main.yml"), scope or {}, load(role, "defaults/main.yml"))
        self._tasks(role, load(role, f"tasks/{file.removesuffix('.yml')}.yml"), own, conditions, once)

    def _value(self, value, scope):
        if isinstance(value, dict):
            return {key: self._value(inner, scope) for key, inner in value.items()}
        if isinstance(value, list):
            return [self._value(inner, scope) for inner in value]
        if not isinstance(value, str) or "{{" not in value:
            return value
        render, names = _compiled(value)
        plain = ChainMap(self.variables, self.registered.get(self.hosts[0], {}))
        given = {name: self._value(scope[name], scope) for name in names if name in scope}
        return render(given | {name: plain[name] for name in names if name in plain})

    def _holds(self, conditions, scope) -> bool:
        return all(self._value(f"{{{{ {condition} }}}}", scope) for condition in conditions)

    def _tasks(self, role, tasks, scope, conditions, once) -> None:
        for task in tasks:
            when = task.get("when", [])
            inner = (*conditions, *([when] if isinstance(when, str) else when))
            self._task(role, task, scope.new_child(task.get("vars", {})), inner, task.get("run_once", once))

    def _task(self, role, task, scope, conditions, once) -> None:
        (action,) = task.keys() - KEYWORDS
        name = action.rpartition(".")[2]
        options = task[action]
        if name.startswith("include_"):
            if not self._holds(conditions, scope):
                return
            conditions = ()
        if name == "block":
            self._block(role, task, scope, conditions, once)
        elif name.endswith("_tasks"):
            self.role(role, options, scope, conditions, once)
        elif name.endswith("_role"):
            self.role(options["name"].rpartition(".")[2], options.get("tasks_from", "main"), scope, conditions, once)
        elif not self._holds(conditions, scope):
            self._register(self.hosts[0], task.get("register"), {"skipped": True})
        else:
            for host in self.hosts[:1] if once else self.hosts:
                self._module(name, options, task, scope, host)

    def _block(self, role, task, *context) -> None:
        failure = None
        for part in ("block", "rescue"):
            if part == "block" or (failure and part in task):
                try:
                    self._tasks(role, task[part], *context)
                    failure = None
                except TaskFailed as error:
                    failure = error
                    self._register(self.hosts[0], "ansible_failed_result", error.args[0])
        self._tasks(role, task.get("always", ()), *context)
        if failure:
            raise failure

    def _module(self, name, options, task, scope, host) -> None:
        failures = []
        for item in self._value(task.get("loop", [None]), scope):
            own = scope.new_child({"item": item, "inventory_hostname": host})
            result = self.call(name, self._value(options or {}, own), self._value(task.get("delegate_to", host), own))
            self._register(host, task.get("register"), result)
            if "failed_when" in task:
                result["failed"] = self._holds([task["failed_when"]], own)
            if result.get("failed"):
                failures.append(result)
        if failures:
            raise TaskFailed(failures[0])

    def _register(self, host, name, result) -> None:
        if name:
            self.registered.setdefault(host, {})[name] = result
