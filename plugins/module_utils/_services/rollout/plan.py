# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the services: which ones are created, updated and removed. It finds what the swarm would refuse before the first change."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.errors import about, at
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step, Wait
from ..._base.core.stack import stack_problems, stack_warnings
from ..._base.core.table import Difference, Json, differences, dig, merged
from ..._cluster.nodes.model import takes_tasks
from ..._networks.definitions.capacity import check_capacity
from ..._networks.definitions.parallel import without_moving_options
from ..._networks.definitions.traits import with_planned
from ..endpoints.port_change import as_port_change
from ..endpoints.port_order import order_updates, with_releases
from ..endpoints.stopped import IS_STOPPED
from ..jobs.entries import JobEntries, with_schedules
from ..local_data.auto_pins import KEEPS_TASKS, AutoPins
from ..local_data.data_steps import judge_first_starts, judge_steps
from ..local_data.pinning import declaration_warnings
from ..registries.logins import Logins, NewCredentials, registry_for
from ..secrets.model import sops_problems
from ..spec.dead_ports import dead_alias_warnings, dead_port_warnings
from ..spec.labels import label_warnings
from ..spec.model import SERVICE, forced_updates, is_job, with_forced
from ..spec.node_size import check_sizes
from ..spec.references import fill_in_ids, with_names
from ..spec.schedule import has_running_run
from ..spec.scheduling import Candidates, check_host_network, check_new_constraints, check_placement, check_windows, task_count
from ..spec.spec import (
    all_options,
    exact_spec,
    predicted_service,
    service_from_spec,
    service_spec,
    updated_spec,
    without_old_platforms,
)
from ..spec.suspended_ports import has_suspended_ports
from ..spec.traefik import traefik_gap, unreachable_by_traefik
from ..spec.volume_names import check_volume_names
from ..spec.writes import write_service
from .descriptions import TASK_OPTIONS, describe, describe_changes, tasks_text, update_impact
from .exclusive import Unlisted, check_teams, find_unlisted
from .model import RequestedServices, Services, updating
from .old_objects import remove_old_objects
from .problems import (
    immutable_options,
    missing_image,
    missing_ingress,
    missing_objects,
    monitor_warnings,
    names_of_several_services,
    option_conflicts,
    ports_of_several_services,
    start_first_warnings,
    suspended_ports,
)

STAGES = {"remove": 1, "create": 2, "update": 3}
"""Steps of one stage run in parallel. Updates that need a port of another service have later stages."""
PORT_OPTIONS = ("publish", "endpoint_mode")


@dataclass
class _Draft:
    """The parts of the plan, while it is built. New registry credentials alone do not make a service `changed`."""

    after: dict[str, Item]
    pins: AutoPins
    problems: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    waits: list[Step] = field(default_factory=list)
    removals: list[Step] = field(default_factory=list)
    updates: list[Step] = field(default_factory=list)
    creations: list[Step] = field(default_factory=list)
    changed: set[str] = field(default_factory=set)
    immutable: set[str] = field(default_factory=set)

    def note(self, problems: Iterable[Problem], warnings: Iterable[str]) -> None:
        self.problems += problems
        self.warnings += warnings


def plan_services(requested: RequestedServices, found: Services, assumed: bool = False) -> Plan[Services]:
    """Plan the removals first, to free their ports, then the updates (after those in progress have ended), then the new services.

    `assumed` is set if the swarm does not exist yet. Its networks, secrets and configs are then unknown, and not checked.
    """
    by_name = {item.name: item for item in found.items}
    items, interrupted = without_moving_options(requested.items, by_name, found.parallel)
    items, mistakes = with_schedules(items, by_name)
    moving = {item.name for item in found.items if any(network["name"] in found.parallel for network in item.values["networks"])}
    removed, unlisted = find_removed(requested, found)
    tasks = {**found.data.tasks, **found.tasks}
    pins = AutoPins(
        found.nodes,
        tasks,
        found.data.storage,
        requested.pins,
        requested.volume_nodes,
        facts=found.data,
        force=requested.force,
        stale=found.stale,
    )
    exact = requested.exact - moving
    known = {**requested.former, **by_name}
    jobs = JobEntries(requested.items, found.nodes, exact, requested.force)
    items = jobs.entries(pins.entries(items, known, exact, removed), by_name)
    requested = replace(requested, items=items, exact=exact)
    present = [item for item in requested.items if item.state == "present"]
    remaining = {item.name: item for item in found.items if item not in removed}
    draft = _Draft(remaining, pins, pins.problems, [*interrupted, *pins.warnings, *jobs.warnings])
    draft.problems += mistakes
    draft.note(unlisted.problems, unlisted.warnings)
    draft.note(*check_teams(requested.items, found.items, requested.reach))
    draft.removals = [_remove(item, found) for item in removed]
    for item in requested.items:
        if item.state == "absent":
            draft.problems += stack_problems(item, by_name.get(item.name), requested.stacks.get(item.name, ""), ())
    for item in present:
        draft.problems += missing_objects(item, None if assumed else found.names, requested.planned)
        if item.name in by_name:
            _plan_existing(draft, item, by_name[item.name], requested, found)
        elif item.name in requested.former:
            _plan_recreation(draft, item, requested.former[item.name], requested, found)
        else:
            _plan_new(draft, item, requested, found)
    _check(draft, present, requested, found)
    if not assumed:
        _check_ingress(draft, requested, found)
    updates, problems = order_updates(draft.updates, by_name, draft.after, STAGES["update"])
    changes = (*draft.removals, *updates, *draft.creations)
    cleanup = remove_old_objects(changes, found.items, found.contents, found.unverified)
    steps = (*draft.waits, *pins.steps(), *with_releases(changes, by_name, draft.after, found.nodes), *cleanup)
    return Plan(found, replace(found, items=tuple(draft.after.values())), steps, (*draft.problems, *problems), tuple(draft.warnings))


