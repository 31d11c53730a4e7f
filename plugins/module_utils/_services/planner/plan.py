# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the services: which ones are created, updated and removed. It finds what the swarm would refuse before the first change."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from ..._base.core.image_name import ImageName
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step, Verdict, Wait
from ..._base.core.stack import stack_problems
from ..._base.core.table import Difference, Json, differences, merged
from ..._networks.definitions.parallel import without_moving_options
from ..endpoints.port_change import as_port_change
from ..endpoints.port_order import order_updates, with_releases
from ..endpoints.stopped import IS_STOPPED
from ..jobs.entries import JobEntries, with_schedules
from ..local_data.pinning import KEEPS_TASKS, Pins
from ..registries.logins import Logins, NewCredentials, registry_for
from ..spec.model import SERVICE, forced_updates, is_job, with_forced
from ..spec.references import fill_in_ids, with_names
from ..spec.schedule import has_running_run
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
from ..spec.writes import write_service
from .descriptions import TASK_OPTIONS, describe, describe_changes, tasks_text, update_impact
from .draft import Draft
from .exclusive import Unlisted, check_teams, find_unlisted
from .model import RequestedServices, Services, updating
from .new_placement import check_drained
from .old_objects import remove_old_objects
from .problems import (
    immutable_options,
    missing_image,
    missing_objects,
    suspended_ports,
)
from .rules import check_ingress, check_services, service_faults
from .whole import after_takeover, check_takeover, check_unasked, takeover_steps, with_definer, with_kept_options

STAGES = {"remove": 1, "create": 2, "update": 3}
"""Steps of one stage run in parallel. Updates that need a port of another service have later stages."""
PORT_OPTIONS = ("publish", "endpoint_mode")


@dataclass(frozen=True)
class _Pending:
    """A spec that becomes a write when the rule for data has seen all specs of the plan."""

    body: Json
    write: Callable[[Verdict], Call]


def _written(steps: Sequence[Step]) -> list[Step]:
    return [replace(step, call=step.call.write(step.verdict)) if isinstance(step.call, _Pending) else step for step in steps]


def plan_services(requested: RequestedServices, found: Services, assumed: bool = False) -> Plan[Services]:
    """Plan the removals first, to free their ports, then the updates (after those in progress have ended), then the new services.

    `assumed` is set if the swarm does not exist yet. Its networks, secrets and configs are then unknown, and not checked.
    """
    storage = replace(found.data.storage, shared=requested.shared_volumes, containers=requested.container_databases)
    found = replace(found, data=replace(found.data, storage=storage, worked=found.worked))
    by_name = {item.name: item for item in found.items}
    known = {**requested.former, **by_name}
    moving = {item.name for item in found.items if any(network["name"] in found.parallel for network in item.values["networks"])}
    exact = requested.exact - moving
    written = {item.name: with_kept_options(item, known.get(item.name)) if item.name in exact else item for item in requested.items}
    items, interrupted = without_moving_options(tuple(written.values()), by_name, found.parallel)
    items, mistakes = with_schedules(items, by_name)
    removed, unlisted = find_removed(requested, found)
    tasks = {**found.data.tasks, **found.tasks}
    pins = Pins(
        found.nodes,
        tasks,
        found.data.storage,
        requested.pins,
        requested.volume_nodes,
        logins=requested.logins,
        settles=found.data.settles,
        force=requested.force,
        stale=found.stale,
        rolls_back=requested.rolls_back,
    )
    jobs = JobEntries(requested.items, found.nodes, exact, requested.force)
    items = jobs.entries(pins.entries(items, known, exact, removed), by_name)
    requested = replace(requested, items=items, exact=exact)
    present = [item for item in requested.items if item.state == "present"]
    gone = {item.name for item in removed}
    remaining = {item.name: item for item in found.items if item.name not in gone}
    draft = Draft(remaining, pins, pins.problems, [*interrupted, *pins.warnings], costs=jobs.costs)
    asking = set(requested.defined_by) - requested.consents
    draft.problems += [*mistakes, *unlisted.problems, *check_teams(requested.items, found.items, requested.reach, asking)]
    draft.removals = [_remove(item, found) for item in removed]
    for item in requested.items:
        if item.state == "absent":
            draft.problems += stack_problems(item, by_name.get(item.name), requested.stacks.get(item.name, ""), ())
    for item in present:
        draft.problems += missing_objects(item, None if assumed else found.names, requested.planned)
        if item.name in by_name:
            _plan_existing(draft, item, written[item.name], by_name[item.name], requested, found)
        elif item.name in requested.former:
            _plan_recreation(draft, item, requested.former[item.name], requested, found)
        else:
            _plan_new(draft, item, requested, found)
    remaining_specs = draft.specs().values() if removed else ()
    draft.problems += [problem for item in removed for problem in check_unasked(item, remaining_specs, requested, found)]
    check_services(draft, present, requested, found)
    draft.updates, draft.creations = _written(draft.updates), _written(draft.creations)
    if not assumed:
        check_ingress(draft, requested, found)
        draft.problems += check_drained([*draft.updates, *draft.creations], requested, found)
    updates, problems = order_updates(draft.updates, by_name, draft.after, STAGES["update"])
    changes = (*draft.removals, *map(draft.with_costs, (*updates, *draft.creations)))
    cleanup = remove_old_objects(changes, found.items, found.contents, found.unverified)
    takeover = takeover_steps(requested, found, draft.changed | draft.refused | moving)
    after = after_takeover(replace(found, items=tuple(draft.after.values())), requested)
    steps = (*takeover, *draft.waits, *pins.steps(), *with_releases(changes, by_name, draft.after, found.nodes), *cleanup)
    faults = (*pins.faults, *service_faults(draft.after, requested))
    return Plan(found, after, steps, (*draft.problems, *problems), tuple(draft.warnings), faults)


