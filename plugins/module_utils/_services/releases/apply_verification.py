# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides which releases are unverified, takes over those of earlier runs, and ends that state after the checks."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.item import Item
from ..._base.core.plan import Step
from ..._base.core.table import Document, dig
from ..._base.engine.releases import subject_of
from ..endpoints.stopped import IS_STOPPED
from ..http_checks.answers import FAILED, Answer, Baseline, read_answers
from ..http_checks.model import check_labels
from ..planner.fingerprints import Earlier, changed_options, patch_to, private_fields
from ..progress.port_answers import new_ports
from ..progress.read import ServiceList
from ..progress.service_progress import Progress
from ..registries.logins import NewCredentials
from ..secrets.use import CAN_ROLL_BACK
from ..spec.model import is_job
from ..spec.tasks import is_global
from .on_failure import ROLLBACK_ALL, ROLLBACKS
from .read_history import Records
from .unverified import (
    CHECK,
    Unverified,
    baseline_of,
    check_step,
    describe_target,
    is_older,
    is_unfinished,
    port_subjects,
    same_release,
    taken_over,
    was_rolled_back,
    with_new_target,
)

ReadProgress = Callable[[Sequence[str]], Sequence[Progress]]
ORPHAN_SECONDS = 600
"""A younger record without a service can belong to another deploy, which is about to create the service."""


