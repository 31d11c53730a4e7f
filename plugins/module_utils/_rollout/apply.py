# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, updates and removes services, and waits until they run."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from time import monotonic
from typing import Any

from .._core.errors import InvalidOption, NotReady, SwarmError
from .._core.item import Item, parse_items
from .._core.plan import Call, Plan, Step
from .._core.progress import Watch
from .._core.table import Document, argument_spec, check_api, dig, show
from .._engine import client
from .._membership.apply_manager import ManagerWork
from .._registries.image_references import with_references
from .._registries.logins import Logins, NewCredentials
from .._registries.pulls import deployed_digest, image_of
from .._registries.registry import credentials, registry_options
from .._secrets.digest import SALT_BYTES
from .._secrets.use import CAN_ROLL_BACK
from .._services.check import check_service
from .._services.image_names import host, registry_of
from .._services.model import SERVICE, forced_updates, is_job, read_service
from .._services.mounts import without_defaults
from .._services.ports import read_ports, show_ports
from .._services.spec import has_placement, with_placement
from .._services.suspended_ports import mesh_ports
from .._services.tasks import moved_tasks
from .apply_ports import VirtualIP
from .apply_wait import Waiting
from .convergence import Progress, not_started, unfinished
from .impact import tasks_text
from .old_objects import ContentRemoval
from .on_failure import (
    POLICIES,
    ROLLBACKS,
    ROLLED_BACK,
    RUNS,
    found_paused,
    plan_rollback,
    requested_rollbacks,
    rollback_ended,
    with_on_failure,
)
from .plan import RequestedServices, Services, plan_services, updating
from .port_change import PortChange
from .read import ServiceList, tasks_held
from .read_data import DataReader
from .read_pulls import PullTests
from .release import Release


