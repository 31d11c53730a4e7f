# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stops a service while its data is replaced, and starts it on the node that has the data.

The stop pins the service to the node on which it ran, and saves its replicas in a label. One update then moves the pin, restores the
replicas and removes the label. So after any interruption, the pin names the node with the valid data.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from .._core.errors import SwarmError
from .._core.formats import read_json, write_json
from .._core.item import Item
from .._core.plan import Call, Problem, Step
from .._core.table import dig
from .._maintenance.move import constraints, is_moving, replicas, with_placement
from .._maintenance.workload import Service
from .._nodes.model import hostname, ready, takes_tasks
from .._services.local_data import PINNED_LABEL, STOPPED_LABEL, is_pinned, local_data
from .._services.pinning import ONE_NODE, Pins, node_label
from .._services.placement import meets

Document = Mapping[str, Any]
UNCHANGED = "Nothing was changed"


@dataclass(frozen=True)
class Swarm:
    """The nodes, and one service with all its tasks. `service` is None if it does not exist."""

    nodes: Sequence[Item]
    service: Service | None = None
    tasks: Sequence[Document] = ()


def saved_replicas(spec: Document) -> int:
    """The replicas of a service before its stop. If it was scaled since then, that counts. Raises SwarmError."""
    text, where = (spec.get("Labels") or {}).get(STOPPED_LABEL), f"service {spec['Name']}, label {STOPPED_LABEL}"
    try:
        return replicas(spec) or int(read_json("stopped", text, where)["replicas"] if text else 0)
    except (ValueError, KeyError, TypeError):
        raise SwarmError(f"{where}: its value is not valid. Remove the label, and scale the service.") from None


def _names_node(constraint: str) -> bool:
    return constraint.replace(" ", "").startswith(tuple(each.replace(" ", "") for each in ONE_NODE))


def own_constraints(spec: Document) -> list[str]:
    """The constraints of the user, without that of `pinned`."""
    return [each for each in constraints(spec) if not (is_pinned(spec) and _names_node(each))]


def home(service: Service, nodes: Sequence[Item]) -> Item | None:
    """The one node that has the data of a service. It can be down."""
    suitable = service.suitable(nodes)
    found = suitable if len(suitable) == 1 else [*service.placed]
    found = found or [node.id for node in nodes if node_label(service.name) in node.values["labels"]]
    return next((node for node in nodes if [node.id] == found), None)


def _placed(service: Service, nodes: Sequence[Item], node: Item | None, count: int) -> dict[str, Any]:
    """The spec with these replicas, which can run only on this node."""
    spec = dict(service.document["Spec"])
    labels = {name: value for name, value in (spec.get("Labels") or {}).items() if name != STOPPED_LABEL}
    if node and service.suitable(nodes) != [node.id]:
        spec = with_placement(spec, Constraints=sorted([*own_constraints(spec), Pins(nodes, {}).constraint(node)]))
        labels[PINNED_LABEL] = "true"
    return {**spec, "Labels": labels, "Mode": {"Replicated": {"Replicas": count}}}


def _update(service: Service, spec: Document, text: str, impact: str = "") -> Step:
    call = Call("POST", f"/services/{service.id}/update", {"version": service.document["Version"]["Index"]}, spec)
    return Step("update", f"service {service.name}", text, call, impact)


def stop_steps(service: Service, nodes: Sequence[Item]) -> list[Step]:
    """The stop, unless the service has no replicas."""
    count = replicas(service.spec)
    spec = _placed(service, nodes, home(service, nodes), 0)
    spec["Labels"][STOPPED_LABEL] = write_json("stopped", {"replicas": count})
    return [_update(service, spec, f"stop service {service.name}", "it is down until it starts again")] if count else []


def start_steps(service: Service, nodes: Sequence[Item], node: Item | None) -> list[Step]:
    """The start on a node, or without one where the service was. Raises SwarmError if it has run since its stop."""
    spec = _placed(service, nodes, node, saved_replicas(service.spec))
    if node and replicas(service.spec) and home(service, nodes) != node:
        raise SwarmError(f"service {service.name}: another client has started it meanwhile, so its data can have changed. Run this again.")
    changed = constraints(spec) != constraints(service.spec) or STOPPED_LABEL in service.spec.get("Labels", {})
    steps = [_update(service, spec, f"start service {service.name}{f' on {hostname(node)}' if node else ''}")] if changed else []
    return [*steps, *(label_steps(service.name, nodes, node) if node and is_pinned(spec) else ())]


def label_steps(name: str, nodes: Sequence[Item], node: Item) -> list[Step]:
    """The labels with which `pinned` finds the data, also for a service that is created later."""
    pins = Pins(nodes, {})
    pins.remember(name, node)
    return pins.steps()


def is_movable(service: Service) -> bool:
    """Whether a service has its data on one node, so that it can be stopped and pinned."""
    return service.replicated and len(service.placed) <= 1 and (is_pinned(service.spec) or saved_replicas(service.spec) > 0)


def problems(service: Service, source: Item | None, target: Item, copies: bool) -> Iterator[Problem]:
    """Why a service cannot go to the target. If the run `copies`, it needs the data of the source."""
    where = f"service {service.name}"
    if service.held or is_moving(service.document["Spec"]):
        yield Problem(where, "an interrupted playbook has changed its placement", f"Run that playbook again, or site. {UNCHANGED}")
    if not takes_tasks(target):
        yield Problem(where, f"{hostname(target)} accepts no tasks", f"Make it active, or choose another node. {UNCHANGED}")
    for constraint in own_constraints(service.spec):
        if not meets(constraint, target):
            fix = (
                "Replace the constraint with `pinned: true`"
                if _names_node(constraint)
                else "Change the constraint or the labels of the node"
            )
            yield Problem(where, f"{hostname(target)} does not meet its constraint {constraint!r}", f"{fix}, and run site. {UNCHANGED}")
    anywhere = replace(service, document={**service.document, "Spec": with_placement(service.spec, Constraints=[])})
    if not anywhere.suitable([target]):
        yield Problem(where, f"its image is not for the platform of {hostname(target)}", f"Choose another node. {UNCHANGED}")
    if copies and source is None:
        yield Problem(where, "no task and no pin shows which node has its data", f"Start it on that node first. {UNCHANGED}")
    elif copies and source and not ready(source):
        yield Problem(where, f"its data is on {hostname(source)}, which is down", f"Start the node, or use restore_volume. {UNCHANGED}")
    for each in data(service) if copies else ():
        if "{{" in each:
            yield Problem(where, f"the name of its volume {each} is a template", f"Use one pinned service for each volume. {UNCHANGED}")


def data(service: Service) -> list[str]:
    """The names of the volumes and the paths of the folders that can be local data. Only their node knows which are shared."""
    return list(dict.fromkeys(each.source for each in local_data(service.spec)))


def bind_sources(service: Service) -> list[str]:
    """The paths that a node must have for a task."""
    mounts = service.template("ContainerSpec", "Mounts") or ()
    return [each["Source"] for each in mounts if each.get("Type") == "bind" and not dig(each, ("BindOptions", "CreateMountpoint"))]
