# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads all that an Engine has, for the playbook `adopt`. The controller makes an inventory of these answers."""

from __future__ import annotations

import base64
import json
import zlib
from collections.abc import Mapping
from contextlib import closing
from typing import Any

from ..._base.core.errors import InvalidOption
from ..._base.core.table import Json
from ..._base.engine.client import Engine
from ..._base.engine.plain import UNIX, PlainEngine, unix_socket
from ..._base.engine.releases import is_record
from ..._base.system.host import Host
from ..._cluster.membership.model import read_membership
from ..._cluster.membership.read import joined_with
from ..._hosts.floating_addresses.read_foreign import foreign_addresses
from ..._networks.definitions.model import TASK_LABEL
from ..._networks.definitions.read import inspect_object
from ..._networks.definitions.read_config_only import with_stored_subnets
from ..._networks.definitions.read_containers import without_automatic_addresses
from ..._networks.definitions.read_overlays import network_names
from ..._services.containers.read import DEFAULTS, read_defaults
from .read_managed import read_managed

JOINED_WITH, NETWORK_SPECS = "joined with", "network specs"
"""Keys beside the paths of the API: the options of the join, and the networks by ID as they were requested."""
VIRTUAL_ADDRESSES, MANAGED = "virtual addresses", "managed"


def read_packed(params: Mapping[str, Any]) -> Json:
    """Return the result of the module. The documents are one text, since results of modules have placeholders for possible credentials."""
    host = params["docker_host"]
    if not host.startswith(UNIX):
        raise InvalidOption("docker_host", "the socket of this host, such as unix:///var/run/docker.sock", host)
    with closing(PlainEngine(host, lambda: unix_socket(host, params["timeout"]))) as engine:
        packed = zlib.compress(json.dumps(read_documents(engine)).encode())
    return {"documents": base64.b64encode(packed).decode()}


def unpacked(documents: str) -> Json:
    """Return the documents in the result of the module."""
    found: Json = json.loads(zlib.decompress(base64.b64decode(documents)))
    return found


def read_documents(engine: Engine) -> Json:
    """Return the answers of the Engine by their path: the objects of this host, and on a live manager those of the swarm."""
    info = engine.get("/info")
    found: Json = {"/info": {key: info.get(key) for key in ("Swarm", "Name", "LoggingDriver")}, JOINED_WITH: joined_with(info)}
    found.update({path: engine.get(path) for path in ("/networks", "/volumes")})
    found.update(_containers(engine))
    found["/networks"] = with_stored_subnets(engine, found["/networks"] or ())
    found[DEFAULTS] = read_defaults() if engine.on_this_host else {}
    found[VIRTUAL_ADDRESSES] = foreign_addresses() if engine.on_this_host else {}
    found[MANAGED] = read_managed(Host()) if engine.on_this_host else {}
    if not read_membership(info).live_manager:
        return found
    found.update({path: engine.get(path) or [] for path in ("/nodes", "/services", "/secrets", "/configs")})
    found["/configs"] = [config for config in found["/configs"] if not is_record(config)]
    found["/swarm"] = {key: value for key, value in engine.get("/swarm").items() if key != "JoinTokens"}
    names = network_names(engine, found["/networks"], found["/services"])
    found.update({f"/networks/{identity}": {"Name": name} for identity, name in names.items()})
    # the list of networks does not show which subnets and VNIs Docker chose, but the tasks do
    used = [attachment["Network"] for task in engine.get("/tasks") or () for attachment in task.get("NetworksAttachments") or ()]
    return {**found, NETWORK_SPECS: {network["ID"]: network["Spec"] for network in used}}


def _containers(engine: Engine) -> Json:
    """Return the standalone containers, and their images, which have the defaults of their options."""
    found: Json = {"/containers/json": []}
    for listed in engine.get("/containers/json", {"all": "true"}) or ():
        path = f"/containers/{listed['Id']}/json"
        container = None if TASK_LABEL in (listed.get("Labels") or {}) else inspect_object(engine, path)
        if container:
            found["/containers/json"].append(listed)
            found[path] = without_automatic_addresses(container)
            image = f"/images/{container['Image']}/json"
            found[image] = found.get(image) or inspect_object(engine, image)
    return found