def find_removed(requested: RequestedServices, found: Services) -> tuple[list[Item], Unlisted]:
    """Return the services that the run removes, and what `exclusive` adds to them."""
    by_name = {item.name: item for item in found.items}
    unlisted = find_unlisted(requested.items, found.items, requested.reach) if requested.exclusive else Unlisted()
    absent = [by_name[item.name] for item in requested.items if item.state == "absent" and item.name in by_name]
    return [*absent, *unlisted.services], unlisted


def _check(draft: _Draft, present: Sequence[Item], requested: RequestedServices, found: Services) -> None:
    """Add the problems and warnings about the services as they will be."""
    by_name = {item.name: item for item in found.items}
    steps = [*draft.updates, *draft.creations]
    draft.problems += option_conflicts([item for item in present if item.name not in draft.immutable], draft.after, by_name)
    draft.problems += ports_of_several_services(draft.after, present)
    draft.warnings += names_of_several_services(draft.after, draft.changed)
    draft.warnings += unreachable_by_traefik(draft.after, draft.changed)
    draft.warnings += monitor_warnings(present, draft.after, draft.changed, requested.wait_timeout, requested.timeout_name)
    draft.warnings += stack_warnings(present, by_name, frozenset(draft.changed))
    sent = {step.name for step in steps}
    draft.warnings += requested.logins.warnings([draft.after[item.name] for item in present if item.name not in sent])
    traits = with_planned(found.traits, requested.planned_traits)
    bodies = {step.name: step.call.body for step in steps}
    for item in present:
        draft.warnings += label_warnings(item)
        spec = bodies.get(item.name) or draft.after[item.name].document["Spec"]
        draft.warnings += [*dead_port_warnings(item, spec, traits), *dead_alias_warnings(item, spec, traits)]
    entries = {item.name: item for item in present}
    waits = requested.wait_timeout is not None
    for step in steps:
        draft.note(*check_volume_names(entries[step.name], step.call.body, by_name.get(step.name), found.nodes, waits))
        draft.warnings += declaration_warnings(entries[step.name], step.call.body)
        draft.warnings += start_first_warnings(entries[step.name], step)
        if step.replaces_tasks or step.restore:
            draft.warnings += filter(None, [traefik_gap(step.call.body)])
    of_changes = judge_steps(present, [*draft.removals, *steps], by_name, found.nodes, found.data, requested.logins)
    of_first_starts = judge_first_starts(steps, {**requested.former, **by_name}, found.nodes, found.data.backups)
    draft.note(of_changes.problems, of_changes.warnings)
    draft.note(of_first_starts.problems, of_first_starts.warnings)
    changed = [item for item in present if item.name in draft.changed]
    for item in changed:
        _check_env(draft, item, by_name.get(item.name))
    draft.note(*check_host_network(changed, by_name, draft.after))
    draft.note(*check_sizes(changed, by_name, draft.after, Candidates(found.nodes), waits))
    if waits and not requested.only_possible:
        draft.problems += check_new_constraints(changed, by_name, draft.after, Candidates(found.nodes))
    if found.nodes:
        _check_capacity(draft, present, found, requested.planned_encryption)


def _check_ingress(draft: _Draft, requested: RequestedServices, found: Services) -> None:
    problems = missing_ingress([*draft.updates, *draft.creations], found.items, with_planned(found.traits, requested.planned_traits))
    if requested.follows_unknown_tasks:
        draft.warnings += map(str, problems)
    else:
        draft.problems += problems


