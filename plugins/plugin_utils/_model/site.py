# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory as one value: the hosts of the swarm with their variables, and the mistakes that only a look at all hosts shows."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import Environment, TemplateError, nodes

from .._inventory.source import located
from .._inventory.variables import VARIABLES, unknown_variables, where
from .groups import Groups, find_groups
from .variables import HINT, OF_INVENTORY, Variables, role_variables

OF_SWARM = (
    *("cluster_settings", "cluster_signing_ca_key", "ingress_network", "networks_list", "services_secrets", "services_configs"),
    *("services_registries", "services_list", "stacks_list", "swarm_images"),
)
"""The variables of the whole swarm. Their values come from the manager that changes the swarm."""
OF_MANAGER = {*OF_SWARM, "images_services", "images_stacks", "stacks_registries"}
OF_MANAGER |= {OF_INVENTORY[name] for name in OF_MANAGER if name in OF_INVENTORY}
"""Only the manager parses these. With thousands of services, that takes a second."""
OF_EACH_HOST = ("ansible_", "inventory_", "hostvars", "group_names", "swarm_address", "swarm_data_path_addr", "swarm_labels")
"""A template with one of these variables is meant to give the value of the manager."""


class Site:
    """All hosts of one swarm. `variables_of` returns the variables of a host, and `first` is a host that knows the groups.

    In a play of the user, `meant_for_us` returns those of the unknown variables that are not the user's own.
    """

    def __init__(
        self,
        groups: Mapping[str, Sequence[str]],
        variables_of: Callable[[str], Variables],
        first: str,
        meant_for_us: Callable[[Mapping[str, Any]], Collection[str]] | None = None,
    ) -> None:
        self._meant_for_us = meant_for_us
        self._groups = groups
        self._variables_of = variables_of
        self._first = first
        self._hosts: dict[str, Variables] = {}

    def __getitem__(self, host: str) -> Variables:
        if host not in self._hosts:
            self._hosts[host] = self._variables_of(host)
        return self._hosts[host]

    def changed(self, change: Callable[[Variables], Variables]) -> Site:
        """Return the same hosts with other variables."""
        return Site(self._groups, lambda host: change(self[host]), self._first, self._meant_for_us)

    @cached_property
    def groups(self) -> Groups:
        """Return the hosts of the swarm, and its managers."""
        return self.groups_of("live_manager_group")

    def groups_of(self, variable: str) -> Groups:
        """Return the groups for a role that has its own variable for the group of the managers."""
        own = self[self._first]
        found = find_groups(self._groups, own.text, variable)
        return replace(found, problems=tuple(located(where(own.raw, text.partition(":")[0]), text) for text in found.problems))

    @property
    def problems(self) -> list[str]:
        """Return the mistakes in all variables that were used so far, each once."""
        return list(dict.fromkeys(problem for host in self._hosts.values() for problem in host.problems))

    def parse_all(self, host: str, is_acting: bool) -> None:
        """Parse each variable of a host, for its problems and warnings. Only the acting manager parses those of the whole swarm."""
        for name in self[host].defined():
            if is_acting or name not in OF_MANAGER:
                self[host].value(name)

    def unknown_variables(self, hosts: Iterable[str], only: Collection[str] | None = None) -> list[str]:
        """Return a message for each variable of these hosts that looks like one of ours, but is none."""
        variables = self.variables_of_all(hosts)
        if only is None and self._meant_for_us:
            only = self._meant_for_us(variables)
        return [f"{problem} {HINT}" for problem in unknown_variables(variables, known_variables(), only)]

    def variables_of_all(self, hosts: Iterable[str]) -> dict[str, Any]:
        """Return the variables that any of these hosts has, without the ignored ones."""
        variables: dict[str, Any] = {}
        for host in hosts:
            variables.update({name: value for name, value in self[host].raw.items() if name not in self[host].ignored})
        return variables

    def differences(self, manager: str, hosts: Sequence[str], names: Iterable[str] = OF_SWARM) -> Iterator[str]:
        """Yield a message for each variable of the whole swarm that one of the `hosts` has with another value than the `manager`."""
        acting = self[manager]
        for name in names:
            source = acting.source(name)
            used = used_variables(acting.raw, source)
            compared = [_definition(acting, source, used)]
            for host in hosts:
                other = self[host].source(name)
                # only a host with another definition can have another value, and to evaluate it takes long
                if other and _definition(self[host], other, used) not in compared:
                    compared.append(_definition(self[host], other, used))
                    if not source or _differs(acting, source, self[host], other):
                        yield self._difference(manager, source, host, other, used)
                        break

    def _difference(self, manager: str, source: str, host: str, other: str, used: Sequence[str]) -> str:
        ours, theirs = self[manager].raw, self[host].raw
        fix = "Set it once for all hosts of the swarm. If the inventory has several swarms, choose one with -e swarm_group=GROUP."
        if not source:
            return f"{other} is set for {_at(host, theirs, other)}, but not for {manager}, the manager that changes the swarm. {fix}"
        cause = ""
        if ours[source] == theirs[other]:
            cause = next((name for name in used if ours.get(name) != theirs.get(name)), "")
        subject = f"{source} uses {cause}, which" if cause else source
        places = f"{_at(manager, ours, cause or source)} and {_at(host, theirs, cause or other)}"
        return f"{subject} differs between {places}, but the swarm can have only one value. {fix}"


def known_variables() -> frozenset[str]:
    """Return the names of all variables of the inventory and of the roles."""
    return frozenset((*VARIABLES, *role_variables()))


def _at(host: str, raw: Mapping[str, Any], name: str) -> str:
    return f"{host} ({where(raw, name)})" if where(raw, name) else host


def _definition(host: Variables, source: str, used: Sequence[str]) -> list[Any]:
    """Return the values on which a variable depends. Hosts of one group share these objects, so that they compare at once."""
    return [host.raw.get(name) for name in (source, *used)]


def _differs(acting: Variables, source: str, host: Variables, other: str) -> bool:
    try:
        return bool(acting.template(acting.raw[source]) != host.template(host.raw[other]))
    except AnsibleError:
        # the template needs a variable that only the managers have
        return False


def used_variables(raw: Mapping[str, Any], source: str) -> list[str]:
    """Return the variables in the templates of a variable, also through other variables."""
    found, waiting = {source: None}, [raw.get(source)]
    seen = set()
    while waiting:
        value = waiting.pop()
        # aliases can repeat a list billions of times
        if isinstance(value, (list, Mapping)) and id(value) not in seen:
            seen.add(id(value))
            waiting += value.values() if isinstance(value, Mapping) else value
        elif isinstance(value, str) and "{" in value:
            new = [name for name in _names(value) if name not in found and not name.startswith(OF_EACH_HOST)]
            found.update(dict.fromkeys(new))
            waiting += map(raw.get, new)
    return list(found)[1:]


def _names(template: str) -> set[str]:
    try:
        return {name.name for name in Environment().parse(template).find_all(nodes.Name)}
    except TemplateError, RecursionError:
        return set()
