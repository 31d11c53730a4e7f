# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the rules about services to a plan: what the swarm would refuse, or accept although it cannot work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..._base.core.errors import at
from ..._base.core.item import Item
from ..._base.core.stack import stack_warnings
from ..._base.core.table import dig
from ..._cluster.nodes.model import takes_tasks
from ..._networks.definitions.capacity import check_capacity
from ..._networks.definitions.traits import with_planned
from ..local_data.data_steps import judge_first_starts, judge_steps
from ..local_data.pinning import declaration_warnings
from ..secrets.model import sops_problems
from ..spec.dead_ports import dead_alias_warnings, dead_port_warnings
from ..spec.labels import label_warnings
from ..spec.node_size import check_sizes
from ..spec.scheduling import Candidates, check_host_network, check_new_constraints, check_placement, check_windows, task_count
from ..spec.traefik import traefik_gap, unreachable_by_traefik
from ..spec.volume_names import check_volume_names
from .draft import Draft
from .model import RequestedServices, Services
from .problems import (
    missing_ingress,
    monitor_warnings,
    names_of_several_services,
    option_conflicts,
    ports_of_several_services,
    start_first_warnings,
)


def check_services(draft: Draft, present: Sequence[Item], requested: RequestedServices, found: Services) -> None:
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


def check_ingress(draft: Draft, requested: RequestedServices, found: Services) -> None:
    problems = missing_ingress([*draft.updates, *draft.creations], found.items, with_planned(found.traits, requested.planned_traits))
    if requested.follows_unknown_tasks:
        draft.warnings += map(str, problems)
    else:
        draft.problems += problems


def _check_env(draft: Draft, item: Item, current: Item | None) -> None:
    old = set(current.values["env"] if current else ())
    for variable in item.values.get("env") or ():
        if variable not in old:
            name, _sign, value = variable.partition("=")
            draft.problems += sops_problems(at(item.where, f"env.{name}"), value.encode(errors="replace"))


def _check_capacity(draft: Draft, present: Sequence[Item], found: Services, planned: Mapping[str, bool]) -> None:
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
