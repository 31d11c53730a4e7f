# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the Engine of a host knows: its networks with their endpoints, and its containers."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict
from glob import glob
from pathlib import Path
from typing import Any

from ..._base.core.docker_names import SERVICE_LABEL, balancer_name, endpoint_vtep, is_balancer, network_vnis
from ..._base.core.item import STACK_LABEL
from ..._base.core.table import Document
from ..._base.core.values import without_prefix
from ..._base.engine.balancers import find_balancers
from ..._base.engine.client import Engine
from ..._hosts.daemon.updates import STACKED_LABEL
from ..._networks.connectivity.read_programs import read_program_ports
from ..._networks.definitions.access import TEAM_LABEL
from ..._networks.definitions.model import read_network, subnets_of
from ..._networks.definitions.read_config_only import with_stored_subnets
from ..._networks.definitions.read_overlays import read_endpoints
from ..._services.local_data.read_containers import read_loose_database
from .read_host import STOPPED, process_state, text_of
from .read_mounts import FileSystems
from .read_tasks import TASK, covered_mounts, full_mounts
from .resolvers import listed_nameservers

Shown = dict[str, Any]
MASQUERADE_OPTION = "com.docker.network.bridge.enable_ip_masquerade"
CGROUPS = ("/sys/fs/cgroup/system.slice/docker-{}.scope", "/sys/fs/cgroup/docker/{}")
"""The control group of a container with the cgroup drivers systemd and cgroupfs."""
APPARMOR_LABEL = "/proc/{}/attr/apparmor/current"


class Answers:
    """An Engine that asks each question once, since several readers need the same documents."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._known: dict[str, Any] = {}
        self.api = engine.api
        self.on_this_host = engine.on_this_host

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the JSON at a path."""
        key = path + json.dumps(query or {}, sort_keys=True)
        if key not in self._known:
            self._known[key] = self._engine.get(path, query)
        return self._known[key]


def read_engine(engine: Any) -> Shown:
    """Read the Engine's own facts."""
    info = engine.get("/info")
    firewall: Mapping[str, Any] = info.get("FirewallBackend") or {}
    return {
        "id": str(info.get("ID") or ""),
        "version": str(info.get("ServerVersion") or ""),
        "root": str(info.get("DockerRootDir") or ""),
        "kernel": str(info.get("KernelVersion") or ""),
        "ignores_memory_limits": info.get("MemoryLimit") is False,
        "userns": "name=userns" in (info.get("SecurityOptions") or ()),
        "firewall": str(firewall.get("Driver") or "iptables"),
    }


def read_networks(engine: Any, vnis: Collection[int], containers: Sequence[Shown]) -> dict[str, Shown]:
    """Return the networks of this host by name.

    The `vnis` in its namespaces and its `containers` show on which overlay networks the host has endpoints.
    """
    found: dict[str, Shown] = {}
    attached = {name for container in containers for name in container["networks"]}
    # names are not unique, and those of the swarm come first
    networks = sorted(with_stored_subnets(engine, engine.get("/networks") or ()), key=lambda network: network.get("Scope") != "swarm")
    overlays = {each["Id"]: balancer_name(each["Id"], bool(each.get("Ingress"))) for each in networks if each.get("Driver") == "overlay"}
    balancers = find_balancers(overlays.values())
    for listed in networks:
        network_id, name = str(listed["Id"]), str(listed["Name"])
        balancer = balancers.get(overlays.get(network_id, ""), "")
        # the load balancer stays if Docker removes the namespace of the network too early
        here = balancer or name in attached or any(vni in vnis for vni in network_vnis(listed))
        document = listed
        if network_id in overlays and (here or listed.get("Ingress")):
            document = read_endpoints(engine, network_id) or listed
        found[f"{name} ({network_id[:12]})" if name in found else name] = {**_network(document), "balancer": balancer}
    return found


def _network(document: Document) -> Shown:
    """Describe a network. `endpoints` are the addresses on this host, `services` those that its Engine knows on all hosts."""
    values = read_network(document)
    pools = values.values["subnets"]
    ranges = [str(pool.ip_range or pool.subnet) for pool in pools]
    gateways = [str(pool.gateway) for pool in pools]
    peers = {str(peer.get("Name")): str(peer.get("IP")) for peer in document.get("Peers") or ()}
    endpoints = {
        without_prefix(endpoint["IPv4Address"]): {"mac": str(endpoint["MacAddress"]), "name": _endpoint_name(key, endpoint)}
        for key, endpoint in (document.get("Containers") or {}).items()
        if endpoint.get("IPv4Address")
    }
    services = {str(name): _service_on_network(service) for name, service in (document.get("Services") or {}).items()}
    return {
        "id": str(document["Id"]),
        "driver": str(document.get("Driver") or ""),
        "scope": str(document.get("Scope") or ""),
        "config_only": bool(document.get("ConfigOnly")),
        "ranges": ranges,
        "internal": bool(document.get("Internal")),
        "ingress": bool(document.get("Ingress")),
        "encrypted": values.values["encrypted"],
        "mtu": values.values["mtu"],
        "vnis": list(values.values["vnis"]),
        "subnets": list(subnets_of(values)),
        "gateways": gateways,
        "direct_routing": "dsr" in (document.get("Options") or {}),
        "masquerade": str((document.get("Options") or {}).get(MASQUERADE_OPTION) or "true") != "false",
        "peers": peers,
        "endpoints": endpoints,
        "services_unknown": bool(document.get("ServicesUnknown")),
        "services": services,
    }


