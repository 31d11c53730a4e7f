# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options and the return values of the module `cluster_info`.

It also reads which services keep local data on certain nodes, and which data a host has before it joins.
"""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.secrets import register_secrets

from ..._base.core.context import ClusterContext
from ..._base.core.errors import EngineUnreachable, MissingLibrary
from ..._base.core.item import STACK_LABEL
from ..._base.core.table import Document, Json, dig
from ..._base.engine import client
from ..._base.engine.client import Engine
from ..._base.engine.plain import reading_engine
from ..._base.system.host import Host
from ..._base.system.port_limits import read_limits
from ..._cluster.membership.model import instant
from ..._cluster.membership.read_interfaces import interfaces
from ..._networks.definitions.access import TEAM_LABEL
from ..._networks.definitions.model import TASK_LABEL
from ..._networks.definitions.read_host_addresses import host_addresses, name_addresses, peer_paths
from ..._networks.definitions.read_overlays import container_name, overlays, with_services
from ..._services.local_data.read_filesystems import filesystems
from ..._services.spec.listeners import OpenPorts
from ..._services.spec.local_data import Storage, is_pinned, local_data, shared_data, state_of
from ..._services.spec.read_listeners import read_listeners, read_published, with_containers
from ..._services.spec.takeover import DEFINED_BY, INVENTORY, PART, STACK
from .read import ENDPOINTS, LOCAL_NETWORKS, PARTS, read_cluster

_CONSTRAINTS = ("TaskTemplate", "Placement", "Constraints")
_REPLICAS = ("Mode", "Replicated", "Replicas")
INTERFACES = "interfaces"
ADDRESSES = "addresses"
OVERLAYS = "overlays"
DATA = "_data"
PORTS = "_ports"
RELEASES = "_releases"
OWNERS = "_owners"


def read_info(params: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the results of the module: from the Engine, or from its files with `offline`."""
    gather, name = params["gather"], ClusterContext.of(params).name
    host: dict[str, Any] = {}
    if INTERFACES in gather:
        host[INTERFACES] = {interface: list(found) for interface, found in interfaces().items()}
    if name:
        is_interface = name in host.get(INTERFACES, ())
        host["_name_addresses"] = [] if is_interface else name_addresses(name)
    if PORTS in gather and params["docker_host"].startswith("unix:"):
        host["_listeners"] = read_listeners()
    try:
        return {**host, **read_engine(params, host.get("_listeners"))}
    except (EngineUnreachable, MissingLibrary) as error:
        if not params["offline"]:
            raise
        from ..._cluster.membership.read_files import read_cluster_files

        host.update(read_cluster_files(error))
        if ADDRESSES in gather:
            host[ADDRESSES] = host_addresses(None)
        return host


def read_engine(params: Mapping[str, Any], listeners: OpenPorts | None = None) -> Mapping[str, Any]:
    """Return the results from the Engine and the kernel."""
    gather, engine = params["gather"], reading_engine(params)
    host = {ADDRESSES: host_addresses(engine)} if ADDRESSES in gather else {}
    if OVERLAYS in gather:
        host[OVERLAYS] = overlays(engine)
    cluster = read_cluster(engine, gather, params["reference_clock"])
    if "_ipv6" in host.get(OVERLAYS, ()) and cluster["membership"]["live_manager"]:
        host[OVERLAYS]["_ipv6"] = with_services(engine, host[OVERLAYS]["_ipv6"])
    if ADDRESSES in gather:
        host[ADDRESSES]["_paths"] = peer_paths({**cluster, **host})
        host[ADDRESSES].update(_ipv6_overhead(engine, cluster["membership"]))
    if DATA in gather and cluster["membership"]["live_manager"]:
        cluster[DATA] = read_bound_services(engine)
    if PORTS in gather and cluster["membership"]["live_manager"]:
        cluster.update(read_published(engine))
        cluster.update(read_services_with_state(engine))
    if PORTS in gather:
        cluster["_limits"] = read_limits(Host())
        cluster["_volumes"] = read_volume_names(engine)
        cluster["_databases"] = read_databases(engine)
    if listeners:
        cluster["_listeners"] = with_containers(listeners, engine)
    if RELEASES in gather and cluster["membership"]["live_manager"]:
        from .read_objects import read_releases

        cluster[RELEASES] = read_releases(engine, details="services" in gather)
    if OWNERS in gather and cluster["membership"]["live_manager"]:
        from .read_owners import read_owners

        cluster[OWNERS] = list(read_owners(engine, ("services", "networks")))
    if ClusterContext.of(params).sources and engine.on_this_host:
        host["_machine"] = read_machine(engine, ClusterContext.of(params).sources)
    register_secrets([*cluster.get("join_tokens", {}).values(), cluster.get("unlock_key", "")])
    return {**cluster, **host}


def _ipv6_overhead(engine: client.Engine, membership: Mapping[str, Any]) -> dict[str, bool]:
    if ":" not in (membership.get("data_path_addr") or membership["node_addr"]):
        return {}
    from ..._networks.definitions.read_overhead import counts_ipv6_header

    return {"_counts_ipv6_header": counts_ipv6_header(engine)}