class ServicesWork(ManagerWork[Services]):
    """The services in the options of the module."""

    def __init__(self, module: Any) -> None:
        entries = with_references(module.params["services"], module.params["image_references"])
        self.on_failure = {entry["name"]: str(entry["on_failure"]) for entry in entries}
        items = tuple(with_on_failure(item, self.on_failure[item.name]) for item in parse_items(SERVICE, entries, "services"))
        for item in items:
            check_service(item)
        self._credentials = credentials(module.params["registries"])
        self._module = module
        self.waits = bool(module.params["wait"])
        self.only_possible = bool(module.params["only_possible"])
        self.awaited: list[str] = [item.name for item in items if item.state == "present"] if self.waits else []
        self.listed: ServiceList | None = None
        self.watch = Watch.read(module.params["_progress"])
        continued = bool(self.watch and self.watch.until is not None)
        self._continue(self.watch.kept if self.watch else {}, _failure_timeouts(items, entries))
        self.requested = RequestedServices(
            items,
            module.params["exclusive"],
            exact=frozenset(entry["name"] for entry in entries if entry["exact"]),
            recreate=frozenset(entry["name"] for entry in entries if entry["recreate"]),
            stacks={entry["name"]: entry["stack"] for entry in entries if entry["stack"]},
            supersede=module.params["supersede_updates"],
            force=self.counts,
            wait_timeout=float(module.params["wait_timeout"]) if self.waits else None,
            logins=Logins(self._credentials, {host(each["server"]) for each in module.params["registries"] if each["resend"]}),
            **_planned(module.params["planned"] if module.check_mode else {}),
        )
        # after the removal of a service, the module must create it again
        self.uninterruptible = bool(self.requested.recreate)
        # a run that continues a wait does not force another update
        self.forced = frozenset(entry["name"] for entry in entries if entry["force"] and not continued)
        self._announced: dict[str, Sequence[str] | None] = {}
        self._ids: dict[str, str] = {}
        self._specs: dict[str, Document] = {}
        self._broken: frozenset[str] = frozenset()
        self._pulls: PullTests | None = None
        self._tests_images = not (self.watch and self.watch.applied)
        self._untested = {entry["name"] for entry in entries if entry["check_image"] is False}
        super().__init__(module, "services")
        self._data = DataReader(self.engine, module.params["_backups"])
        # in the plan for a new host, no Engine is installed yet
        api = getattr(self.engine, "services_api", client.SERVICES_API)
        for item in items:
            check_api(SERVICE, {**item.values, "mounts": without_defaults(item.values.get("mounts") or ())}, api, item.where)

    def _continue(self, kept: dict[str, Any], timeouts: Mapping[str, int | None]) -> None:
        """The state that the runs of one wait share."""
        self.removed: list[str] = kept.setdefault("removed", [])
        self.updated: list[str] = kept.setdefault("updated", [])
        self.created: list[str] = kept.setdefault("created", [])
        self.replacing: dict[str, float | None] = kept.setdefault("replacing", {})
        self.waiting = Waiting(kept, timeouts, bool(self._module.params["logs"]), self._module.params["_checks"])
        self.release = Release(**kept.setdefault("release", asdict(Release())))
        self.rolled_back: list[str] = kept.setdefault("rolled_back", [])
        self.counts: dict[str, int] = kept.setdefault("forced", {})

    def read(self) -> Services:
        if not self.on_manager():
            return Services()
        self._read_at = monotonic()
        self.listed = ServiceList(self.engine)
        services = self.listed.services(self.requested)
        self._ids.update({item.name: item.id for item in services.items})
        self._specs = {item.name: item.document["Spec"] for item in services.items}
        self._broken = services.broken
        former = {item.name: item for item in services.items if item.name in self.requested.recreate}
        present = [item for item in self.requested.items if item.state == "present"]
        logins = self.requested.logins.with_labels(present, {item.name: item for item in services.items}, secrets.token_bytes(SALT_BYTES))
        self.requested = replace(self.requested, former={**self.requested.former, **former}, logins=logins)
        if self.forced:
            self.counts.update({item.name: forced_updates(item.document) + 1 for item in services.items if item.name in self.forced})
            self.forced = frozenset()
        services = replace(services, data=self._data.read(self.listed, present))
        # an entry that only scales a service, or waits for it, replaces no task
        defined = {item.name for item in present if {"image", "publish"} & set(item.values)}.difference(self.updated, self.created)
        return services if self.watch and self.watch.applied else replace(services, stale=self.listed.stale(defined, self._announced))

    def plan(self, found: Services) -> Plan[Services]:
        plan = self.with_assumption(plan_services(self.requested, found, self.assumed))
        if self._tests_images and not plan.problems and not self.assumed:
            plan = self._with_tested_images(plan)
        changed = {*(step.name for step in plan.steps), *self.updated, *self.created, *self.rolled_back}
        paused = {item.name for item in found.items if dig(item.document, ("UpdateStatus", "State")) == "paused"}
        names = [name for name in self.awaited if name in paused - changed and self.on_failure[name] in ROLLBACKS]
        rollbacks = found_paused(found.items, self._progress(names))
        requested = [name for name in self._module.params["_roll_back"] if name not in self.rolled_back]
        rollbacks += requested_rollbacks(found.items, self._progress(requested), requested)
        if self._checking:
            for step in plan.steps:
                self.release.note(step)
        return replace(plan, steps=(*plan.steps, *rollbacks))

    def _with_tested_images(self, plan: Plan[Services]) -> Plan[Services]:
        """Return the plan with what the registries say about its images and credentials."""
        if self._pulls is None:
            self._pulls = PullTests(self.engine, self.requested.logins, self.here)
        entries = [item for item in self.requested.items if item.state == "present" and item.name not in self._untested]
        return self._pulls.tested(plan, entries, self._module.params["_compare_tags"])

    def _progress(self, names: Sequence[str]) -> list[Progress]:
        return self.listed.progress(names, self.clock, self.only_possible) if self.listed else []

    def apply(self, step: Step) -> None:
        if isinstance(step.call, ContentRemoval):
            super().apply(step)
            return
        if step.action in ("create", "update") and step.name:
            step = self._before_change(step)
        if step.action == "rollback" and step.name not in (*self.updated, *self._module.params["_roll_back"]):
            self.waiting.note_paused(self._progress([step.name])[0])
        super().apply(self._with_credentials(self._before_new_ports(self._with_safe_previous(step))))
        self.waiting.restart()
        self._record(step)

    def _before_change(self, step: Step) -> Step:
        """Note which checks pass before a service is created or updated. Return the step with the digest of its image."""
        self._tests_images = False
        if self.listed and not self._module.params["_skip_checks"]:
            self.waiting.checks.begin(self.engine, self.awaited, self.listed.documents)
        old_spec = self._specs.get(step.name, {})
        # an entry without an image adds no label to the service of another client
        has_image = any(item.name == step.name and "image" in item.values for item in self.requested.items)
        if self._pulls and (has_image or deployed_digest(old_spec)):
            return self._pulls.labeled(step, old_spec)
        return step

    def _record(self, step: Step) -> None:
        """Note an applied step."""
        if step.action == "rollback":
            self.rolled_back.append(step.name)
        if step.action == "remove":
            self.removed.append(self._ids[step.name])
        if step.action == "update" and step.impact:
            self.replacing[step.name] = None
        if step.action in ("update", "create") and step.name:
            (self.updated if step.action == "update" else self.created).append(step.name)
        self.release.note(step)

    def _with_safe_previous(self, step: Step) -> Step:
        """Return a step after preparing the spec that a rollback of it restores.

        This spec must have the section Placement (see `with_placement`), and today's credentials, since the old ones can be revoked.
        """
        if self.listed is None or step.action not in ("create", "update") or not step.name:
            return step
        call = replace(step.call, body=with_placement(step.call.body))
        service = self.listed.by_id[self._ids[step.name]] if step.action == "update" else None
        renews = service is not None and self._can_send_credentials_first(step, service)
        # a change of the ports adds the section on its way
        if service is None or (not renews and (has_placement(service["Spec"]) or isinstance(call, PortChange))):
            return replace(step, call=call)
        if not has_placement(step.call.body) or is_job(service):
            return step
        # this spec becomes the previous one
        first = replace(step, call=replace(call, body=with_placement(service["Spec"])))
        if renews:
            first = self._with_credentials(replace(step, call=replace(call, body=self.requested.logins.labeled(service["Spec"]))))
        super().apply(first)
        (updated,) = self.engine.get("/services", {"filters": {"id": [service["ID"]]}})
        return replace(step, call=replace(call, query={"version": updated["Version"]["Index"]}))

    def _can_send_credentials_first(self, step: Step, service: Document) -> bool:
        """Return whether a step changes credentials and more, and an update of the credentials alone would replace no task."""
        if isinstance(step.call, NewCredentials) or is_job(service) or not has_placement(service["Spec"]):
            return False
        if step.name in self._broken or dig(service, ("UpdateStatus", "State")) in CAN_ROLL_BACK:
            return False
        registry = registry_of(image_of(service["Spec"]))
        if registry != registry_of(image_of(step.call.body)) or not self.requested.logins.may_differ(registry, read_service(service)):
            return False
        return not (self.listed and moved_tasks(service, self.listed.tasks([service["ID"]])[service["ID"]]))

    def _before_new_ports(self, step: Step) -> Step:
        """If the step changes ports of the routing mesh: note which ones answer, and renew the virtual IP if necessary."""
        if self.listed is None or step.action not in ("update", "rollback") or not step.name:
            return step
        service, renews = self.listed.by_id[self._ids[step.name]], isinstance(step.call, PortChange)
        differs = bool(mesh_ports(step.call.body.get("EndpointSpec"))) != bool(mesh_ports(service["Spec"].get("EndpointSpec")))
        # with a remote docker_host, the addresses of the nodes say nothing here
        if (renews or differs) and step.action == "update" and self.waits and self.engine.on_this_host:
            self.waiting.ports.begin(service, self.listed.addresses())
        return VirtualIP(self.engine, step, self.listed.mesh).renewed() if renews and self.listed.mesh else step

    def _with_credentials(self, step: Step) -> Step:
        """The step with the credentials for the image of the service, if there are any."""
        body = step.call.body if isinstance(step.call, Call) else None
        image = dig(body, ("TaskTemplate", "ContainerSpec", "Image")) or ""
        auth = self._credentials.get(registry_of(image), "") if image else ""
        return replace(step, call=replace(step.call, auth=auth)) if auth else step

    def settled(self, awaited: str, found: Services) -> bool:
        if awaited.startswith(ROLLED_BACK):
            return rollback_ended(awaited, found.items)
        if awaited.startswith(RUNS):
            return all(each.done for each in self._progress([awaited.removeprefix(RUNS)]))
        return not any(updating(item) for item in found.items if awaited == f"updated:{item.name}")

    def pending(self, found: Services) -> Sequence[str]:
        running = tasks_held(self.engine, self.removed) if self.removed and self.waits else 0
        if running:
            return [f"{tasks_text(running)} of removed services still running"]
        if self.listed is None:
            return []
        changed = {*self.updated, *self.created, *self.rolled_back}
        names = [name for name in self.awaited if name in changed or not self._module.params.get("_only_changed")]
        checked = () if self._module.params["_skip_checks"] else (*self.updated, *self.created)
        self.waiting.look(self.engine, self.listed, self._progress(names), checked, monotonic())
        since = {name: self.clock if seen is None else seen for name, seen in self.replacing.items()} if self.waits else {}
        self.replacing.update(since)
        try:
            left = unfinished(self.waiting.found, self.updated)
        except NotReady:
            if not self._checking:
                self.waiting.find_causes(self.engine, self.listed)
            left = unfinished(self.waiting.found, self.updated)
        return [*left, *not_started(found.items, since, self.clock)]

    def unchanged(self) -> bool:
        # the monitor time of a task ends without a change of the task
        monitored = max((each.monitor_left for each in self.waiting.found), default=0)
        if self.listed is None or (monitored and monotonic() >= self._read_at + monitored):
            return False
        return self.listed.still_starting({each.name for each in self.waiting.found if not each.done}, bool(monitored))

    def progress_lines(self) -> Mapping[str, str]:
        shown = self.watch.lines if self.watch else {}
        return {each.name: each.line for each in self.waiting.found if not each.done or each.name in shown}

    def rollback(self, found: Services) -> tuple[Sequence[Step], Sequence[str]]:
        steps, additions = plan_rollback(found.items, self.waiting.found, self.on_failure, self.updated, self.created)
        return steps, [*additions, *(f"Service {name} is rolled back to its previous version" for name in self.waiting.paused)]

    def apply_results(self) -> Mapping[str, Any]:
        for warning in self.waiting.warnings():
            self._module.warn(warning)
        rolled_back = {}
        # the Engine can be the reason for the failure
        with suppress(SwarmError):
            rolled_back = {service.name: service for service in self._progress(self.rolled_back)}
        results = self.waiting.results(self.engine, self.here, self.updated, rolled_back)
        undone = self.waiting.undone(self.updated)
        returned = [service.name for service in undone if service.updating.startswith("rollback")]
        release = replace(self.release, returned=[*returned, *self.rolled_back], failed=[service.name for service in undone])
        return results if release == Release() else {**results, "_release": asdict(release)}

    def show(self, state: Services) -> Mapping[str, Any]:
        return {item.name: show(SERVICE, item.values) for item in state.items}

    def results(self, state: Services) -> Mapping[str, Any]:
        listed = [{"name": item.name, **show(SERVICE, item.values)} for item in self._requested(state)]
        return {"services": listed, **self.final_results(state)}

    def final_results(self, found: Services) -> Mapping[str, Any]:
        ports = {item.name: read_ports((item.document.get("Endpoint") or {}).get("Ports") or ()) for item in self._requested(found)}
        return {"ports": {name: show_ports(each) for name, each in ports.items()}}

    def _requested(self, state: Services) -> list[Item]:
        names = {item.name for item in self.requested.items}
        return [item for item in state.items if item.name in names]


