# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, recreates, starts and removes the containers of this host."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Any

from ..._base.core.commands import Commands
from ..._base.core.context import ContainersContext
from ..._base.core.errors import EngineError, SwarmError
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step, Wait
from ..._base.core.table import check_api, show
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.system.host import Host
from ..._networks.attachments.apply import named_error
from ..._networks.attachments.plan import Attachments
from ..._networks.attachments.read import NetworkReader
from ..http_checks.silent_ports import ANSWER_SECONDS, silent_lines
from ..progress.failures import FAILURE_TIMEOUT
from ..registries.registry import credentials
from ..spec.mounts import without_defaults
from .apply_answers import is_unverified, note_release, owed_ports
from .apply_change import Changes
from .model import CONTAINER, check_sysctls, parse_containers
from .plan import Change, Containers, RequestedContainers, is_broken, is_running, plan_containers, plan_port_tests, unready
from .read import ContainerReader
from .read_silent_ports import find_silent_ports
from .whole import Whole


def _test_step(name: str) -> Step:
    description = f"test the ports of container {name}: an earlier run did not verify them"
    return Step("wait", f"container {name}", description, Wait("they answer"), name=name)


def _fault(container: Item) -> Problem:
    reason = unready(container).replace(f"container {container.name}", "it", 1)
    return Problem(f"container {container.name}", f"{reason}, and this run does not change it", f"See `docker logs {container.name}`")


class ContainersWork(Reconciliation[Containers]):
    """The requested containers."""

    def __init__(self, module: Any) -> None:
        entries = module.params["containers"]
        recreate = frozenset(entry["name"] for entry in entries if entry["recreate"])
        logins = credentials(module.params["registries"])
        self._context = ContainersContext.of(module.params)
        defined_by = {entry["name"]: entry["_defined_by"] for entry in entries if entry["_defined_by"]}
        whole = Whole({entry["name"] for entry in entries if entry["exact"]}, defined_by, self._context.attached)
        self.requested = RequestedContainers(parse_containers(entries), recreate, logins, self._context.availability, whole)
        self.engine = client.connect(module.params)
        for item in self.requested.items:
            check_api(CONTAINER, {**item.values, "mounts": without_defaults(item.values.get("mounts") or ())}, self.engine.api, item.where)
        self.deadline = float(module.params["wait_timeout"])
        self._containers = ContainerReader(self.engine)
        self._changes = Changes(self.engine, self._containers, self.deadline, self._context.compares, self._context.served)
        self._networks = NetworkReader(self.engine, module.params, module.check_mode)
        self._changed: set[str] = set()
        self._requires_answer = self._context.requires_answer and self.engine.on_this_host

    def read(self) -> Containers:
        found = self._containers.all(self.requested.items)
        # these are no leftovers of an interrupted run
        items = {name: item for name, item in found.items.items() if item.id not in self._changes.waiting.values()}
        return replace(found, items=items, networks=Attachments({}, *self._networks.read()))

    def plan(self, found: Containers) -> Plan[Containers]:
        if self._context.unjudged:
            return plan_port_tests(self.requested, found, self._changed)
        plan = plan_containers(self.requested, found)
        for step in plan.steps:
            # a container of an older Engine keeps its sysctls until it is recreated
            if step.action in ("create", "replace"):
                check_sysctls(step.call.entry, self.engine.api)
        planned = {step.name for step in plan.steps} | self._changed
        running = [name for name, item in plan.after.items.items() if name not in planned and is_running(item)]
        tests = [_test_step(name) for name in running if self._requires_answer and is_unverified(name)]
        faults = [_fault(found.items[name]) for name in self._broken_before(found, planned)]
        return replace(plan, steps=(*plan.steps, *tests), faults=(*plan.faults, *faults))

    def _broken_before(self, found: Containers, changed: Collection[str]) -> list[str]:
        """Return the containers that fail, and that the run cannot mend. The change of an earlier one can, as that of their database."""
        untouched = takewhile(lambda entry: entry.name not in changed, self.requested.items)
        names = [entry.name for entry in untouched if entry.state == "present" and entry.name in found.items]
        return [name for name in names if is_broken(found.items[name])]

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError."""
        self._networks.changed = True
        self._changed.add(step.name)
        try:
            if isinstance(step.call, Commands):
                Host().do(step.call)
            elif isinstance(step.call, Change):
                if self._requires_answer:
                    note_release(self.engine, step)
                self._changes.apply(step)
            elif not isinstance(step.call, Wait):
                self.engine.transfer(step.call, self.deadline)
        except EngineError as error:
            raise named_error(step, error) from None
        self.uninterruptible = bool(self._changes.displaced)

    def pending(self, found: Containers) -> Sequence[str]:
        running = [found.items[entry.name] for entry in self.requested.items if entry.state == "present" and entry.name in found.items]
        broken = self._broken_before(found, self._changed)
        return [] if self._context.unjudged else [*filter(None, (unready(item) for item in running if item.name not in broken))]

    def apply_results(self) -> Mapping[str, Any]:
        restored = [f"container {name}" for name in self._changes.restored]
        return {"_restored": restored} if restored else {}

    def show(self, state: Containers) -> Mapping[str, Any]:
        return {name: {**show(CONTAINER, item.values), "running": is_running(item)} for name, item in state.items.items()}

    def results(self, state: Containers) -> Mapping[str, Any]:
        shown = self.show(state)
        names = [item.name for item in self.requested.items if item.name in shown]
        return {"containers": [{"name": name, **shown[name]} for name in names]}

    def final_results(self, found: Containers) -> Mapping[str, Any]:
        changed = [item for name, item in found.items.items() if name in self._changed and is_running(item)]
        is_deferred = self._context.defers_ports
        if not is_deferred:
            self._changes.judge_ports()
        accepted = [item for item in changed if item.name not in self._changes.waiting and self.engine.on_this_host]
        new = [item for item in accepted if self._requires_answer and is_unverified(item.name)]
        limit = min(FAILURE_TIMEOUT, self.deadline)
        dead = owed_ports(self.engine, new, *((ANSWER_SECONDS, 0) if is_deferred else (limit, self.deadline - limit)))
        lines = silent_lines(find_silent_ports(self.engine, [item for item in accepted if item not in new], ANSWER_SECONDS))
        if is_deferred and (dead or lines or self._changes.waiting):
            later = {"_unjudged": [item.name for item in changed], "_served": sorted(self._changes.served)}
            return {**self.results(found), "_later": later}
        if dead:
            advice = "The container keeps running. If it is still starting, wait, and run again without a change."
            raise SwarmError("\n".join([*silent_lines(dead), *lines, advice]))
        return {**self.results(found), "_silent_ports": lines} if lines else self.results(found)
