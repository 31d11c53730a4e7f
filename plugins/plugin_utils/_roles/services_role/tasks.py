# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role services that deploy and wait.

A service whose tasks do not run, and that the run does not change, must not stop other changes. So the run waits for it last.
"""

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._runtime.output import FAULTS
from ..._stacks.request import load_stacks
from ..checks_role.answers import only_waits
from ..checks_role.failed_checks import with_unchecked
from ..earlier_roles import recorded, with_planned
from ..firewall_role.limit_verdict import failed_node_problems
from ..networks_role.access import service_problems
from ..networks_role.fixed_addresses import address_problems
from ..networks_role.requested import missing_networks
from ..stacks_role.renamed import renamed_services
from .contradictions import entries_against_stacks
from .options import services_options, stacks_options

LATER = {"services": "await_services", "stacks": "await_stacks"}
"""The phase that waits for the unchanged services of a phase."""


def _problems(run: Run) -> list[str]:
    of_networks = [*service_problems(run), *address_problems(run), *missing_networks(run, run.own.services_list)]
    return [*of_networks, *entries_against_stacks(run), *failed_node_problems(run), *renamed_services(run, run.own.services_list)]


def _after_deploy(run: Run, result: Json) -> Json:
    return recorded(run, "services", with_unchecked(run, result))


@module_task(problems=_problems, after=_after_deploy, on_manager=True, variables=("services_list", "services_registries"))
def deploy_services(run: Run) -> Json | None:
    """Return the services of the inventory."""
    return with_planned(run, "services", without_waits(run, "services", services_options(run)))


def _awaited(run: Run, phase: str) -> list[str]:
    found: list[str] = run.plan.get("_awaited", {}).get(phase, [])
    return found


def without_waits(run: Run, phase: str, options: Json | None) -> Json | None:
    """Return the options of a phase whose waits for unchanged services come later."""
    if not options or not run.plan:
        return options
    awaited = _awaited(run, phase)
    return {**options, "_unready": awaited, **({"_only_changed": True} if awaited else {})}


def _is_beside_changes(run: Run) -> bool:
    return not only_waits(run.plan["_includes"])


def _wait_options(run: Run, phase: str) -> Json:
    """Return the options of a task that waits for the services which the run does not change."""
    earlier = {"_unready": _awaited(run, phase), "_changed_earlier": run.plan.get("_changed_services", [])}
    return {"_only_waits": True, **earlier, "_spares_failing": not run.own.is_whole and _is_beside_changes(run)}


def _as_fault(run: Run, result: Json) -> Json:
    """Turn the failure of such a service into a fault, so that the run first completes and verifies its own work."""
    if not (result.get("failed") and result.get("failures") and _is_beside_changes(run)):
        return result
    return {**result, "failed": False, FAULTS: [result["msg"]]}


@module_task(after=_as_fault, on_manager=True)
def await_services(run: Run) -> Json | None:
    """Return the options of the module services with only the entries that the plan waits for."""
    options, awaited = services_options(run) or {}, _awaited(run, "services")
    entries = [service for service in options.get("services", ()) if service["name"] in awaited]
    return {**options, **_wait_options(run, "services"), "services": entries, "exclusive": False} if entries else None


@module_task(after=_as_fault, on_manager=True)
def await_stacks(run: Run) -> Json | None:
    """Return the options as `await_services` does, for the services of stacks."""
    options, awaited = stacks_options(run) or {"stacks": []}, _awaited(run, "stacks")
    entries = [
        service for stack in load_stacks(options, run.own.template).stacks for service in stack.services if service["name"] in awaited
    ]
    checks: Json = {name: options[name] for name in ("_checks", "_skip_checks", "_noted", "_timeout_name", "_drained") if name in options}
    if not entries:
        return None
    return {"services": entries, **checks, **_wait_options(run, "stacks"), **run.own.options("stacks", "registries", "wait_timeout")}
