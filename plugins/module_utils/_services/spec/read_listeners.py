# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the ports that the programs of a host use, and those that the swarm publishes."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.docker_names import DOCKER_TABLE, PORT_HOLDERS
from ..._base.core.table import Json, dig
from ..._base.core.values import loopback_address
from ..._base.engine.client import Engine
from ..._base.kernel.host_network import nameservers
from ..._base.kernel.netlink import nftables_chains
from ..._base.kernel.ports import listening, programs
from ..._base.system.host import Host
from ..._cluster.membership.ports import DATA_PATH_PORT
from ..._networks.definitions.model import SHORT_ID, TASK_LABEL
from ..._networks.definitions.read_overlays import container_name
from .image_names import registry_of
from .listeners import Listeners, OpenPorts

SSH_SERVERS = ("sshd", "dropbear")


def read_listeners() -> OpenPorts:
    """Return the ports in use on this host."""
    found = programs()
    # with socket activation, the port of this connection belongs to systemd
    connected = (Host().ssh_connection() or "").rpartition(" ")[2]
    ssh = [port for port, name in found.items() if name in SSH_SERVERS or port == f"{connected}/tcp"]
    addresses = listening()
    loopback = [port for port in addresses if port not in found]
    nftables = any(chain["table"] == DOCKER_TABLE for chain in nftables_chains())
    own = [server for server in nameservers() if server.startswith("127.") or server in addresses.get("53/udp", ())]
    return {"programs": found, "ssh": ssh, "loopback": loopback, "containers": {}, "nftables": nftables, "nameserver": "".join(own[:1])}


def with_containers(ports: OpenPorts, engine: Engine) -> OpenPorts:
    """Name the standalone containers behind Docker's proxies. Unlike a task, they keep their ports during a deploy."""
    if set(PORT_HOLDERS).isdisjoint(ports["programs"].values()) and not ports["loopback"]:
        return ports
    named = dict(ports["programs"])
    in_use = {*named, *ports["loopback"]}
    containers: dict[str, str] = {}
    for container in engine.get("/containers/json") or ():
        if TASK_LABEL not in (container.get("Labels") or {}):
            own = {f"{port.get('PublicPort')}/{port['Type']}" for port in container.get("Ports") or ()}
            named.update(dict.fromkeys(own & named.keys(), f"container {container['Id'][:SHORT_ID]}"))
            containers.update({port: container_name(container) for port in own & in_use})
    return {**ports, "programs": named, "containers": containers}


def read_published(engine: Engine) -> Json:
    """Return the mode of each published port, as in {"80/tcp": "ingress"}, and the fixed ports by service. It needs a live manager.

    `_local_registries` are those at a loopback address from which the services have their images. `_same_ports` equal their target,
    and each has the constraints of its service.
    """
    published = {}
    by_service: dict[str, list[Json]] = {}
    registries = set()
    same_ports = {}
    states = set()
    for service in engine.get("/services") or ():
        states.add(dig(service, ("UpdateStatus", "State")))
        registries.add(registry_of(dig(service, ("Spec", "TaskTemplate", "ContainerSpec", "Image")) or ""))
        for port in dig(service, ("Endpoint", "Ports")) or ():
            published[f"{port.get('PublishedPort')}/{port.get('Protocol') or 'tcp'}"] = port.get("PublishMode") or "ingress"
            if port.get("PublishMode") != "host" and port.get("PublishedPort") == port.get("TargetPort"):
                constraints = dig(service, ("Spec", "TaskTemplate", "Placement", "Constraints")) or []
                same_ports[f"{port.get('PublishedPort')} of service {service['Spec']['Name']}"] = constraints
        for port in dig(service, ("Spec", "EndpointSpec", "Ports")) or ():
            if port.get("PublishedPort"):
                fixed = {"port": port["PublishedPort"], "protocol": port.get("Protocol") or "tcp", "target": port.get("TargetPort")}
                by_service.setdefault(service["Spec"]["Name"], []).append(fixed)
    ports = {"_published": published, "_service_ports": by_service, "_updates": sorted(filter(None, states))}
    return {**ports, "_same_ports": same_ports, "_local_registries": sorted(filter(loopback_address, registries))}


def known_listeners(engine: Engine, given: Sequence[Json]) -> list[Listeners]:
    """Return the hosts that a role has read. Without a role, only this manager is known."""
    if given or not engine.on_this_host:
        return [Listeners(**host) for host in given]
    info = engine.get("/info")
    port = dig(info, ("Swarm", "Cluster", "DataPathPort")) or DATA_PATH_PORT
    ports = with_containers(read_listeners(), engine)
    return [Listeners(info.get("Name") or "this manager", dig(info, ("Swarm", "NodeID")) or "", True, port, **ports)]
