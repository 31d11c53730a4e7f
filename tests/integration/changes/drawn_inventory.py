# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drawn entries as the files of an inventory, and as commands of the docker CLI."""

import json
import shlex
from collections.abc import Sequence
from pathlib import Path

import yaml

from .draw import STACK, Entry, single_ports
from .rows import Json

SETTINGS = {
    "swarm_ingress": {"subnet": "10.20.0.0/24"},
    "swarm_wait_timeout": 240,
}


def write_inventory(folder: Path, entries: Sequence[Entry], nodes: Sequence[str], settings: Json, state: str = "present") -> None:
    def listed(found: Sequence[Json]) -> list[Json]:
        return list(found) if state == "present" else [{"name": options["name"], "state": state} for options in found]

    def of_kind(kind: str, node: str = "") -> list[Json]:
        return [entry.options for entry in entries if (entry.kind, entry.node) == (kind, node)]

    in_stack = [entry for entry in entries if entry.kind == "stack service"]
    _write(folder / "files/compose.yml", _compose(in_stack))
    stacks = [{"name": STACK, "files": [str(folder / "files/compose.yml")]}] if in_stack else []
    lists = {"swarm_networks": of_kind("network"), "swarm_services": of_kind("service"), "swarm_stacks": stacks}
    variables = SETTINGS | {"swarm_settings": settings} | {name: listed(found) for name, found in lists.items()}
    _write(folder / "group_vars/swarm.yml", variables)
    local = [*(entry.config for entry in entries if entry.config), *of_kind("local network")]
    for number, node in enumerate(nodes, 1):
        own = [_on_node(network, number) for network in local]
        _write(
            folder / f"host_vars/{node}.yml", {"swarm_local_networks": listed(own), "swarm_containers": listed(of_kind("container", node))}
        )


def _on_node(network: Json, number: int) -> Json:
    """Give a network the ranges of a node."""
    own = network | {"ip_range": network["subnet"].replace(".0/24", f".{32 * number}/27")}
    if not own.get("enable_ipv6"):
        return own
    ipv4 = {option: own.pop(option) for option in ("subnet", "gateway", "ip_range") if option in own}
    return own | {"subnets": [ipv4, {"subnet": f"fd96:{ipv4['subnet'].split('.')[2]}:{number}::/64"}]}


def _write(path: Path, content: Json) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    # the copy has no shared values, for which YAML would get anchors
    path.write_text(yaml.safe_dump(json.loads(json.dumps(content)), sort_keys=False, allow_unicode=True))


def _compose(entries: Sequence[Entry]) -> Json:
    services = {}
    for entry in entries:
        options = entry.options
        ports = [
            {"target": port["target_port"], "protocol": port["protocol"], "mode": port["mode"]}
            | ({"published": port["published_port"]} if port["published_port"] else {})
            for port in single_ports(options["publish"])
        ]
        services[options["name"]] = {
            "image": options["image"],
            "environment": options["env"],
            "entrypoint": options["command"],
            "ports": ports,
            "networks": {network["name"]: {"aliases": network.get("aliases", [])} for network in options["networks"]},
            "deploy": {option: options[option] for option in ("mode", "replicas", "endpoint_mode", "labels") if option in options},
        }
    return {"services": services, "networks": {name: {"external": True} for entry in entries for name in entry.networks}}


def docker_command(entry: Entry) -> str:
    """Return the command that creates a service, a container, or a network without its options."""
    options = entry.options
    if entry.kind.endswith("network"):
        return shlex.join(["docker", "network", "create", "--driver", options["driver"], entry.name])
    words = [f"--env={name}={value}" for name, value in options["env"].items()]
    for network in options.get("networks", ()):
        words.append(",".join([f"--network=name={network['name']}", *(f"alias={alias}" for alias in network.get("aliases", ()))]))
    for port in single_ports(options["publish"]):
        published, target, protocol = port["published_port"], port["target_port"], port["protocol"]
        long_form = f"published={published},target={target},protocol={protocol},mode={port['mode']}"
        words.append(f"--publish={published or ''}:{target}/{protocol}" if entry.node else f"--publish={long_form}")
    if entry.node:
        command = ["run"]
    else:
        shape = "--mode=global" if options.get("mode") else f"--replicas={options['replicas']}"
        command = [
            "service",
            "create",
            "--no-resolve-image",
            "--restart-condition=none",
            shape,
            f"--endpoint-mode={options['endpoint_mode']}",
        ]
    program, *arguments = options["command"]
    return shlex.join(
        ["docker", *command, "--detach", f"--name={entry.name}", f"--entrypoint={program}", *words, options["image"], *arguments]
    )
