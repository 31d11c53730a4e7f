# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects the cutovers of the folder endpoints with the plan, the wait and the rollbacks of a run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.plan import Plan, Step, Verdict
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._cluster.nodes.model import node_name
from ..endpoints.apply import await_release, cut_over, forget_stop
from ..endpoints.conflicts import PORT_IN_USE, Update, blocking_tasks, can_conflict, miscounting_nodes
from ..endpoints.mesh_limits import with_mesh_impacts
from ..endpoints.plan import as_cutover, failure_action, with_cutovers
from ..endpoints.port_order import PortRelease
from ..endpoints.stopped import IS_STOPPED, WAS_STOPPED
from ..http_checks.model import check_labels, collect_checks
from ..planner.fingerprints import patch_to, private_fields
from ..planner.model import Services
from ..planner.returns import is_return
from ..progress.read import ServiceList
from ..progress.service_progress import Progress
from ..releases.on_failure import RUNS
from ..releases.unverified import was_rolled_back
from ..spec.model import is_job, named_networks
from ..spec.writes import write_service
from ..waiting.apply_ports import has_only_dead_ports


class Cutovers:
    """The cutovers of a run. `applied` is `RunState.cutovers`."""

    def __init__(self, engine: Engine, params: Mapping[str, Any], applied: dict[str, bool]) -> None:
        self._engine = engine
        self._allowed = bool(params["allow_interruption"])
        self._checks = ServicesContext.of(params).checks
        self._seconds = float(params["wait_timeout"])
        self._applied = applied
        self._old_tasks: dict[str, list[Document]] = {}

    def planned(self, plan: Plan[Services], listed: ServiceList) -> Plan[Services]:
        """Return the plan with its cutovers, and with the impact of its new ports."""
        if not plan.steps:
            return plan
        checks = collect_checks(self._checks, check_labels(item.document for item in plan.after.items))
        updates = _updates(plan.steps, "update", listed)
        asking = [] if self._allowed else sorted(updates)
        urgent = {name: updates.pop(name) for name in asking if self._needs_no_consent(updates[name], plan.before, listed)}
        plan = with_cutovers(with_cutovers(plan, urgent, allowed=True), updates, self._allowed)
        return with_mesh_impacts(plan, checks.by_name.values())

    def _needs_no_consent(self, update: Update, found: Services, listed: ServiceList) -> bool:
        """Return whether an update returns to the last release that worked, or corrects one that answers on no port."""
        name = update.service["Spec"]["Name"]
        if is_return(found, name, named_networks({"Spec": update.spec}, listed.network_names)["Spec"]):
            return True
        return name in found.unverified and has_only_dead_ports(self._engine, update.service)

    def rollbacks(self, steps: Sequence[Step], listed: ServiceList, updated: Sequence[str] = ()) -> list[Step]:
        """Return the rollbacks with their cutovers, and complete those that Docker has begun for `updated` services."""
        others = set(updated).difference(step.name for step in steps)
        steps = [*steps, *_blocked_rollbacks(sorted(others), listed)]
        updates = _updates(steps, "rollback", listed)
        return [as_cutover(step, updates[step.name]) if step.name in updates else step for step in steps]

    def policies(self, on_failure: Mapping[str, str]) -> dict[str, str]:
        """Return the `on_failure` of each service, with the rollbacks that Docker does not make after a cutover."""
        returning = [name for name, rolls_back in self._applied.items() if rolls_back and on_failure[name] == "fail"]
        return {**on_failure, **dict.fromkeys(returning, "rollback")}

    def note_old_tasks(self, steps: Sequence[Step], listed: ServiceList) -> None:
        """Read the tasks whose ports the steps wait for, before the first step stops them."""
        releases = [step.call for step in steps if isinstance(step.call, PortRelease)]
        self._old_tasks = listed.tasks([service for release in releases for service in release.services])

    def await_release(self, release: PortRelease) -> None:
        tasks = {task["ID"] for service in release.services for task in self._old_tasks[service]}
        await_release(self._engine, release, tasks, self._seconds)

    def apply(self, step: Step, service_id: str) -> None:
        cut_over(self._engine, step, service_id, self._seconds)
        if step.action == "rollback":
            self._applied.pop(step.name, None)
            forget_stop(self._engine, service_id)
        else:
            self._applied[step.name] = step.call.rolls_back

    def judged(self, progress: Progress, listed: ServiceList) -> Progress:
        """Return the progress, `ended` where Docker would have stopped a rolling update."""
        # a slow node releases the port later, and Docker starts the task again
        if progress.name not in self._applied or progress.canceled or PORT_IN_USE.search(progress.failure):
            return progress
        spec = listed.by_name[progress.name]["Spec"]
        tolerated = (dig(spec, ("UpdateConfig", "MaxFailureRatio")) or 0) * progress.requested
        if progress.failed > tolerated and failure_action(spec) != "continue":
            return replace(progress, ended=True)
        return progress

    def harm(self, listed: ServiceList) -> str:
        """Return what the new tasks have done to other services, if a node has closed an old port too late."""
        started = [listed.by_name[name]["ID"] for name in self._applied.keys() & listed.by_name.keys()]
        if not started:
            return ""
        tasks = [task for own in listed.tasks(started).values() for task in own]
        names = ", ".join(map(node_name, miscounting_nodes(tasks, listed.candidates.nodes)))
        return names and (
            f"The services run, but new tasks first failed at a port in use on {names}. After that, Engine 29 can disconnect other tasks "
            "from their network, also later. Drain each such node, run `systemctl restart docker` there, and set it active again."
        )

    def complete(self, listed: ServiceList) -> None:
        """Remove the stopped specs, after the wait has passed."""
        for name in self._applied.keys() & listed.by_name.keys():
            service = listed.by_name[name]
            if WAS_STOPPED in service and not _is_needed(service["PreviousSpec"], service["Spec"]):
                forget_stop(self._engine, service["ID"])
            del self._applied[name]


