# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a playbook, a role and a module do if Ansible has read only a part of the inventory.

The missing part can have a service, a peer or the limit of a port. So all that only reads continues, and nothing changes.
"""

import hashlib
import json
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._inventory.playbooks import PLAYBOOKS
from .._inventory.read_unparsed import unparsed_sources
from .._inventory.read_unused import syntax_errors
from .._model.removals import removal_obstacle, unread_limits, with_kept
from .._model.variables import Variables
from .._roles.exclusive import ROLES
from .._roles.firewall_role.kept_limits import limit_names
from .._roles.whole_entries import without_consent
from .._runtime.loaded_inventory import inventory_of_play, inventory_of_task
from .._runtime.output import in_our_playbook, is_ours, our_roles, recall, remember, warn

READING_ROLES = ("checks", "doctor", "live_manager", "preflight", "report", "trace", "validate", "verify")
READING_MODULES = ("cluster_info", "_evidence", "_image_references", "_preflight", "_preflight_host", "_probe")
SILENT = ("exclusive", "merge_labels")
"""A module does not report what it keeps because of these options. Only a plan with those of the user shows it."""
INCOMPLETE = "The inventory is incomplete, so a run could remove services or open ports."


def check_playbook(name: str, variables: Mapping[str, Any], loader: Any) -> None:
    """Raise SwarmError if a playbook must not start."""
    sources = unparsed_sources(inventory_of_play(variables, loader))
    has_hosts = bool(variables["groups"]["all"])
    if name == "validate" and has_hosts:
        # its report lists an encrypted file as not checked
        sources = [source for source in sources if not source.is_locked]
    problems = [source.message for source in sources if source.stops or not has_hosts]
    if problems and (PLAYBOOKS[name].changes or name == "validate" or not has_hosts):
        raise SwarmError("\n".join([*problems, INCOMPLETE]))
    for problem in problems:
        warn(problem)


def check_syntax(variables: Mapping[str, Any], loader: Any, hosts: Sequence[str]) -> None:
    """Raise SwarmError if Ansible cannot parse the variables of these hosts."""
    if errors := list(syntax_errors(inventory_of_play(variables, loader), hosts)):
        raise SwarmError("\n".join(errors))


def role_refusal(variables: Mapping[str, Any]) -> str:
    """Return why the role of a task must stop in a play of the user. Empty if it can run."""
    roles = our_roles(variables)
    if not roles or roles[-1] in READING_ROLES or in_our_playbook(variables):
        return ""
    return incomplete_inventory(variables, f"The role {roles[-1]} has changed nothing.")


def module_refusal(variables: dict[str, Any], module: str) -> str:
    """Return why the module of a user's task may only plan. Empty if it can make changes."""
    if is_ours(variables) or module.rpartition(".")[2] in READING_MODULES:
        return ""
    return incomplete_inventory(variables, f"The module {module} has not made these changes:")


def without_removals(action: Any, variables: Mapping[str, Any], execute: Callable[[], Json]) -> Json:
    """Run the module of a user's task. If the run may not remove, it does all else, and then fails for what it has kept."""
    task = action._task
    module, given = task.action.rpartition(".")[2], task.args
    own = Variables(variables, action._templar.template)
    harmless = _harmless_options(module, given, own)
    gap = removal_obstacle(own) if harmless else None
    if gap is None:
        return execute()
    warn(gap.message)
    check_mode = task.check_mode
    try:
        task.args = {**given, **harmless}
        result = execute()
        if result.get("failed") or harmless.keys().isdisjoint(SILENT):
            return with_kept(own, result, limit_names([result]))
        task.args, task.check_mode = given, True
        planned = execute()
    finally:
        task.args, task.check_mode = given, check_mode
    if planned.get("failed"):
        return {**result, "failed": True, "msg": planned.get("msg", "")}
    left = [step for step in planned.get("steps", ()) if step not in result.get("steps", ())]
    return with_kept(own, result, [step["item"] for step in left if module == "nodes" or step["action"] in ("remove", "disconnect")])


def _harmless_options(module: str, options: Json, own: Variables) -> Json:
    """Return the options with which a module removes nothing for a missing line. Empty if it would not anyway."""
    harmless: Json = {}
    if module in (*ROLES, "secrets", "configs") and boolean(options.get("exclusive"), strict=False):
        harmless["exclusive"] = False
    if module == "firewall" and options.get("published") is not None:
        harmless["_leaving"] = unread_limits(own)
    if module == "nodes" and not boolean(options.get("merge_labels", True), strict=False):
        harmless["merge_labels"] = True
    if module == "stacks":
        harmless["_has_gap"] = True
    entries = options.get(module) if module in ("services", "containers") else None
    if isinstance(entries, list) and any(map(_is_exact, entries)):
        harmless[module] = [without_consent(entry) if _is_exact(entry) else entry for entry in entries]
    return harmless


def _is_exact(entry: Any) -> bool:
    """Return whether an entry of a task defines its whole object. The module has not validated it yet."""
    return isinstance(entry, Mapping) and boolean(entry.get("exact"), strict=False)


def incomplete_inventory(variables: Mapping[str, Any], result: str) -> str:
    """Return the refusal that ends with this `result`. Empty if Ansible has read the whole inventory."""
    problems = _problems(variables)
    return "\n".join([*problems, f"{INCOMPLETE} {result}"]) if problems else ""


def _problems(variables: Mapping[str, Any]) -> Sequence[str]:
    """Return the sources that stop a run. Only the first task reads the files, until `refresh_inventory` has another result."""
    inventory = inventory_of_task(variables)
    if inventory is None:
        return ()
    state = json.dumps([inventory.sources, sorted(inventory.parsed)])
    kind = f"unparsed-{hashlib.sha256(state.encode()).hexdigest()}"
    if not recall(kind):
        remember(kind, ["\n".join(source.message for source in unparsed_sources(inventory) if source.stops)])
    return recall(kind)[0].splitlines()