def _failure_timeouts(items: Sequence[Item], entries: Sequence[Mapping[str, Any]]) -> dict[str, int | None]:
    """The option `failure_timeout` by service. Raises InvalidOption."""
    for item, entry in zip(items, entries):
        if (entry["failure_timeout"] or 0) < 0:
            raise InvalidOption(f"{item.where}.failure_timeout", "seconds, or 0 to wait until wait_timeout", entry["failure_timeout"])
    return {entry["name"]: entry["failure_timeout"] for entry in entries}


def _planned(option: Mapping[str, Any]) -> dict[str, Any]:
    """The option `planned` for the planner."""
    kinds = [kind for kind in ("networks", "secrets", "configs") if kind in option]
    newest = {kind: {str(name): str(found) for name, found in (option.get(f"newest_{kind}") or {}).items()} for kind in kinds}
    encryption = {str(name): bool(value) for name, value in (option.get("_encrypted") or {}).items()}
    return {"planned": {kind: frozenset(option[kind] or ()) for kind in kinds}, "newest": newest, "planned_encryption": encryption}


def options() -> dict[str, Any]:
    """The argument spec of the module."""
    names = {"type": "list", "elements": "str", "default": []}
    suboptions: dict[str, Any] = {
        **client.named_item(),
        "exact": {"type": "bool", "default": False},
        "recreate": {"type": "bool", "default": False},
        "stack": {"type": "str"},
        "force": {"type": "bool", "default": False},
        "on_failure": {"type": "str", "choices": POLICIES, "default": "fail"},
        # an approved plan compares the options that have a default
        "failure_timeout": {"type": "int", "default": None},
        "check_image": {"type": "bool"},
        **argument_spec(SERVICE),
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "services": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "exclusive": {"type": "bool", "default": False},
        "supersede_updates": {"type": "bool", "default": False},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        "image_references": {"type": "dict", "default": {}},
        # names of secrets, not their contents
        "planned": {
            "type": "dict",
            "default": {},
            "options": {
                "networks": dict(names),
                "secrets": {**names, "no_log": False},
                "configs": dict(names),
                "newest_secrets": {"type": "dict", "default": {}, "no_log": False},
                "newest_configs": {"type": "dict", "default": {}},
                "_encrypted": {"type": "dict"},
            },
        },
        "wait": {"type": "bool", "default": True},
        "only_possible": {"type": "bool", "default": False},
        "logs": {"type": "bool"},
        "_backups": {"type": "list", "elements": "dict", "default": []},
        "_progress": {"type": "dict"},
        "_only_changed": {"type": "bool", "default": False},
        "_compare_tags": {"type": "bool", "default": False},
        "_roll_back": dict(names),
        "_skip_checks": {"type": "bool", "default": False},
        "_checks": {"type": "list", "elements": "dict", "default": []},
    }
