# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A drain excuses the services that it has stopped. A service that a run creates, or whose placement it changes, must run."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.plan import Problem, Step
from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import node_name
from ..spec.model import is_job
from ..spec.placement import drained_services, matching_nodes
from .fingerprints import changed_options
from .model import RequestedServices, Services

PLACEMENT = frozenset({"placement.constraints", "placement.replicas_max_per_node"})


def has_new_placement(before: Document | None, spec: Document) -> bool:
    """Return whether a spec is that of a new service, or allows other nodes than `before`. The default pin does not count."""
    return before is None or not PLACEMENT.isdisjoint(changed_options(before, spec))


def newly_placed(steps: Sequence[Step], found: Services) -> list[Step]:
    """Return the steps that create a service, or give it a placement that neither it nor its last working release has."""
    current = {item.name: item.document["Spec"] for item in found.items}
    placing = []
    for step in steps:
        if step.action == "create":
            placing.append(step)
        elif step.action == "update":
            earlier = (current[step.name], found.worked.get(step.name))
            if all(has_new_placement(spec, step.call.body) for spec in earlier):
                placing.append(step)
    return placing


def check_drained(steps: Sequence[Step], requested: RequestedServices, found: Services) -> list[Problem]:
    """Refuse the steps that would put a service on drained nodes only."""
    # in the check mode of a user's play, an earlier task can have ended the drain
    if not requested.awaits_tasks or requested.follows_unknown_tasks:
        return []
    problems = []
    for step in newly_placed(steps, found):
        service = {"Spec": step.call.body}
        is_idle = is_job(service) or step.call.body["Mode"] == {"Replicated": {"Replicas": 0}}
        if is_idle or not drained_services([service], found.nodes):
            continue
        constraints = dig(service, ("Spec", "TaskTemplate", "Placement", "Constraints")) or ()
        nodes = list_names(sorted(map(node_name, matching_nodes(constraints, found.nodes))))
        reason = f"no task would run, because each node that suits it is drained: {nodes}"
        fix = "Set `swarm_availability: active` for such a host and run site, or correct the placement"
        problems.append(Problem(step.item, reason, fix))
    return problems
