# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, updates and removes services, and waits until they run."""

from __future__ import annotations

import secrets
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from functools import cache, partial
from threading import Lock
from time import monotonic
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.errors import NotReady, SwarmError
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step, Wait
from ..._base.core.progress import Watch
from ..._base.core.table import Document, check_api, dig, show
from ..._base.engine import client
from ..._cluster.membership.apply_manager import ManagerWork
from ..._networks.definitions.capacity import with_planned_subnets
from ..endpoints.apply import renew_virtual_ip
from ..endpoints.plan import Cutover
from ..endpoints.port_change import PortChange
from ..endpoints.port_order import PortRelease
from ..endpoints.taken_ports import with_taken_ports
from ..http_checks.answers import Answer
from ..local_data.read_data import DataReader
from ..registries.logins import NewCredentials
from ..registries.read_pulls import PullTests
from ..secrets.digest import SALT_BYTES
from ..spec.completion import is_periodic
from ..spec.image_names import with_references
from ..spec.model import SERVICE, forced_updates, own_options
from ..spec.mounts import without_defaults
from ..spec.ports import read_ports, show_ports
from ..spec.read_listeners import known_listeners
from ..spec.suspended_ports import mesh_ports
from .apply_canceled import continue_update, continued_warning
from .apply_cutovers import Cutovers
from .apply_history import Recording
from .apply_update import with_credentials, with_safe_previous
from .apply_verification import Verification
from .apply_wait import Waiting
from .model import Services, updating
from .old_objects import ContentRemoval
from .on_failure import ROLLBACKS, awaited_rollbacks, found_paused, open_rollbacks, plan_rollback, requested_rollbacks
from .other_clients import OtherClients
from .plan import find_removed, plan_services
from .port_answers import new_ports
from .read import ServiceList
from .read_history import Records
from .read_images import Images
from .read_options import failure_timeouts, options, requested_services
from .release import Release
from .rollback_all import mixed_releases
from .service_progress import Progress, not_started, unfinished
from .state import RunState
from .stuck import with_overdue
from .unverified import CHECK, was_rolled_back

__all__ = ["ServicesWork", "options"]


def _changes_service(step: Step) -> bool:
    return step.action in ("create", "update", "remove", CHECK) and step.item == f"service {step.name}"


