# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In check mode, the role engine installs and starts nothing. The later tasks of such a host are planned as `site` plans a new host."""

from collections.abc import Callable, Mapping
from typing import Any

from ...module_utils._base.core.plan import planned
from ...module_utils._base.core.table import Json
from ...module_utils._site.model import PLAN
from .._plan.phases import PHASES
from .._results.hosts import ENGINE_CONFIG
from .._runtime.ansible_internals import host_variables, without_log
from .._stacks.request import ModuleRun
from .module_runs import send

WITHOUT_ENGINE = ("daemon_config", "host", "firewall", "_floating", "stacks")
"""These modules need no Docker in check mode."""
PLANNED = {phase.module for phase in PHASES if phase.has_plan}.difference(WITHOUT_ENGINE)


def run_or_plan(action: Any, variables: Mapping[str, Any], call: ModuleRun, run_module: Callable[[Json], Json]) -> Json:
    """Run a module with its options, or return its plan if the host lacks Docker or its SDK only because of check mode."""
    module, options = call
    result = run_module(options)
    if not (result.get("failed") and variables.get("ansible_check_mode") and _awaits_engine(action, variables)):
        return result
    if module in PLANNED:
        return _plan(action, call, variables)
    if module == "membership" and options.get("remote_addrs"):
        return {"changed": True, "steps": planned([("join", f"join the swarm as a {options.get('role')}")])["steps"]}
    if module == "_image_references":
        return {"changed": False, "images": [], "used": [], "warnings": ["Docker is not installed yet, so the images are not checked."]}
    if module == "cluster_info":
        return run_module({**options, "offline": True})
    return result


def _awaits_engine(action: Any, variables: Mapping[str, Any]) -> bool:
    delegate = action._task.delegate_to
    own = host_variables(action._task, delegate, variables) if delegate in variables["groups"]["all"] else variables
    engine = ENGINE_CONFIG.of(own)
    return "_install" in engine and bool(engine["_install"] or engine.get("changed"))


def _plan(action: Any, call: ModuleRun, variables: Mapping[str, Any]) -> Json:
    module, options = call
    with without_log(action):
        (result,) = send(action, variables, [(PLAN, {"plans": [{"name": module, "module": module, "options": options}]})])
    action._remove_tmp_path(action._connection._shell.tmpdir)
    if result.get("failed"):
        return {"failed": True, "msg": result.get("msg", "")}
    plan = result["plans"][module]
    if plan["problems"]:
        return {"failed": True, "changed": False, "msg": "\n".join(plan["problems"])}
    shown = {name: plan[name] for name in ("steps", "diff", "warnings", "faults") if name in plan}
    return {**plan["results"], "changed": bool(plan["steps"]), **shown}
