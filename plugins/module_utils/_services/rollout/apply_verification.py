# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the record of each release before its update, takes over those of earlier runs, and removes them after the verification."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import datetime, timezone
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._base.engine.releases import content_of, list_releases, remove_releases, service_of, store_release
from ..._cluster.membership.model import instant
from ..http_checks.answers import Answer, Baseline, read_answers
from ..http_checks.model import check_labels
from ..local_data.data_steps import safe_previous_spec
from ..spec.model import is_job
from ..spec.tasks import is_global
from .on_failure import ROLLBACK_ALL, ROLLBACKS
from .read import ServiceList
from .service_progress import Progress
from .unverified import (
    Unverified,
    check_step,
    describe_target,
    is_unfinished,
    next_record,
    same_release,
    spec_digest,
    taken_over,
    why_stale,
    with_replicas_of,
)

ORPHAN_SECONDS = 600
"""A younger record without a service can belong to another deploy, which is about to create the service."""


class Verification:
    """The unverified releases of the services in the options of the module. `kept` is what the runs of one wait share, as JSON."""

    def __init__(self, engine: Engine, params: Mapping[str, Any], items: Sequence[Item], kept: dict[str, Any]) -> None:
        self._engine = engine
        self._params = params
        self._policies = {entry["name"]: entry["on_failure"] for entry in params["services"]}
        # an entry that only scales a service, or waits for it, does not know its checks and its on_failure
        self._judged = {item.name for item in items if params["wait"] and item.state == "present" and set(item.values) - {"replicas"}}
        removed = [item.name for item in items if item.state == "absent"]
        self._relevant = {*self._judged, *removed, *params["_roll_back"], *params["_proved"]}
        # the entries of a Compose file have their stack in a label
        labeled = {stack_of({"Spec": {"Labels": item.values.get("labels")}}) for item in items}
        self._stacks = set(filter(None, [*labeled, *(entry["stack"] for entry in params["services"])]))
        self._noted = read_answers(params["_noted"] or ())
        self._baseline = Baseline(self._noted)
        self.is_compared = params["_noted"] is not None
        """Whether the comparison at the end of the playbook follows."""
        self._is_deferred = self.is_compared or params["_keep_unproved"]
        self.taken: list[str] = kept.setdefault("taken", [])
        """The services whose record this run has written or taken over."""
        self.records: dict[str, Unverified] = {}
        """The records that count."""
        self.found_unverified: dict[str, Document | None] = {}
        """The last working spec of each service whose release was unverified before the first step."""
        self._stale: dict[str, str] = {}
        """Why the record of a service does not count."""
        self._network_names: Mapping[str, str] = {}
        self._is_read = False
        self._configs: dict[str, list[Document]] = {}
        self._services: dict[str, Document] = {}

    def read(self, listed: ServiceList, clock: float | None, has_lock: bool) -> None:
        """Read the records, and compare those of earlier runs with their services."""
        self._services = {service["Spec"]["Name"]: service for service in listed.documents}
        self._network_names = listed.network_names
        # after its first step, the run has the lock, and knows its own changes
        if self._is_read and has_lock:
            return
        configs = list_releases(self._engine) if self._relevant else []
        self._is_read = True
        self._configs = {}
        self.records = {}
        self._stale = {}
        for config in configs:
            self._configs.setdefault(service_of(config), []).append(config)
        for name in self._relevant.intersection(self._configs, self._services):
            self._read_record(name, clock)
        # a service without ports and checks has no record, so only Docker knows that its update has failed
        unfinished = {name: service.get("PreviousSpec") for name, service in self._services.items() if is_unfinished(service)}
        recorded = {name: record.previous for name, record in self._records_of_stacks(clock).items()}
        self.found_unverified = {**unfinished, **recorded}

    def _records_of_stacks(self, clock: float | None) -> dict[str, Unverified]:
        """Return the records that count. A run of the module has only one wave of a stack, so this adds those of the other waves."""
        records = dict(self.records)
        for name in set(self._configs).intersection(self._services).difference(self._relevant):
            service = self._services[name]
            if stack_of(service) not in self._stacks:
                continue
            record = self._stored(name)
            if not why_stale(record, service, self._digest(service["Spec"]), self._age(name, clock)):
                records[name] = record
        return records

    def _read_record(self, name: str, clock: float | None) -> None:
        service = self._services[name]
        record = self._stored(name)
        is_of_this_run = name in self.taken or name in self._params["_roll_back"]
        if not is_of_this_run:
            reason = why_stale(record, service, self._digest(service["Spec"]), self._age(name, clock))
            if reason:
                self._stale[name] = reason
                return
            record = with_replicas_of(service, record)
        if record.service_id not in ("", service["ID"]):
            # a new service of the same name does not return to the spec of the removed one
            record = Unverified(digests=record.digests)
        self.records[name] = record

    def _stored(self, name: str) -> Unverified:
        return Unverified.read(content_of(self._configs[name][-1]))

    def _store(self, name: str, record: Unverified) -> None:
        self._configs[name] = [store_release(self._engine, name, asdict(record), self._configs.get(name, ()))]
        self.records[name] = record

    def _digest(self, spec: Document) -> str:
        return spec_digest(spec, self._network_names)

    def _written(self, name: str) -> float | None:
        return instant(str(self._configs[name][-1].get("CreatedAt") or ""))

    def _age(self, name: str, clock: float | None) -> float:
        """Return the age of a record in seconds; 0 if it is unknown."""
        written = self._written(name)
        return clock - written if clock and written else 0.0

    @property
    def recorded(self) -> frozenset[str]:
        """The services that have a record, also a stale one."""
        return frozenset({*self.records, *self._stale})

    def steps(self, changed: Collection[str]) -> list[Step]:
        """Return the steps for the unverified releases that the run does not change."""
        steps = []
        for name in sorted(self._judged.intersection(self.recorded).difference(changed, self.taken)):
            written = self._written(name)
            # an approved plan must have the same text later, so it shows no age
            time = f"{datetime.fromtimestamp(written, timezone.utc):%Y-%m-%d %H:%M} UTC" if written else ""
            target = "" if self.has_returned(name) else self._target(name)
            steps.append(check_step(name, time, self._stale.get(name, ""), target))
        return steps

    def warnings(self, steps: Sequence[Step]) -> list[str]:
        """Return a warning for each update whose rollback can return to a release before the current one."""
        updated = [step.name for step in steps if step.action == "update" and step.name not in self.taken]
        return [
            f"service {name}: an earlier run did not verify its current release. If that one and the new one fail, "
            f"the run rolls back to {self._target(name)}."
            for name in updated
            if name in self._judged and self._target(name)
        ]

    def _target(self, name: str) -> str:
        """Describe the release to which the record of a service lets this run return; "" if there is none."""
        previous = self.records.get(name, Unverified()).previous
        if previous is None or self._policies[name] not in ROLLBACKS:
            return ""
        spec = self._services[name]["Spec"]
        return "" if same_release(previous, spec) else describe_target(previous, spec)

    def take_over(self, name: str) -> None:
        """Make the record of an earlier run one of this run, or remove it if it is stale."""
        if name in self._stale:
            self.forget([name])
        elif self.records[name].previous and self.records[name] != self._stored(name):
            # a later task of the run reads the replicas from the record
            self._store(name, self.records[name])
        self.taken.append(name)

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
        digests = [self._digest(step.call.body)]
        if service and (name in self.records or same_release(record.previous, service["Spec"])):
            # the update can fail, or Docker can roll it back
            digests.append(self._digest(service["Spec"]))
        record = replace(record, digests=tuple(digests))
        if record != self.records.get(name):
            self._store(name, record)
        self._stale.pop(name, None)
        self.taken.append(name)

    def _needs_record(self, step: Step, record: Unverified, runs: bool) -> bool:
        """Return False if the next run would only wait for the tasks, which it does without a record, too."""
        planned = {"Spec": step.call.body}
        if record.before or check_labels([planned]) or any(check["service"] == step.name for check in self._params["_checks"]):
            return True
        if step.action == "update" and (is_global(planned) or not runs):
            return True
        return step.name in self._configs or self._policies[step.name] in ROLLBACKS

    def with_lost_nodes(self, progress: Progress, listed: ServiceList) -> Progress:
        """Return the progress, as a failure if the release has left a global service without a node. For Docker, it is complete."""
        previous = self.records.get(progress.name, Unverified()).previous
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

    def unverified(self, progress: Callable[[Sequence[str]], Sequence[Progress]]) -> dict[str, Unverified]:
        """Return the unverified releases that the run judges.

        The unfinished update of another client has no record. It counts if it has left no task, so that this outage excuses no check.
        """
        unfinished = [name for name in self._judged.difference(self.records) if is_unfinished(self._services.get(name, {}))]
        down = {service.name: Unverified() for service in progress(unfinished) if not service.running and not service.old}
        recorded = {name: record for name, record in self.records.items() if name in self._judged}
        return {**down, **recorded}

    def forget(self, names: Collection[str]) -> None:
        """Remove the records of releases that are verified, rolled back or removed."""
        remove_releases(self._engine, [config for name in set(names) for config in self._configs.get(name, ())])
        for name in names:
            self._configs.pop(name, None)
            self.records.pop(name, None)
            self._stale.pop(name, None)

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
            if self._age(name, clock) > ORPHAN_SECONDS:
                self.forget([name])

    def remaining(self) -> list[str]:
        """Return the services of this run that are still unverified."""
        return sorted(set(self.taken).intersection(self._configs))
