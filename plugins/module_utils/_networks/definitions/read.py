# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads networks and their users from an Engine, with one call for each kind of object."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from ..._base.core.engine_changes import EngineVersion
from ..._base.core.errors import EngineError
from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._cluster.nodes.model import node_name, platform
from ..._cluster.nodes.read import list_nodes
from .model import Networks, read_network
from .pools import read_default_pools
from .read_config_only import with_stored_subnets
from .read_containers import attached_containers, network_ids
from .read_overlays import container_name
from .traits import networks_of

NOT_FOUND = 404


def inspect_object(engine: Engine, path: str) -> Any:
    """Return the JSON of an object; None if it does not exist, or was removed in the meantime."""
    try:
        return engine.get(path)
    except EngineError as error:
        if error.status != NOT_FOUND:
            raise
        return None


def list_networks(engine: Engine, windows: bool = False, ignored_containers: Collection[str] = ()) -> Networks:
    """Return all networks that this manager lists, with their services and containers, and the default address pools.

    With `windows`, also reads the names of the Windows nodes.
    """
    info = engine.get("/info")
    items = tuple(read_network(document) for document in engine.get("/networks") or ())
    users = _users(engine.get("/services") or ())
    return Networks(
        items,
        users,
        containers=attached_containers(engine, ignored_containers),
        default_pools=read_default_pools(info["Swarm"].get("Cluster") or {}),
        windows_nodes=_windows_nodes(engine) if windows else (),
        engine_major=major_version(info),
    )


def _windows_nodes(engine: Engine) -> tuple[str, ...]:
    return tuple(node_name(node) for node in list_nodes(engine) if platform(node) == "windows")


def major_version(info: Document) -> int:
    """Return the major version of the Engine in its answer to GET /info, 0 if it has none."""
    return EngineVersion.parse(info.get("ServerVersion")).major


def list_local_networks(engine: Engine, interfaces: frozenset[str] | None) -> Networks:
    """Return all networks that the Engine of this host lists, with their running and stopped containers."""
    items = tuple(read_network(document) for document in with_stored_subnets(engine, engine.get("/networks") or ()))
    users: dict[str, list[str]] = {}
    for container in engine.get("/containers/json", {"all": "true"}) or ():
        for network in network_ids(container):
            users.setdefault(network, []).append(container_name(container))
    sorted_users = {network: tuple(sorted(names)) for network, names in users.items()}
    return Networks(items, sorted_users, user_kind="container", interfaces=interfaces)


def _users(services: Sequence[Document]) -> dict[str, tuple[str, ...]]:
    users: dict[str, list[str]] = {}
    for service in services:
        for network in networks_of(service["Spec"]):
            users.setdefault(str(network["Target"]), []).append(str(service["Spec"]["Name"]))
    return {network: tuple(sorted(names)) for network, names in users.items()}
