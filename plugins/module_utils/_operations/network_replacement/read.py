# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the services on the networks that are recreated, and the plugins of this host and of the nodes if a network names one."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import Context
from ..._base.core.item import Item
from ..._base.core.plan import Plan
from ..._base.core.table import Document
from ..._base.core.waiting import look_until
from ..._base.engine.client import OPEN_ENGINE, Engine
from ..._base.engine.tasks import list_tasks
from ..._cluster.nodes.model import node_name, paused, takes_tasks
from ..._cluster.nodes.read import HELD_STATES, is_up, list_nodes
from ..._networks.definitions.capacity import has_address
from ..._networks.definitions.model import Networks, RequestedNetworks
from ..._networks.definitions.read_containers import show_attachments
from ..._networks.definitions.traits import networks_of
from ..._services.local_data.data_rule import with_order
from ..._services.planner.new_tasks import Facts, NewTasks, find_no_room
from ..._services.progress.convergence import progress, tasks_on_paused_nodes
from ..._services.replacements.read import read_running
from ..._services.spec.schedule import between_runs, schedule_of
from .capacity import lacks_addresses
from .model import NetworkService, Replacement, UsedNetworks, with_services
from .plugins import Plugins, User, check_plugins, requested_plugins

REPORTED_WITHIN = 25.0
"""A node reports its plugins every 20 s (swarmkit agent/agent.go), so a new one can be missing."""


def read_used_networks(engine: Engine, current: Networks, replacements: Sequence[Replacement], fixed: Collection[str]) -> UsedNetworks:
    """Return the networks with the services on those that are recreated. The number of calls does not grow with the networks.

    On the `fixed` networks, each node assigns the same address.
    """
    ids = {identity for replacement in replacements for identity in replacement.ids}
    listed = engine.get("/services", {"status": "true"}) or ()
    documents = [document for document in listed if any(attachment["Target"] in ids for attachment in networks_of(document["Spec"]))]
    tasks = list_tasks(engine, "service", [str(document["ID"]) for document in documents])
    nodes = {node.id: node for node in list_nodes(engine)}
    services = {str(document["Spec"]["Name"]): _network_service(document, tasks or (), nodes, ids) for document in documents}
    fixed_ids = {item.id for item in current.items if item.name in fixed}
    for name, service in services.items():
        if any(attachment["Target"] in fixed_ids for attachment in networks_of(service.spec)):
            services[name] = replace(service, has_fixed_address=True)
    for name in _lacking_room(engine, documents, tuple(nodes.values())):
        services[name] = replace(services[name], lacks_room=True)
    active = sum(takes_tasks(node) for node in nodes.values())
    return with_services(
        current, services=services, nodes=active, all_nodes=tuple(nodes.values()), all_services=listed, attachments=show_attachments(engine)
    )


def _lacking_room(engine: Engine, services: Sequence[Document], nodes: Sequence[Item]) -> list[str]:
    """Return the names of the services whose update would never end with start-first."""
    requests = [NewTasks("", service, with_order(service["Spec"], "start-first")) for service in services]
    facts = Facts(nodes, read_running(engine, requests, nodes))
    return [request.name for request in requests if find_no_room(request, facts)]


def read_network_service(engine: Engine, current: UsedNetworks, name: str) -> UsedNetworks:
    """Return the same networks with the current state of only one of their services."""
    identity = [str(current.services[name].document["ID"])]
    documents = engine.get("/services", {"status": "true", "filters": {"id": identity}})
    if not documents:
        return replace(current, services={})
    tasks = engine.get("/tasks", {"filters": {"service": identity}}) or ()
    nodes = {node.id: node for node in list_nodes(engine)}
    service = _network_service(documents[0], tasks, nodes, {item.id for item in current.items})
    return replace(current, services={name: replace(service, has_fixed_address=current.services[name].has_fixed_address)})


def _network_service(service: Document, tasks: Sequence[Document], nodes: Mapping[str, Item], networks: Collection[str]) -> NetworkService:
    """Return one service with its tasks. Tasks on a node that is down have an unknown state and are ignored."""
    node_names = {node.id: node_name(node) for node in nodes.values()}
    if schedule_of(service):
        # its tasks belong to its timers
        return NetworkService(service, progress(between_runs(service), [], node_names))
    paused_nodes = frozenset(node.id for node in nodes.values() if paused(node))
    own = [task for task in tasks if task.get("ServiceID") == service["ID"]]
    stopping = [task for task in own if task.get("DesiredState") != "running" and task["Status"]["State"] in HELD_STATES]
    ending = sum(1 for task in stopping if is_up(nodes.get(str(task.get("NodeID") or ""))))
    remaining = [
        task
        for task in tasks_on_paused_nodes(service, own, paused_nodes)
        if any(attachment["Target"] in networks for attachment in networks_of(task["Spec"]))
    ]
    stuck_nodes = tuple(sorted({node_names[str(task["NodeID"])] for task in remaining}))
    found = progress(service, own, node_names, paused=paused_nodes)
    node_ids = frozenset(str(task["NodeID"]) for task in own if task.get("NodeID") and has_address(task))
    return NetworkService(service, found, ending, stuck_nodes, lacks_addresses(own, found), node_ids)


class PluginCheck:
    """The plugins of the requested networks, which a module reads once."""

    def __init__(self, module: Any, engine: Engine, requested: RequestedNetworks) -> None:
        self._engine = engine
        self._requested = requested
        users: Mapping[str, Any] = Context.of(module.params).site.get("plugin_users", {})
        self._users = {network: [User(*user) for user in own] for network, own in users.items()}
        # in the check mode of a user's play, an earlier task has not installed the plugin
        self._refuses = not module.check_mode or OPEN_ENGINE in module.params
        self._plugins: Plugins | None = None

    def read(self, current: Networks) -> None:
        """Read the plugins, unless the Engine does not run yet."""
        names = {name for _network, _option, name in requested_plugins(self._requested.items)}
        if self._plugins or not names:
            return
        info = self._engine.get("/info")
        if not info.get("ServerVersion"):
            return
        own = frozenset(plugin["Name"] for plugin in self._engine.get("/plugins") or () if plugin["Enabled"])
        self._plugins = Plugins(own)
        if self._requested.scope == "local" or not info["Swarm"].get("ControlAvailable"):
            return

        def read_nodes() -> Plugins:
            return Plugins(own, list_nodes(self._engine), info["Swarm"]["NodeID"], self._users)

        def is_final(found: Plugins) -> bool:
            problems, _warnings = check_plugins(self._requested.items, current, found)
            return not problems or not names <= own

        self._plugins = look_until(read_nodes, is_final, REPORTED_WITHIN)

    def added_to(self, plan: Plan[Networks]) -> Plan[Networks]:
        """Return the plan with the problems and warnings about plugins."""
        if self._plugins is None:
            return plan
        problems, warnings = check_plugins(self._requested.items, plan.before, self._plugins)
        if not self._refuses:
            return replace(plan, warnings=(*plan.warnings, *map(str, problems), *warnings))
        return replace(plan, problems=(*plan.problems, *problems), warnings=(*plan.warnings, *warnings))
