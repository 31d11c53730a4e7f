# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options that the roles of this collection give to their modules, without running the roles.

The options are in the tasks of the roles, and only there. So the plan of the site and the roles cannot disagree.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleUndefinedVariable
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

ROLES = Path(__file__).resolve().parents[2] / "roles"
PREFIX = "meshwork.swarm."
SET_FACT = "ansible.builtin.set_fact"
IMPORT = "ansible.builtin.import_tasks"
ASSERT = "ansible.builtin.assert"
OF_RUN = ("hostvars", "ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch")
"""Variables that `hostvars` does not have for other hosts."""


class RoleOptions:
    """The options for one host, as in check mode. `variables` are those of its inventory, and the facts that earlier tasks have set."""

    def __init__(self, loader: DataLoader, variables: Mapping[str, Any]) -> None:
        self._loader = loader
        self._variables = {**variables, "ansible_check_mode": True}

    def module(self, role: str, tasks: str, module: str) -> dict[str, Any]:
        """The options that the first task with this module in `roles/ROLE/tasks/TASKS.yml` gives to it."""
        options: dict[str, Any] = self._value(role, tasks, PREFIX + module, None, {})
        return options

    def fact(self, role: str, tasks: str, name: str, **facts: Any) -> Any:
        """The value of a fact that a task of the role sets. `facts` are those that earlier tasks set."""
        return self._value(role, tasks, SET_FACT, name, facts)

    def variable(self, role: str, expression: str, **facts: Any) -> Any:
        """The value of a Jinja expression with the variables of a role."""
        return self._templar(role, facts).evaluate_expression(trust_as_template(expression))

    def failed_checks(self, role: str, tasks: str, **facts: Any) -> Iterator[str]:
        """The messages of the checks (`ansible.builtin.assert`) in a file of tasks that would fail.

        A check that needs the result of an earlier task is omitted: it runs with the role.
        """
        for task in self._load(role, "tasks", tasks):
            if ASSERT not in task:
                continue
            templar = self._templar(role, {**(task.get("vars") or {}), **facts})
            applies, passes = _conditions(task.get("when")), _conditions(task[ASSERT]["that"])
            try:
                if all(map(templar.evaluate_conditional, applies)) and not all(map(templar.evaluate_conditional, passes)):
                    yield str(templar.template(task[ASSERT]["fail_msg"])).strip()
            except AnsibleUndefinedVariable:
                continue

    def _value(self, role: str, tasks: str, module: str, key: str | None, facts: Mapping[str, Any]) -> Any:
        for task in self._load(role, "tasks", tasks):
            arguments = task.get(module)
            if arguments is not None and (key is None or key in arguments):
                templar = self._templar(role, {**self._import_variables(role, tasks), **(task.get("vars") or {}), **facts})
                return templar.template(arguments if key is None else arguments[key])
        raise KeyError(f"roles/{role}/tasks/{tasks}.yml has no task with {module} {key or ''}".strip())

    def _import_variables(self, role: str, tasks: str) -> Mapping[str, Any]:
        """The variables with which main.yml of the role imports a file of tasks."""
        imports = [task for task in self._load(role, "tasks", "main") if task.get(IMPORT) == f"{tasks}.yml"]
        return imports[0].get("vars") or {} if imports else {}

    def _templar(self, role: str, extra: Mapping[str, Any]) -> Templar:
        variables = {**self._load(role, "defaults", "main"), **self._variables, **self._load(role, "vars", "main"), **extra}
        return Templar(loader=self._loader, variables=variables)

    def _load(self, role: str, folder: str, name: str) -> Any:
        path = ROLES / role / folder / f"{name}.yml"
        # unsafe: without a copy, which takes longer than the templates. Nothing here changes the content
        return self._loader.load_from_file(str(path), unsafe=True, trusted_as_template=True) if path.exists() else {}


def requested_nodes(loader: DataLoader, variables: Mapping[str, Any]) -> list[dict[str, Any]]:
    """The nodes of all hosts in the play, as the role `nodes` collects them."""
    chosen = RoleOptions(loader, variables).fact("nodes", "main", "nodes_chosen_manager")
    of_run = {name: variables[name] for name in OF_RUN if name in variables}
    nodes = []
    for host in variables["ansible_play_hosts"]:
        own = RoleOptions(loader, {**variables["hostvars"].raw_get(host), **of_run})
        nodes.append(own.fact("nodes", "main", "nodes_requested", nodes_chosen_manager=chosen))
    return nodes


def _conditions(value: Any) -> list[Any]:
    """The conditions of a task, which can be one or a list."""
    return value if isinstance(value, list) else [] if value is None else [value]
