# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of one host, for the action `host_plan`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Callable

from ._inventory import variables as inventory

ON_MANAGER = ("swarm_secrets", "swarm_configs", "swarm_registries", "swarm_services", "swarm_stacks")
"""Variables that only the manager uses which changes the swarm. With thousands of services, their check takes a second for each host."""
LISTS = {
    "local_networks": ("swarm_local_networks", "swarm_host_local_networks"),
    "absent_secrets": ("swarm_secrets",),
    "absent_configs": ("swarm_configs",),
    "firewall": ("swarm_published",),
}
"""The variables with the entries of a plan, if there is not one with the name of the plan."""


def check_variables(variables: Mapping[str, Any], template: Callable[[Any], Any], manager: bool) -> tuple[dict[str, Any], list[str]]:
    """The variables of a host without their invalid parts, and the problems. `manager` is true on the manager that changes the swarm."""
    valid, problems = dict(variables), inventory.unknown_variables(variables, inventory.VARIABLES)
    for name in inventory.VARIABLES:
        if name in variables and (manager or name not in ON_MANAGER):
            parsed = inventory.parse_variable(name, variables[name], template)
            if parsed.problems:
                problems += parsed.problems
                del valid[name]
                valid.update({} if parsed.value is None else {name: parsed.value})
    return valid, problems


def located(problem: str, _variables: Mapping[str, Any]) -> str:
    """A problem of `check_variables`, which has its file and line."""
    return problem


def locate(problem: str, plan: str, variables: Mapping[str, Any]) -> str:
    """A message about an entry of a list, with its file and line. `plan` is the name of the plan that has the problem."""
    return inventory.locate(problem, [variables.get(name) for name in LISTS.get(plan, (f"swarm_{plan}",))])
