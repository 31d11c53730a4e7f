# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What was requested for an existing container, and the document of a new one.

Docker shows a container with the defaults of its image and of the daemon filled in. These are no difference to an entry, and a new
container must not inherit them: it gets those of its own image.
"""

from __future__ import annotations

import copy
from collections.abc import Mapping
from typing import Any

from ..._base.core.item import OUR_LABELS, OWNER_LABEL, Item
from ..._base.core.table import Json, Values, differences, dig, nested, read, write
from ..._networks.definitions.model import SHORT_ID
from .model import CONTAINER
from .mounts import ANONYMOUS, keep_anonymous_volumes
from .ports import ENDPOINTS

NEW: Json = {
    "Config": {},
    "HostConfig": {"NetworkMode": "bridge", "RestartPolicy": {"Name": "unless-stopped"}},
    "NetworkSettings": {"Networks": {"bridge": {}}},
}
OF_IMAGE = {"Cmd": "args", "Entrypoint": "command", "User": "user", "WorkingDir": "working_dir", "StopSignal": "stop_signal"}
LOG_DRIVER, LOG_OPTIONS, ULIMITS = OUR_LABELS + "log-driver", OUR_LABELS + "log-options", OUR_LABELS + "ulimits"
"""Labels with the requested names. The daemon adds its defaults to these options, and nothing else distinguishes them."""
OF_ENDPOINT = ("Aliases", "IPAMConfig", "DriverOpts", "Links", "GwPriority")
FIXED_MAC = "DesiredMacAddress"
"""The MAC address that was requested for an endpoint. The API does not distinguish it from a generated one, but Docker's own file does."""


def read_container(document: Mapping[str, Any], image: Mapping[str, Any], requested: Values | None = None, host: str = "") -> Item:
    """Return a container (GET /containers/{id}/json) without the defaults that are not `requested`.

    `image` is its image (GET /images/{id}/json), and `host` the name of its host. The document of the result keeps `State` and `Mounts`.
    """
    own: Json = copy.deepcopy({key: document.get(key) or {} for key in ("Config", "HostConfig", "State", "Mounts")})
    identity, wanted = str(document["Id"]), requested or {}
    _without_image(own["Config"], image.get("Config") or {}, wanted)
    _without_daemon(own["HostConfig"], wanted)
    hostname = own["Config"].get("Hostname")
    if str(own["HostConfig"].get("NetworkMode")).startswith("container:"):
        # Docker copies both from the other container, and refuses a new one that has them
        own["Config"].update(Hostname=None, Domainname=None)
    elif hostname in (identity[:SHORT_ID], host) and not wanted.get("hostname"):
        del own["Config"]["Hostname"]
    for port in own["HostConfig"].get("PortBindings") or ():
        (own["Config"].get("ExposedPorts") or {}).pop(port, None)
    # Engines before API 1.45 add the short ID and the hostname to the aliases
    requested_aliases = {alias for network in wanted.get("networks") or () for alias in network.get("aliases") or ()}
    added = {identity[:SHORT_ID], hostname} - requested_aliases
    endpoints = nested(own, ENDPOINTS)
    for name, endpoint in (dig(document, ENDPOINTS) or {}).items():
        settings = endpoint or {}
        aliases = [alias for alias in settings.get("Aliases") or () if alias not in added]
        endpoints[name] = {**settings, "Aliases": aliases}
        if own["State"].get("Status") == "created":
            # it has no file yet, and no generated address
            endpoints[name][FIXED_MAC] = endpoints[name].get("MacAddress")
    return Item(str(document["Name"]).lstrip("/"), comparable_values(own, wanted), id=identity, document=own)


def _without_image(config: Json, image: Mapping[str, Any], requested: Values) -> None:
    # with another entrypoint, Docker does not use the command of the image
    inherits = config.get("Entrypoint") in ([], image.get("Entrypoint") or None)
    # Docker stores [""], which removes the entrypoint of the image, as null
    if config.get("Entrypoint") is None and (image.get("Entrypoint") or requested.get("command") == ("",)):
        config["Entrypoint"] = [""]
    for key, option in OF_IMAGE.items():
        if config.get(key) == image.get(key) and not requested.get(option) and (inherits or key != "Cmd"):
            config.pop(key, None)
    of_image = set(image.get("Env") or ()) - set(requested.get("env") or ())
    config["Env"] = [variable for variable in config.get("Env") or () if variable not in of_image]
    kept = {"Labels": requested.get("labels") or (), "Healthcheck": _health_keys(requested)}
    for key in ("Labels", "Healthcheck", "ExposedPorts", "Volumes"):
        inherited = [(name, value) for name, value in (image.get(key) or {}).items() if name not in kept.get(key, ())]
        config[key] = {name: value for name, value in (config.get(key) or {}).items() if (name, value) not in inherited} or None