def _is_needed(previous: Document, spec: Document) -> bool:
    """Return whether the playbook rollback needs the previous spec: for its private values, or to keep its secrets and configs."""
    patch = patch_to(previous, spec, spec)
    return bool(private_fields(patch)) or any(dig(patch, ("TaskTemplate", "ContainerSpec", kind)) for kind in ("Secrets", "Configs"))


def _updates(steps: Sequence[Step], action: str, listed: ServiceList) -> dict[str, Update]:
    """Read what decides about a cutover, for the steps that can need one."""
    specs = {}
    for step in steps:
        service = listed.by_name.get(step.name)
        if step.action != action or service is None or is_job(service):
            continue
        spec = service["PreviousSpec"] if "rollback" in step.call.query else step.call.body
        if IS_STOPPED in service or WAS_STOPPED in service or can_conflict(service["Spec"], spec, listed.network_names):
            specs[service["ID"]] = spec
    updates = {}
    for service_id, tasks in listed.tasks(specs).items():
        service = listed.by_id[service_id]
        updates[service["Spec"]["Name"]] = Update(service, specs[service_id], tasks, listed.candidates.nodes, listed.network_names)
    return updates


def _blocked_rollbacks(names: Sequence[str], listed: ServiceList) -> list[Step]:
    """Return a step for each rollback of Docker that cannot take its ports back from the routing mesh."""
    steps = []
    for name in names:
        service = listed.by_name.get(name, {})
        if was_rolled_back(service) and blocking_tasks(service, listed.tasks([service["ID"]])[service["ID"]]):
            call = write_service(service, service["Spec"], Verdict.KNOWN_SPEC)
            description = f"complete the rollback of service {name} to its ports in host mode"
            steps.append(Step("rollback", f"service {name}", description, call, awaits=f"{RUNS}{name}", name=name))
    return steps
