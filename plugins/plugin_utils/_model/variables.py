# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of one host: parsed, in their long form, and with the defaults of the roles."""

import functools
from collections.abc import Callable, Collection, Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible.errors import AnsibleError
from ansible.module_utils.common.yaml import yaml_load
from ansible.template import trust_as_template

from ...module_utils._base.core.table import Json
from .._compose.convert import Stack
from .._inventory.facts import find_fact_use, has_facts
from .._inventory.names import PREFIX, common_default
from .._inventory.reader import Written
from .._inventory.source import located
from .._inventory.templates import explain
from .._inventory.variables import VARIABLES, Parsed, parse_variable, where
from .._inventory.whole import with_empty_options
from .._results.common import LIVE_MANAGER_INFO
from .._results.result import Result
from .._runtime.ansible_internals import extra_variables
from .._stacks.request import load_stacks

IGNORED = "swarm_ignored_variables"
HINT = f"If it belongs to another role, add its name to {IGNORED}."
FOREIGN_VALUES: Mapping[str, tuple[str, ...]] = {"firewall_state": ("started", "stopped", "restarted", "reloaded")}
"""With one of these values, a variable is that of a public role. geerlingguy.firewall has the state of its service in firewall_state."""
SECOND_NAMES = {"firewall_state": "swarm_firewall_state"}
"""These come first, since the role has a default for its own name."""
PARSED_ROLES = (
    *("attachments", "cluster", "containers", "firewall", "host", "images", "ingress"),
    *("networks", "nodes", "preflight", "services", "stacks", "volume_backups", "volumes"),
)
"""The roles whose tasks get their variables from `Variables`, except for those that end as in READ_BY_TASKS."""
READ_BY_TASKS = ("_manager", "_wait_timeout", "cluster_settings", "cluster_unlock_key", "preflight_seconds")
ROLES_OF_SITE = (*PARSED_ROLES, "engine", "live_manager")
ROLES = Path(__file__).resolve().parents[3] / "roles"
OF_INVENTORY = {
    "attachments_list": "swarm_attachments",
    "cluster_advertise_addr": "swarm_address",
    "cluster_availability": "swarm_availability",
    "cluster_data_path_addr": "swarm_data_path_addr",
    "cluster_listen_addr": "swarm_listen_addr",
    "cluster_settings": "swarm_settings",
    "cluster_signing_ca_key": "swarm_signing_ca_key",
    "cluster_unlock_key": "swarm_unlock_key",
    "containers_list": "swarm_containers",
    "containers_registries": "swarm_registries",
    "firewall_published": "swarm_published",
    "host_gwbridge": "swarm_gwbridge",
    "images_registries": "swarm_registries",
    "images_services": "swarm_services",
    "images_stacks": "swarm_stacks",
    "ingress_network": "swarm_ingress",
    "networks_list": "swarm_networks",
    "networks_local": "swarm_local_networks",
    "nodes_availability": "swarm_availability",
    "nodes_labels": "swarm_labels",
    "services_configs": "swarm_configs",
    "services_list": "swarm_services",
    "services_registries": "swarm_registries",
    "services_secrets": "swarm_secrets",
    "stacks_list": "swarm_stacks",
    "stacks_registries": "swarm_registries",
    "volume_backups_list": "swarm_backups",
    "volumes_list": "swarm_volumes",
}
"""The variables of roles that take their value from a variable of the inventory, unless they are set."""
ADDRESSES = ("swarm_address", "swarm_data_path_addr", "cluster_advertise_addr", "cluster_data_path_addr")


@functools.cache
def variables_by_role() -> Mapping[str, Mapping[str, Json]]:
    """Return the variables of each role, from the argument specs."""
    found = {}
    for path in ROLES.glob("*/meta/argument_specs.yml"):
        entries = yaml_load(path.read_bytes())["argument_specs"].values()
        found[path.parents[1].name] = {name: spec for entry in entries for name, spec in (entry.get("options") or {}).items()}
    return found


@functools.cache
def role_variables() -> Mapping[str, Json]:
    """Return the type and the default of each variable of a role."""
    return {name: spec for role in variables_by_role().values() for name, spec in role.items()}


