# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of the inventory, and the parser of their values."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import PurePath
from typing import Any

from ansible.errors import AnsibleError, AnsibleUndefinedVariable

from ...module_utils._backups.schedules.model import BACKUPS
from ...module_utils._base.core.errors import SwarmError, entry_at, place_of
from ...module_utils._base.core.table import argument_spec
from ...module_utils._firewall.rules.model import OPTIONS as FIREWALL
from ...module_utils._hosts.floating_addresses.model import ADDRESSES as FLOATING
from ...module_utils._networks.attachments import apply as attachments
from ...module_utils._networks.gwbridge.plan import TABLE as GWBRIDGE
from ...module_utils._operations.ingress.model import INGRESS
from ...module_utils._operations.job_timers.model import NOTIFICATIONS
from ...module_utils._operations.network_replacement import read_options as networks
from ...module_utils._operations.swarm.model import SWARM
from ...module_utils._services.containers import read_options as containers
from ...module_utils._services.http_checks.model import CHECKS, parse_check
from ...module_utils._services.rollout import read_options as services
from ...module_utils._services.secret_rotation.apply import contents_options
from ...module_utils._services.secrets.model import CONFIG, SECRET
from ...module_utils._services.volumes import apply as volumes
from .._compose.options import stack_options
from .._runtime.known_secrets import learn_contents
from .facts import OF_ALL_HOSTS
from .names import FORMER, PREFIX, meant_variable
from .reader import TEXT, Reader, Spec, Written
from .source import located, where
from .template_names import referenced_names
from .templates import UNKNOWN

GUESSES = {
    "swarm_address": "advertise_addr advertise_address advertise_interface",
    "swarm_listen_addr": "listen_address",
    "swarm_data_path_addr": "data_path_address data_path_interface",
    "swarm_settings.autolock_managers": "autolock auto_lock",
    "swarm_settings.default_addr_pool": "addr_pool address_pool address_pools default_address_pool default_address_pools",
    "swarm_settings.subnet_size": "default_addr_pool_mask_length",
    "swarm_settings.task_history_retention_limit": "task_history_limit",
    "swarm_settings.node_cert_expiry": "cert_expiry",
    "swarm_settings.data_path_port": "vxlan_port",
    "swarm_networks": "overlays overlay_networks",
    "swarm_published": "published_ports publish_ports ports port_limits allowed_ports exposed_ports firewall_ports firewall_rules",
    "swarm_stacks": "compose_files stack_files",
    "swarm_registries": "registry_auth registry_logins registry_credentials",
    "swarm_backups": "volume_backups",
    "swarm_checks": "health_checks healthchecks",
    "swarm_floating_addresses": "floating_ip floating_ips virtual_ips",
    "swarm_exclusive": "prune_services",
    "engine_version": "docker_version",
}
"""The guesses without their prefix, by what they mean."""
_MEANT = {guess: ours for ours, guesses in GUESSES.items() for guess in guesses.split()}
_GUESSED_OPTIONS = {"": "swarm_settings", "settings_": "swarm_settings", "ingress_": "swarm_ingress", "gwbridge_": "swarm_gwbridge"}
"""The variables whose options users write as variables of their own, by the word before the option."""
__all__ = ["VARIABLES", "Parsed", "Spec", "locate", "parse_variable", "unknown_variables", "where"]

