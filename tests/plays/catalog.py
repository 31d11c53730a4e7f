# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plays of plays.yml, and the files that a user would write for each."""

import json
import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

HERE = Path(__file__).resolve().parent
PROJECT = HERE / "project"
COLLECTION = "meshwork.swarm."
PRUNE = {"import_role": {"name": "meshwork.swarm.prune"}}
OPTIONS = ("check", "limit", "start-at-task", "when", "serial", "exclusive")
SOURCES = ("inventory", "vars_files", "include_vars", "prompt", "vault")
STATES = ("new", "converged", "changed", "down")
WORKLOAD = "workload"
"""The state of the hosts of workload.py. It is not part of the pairs."""
VARIABLES = {"changed": ("converged", "changed", "new_ports"), "down": ("converged", "changed"), WORKLOAD: ("workload",)}
HOSTS = ("node1", "node2")
LOST_HOST = "node3"
START = "Start here"
RESULTS = "RESULTS"
"""The task at the end of a play prints this word, and then the results."""
REPORTS = "reports"
"""The files that a play writes to this folder of the project are compared."""
FACTS = ("live_manager_host", "live_manager_view", "nodes_demoted")
Json = dict[str, Any]


def load(path: Path) -> Any:
    return yaml.safe_load(path.read_text())


@dataclass(frozen=True)
class Play:
    """A row of plays.yml, which explains the fields."""

    name: str
    state: str
    playbook: str = ""
    tag: str = ""
    tasks: str = ""
    file: str = ""
    source: str = "inventory"
    options: Sequence[str] = ()
    arguments: Sequence[str] = ()
    variables: Sequence[str] = ()
    managers: Sequence[str] = HOSTS[:1]
    extra: Mapping[str, Any] = field(default_factory=dict)
    unrelated: Sequence[str] = ()
    after: str = ""
    prints: str = ""
    daily: bool = False

    @property
    def earlier(self) -> Play | None:
        """Return the play that has left the hosts on which this one begins. None for new hosts."""
        first = "workload-site" if self.state == WORKLOAD else "site-new"
        name = self.after or first
        return None if self.state == "new" or name == self.name else PLAYS[name]

    def write(self, folder: Path) -> list[str]:
        """Write the project into a new folder. Returns the arguments of ansible-playbook."""
        shutil.copytree(PROJECT, folder)
        (folder / "tasks").mkdir()
        (folder / REPORTS).mkdir()
        for name in self.unrelated:
            _dump(folder / "tasks" / name, [{"ansible.builtin.debug": {"msg": "This file belongs to another play."}}])
        _dump(folder / "hosts.yml", self._inventory())
        keywords, before, arguments = self._place_variables(folder)
        if "start-at-task" in self.options:
            before = [{"name": "Fail before the start", "ansible.builtin.fail": {}}, {"name": START, "ansible.builtin.debug": {}}, *before]
        if self.tasks:
            _dump(folder / "play.yml", [self._own_play(keywords, before)])
        elif self.file:
            shutil.copy(folder / self.file, folder / "play.yml")
        elif before or "when" in self.options:
            first = {"hosts": "swarm", "tags": ["always"], **keywords, "tasks": before}
            condition = {"when": "stage == 'production'"} if "when" in self.options else {}
            last = [{"hosts": "swarm", "become": True, "tasks": [PRUNE]}] if self._needs_prune else []
            _dump(folder / "play.yml", [first, {"import_playbook": self._our_playbook, **condition}, *last])
        playbook = "play.yml" if (folder / "play.yml").exists() else self._our_playbook
        return ["-i", "hosts.yml", "-i", "variables.yml", playbook, *arguments, *self._arguments()]

    @property
    def _needs_prune(self) -> bool:
        """Return whether the play has tasks of its own, and removes what has no entry."""
        has_own_tasks = self.source in ("include_vars", "prompt") or not {"when", "start-at-task"}.isdisjoint(self.options)
        return "exclusive" in self.options and (self.tasks == "services" or (has_own_tasks and not self.tasks and not self.playbook))

    @property
    def _our_playbook(self) -> str:
        return COLLECTION + (self.playbook or "site")

    def _inventory(self) -> Json:
        names = (*HOSTS, LOST_HOST) if self.state == "down" else HOSTS
        hosts = {name: {"ansible_host": f"10.97.0.{11 + number}", "simulated_host": name} for number, name in enumerate(names)}
        groups = {
            "swarm_managers": {"hosts": {name: host for name, host in hosts.items() if name in self.managers}},
            "swarm_workers": {"hosts": {name: host for name, host in hosts.items() if name not in self.managers}},
        }
        shared = {"ansible_connection": "tests.plays.simulated", "ansible_user": "root", "ansible_python_interpreter": "/usr/bin/python3"}
        return {"swarm": {"children": groups, "vars": {**shared, "stage": "production"}}}

    def all_variables(self) -> Json:
        """Return the variables of the group, and under `hosts` those of each host."""
        of_state = VARIABLES.get(self.state, ("converged",))
        variables: Json = {"team": "web"}
        for name in self.variables or of_state:
            variables |= load(PROJECT / "vars" / f"{name}.yml")
        if "exclusive" in self.options:
            variables |= {"services_exclusive": True, "networks_exclusive": True}
        if self._needs_prune or self.tasks in ("roles", "entry_points"):
            variables["swarm_prune_follows"] = True
        return variables

    def _place_variables(self, folder: Path) -> tuple[Json, list[Json], list[str]]:
        """Write the variables to their source. Returns the keywords, the first tasks and the arguments that read them."""
        variables = self.all_variables()
        of_hosts = {"hosts": variables.pop("hosts")} if "hosts" in variables else {}
        default_team = variables.pop("team") if self.source == "prompt" else ""
        in_inventory = {} if self.source in ("vars_files", "include_vars") else variables
        inventory = folder / "variables.yml"
        _dump(inventory, {"swarm": {"vars": in_inventory, **of_hosts}})
        _dump(folder / "production.yml", variables)
        if self.source == "vault":
            (folder / "password").write_text("password")
            inventory.write_bytes(VaultLib().encrypt(inventory.read_text(), VaultSecret(b"password")))
            return {}, [], ["--vault-password-file", "password"]
        if self.source == "prompt":
            # without a terminal, Ansible takes the default
            prompt = {"name": "team", "prompt": "Team", "default": default_team, "private": False}
            return {"vars_prompt": [prompt]}, [] if self.tasks else [{"ansible.builtin.set_fact": {"team": "{{ team }}"}}], []
        if self.source == "vars_files" and self.tasks:
            (folder / "production.yml").rename(folder / "Debian.yml")
            facts = {"gather_facts": True, "gather_subset": ["!all", "!min", "distribution"]}
            return {**facts, "vars_files": ["{{ ansible_facts.os_family }}.yml"]}, [], []
        if self.source == "vars_files":
            # an imported playbook has no vars_files
            return {}, [], ["-e", "@production.yml"]
        if self.source == "include_vars":
            _dump(folder / "staging.yml", load(PROJECT / "vars" / "converged.yml"))
            stages = ("production", "staging")
            return {}, [{"ansible.builtin.include_vars": f"{stage}.yml", "when": f"stage == '{stage}'"} for stage in stages], []
        return {}, [], []

    def _own_play(self, keywords: Json, before: list[Json]) -> Json:
        tasks = load(PROJECT / "own" / f"{self.tasks}.yml")
        if self._needs_prune:
            tasks.append(PRUNE)
        if "serial" in self.options:
            keywords = {**keywords, "serial": 1}
            tasks = [task for task in tasks if "all_at_once" not in task.get("tags", ())]
        names = (*FACTS, *(task["register"] for task in tasks if "register" in task))
        results = ", ".join(f"'{name}': {name} | default(none)" for name in names)
        report = {"ansible.builtin.debug": {"msg": f"{RESULTS} {{{{ inventory_hostname }}}} {{{{ {{{results}}} | to_json | b64encode }}}}"}}
        if "when" in self.options:
            tasks = [{"block": tasks, "when": "inventory_hostname == 'node1'"}]
        return {"hosts": "swarm", "become": True, **keywords, "tasks": [*before, *tasks, report]}

    def _arguments(self) -> list[str]:
        of_options = {
            "check": ["--check"],
            "limit": ["--limit", f"!{LOST_HOST}" if self.state == "down" else HOSTS[0]],
            "start-at-task": ["--start-at-task", START],
        }
        arguments = [word for option in self.options for word in of_options.get(option, ())]
        arguments += ["--tags", self.tag] if self.tag else []
        arguments += ["-e", json.dumps(self.extra)] if self.extra else []
        return [*arguments, *self.arguments]


def _dump(path: Path, content: Any) -> None:
    path.write_text(yaml.safe_dump(content, sort_keys=False))


PLAYS = {name: Play(name, **row) for name, row in load(HERE / "plays.yml").items()}