def _endpoint_name(key: str, endpoint: Document) -> str:
    """Return the name of the container; "" for the load balancer that dockerd creates for each network."""
    return "" if is_balancer(key) else str(endpoint.get("Name") or "")


def _service_on_network(service: Document) -> Shown:
    """Return the virtual IP of a service, its firewall mark for IPVS on this host, and the VTEP of each task by the task's address."""
    vip = str(service.get("VIP") or "")
    vteps = {str(task["EndpointIP"]): endpoint_vtep(task) for task in service.get("Tasks") or ()}
    return {
        "vip": vip if re.fullmatch(r"[\d.]+", vip) else "",
        "mark": int(service.get("LocalLBIndex") or 0),
        "ports": [str(port) for port in service.get("Ports") or ()],
        "tasks": vteps,
    }


def read_containers(engine: Any, systems: FileSystems) -> list[Shown]:
    """Return the running containers. `listening` is only read for tasks with ports in host mode, which can be on no overlay network."""
    folder = f"{engine.get('/info').get('DockerRootDir')}/containers"
    return [_running_container(engine, container, folder, systems) for container in engine.get("/containers/json") or ()]


def _running_container(engine: Any, container: Document, folder: str, systems: FileSystems) -> Shown:
    labels = container.get("Labels") or {}
    name = str(container["Names"][0]).lstrip("/") if container.get("Names") else ""
    state = "suspended" if _is_suspended(str(container["Id"])) else str(container.get("State") or "")
    ports = container.get("Ports") or ()
    public_ports = {f"{port['PublicPort']}/{port['Type']}" for port in ports if _is_public(port)}
    bindings = [port for port in ports if port.get("PublicPort")]
    networks = (container.get("NetworkSettings") or {}).get("Networks") or {}
    addresses = {str(network): str(endpoint.get("IPAddress") or "") for network, endpoint in networks.items()}
    volumes = {str(mount["Destination"]): str(mount["Name"]) for mount in container.get("Mounts") or () if mount.get("Name")}
    return {
        "id": str(container["Id"])[:12],
        "name": name,
        "task": str(labels.get(TASK) or ""),
        "service": str(labels.get(SERVICE_LABEL) or ""),
        "created": float(container.get("Created") or 0),
        "state": state,
        "host_network": str((container.get("HostConfig") or {}).get("NetworkMode") or "") == "host",
        "ports": sorted(public_ports),
        "bindings": bindings,
        "networks": addresses,
        "nameservers": _nameservers(f"{folder}/{container['Id']}/resolv.conf"),
        "labels": owner_labels(container.get("Labels")),
        "full": full_mounts(engine, container, systems),
        "covered": covered_mounts(engine, container, systems),
        "volumes": volumes,
        "loose_database": _loose_database(engine, container),
        "listening": read_program_ports(engine, container["Id"]) if _publishes(container) else None,
    }


def _loose_database(engine: Any, container: Document) -> Shown | None:
    database = read_loose_database(engine, container)
    return asdict(database) if database else None


def owner_labels(labels: Document | None) -> dict[str, str]:
    """Return the labels with the team and the stack."""
    return {name: str(value) for name, value in (labels or {}).items() if name in (TEAM_LABEL, STACK_LABEL)}


def _publishes(container: Document) -> bool:
    return TASK in (container.get("Labels") or {}) and any(map(_is_public, container.get("Ports") or ()))


def _is_suspended(container: str) -> bool:
    """Return whether the programs of a container were stopped with SIGSTOP. The first process can be a shell that waits for them."""
    for folder in CGROUPS:
        try:
            processes = Path(folder.format(container), "cgroup.procs").read_text(encoding="ascii").split()
        except OSError:
            continue
        states = [process_state(int(process)) for process in processes]
        return bool(states) and {*(states[1:] or states)} == {STOPPED}
    return False


def _nameservers(path: str) -> list[str] | None:
    """Return the nameservers of a container, from the file that dockerd mounts into it. None if it cannot be read."""
    try:
        return listed_nameservers(Path(path).read_text(encoding="utf-8", errors="replace"))
    except OSError:
        return None


def _is_public(port: Document) -> bool:
    """Return whether a port is published on all IPv4 addresses. One on 127.0.0.1 is not reachable from other hosts."""
    return bool(port.get("PublicPort")) and str(port.get("IP") or "0.0.0.0") == "0.0.0.0"


def read_stacked(containers: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the IDs of the containers in which AppArmor enforces STACKED_LABEL."""
    return [container["id"] for container in containers if any(map(_is_stacked, _processes(container["id"])))]


def _processes(short_id: str) -> list[str]:
    files = [file for folder in CGROUPS for file in glob(f"{folder.format(short_id + '*')}/cgroup.procs")]
    return [process for file in files for process in text_of(file).split()]


def _is_stacked(process: str) -> bool:
    label, _space, mode = text_of(APPARMOR_LABEL.format(process)).partition(" ")
    return label == STACKED_LABEL and "complain" not in mode
