# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects the records of releases with the module `services`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, parse
from ..spec.model import SERVICE
from .earlier_release import Rollback, find_rollback, rolled_back_spec, with_old_contents
from .history import Deploy, kept_values, members, record_of, recorded_spec
from .plan import RequestedServices, Services, plan_services
from .read import ServiceList


class History:
    """The releases of the services in the options of the module."""

    def __init__(self, entries: Sequence[Mapping[str, Any]]) -> None:
        self._deploys = {entry["name"]: Deploy(**entry["_deploy"]) for entry in entries if entry["_deploy"]}
        self._returning = [entry["name"] for entry in entries if entry["_earlier_release"]]
        self._reruns = {}
        for entry in entries:
            deploy = self._deploys.get(entry["name"])
            if deploy and deploy.rerun:
                self._reruns[entry["name"]] = {**entry, **deploy.rerun}
        self._rollback = Rollback()
        self._services: dict[str, Document] = {}

    def read(self, listed: ServiceList, requested: RequestedServices) -> tuple[RequestedServices, Services]:
        """Return the requested and the current services. An entry of the playbook rollback gets the options of its earlier release."""
        requested = replace(requested, needs_contents=bool(self._returning))
        found = listed.services(requested)
        if self._returning:
            current = {item.name: item for item in found.items}
            sources = {name: _sources(listed, current[name]) for name in self._returning if name in current}
            self._rollback = find_rollback(self._returning, found, sources)
            requested = replace(requested, items=tuple(self._rollback.entry(item, current) for item in requested.items))
            found = with_old_contents(listed.services(requested))
        self._services = {item.name: item.document for item in found.items}
        return requested, found

    def with_reruns(self, requested: RequestedServices, found: Services) -> RequestedServices:
        """Return the request in which a job that runs again, as for a new secret, has the release of the services."""
        if not self._reruns:
            return requested
        changing = {step.name for step in plan_services(requested, found).steps}
        items = {item.name: item for item in requested.items}
        for name in changing.intersection(self._reruns):
            entry = self._reruns.pop(name)
            self._deploys[name] = Deploy(**entry["_deploy"])
            items[name] = replace(items[name], values=parse(SERVICE, entry, items[name].where))
        return replace(requested, items=tuple(items.values()))

    def explained(self, plan: Plan[Services], has_begun: bool) -> Plan[Services]:
        """Return the plan with what the records say about it. Once a rollback `has_begun`, they describe its own result."""
        rollback = replace(self._rollback, warnings=[]) if has_begun else self._rollback
        return rollback.explained(replace(plan, problems=(*self._outdated_values(), *plan.problems)))

    def _outdated_values(self) -> list[Problem]:
        """Find the variables of `keep_env` that another deploy has changed since this run read them, as during a wait in the queue."""
        problems = {}
        for name, deploy in self._deploys.items():
            if not deploy.inherited or name not in self._services:
                continue
            stack = stack_of(self._services[name])
            kept = kept_values(members(self._services[name], self._services.values()))
            for variable in deploy.inherited:
                if kept.get(variable) not in (None, deploy.values.get(variable)):
                    reason = f"its last deploy has set {variable} to {kept[variable]}, and this run would undo that"
                    problems[stack, variable] = Problem(f"stack {stack}", reason, "run the playbook again, or set the variable in the run")
        return list(problems.values())

    def recorded(self, step: Step, unverified: Mapping[str, Document | None]) -> Step:
        """Return a step that creates or updates a service, with the record of its release. See `recorded_spec` for `unverified`."""
        after = step.call.body
        if step.name in self._rollback.values:
            spec: Document = rolled_back_spec(after)
        else:
            before = self._services[step.name]["Spec"] if step.action == "update" else None
            group = members(self._services.get(step.name, {"Spec": after}), self._services.values())
            spec = recorded_spec(before, after, self._deploys.get(step.name), group, unverified)
        return replace(step, call=replace(step.call, body=spec))


def _sources(listed: ServiceList, service: Item) -> list[Document]:
    """Return where Docker keeps earlier values: in the previous spec until the next update, and in its history of tasks."""
    if not record_of(service.document["Spec"]).private:
        return []
    tasks = listed.tasks([service.id])[service.id]
    return [service.document.get("PreviousSpec") or {}, *({"TaskTemplate": task["Spec"]} for task in tasks)]
