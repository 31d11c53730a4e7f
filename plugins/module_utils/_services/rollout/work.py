# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the parts of one run share."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial
from threading import Lock
from time import monotonic
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step
from ..._base.core.progress import Watch
from ..._base.core.table import Document, check_api
from ..._base.engine import client
from ..._cluster.membership.apply_manager import ManagerWork
from ..local_data.read_data import DataReader
from ..planner.model import Services
from ..planner.plan import plan_services
from ..progress.read import ServiceList
from ..progress.service_progress import Progress
from ..registries.read_pulls import PullTests
from ..releases.apply_history import Recording
from ..releases.apply_verification import Verification
from ..releases.other_clients import OtherClients
from ..releases.read_history import Records
from ..releases.unverified import CHECK
from ..spec.image_names import with_references
from ..spec.model import SERVICE
from ..spec.mounts import without_defaults
from ..spec.read_listeners import known_listeners
from ..waiting.apply_wait import Waiting
from ..waiting.state import RunState
from .apply_cutovers import Cutovers
from .read_images import Images
from .read_options import failure_timeouts, requested_services


def changes_service(step: Step) -> bool:
    """Whether a step belongs to the release of a service."""
    return step.action in ("create", "update", "remove", CHECK) and step.item == f"service {step.name}"


class Rollout(ManagerWork[Services]):
    """The services in the options of the module, and what this run knows of them. `listed` and `records` are those of the last read."""

    records: Records

    def __init__(self, module: Any) -> None:
        entries = with_references(module.params["services"], module.params["image_references"])
        self.on_failure = {entry["name"]: str(entry["on_failure"]) for entry in entries}
        self.module = module
        self.context = ServicesContext.of(module.params)
        self.watch = Watch.read(self.context.progress)
        self.state = RunState.of(self.watch)
        self.requested = replace(requested_services(module.params, entries, module.check_mode), force=self.state.forced)
        items = self.requested.items
        self.waiting = Waiting(self.state, failure_timeouts(items, entries), bool(module.params["logs"]), self.context)
        self.waits = bool(module.params["wait"])
        self.awaited: list[str] = [item.name for item in items if item.state == "present"] if self.waits else []
        # after the removal of a service, the module must create it again
        self.uninterruptible = bool(self.requested.recreate)
        # only the first read forces updates, and no run that continues a wait
        continued = bool(self.watch and self.watch.until is not None)
        self.to_force = None if continued else [entry["name"] for entry in entries if entry["force"]]
        self.overdue: dict[str, str] = {}
        self.must_stay = False
        self.read_at = 0.0
        self.announced: dict[str, Sequence[str] | None] = {}
        self.broken: frozenset[str] = frozenset()
        self.checking = bool(module.check_mode)
        super().__init__(module, "services")
        self.timeout_name = self.context.timeout_name
        self.listed = ServiceList(self.engine, has_swarm=False)
        self.others = OtherClients(self.state.others)
        self.images = Images(entries, self.context, bool(self.watch and self.watch.applied), self._pull_tests)
        self.cutovers = Cutovers(self.engine, module.params, self.state.cutovers)
        self.listeners = cache(partial(known_listeners, self.engine, self.context.listeners))
        self.verification = Verification(module.params, items, self.state.taken, self.progress)
        self.history = Recording(entries, module.params, self.state.deployed)
        self.unrecorded: Sequence[Step] = ()
        self.recording = Lock()
        self.data = DataReader(self.engine, self.context.backups)
        # in the plan for a new host, no Engine is installed yet
        api = getattr(self.engine, "services_api", client.SERVICES_API)
        for item in items:
            check_api(SERVICE, {**item.values, "mounts": without_defaults(item.values.get("mounts") or ())}, api, item.where)

    def _pull_tests(self) -> PullTests:
        return PullTests(self.engine, lambda: self.listed.candidates, self.requested.logins, self.here)

    @property
    def failing_checks(self) -> dict[str, Problem]:
        """The services whose checks failed before their update, too. A comparison at the end of the run would judge them itself."""
        failing = {} if self.verification.is_compared else self.waiting.checks.still_failing
        # a scale in an incident does not fail for the release
        names = sorted(self.verification.judged.intersection(failing))
        return {name: Problem(f"service {name}", failing[name], "correct the service or its check") for name in names}

    def progress(self, names: Sequence[str]) -> list[Progress]:
        return [
            self.verification.with_lost_nodes(self.cutovers.judged(service, self.listed), self.listed)
            for service in self.listed.progress(names, self.clock, self.requested.only_possible)
        ]

    @property
    def overruled(self) -> list[str]:
        return [service.name for service in self.waiting.found if service.overruled]

    def of_entries(self, state: Services) -> list[Item]:
        by_name = {item.name: item for item in state.items}
        return [by_name[entry.name] for entry in self.requested.items if entry.name in by_name]

    def look_for_others(self, found: Services) -> None:
        def requested() -> dict[str, Document]:
            steps = plan_services(self.requested, found).steps
            updates = [step for step in steps if step.action == "update" and changes_service(step)]
            return {step.name: self.records.comparable(step.call.body) for step in updates}

        names = [name for name in self.awaited if name not in self.state.rolled_back]
        if names and not self.checking and not self.assumed:
            self.others.look(names, {*self.state.updated, *self.state.created}, self.records.services, requested)

    def now(self) -> float:
        """Return the time on the clock of the wait."""
        return monotonic()
