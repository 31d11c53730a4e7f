# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans several modules on one host in one run, and changes nothing."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import replace
from functools import partial
from types import SimpleNamespace
from typing import Any, Callable

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._base.core.context import split
from .._base.core.errors import EngineUnreachable, MissingLibrary, NoLeader, NotReady, SwarmError
from .._base.core.item import Item
from .._base.core.plan import Step, capped, kept_in_gap, planned, returned_effects
from .._base.core.read_placeholders import with_current_values
from .._base.core.table import write
from .._base.core.work import Module, Outcome
from .._base.engine import client
from .._base.engine.plain import reading_engine
from .._cluster.nodes.model import NODE

NEWEST = ("secrets", "configs")
LARGE_RESULTS = ("services", "networks", "nodes", "ingress_network", "_images", "containers")
"""Modules that return all their objects, which the plan of the site does not need."""


class NoEngine:
    """In place of an Engine that is not installed or not running yet: a host outside of a swarm, without any objects."""

    api = client.TESTED_API
    on_this_host = False
    calls = 0

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the answer of a new Engine."""
        return {"Swarm": {"LocalNodeState": "inactive"}} if path == "/info" else []


class OneInfo:
    """An Engine that is asked once for /info. Each module needs it, and Docker starts several programs for each answer."""

    def __init__(self, engine: client.Engine) -> None:
        self._engine = engine
        self._info: Any = None

    def __getattr__(self, name: str) -> Any:
        return getattr(self._engine, name)

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the JSON at a path."""
        if path != "/info":
            return self._engine.get(path, query)
        # a module can wait for the end of an election, or for the start of the node
        if self._info is None or not _is_settled(self._info.get("Swarm") or {}):
            self._info = self._engine.get(path)
        return deepcopy(self._info)


def _is_settled(swarm: Mapping[str, Any]) -> bool:
    return swarm.get("LocalNodeState") in ("active", "inactive") and not swarm.get("Error")