class ServicesWork(ManagerWork[Services]):
    """The services in the options of the module."""

    def __init__(self, module: Any) -> None:
        entries = with_references(module.params["services"], module.params["image_references"])
        self.on_failure = {entry["name"]: str(entry["on_failure"]) for entry in entries}
        self._module = module
        self._context = ServicesContext.of(module.params)
        self.watch = Watch.read(self._context.progress)
        self._state = RunState.of(self.watch)
        self.requested = replace(requested_services(module.params, entries, module.check_mode), force=self._state.forced)
        items = self.requested.items
        self.waiting = Waiting(self._state, failure_timeouts(items, entries), bool(module.params["logs"]), self._context)
        self.waits = bool(module.params["wait"])
        self.awaited: list[str] = [item.name for item in items if item.state == "present"] if self.waits else []
        # after the removal of a service, the module must create it again
        self.uninterruptible = bool(self.requested.recreate)
        # only the first read forces updates, and no run that continues a wait
        continued = bool(self.watch and self.watch.until is not None)
        self._to_force = None if continued else [entry["name"] for entry in entries if entry["force"]]
        self._overdue: list[str] = []
        self._must_stay = False
        self._announced: dict[str, Sequence[str] | None] = {}
        self._broken: frozenset[str] = frozenset()
        super().__init__(module, "services")
        self.timeout_name = self._context.timeout_name
        self.listed = ServiceList(self.engine, has_swarm=False)
        self._others = OtherClients(self._state.others)
        self._images = Images(entries, self._context, bool(self.watch and self.watch.applied), self._pull_tests)
        self._cutovers = Cutovers(self.engine, module.params, self._state.cutovers)
        self._listeners = cache(partial(known_listeners, self.engine, self._context.listeners))
        self._verification = Verification(module.params, items, self._state.taken, self._progress)
        self._history = Recording(entries, module.params, self._state.deployed)
        self._unrecorded: Sequence[Step] = ()
        self._recording = Lock()
        self._data = DataReader(self.engine, self._context.backups)
        # in the plan for a new host, no Engine is installed yet
        api = getattr(self.engine, "services_api", client.SERVICES_API)
        for item in items:
            check_api(SERVICE, {**item.values, "mounts": without_defaults(item.values.get("mounts") or ())}, api, item.where)

    def _pull_tests(self) -> PullTests:
        return PullTests(self.engine, lambda: self.listed.candidates, self.requested.logins, self.here)

    def read(self) -> Services:
        if not self.on_manager():
            return Services()
        self._read_at = monotonic()
        self.listed = ServiceList(self.engine)
        self._records = Records(self.engine, self.listed, self.clock)
        self.requested, services = self._history.read(self.listed, self._records, self.requested)
        self._broken = services.broken
        services = replace(services, spaces=with_planned_subnets(services.spaces, self._context.subnets))
        former = {item.name: item for item in services.items if item.name in self.requested.recreate}
        present = [item for item in self.requested.items if item.state == "present"]
        logins = self.requested.logins.with_labels(present, {item.name: item for item in services.items}, secrets.token_bytes(SALT_BYTES))
        self.requested = replace(self.requested, former={**self.requested.former, **former}, logins=logins)
        # an entry that only scales a service, or waits for it, replaces no task
        defined = {item.name for item in present if {"image", "publish"} & set(item.values)}.difference(
            self._state.updated, self._state.created
        )
        if self._to_force is not None:
            self._overdue = self.listed.overdue(defined, self.clock, self.requested.wait_timeout or 0) if self.waits else []
            forced, self._to_force = {*self._to_force, *self._overdue}, None
            self._state.forced.update({item.name: forced_updates(item.document) + 1 for item in services.items if item.name in forced})
        removed, _unlisted = find_removed(self.requested, services)
        settles = bool(self._state.updated or self._state.created or self._state.removed)
        services = replace(services, data=self._data.read(self.listed.documents, self.listed.tasks, [*present, *removed], settles))
        self.requested = self._images.with_releases(self.requested, services)
        self._verification.read(self._records)
        self._must_stay = self._verification.needs_memory()
        stuck = self.listed.stuck(self._requested(services), self.clock)
        services = replace(services, stuck=stuck, unverified=self._verification.recorded)
        if not (self.watch and self.watch.applied):
            services = replace(services, stale=self.listed.stale(defined, self._announced))
        self.requested = self._history.with_reruns(self.requested, services)
        # a run without steps plans again during its wait
        if self._others.has_looked:
            self._look_for_others(services)
        return services

    def plan(self, found: Services) -> Plan[Services]:
        plan = self.with_assumption(plan_services(self.requested, found, self.assumed))
        if not self.assumed:
            mixed = mixed_releases(plan, self.on_failure, self.requested.stacks, self._records.comparable)
            plan = self._cutovers.planned(replace(plan, problems=(*plan.problems, *mixed)), self.listed)
        plan = self._history.explained(plan, found, has_begun=bool(self._state.updated))
        # the plan of the whole stack has the faults, which a later wave can mend
        faults = (*(plan.faults if self._context.continued is None else ()), *self._failing_checks.values())
        plan = replace(plan, warnings=() if self._context.warned else plan.warnings, faults=faults)
        plan = with_taken_ports(plan, self.requested.items, self._listeners)
        steps = [self._verification.with_way_back(with_overdue(step, self._overdue, self.requested.wait_timeout)) for step in plan.steps]
        steps += self._planned_rollbacks(found, {step.name for step in steps})
        released = [step.name for step in steps if not isinstance(step.call, (NewCredentials, ContentRemoval, Wait))]
        checks = self._verification.steps([*released, *self._state.rolled_back])
        return replace(plan, steps=self._others.without_changed([*steps, *checks]))

    def _planned_rollbacks(self, found: Services, changing: set[str]) -> list[Step]:
        """Return the rollbacks that the controller has requested, and those of the updates that Docker paused before this run."""
        paused = {item.name for item in found.items if dig(item.document, ("UpdateStatus", "State")) == "paused"}
        paused -= changing | self._state.changed
        names = [name for name in self.awaited if name in paused and self.on_failure[name] in ROLLBACKS]
        requested = [name for name in self._context.roll_back if name not in self._state.rolled_back]
        ways_back = self._verification.ways_back([*names, *requested])
        rollbacks = found_paused(found.items, self._progress(names), ways_back)
        rollbacks += requested_rollbacks(found.items, self._progress(requested), requested, ways_back)
        return self._cutovers.rollbacks(rollbacks, self.listed)

    def examine(self, plan: Plan[Services]) -> Plan[Services]:
        if not self.assumed:
            plan = self._images.tested(self.requested, plan)
            self._cutovers.note_old_tasks(plan.steps, self.listed)
        if self._checking and not plan.problems:
            for step in plan.steps:
                self._state.release.note(step)
        self._unrecorded = plan.steps
        return plan

    @property
    def _failing_checks(self) -> dict[str, Problem]:
        """The services whose checks failed before their update, too. A comparison at the end of the run would judge them itself."""
        failing = {} if self._verification.is_compared else self.waiting.checks.still_failing
        # a scale in an incident does not fail for the release
        names = sorted(self._verification.judged.intersection(failing))
        return {name: Problem(f"service {name}", failing[name], "correct the service or its check") for name in names}

    def _progress(self, names: Sequence[str]) -> list[Progress]:
        return [
            self._verification.with_lost_nodes(self._cutovers.judged(service, self.listed), self.listed)
            for service in self.listed.progress(names, self.clock, self.requested.only_possible)
        ]

    def await_unchanged(self, steps: Sequence[Step]) -> None:
        """Let `pending` describe only the services that the steps of a plan cannot change."""
        changed = {step.name for step in steps if step.action != CHECK or step.impact}
        self.awaited = [name for name in self.awaited if name not in changed]

    def for_later_tasks(self) -> dict[str, Any]:
        """Return what a playbook needs of the plan besides its steps."""
        awaited = [service.name for service in self.waiting.found if not service.done]
        unverified = self._verification.unverified()
        periodic = [name for name, service in self.listed.by_name.items() if is_periodic(service["Spec"])]
        unproved = {name: record.before for name, record in unverified.items()}
        builds = {name: [*build] for name, build in self._images.builds.items()}
        return {"awaited": awaited, "periodic": periodic, "unproved": unproved, "_builds": builds}

    def apply(self, step: Step) -> None:
        if isinstance(step.call, PortRelease):
            self._cutovers.await_release(step.call)
            return
        if isinstance(step.call, ContentRemoval):
            super().apply(step)
            return
        if step.action == "rollback":
            # the rollback matters more than its record
            with suppress(SwarmError):
                self._history.write([step], {})
        elif _changes_service(step):
            with self._recording:
                self._write_records()
        if step.action == CHECK:
            self._resume(step)
            return
        step = self._labeled(step)
        if step.action == "rollback" and step.name not in (*self._state.updated, *self._context.roll_back):
            self.waiting.note_paused(self._progress([step.name])[0])
        prepared = with_safe_previous(self.engine, step, self.listed, self.requested.logins, step.name in self._broken)
        prepared = with_credentials(self._before_new_ports(prepared), self.requested.logins)
        if isinstance(step.call, Cutover):
            self._cutovers.apply(prepared, self.listed.by_name[step.name]["ID"])
        else:
            super().apply(prepared)
        self.waiting.restart()
        self._note_applied(step)

    def _resume(self, step: Step) -> None:
        """Take over the unverified release of an earlier run."""
        self._state.taken.append(step.name)
        self._demand_ports(step.name, self._verification.excused_ports(step.name))
        if step.impact:
            self._state.updated.append(step.name)
            self._state.release.updated.append(step.name)
        elif not was_rolled_back(self.listed.by_name[step.name]):
            self._state.resumed.append(step.name)
            if step.name in self._verification.recorded:
                self._state.release.resumed.append(step.name)

    def _note_checks(self) -> list[Answer]:
        """Return the answers of the checks before the first step."""
        if self._context.skip_checks:
            return []
        awaited = [service for name, service in self.listed.by_name.items() if name in self.awaited]
        return self.waiting.checks.begin(self.engine, awaited, self._verification.unverified())

    def _write_records(self) -> None:
        """Record all steps of the plan before the first one. They run in parallel, and share records."""
        steps = [self._labeled(step) for step in self._unrecorded if _changes_service(step)]
        if not steps:
            return
        self._images.asks = False
        unverified = self._verification.releases_of(steps, self._note_checks())
        self._history.write(steps, unverified)
        self._state.taken.extend(step.name for step in steps if step.name in unverified and step.action != CHECK)
        self._unrecorded = ()

    def _labeled(self, step: Step) -> Step:
        """Return a step that creates or updates a service with our labels, such as the digest of its image."""
        if step.action not in ("create", "update") or not step.name:
            return step
        return self._images.with_digest(self._history.labeled(step))

    def _note_applied(self, step: Step) -> None:
        if step.action == "rollback":
            self._state.rolled_back.append(step.name)
        if step.action == "remove" and step.name in self.listed.by_name:
            self._state.removed[self.listed.by_name[step.name]["ID"]] = step.name
        if step.action == "update" and step.impact and self.waits:
            self._state.replacing[step.name] = None
        if step.action in ("update", "create") and step.name:
            (self._state.updated if step.action == "update" else self._state.created).append(step.name)
        self._state.release.note(step)

    def _before_new_ports(self, step: Step) -> Step:
        """If the step changes ports: note which ones answer, and renew the virtual IP if necessary."""
        if step.action == "create" and step.name and new_ports({}, step.call.body):
            self._demand_ports(step.name)
        elif step.action == "update" and step.name in self._verification.recorded & self._verification.judged:
            self._demand_ports(step.name, self._verification.excused_ports(step.name))
        if step.action not in ("update", "rollback") or not step.name:
            return step
        service, renews = self.listed.by_name[step.name], isinstance(step.call, PortChange)
        old, new = (read_ports(mesh_ports(spec.get("EndpointSpec"))) for spec in (service["Spec"], step.call.body))
        is_tested = renews or old != new or (self._verification.tests_ports and new_ports(service["Spec"], step.call.body))
        # with a remote docker_host, the addresses of the nodes say nothing here
        if is_tested and step.action == "update" and self.waits and self.engine.on_this_host:
            self.waiting.ports.begin(service, self.listed.addresses())
        return renew_virtual_ip(self.engine, step, service["ID"], self.listed.mesh) if renews and self.listed.mesh else step

    def _demand_ports(self, name: str, excused: Collection[int] = ()) -> None:
        if self._verification.tests_ports and self.engine.on_this_host:
            self.waiting.ports.demand(name, self.listed.addresses(), excused)

    def settled(self, awaited: str, found: Services) -> bool:
        names = awaited_rollbacks(awaited)
        if not names:
            name = awaited.removeprefix("updated:")
            return name in found.stuck or not any(updating(item) for item in found.items if item.name == name)
        progress = [continue_update(self, self.listed.by_name[service.name], service)[0] for service in self._progress(names)]
        remaining = open_rollbacks(awaited, progress)
        self._verification.forget(set(names).difference(service.name for service in remaining))
        if remaining and all(service.updating == "rollback_paused" for service in remaining):
            raise NotReady(f"Docker has paused the rollback of service {', '.join(service.name for service in remaining)}, too")
        return not remaining

    def wait_status(self, awaited: str, found: Services) -> str:
        remaining = open_rollbacks(awaited, self._progress(awaited_rollbacks(awaited)))
        return "; ".join(f"the rollback of {service}" for service in remaining)

    def pending(self, found: Services) -> Sequence[str]:
        self._look_for_others(found)
        stopping = self.waiting.removed_tasks(self.engine, self.deadline, monotonic()) if self._state.removed and self.waits else ()
        if stopping:
            return stopping
        changed = self._state.changed
        names = [name for name in self.awaited if name in changed or not self._context.only_changed]
        # an old release that fails its checks must not stop the later changes of a playbook
        resumed = () if self._verification.is_compared else self._state.resumed
        checked = () if self._context.skip_checks else (*self._state.updated, *self._state.created, *resumed)
        protected = [name for name in self._state.updated if self.on_failure.get(name) in ROLLBACKS]
        progress = self._others.judged(self._progress(names), protected)
        progress = [self._continued(service) if service.name in self._state.updated else service for service in progress]
        # in a plan, this failure would stop all other work
        progress = progress if self._checking else list(map(self.listed.with_dead_nodes, progress))
        self.waiting.look(self.engine, self.listed, progress, checked, monotonic())
        self.waiting.read_health_checks(self.engine, self.here)
        self.waiting.read_port_causes(self.engine, self.here)
        self._state.replacing.update({name: self.clock for name, seen in self._state.replacing.items() if seen is None})
        try:
            left = unfinished(self.waiting.found, self._state.released)
        except NotReady:
            if not self._checking:
                self.waiting.find_causes(self.engine, self.listed)
            left = unfinished(self.waiting.found, self._state.released)
        left += not_started(found.items, self._state.replacing, self.clock)
        if not left and not self._checking:
            harm = self._cutovers.harm(self.listed)
            self._cutovers.complete(self.listed)
            self._verification.complete(set(names).difference(self._failing_checks))
            if self.waits:
                self._history.close(names)
            if harm:
                raise SwarmError(harm)
        return left

    def _look_for_others(self, found: Services) -> None:
        def requested() -> dict[str, Document]:
            steps = plan_services(self.requested, found).steps
            updates = [step for step in steps if step.action == "update" and _changes_service(step)]
            return {step.name: self._records.comparable(step.call.body) for step in updates}

        names = [name for name in self.awaited if name not in self._state.rolled_back]
        if names and not self._checking and not self.assumed:
            self._others.look(names, {*self._state.updated, *self._state.created}, self._records.services, requested)

    @property
    def _overruled(self) -> list[str]:
        return [service.name for service in self.waiting.found if service.overruled]

    def _continued(self, found: Progress) -> Progress:
        # a continued rollback would look like a successful update, so the run first fails
        if found.updating != "paused":
            return found
        progress, has_continued = continue_update(self, self.listed.by_name[found.name], found)
        if has_continued:
            self._state.replacing[found.name] = None
            self._module.warn(continued_warning(found.name))
        return progress

    def unchanged(self) -> bool:
        # the monitor time of a task ends without a change of the task
        monitored = max((service.monitor_left for service in self.waiting.found), default=0)
        if monitored and monotonic() >= self._read_at + monitored:
            return False
        return self.listed.still_starting({service.name for service in self.waiting.found if not service.done}, bool(monitored))

    def progress_lines(self) -> Mapping[str, str]:
        watch = self.watch or Watch()
        return watch.lines if self._must_stay else self.waiting.lines(watch)

    def rollback(self, found: Services) -> tuple[Sequence[Step], Sequence[str]]:
        policies = self._cutovers.policies(self.on_failure)
        own = [service for service in self.waiting.found if not service.overruled]
        updated = [name for name in self._state.updated if name not in self._overruled]
        steps, additions = plan_rollback(found.items, own, policies, updated, self._state.created, self._verification.ways_back(updated))
        steps = self._cutovers.rollbacks(steps, self.listed, updated)
        if self._overruled:
            additions.append("The run leaves this change in place. To keep it, put it into the inventory, which the next run applies")
        returning = {step.name for step in steps}
        # a record that stays costs the next run only a check
        with suppress(SwarmError):
            self._verification.after_failure({service.name for service in self.waiting.found if service.done} - returning)
        rolled_back = [f"Service {name} is rolled back to its previous version" for name in self.waiting.paused]
        return steps, [*additions, *rolled_back]

    def apply_results(self) -> Mapping[str, Any]:
        for warning in self.waiting.warnings():
            self._module.warn(warning)
        rolled_back = {}
        # the Engine can be the reason for the failure
        with suppress(SwarmError):
            rolled_back = {service.name: service for service in self._progress(self._state.rolled_back)}
        results = self.waiting.results(self.engine, self.here, self._state.released, rolled_back, self._verification.is_cli_rollback_safe)
        undone = self.waiting.undone(self._state.released)
        returned = [service.name for service in undone if service.updating.startswith("rollback")]
        failed = [service.name for service in undone]
        release = replace(self._state.release, returned=[*returned, *self._state.rolled_back], failed=failed, overruled=self._overruled)
        records = self._verification.records
        release.unverified = sorted(records.keys() & self._state.taken)
        release.baselines = [{"service": name, "before": dict(records[name].before)} for name in release.unverified]
        return results if release == Release() else {**results, "_release": asdict(release)}

    def show(self, state: Services) -> Mapping[str, Any]:
        return {item.name: show(SERVICE, item.values) for item in state.items}

    def results(self, state: Services) -> Mapping[str, Any]:
        pinned = {item.name for item in self.requested.items if item.values.get("pinned") is True}
        listed = []
        for item in self._requested(state):
            values = item.values if item.name in pinned else own_options(item.values)
            listed.append({"name": item.name, **show(SERVICE, values)})
        return {"services": listed, **self.final_results(state)}

    def final_results(self, found: Services) -> Mapping[str, Any]:
        ports = {item.name: read_ports((item.document.get("Endpoint") or {}).get("Ports") or ()) for item in self._requested(found)}
        return {"ports": {name: show_ports(published) for name, published in ports.items()}}

    def _requested(self, state: Services) -> list[Item]:
        by_name = {item.name: item for item in state.items}
        return [by_name[entry.name] for entry in self.requested.items if entry.name in by_name]
