# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of the table of changes. Each has the entries of an inventory before and after a change."""

import itertools
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]
CLIENT = "client"
"""A global service on all networks, from which the judge asks the names."""
SHAPES: dict[str, Json] = {"one": {"replicas": 1}, "two": {"replicas": 2}, "global": {"mode": "global"}}
ORDERS = ("stop-first", "start-first")
QUICKLY = {"parallelism": 0, "monitor": "1s"}
"""For the services that the replacement of a network updates several times."""
NETWORKS = [{"name": "front", "subnet": "10.20.1.0/24", "attachable": True}, {"name": "back", "subnet": "10.20.2.0/24", "encrypted": True}]
INGRESS = {"subnet": "10.20.0.0/24", "encrypted": False}


@dataclass(frozen=True)
class Row:
    """`a` and `b` have variables of the inventory."""

    name: str
    a: Json
    b: Json


def port(published: int, mode: str = "ingress", protocol: str = "tcp", target: int = 8080) -> Json:
    return {"published_port": published, "target_port": target, "mode": mode, "protocol": protocol}


def on(network: str, *aliases: str) -> Json:
    return {"name": network, "aliases": list(aliases)}


def service(name: str, *ports: Json, order: str = "stop-first", **options: Any) -> Json:
    """Return the entry of a service that answers with its name."""
    if any(each["mode"] == "host" for each in ports):
        # the new task could not get the port
        order = "stop-first"
    target = ports[0]["target_port"] if ports else 8080
    return {
        "name": name,
        "image": "meshwork-lab:1",
        "env": {"MESSAGE": name, "PORT": str(target), "DRAIN": "0"},
        "endpoint_mode": "vip",
        "networks": [],
        "publish": list(ports),
        "update_config": {"order": order},
        **options,
    }


def changes_of_a_service(number: int) -> dict[str, tuple[Json, Json]]:
    """Return the options before and after each kind of change. A service has the ports `number` and `number + 1`."""
    mesh = {"ports": [port(number)]}
    host = {"ports": [port(number, "host")]}
    front = {"networks": [on("front", f"old-{number}")]}
    return {
        "host-mode": (mesh, host),
        "dnsrr": (front, {**front, "endpoint_mode": "dnsrr"}),
        "alias": (front, {"networks": [on("front", f"new-{number}")]}),
        "network": (front, {"networks": [on("back", f"old-{number}")]}),
        "first-port": (front, {**front, **mesh}),
        "second-port": (mesh, {"ports": [port(number), port(number + 1)]}),
        "target": (mesh, {"ports": [port(number, target=8081)]}),
        "protocol": (mesh, {"ports": [port(number, protocol="udp")]}),
        "host-port": (host, {"ports": [port(number + 1, "host")]}),
    }


def _in_each_shape() -> Iterator[Row]:
    """Yield each kind of change in each shape. A service changes with one update order, and returns with the other one."""
    for index, (kind, shape) in enumerate(itertools.product(changes_of_a_service(0), SHAPES)):
        name = f"{kind}-{shape}"
        orders = reversed(ORDERS) if index % 2 else ORDERS
        sides = []
        for side, order in zip(changes_of_a_service(9000 + 2 * index)[kind], orders, strict=True):
            options = {**side, **SHAPES[shape]}
            sides.append(_with(service(name, *options.pop("ports", ()), order=order, **options)))
        yield Row(name, *sides)


def _with(*services: Json, **variables: Any) -> Json:
    return {"swarm_services": list(services), **variables}


def _only_peers(number: int) -> list[Json]:
    return [{"port": number, "sources": ["peers"]}]


OF_SERVICES = [
    *_in_each_shape(),
    Row(
        "built-with-dnsrr",
        _with(service("search", replicas=2, networks=[on("front")], endpoint_mode="dnsrr")),
        _with(service("search", replicas=2, networks=[on("front")])),
    ),
    Row(
        "both-modes",
        _with(service("both", port(9200), port(9200, protocol="udp"), mode="global", networks=[on("back")])),
        _with(service("both", port(9200, "host"), port(9200, "host", "udp"), mode="global", networks=[on("back")], endpoint_mode="dnsrr")),
    ),
    Row(
        "recreated-in-host-mode",
        _with(service("proxy", port(9202), mode="replicated", recreate=True)),
        _with(service("proxy", port(9202, "host"), mode="global", recreate=True)),
    ),
    Row(
        "handover",
        _with(service("blue", port(9204), replicas=2), service("green")),
        _with(service("blue", replicas=2), service("green", port(9204, target=8081))),
    ),
    Row(
        "handover-to-host-mode",
        _with(service("giver", port(9206), replicas=2), service("taker")),
        _with(service("giver", replicas=2), service("taker", port(9206, "host"))),
    ),
    Row(
        "limit",
        _with(service("limited", port(9208), port(9209, "host")), swarm_published=_only_peers(9208)),
        _with(service("limited", port(9208), port(9209, "host")), swarm_published=_only_peers(9209)),
    ),
    Row(
        "limit-in-host-mode",
        _with(service("admin", port(9210), port(9211)), swarm_published=_only_peers(9210)),
        _with(service("admin", port(9210, "host"), port(9211)), swarm_published=_only_peers(9210)),
    ),
]

_STORE = service("store", networks=[on("moving", "db")], endpoint_mode="dnsrr", update_config=QUICKLY)
_WEB = service("web", port(9300), port(9300, protocol="udp"), port(9301), networks=[on("front")], update_config=QUICKLY)
_MOVING = {"name": "moving", "replace": "rolling"}
OF_NETWORKS = [
    Row(
        "encrypted-network",
        _with(_STORE, swarm_networks=[{**_MOVING, "subnet": "10.20.3.0/24", "encrypted": False, "internal": False}]),
        _with(_STORE, swarm_networks=[{**_MOVING, "subnet": "10.20.4.0/24", "encrypted": True, "internal": True}]),
    ),
    Row(
        "encrypted-ingress",
        _with(_WEB, swarm_published=_only_peers(9301)),
        _with(_WEB, swarm_published=_only_peers(9301), swarm_ingress={"subnet": "10.20.9.0/24", "encrypted": True}),
    ),
]
"""These rows have their own runs: they replace the tasks of other services, which would hide the faults of those."""


def inventory(sides: Sequence[Json]) -> Json:
    """Return the variables for one side of all rows."""
    variables: Json = {"swarm_ingress": INGRESS, "swarm_networks": NETWORKS, "swarm_published": [], "swarm_services": []}
    for side in sides:
        for name, value in side.items():
            variables[name] = variables[name] + value if isinstance(value, list) else value
    networks = [on(network["name"]) for network in variables["swarm_networks"]]
    variables["swarm_services"].append(service(CLIENT, mode="global", networks=networks, update_config=QUICKLY))
    return variables
