# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the real playbooks, roles, action plugins and modules in this process, as the strategy linear does.

ansible-playbook forks for each task, and needs seconds for a run. A keyword or a module that is not known here raises an error.
"""

import itertools
import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from ansible.errors import AnsibleConnectionFailure
from ansible.template import Templar

from month.commits import Command
from month.seen import NODES

from . import internals
from .internals import Json
from .machines import Machines
from .plays import INHERITED, Place, Play, Role, Task, Variables, as_list, read

COLLECTION = "meshwork.swarm."
KEYWORDS = {
    *INHERITED,
    "name",
    "when",
    "vars",
    "tags",
    "register",
    "loop",
    "loop_control",
    "changed_when",
    "failed_when",
    "become",
    "until",
    "retries",
    "delay",
    "throttle",
}
type Written = Mapping[str, Any]


class Playbooks:
    """`is_off` says which nodes cannot be reached."""

    is_off: Callable[[str], bool]

    def __init__(self, tree: Path, collections: Path, machines: Machines, folder: Path) -> None:
        self._tree, self._machines = tree, machines
        self._folders = (folder / f"run{number}" for number in itertools.count())
        self._printed: list[str] = []
        self._failed: set[str] = set()
        self._unreachable: set[str] = set()
        internals.start_ansible(collections, self._printed.append, self._execute_module)

    def run(self, project: Path, command: Command) -> tuple[int, str]:
        """Return the exit code and the output. Unlike in Ansible, a host that has failed counts more than one that is unreachable."""
        os.chdir(project)
        inventory = str(project / command.inventory)
        options = {"args": (command.playbook,), "inventory": (inventory,), "extra_vars": command.extra, "check": False, "diff": False}
        internals.begin_run(next(self._folders), {**options, "tags": ("all",), "skip_tags": command.skipped, "verbosity": 0})
        self._printed.clear()
        self._failed, self._unreachable = set(), set()
        is_ours = command.playbook.startswith(COLLECTION)
        playbook = self._tree / f"playbooks/{command.playbook.removeprefix(COLLECTION)}.yml" if is_ours else project / command.playbook
        variables = Variables(inventory, playbook)
        try:
            for written in read(playbook):
                self._play(written, variables, playbook.parent)
        except SystemExit as ended:
            return int(ended.code), "\n".join(self._printed)
        return 2 if self._failed else 4 if self._unreachable else 0, "\n".join(self._printed)

    def _play(self, written: Written, variables: Variables, folder: Path) -> None:
        play = Play(variables, written.get("vars", {}), written.get("tags", []))
        pattern = Templar(variables._loader, variables.get_vars(play)).template(written["hosts"])
        play.hosts = [host.name for host in variables._inventory.get_hosts(pattern)]
        play.removed = self._failed | self._unreachable
        self._tasks(written["tasks"], [host for host in play.hosts if host not in play.removed], Place(play, folder))

    def _tasks(self, tasks: Iterable[Written] | None, hosts: Sequence[str], place: Place) -> set[str]:
        """Run tasks, and return the hosts on which one has failed."""
        failed: set[str] = set()
        for written in tasks or ():
            if left := [host for host in hosts if host not in failed and host not in place.play.ended]:
                failed |= self._block(written, left, place) if "block" in written else self._task(written, left, place)
        return failed

    def _block(self, written: Written, hosts: Sequence[str], outer: Place) -> set[str]:
        place = outer.within(written)
        failed = self._tasks(written["block"], hosts, place)
        if failed and "rescue" in written:
            self._failed -= failed
            place.play.removed -= failed
            failed = self._tasks(written["rescue"], [host for host in hosts if host in failed], place)
        return failed | self._tasks(written.get("always"), hosts, place)

    def _task(self, written: Written, hosts: Sequence[str], outer: Place) -> set[str]:
        action, *unknown = written.keys() - KEYWORDS
        assert not unknown, f"the simulation lacks a keyword of {written}"
        place = outer.within(written)
        first = hosts[:1] if place.keywords.get("run_once") else hosts
        match action.removeprefix("ansible.builtin."):
            case "import_tasks" | "import_role":
                options = self._templar(Task(written, action, place), hosts[0]).template(written[action])
                tasks, inner = self._open(options, place, is_public=True)
                return self._tasks(tasks, hosts, inner)
            case "include_tasks" | "include_role":
                return self._include(written, action, first, outer)
            case "meta":
                ends_play = {"end_play": True, "end_host": False}[written[action]]
                ending = [host for host in (hosts[:1] if ends_play else hosts) if self._applies(Task(written, action, place), host)]
                place.play.ended.update(place.play.hosts if ends_play and ending else ending)
                place.play.removed |= place.play.ended
                return set()
        # the hosts run a task at the same time, so none sees the results of the others
        results = {host: self._result(written, action, host, place) for host in first}
        failed: set[str] = set()
        for host, result in results.items():
            failed |= self._keep(written, place, host, result)
        return failed

    def _open(self, options: Any, place: Place, is_public: bool = False) -> tuple[list[Written], Place]:
        """Return the tasks of a file or a role, and their place."""
        if isinstance(options, str) or "file" in options:
            path = place.folder / (options if isinstance(options, str) else options["file"])
            place = replace(place, folder=path.parent)
        else:
            role = Role(self._tree, options["name"])
            if options.get("public", is_public):
                place.play.roles.append(role)
            place = place.in_role(role)
            path = place.folder / f"{options.get('tasks_from', 'main')}.yml"
        assert read(path), f"{path} has no tasks"
        return read(path), place

    def _include(self, written: Written, action: str, hosts: Sequence[str], outer: Place) -> set[str]:
        included: dict[str, tuple[Any, Json, list[str]]] = {}
        for host in hosts:
            for item, task in self._items(written, action, host, outer.within(written)):
                if self._applies(task, host):
                    options = self._templar(task, host).template(written[action])
                    included.setdefault(repr((options, item)), (options, item, []))[2].append(host)
        failed: set[str] = set()
        for options, item, chosen in included.values():
            own = {**written.get("vars", {}), **item}
            place = replace(outer, vars={**outer.vars, **own}, parameters={**outer.parameters, **own})
            tasks, place = self._open(options, place.within(options.get("apply", {}) if isinstance(options, Mapping) else {}))
            failed |= self._tasks(tasks, [host for host in chosen if host not in failed], place)
        return failed

    def _items(self, written: Written, action: str, host: str, place: Place) -> Iterator[tuple[Json, Task]]:
        """Yield the variable of each round of a loop, and its task."""
        task = Task(written, action, place)
        if "loop" not in written:
            yield {}, task
            return
        for value in self._templar(task, host).template(written["loop"]):
            item = {str(written.get("loop_control", {}).get("loop_var", "item")): value}
            yield item, Task(written, action, replace(place, parameters={**place.parameters, **item}))

    def _templar(self, task: Task, host: str, **more: Any) -> Templar:
        variables = task.get_variable_manager()
        return Templar(variables._loader, variables.get_vars(task.get_play(), variables._inventory.get_host(host), task) | more)

    def _applies(self, task: Task, host: str) -> bool:
        return not task.place.when or all(map(self._templar(task, host).evaluate_conditional, task.place.when))

    def _result(self, written: Written, action: str, host: str, place: Place) -> Json:
        results = []
        for item, task in self._items(written, action, host, place):
            results.append(self._act(written, task, host) | item)
            ends = as_list(written.get("loop_control", {}).get("break_when"))
            if ends and self._holds(ends, written, task, host, results[-1]):
                break
        if "loop" not in written:
            return results[0]
        summary = {name: True for name in ("changed", "failed", "unreachable") if any(result.get(name) for result in results)}
        return {"changed": False, "results": results, "skipped": all(result.get("skipped") for result in results), **summary}

    def _holds(self, conditions: Sequence[Any], written: Written, task: Task, host: str, result: Json) -> bool:
        return all(map(self._templar(task, host, **{written.get("register", "_"): result}).evaluate_conditional, conditions))

    def _act(self, written: Written, task: Task, host: str) -> Json:
        if not self._applies(task, host):
            return {"changed": False, "skipped": True}
        templar = self._templar(task, host)
        for name in INHERITED:
            setattr(task, name, templar.template(getattr(task, name)))
        task.args = templar.template(written[task.action]) or {}
        with internals.deferred_warnings(variables={}) as warnings:
            try:
                result = {"changed": False, "failed": False, **self._plugin(task, host, templar)}
            except AnsibleConnectionFailure as error:
                return {"changed": False, "unreachable": True, "msg": str(error)}
        self._printed += [f"[WARNING]: {warning.event.msg}" for warning in warnings.get_warnings()]
        for name, conditions in (("changed", task.changed_when), ("failed", task.failed_when)):
            if conditions:
                result[name] = self._holds(conditions, written, task, host, result)
        if result["failed"]:
            self._printed.append(f"[ERROR]: {internals.error_text(result)}")
        return {**result, "_ansible_facts_of": task.delegate_to if task.delegate_facts else ""}

    def _plugin(self, task: Task, host: str, templar: Templar) -> Json:
        connection = SimpleNamespace(host=task.delegate_to or host, transport="ssh", become=None, has_native_async=False)
        connection._shell, connection._play_context = SimpleNamespace(tmpdir=None), SimpleNamespace(no_log=False)
        if task.action == "ansible.builtin.set_fact":
            return {"ansible_facts": task.args}
        if task.action == "ansible.builtin.ping":
            self._reach(connection.host)
            return {"ping": "pong"}
        assert task.action.startswith(COLLECTION), f"the simulation lacks {task.action}"
        plugin = internals.action_plugin(self._tree, task.action.removeprefix(COLLECTION))
        if not plugin:
            return self._execute_module(SimpleNamespace(_task=task, _connection=connection), task.action, task.args)
        action = plugin(task, connection, connection._play_context, task.get_loader(), templar)
        result = action.run(task_vars=templar.available_variables)
        return {**result, "_ansible_registered": getattr(action, "registered", {})}

    def _reach(self, host: str) -> None:
        if self.is_off(host):
            raise AnsibleConnectionFailure(
                f"Failed to connect to the host via ssh: connect to host {NODES[host]} port 22: No route to host"
            )

    def _execute_module(self, action: Any, name: str, options: Json) -> Json:
        self._reach(action._connection.host)
        task, main = action._task, internals.load_module(name)
        own = {"_ansible_check_mode": bool(task.check_mode), "_ansible_no_log": bool(task.no_log), "_ansible_module_name": name}
        with self._machines.on(action._connection.host):
            return internals.run_module(main, options | own)

    def _keep(self, written: Written, place: Place, host: str, result: Json) -> set[str]:
        """Store a result, and return the hosts that fail with it."""
        play, keywords = place.play, place.keywords
        everyone = [name for name in play.hosts if name not in self._unreachable]
        hosts = everyone if keywords.get("run_once") else [host]
        for part in result["results"] if "loop" in written else [result]:
            delegate = part.get("_ansible_facts_of")
            for name in () if part.get("failed") else [delegate] if delegate else hosts:
                play.variables.set_facts(name, part.get("ansible_facts", {}))
            for name in hosts:
                play.variables.set_facts(name, part.get("_ansible_registered", {}))
        for name in hosts if "register" in written else ():
            play.variables.set_facts(name, {written["register"]: {key: result[key] for key in result if not key.startswith("_ansible_")}})
        if result.get("unreachable") and not keywords.get("ignore_unreachable"):
            self._printed.append(f"[ERROR]: {host} is unreachable")
            self._unreachable.add(host)
            play.ended.add(host)
            play.removed.add(host)
        if not result.get("failed") or keywords.get("ignore_errors"):
            return set()
        failed = set(everyone if keywords.get("any_errors_fatal") else hosts) - play.ended
        self._failed |= failed
        play.removed |= failed
        return failed
