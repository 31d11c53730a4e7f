# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts of an inventory form the swarm, and which of them are managers."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

SWARM, MANAGERS, WORKERS = "swarm", "swarm_managers", "swarm_workers"
MANAGERS_VARIABLES = ("cluster_managers_group", "swarm_managers_group")
WORKERS_VARIABLE, CHOICE_VARIABLE = "swarm_workers_group", "swarm_group"


@dataclass(frozen=True)
class Groups:
    """The hosts of one swarm."""

    hosts: tuple[str, ...] = ()
    managers: tuple[str, ...] = ()
    problems: tuple[str, ...] = ()


def find_groups(groups: Mapping[str, Sequence[str]], value_of: Callable[[str], str], own_variable: str = "") -> Groups:
    """Return the swarm in the groups of an inventory. `value_of` returns a variable, or "" if it is not set.

    `own_variable` is the variable with which one role can name another group of managers.
    """
    variable = next((name for name in (own_variable, *MANAGERS_VARIABLES) if name and value_of(name)), "")
    managers_group = value_of(variable) if variable else ""
    workers_group = value_of(WORKERS_VARIABLE)
    chosen_group = value_of(CHOICE_VARIABLE)
    named = {variable: managers_group, WORKERS_VARIABLE: workers_group, CHOICE_VARIABLE: chosen_group}
    problems = [_unknown(name, group, groups) for name, group in named.items() if group and group not in groups]
    managers = groups.get(managers_group or MANAGERS, ())
    workers = groups.get(workers_group or WORKERS, ())
    hosts = dict.fromkeys(groups.get(SWARM, ()))
    # the group `swarm` decides alone, unless the inventory names its own groups
    names_own_groups = workers_group or variable == MANAGERS_VARIABLES[1]
    if names_own_groups or not hosts:
        hosts.update(dict.fromkeys((*managers, *workers)))
    if not chosen_group:
        return Groups(tuple(hosts), tuple(managers), problems=tuple(problems))
    chosen = dict.fromkeys(groups.get(chosen_group, ()))
    return Groups(
        hosts=tuple(host for host in hosts if host in chosen),
        managers=tuple(host for host in managers if host in chosen),
        problems=tuple(problems),
    )


def _unknown(variable: str, group: str, groups: Mapping[str, Sequence[str]]) -> str:
    known = [name for name in groups if name not in ("all", "ungrouped")]
    if any(mark in str(group) for mark in ":,["):
        fix = "Name a parent group that has them as its children, as with `[managers:children]` in an INI file"
        return f"{variable}: it takes one group, and {group} are several. {fix}."
    return f"{variable}: the inventory has no group {group}. Use one of its groups: {', '.join(known[:20]) or 'it has none'}."


def no_hosts(groups: Mapping[str, Sequence[str]], value_of: Callable[[str], str]) -> str:
    """Return why an inventory has no hosts for the swarm."""
    if not set(groups["all"]) - {"localhost"}:
        return "The inventory has no hosts. Set its path with -i."
    where = f"group {value_of(CHOICE_VARIABLE)}" if value_of(CHOICE_VARIABLE) else "inventory"
    return (
        f"The {where} has no hosts in the groups {MANAGERS} and {WORKERS}. Add them to these groups, or name your own groups with the "
        f"variables {MANAGERS_VARIABLES[1]} and {WORKERS_VARIABLE}."
    )