def _check_env(draft: _Draft, item: Item, current: Item | None) -> None:
    old = set(current.values["env"] if current else ())
    for variable in item.values.get("env") or ():
        if variable not in old:
            name, _sign, value = variable.partition("=")
            draft.problems += sops_problems(at(item.where, f"env.{name}"), value.encode(errors="replace"))


def _plan_new(draft: _Draft, item: Item, requested: RequestedServices, found: Services) -> None:
    """Plan an entry for a service that does not exist yet."""
    draft.problems += missing_image(item) + stack_problems(item, None, requested.stacks.get(item.name, ""), ())
    draft.creations.append(_create(item, requested.logins.labeled(service_spec(item, item.name in requested.exact)), found))
    draft.after[item.name] = predicted_service(item)
    draft.changed.add(item.name)


def _check_capacity(draft: _Draft, present: Sequence[Item], found: Services, planned: Mapping[str, bool]) -> None:
    """Add the problems and warnings about nodes and addresses, for all services as they will be."""
    candidates = Candidates(found.nodes)
    active = [node for node in found.nodes if takes_tasks(node)]
    tasks = {item.name: _concurrent_tasks(item, candidates, found) for item in draft.after.values()}
    encrypted = {name for name in (*found.encrypted, *planned) if planned.get(name, True)}
    draft.note(*check_windows(present, draft.after, candidates, encrypted, found.ingress))
    draft.note(*check_placement(present, frozenset(draft.changed), draft.after, found.nodes))
    draft.note(*check_capacity(draft.after.values(), tasks, found.spaces, len(active), draft.changed, candidates.active_ids))


def _concurrent_tasks(item: Item, candidates: Candidates, found: Services) -> int:
    """Return how many tasks a service runs at the same time.

    For a global service, the number from the swarm, or the number of suitable nodes.

    Completed tasks of a job (ServiceStatus.CompletedTasks since API 1.41) do not count.
    """
    nodes = len(candidates.active(item.values))
    if item.values["mode"] == "global":
        nodes = found.desired_tasks.get(item.id, nodes)
    completed = dig(item.document, ("ServiceStatus", "CompletedTasks")) or 0
    return task_count(item.values, nodes, int(completed))


def _plan_existing(draft: _Draft, item: Item, current: Item, requested: RequestedServices, found: Services) -> None:
    """Plan an entry for an existing service: no change, an update, or a removal and a new service."""
    exact = item.name in requested.exact
    values = all_options(item) if exact else item.values
    changes = differences(SERVICE, values, current.values)
    immutable = any(not change.mutable for change in changes)
    draft.problems += stack_problems(item, current, requested.stacks.get(item.name, ""), changes)
    if has_suspended_ports(current.document.get("Spec") or {}):
        problem = suspended_ports(item)
        # a service that fails can stop the change of the ingress network, so its other options can change
        refused = bool(changes) and (exact or immutable or any(change.option in PORT_OPTIONS for change in changes))
        if refused:
            draft.problems.append(problem)
            return
        draft.warnings.append(str(problem))
    is_unfinished = current.id in found.stale or IS_STOPPED in current.document
    new_ports = is_unfinished or any(change.option in PORT_OPTIONS for change in changes)
    forced = max(forced_updates(current.document) + int(new_ports), requested.force.get(item.name, 0))
    if not changes and forced == forced_updates(current.document):
        _plan_credentials(draft, current, requested, found)
        return
    draft.changed.add(item.name)
    if immutable and item.name in requested.recreate:
        draft.removals.append(_remove(current, found))
        _plan_recreation(draft, item, current, requested, found)
        return
    if immutable:
        draft.immutable.add(item.name)
        draft.problems += immutable_options(item, changes, found.desired_tasks.get(current.id, 0))
    is_forced = forced > forced_updates(current.document) and not is_job(current.document)
    current = without_old_platforms(item, current)
    after = replace(current, values=merged(SERVICE, values, current.values), document=with_forced(current.document, forced))
    draft.after[item.name] = after
    if current.name in found.broken:
        # its rollback never ends, so the update does not wait for it
        fix = "Do not roll back this update: that would stop it again"
        draft.warnings.append(str(Problem(item.where, "it uses a removed secret or config", fix)))
    elif current.name in found.stuck:
        draft.warnings.append(about(item.where, "its current update makes no progress, so this update replaces it."))
    elif updating(current) and not requested.supersede:
        draft.waits.append(_wait(current))
    current = replace(current, document=after.document)
    # a new spec can differ in empty sections, for which Docker would replace the tasks
    renewed = exact and any(change.option.partition(".")[0] not in TASK_OPTIONS for change in changes)
    spec = exact_spec(item, current) if renewed else updated_spec(replace(item, values=values), current, changes)
    home = draft.pins.home_of(item, current) if _binds_new_tasks(changes, is_forced) else ""
    draft.updates.append(_update(item, current, changes, spec, found, requested.logins, is_forced, home))


