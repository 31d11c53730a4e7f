# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A play with its hosts and variables, and the place of a task in it. They have what the plugins ask of Ansible's objects."""

import functools
import itertools
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from .internals import Json, variables_of_command

INHERITED = ("run_once", "delegate_to", "delegate_facts", "ignore_errors", "ignore_unreachable", "any_errors_fatal", "no_log", "check_mode")
_numbers = itertools.count()


@functools.cache
def read(path: Path) -> Any:
    """Return the content of a file of the collection, whose templates Ansible trusts."""
    return DataLoader().load_from_file(str(path), trusted_as_template=True) if path.exists() else None


def as_list(value: Any) -> list[Any]:
    return [] if value is None else value if isinstance(value, list) else [value]


class Role:
    public = True

    def __init__(self, tree: Path, name: str) -> None:
        self._name = str(name)
        self.path = tree / "roles" / name.rpartition(".")[2]
        self._default_vars = read(self.path / "defaults/main.yml") or {}
        self._role_vars = read(self.path / "vars/main.yml") or {}
        self.vars: Json = {}
        self.magic = {
            "role_name": self.path.name,
            "role_path": str(self.path),
            "role_uuid": str(next(_numbers)),
            "ansible_role_name": self._name,
            "ansible_collection_name": "meshwork.swarm",
        }

    def get_name(self) -> str:
        return self._name

    def get_role_params(self) -> Json:
        return {}


class Variables:
    """The variables of one run, in Ansible's order of precedence. Ansible itself reads the inventory."""

    def __init__(self, inventory: str, playbook: Path) -> None:
        self._loader = DataLoader()
        self._loader.set_basedir(str(playbook.parent))
        self._inventory = InventoryManager(self._loader, [inventory])
        of_inventory = VariableManager(self._loader, self._inventory)
        of_inventory._extra_vars = {}
        self._of_inventory = functools.cache(functools.partial(of_inventory.get_vars, None))
        self._vars_cache: Json = {}
        self._nonpersistent_fact_cache: dict[str, Json] = {}
        self._extra_vars = variables_of_command(self._loader)
        self._last = {"playbook_dir": str(playbook.parent)}
        self._hostvars = HostVars(self._inventory, self, self._loader)

    def set_facts(self, host: str, facts: Mapping[str, Any]) -> None:
        self._nonpersistent_fact_cache.setdefault(host, {}).update(facts)

    def get_vars(self, play: Play | None = None, host: Any = None, task: Task | None = None, **_options: Any) -> Json:
        place = task.place if task else Place(play, Path())
        roles = [*(play.roles if play else ()), *place.roles]
        found: Json = {}
        for role in roles:
            found |= role._default_vars
        found |= self._of_inventory(host)
        found |= play.vars if play else {}
        for role in roles:
            found |= role._role_vars
        found |= place.vars
        found |= self._nonpersistent_fact_cache.get(host.name, {}) if host else {}
        found |= place.parameters
        found |= self._extra_vars | self._last
        found |= place.roles[-1].magic if place.roles else {}
        if play and host:
            left = [name for name in play.hosts if name not in play.removed]
            found.update(ansible_play_hosts_all=list(play.hosts), ansible_play_hosts=left, ansible_play_batch=list(left))
            found.update(hostvars=self._hostvars, ansible_search_path=[self._loader.get_basedir()])
        return found


@dataclass
class Play:
    """`removed` has the hosts that have failed or ended. Those that have `ended` run no further task, not even of `always`."""

    variables: Variables
    vars: Mapping[str, Any]
    tags: list[str]
    strategy: str = "linear"
    hosts: list[str] = field(default_factory=list)
    roles: list[Role] = field(default_factory=list)
    removed: set[str] = field(default_factory=set)
    ended: set[str] = field(default_factory=set)


@dataclass(frozen=True)
class Place:
    """What a task gets from the blocks, imports and includes around it."""

    play: Play
    folder: Path
    roles: tuple[Role, ...] = ()
    vars: Mapping[str, Any] = field(default_factory=dict)
    parameters: Mapping[str, Any] = field(default_factory=dict)
    when: tuple[Any, ...] = ()
    keywords: Mapping[str, Any] = field(default_factory=dict)

    def within(self, parent: Mapping[str, Any]) -> Place:
        keywords = {**self.keywords, **{name: parent[name] for name in INHERITED if name in parent}}
        return replace(
            self, vars={**self.vars, **parent.get("vars", {})}, when=(*self.when, *as_list(parent.get("when"))), keywords=keywords
        )

    def in_role(self, role: Role) -> Place:
        callers = {"ansible_parent_role_names": [caller.get_name() for caller in reversed(self.roles)]} if self.roles else {}
        return replace(self, folder=role.path / "tasks", roles=(*self.roles, role), parameters={**self.parameters, **callers})


class Task:
    """A task on one host, as its action plugin sees it."""

    async_val = 0
    diff = False
    module_defaults = ()
    _parent = None

    def __init__(self, written: Mapping[str, Any], action: str, place: Place) -> None:
        self.action, self.place = action, place
        self.args: Json = {}
        self._role = place.roles[-1] if place.roles else None
        for name in INHERITED:
            setattr(self, name, place.keywords.get(name))
        for name in ("changed_when", "failed_when", "until"):
            setattr(self, name, as_list(written.get(name)))

    def get_play(self) -> Play:
        return self.place.play

    def get_variable_manager(self) -> Variables:
        return self.place.play.variables

    def get_loader(self) -> DataLoader:
        return self.place.play.variables._loader

    def get_dep_chain(self) -> list[Role]:
        return list(self.place.roles)

    def get_vars(self) -> Json:
        return dict(self.place.vars)

    def get_first_parent_include(self) -> None:
        """The plays of a month have no conditions."""
