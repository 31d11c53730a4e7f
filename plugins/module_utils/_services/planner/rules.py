# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the rules about services to a plan: what the swarm would refuse, or accept although it cannot work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..._base.core.errors import at
from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.plan import Problem, Step
from ..._base.core.table import Document, dig
from ..._cluster.nodes.model import takes_tasks
from ..._networks.definitions.capacity import check_capacity
from ..._networks.definitions.traits import Traits, with_planned
from ..endpoints.mesh_limits import with_impacts
from ..local_data.data_steps import judge_first_starts, judge_steps
from ..local_data.pinning import declaration_problems
from ..local_data.repeats import is_repeat
from ..local_data.risks import DataReport
from ..secrets.model import sops_problems
from ..spec.capabilities import capability_problems
from ..spec.dead_ports import dead_alias_problems, dead_port_problems, has_route_by_port
from ..spec.labels import label_problems
from ..spec.model import is_job
from ..spec.nameservers import hidden_nameservers
from ..spec.node_size import check_sizes
from ..spec.scheduling import Candidates, check_host_network, check_new_constraints, check_placement, check_windows, task_count
from ..spec.taken_names import taken_names
from ..spec.traefik import traefik_impact, unreachable_by_traefik
from ..spec.volume_names import check_volume_names
from .draft import Draft
from .model import RequestedServices, Services
from .new_tasks import Answer, Facts, NewTasks, NoRoom, judge_new_tasks
from .problems import missing_ingress, monitor_problems, option_conflicts, ports_of_several_services
from .returns import is_return


def check_services(draft: Draft, present: Sequence[Item], requested: RequestedServices, found: Services) -> None:
    """Add the problems and warnings about the services as they will be."""
    by_name = {item.name: item for item in found.items}
    steps = [*draft.updates, *draft.creations]
    draft.problems += option_conflicts([item for item in present if item.name not in draft.immutable], draft.after, by_name)
    draft.problems += ports_of_several_services(draft.after, present)
    sent = {step.name for step in steps}
    draft.warnings += requested.logins.warnings([draft.after[item.name] for item in present if item.name not in sent])
    traits = with_planned(found.traits, requested.planned_traits)
    # a rollback returns to a release with the flaws that this had
    refuses = not requested.rolls_back
    # only new flaws are refused, and the last release that worked has none
    returning = [step for step in draft.updates if is_return(found, step.name, step.call.body)]
    known = {**by_name, **{step.name: replace(draft.after[step.name], document={"Spec": step.call.body}) for step in returning}}
    _check_specs(draft, present, {**requested.former, **known}, traits, found, refuses)
    entries = {item.name: item for item in present}
    waits = requested.wait_timeout is not None
    for step in steps:
        draft.note(*check_volume_names(entries[step.name], step.call.body, known.get(step.name), found.nodes))
        draft.problems += declaration_problems(entries[step.name], step.call.body, known.get(step.name))
        if _starts_tasks(step):
            draft.problems += monitor_problems(entries[step.name], requested.wait_timeout, requested.timeout_name)
    of_changes = judge_steps(present, [*draft.removals, *steps], by_name, found.nodes, found.data, requested.logins, requested.rolls_back)
    of_first_starts = judge_first_starts(steps, {**requested.former, **by_name}, found.nodes, found.data.backups)
    answer = _judge_new_tasks(draft, entries, requested, found, of_changes)
    draft.pins.faults += of_changes.faults
    draft.note(of_first_starts.problems, of_first_starts.warnings)
    changed = [item for item in present if item.name in draft.changed]
    for item in changed:
        _check_env(draft, item, known.get(item.name), refuses and STACK_LABEL in (item.values.get("labels") or {}))
    draft.note(*check_host_network(changed, known, draft.after))
    repeated = {step.name for step in draft.updates if is_repeat(by_name[step.name].document, step.call.body, found.nodes)}
    # a restart stops a task before Docker finds no node for the new one
    only_scaled = repeated.difference(step.name for step in draft.updates if step.replaces_tasks)
    sized = [item for item in changed if item.name not in only_scaled]
    draft.note(*check_sizes(sized, by_name, draft.after, Candidates(found.nodes), waits))
    if waits and not requested.only_possible:
        draft.problems += check_new_constraints(changed, by_name, draft.after, Candidates(found.nodes))
    if found.nodes:
        _check_capacity(draft, present, found, requested.planned_encryption, frozenset(draft.changed - repeated))
    draft.updates = [_with_impacts(answer.given_to(step), by_name.get(step.name), traits) for step in draft.updates]
    draft.creations = [_with_impacts(answer.given_to(step), by_name.get(step.name), traits) for step in draft.creations]


def _judge_new_tasks(draft: Draft, entries: Mapping[str, Item], requested: RequestedServices, found: Services, data: DataReport) -> Answer:
    """Add the problems of the new tasks. A rollback is tried also if some of them find no room."""
    specs = {step.name: step.call.body for step in draft.updates}
    replacing = [step.name for step in draft.updates if step.replaces_tasks]
    current = {item.name: item.document for item in found.items}
    requests = [NewTasks(entries[name].where, current[name], specs[name]) for name in replacing]
    leaving = {step.name for step in draft.removals}
    answer = judge_new_tasks(requests, Facts(found.nodes, found.running, data, changing=_resized(found, specs) | leaving))
    for problem in answer.problems:
        if requested.rolls_back and isinstance(problem, NoRoom) and not problem.stop_first_helps:
            draft.warnings.append(str(problem))
        else:
            draft.problems.append(problem)
    draft.warnings += data.warnings
    return answer