def find_removed(requested: RequestedServices, found: Services) -> tuple[list[Item], Unlisted]:
    """Return the services that the run removes, and what `exclusive` adds to them."""
    by_name = {item.name: item for item in found.items}
    unlisted = find_unlisted(requested.items, found.items, requested.reach) if requested.exclusive else Unlisted()
    absent = [by_name[item.name] for item in requested.items if item.state == "absent" and item.name in by_name]
    return [*absent, *unlisted.services], unlisted


def _plan_new(draft: Draft, item: Item, requested: RequestedServices, found: Services) -> None:
    """Plan an entry for a service that does not exist yet."""
    draft.problems += missing_image(item) + stack_problems(item, None, requested.stacks.get(item.name, ""), ())
    spec = with_definer(service_spec(item, item.name in requested.exact), None, requested, found)
    draft.creations.append(_create(item, requested.logins.labeled(spec), found))
    draft.after[item.name] = predicted_service(item)
    draft.changed.add(item.name)


def _plan_existing(draft: Draft, item: Item, written: Item, current: Item, requested: RequestedServices, found: Services) -> None:
    """Plan an entry for an existing service: no change, an update, or a removal and a new service."""
    exact = item.name in requested.exact
    values = all_options(item) if exact else item.values
    stored = current
    if item.name in requested.untested:
        current = _without_tag(item, current)
    changes = differences(SERVICE, values, current.values)
    if current is not stored and item.name not in requested.force and not requested.rolls_back:
        draft.problems += _check_foreign_digest(item, stored, changes)
    if changes and (losses := check_takeover(written, current, changes, requested, found)):
        draft.problems += stack_problems(item, current, requested.stacks.get(item.name, ""), changes) or losses
        draft.refused.add(item.name)
        return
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
        draft.costs.append((item.name, "it uses a removed secret or config, so a rollback would stop it again"))
    elif current.name in found.stuck:
        draft.costs.append((item.name, "this replaces its current update, which makes no progress"))
    elif updating(current) and not requested.supersede:
        draft.waits.append(_wait(current))
    current = replace(current, document=after.document)
    # a new spec can differ in empty sections, for which Docker would replace the tasks
    renewed = exact and any(change.option.partition(".")[0] not in TASK_OPTIONS for change in changes)
    spec = exact_spec(item, current) if renewed else updated_spec(replace(item, values=values), current, changes)
    spec = with_definer(spec, current, requested, found)
    home = draft.pins.home_of(item, current) if _binds_new_tasks(changes, is_forced) else ""
    step = _update(item, current, changes, spec, found, requested.logins, is_forced, home)
    draft.updates.append(step if step.impact else _with_impact_of_pin(step, draft.pins))


