# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The check for unknown variables in a role. Unlike a playbook, a role also sees the variables of the user's own tasks and roles."""

from collections.abc import Iterable, Mapping
from typing import Any

from .._inventory.facts import OF_ALL_HOSTS
from .._inventory.template_names import referenced_names
from .._inventory.variables import VARIABLES, unknown_names
from .._model.run import Run
from .._model.site import known_variables
from .._runtime.ansible_internals import call_of
from .._runtime.command_plays import command_plays


def name_problems(task: Any, run: Run, hosts: Iterable[str]) -> list[str]:
    """Return a problem for each unknown variable of these hosts that is meant for us. A typo elsewhere stops no operation."""
    hosts = list(dict.fromkeys(hosts))
    names = meant_for_us(task, run.site.variables_of_all(hosts))
    return run.site.unknown_variables(hosts, only=names) if names else []


def meant_for_us(task: Any, variables: Mapping[str, Any]) -> list[str]:
    """Return the unknown variables that are not those of the user's own tasks and roles."""
    unknown = unknown_names(variables, known_variables())
    if not unknown:
        return []
    values = [value for name, value in variables.items() if name not in OF_ALL_HOSTS]
    of_user = {*referenced_names([values, command_plays(task.get_loader())]), variables.get("ansible_loop_var")}
    of_user.update(*call_of(task).shared)
    return [name for name, meant in unknown.items() if name not in of_user and _can_be(variables[name], meant)]


def _can_be(value: Any, meant: str) -> bool:
    """Return false for the result of a task, and for a single value such as `swarm_network: web` in place of a list."""
    if isinstance(value, Mapping):
        return "changed" not in value
    return isinstance(value, list) or "{" in str(value) or VARIABLES.get(meant, {}).get("type") not in ("list", "dict")
