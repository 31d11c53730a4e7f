# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the published TCP ports of new containers on which no program accepts connections."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from ..._base.core.item import Item
from ..._base.core.table import dig
from ..._base.engine.client import Engine
from ..._networks.connectivity.untested_ports import LABEL, untested_reasons
from ..http_checks.read_causes import read_causes
from ..http_checks.silent_ports import SilentPort

UNBOUND = "Docker has not bound it"
UNBOUND_FIX = "Give the container a bridge or an overlay network that is not internal as its gateway, or remove the port"


def port_key(port: SilentPort) -> str:
    """Return a text that stays the same as long as a container publishes a port with the same target."""
    return f"{port.name}, target {port.target_port}"


def find_silent_ports(
    engine: Engine, containers: Sequence[Item], seconds: float, start_seconds: float = 0, unused: Collection[str] = ()
) -> list[SilentPort]:
    """Return the ports that are dead after `seconds`. The sockets decide, since docker-proxy accepts each connection of this host.

    A program that listens nowhere gets `start_seconds` more. `unused` has the `port_key` of the ports to leave out.
    """
    tested = [port for container in containers for port in _tested_ports(engine, container) if port_key(port) not in unused]
    dead = _dead(engine, tested, seconds)
    if start_seconds and any(port.listens_nowhere for port in dead):
        dead = _dead(engine, tested, seconds, start_seconds)
    answering = {port.owner for port in tested if port.name not in {each.name for each in dead}}
    return [replace(port, other_port_answers=port.owner in answering) for port in dead]


def served_ports(engine: Engine, container: Item) -> set[str]:
    """Return the names of the ports on which the program of a running container accepts connections."""
    ports = read_causes(engine, [port for port in _tested_ports(engine, container) if not port.cause])
    return {port.name for port in ports if not port.cause}


def lost_ports(engine: Engine, container: Item, served: Collection[str], seconds: float) -> list[SilentPort]:
    """Return the ports that the previous container has `served`, and that are dead after `seconds`."""
    return _dead(engine, [port for port in _tested_ports(engine, container) if port.name in served], seconds)


def _dead(engine: Engine, ports: Sequence[SilentPort], seconds: float, start_seconds: float = 0) -> list[SilentPort]:
    unbound = [port for port in ports if port.cause]
    found = read_causes(engine, [port for port in ports if not port.cause], seconds, start_seconds)
    return [*unbound, *(port for port in found if port.cause)]


def _tested_ports(engine: Engine, container: Item) -> list[SilentPort]:
    numbers = sorted({(int(port.published or 0), port.target) for port in container.values["publish"] if port.protocol == "tcp"})
    if not numbers:
        return []
    document = engine.get(f"/containers/{container.name}/json")
    # such a program listens on the host itself, or on behalf of another container
    if str(dig(document, ("HostConfig", "NetworkMode"))).partition(":")[0] in ("host", "container"):
        return []
    labels = dig(document, ("Config", "Labels")) or {}
    untested = untested_reasons(numbers, labels, asks_lowest=True)
    data = [f"volume {mount['Name']}" for mount in document.get("Mounts") or () if mount.get("RW") and mount.get("Name")]
    bound = dig(document, ("NetworkSettings", "Ports"))
    ports = []
    for published, target in numbers:
        if (published, target) in untested:
            continue
        owner = f"container {container.name}"
        port = SilentPort(f"port {published or target}/tcp of {owner}", "", target, is_host_mode=True, container=document["Id"])
        port = replace(port, published_port=published, owner=owner, untested=labels.get(LABEL, ""), data=data)
        is_unbound = bound is not None and not bound.get(f"{target}/tcp")
        ports.append(replace(port, cause=UNBOUND, fix=UNBOUND_FIX) if is_unbound else port)
    return ports