def _with_impact_of_pin(step: Step, pins: Pins) -> Step:
    if step.name in pins.moves:
        return replace(step, impact=pins.moves[step.name], replaces_tasks=True)
    return replace(step, impact=pins.doubts.get(step.name, ""))


def _without_tag(item: Item, current: Item) -> Item:
    """Return a service with a digest so that it differs from an entry with only its tag. A node finds a loaded image only by the tag."""
    stored, requested = ImageName.parse(current.values["image"]), ImageName.parse(item.values.get("image", ""))
    if not stored.digest or requested.digest or requested.tag != stored.tag:
        return current
    return replace(current, values={**current.values, "image": stored.digest})


def _check_foreign_digest(item: Item, current: Item, changes: Sequence[Difference]) -> list[Problem]:
    """Refuse to replace tasks only to remove the digest of the docker CLI, which stores the platforms of the image with it."""
    is_foreign = current.values["placement.platforms"] and "placement.platforms" not in item.values
    if not is_foreign or any(change.option.partition(".")[0] not in {"image", *TASK_OPTIONS} for change in changes):
        return []
    reason = "`check_image: false` would replace its tasks, only to remove the digest that another client has stored"
    removal = f"docker service update --no-resolve-image --image {item.values['image']} {item.name}"
    return [Problem(item.where, reason, f"To keep its build, write `image: {current.values['image']}`. Otherwise, run `{removal}`")]


def _binds_new_tasks(changes: Sequence[Difference], is_forced: bool) -> bool:
    """Return whether an update replaces the tasks, and has constraints that its rollback would remove."""
    options = {change.option for change in changes}
    replaces = is_forced or any(option.partition(".")[0] not in KEEPS_TASKS for option in options)
    return replaces and "placement.constraints" in options


def _plan_credentials(draft: Draft, current: Item, requested: RequestedServices, found: Services) -> None:
    """Plan new registry credentials for a service without other changes. Its spec stays as it is, so that its tasks stay, too."""
    registry = registry_for(current, None)
    if not requested.logins.outdated(registry, current):
        return
    if updating(current) and not requested.supersede and current.name not in found.stuck:
        draft.waits.append(_wait(current))
    step = _update(current, current, (), dict(current.document["Spec"]), found, requested.logins)
    description = f"update service {current.name}: new credentials of {registry}"
    write = step.call.write(Verdict.UNKNOWN)
    call = NewCredentials(write.method, write.path, write.query, write.body)
    impact = step.impact if is_job(current.document) else ""
    draft.updates.append(replace(step, description=description, call=call, impact=impact, replaces_tasks=False))


def _plan_recreation(draft: Draft, item: Item, current: Item, requested: RequestedServices, found: Services) -> None:
    """Plan the creation of a service that is removed, or that an earlier attempt of this run has removed."""
    old, current = current.document["Spec"], without_old_platforms(item, current)
    exact = item.name in requested.exact
    spec = exact_spec(item, current) if exact else updated_spec(item, current, differences(SERVICE, item.values, current.values))
    creation = _create(item, requested.logins.labeled(with_definer(spec, current, requested, found)), found)
    mode = service_from_spec(item.name, spec).values["mode"]
    description = f"create service {item.name} again in mode {mode}, and keep its other options"
    draft.changed.add(item.name)
    restore = write_service(None, old, Verdict.KNOWN_SPEC, home=draft.pins.home_of(item, current))
    draft.creations.append(replace(creation, description=description, restore=restore))
    names = {identity: name for named in (found.secrets, found.configs) for name, (identity, _object) in named.items()}
    draft.after[item.name] = service_from_spec(item.name, with_names({"Spec": creation.call.body}, names)["Spec"])


def _create(item: Item, spec: Json, found: Services) -> Step:
    body = fill_in_ids(spec, found.secrets, found.configs)
    call = _Pending(body, lambda verdict: write_service(None, body, verdict))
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

    def write(verdict: Verdict) -> Call:
        return as_port_change(write_service(service, body, verdict, may_unpin=True, home=home), current.document, stale is not None)

    call = _Pending(body, write)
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


def _step(action: str, item: Item, description: str, call: Call | _Pending, impact: str = "") -> Step:
    return Step(action, f"service {item.name}", description, call, impact, stage=STAGES[action], name=item.name)
