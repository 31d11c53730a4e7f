# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which node has the data of a service, which one gets it, and what speaks against that."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ..._base.core.constraint import named_node
from ..._base.core.errors import SwarmError
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import dig
from ..._cluster.nodes.model import hostname, is_stale, node_name, ready, takes_tasks
from ..._operations.maintenance.move import is_moving, replicas, with_placement
from ..._operations.maintenance.workload import Service
from ..._services.local_data.database_mounts import database_mounts
from ..._services.spec.local_data import AWAITS_LABEL, is_pinned, local_data, written_data
from ..._services.spec.placement import meets
from ..restic.job import DRILL
from ..restic.mounts import TEMPORARY_LABEL, Mount, read_mounts
from .first_start import awaits_restore
from .history import last_stamp
from .model import MOVE, NO_SINGLE_NODE, UNCHANGED, UNDO, DataNode, Location, LocationRequest, Undo, Use
from .service import home, read_stopped, saved_replicas, user_constraints
from .undo import choose_undo


def locate(request: LocationRequest, nodes: Sequence[Item], services: Sequence[Service]) -> Location:
    """Find the nodes of a move, a restore or a drill. Raises SwarmError."""
    service = next((service for service in services if service.name == request.service), None)
    movable = service is not None and is_movable(service)
    if request.purpose == MOVE and not movable:
        reason = "it runs on several nodes, on none, or is global" if service else "the swarm has no such service, or it is a job"
        raise SwarmError(f"service {request.service}: {reason}. Name a replicated service with one node. {UNCHANGED}.")
    source = home(service, nodes) or _stopped_on(request, nodes, service) if service else None
    undo = Undo()
    if request.purpose == UNDO:
        undo = choose_undo(request, source.id if source else "", [node.id for node in nodes if ready(node)])
        request = replace(request, node=request.node or undo.node)
    target = _target(request, nodes, service, source)
    if service and movable and request.purpose != DRILL:
        refusals = list(problems(service, source, target, copies=request.purpose == MOVE))
        if refusals:
            raise SwarmError("\n".join(map(str, refusals)))
    _check_in_run(request, target)
    if source and request.purpose == MOVE:
        _check_in_run(request, source)
    location = Location(
        request.service,
        _member(request, target),
        other_uses=_other_uses(request, nodes, services),
        undo=undo,
        last_stamp=last_stamp(request.history),
    )
    if service is None:
        return location
    local = tuple(dict.fromkeys(data.source for data in local_data(service.spec)))
    return replace(
        location,
        source=_member(request, source) if source else DataNode(),
        hosts=tuple(request.hosts.values()),
        exists=True,
        is_global=not service.replicated,
        is_pinned=is_pinned(service.spec),
        is_movable=movable,
        moves=movable and source != target,
        is_stopped=service.replicated and not replicas(service.spec),
        awaits_restore=awaits_restore(service.spec),
        is_held=awaits_restore(service.spec) and read_stopped(service.spec, AWAITS_LABEL).is_held,
        is_running=bool(service.tasks) and (source is None or ready(source)),
        is_any_node=not (request.node or source or awaits_restore(service.spec)),
        service_id=service.id,
        databases=tuple(data.source for data in database_mounts(service.spec)),
        lost_host=_lost_host(request, source),
        mounts=_mounts(service, target),
        local=local,
        shared=tuple(data.source for data in written_data(service.spec) if data.source not in local),
        bind_sources=_bind_sources(service),
    )


def _stopped_on(request: LocationRequest, nodes: Sequence[Item], service: Service) -> Item | None:
    """Find the node of a global service that a constraint has stopped there."""
    stopped = read_stopped(service.spec)
    if not stopped.constraint:
        return None
    named = [node for node in nodes if stopped.cause.host in (hostname(node), request.hosts.get(node.id))]
    return min(named, key=is_stale, default=None)


def is_movable(service: Service) -> bool:
    """Return whether a service has its data on one node, so that it can be stopped and pinned."""
    if not service.replicated or len(service.placed) > 1:
        return False
    is_new_with_one_task = read_stopped(service.spec, AWAITS_LABEL).replicas == 1
    return is_pinned(service.spec) or saved_replicas(service.spec) > 0 or is_new_with_one_task


