# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables that one call of a role sees in a play of the user."""

from collections.abc import Iterator, Mapping
from typing import Any

from .._inventory.source import located
from .._inventory.variables import VARIABLES, where
from .._results.common import LIVE_MANAGER_INFO
from .._runtime.ansible_internals import Call
from .run import SWARM_ROLES
from .site import OF_MANAGER, used_variables
from .variables import OF_INVENTORY, Variables, role_variables

FOR_DEPLOY = (*OF_MANAGER, "swarm_checks", "swarm_job_notifications", "swarm_wait_timeout", "swarm_exclusive", "swarm_prune_follows")
OF_HOST = ("ansible_", LIVE_MANAGER_INFO.name, "networks_local")


def with_own_entries(raw: Mapping[str, Any], call: Call) -> Mapping[str, Any]:
    """Return the variables without those of other roles that would hide the entries of this call.

    Ansible shows the defaults of a role to the whole play. So its services_list would win over
    the swarm_services of each other role.
    """
    hiding = [name for name in _hiding(raw, call) if _is_of_other_role(raw, name, call)]
    if not hiding:
        return raw
    return {name: value for name, value in raw.items() if name not in hiding}


def hidden_entries(own: Variables, role: str, call: Call) -> Iterator[str]:
    """Yield a problem for each list of this call that our `role` does not get."""
    for name in _hiding(own.raw, call):
        if name.startswith(f"{role}_") and own.source(name) == name:
            hidden = OF_INVENTORY[name]
            text = f"{name} is set, so the role {role} ignores {hidden}. Use only one of these names."
            yield located(where(own.raw, name), text)
    for name in (own.source(name) for name in OF_INVENTORY if name.startswith(f"{role}_")):
        # to override the default of a single role is the purpose of a default
        is_shared = any(name in variables for variables in call.shared)
        if is_shared and call.given.get(name) and call.given[name] != own.raw[name]:
            text = f"{name}: another value overrides these entries. Pass them under `vars:` of the role {role}."
            yield located(where(call.given[name]), text)


def with_those_of_play(raw: Mapping[str, Any], of_caller: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the variables of a host outside of the play, with what only the hosts of the play have.

    A manager deploys for them, but it lacks their group variables and what their tasks have set.
    """
    lacking = {name: value for name, value in of_caller.items() if name not in raw and _is_for_swarm(name)}
    return {**lacking, **raw}


def _is_for_swarm(name: str) -> bool:
    if name.startswith(OF_HOST):
        return False
    is_ours = name in VARIABLES or name in role_variables()
    return not is_ours or name in FOR_DEPLOY or name.partition("_")[0] in SWARM_ROLES


def _hiding(raw: Mapping[str, Any], call: Call) -> Iterator[str]:
    """Yield the variables that win over the inventory's name, which the call has set."""
    for name, hidden in OF_INVENTORY.items():
        if name not in raw or name in call.given or not call.given.get(hidden):
            continue
        if hidden not in used_variables(raw, name) and name not in used_variables(raw, hidden):
            yield name


def _is_of_other_role(raw: Mapping[str, Any], name: str, call: Call) -> bool:
    return any(name in variables and variables[name] == raw[name] for variables in call.shared)
