# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stops a service while its data is replaced, and starts it on the node that has the data.

The stop pins the service to the node on which it ran, and saves its replicas in a label. One update
then moves the pin, restores the replicas and removes the label. So after any interruption, the pin
names the node with the valid data. A global service has no replicas, and is stopped by a constraint.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass

from ..._base.core.constraint import named_node
from ..._base.core.errors import SwarmError
from ..._base.core.formats import read_json, write_json
from ..._base.core.item import Item
from ..._base.core.plan import Step, Verdict
from ..._base.core.table import Document, Json
from ..._cluster.nodes.model import node_name
from ..._operations.maintenance.move import constraints, replicas, with_placement
from ..._operations.maintenance.workload import Service
from ..._services.local_data.homes import Homes, labeled_nodes
from ..._services.spec.local_data import PINNED_LABEL, STOPPED_LABEL, is_pinned
from ..._services.spec.writes import write_service
from ..restic.records import read_record
from .model import Cause

NO_NODE = "node.id == stopped"
NO_CAUSE = Cause()


@dataclass(frozen=True)
class Stopped:
    """The value of STOPPED_LABEL and of AWAITS_LABEL. The playbook restore sets `is_held`."""

    replicas: int = 0
    constraint: str = ""
    cause: Cause = NO_CAUSE
    is_held: bool = False


def read_stopped(spec: Document, label: str = STOPPED_LABEL) -> Stopped:
    """Read what the stop of a service has saved. Raises SwarmError."""
    text = (spec.get("Labels") or {}).get(label)
    if not text:
        return Stopped()
    where = f"service {spec['Name']}, label {label}"
    try:
        document = read_json("stopped", text, where)
        return read_record(Stopped, {**document, "replicas": int(document["replicas"])})
    except (ValueError, KeyError, TypeError):
        raise SwarmError(f"{where}: its value is not valid. Remove the label, and scale the service.") from None


def saved_replicas(spec: Document) -> int:
    """Return the replicas of a service before its stop. If it was scaled since then, that counts."""
    return replicas(spec) or read_stopped(spec).replicas


def user_constraints(spec: Document) -> list[str]:
    """List the constraints without that of `pinned`."""
    if not is_pinned(spec):
        return list(constraints(spec))
    return [constraint for constraint in constraints(spec) if not named_node(constraint)]


def home(service: Service, nodes: Sequence[Item]) -> Item | None:
    """Find the one node that has the data of a service. It can be down."""
    ids = service.suitable(nodes)
    if len(ids) != 1:
        ids = list(service.placed)
    if not ids:
        ids = [node.id for node in labeled_nodes(service.name, nodes)]
    return next((node for node in nodes if [node.id] == ids), None)


def without_label(spec: Document, label: str) -> Json:
    """Copy a spec without one of its labels."""
    labels = dict(spec.get("Labels") or {})
    labels.pop(label, None)
    return {**spec, "Labels": labels}


def placed_spec(service: Service, nodes: Sequence[Item], node: Item | None, count: int) -> Json:
    """Build the spec with these replicas. With a node, it can run only there."""
    spec = without_label(service.document["Spec"], STOPPED_LABEL)
    if node and service.suitable(nodes) != [node.id]:
        pin = Homes(nodes, {}).constraint(node)
        spec = with_placement(spec, Constraints=sorted([*user_constraints(spec), pin]))
        spec["Labels"][PINNED_LABEL] = "true"
    return {**spec, "Mode": {"Replicated": {"Replicas": count}}}


def update_step(service: Document, spec: Document, description: str) -> Step:
    """Build the step that gives a service a new spec."""
    call = write_service(service, spec, Verdict.PLACES_DATA)
    return Step("update", f"service {spec['Name']}", description, call)


def _stopped(service: Service, nodes: Sequence[Item], node: Item | None, cause: Cause) -> Json:
    spec = placed_spec(service, nodes, node, 0)
    count = saved_replicas(service.spec)
    if count:
        spec["Labels"][STOPPED_LABEL] = write_json("stopped", {"replicas": count, "cause": asdict(cause)})
    return spec


def stop_steps(service: Service, nodes: Sequence[Item], pins: bool = True, cause: Cause = NO_CAUSE) -> list[Step]:
    """Plan the stop of a replicated service, unless it has no replicas."""
    if not replicas(service.spec):
        return []
    spec = _stopped(service, nodes, home(service, nodes) if pins else None, cause)
    return [update_step(service.document, spec, f"stop service {service.name}")]


def return_steps(service: Service, nodes: Sequence[Item], node: Item | None, cause: Cause) -> list[Step]:
    """Plan the stop of a service on its new node, with the pin of its old one. Only then may the new node lose the data."""
    spec = _stopped(service, nodes, node, cause)
    if node is None:
        # the old node has left the swarm, and any other one would give the service empty data
        spec = with_placement(spec, Constraints=sorted([*user_constraints(spec), NO_NODE]))
    stop = update_step(service.document, spec, f"stop service {service.name}, and revert its pin")
    return [*label_steps(service.name, nodes, node), stop]


def start_steps(service: Service, nodes: Sequence[Item], node: Item | None) -> list[Step]:
    """Plan the start on a node, or without one where the service was. Raises SwarmError."""
    if node and replicas(service.spec) and home(service, nodes) != node:
        raise SwarmError(f"service {service.name}: another client has started it meanwhile, so its data can have changed. Run this again.")
    spec = placed_spec(service, nodes, node, saved_replicas(service.spec))
    steps = []
    if constraints(spec) != constraints(service.spec) or STOPPED_LABEL in service.spec.get("Labels", {}):
        place = f" on {node_name(node)}" if node else ""
        steps.append(update_step(service.document, spec, f"start service {service.name}{place}"))
    if node and is_pinned(spec):
        steps += label_steps(service.name, nodes, node)
    return steps


def global_steps(service: Service, constraint: str, cause: Cause = NO_CAUSE) -> list[Step]:
    """Plan the constraint that stops tasks of a global service. "" starts them again."""
    earlier = read_stopped(service.spec).constraint
    wanted = [text for text in constraints(service.spec) if text != earlier]
    spec = without_label(service.spec, STOPPED_LABEL)
    if constraint:
        wanted.append(constraint)
        spec["Labels"][STOPPED_LABEL] = write_json("stopped", {"replicas": 0, "constraint": constraint, "cause": asdict(cause)})
    if earlier == constraint and wanted == list(constraints(service.spec)):
        return []
    verb = "stop" if constraint else "start"
    return [update_step(service.document, with_placement(spec, Constraints=wanted), f"{verb} service {service.name}")]


def label_steps(name: str, nodes: Sequence[Item], node: Item | None) -> list[Step]:
    """Plan the labels with which `pinned` finds the data, also for a service that is created later."""
    pins = Homes(nodes, {})
    pins.remember(name, node)
    return pins.steps()
