# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of other hosts, of single roles and of `-e`. A plugin gets only those of its task, and only merged."""

import copy
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from ansible import constants

from .changes import CHANGED_INTERFACE, expect_members, needed_to
from .inventory import PlainLoader, inventory_of

COLLECTION = "meshwork.swarm."
reads_variables = needed_to("tell which variables apply")


@reads_variables
def host_variables(task: Any, host: str, variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the variables that a task would have on another host, not yet templated. `variables` are those of the task on its own host.

    `hostvars` lacks the variables of the play, of roles and of the task.
    """
    get_vars = task.get_variable_manager().get_vars
    place = {"play": task.get_play(), "host": inventory_of(task).get_host(host), "task": task}
    # only the worker of a task adds this variable, with which lookups find the files of a role
    of_worker = {"ansible_search_path": variables.get("ansible_search_path", [])}
    # without the lists of hosts, Ansible looks up all hosts each time
    lists = {"_hosts": variables["ansible_play_batch"], "_hosts_all": variables["ansible_play_hosts_all"]}
    with suppress(*CHANGED_INTERFACE):
        return {**get_vars(**place, **lists), **of_worker}
    return {**get_vars(**place), **of_worker}


@reads_variables
def variables_below_extra(task: Any, host: str) -> Mapping[str, Any]:
    """Return the variables that a task would have on a host without `-e`, not yet templated."""
    manager = copy.copy(task.get_variable_manager())
    expect_members(manager, "_extra_vars")
    manager._extra_vars = {}
    found: Mapping[str, Any] = manager.get_vars(play=task.get_play(), host=inventory_of(task).get_host(host), task=task)
    return found


class Call(NamedTuple):
    """Who has set the variables of a task.

    `given` has those of the task and of the user's roles that lead to it.
    `shared` has the defaults and vars of each other role that the play can see.
    """

    given: Mapping[str, Any] = {}
    shared: Sequence[Mapping[str, Any]] = ()


@reads_variables
def call_of(task: Any) -> Call:
    """Return who has set the variables of a task. A plugin gets them only merged."""
    chain = task.get_dep_chain() or []
    given: dict[str, Any] = {}
    for role in chain:
        given.update({**_from_own_files(role), **role.vars, **role.get_role_params()})
    callers = {role.get_name() for role in chain}
    shared = []
    for role in task.get_play().roles:
        name = role.get_name()
        if role.public and name not in callers and not name.startswith(COLLECTION):
            shared.append(_from_own_files(role))
    return Call({**given, **task.get_vars()}, shared)


@reads_variables
def role_of(task: Any) -> str:
    """Return the name of the role of a task. The variables have it only for the current task."""
    return str(task._role.get_name()) if task._role else ""


def _from_own_files(role: Any) -> dict[str, Any]:
    """Return the defaults and vars of a role. Its public methods add those of its dependencies."""
    return {**role._default_vars, **role._role_vars}


@reads_variables
def extra_variables() -> Mapping[str, Any]:
    """Return the variables of `-e`, which Ansible read at its start. A plugin gets them only mixed with all others."""
    from ansible.utils.vars import load_extra_vars

    found: Mapping[str, Any] = load_extra_vars(PlainLoader())
    return found


@reads_variables
def words_of(option: str) -> list[str]:
    """Return the words into which Ansible splits the value of `-e`, with their quotes."""
    from ansible.parsing.splitter import split_args

    return list(split_args(option))


@reads_variables
def has_quotes(value: str) -> bool:
    """Return whether Ansible takes a value of `-e` as quoted."""
    from ansible.parsing.quoting import is_quoted

    return bool(is_quoted(value))


@reads_variables
def with_gathered_facts(variables: Mapping[str, Any], facts: Mapping[str, Any]) -> dict[str, Any]:
    """Return the variables with new facts, as the next task gets them. A host must not set those of its connection."""
    from ansible.vars.clean import clean_facts, namespace_facts

    injected = clean_facts(facts) if constants.config.get_config_value("INJECT_FACTS_AS_VARS") else {}
    named = {**variables.get("ansible_facts", {}), **namespace_facts(facts)["ansible_facts"]}
    return {**injected, **variables, "ansible_facts": named}


@reads_variables
def probe_variables() -> None:
    """Check the sources of variables."""
    from ansible.playbook.role import Role
    from ansible.playbook.task import Task

    role = Role()
    _from_own_files(role)
    expect_members(role, "public", "get_role_params")
    expect_members(Task, "get_play", "get_dep_chain", "get_variable_manager", "get_first_parent_include")
    expect_members(Task(), "_role")
    extra_variables()
    with_gathered_facts({}, {})
