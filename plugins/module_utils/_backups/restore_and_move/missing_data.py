# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After the restore of a swarm on a new machine, Docker would start services on empty volumes. This plan holds them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from ..._base.core.formats import write_json
from ..._base.core.item import Item
from ..._base.core.plan import Step
from ..._cluster.nodes.model import hostname, node_name
from ..._operations.maintenance.move import replicas
from ..._operations.maintenance.workload import Service
from ..._services.local_data.database_mounts import database_mounts
from ..._services.spec.local_data import AWAITS_LABEL
from .model import MISSING, Cause
from .service import NO_NODE, global_steps, home, placed_spec, update_step


def data_node(service: Service, nodes: Sequence[Item]) -> Item | None:
    """Find the node with the data. The archive has the hold with which the backup has drained its manager."""
    if len(service.held) == 1:
        return next((node for node in nodes if node.id in service.held), None)
    return home(service, nodes)


def lacks_data(service: Service, absent: Collection[str], empty: Collection[str]) -> bool:
    """Return whether the data of a service is gone. One empty folder among others can always have been empty."""
    sources = {data.source for data in service.data}
    databases = {data.source for data in database_mounts(service.spec)} & sources
    return bool(sources) and (not sources.isdisjoint(absent) or not databases.isdisjoint(empty) or sources <= set(empty))


def hold_steps(service: Service, nodes: Sequence[Item], here: Item) -> Iterator[Step]:
    """Plan the stop of a service that lacks its data on this node. One with tasks on other nodes keeps running."""
    if data_node(service, nodes) != here:
        return
    if not service.replicated:
        if database_mounts(service.spec):
            yield from global_steps(service, NO_NODE, Cause(MISSING, host=hostname(here)))
        return
    if replicas(service.spec):
        spec = placed_spec(service, nodes, here, 0)
        spec["Labels"][AWAITS_LABEL] = write_json("stopped", {"replicas": replicas(service.spec), "is_held": True})
        yield update_step(service.document, spec, f"stop service {service.name}, because {node_name(here)} lacks its data")


def pin_steps(service: Service, nodes: Sequence[Item], lost: Collection[str]) -> Iterator[Step]:
    """Keep a database on another of the `lost` managers. Docker would move it, and start it empty."""
    node = data_node(service, nodes)
    is_local_database = set(database_mounts(service.spec)) & set(service.data)
    if node and node.id in lost and is_local_database and service.replicated and service.suitable(nodes) != [node.id]:
        spec = placed_spec(service, nodes, node, replicas(service.spec))
        yield update_step(service.document, spec, f"pin service {service.name} to {node_name(node)}, which has its data")


def return_steps(service: Service, nodes: Sequence[Item], target: str) -> Iterator[Step]:
    """Pin a service to the node that has got its data after the backup. The archive has it on the old copy."""
    node = next((node for node in nodes if node.id == target), None)
    if not service.replicated or service.suitable(nodes) == [target]:
        return
    if node:
        spec = placed_spec(service, nodes, node, replicas(service.spec))
        yield update_step(service.document, spec, f"pin service {service.name} to {node_name(node)}, which got its data after the backup")
    elif replicas(service.spec):
        spec = placed_spec(service, nodes, None, 0)
        spec["Labels"][AWAITS_LABEL] = write_json("stopped", {"replicas": replicas(service.spec), "is_held": True})
        yield update_step(service.document, spec, f"stop service {service.name}, whose data is on a node that joined after the backup")