class PlannedEngine:
    """An Engine whose lists are as an earlier part of the run will leave them. `changes` has a function for each changed list, by path."""

    def __init__(self, engine: Any, changes: Mapping[str, Callable[[Any], Any]]) -> None:
        self._engine = engine
        self._changes = changes

    def __getattr__(self, name: str) -> Any:
        return getattr(self._engine, name)

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the answer of the Engine with the planned changes."""
        answer = self._engine.get(path, query)
        return self._changes[path](answer or ()) if path in self._changes else answer


def plan_entries(entries: Sequence[Mapping[str, Any]], module_of: Callable[[str], Module], engine: Any = None) -> dict[str, Any]:
    """Return the plan of each entry, by its name. An entry has a `name`, a `module` and the `options` of the module.

    All modules share one connection to the Engine. The services use the nodes, secrets and configs that were planned before them. Raises
    NoLeader while the managers elect a leader.
    With `prune`, the plan also removes the objects of these stacks whose name is not in `keep`. Its entries for them are in `pruned`.
    `unasked` has those of the stacks whose entry has no `prune`. Such objects of the stacks in `held` stay, and are faults.
    """
    phases: list[Any] = []
    plans = {entry["name"]: plan for entry, plan, _after in plan_each(entries, module_of, engine or engine_of(entries), phases)}
    if phases:
        from .._services.planner.rules import faults_after

        last = [entry["name"] for entry in entries if entry["module"] == "services"][-1]
        plans[last]["faults"] = [*plans[last].get("faults", ()), *map(str, faults_after(phases))]
    return plans


def engine_of(entries: Sequence[Mapping[str, Any]]) -> Any:
    """Return the Engine that the entries name, NoEngine if it does not answer."""
    hosts = [entry["options"]["docker_host"] for entry in entries if "docker_host" in entry["options"]]
    try:
        return OneInfo(reading_engine({"docker_host": hosts[0] if hosts else client.SOCKET, "timeout": 60}))
    except (EngineUnreachable, MissingLibrary):
        return NoEngine()


def plan_each(
    entries: Sequence[Mapping[str, Any]], module_of: Callable[[str], Module], engine: Any, phases: list[Any]
) -> Iterator[tuple[Any, Any, Any]]:
    """Yield each entry with its plan, and with the state after it. `phases` gets what `faults_after` needs of the plans of services."""
    stopped = isinstance(engine, NoEngine)
    newest: dict[str, dict[str, str]] = {}
    subnets: dict[str, Any] = {}
    for entry in entries:
        name, module, options = str(entry["name"]), str(entry["module"]), dict(entry["options"])
        if module == "attachments" and stopped:
            yield entry, _plan_unknown_containers(options["attachments"]), None
            continue
        if module == "services":
            options["planned"] = {**(options.get("planned") or {}), **newest}
            options.update(_subnets=subnets, _judged_together=True)
        pruned = _pruned(engine, entry, entry["prune"]) if entry.get("prune") else {}
        if pruned:
            own = [*options[module], *pruned[module]]
            options = {**options, **pruned, module: own}
        plan, after = _plan(module, module_of(module), options, engine, phases)
        if entry.get("held"):
            kept = (kept_in_gap(f"{module[:-1]} {each['name']}") for each in _pruned(engine, entry, entry["held"])[module])
            plan["faults"] = [*plan.get("faults", ()), *map(str, kept)]
        if pruned:
            plan["pruned"] = pruned[module]
            if module == "services" and pruned[module]:
                from .read_stacks import removable_last

                plan["removed_last"] = removable_last(engine, pruned[module])
        if module in NEWEST:
            objects = {content["name"]: content["object"] for content in plan["results"].get(module, ())}
            newest.setdefault(f"newest_{module}", {}).update(objects)
        if module in ("networks", "ingress_network") and after and plan["steps"]:
            subnets.update(_subnets_after(module, after))
        engine = _after_plan(engine, name, module, options, plan["steps"], after)
        yield entry, plan, after


def _after_plan(engine: Any, name: str, module: str, options: Mapping[str, Any], steps: Sequence[Mapping[str, Any]], after: Any) -> Any:
    """Return the Engine as the plan of an entry will leave it."""
    if module in ("services", *NEWEST) and steps:
        engine = _after_calls(engine, {step["call"] for step in steps})
    if not after:
        return engine
    if module == "nodes":
        engine = _with_nodes(engine, after)
    elif module == "volumes":
        engine = _with_volumes(engine, after.items)
    elif module == "services":
        engine = _with_services(engine, {item.name for item in after.items})
    if name in ("networks", "local_networks") and steps:
        engine = _with_networks(engine, options.get("scope", "swarm"), {item.name for item in after.items})
    return engine


def _pruned(engine: Any, entry: Mapping[str, Any], stacks: Sequence[str]) -> dict[str, Any]:
    """Return the options that remove what is no longer in the files of stacks."""
    from .read_stacks import read_unlisted

    return read_unlisted(engine, entry["module"], stacks, entry["keep"], entry.get("keep_previous") or (), entry.get("unasked"))


def _after_calls(engine: Any, calls: Collection[str]) -> PlannedEngine:
    """Return the Engine after updates overwrote previous specs, and old secrets and configs were removed."""
    from .._services.planner.old_objects import after_calls

    return PlannedEngine(engine, {path: partial(after_calls, path, calls) for path in ("/services", "/secrets", "/configs")})


def _with_nodes(engine: Any, nodes: Sequence[Item]) -> PlannedEngine:
    """Return the Engine after hosts joined, and after their labels are set."""
    documents = [{"ID": node.id, "Version": {"Index": 0}, **write(NODE, node.values, node.document)} for node in nodes]
    return PlannedEngine(engine, {"/nodes": lambda _listed: documents})


def _with_volumes(engine: Any, volumes: Mapping[str, Item]) -> PlannedEngine:
    """Return the Engine after its volumes were created. Those on a share are no local data."""
    from .._services.volumes.model import VOLUME

    documents = [{"Name": name, **write(VOLUME, volume.values, volume.document)} for name, volume in volumes.items()]
    return PlannedEngine(engine, {"/volumes": lambda _listed: {"Volumes": documents}})


def _with_services(engine: Any, names: Collection[str]) -> PlannedEngine:
    """Return the Engine after all services but these were removed. Others can then publish their ports."""
    return PlannedEngine(engine, {"/services": lambda listed: [service for service in listed if service["Spec"]["Name"] in names]})


def _subnets_after(module: str, after: Any) -> dict[str, Any]:
    """Return the subnets of the overlay networks after the plan of a module, as far as it knows them."""
    networks = after.items if module == "networks" else filter(None, [after.network])
    return {item.name: item.values["subnets"] for item in networks if item.values.get("driver") == "overlay" and item.values["subnets"]}


def _with_networks(engine: Any, scope: str, names: Collection[str]) -> PlannedEngine:
    """Return the Engine after all networks of a scope but these were removed."""
    return PlannedEngine(engine, {"/networks": lambda listed: [each for each in listed if each["Scope"] != scope or each["Name"] in names]})


def _plan(name: str, module: Module, options: Mapping[str, Any], engine: Any, phases: list[Any]) -> tuple[dict[str, Any], Any]:
    """Return the plan of one module, as its check mode returns it, and the state after it. An error is a problem of the plan."""
    shown = planned([])
    spec, build = module
    public, context = split(options)
    validated = ArgumentSpecValidator(spec).validate(public)
    if validated.error_messages:
        return {**shown, "problems": validated.error_messages}, None
    outcome = Outcome()
    try:
        params = with_current_values({**validated.validated_parameters, **context, client.OPEN_ENGINE: engine}, build)
        work: Any = build(SimpleNamespace(params=params, check_mode=True))
        current = work.read()
        plan = work.examine(work.plan(current))
        outcome.planned(work, plan)
        if name == "services":
            phases.append((work.requested, {item.name: item for item in plan.after.items}))
        shown.update(_digests(name, spec, options, work, plan, engine, params))
        shown["pending"] = [] if plan.problems else _pending(name, work, current, plan.steps)
        if name == "services":
            shown.update(work.for_later_tasks())
        if name == "services" and plan.steps:
            from .._services.local_data.pinning import new_pins

            shown["_pins"] = new_pins(current.items, plan.after.items)
    except NoLeader:
        raise
    except SwarmError as error:
        return {**shown, "problems": error.lines()}, None
    return {
        **shown,
        "steps": [step.shown() for step in plan.steps],
        "problems": [str(problem) for problem in capped(plan.problems)],
        "warnings": list(plan.warnings),
        "faults": [str(fault) for fault in plan.faults],
        **({"notes": list(plan.notes)} if plan.notes else {}),
        "summary": work.summary(plan) if name == "firewall" else [],
        "prepared": name == "host" and bool(current.files),
        "results": {} if name in LARGE_RESULTS else outcome.returned,
        "diff": outcome.diff[1:],
        **returned_effects(name, outcome.before, outcome.after),
    }, plan.after


def _digests(
    name: str, spec: Mapping[str, Any], options: Mapping[str, Any], work: Any, plan: Any, engine: Any, params: Mapping[str, Any]
) -> dict[str, Any]:
    """Return what an approved plan is compared with."""
    if not plan.steps:
        return {}
    from .outcome_options import outcome_options
    from .read_digests import step_digests

    deciding = outcome_options(name, spec, params, plan.steps)
    digests = step_digests(name, options, work, plan, engine)
    return {"_digests": [{**digest, "options": own} for digest, own in zip(digests, deciding)]}


def _pending(name: str, work: Any, current: Any, steps: Sequence[Step]) -> list[str]:
    """Return what the module will wait for besides its steps. An update that has failed is no problem: the other changes can be the fix."""
    if name == "services":
        work.await_unchanged(steps)
    elif name in ("containers", "networks"):
        changed = {changed_name for step in steps for changed_name in (step.name, step.item.partition(" ")[2])}
        work.requested = replace(work.requested, items=tuple(item for item in work.requested.items if item.name not in changed))
    elif steps:
        # the module has one object, or waits only for its own steps
        return []
    try:
        return list(work.pending(current))
    except NotReady as error:
        return [str(error)]


def _plan_unknown_containers(attachments: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the plan for containers of a stopped Engine, which it does not list. The role attachments checks them after the start."""
    requested = [entry for entry in attachments if entry.get("state") != "absent"]
    return planned([("connect", f"connect container {entry.get('container')} to network {entry.get('network')}") for entry in requested])
