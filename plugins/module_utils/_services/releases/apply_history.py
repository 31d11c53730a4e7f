# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans with the records of deploys, and writes them before the first change of a service."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.plan import Plan, Problem, Step, Wait
from ..._base.core.stack import IMAGE_LABEL, stack_of
from ..._base.core.table import Document, parse
from ..._base.engine.releases import subject_of
from ..planner.fingerprints import changed_options, differing, places, release_options
from ..planner.model import RequestedServices, Services
from ..planner.plan import plan_services
from ..progress.read import ServiceList
from ..progress.service_progress import Progress
from ..spec.image_names import image_of
from ..spec.model import SERVICE, is_job
from .earlier_release import Rollback, with_old_contents
from .history import Deploy, History, Record, parse_record, show_record
from .last_working import last_working
from .old_records import LABEL
from .read_history import Records
from .shell_variables import after_deploy, changing_places, lost_values
from .unverified import CHECK, Unverified, is_older, is_unfinished, was_rolled_back


class Recording:
    """The deploys of the services in the options of the module. `deployed` is that of `RunState`."""

    _records: Records
    _listed: ServiceList

    def __init__(self, entries: Sequence[Mapping[str, Any]], params: Mapping[str, Any], deployed: list[str]) -> None:
        self._deployed = deployed
        self._context = ServicesContext.of(params)
        self._deploys = {entry["name"]: Deploy(**entry["_deploy"]) for entry in entries if entry["_deploy"]}
        self._returning = [entry["name"] for entry in entries if entry["_earlier_release"]]
        self._entries = {entry["name"]: entry for entry in entries}
        self._planned = params["planned"]
        self._rollback = Rollback()

    def read(self, listed: ServiceList, records: Records, requested: RequestedServices) -> tuple[RequestedServices, Services]:
        """Return the requested and the current services. The entries of a rollback get their options."""
        self._records = records
        self._listed = listed
        found = listed.services(requested)
        if (requested.defined_by or requested.unasked) and found.items:
            found = replace(found, taken_over=records.configs.taken_over)
        if not self._returning:
            return requested, replace(found, worked=self._worked(requested))
        self._rollback = Rollback(found)
        for subject, services in records.groups.items():
            names = [name for name in self._returning if name in services]
            if names:
                self._rollback.add(subject, records.history(subject), names)
        requested = replace(requested, items=tuple(map(self._rollback.entry, requested.items)))
        return requested, replace(with_old_contents(listed.services(requested)), worked=self._worked(requested))

    def _worked(self, requested: RequestedServices) -> dict[str, Document | None]:
        """Return the last release that worked, of each requested service whose current one has not."""
        services = self._records.services
        named = [item.name for item in requested.items if item.name in services and not is_job(services[item.name])]
        names = [name for name in named if is_unfinished(services[name]) or name in self._records.of_service(name).record.unverified]
        # one call reads the tasks of all
        self._listed.tasks([services[name]["ID"] for name in names])
        specs = {name: last_working(self._records.of_service(name), name, self._progress) for name in names}
        leaving = [item.name for item in requested.items if item.state == "absent" and item.name in requested.unasked]
        specs.update(dict.fromkeys(filter(self._came_with_failure, leaving)))
        return {name: spec for name, spec in specs.items() if spec is None or changed_options(spec, services[name]["Spec"])}

    def _came_with_failure(self, name: str) -> bool:
        """Return whether a deploy of the last day has created a service, and has then failed at any service of its stack."""
        if name not in self._records.services:
            return False
        history = self._records.of_service(name)
        # the record has the time of the last attempt, which each retry renews
        is_recent = not is_older(history.services[name].get("CreatedAt", ""), history.clock)
        return history.member(name).is_created and is_recent and history.is_unfinished((), self._is_running)

    def with_reruns(self, requested: RequestedServices, found: Services) -> RequestedServices:
        """Return the request in which a job that runs again has the release of the services."""
        jobs = {name for name, deploy in self._deploys.items() if deploy.rerun}
        if not jobs:
            return requested
        items = {item.name: item for item in requested.items}
        for name in jobs.intersection(step.name for step in plan_services(requested, found).steps):
            entry = {**self._entries[name], **self._deploys[name].rerun}
            self._deploys[name] = Deploy(**entry["_deploy"])
            items[name] = replace(items[name], values=parse(SERVICE, entry, items[name].where))
        return replace(requested, items=tuple(items.values()))

    def explained(self, plan: Plan[Services], found: Services, has_begun: bool) -> Plan[Services]:
        """Return the plan with what the records say, which is its own result once it `has_begun`."""
        if has_begun:
            return replace(self._rollback.explained(plan), warnings=plan.warnings)
        updates = {step.name: step.call.body for step in plan.steps if step.action == "update"}
        changing = {step.name for step in plan.steps}
        steps = list(plan.steps)
        problems: list[Problem] = []
        for name in [item.name for item in found.items if item.name in self._deploys]:
            problems += self._overruled(name, updates.get(name))
            problems += self._without_variables(name, updates.get(name))
            new_values = "" if name in changing else self._new_values(name) or self._new_defaults(name)
            if new_values:
                description = f"check service {name}: it already has {new_values}, which keep_env now keeps"
                steps.append(Step(CHECK, f"service {name}", description, Wait(f"service {name} runs"), name=name))
        problems = [*dict.fromkeys(problems), *plan.problems]
        plan = replace(plan, notes=(*plan.notes, *dict.fromkeys(note for deploy in self._deploys.values() for note in deploy.notes)))
        return self._rollback.explained(replace(plan, steps=tuple(steps), problems=tuple(problems)))

    def _new_values(self, name: str) -> str:
        """Describe the variables that the record has with another value for a service."""
        deploy = self._deploys.get(name, Deploy())
        used = deploy.used_by(name)
        recorded = self._records.of_service(name).state(name).values if used else {}
        new = [variable for variable in used if recorded.get(variable) not in (None, deploy.values[variable])]
        return ", ".join(map(deploy.shown, new))

    def _new_defaults(self, name: str) -> str:
        """Describe the variables of a service whose value in the inventory has changed."""
        deploy = self._deploys[name]
        used = deploy.used_by(name)
        recorded = self._records.of_service(name).state(name).defaults if used else {}
        new = [variable for variable in used if recorded.get(variable) not in (None, deploy.defaults.get(variable))]
        return ", ".join(map(deploy.shown, new))

    def _without_variables(self, name: str, planned: Document | None) -> Iterator[Problem]:
        """Yield the values of a service that the last deploy took from its environment, and this run would lose."""
        deploy = self._deploys[name]
        if not deploy.unset or name not in self._records.services:
            return
        history = self._records.of_service(name)
        if name not in history.record.of_shell:
            return
        current = history.spec(name)
        changing = changing_places(self._entries[name], current, self._records.comparable(planned or current), self._planned)
        yield from lost_values(name, history.record.of_shell[name], deploy.unset, changing)

    def _overruled(self, name: str, planned: Document | None) -> Iterator[Problem]:
        """Yield the changes of others that a variable which the run has not set would undo."""
        deploy = self._deploys[name]
        if not deploy.inherited or planned is None:
            return
        history = self._records.of_service(name)
        subject = subject_of(history.services[name])
        kept = history.kept_values
        current = places(release_options(history.spec(name)))
        changing = differing(current, places(release_options(planned)))
        state = history.state(name)
        foreign = {place for place, digest in state.places.items() if digest != history.digest(current.get(place))}
        for variable in sorted(set(deploy.inherited).intersection(kept)):
            affected = set(changing).intersection(deploy.places.get(variable, ()))
            # `docker service rollback` can also lead to one of our releases that is not the kept one
            has_other_value = state.values.get(variable, kept[variable]) != kept[variable]
            if not (has_other_value and was_rolled_back(history.services[name])):
                affected &= foreign
            overruled = ", ".join(sorted(affected))
            # another deploy can have ended while this run waited in the queue
            if kept[variable] != deploy.values[variable]:
                value = kept[variable] if variable in deploy.public else "another value"
                reason = f"its last deploy has set {variable} to {value}, and this run would undo that"
                yield Problem(subject, reason, "run the playbook again, or set the variable in the run")
            elif overruled:
                reason = f"another client has changed its {overruled}, and the kept {deploy.shown(variable)} would undo that"
                yield Problem(f"service {name}", reason, f"set {variable} in the environment of the run, to the value that you want")

    def labeled(self, step: Step) -> Step:
        """Return a step that creates or updates a service, with the labels that follow from its record."""
        spec = step.call.body
        labels = {name: text for name, text in (spec.get("Labels") or {}).items() if name != LABEL}
        # `docker stack deploy` keeps the image of a service if this label has the one of its file
        if IMAGE_LABEL in labels and "image" in self._rollback.values.get(step.name, ()):
            labels[IMAGE_LABEL] = image_of(spec)
        return replace(step, call=replace(step.call, body={**spec, "Labels": labels}))

    def write(self, steps: Sequence[Step], unverified: Mapping[str, Unverified]) -> None:
        """Store the records for the steps of a plan, with the releases that are `unverified` from now on."""
        groups: dict[tuple[str, str], dict[str, Step]] = {}
        for step in steps:
            service = self._records.services.get(step.name) or {"Spec": step.call.body}
            groups.setdefault((subject_of(service), stack_of(service)), {})[step.name] = step
        for (subject, stack), own in groups.items():
            history = self._records.history(subject)
            if self._returning or all(step.action == "rollback" for step in own.values()):
                record = self._after_rollback(history, own)
            else:
                record = self._after_deploy(history, own, stack)
                if record is not history.record:
                    self._deployed.append(subject)
                deploys = {name: deploy for name, deploy in self._deploys.items() if name in own or name in history.services}
                record = replace(record, of_shell=after_deploy(history.record.of_shell, deploys))
            releases = {name: unverified[name] for name in own if name in unverified}
            record = replace(record, stack=stack, unverified={**record.unverified, **releases})
            if record != parse_record(self._records.configs.content(subject)):
                self._records.histories.clear()
                self._records.configs.store(subject, show_record(record))

    def write_failed(self, releases: Mapping[str, Unverified]) -> None:
        """Add these releases to the records of their services."""
        for subject, services in self._records.groups.items():
            own = {name: release for name, release in releases.items() if name in services}
            if own:
                record = self._records.history(subject).record
                record = replace(record, stack=stack_of(services[min(own)]), unverified={**record.unverified, **own})
                self._records.histories.clear()
                self._records.configs.store(subject, show_record(record))

    def close(self, passed: Collection[str]) -> None:
        """Close the records after the wait for the `passed` services has succeeded."""
        # another wave of the stack, or a later wait, can still fail for the other services
        is_partial = self._context.continued is not None or self._context.only_changed
        has_later_checks = self._context.noted is not None or self._context.keep_unproved
        for subject in dict.fromkeys(self._deployed):
            history = self._records.history(subject)
            names = set(passed if is_partial else history.services)
            if has_later_checks:
                names.difference_update(history.record.unverified)
            record = history.closed(names)
            if record != history.record:
                self._records.histories.clear()
                self._records.configs.store(subject, show_record(record))

    def _progress(self, name: str) -> Progress:
        return self._listed.progress([name], self._records.clock)[0]

    def _is_running(self, name: str) -> bool:
        return all(service.done for service in self._listed.progress([name], self._records.clock))

    def _after_rollback(self, history: History, steps: Mapping[str, Step]) -> Record:
        """Return the record with each spec that a rollback has adapted, as with a schedule or a digest."""
        members = dict(history.record.services)
        for name, step in steps.items():
            member = history.member(name)
            if member.before and step.action != CHECK:
                fingerprint = history.fingerprint(self._records.comparable(step.call.body))
                if not any(fingerprint in state.fingerprints for state in member.states):
                    before = replace(member.before, fingerprints=[*member.before.fingerprints, fingerprint])
                    members[name] = replace(member, before=before)
        return replace(history.record, services=members, is_rolled_back=history.record.is_rolled_back or bool(self._returning))

    def _after_deploy(self, history: History, steps: Mapping[str, Step], stack: str) -> Record:
        removed = {name for name, step in steps.items() if step.action == "remove"}
        created = {name for name, step in steps.items() if step.action == "create"}
        # a new lone service has neither an earlier release nor variables
        if (created and not stack) or (not created and removed.issuperset(history.services)):
            return Record()
        specs = {name: history.spec(name) for name in history.services if name in self._deploys}
        specs.update(
            {name: self._records.comparable(step.call.body) for name, step in steps.items() if step.action in ("create", "update")}
        )
        is_next_wave = history.record.is_open and not set(steps).isdisjoint(self._deploys)
        if not (created or removed or is_next_wave or any(self._is_release(history, name, specs[name]) for name in specs)):
            has_new_defaults = any(self._new_defaults(name) for name in history.services if name in self._deploys)
            return history.with_defaults(self._deploys) if has_new_defaults else history.record
        of_stack = next((self._deploys[name] for name in specs if name in self._deploys), None)
        history = history.begun(bool(self._context.roll_back) or history.is_unfinished(steps, self._is_running), of_stack)
        # a lone service has no record of its creation, and no rollback may return to a first release that never ran
        new = created if stack else {name for name in specs if self._has_never_run(name)}
        members = {name: history.deployed(name, spec, self._deploys.get(name), name in new) for name, spec in specs.items()}
        is_open = stack in (self._context.continued or ())
        return replace(history.record, services={**history.record.services, **members}, is_open=is_open)

    def _has_never_run(self, name: str) -> bool:
        history = self._records.of_service(name)
        return name in history.record.unverified and not self._is_running(name) and last_working(history, name, self._progress) is None

    def _is_release(self, history: History, name: str, spec: Document) -> bool:
        if changed_options(history.spec(name), spec) or self._new_values(name):
            return True
        # a variable can also set the number of replicas
        unrecorded = set(self._deploys.get(name, Deploy()).used_by(name)).difference(history.state(name).values)
        return bool(unrecorded) and spec != history.spec(name)