def _target(request: LocationRequest, nodes: Sequence[Item], service: Service | None, source: Item | None) -> Item:
    """Choose the node that the user has named, else that of the service. Raises SwarmError."""
    for node in nodes:
        if node.id == request.node:
            return node
    if source and ready(source):
        return source
    if service and (request.purpose == DRILL or source is None):
        candidates = service.placed or service.suitable(nodes)
        earlier = read_stopped(service.spec).cause.host
        for node in sorted(nodes, key=lambda node: (request.hosts.get(node.id) != earlier, hostname(node))):
            if node.id in candidates and node.id in request.hosts and takes_tasks(node):
                return node
    raise SwarmError(f"{NO_SINGLE_NODE}.")


def _check_in_run(request: LocationRequest, node: Item) -> None:
    if node.id not in request.hosts:
        raise SwarmError(f"{node_name(node)}: this node is not in the run. Add it to --limit, and check its SSH. {UNCHANGED}.")


def _member(request: LocationRequest, node: Item) -> DataNode:
    return DataNode(node.id, request.hosts.get(node.id, node_name(node)), ready(node))


def _lost_host(request: LocationRequest, source: Item | None) -> str:
    if source is None or ready(source) or request.purpose == DRILL:
        return ""
    hosts = {**request.other_hosts, **request.hosts}
    return hosts.get(source.id) or hosts.get(hostname(source), "")


def _mounts(service: Service, target: Item) -> tuple[Mount, ...]:
    """Read the mounts as the first task on the target has them."""
    values = {"Service.Name": service.name, "Service.ID": service.id, "Node.Hostname": hostname(target), "Node.ID": target.id}
    values["Task.Slot"] = "1" if service.replicated else target.id
    mounts = []
    for mount in read_mounts(service.template("ContainerSpec", "Mounts") or ()):
        source = re.sub(r"\{\{\s*\.([\w.]+)\s*\}\}", lambda match: values.get(str(match[1]), str(match[0])), mount.source)
        if "{{" not in source:
            mounts.append(replace(mount, source=source))
    return tuple(mounts)


def _bind_sources(service: Service) -> tuple[str, ...]:
    """List the paths that a node must have for a task."""
    paths = []
    for mount in service.template("ContainerSpec", "Mounts") or ():
        if mount.get("Type") == "bind" and not dig(mount, ("BindOptions", "CreateMountpoint")):
            paths.append(mount["Source"])
    return tuple(paths)


def _other_uses(request: LocationRequest, nodes: Sequence[Item], services: Sequence[Service]) -> tuple[Use, ...]:
    uses = []
    for service in services:
        hosts = [node_name(node) for node in nodes if node.id in service.placed and ready(node)]
        is_temporary = TEMPORARY_LABEL in (service.spec.get("Labels") or {})
        if service.name == request.service or is_temporary or not hosts:
            continue
        for mount in read_mounts(service.template("ContainerSpec", "Mounts") or ()):
            uses.append(Use(mount.source, service.name, hosts[0]))
    return tuple(uses)


def problems(service: Service, source: Item | None, target: Item, copies: bool) -> Iterator[Problem]:
    """Say why a service cannot go to the target. If the run `copies`, it needs the data of the source."""
    obstacles = list(_placement_obstacles(service, target))
    if copies:
        obstacles += _copy_obstacles(service, source)
    for reason, fix in obstacles:
        yield Problem(f"service {service.name}", reason, f"{fix}. {UNCHANGED}")


def _placement_obstacles(service: Service, target: Item) -> Iterator[tuple[str, str]]:
    if service.held or is_moving(service.document["Spec"]):
        yield "an interrupted playbook has changed its placement", "Run that playbook again, or site"
    if not takes_tasks(target):
        yield f"{node_name(target)} accepts no tasks", "Make it active, or choose another node"
    for constraint in user_constraints(service.spec):
        if meets(constraint, target):
            continue
        reason = f"{node_name(target)} does not meet its constraint {constraint!r}"
        if named_node(constraint):
            yield reason, "Replace the constraint with `pinned: true`, and run site"
        else:
            yield reason, "Change the constraint or the labels of the node, and run site"
    anywhere = replace(service, document={**service.document, "Spec": with_placement(service.spec, Constraints=[])})
    if not anywhere.suitable([target]):
        yield f"its image is not for the platform of {node_name(target)}", "Choose another node"


def _copy_obstacles(service: Service, source: Item | None) -> Iterator[tuple[str, str]]:
    if source is None:
        yield "no task and no pin shows which node has its data", "Start it on that node first"
    elif not ready(source):
        yield f"its data is on {node_name(source)}, which is down", "Start the node, or use restore_volume"
    for data in local_data(service.spec):
        if "{{" in data.source:
            yield f"the name of its volume {data.source} is a template", "Use one pinned service for each volume"