VARIABLES: Mapping[str, Spec] = {
    "swarm_group": TEXT,
    "swarm_managers_group": TEXT,
    "swarm_workers_group": TEXT,
    "swarm_address": TEXT,
    "swarm_listen_addr": TEXT,
    "swarm_data_path_addr": TEXT,
    "swarm_availability": {"type": "str", "choices": ["active", "pause", "drain"]},
    "swarm_labels": {"type": "dict"},
    "swarm_settings": {"type": "dict", "options": argument_spec(SWARM)},
    "swarm_signing_ca_key": TEXT,
    "swarm_unlock_key": TEXT,
    "swarm_ingress": {"type": "dict", "options": {**argument_spec(INGRESS), "name": TEXT, "attachable": {"type": "bool"}}},
    "swarm_networks": networks.options()["networks"],
    "swarm_local_networks": networks.options()["networks"],
    "swarm_host_local_networks": networks.options()["networks"],
    "swarm_gwbridge": {"type": "dict", "options": argument_spec(GWBRIDGE)},
    "swarm_secrets": contents_options(SECRET)["secrets"],
    "swarm_configs": contents_options(CONFIG)["configs"],
    "swarm_registries": services.options()["registries"],
    "swarm_images": {
        "type": "dict",
        "options": {"copy": {"type": "list", "elements": "str"}, "copy_from": TEXT, "digests": {"type": "bool"}, "prune": {"type": "bool"}},
    },
    "swarm_services": services.options()["services"],
    "swarm_stacks": {"type": "list", "elements": "dict", "options": stack_options()},
    "swarm_containers": containers.options()["containers"],
    "swarm_volumes": volumes.options()["volumes"],
    "swarm_backups": BACKUPS,
    "swarm_job_notifications": NOTIFICATIONS,
    "swarm_attachments": attachments.options()["attachments"],
    "swarm_published": FIREWALL["published"],
    "swarm_firewall_state": {"type": "str", "choices": ["present", "absent"]},
    "swarm_floating_addresses": FLOATING,
    "swarm_checks": CHECKS,
    "swarm_compare": {"type": "bool"},
    "swarm_compare_timeout": {"type": "int"},
    "swarm_require_answer": {"type": "bool"},
    "swarm_wait_timeout": {"type": "int"},
    "swarm_allow_interruption": {"type": "bool"},
    "swarm_exclusive": {"type": "bool"},
    "swarm_prune_follows": {"type": "bool"},
    "swarm_progress": {"type": "bool"},
    "swarm_task_logs": {"type": "bool"},
    "swarm_ignored_variables": {"type": "list", "elements": "str"},
}
"""All variables of the inventory. The JSON Schema in docs/ is generated from them."""


@dataclass(frozen=True)
class Parsed:
    """A variable as plain data, in the long form that the modules take, and without its invalid parts. Messages begin with file:line."""

    value: Any
    problems: tuple[str, ...]
    undefined: tuple[AnsibleError, ...] = ()
    """The errors of the templates that use something undefined."""
    entries: Mapping[str, Written] = field(default_factory=dict, compare=False)
    """The places of the entries of a list, by their names."""


def parse_variable(
    name: str, raw: Any, template: Callable[[Any], Any], spec: Spec | None = None, only: Collection[str] | None = None
) -> Parsed:
    """Parse a value as Ansible has loaded it. `template` is Templar.template. A variable of a role needs its `spec`.

    With `only`, a list has only the entries with these names, and their mistakes.
    """
    spec = VARIABLES[name] if spec is None else spec
    family = None
    if spec == VARIABLES["swarm_secrets"]:
        family = SECRET
    elif spec == VARIABLES["swarm_configs"]:
        family = CONFIG
    undefined: list[AnsibleError] = []

    def evaluate(value: Any) -> Any:
        try:
            return template(value)
        except AnsibleUndefinedVariable as error:
            undefined.append(error)
            raise

    reader = Reader(evaluate, family, only)
    value = reader.variable(name, raw, spec)
    problems = reader.problems
    if family is SECRET:
        learn_contents(value or ())
    if spec is CHECKS:
        problems = problems or _check_problems(name, value or (), raw)
        # no module validates them again before it sends them
        value = None if problems else value
    return Parsed(value, tuple(dict.fromkeys(problems)), tuple(undefined), reader.entries)


