# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the inventory and its Compose files define, with their short forms written out."""

import json
import subprocess
import tempfile
from functools import cache
from itertools import cycle
from pathlib import Path
from typing import Any, NamedTuple

SOURCES = ["-i", "inventory/hosts.yml", "-i", "inventory/outside.yml", "-e", "@vars/overrides.yml"]
Entry = dict[str, Any]


class Port(NamedTuple):
    published: int  # 0 if Docker chooses it
    target: int
    protocol: str = "tcp"
    mode: str = "ingress"

    def __str__(self) -> str:
        return f"{self.published}/{self.protocol}-{self.mode}"


@cache
def nodes() -> dict[str, Entry]:
    """Return the values of inventory.yml for each node."""
    with tempfile.TemporaryDirectory() as folder:
        command = ["ansible-playbook", *SOURCES, "-e", f"test_folder='{folder}'", "tests/inventory.yml"]
        ended = subprocess.run(command, cwd=Path(__file__).parent.parent, stdin=subprocess.DEVNULL, check=False, timeout=600)
        assert ended.returncode == 0, "Ansible cannot read the inventory or one of its Compose files. Its output says why"
        return {file.stem: json.loads(file.read_text()) for file in sorted(Path(folder).iterdir())}


def managers() -> list[str]:
    return [name for name, node in nodes().items() if node["role"] == "manager"]


def setting(key: str) -> Any:
    """Return a value that is the same for the whole swarm."""
    return nodes()[managers()[0]][key]


def entries(key: str) -> dict[str, Entry]:
    """Return the networks, services or stacks by name. Each has its `origin` for messages."""
    found = {}
    for stack in (stack for node in nodes().values() for stack in node["compose"]):
        found.update({entry["name"]: {**entry, "origin": f"the Compose file of {stack['name']}"} for entry in stack.get(key, ())})
    found.update({str(entry["name"]): {**entry, "origin": "the inventory"} for entry in setting(key)})
    return found


def is_present(entry: Entry) -> bool:
    return entry.get("state") != "absent"


def has_tasks(service: Entry) -> bool:
    """Return whether a service must run all the time."""
    return is_present(service) and "job" not in str(service.get("mode")) and str(service.get("replicas")) != "0"


def is_true(value: Any) -> bool:
    return str(value).lower() in ("true", "yes", "on", "1")


def networks(service: Entry) -> set[str]:
    return {str(entry["name"] if isinstance(entry, dict) else entry) for entry in as_list(service["networks"])}


def container_ports(container: Entry) -> list[Port]:
    """Return the ports that a running container publishes at each address of its node."""
    if (container.get("state") or "present") != "present":
        return []
    written = [entry for entry in as_list(container.get("publish")) if host_address(entry) in ("", "0.0.0.0")]
    return [port._replace(mode="container") for entry in written for port in ports(entry)]


def host_address(entry: Entry | str | int) -> str:
    if isinstance(entry, dict):
        return entry.get("host_ip") or ""
    return ":".join(str(entry).split(":")[:-2])


def subnets(network: Entry) -> set[str]:
    written = [network, *as_list(network.get("subnets"))]
    return {entry.get("subnet") if isinstance(entry, dict) else entry for entry in written} - {None}


def ports(entry: Entry | str | int) -> list[Port]:
    """Return the ports of one entry of `publish`."""
    if not isinstance(entry, dict):
        mapping, _slash, protocol = str(entry).partition("/")
        published, target = f":{mapping}".split(":")[-2:]
        entry = {"published_port": published, "target_port": target, "protocol": protocol.lower()}
    targets = port_range(entry["target_port"])
    numbers = port_range(entry["published_port"]) if entry.get("published_port") else [0] * len(targets)
    protocol, mode = entry.get("protocol") or "tcp", entry.get("mode") or "ingress"
    return [Port(number, target, protocol, mode) for number, target in zip(numbers, cycle(targets))]


def limit(node: str, port: Port) -> list[str] | None:
    """Return the sources that may reach a port on a node, or None if all may."""
    if not nodes()[node]["firewall"]:
        return None
    for entry in nodes()[node]["limits"]:
        if port.published in port_range(entry["port"]) and port.protocol == (entry.get("protocol") or "tcp"):
            return as_list(entry["sources"])
    return None


def untested_ports(label: str) -> set[int]:
    """Return the ports in a label such as "21/tcp, 8000-8009"."""
    words = label.replace("all", "1-65535").replace("/tcp", "").replace(",", " ").split()
    return {port for word in words for port in port_range(word)}


def port_range(written: str | int) -> range:
    first, _dash, last = str(written).partition("-")
    return range(int(first), int(last or first) + 1)


def as_list(value: Any) -> list[Any]:
    """Convert a value as Ansible does for an option that is a list."""
    if not value:
        return []
    if isinstance(value, str):
        return [item.strip() for item in value.split(",")]
    return value if isinstance(value, list) else [value]