def _resized(found: Services, specs: Mapping[str, Document]) -> set[str]:
    """Return the services whose update can make room for others."""
    paths = (("Mode",), ("EndpointSpec",), ("TaskTemplate", "Resources"), ("TaskTemplate", "Placement"))
    updated = [service for service in found.running if service.name in specs]
    return {service.name for service in updated if any(dig(service.spec, path) != dig(specs[service.name], path) for path in paths)}


def service_faults(after: Mapping[str, Item], requested: RequestedServices) -> tuple[Problem, ...]:
    """Return what does not work in the services that the entries define, unless a plan of several phases judges that."""
    return () if requested.judged_together else faults_after([(requested, after)])


def faults_after(phases: Sequence[tuple[RequestedServices, Mapping[str, Item]]]) -> tuple[Problem, ...]:
    """Return what does not work between the services after all phases. Each has its entries, and the services after its own plan."""
    # the plan of a phase sees what the earlier ones remove, but not what they create or update
    services = dict(phases[-1][1])
    defined: set[str] = set()
    for requested, after in phases:
        services.update({item.name: after[item.name] for item in requested.items if item.name in after})
        for item in requested.items:
            if item.state == "absent":
                services.pop(item.name, None)
            # an entry that scales or restarts a service names no networks
            elif not requested.rolls_back and (item.name in requested.exact or "networks" in item.values):
                defined.add(item.name)
    return tuple(unreachable_by_traefik(services, defined))


def _check_specs(
    draft: Draft, present: Sequence[Item], current: Mapping[str, Item], traits: Mapping[str, Traits], found: Services, refuses: bool
) -> None:
    """Refuse what Docker would accept and ignore. A flaw that the service already has stops no run."""
    before = {name: item.document["Spec"] for name, item in current.items()}
    after = {name: item.document["Spec"] for name, item in draft.after.items()}
    after.update({step.name: step.call.body for step in (*draft.updates, *draft.creations)})
    new: list[Problem] = []
    for item in present:
        flaws = _flaws(item.where, after[item.name], traits, found)
        old = _flaws(item.where, before[item.name], traits, found) if flaws and item.name in before else []
        new += [flaw for flaw in flaws if flaw not in old]
        draft.warnings += [str(flaw) for flaw in flaws if flaw in old]
    if draft.changed:
        new += taken_names(before, after, traits)
    if refuses:
        draft.problems += new
    else:
        draft.warnings += map(str, new)


def _flaws(where: str, spec: Document, traits: Mapping[str, Traits], found: Services) -> list[Problem]:
    unreachable = [*dead_port_problems(where, spec, traits), *dead_alias_problems(where, spec, traits)]
    unreachable += hidden_nameservers(where, spec, traits, found.spaces, found.items)
    return [*label_problems(where, spec), *capability_problems(where, spec), *unreachable]


def _starts_tasks(step: Step) -> bool:
    spec = step.call.body
    is_stopped = dig(spec, ("Mode", "Replicated", "Replicas")) == 0
    return (step.replaces_tasks or step.action == "create") and not is_stopped and not is_job({"Spec": spec})


def _with_impacts(step: Step, current: Item | None, traits: Mapping[str, Traits]) -> Step:
    """Return a step with what its new tasks cost besides their start."""
    if not _starts_tasks(step):
        return step
    spec = step.call.body
    impacts = []
    if has_route_by_port(spec, traits) and not (current and has_route_by_port(current.document["Spec"], traits)):
        impacts.append("its published port gives it a route out, although all its networks are internal")
    if step.replaces_tasks or step.restore:
        impacts.append(traefik_impact(spec))
    return with_impacts(step, impacts)


def check_ingress(draft: Draft, requested: RequestedServices, found: Services) -> None:
    problems = missing_ingress([*draft.updates, *draft.creations], found.items, with_planned(found.traits, requested.planned_traits))
    if requested.follows_unknown_tasks:
        draft.warnings += map(str, problems)
    else:
        draft.problems += problems


def _check_env(draft: Draft, item: Item, current: Item | None, is_of_files: bool) -> None:
    old = set(current.values["env"] if current else ())
    with_value = {name for name, _sign, value in (variable.partition("=") for variable in old) if value}
    # a Compose file passes a variable without a value through from the environment of the run
    for name in sorted(with_value.intersection(item.values.get("env") or ())) if is_of_files else ():
        fix = f'Set it, or add it to `keep_env` of the stack. For an empty value, write `env: {{{name}: ""}}` there'
        draft.problems.append(Problem(f"service {item.name}", f"the variable {name} is not set, so the service would lose its value", fix))
    for variable in item.values.get("env") or ():
        if variable not in old:
            name, _sign, value = variable.partition("=")
            draft.problems += sops_problems(at(item.where, f"env.{name}"), value.encode(errors="replace"))


def _check_capacity(draft: Draft, present: Sequence[Item], found: Services, planned: Mapping[str, bool], changed: frozenset[str]) -> None:
    """Add the problems and warnings about nodes and addresses, for all services as they will be."""
    candidates = Candidates(found.nodes)
    active = [node for node in found.nodes if takes_tasks(node)]
    tasks = {item.name: _concurrent_tasks(item, candidates, found) for item in draft.after.values()}
    encrypted = {name for name in (*found.encrypted, *planned) if planned.get(name, True)}
    draft.note(*check_windows(present, draft.after, candidates, encrypted, found.ingress))
    draft.note(*check_placement(present, changed, draft.after, found.nodes))
    draft.note(*check_capacity(draft.after.values(), tasks, found.spaces, len(active), changed, candidates.active_ids))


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
