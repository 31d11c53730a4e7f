# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the record of each release before its update, takes over those of earlier runs, and removes them after the proof."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from .._checks.answers import Answer, Baseline, read_answers
from .._checks.model import check_labels
from .._core.item import Item
from .._core.plan import Step
from .._core.table import Document, dig
from .._engine.client import Engine
from .._engine.releases import content_of, list_releases, remove_releases, service_of, store_release
from .._membership.model import instant
from .._service_data.data_steps import safe_previous_spec
from .._services.model import is_job
from .._services.tasks import is_global
from .convergence import Progress
from .on_failure import ROLLBACK_ALL, ROLLBACKS
from .read import ServiceList
from .unproved import Unproved, check_step, is_unfinished, next_record, same_release, taken_over

ORPHAN_SECONDS = 600
"""A younger record without a service can belong to another deploy, which is about to create the service."""


class Proofs:
    """The unproved releases of the services in the options of the module. `kept` is what the runs of one wait share, as JSON."""

    def __init__(self, engine: Engine, params: Mapping[str, Any], items: Sequence[Item], kept: dict[str, Any]) -> None:
        self._engine = engine
        self._params = params
        self._policies = {entry["name"]: entry["on_failure"] for entry in params["services"]}
        # an entry that only scales a service, or waits for it, does not know its checks and its on_failure
        self._judged = {item.name for item in items if params["wait"] and item.state == "present" and set(item.values) - {"replicas"}}
        removed = [item.name for item in items if item.state == "absent"]
        self._relevant = {*self._judged, *removed, *params["_roll_back"], *params["_proved"]}
        self._noted = read_answers(params["_noted"] or ())
        self._baseline = Baseline(self._noted)
        self.is_compared = params["_noted"] is not None
        """Whether the comparison at the end of the playbook follows."""
        self._is_deferred = self.is_compared or params["_keep_unproved"]
        self.taken: list[str] = kept.setdefault("taken", [])
        """The services whose record this run has written or taken over."""
        self.records: dict[str, Unproved] = {}
        self._is_read = False
        self._configs: dict[str, list[Document]] = {}
        self._services: dict[str, Document] = {}

    def read(self, services: Sequence[Document], has_lock: bool) -> None:
        """Read the records. One of a removed service says nothing about a new service of the same name."""
        self._services = {service["Spec"]["Name"]: service for service in services}
        # after its first step, the run has the lock, and knows its own changes
        if self._is_read and has_lock:
            return
        configs = list_releases(self._engine) if self._relevant else []
        self._is_read = True
        self._configs = {}
        self.records = {}
        for config in configs:
            name = service_of(config)
            self._configs.setdefault(name, []).append(config)
            if name in self._relevant and name in self._services:
                record = Unproved.read(content_of(config))
                self.records[name] = record if record.service_id in ("", self._services[name]["ID"]) else Unproved()

    def steps(self, changed: Collection[str]) -> list[Step]:
        """Return the steps for the unproved releases that the run does not change."""
        steps = []
        for name in sorted(self._judged.intersection(self.records).difference(changed, self.taken)):
            previous = self.records[name].previous
            can_return = previous is not None and not same_release(previous, self._services[name]["Spec"])
            steps.append(check_step(name, can_return and self._policies[name] in ROLLBACKS and not self.has_returned(name)))
        return steps

    def has_returned(self, name: str) -> bool:
        """Return whether the last update of a service was a rollback."""
        return str(dig(self._services.get(name), ("UpdateStatus", "State"))).startswith("rollback")

    def record(self, step: Step, answers: Sequence[Answer], runs: bool) -> None:
        """Record the release of a step before it is applied. `answers` are those of the checks that the module has sent."""
        name = step.name
        if name not in self._judged or is_job({"Spec": step.call.body}):
            return
        service = self._services[name] if step.action == "update" else None
        own = [answer for answer in (*self._noted, *answers) if answer.service in (name, "")]
        own += taken_over(step.call.body, self._baseline)
        record = next_record(service, self.records.get(name), own, runs)
        if not self._needs_record(step, record, runs):
            return
        if record != self.records.get(name):
            self._configs[name] = [store_release(self._engine, name, asdict(record), self._configs.get(name, ()))]
            self.records[name] = record
        self.taken.append(name)

    def _needs_record(self, step: Step, record: Unproved, runs: bool) -> bool:
        """Return False if the next run would only wait for the tasks, which it does without a record, too."""
        planned = {"Spec": step.call.body}
        if record.before or check_labels([planned]) or any(check["service"] == step.name for check in self._params["_checks"]):
            return True
        if step.action == "update" and (is_global(planned) or not runs):
            return True
        return step.name in self._configs or self._policies[step.name] in ROLLBACKS

    def with_lost_nodes(self, progress: Progress, listed: ServiceList) -> Progress:
        """Return the progress, as a failure if the release has left a global service without a node. For Docker, it is complete."""
        previous = self.records.get(progress.name, Unproved()).previous
        service = self._services[progress.name]
        if previous is None or progress.requested or not is_global(service) or self._params["_skip_checks"]:
            return progress
        nodes = listed.eligible_nodes({"Spec": previous})
        if not nodes:
            return progress
        constraints = ", ".join(dig(service, ("Spec", "TaskTemplate", "Placement", "Constraints")) or ["its platforms"])
        return replace(progress, requested=nodes, ended=True, without_nodes=True, failure=f"no active node meets {constraints}")

    def ways_back(self) -> dict[str, Document | None]:
        """Return the spec for a rollback of each service whose previous spec in Docker is another one; None if it has no working one."""
        specs = {}
        for name, record in self.records.items():
            service = self._services.get(name)
            if service and not same_release(record.previous, service.get("PreviousSpec")):
                specs[name] = None if same_release(record.previous, service["Spec"]) else record.previous
        return specs

    def docker_can_roll_back(self, name: str) -> bool:
        """Return whether `docker service rollback` restores the last working spec of a service, without harm to its data."""
        service = self._services.get(name, {})
        return bool(service.get("PreviousSpec")) and name not in self.ways_back() and not safe_previous_spec(service)

    def unproved(self, progress: Callable[[Sequence[str]], Sequence[Progress]]) -> dict[str, Unproved]:
        """Return the unproved releases that the run judges.

        The unfinished update of another client has no record. It counts if it has left no task, so that this outage excuses no check.
        """
        unfinished = [name for name in self._judged.difference(self.records) if is_unfinished(self._services.get(name, {}))]
        down = {service.name: Unproved() for service in progress(unfinished) if not service.running and not service.old}
        return {**down, **{name: record for name, record in self.records.items() if name in self._judged}}

    def forget(self, names: Collection[str]) -> None:
        """Remove the records of releases that are proved, rolled back or removed."""
        remove_releases(self._engine, [config for name in set(names) for config in self._configs.get(name, ())])
        for name in names:
            self._configs.pop(name, None)
            self.records.pop(name, None)

    def complete(self, names: Collection[str], clock: float | None) -> None:
        """Remove the records after all services have passed, unless a later task of the run decides that."""
        if not self._is_deferred:
            self.forget([*set(self.taken).intersection(names), *self._params["_proved"]])
        if self.taken:
            self._forget_orphans(clock)

    def after_failure(self, running: Collection[str]) -> None:
        """Remove the records of the `running` services that Docker has rolled back, or that stay although another one has failed."""
        stays = not self._is_deferred and ROLLBACK_ALL not in self._policies.values()
        self.forget([name for name in running if name in self.taken and (stays or self.has_returned(name))])

    def _forget_orphans(self, clock: float | None) -> None:
        """Remove the records of services that another client has removed."""
        for name in set(self._configs).difference(self._services):
            created = instant(str(self._configs[name][-1].get("CreatedAt") or ""))
            if clock and created and clock - created > ORPHAN_SECONDS:
                self.forget([name])

    def remaining(self) -> list[str]:
        """Return the services of this run that are still unproved."""
        return sorted(set(self.taken).intersection(self._configs))