class Verification:
    """The unverified releases of the services in the options of the module. `taken` is that of `RunState`."""

    _swarm: Records

    def __init__(self, params: Mapping[str, Any], items: Sequence[Item], taken: list[str], progress: ReadProgress) -> None:
        self._progress = progress
        self._context = ServicesContext.of(params)
        self._policies = {entry["name"]: entry["on_failure"] for entry in params["services"]}
        # an entry that only scales a service, or waits for it, does not know its checks and its on_failure
        self.judged = {item.name for item in items if params["wait"] and item.state == "present" and set(item.values) - {"replicas"}}
        self._noted = read_answers(self._context.noted or ())
        self._baseline = Baseline(self._noted)
        self.is_compared = self._context.noted is not None
        """Whether the comparison at the end of the playbook follows."""
        self.tests_ports = bool(params["wait"]) and not (self.is_compared or self._context.skip_checks)
        """Whether the module tests the new ports of the routing mesh itself."""
        self._is_deferred = self.is_compared or self._context.keep_unproved
        self.taken = taken
        self.records: dict[str, Unverified] = {}
        """The unverified releases that count."""
        self._stale: dict[str, str] = {}
        """Why that of a service is only tested, and not rolled back."""
        self._services: Mapping[str, Document] = {}
        self._seen: dict[str, list[Document]] = {}
        """The last working specs, only in memory. A second update, and then five failed tasks, remove them from Docker."""

    def read(self, swarm: Records) -> None:
        """Compare the unverified releases of earlier runs with their services."""
        self._swarm = swarm
        self._services = swarm.services
        self.records = {}
        self._stale = {}
        for name in {*self.judged, *self._context.roll_back}.intersection(self._services):
            history = swarm.of_service(name)
            release = history.record.unverified.get(name)
            if release is None:
                continue
            is_of_this_run = name in self.taken or name in self._context.roll_back
            if not is_of_this_run and history.why_stale(name):
                self._stale[name] = history.why_stale(name)
                continue
            if release.service_id not in ("", self._services[name]["ID"]):
                # a new service of the same name does not return to the spec of the removed one
                release = Unverified(fingerprints=release.fingerprints, time=release.time)
            if not is_of_this_run and release.earlier:
                # the rollback of an earlier run's release keeps the number of replicas
                patch = {key: value for key, value in release.earlier.patch.items() if key != "Mode"}
                release = replace(release, earlier=replace(release.earlier, patch=patch))
            self.records[name] = release

    def _last_working(self, name: str) -> Document | None:
        if name not in self.records:
            return None
        spec = self._swarm.of_service(name).restored(name, self.records[name].earlier, self._seen.get(name, ()))
        if spec:
            self._seen[name] = [spec]
        return spec

    def needs_memory(self) -> bool:
        """Return whether a rollback needs private values that Docker can lose before the next run of the module."""
        private = [name for name, release in self.records.items() if release.earlier and private_fields(release.earlier.patch)]
        return any(self.ways_back([name for name in private if self._policies.get(name) in ROLLBACKS]).values())

    @property
    def recorded(self) -> frozenset[str]:
        """The services with an unverified release, also a stale one."""
        return frozenset({*self.records, *self._stale})

    def steps(self, changed: Collection[str]) -> list[Step]:
        """Return the steps for the unverified releases that the run does not change."""
        steps = []
        for name in sorted(self.judged.intersection(self.recorded).difference(changed, self.taken)):
            time = self._stored(name).time
            target = "" if was_rolled_back(self._services.get(name)) else self._target(name)
            steps.append(check_step(name, time, self._stale.get(name, ""), target))
        return steps

    def with_way_back(self, step: Step) -> Step:
        """Return the step, with the release to which its rollback can return if that is not the current one."""
        is_judged = step.action == "update" and step.name in self.judged and step.name not in self.taken
        if not (is_judged and step.impact and self._target(step.name)):
            return step
        way_back = f"if it fails like the unverified current release, rolls it back to {self._target(step.name)}"
        return replace(step, impact=f"{step.impact}; {way_back}")

    def _target(self, name: str) -> str:
        """Describe the release to which the record of a service lets this run return; "" if there is none."""
        previous = self._last_working(name)
        if previous is None or self._policies[name] not in ROLLBACKS:
            return ""
        spec = self._services[name]["Spec"]
        return "" if same_release(previous, spec) else describe_target(previous, spec)

    def _stored(self, name: str) -> Unverified:
        return self._swarm.of_service(name).record.unverified[name]

    def releases_of(self, steps: Sequence[Step], answers: Sequence[Answer]) -> dict[str, Unverified]:
        """Return the unverified releases of these steps. `answers` are those of the checks that the module has sent."""
        releases = {step.name: self._release_of(step, answers) for step in steps if not isinstance(step.call, NewCredentials)}
        return {name: release for name, release in releases.items() if release}

    def _release_of(self, step: Step, answers: Sequence[Answer]) -> Unverified | None:
        name = step.name
        if step.action == CHECK:
            return self._stored(name).without_way_back() if name in self._stale else self.records.get(name)
        if step.action not in ("create", "update") or name not in self.judged or is_job({"Spec": step.call.body}):
            return None
        spec = self._swarm.comparable(step.call.body)
        service = self._services[name] if step.action == "update" else {}
        replaced = self.records.get(name) if service else None
        own = [answer for answer in (*self._noted, *answers) if answer.service in (name, "")]
        own += taken_over(spec, self._baseline)
        # tasks that do not run count only if the last release can be the reason
        is_suspect = replaced or dig(service, ("UpdateStatus", "State")) in CAN_ROLL_BACK
        runs = not is_suspect or self._runs(name)
        before, previous = baseline_of(service, replaced, self._last_working(name), own, runs)
        owed = with_new_target(spec, self._baseline) | self._owed_ports(name, own, before)
        before = {subject: has_passed for subject, has_passed in before.items() if subject not in owed}
        if not before and not self._needs_record(step, runs):
            return None
        if self.tests_ports and name not in self.recorded:
            # a retry must not demand the ports of earlier releases
            kept = port_subjects(spec)
            earlier_ports = [subject for subject in port_subjects(service.get("Spec") or {"Name": name}) if subject in kept]
            before = {**{subject.name: False for subject in earlier_ports}, **before}
        fingerprint = self._swarm.history(subject_of({"Spec": spec})).fingerprint
        fingerprints = [fingerprint(spec)]
        if replaced or same_release(previous, service.get("Spec")):
            # the update can fail, or Docker can roll it back
            fingerprints.append(fingerprint(service["Spec"]))
        earlier = Earlier(fingerprint(previous), patch_to(previous, service["Spec"], spec)) if previous else None
        return Unverified(service.get("ID", ""), earlier, before, fingerprints)

    def _owed_ports(self, name: str, answers: Sequence[Answer], before: Mapping[str, bool]) -> set[str]:
        """Return the dead ports that cannot count as unused: an unverified release has added them, or no task could answer."""
        dead = [answer for answer in answers if answer.state == FAILED and not answer.is_check and not before.get(answer.name)]
        if name in self.recorded:
            return {answer.name for answer in dead if self._stored(name).owes(answer)}
        return {answer.name for answer in dead if name not in self._services or not self._runs(name)}

    def excused_ports(self, name: str) -> list[int]:
        """Return the published ports that the unverified release of a service has neither added nor broken."""
        release, subjects = self._swarm.of_service(name).record.unverified.get(name), port_subjects(self._services[name]["Spec"])
        return [subject.published_port for subject in subjects if not release or release.before.get(subject.name) is False]

    def _runs(self, name: str) -> bool:
        # for Docker, a service that a cutover has stopped lacks no task
        return IS_STOPPED not in self._services[name] and all(progress.done for progress in self._progress([name]))

    def _needs_record(self, step: Step, runs: bool) -> bool:
        """Return False if the next run would only wait for the tasks, which it does without a record, too."""
        planned = {"Spec": step.call.body}
        if check_labels([planned]) or any(check["service"] == step.name for check in self._context.checks):
            return True
        if self._context.requires_answer and dig(planned, ("Spec", "EndpointSpec", "Ports")):
            return True
        if self.tests_ports and new_ports(dig(self._services.get(step.name), ("Spec",)) or {}, step.call.body):
            return True
        if step.action == "update" and (is_global(planned) or not runs):
            return True
        # another service can roll this one back, and a continued update loses Docker's previous spec
        if step.action == "update" and ROLLBACK_ALL in self._policies.values():
            return True
        return step.name in self.recorded or self._policies[step.name] in ROLLBACKS

    def with_lost_nodes(self, progress: Progress, listed: ServiceList) -> Progress:
        """Return the progress, as a failure if the release has left a global service without a node. For Docker, it is complete."""
        service = self._services[progress.name]
        if progress.requested or not is_global(service) or self._context.skip_checks:
            return progress
        previous = self._last_working(progress.name)
        nodes = listed.eligible_nodes({"Spec": previous}) if previous else 0
        if not nodes:
            return progress
        constraints = ", ".join(dig(service, ("Spec", "TaskTemplate", "Placement", "Constraints")) or ["its platforms"])
        return replace(progress, requested=nodes, ended=True, without_nodes=True, failure=f"no active node meets {constraints}")

    def ways_back(self, names: Collection[str]) -> dict[str, Document | None]:
        """Return the spec for a rollback of each service whose previous spec in Docker is another one; None if it has no working one."""
        specs = {}
        for name in set(self.records).intersection(names):
            service = self._services[name]
            previous = self._last_working(name)
            if not same_release(previous, service.get("PreviousSpec")):
                specs[name] = None if same_release(previous, service["Spec"]) else previous
        return specs

    def rollback_subject(self, name: str) -> str:
        """Return with which option the playbook rollback undoes the last update of a service, such as "stack=shop"; "" if it does not."""
        service = self._services.get(name)
        # a restart and a scale are no release
        if not service or not changed_options(service.get("PreviousSpec") or service["Spec"], service["Spec"]):
            return ""
        history = self._swarm.of_service(name)
        member = history.member(name)
        if member.before is None or history.runs(name, member.before) or not history.runs(name, member.after):
            return ""
        return subject_of(service).replace(" ", "=")

    def unverified(self) -> dict[str, Unverified]:
        """Return the unverified releases that the run judges.

        The unfinished update of another client has no record. It counts if it has left no task, so that this outage excuses no check.
        """
        unfinished = [name for name in self.judged.difference(self.records) if is_unfinished(self._services.get(name, {}))]
        down = {service.name: Unverified() for service in self._progress(unfinished) if not service.running and not service.old}
        return {**down, **self.records}

    def forget(self, names: Collection[str]) -> None:
        """End the unverified state of releases that are verified or rolled back."""
        if names:
            self._swarm.histories.clear()
            self._swarm.configs.end_unverified(names)
        for name in names:
            self.records.pop(name, None)
            self._stale.pop(name, None)

    def complete(self, names: Collection[str]) -> None:
        """Mark the releases as verified after all services have passed, unless a later task of the run decides that."""
        if not self._is_deferred:
            self.forget([*set(self.taken).intersection(names), *self._context.proved])
        if self.taken:
            self._remove_orphans()

    def after_failure(self, running: Collection[str]) -> None:
        """End the state for the `running` services that Docker has rolled back, or that stay although another one has failed."""
        stays = not self._is_deferred and ROLLBACK_ALL not in self._policies.values()
        self.forget([name for name in running if name in self.taken and (stays or was_rolled_back(self._services.get(name)))])

    def failed_releases(self, names: Collection[str]) -> dict[str, Unverified]:
        """Return the records for those of these failed releases that have none. Docker calls an update complete if its task fails late."""
        releases = {}
        for name in self.judged.intersection(names, self._services).difference(self.recorded):
            service = self._services[name]
            spec, previous = service["Spec"], service.get("PreviousSpec")
            fingerprint = self._swarm.of_service(name).fingerprint
            is_marked = is_unfinished(service) or was_rolled_back(service)
            if is_job(service) or is_marked or (previous and not changed_options(previous, spec)):
                continue
            earlier = Earlier(fingerprint(previous), patch_to(previous, spec, spec)) if previous else None
            # a retry must not demand the ports of earlier releases
            before = {subject.name: False for subject in port_subjects(previous or {"Name": name})}
            releases[name] = Unverified(service["ID"], earlier, before, [fingerprint(spec)])
        return releases

    def _remove_orphans(self) -> None:
        """Remove the records of services that another client has removed."""
        configs = self._swarm.configs
        for subject in set(configs.by_subject).difference(self._swarm.groups, self._services):
            if is_older(configs.by_subject[subject][-1].get("CreatedAt", ""), self._swarm.clock, ORPHAN_SECONDS):
                configs.remove(subject)