class Variables:
    """Each variable is parsed when it is first used, so a task pays only for those that it needs.

    A value that is not valid is left out, and its message is in `problems`. So one run can report all mistakes.
    None means that the value follows from the swarm.
    """

    swarm_images: Json | None
    swarm_prune_follows: bool | None
    swarm_host_local_networks: list[Json] | None
    live_manager_gather: list[str] | None
    live_manager_needs: list[str]
    engine_daemon: Json
    engine_swarm: bool
    engine_python: str
    engine_system_python: str
    engine_restart: str
    engine_allow_interruption: bool
    host_state: str
    host_encrypted: bool | None
    host_nodes: int | None
    host_rp_filter: str | None
    host_gwbridge: Json | None
    host_gwbridge_replace: str
    host_wait_timeout: int
    firewall_role: str | None
    firewall_peers: list[str] | None
    firewall_data_path_port: int | None
    firewall_encrypted: bool | None
    firewall_block_local_vxlan: bool | None
    firewall_restart_docker: bool
    images_services: list[Json]
    images_stacks: list[Json]
    images_registries: list[Json]
    preflight_data_path_port: int | None
    preflight_ignore: list[str]
    preflight_seconds: int | None
    cluster_advertise_addr: str | None
    cluster_listen_addr: str
    cluster_data_path_addr: str
    cluster_availability: str
    cluster_settings: Json
    cluster_signing_ca_key: str
    cluster_unlock_key: str
    cluster_ignored_states: list[str]
    cluster_allow_missing_managers: bool
    cluster_wait_timeout: int
    nodes_role: str | None
    nodes_availability: str
    nodes_labels: Json
    nodes_manager: str
    ingress_network: Json
    networks_list: list[Json]
    networks_local: list[Json]
    networks_exclusive: bool
    networks_skip_encryption_check: bool
    services_list: list[Json]
    services_secrets: list[Json]
    services_configs: list[Json]
    services_exclusive: bool
    services_exclusive_team: str | None
    services_networks: list[str] | None
    stacks_list: list[Json]
    containers_list: list[Json]
    containers_registries: list[Json]
    volume_backups_list: list[Json]
    volumes_list: list[Json]
    attachments_list: list[Json]
    attachments_networks: list[str] | None

    def __init__(self, raw: Mapping[str, Any], template: Callable[[Any], Any], strict: bool = False) -> None:
        """For a role alone, a variable without a value is not set. In the `strict` plan of the site, it is a mistake."""
        self._strict = strict
        self.raw = raw
        self.template = template
        self._parsed: dict[str, Parsed] = {}
        self._unanswered: set[str] = set()

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            if name not in VARIABLES and name not in role_variables():
                raise AttributeError(name)
            return self.value(name)

    @property
    def problems(self) -> list[str]:
        """Return the mistakes in the variables that were used so far.

        The unknown address of a lost host stops only the tasks that need it.
        """
        found = self._ignore_problems()
        return found + [problem for name, parsed in self._parsed.items() if name not in self._unanswered for problem in parsed.problems]

    @functools.cached_property
    def ignored(self) -> frozenset[str]:
        """Return the variables that belong to other roles. One on the command line is meant for this run."""
        if IGNORED not in self.raw:
            return frozenset()
        self._parsed[IGNORED] = parse_variable(IGNORED, self.raw[IGNORED], self.template)
        return frozenset(self._parsed[IGNORED].value or ()).difference(extra_variables(), [IGNORED])

    @functools.cached_property
    def stacks(self) -> tuple[Stack, ...]:
        """Return the stacks whose Compose files are valid."""
        return load_stacks({"stacks": self.stacks_list}, self.template).stacks if self.stacks_list else ()

    @property
    def stack_services(self) -> list[Json]:
        """Return the services of all `stacks`."""
        return [service for stack in self.stacks for service in stack.services]

    def problems_of(self, *names: str) -> list[str]:
        """Return the mistakes in these variables."""
        for name in names:
            self.value(name)
        return [problem for source in map(self.source, names) if source in self._parsed for problem in self._parsed[source].problems]

    def source(self, name: str) -> str:
        """Return the name under which a variable is set: its own, or that of the inventory. "" if it is not set."""
        names = (SECOND_NAMES.get(name), name, OF_INVENTORY.get(name), common_default(name))
        return next((candidate for candidate in names if candidate and self._is_ours(candidate)), "")

    def value(self, name: str) -> Any:
        """Return the value of a variable of the inventory or of a role."""
        spec = role_variables().get(name, {})
        source = self.source(name)
        if not source or (not self._strict and self.raw[source] is None):
            return spec.get("default")
        if source not in self._parsed:
            self._parsed[source] = self._parse(source)
        value = self._parsed[source].value
        return spec.get("default") if value is None else value

    def entries_of(self, name: str) -> Mapping[str, Written]:
        """Return where each entry of a list is written."""
        self.value(name)
        parsed = self._parsed.get(self.source(name))
        return parsed.entries if parsed else {}

    @property
    def is_whole(self) -> bool:
        """Return false if the lists have only the objects that the command line names, and those that these use."""
        return True

    @property
    def from_swarm(self) -> bool:
        """Return whether the entries describe services that run, in place of those of the inventory."""
        return False

    def only(self, name: str) -> Collection[str] | None:
        """Return the names of the entries of a list that the run is limited to. None for all."""
        return None

    def text(self, name: str) -> str:
        """Return the value of any variable as text, "" if it is not set."""
        return str(self.template(self.raw[name]) or "") if name in self.raw else ""

    def result[Fields: Mapping[str, Any]](self, result: Result[Fields]) -> Fields:
        """Return what a task registered for this host, {} if nothing."""
        return result.of(self.raw)

    def options(self, role: str, *names: str) -> Json:
        """Return options of a module that are the variables of a role without its prefix. Those without a value are left out."""
        values = {name: self.value(f"{role}_{name}") for name in names}
        return {name: value for name, value in values.items() if value is not None}

    def defined(self) -> Iterator[str]:
        """Return the names of all variables of the inventory and of the roles that are set."""
        return (name for name in self.raw if self._is_ours(name) and (name in VARIABLES or name in role_variables()))

    def _is_ours(self, name: str) -> bool:
        """Return whether a variable is set, and not for another role."""
        if name not in self.raw or name in self.ignored:
            return False
        if name not in FOREIGN_VALUES:
            return True
        return parse_variable(name, self.raw[name], self.template, {"type": "str"}).value not in FOREIGN_VALUES[name]

    def _ignore_problems(self) -> list[str]:
        roles = (self.raw.get("ansible_role_name", ""), *self.raw.get("ansible_parent_role_names", ()))
        running = [role.removeprefix("meshwork.swarm.") for role in roles]
        problems = []
        for name in sorted(self.ignored.intersection(self.raw)):
            owners = [role for role, variables in variables_by_role().items() if name in variables]
            texts = [ignore_problem(name, role, running) for role in owners]
            problems += [located(where(self.raw, name), text) for text in texts if text]
        return problems

    def _with_cause(self, source: str, parsed: Parsed, problems: list[str]) -> list[str]:
        """Return the problems of a variable, with the missing facts or the other role that can be their cause."""
        host = self.raw.get("inventory_hostname", "this host")
        of_facts = tuple(explain(error) for error in parsed.undefined if self._uses_facts(source, error))
        if of_facts:
            if has_facts(self.raw):
                return [*problems[:-1], f"{problems[-1]} `ansible {host} -m setup` shows the facts of {host}."]
            if source in ADDRESSES and "membership" not in self.result(LIVE_MANAGER_INFO):
                self._unanswered.add(source)
            fix = "Make sure that Ansible reaches it, and that a play of your own gathers facts. Or set the value without facts."
            others = [problem for problem in problems if not problem.endswith(of_facts)]
            return [located(where(self.raw, source), f"{source}: this value uses facts of {host}, and the run has none. {fix}"), *others]
        # nothing of the value fits
        if parsed.value is None and not parsed.undefined and not source.startswith(PREFIX) and self._strict:
            return [*problems[:-1], f"{problems[-1]} {HINT}"]
        return problems

    def _uses_facts(self, source: str, error: AnsibleError) -> bool:
        """Return whether the template that has failed in a variable uses facts."""
        template = trust_as_template(str(error.obj)) if isinstance(error.obj, str) else self.raw[source]
        return find_fact_use([template], self.raw).used

    def _parse(self, name: str) -> Parsed:
        spec = VARIABLES.get(name) or role_variables()[name]
        # the argument specs of the roles do not repeat the options of the entries
        if name in OF_INVENTORY and spec.get("type") in ("list", "dict"):
            spec = VARIABLES[OF_INVENTORY[name]]
        parsed = parse_variable(name, self.raw[name], self.template, spec, self.only(name))
        # a boolean or a null has no place of its own
        problems = [located(where(self.raw, name), text) if text.startswith(name) else text for text in parsed.problems]
        if problems:
            problems = self._with_cause(name, parsed, problems)
        return Parsed(with_empty_options(name, parsed.value), tuple(problems), entries=parsed.entries)


def ignore_problem(name: str, role: str, running: Collection[str]) -> str:
    """Return why a run cannot ignore this variable of a role. Empty if it can. Nothing hides a variable from a template in a task.

    Such a variable belongs to another role in the same inventory.
    """
    if role in PARSED_ROLES and not name.endswith(READ_BY_TASKS):
        return ""
    if role not in ROLES_OF_SITE and role not in running:
        return ""
    return f"{name}: the role {role} reads this variable in spite of {IGNORED}. Rename your variable, or set ours with -e {name}=VALUE."