def _binds_new_tasks(changes: Sequence[Difference], is_forced: bool) -> bool:
    """Return whether an update replaces the tasks, and has constraints that its rollback would remove."""
    options = {change.option for change in changes}
    replaces = is_forced or any(option.partition(".")[0] not in KEEPS_TASKS for option in options)
    return replaces and "placement.constraints" in options


def _plan_credentials(draft: _Draft, current: Item, requested: RequestedServices, found: Services) -> None:
    """Plan new registry credentials for a service without other changes. Its spec stays as it is, so that its tasks stay, too."""
    registry = registry_for(current, None)
    if not requested.logins.outdated(registry, current):
        return
    if updating(current) and not requested.supersede and current.name not in found.stuck:
        draft.waits.append(_wait(current))
    step = _update(current, current, (), dict(current.document["Spec"]), found, requested.logins)
    description = f"update service {current.name}: new credentials of {registry}"
    call = NewCredentials(step.call.method, step.call.path, step.call.query, step.call.body)
    impact = step.impact if is_job(current.document) else ""
    draft.updates.append(replace(step, description=description, call=call, impact=impact, replaces_tasks=False))


def _plan_recreation(draft: _Draft, item: Item, current: Item, requested: RequestedServices, found: Services) -> None:
    """Plan the creation of a service that is removed, or that an earlier attempt of this run has removed."""
    old, current = current.document["Spec"], without_old_platforms(item, current)
    exact = item.name in requested.exact
    spec = exact_spec(item, current) if exact else updated_spec(item, current, differences(SERVICE, item.values, current.values))
    creation = _create(item, requested.logins.labeled(spec), found)
    mode = service_from_spec(item.name, spec).values["mode"]
    description = f"create service {item.name} again in mode {mode}, and keep its other options"
    draft.changed.add(item.name)
    restore = write_service(None, old, home=draft.pins.home_of(item, current))
    draft.creations.append(replace(creation, description=description, restore=restore))
    names = {identity: name for named in (found.secrets, found.configs) for name, (identity, _object) in named.items()}
    draft.after[item.name] = service_from_spec(item.name, with_names({"Spec": creation.call.body}, names)["Spec"])


def _create(item: Item, spec: Json, found: Services) -> Step:
    call = write_service(None, fill_in_ids(spec, found.secrets, found.configs))
    return _step("create", item, f"create {describe(item, found.nodes)}", call)


def _wait(current: Item) -> Step:
    description = f"wait until the current update of service {current.name} has ended or makes no progress"
    wait = Wait(f"the update of service {current.name} has ended")
    if has_running_run(current.document):
        description = f"wait until the current run of job {current.name} has ended"
        wait = Wait(f"the run of job {current.name} has ended")
    return Step("wait", f"service {current.name}", description, wait, awaits=f"updated:{current.name}", name=current.name)


def _update(
    item: Item,
    current: Item,
    changes: Sequence[Difference],
    spec: Json,
    found: Services,
    logins: Logins,
    is_forced: bool = False,
    home: str = "",
) -> Step:
    stale = found.stale.get(current.id)
    body = fill_in_ids(logins.labeled(spec), found.secrets, found.configs)
    # the document of a service that is only planned has neither
    service = {**current.document, "ID": current.id, "Version": {"Index": current.version}}
    write = write_service(service, body, may_unpin=True, home=home)
    call = as_port_change(write, current.document, stale is not None)
    tasks = found.desired_tasks.get(current.id, 0)
    impact = update_impact(() if is_forced else changes, current, tasks, logins, registry_for(item, current))
    texts = [describe_changes(changes, found.secrets, found.configs)] if changes else []
    if stale is not None:
        texts.append(f"replace {tasks_text(stale)} with old published ports" if stale else "complete an interrupted change of its ports")
    if IS_STOPPED in current.document:
        texts.append("start it after an interrupted change")
    description = f"update service {item.name}: {', '.join(texts)}" if texts else f"force an update of service {item.name}"
    return replace(_step("update", item, description, call, impact), replaces_tasks=bool(impact) and not is_job(current.document))


def _remove(item: Item, found: Services) -> Step:
    tasks = found.desired_tasks.get(item.id, 0)
    impact = f"stops {tasks_text(tasks)}" if tasks else ""
    return _step("remove", item, f"remove service {item.name}", Call("DELETE", f"/services/{item.id}"), impact)


def _step(action: str, item: Item, description: str, call: Call, impact: str = "") -> Step:
    return Step(action, f"service {item.name}", description, call, impact, stage=STAGES[action], name=item.name)
