# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A role in a play of the user: its hosts, and what it reports in place of the plan of `site`."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cache, partial
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import Templar
from ansible.utils.display import Display

from ...module_utils._base.core.table import Json
from .._model.call_variables import hidden_entries
from .._model.run import PRUNE, SWARM_ROLES, OwnPlay, Run
from .._model.tasks import ModuleTask
from .._model.without_effect import variables_without_effect
from .._plan.phases import PHASES
from .._results.common import LIVE_MANAGER_HOSTS
from .._roles.exclusive import ROLES, exclusive_problems, prune_follows
from .._roles.prune_role.calls import record_role
from .._runtime.ansible_internals import COLLECTION, call_of, host_variables, hosts_in_limit, role_of
from .._runtime.output import in_our_playbook, our_roles
from .loaded_limits import loaded_limit_problems
from .role_gate import CHANGING_ROLES
from .unknown_names import name_problems

CALL_FACT = "__live_manager_entered"


def find_skipping(variables: Mapping[str, Any]) -> Json:
    """Return the ID of the `call` of a task's role, and the hosts that have not entered it. Empty if the role does not record that."""
    call = variables.get(CALL_FACT)
    if not call or our_roles({"ansible_parent_role_names": call["roles"]})[-1:] != our_roles(variables)[-1:] or in_our_playbook(variables):
        return {}
    # so that the task of each host does not read all others
    compared = LIVE_MANAGER_HOSTS.of(variables)
    if compared.get("call") == call["id"]:
        return {"call": call["id"], "skipping": compared["skipping"]}
    calls = {host: variables["hostvars"][host].get(CALL_FACT) for host in variables["ansible_play_batch"]}
    return {"call": call["id"], "skipping": [host for host, other in calls.items() if not other or other["id"] != call["id"]]}


def skipping_hosts(variables: Mapping[str, Any]) -> frozenset[str]:
    """Return the hosts that a condition keeps out of the role of a task."""
    return frozenset(find_skipping(variables).get("skipping", ())).difference([variables["inventory_hostname"]])


def read_own_play(task: Any, variables: Mapping[str, Any]) -> OwnPlay | None:
    """Return the play of a task, if it is the user's and has called one of our roles."""
    roles = our_roles(variables)
    if not roles or in_our_playbook(variables):
        return None
    limit = hosts_in_limit(task) if variables.get("ansible_limit") else None
    runs_role = cache(partial(meets_conditions, task, variables=variables))
    # a role behaves the same if the role prune calls it
    role = next((role for role in reversed(roles) if role not in (PRUNE, "live_manager")), roles[-1]) if PRUNE in roles else roles[-1]
    hosts, skipping = variables["ansible_play_hosts_all"], sorted(skipping_hosts(variables))
    return OwnPlay(role, hosts, skipping, limit, runs_role)


def play_warnings(run: Run, declared: ModuleTask[Any]) -> list[str]:
    """Return a warning if `--limit` keeps a role from its work. It can be meant for other roles of the play."""
    play = run.own_play
    phase = next((phase.name for phase in PHASES if phase.options is declared), "")
    if not play or run.changes_swarm or phase not in SWARM_ROLES or any(map(play.allows, run.site.groups.managers)):
        return []
    return [f"No manager is in this run, so the swarm itself does not change. To change it, add {run.hosts.manager} to --limit."]


def begin_call(task: Any, run: Run, manager: str) -> list[str]:
    """Record the call of a role for the role prune. Return why it must not run."""
    if not run.own_play or run.with_plan:
        return []
    role = run.own_play.role
    record_role(run, role, manager)
    if role in ROLES and prune_follows(run) and run.own.value(f"{role}_exclusive"):
        Display().display(f"The {role} without an entry stay until the role meshwork.swarm.prune runs.")
    problems = loaded_limit_problems(task, run, manager) if role in ("services", "stacks") else []
    for host in run.active if role == "attachments" else [manager]:
        problems += exclusive_problems(replace(run, host=host), role)
    return problems


def call_problems(task: Any, run: Run, hosts: Iterable[str]) -> list[str]:
    """Return what a call of a role has for these hosts, and the role would ignore."""
    if not run.own_play:
        return []
    role = run.own_play.role
    misspelled = name_problems(task, run, hosts) if role in CHANGING_ROLES else []
    return [*misspelled, *hidden_entries(run.own, role, call_of(task))]


def inventory_warnings(run: Run) -> list[str]:
    """Return what the plan of `site` would say about variables without effect."""
    if not run.own_play:
        return []
    return variables_without_effect(run.site, [run.caller])


def step_lines(task: Any, run: Run, result: Json) -> list[str]:
    """Return the steps that a role has applied, or would apply in check mode."""
    # a task with changed_when only plans for the next one
    if not run.own_play or not result.get("changed") or task.no_log or task.changed_when:
        return []
    lines = [step["description"] + (f" ({step['impact']})" if step.get("impact") else "") for step in result.get("steps", ())]
    return [f"would {line}" for line in lines] if run.check_mode else lines


def _conditions(task: Any) -> list[Any]:
    """Return the conditions of the includes that lead to our role, the outermost first. Each has those of its blocks and imports."""
    conditions: list[Any] = []
    include = task.get_first_parent_include()
    while include is not None:
        if role_of(include).startswith(COLLECTION):
            # of our own includes, only the outermost has the user's conditions
            conditions = []
        conditions = [*include.when, *conditions]
        include = include.get_first_parent_include()
    return conditions


def meets_conditions(task: Any, host: str, variables: Mapping[str, Any]) -> bool:
    """Return whether all conditions are true for a host. One that needs a fact or a result that the host lacks counts as false.

    The host can be in another batch of `serial`, and Ansible evaluates `when` only in the batch of each host.
    """
    conditions = _conditions(task)
    if not conditions:
        return True
    templar = Templar(task.get_loader(), dict(host_variables(task, host, variables)))
    try:
        return all(map(templar.evaluate_conditional, conditions))
    except AnsibleError:
        return False
