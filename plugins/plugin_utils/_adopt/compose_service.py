# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service in a Compose file, from its options for the module `services`. It reverses _compose/convert_service.py."""

from collections.abc import Callable, Mapping
from typing import Any

from ...module_utils._base.core.item import STACK_LABEL
from ...module_utils._base.core.stack import IMAGE_LABEL
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.values import size
from .._compose.convert_service import DNS, SAME, SECURITY
from .._compose.project import DEFAULT
from .model import filled
from .services import short_file, short_mount, short_port
from .yaml_text import Octal

type Define = Callable[[str, str, Json | None], str]
"""Adds a network, volume, secret or config to the file, by its section, its name in the swarm and its options. Returns its key there."""
PORT = {"target_port": "target", "published_port": "published"}


def compose_service(key: str, options: Mapping[str, Any], define: Define) -> Json:
    """Return the service `key` of a stack. What Compose has no option for is missing, so the caller compares the result."""
    found = {"image": options.get("image")}
    for written, option in SAME.items():
        found[written] = options.get(option)
    found["extra_hosts"] = _extra_hosts(options.get("hosts", {}))
    found["environment"] = options.get("env")
    found["labels"] = own_labels(options.get("container_labels", {}))
    found["networks"] = _networks(key, options.get("networks", ()), define)
    found["ports"] = [_port(port) for port in options.get("publish", ())]
    mounts = options.get("mounts", ())
    found["volumes"] = [_mount(mount, define) for mount in mounts if "options" not in mount.get("tmpfs_options", ())]
    found["tmpfs"] = [_tmpfs(mount) for mount in mounts if "options" in mount.get("tmpfs_options", ())]
    for section in ("secrets", "configs"):
        found[section] = [_file(section, entry, define) for entry in options.get(section, ())]
    found["credential_spec"] = _credential_spec(options.get("credential_spec", ""), define)
    found["healthcheck"] = options.get("healthcheck")
    for written, option in DNS.items():
        found[written] = options.get("dns", {}).get(option)
    for option in ("cap_add", "cap_drop"):
        found[option] = [capability.removeprefix("CAP_") for capability in options.get(option, ())]
    found["security_opt"] = _security(options)
    found["ulimits"] = {limit["name"]: {"soft": limit["soft"], "hard": limit["hard"]} for limit in options.get("ulimits", ())}
    platforms = options.get("placement", {}).get("platforms", ())
    if len(platforms) == 1:
        found["platform"] = f"{platforms[0].get('os', '')}/{platforms[0].get('architecture', '')}"
    found["deploy"] = _deploy(options)
    return filled(found)


def _extra_hosts(hosts: Mapping[str, Any]) -> list[str]:
    """Return a line HOST:ADDRESS for each address. A host has one address, or a list."""
    lines = []
    for host, value in hosts.items():
        addresses = [value] if isinstance(value, str) else value
        lines += [f"{host}:{address}" for address in addresses]
    return lines


def _credential_spec(url: str, define: Define) -> Json | None:
    scheme, _separator, name = url.partition("://")
    if not scheme:
        return None
    if scheme == "config":
        return {scheme: define("configs", name, None)}
    return {scheme: name}


def own_labels(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the labels without those that each deployment of a stack adds."""
    return {name: value for name, value in labels.items() if name not in (STACK_LABEL, IMAGE_LABEL)}


def _security(options: Mapping[str, Any]) -> list[str]:
    found = {str(own): written for written, own in SECURITY.items() if all(options.get(name) == value for name, value in own.items())}
    return list(found.values())


def _deploy(options: Mapping[str, Any]) -> Json:
    placement, reservations = options.get("placement", {}), dict(options.get("reservations", {}))
    generic = reservations.pop("generic_resources", {})
    reservations["generic_resources"] = [{"discrete_resource_spec": {"kind": kind, "value": count}} for kind, count in generic.items()]
    own = {option: placement.get(option) for option in ("constraints", "preferences")}
    own["max_replicas_per_node"] = placement.get("replicas_max_per_node")
    limits = {name: value for name, value in options.get("limits", {}).items() if name in ("cpus", "memory", "pids")}
    found = {
        "mode": options.get("mode"),
        "replicas": options.get("replicas", options.get("max_concurrent")),
        "endpoint_mode": options.get("endpoint_mode"),
        "labels": own_labels(options.get("labels", {})),
        "placement": filled(own),
        "resources": filled({"limits": limits, "reservations": filled(reservations)}),
    }
    for option in ("update_config", "rollback_config", "restart_policy"):
        found[option] = options.get(option)
    return filled(found)


def _networks(key: str, entries: list[Json], define: Define) -> Any:
    """Return the networks of a service.

    Each deployment adds the name of the service to its aliases, and the network `default` to a service without networks.
    """
    found = {}
    for entry in entries:
        aliases = entry.get("aliases", [])
        own = {"aliases": aliases[:-1] if aliases[-1:] == [key] else aliases, "driver_opts": entry.get("driver_opts")}
        found[define("networks", entry["name"], None)] = filled(own) or None
    if any(found.values()):
        return found
    names = list(found)
    return None if names == [DEFAULT] else names


def _port(entry: Json) -> Any:
    short = short_port(entry)
    return short if isinstance(short, str) else {PORT.get(option, option): value for option, value in short.items()}


def _file(section: str, entry: Json, define: Define) -> Any:
    key = define(section, entry["source"], None)
    found = {**short_file(entry, key), "source": key}
    if len(found) == 1:
        return key
    if "mode" in found:
        found["mode"] = Octal(found["mode"], 8)
    return found


def _mount(entry: Json, define: Define) -> Any:
    volume, bind, tmpfs = (entry.get(f"{kind}_options", {}) for kind in ("volume", "bind", "tmpfs"))
    found: Json = {option: entry[option] for option in ("type", "source", "target", "read_only") if option in entry}
    if found["type"] in ("volume", "cluster") and not found.get("source", "group:").startswith("group:"):
        labels = volume.get("labels", {})
        own = filled({"driver": volume.get("driver"), "driver_opts": volume.get("driver_opts"), "labels": own_labels(labels)})
        found["source"] = define("volumes", found["source"], own if STACK_LABEL in labels else None)
    recursive = "disabled" if bind.get("non_recursive") else None
    tmpfs_size = size(tmpfs["size"]) if "size" in tmpfs else None
    tmpfs_mode = Octal(tmpfs["mode"], 8) if "mode" in tmpfs else None
    sections: dict[str, Json] = {
        "volume": {"nocopy": volume.get("no_copy"), "subpath": volume.get("subpath")},
        "bind": {"propagation": bind.get("propagation"), "recursive": recursive},
        "tmpfs": {"size": tmpfs_size, "mode": tmpfs_mode},
    }
    found.update(filled({section: filled(own) for section, own in sections.items()}))
    return short_mount(found)


def _tmpfs(entry: Json) -> str:
    """Return an entry of the option `tmpfs`. Only this option of a service has `exec`."""
    own = entry["tmpfs_options"]
    words = list(own["options"])
    words += [f"{name}={own[name]}" for name in ("size", "mode") if name in own]
    if entry.get("read_only"):
        words.append("ro")
    return f"{entry['target']}:{','.join(words)}"