def _health_keys(requested: Values) -> list[str]:
    return [row.keys[-1] for row in CONTAINER if row.option.startswith("healthcheck.") and requested.get(row.option)]


def _without_daemon(host: Json, requested: Values) -> None:
    """Remove what the daemon derives from other options, which can change."""
    for key in ("MaskedPaths", "ReadonlyPaths"):
        if host.get(key):
            del host[key]
    if host.get("MemorySwap") == 2 * (host.get("Memory") or 0) and requested.get("limits.swap") is None:
        del host["MemorySwap"]
    if (host.get("Privileged") or "host" in (host.get("PidMode"), host.get("IpcMode"))) and not requested.get("selinux.disable"):
        host["SecurityOpt"] = [option for option in host.get("SecurityOpt") or () if option != "label=disable"]


def comparable_values(document: Mapping[str, Any], requested: Values) -> Json:
    """Return the options of a container, without what the daemon has added to the `requested` ones."""
    values, labels = read(CONTAINER, document), document["Config"]["Labels"] or {}
    if "logging.options" in requested:
        names = {*requested["logging.options"], *labels.get(LOG_OPTIONS, "").split()}
        values["logging.options"] = {name: value for name, value in values["logging.options"].items() if name in names}
    if "ulimits" in requested:
        names = {ulimit["name"] for ulimit in requested["ulimits"]}
        names.update(labels.get(ULIMITS, "").split())
        values["ulimits"] = tuple(ulimit for ulimit in values["ulimits"] if ulimit["name"] in names)
    anonymous = [mount["target"] for mount in requested.get("mounts", ()) if mount.get("source") == ""]
    for mount in values["mounts"]:
        if mount["target"] in anonymous and ANONYMOUS.fullmatch(mount["source"]):
            mount["source"] = ""
    # an empty value means the default of the daemon, and without a limit of the memory there is none of the swap
    if requested.get("logging.driver") == "" and LOG_DRIVER not in labels:
        values["logging.driver"] = ""
    if requested.get("limits.swap") == 0 and values["limits.swap"] is None:
        values["limits.swap"] = 0
    return values


def endpoint_settings(endpoint: Mapping[str, Any]) -> Json:
    """Return what was requested for a container on a network, without what Docker has assigned."""
    settings = {**{key: endpoint.get(key) for key in OF_ENDPOINT}, "MacAddress": endpoint.get(FIXED_MAC)}
    return {key: value for key, value in settings.items() if value}


def new_container(item: Item, old: Item | None) -> Item:
    """Return the container for an entry.

    It keeps all settings of the `old` one that the entry does not set, also those without an option. The value None unsets an
    option. The `document` of the entry can have further labels and fields of its `Config`.
    """
    values, base = dict(item.values), copy.deepcopy(NEW)
    if old:
        base = copy.deepcopy({key: old.document[key] for key in ("Config", "HostConfig")})
        endpoints = dig(old.document, ENDPOINTS).items()
        nested(base, ENDPOINTS).update({name: endpoint_settings(endpoint) for name, endpoint in endpoints})
        changed = {change.option for change in differences(CONTAINER, values, old.values)}
        if "mounts" not in changed:
            # Docker creates the missing folders of Binds, but not those of Mounts
            values.pop("mounts", None)
        if "networks" in changed and any(endpoint.get(FIXED_MAC) for _name, endpoint in endpoints):
            # this copy is for the first network, which can become another one
            base["Config"].pop("MacAddress", None)
        if "logging.driver" in changed:
            base["HostConfig"]["LogConfig"] = {}
    for row in CONTAINER:
        if row.option in values and values[row.option] is None:
            nested(base, row.keys[:-1]).pop(row.keys[-1], None)
            del values[row.option]
    document = write(CONTAINER, values, {**base, "Config": {**base["Config"], "Labels": base["Config"].get("Labels") or {}}})
    labels = {**document["Config"]["Labels"], OWNER_LABEL: "true", **item.document.get("Labels", {})}
    document["Config"].update(item.document, Labels=labels)
    for label, option, names in (
        (LOG_DRIVER, "logging.driver", [values.get("logging.driver", "")]),
        (LOG_OPTIONS, "logging.options", values.get("logging.options", ())),
        (ULIMITS, "ulimits", [ulimit["name"] for ulimit in values.get("ulimits", ())]),
    ):
        if any(names):
            labels[label] = " ".join(names)
        elif option in values:
            labels.pop(label, None)
    if old:
        keep_anonymous_volumes(document, old.document)
    document["State"] = {"Running": item.state == "present"}
    return Item(item.name, read(CONTAINER, document), item.state, item.where, f"(new container {item.name})", document=document)