def info_options() -> dict[str, Any]:
    """Return the argument spec."""
    return {
        **client.argument_spec(),
        "gather": {
            "type": "list",
            "elements": "str",
            "choices": [*PARTS, ADDRESSES, INTERFACES, LOCAL_NETWORKS, OVERLAYS, ENDPOINTS, DATA, OWNERS, PORTS, RELEASES],
            "default": [],
        },
        "reference_clock": {"type": "float"},
        "offline": {"type": "bool", "default": False},
    }


def read_services_with_state(engine: Engine) -> Json:
    """List the names of all services, and those with local data with the others of their stacks. A new entry can be one of these."""
    volumes = (engine.get("/volumes") or {}).get("Volumes") or ()
    storage = Storage({volume["Name"]: volume for volume in volumes}, filesystems() if engine.on_this_host else {})
    listed = []
    for service in engine.get("/services") or ():
        spec = service["Spec"]
        labels = spec.get("Labels") or {}
        found = {"name": spec["Name"], "stack": labels.get(STACK_LABEL, ""), "team": labels.get(TEAM_LABEL, "")}
        found["of_inventory"] = labels.get(DEFINED_BY) in (INVENTORY, STACK, PART)
        found["sources"] = [data.source for data in state_of(spec) if data.is_for_one_task and data not in shared_data(spec, storage)]
        found["runs"] = bool(dig(spec, _REPLICAS)) or "Global" in (spec.get("Mode") or {})
        listed.append(found)
    stacks = {found["stack"] for found in listed if found["sources"]} - {""}
    with_state = [found for found in listed if found["sources"] or found["stack"] in stacks]
    return {"_service_names": [found["name"] for found in listed], "_with_state": with_state}


def read_bound_services(engine: Engine) -> list[Json]:
    """List the replicated services that have constraints and local data."""
    bound = {service["ID"]: _with_data(service["Spec"]) for service in engine.get("/services") or () if _can_be_bound(service["Spec"])}
    # an empty volume is never the original one of a database
    with_files = [key for key, service in bound.items() if set(service["sources"]).difference(service["databases"])]
    if with_files:
        for task in engine.get("/tasks", {"filters": {"service": with_files}}) or ():
            _note_run(bound.get(task["ServiceID"], {}).get("last_runs", {}), task)
    return [service for service in bound.values() if service["sources"]]


def _note_run(last_runs: dict[str, float], task: Document) -> None:
    """Keep for each node the last time at which it reported a container. Its volumes existed by then."""
    if task.get("NodeID") and dig(task, ("Status", "ContainerStatus", "ContainerID")):
        reported = instant(task["Status"].get("Timestamp") or "") or 0
        last_runs[task["NodeID"]] = max(reported, last_runs.get(task["NodeID"], 0))


def _can_be_bound(spec: Document) -> bool:
    has_mounts = dig(spec, ("TaskTemplate", "ContainerSpec", "Mounts"))
    return bool(has_mounts and dig(spec, _CONSTRAINTS) and dig(spec, _REPLICAS) is not None)


def _with_data(spec: Document) -> Json:
    # Python compiles this file in each run, and many swarms do not need it
    from ..._services.local_data.database_mounts import database_mounts

    return {
        "name": spec["Name"],
        "constraints": dig(spec, _CONSTRAINTS),
        "replicas": dig(spec, _REPLICAS),
        "is_pinned": is_pinned(spec),
        # the name of a volume with a template is not known before its task starts
        "sources": [data.source for data in local_data(spec) if "{{" not in data.source],
        "databases": [data.source for data in database_mounts(spec)],
        "last_runs": {},
    }


def read_volume_names(engine: Engine) -> list[str]:
    """Read the names of the local volumes. A host can have thousands of anonymous ones, which no entry mounts."""
    volumes = (engine.get("/volumes") or {}).get("Volumes") or ()
    return [volume["Name"] for volume in volumes if volume["Driver"] == "local" and not re.fullmatch("[0-9a-f]{64}", volume["Name"])]


def read_databases(engine: Engine) -> dict[str, str]:
    """Read where each standalone container that runs a database server stores its files."""
    listed = [each for each in engine.get("/containers/json") or () if each.get("Mounts") and TASK_LABEL not in (each.get("Labels") or {})]
    if not listed:
        return {}
    from ..._services.local_data.read_containers import read_database_place

    return {container_name(each): place for each in listed if (place := read_database_place(engine, each))}


def read_machine(engine: Engine, sources: Sequence[str]) -> Json:
    """Read the hostname of the future node, and which of these volumes and folders are missing or empty, and since when."""
    volumes = {volume["Name"]: volume for volume in engine.get("/volumes").get("Volumes") or ()}
    empty = []
    for source in sources:
        if source.startswith("/"):
            is_empty = _is_empty(source)
        elif source in volumes:
            # Docker mounts a volume with options only while a container uses it
            volume = volumes[source]
            is_empty = volume["Driver"] == "local" and not volume.get("Options") and _is_empty(volume["Mountpoint"])
        else:
            is_empty = True
        if is_empty:
            empty.append(source)
    created = {source: instant(volumes[source].get("CreatedAt") or "") for source in empty if source in volumes}
    return {"hostname": engine.get("/info")["Name"], "empty": empty, "created": created}


def _is_empty(path: str) -> bool:
    """Return whether a path certainly has no data. A new file system has only lost+found."""
    try:
        with os.scandir(path) as entries:
            return all(entry.name == "lost+found" for entry in entries)
    except FileNotFoundError:
        return True
    except OSError:
        return False