def _check_problems(name: str, entries: Sequence[Mapping[str, Any]], raw: Any) -> list[str]:
    """Return the mistakes in checks that the types of their options do not show."""
    problems = []
    for index, entry in enumerate(entries):
        if UNKNOWN in str(entry):
            continue
        try:
            parse_check(entry, entry_at(name, index))
        except SwarmError as error:
            problems += [locate(line, [raw]) for line in error.lines()]
    return problems


def unknown_names(variables: Mapping[str, Any], known: Collection[str]) -> dict[str, str]:
    """Return the variables that are misspelled, guessed or of an earlier version, each with the known one that it stands for."""
    ours, groups = frozenset(known), variables.get("groups") or ()
    found, guesses = {}, {}
    for name in variables:
        if name in ours or name in groups:
            continue
        meant = FORMER.get(name) or meant_variable(str(name), variables[name], ours)
        guess = guessed_variable(str(name), VARIABLES, ours)
        if meant and not (meant in variables and meant in _plurals(str(name))):
            found[name] = guess or meant
        elif guess and not meant and not (_is_of_role(where(name)) or _is_of_role(where(variables, name))):
            guesses[name] = guess
    used = referenced_names([value for name, value in variables.items() if name not in OF_ALL_HOSTS]) if guesses else ()
    return {**found, **{name: guess for name, guess in guesses.items() if name not in used}}


def unknown_variables(variables: Mapping[str, Any], known: Collection[str], only: Collection[str] | None = None) -> list[str]:
    """Return the problems of the unknown variables, or of `only` these."""
    problems = []
    for name, meant in unknown_names(variables, known).items():
        if only is None or name in only:
            problems.append(located(where(variables, name), f"{name}: unknown variable. Did you mean {meant}?"))
    return problems


def _is_of_role(place: str) -> bool:
    folders = PurePath(place).parts[:-1]
    return "defaults" in folders[-2:] or ("vars" in folders[-2:] and "roles" in folders)


def _plurals(name: str) -> tuple[str, ...]:
    """Return the plurals of a name. A user who wrote the plural correctly means something else by the singular."""
    return (f"{name}s", f"{name}es", f"{name.removesuffix('y')}ies")


def locate(problem: str, lists: Sequence[Any]) -> str:
    """Return a module's message about an entry, with the file and the line of this entry in the lists.

    The module can have fewer entries than the lists. So the name of the entry counts, and its number only if it has none.
    """
    place = place_of(problem)
    entries = [entry for value in lists if isinstance(value, list) for entry in value]
    if not place or not entries:
        return str(problem)
    first = min(place.index, len(entries) - 1)
    chosen = entries[first]
    if place.name:
        named = (entry for entry in entries[first:] + entries[:first] if isinstance(entry, Mapping) and _name(entry) == place.name)
        chosen = next(named, chosen)
    return located(where(chosen, *place.keys), problem)


def _name(entry: Mapping[str, Any]) -> Any:
    """Return the name of an entry. A folder has a path in place of a name."""
    return entry.get("name") or entry.get("path")


def guessed_variable(name: str, specs: Mapping[str, Spec], known: Collection[str]) -> str:
    """Return the variable or the option that an unknown name stands for. Empty for any other name.

    Users guess these names from the docker CLI and from the names of our options.
    """
    if not name.startswith(PREFIX) or name in known:
        return ""
    rest = name.removeprefix(PREFIX)
    if rest in _MEANT:
        return _MEANT[rest]
    for word, variable in _GUESSED_OPTIONS.items():
        option, options = rest.removeprefix(word), specs[variable]["options"]
        is_option = option in options or (option in ("subnet", "gateway") and "subnets" in options)
        # swarm_name is a usual variable of users
        if rest.startswith(word) and is_option and rest != "name":
            return f"{variable}.{option}"
    shorter = PREFIX + rest.removeprefix("node_").removeprefix("docker_").removesuffix("_list").removesuffix("_network")
    return next((ours for ours in (shorter, rest) if ours in known), "")
