# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the names of a trace mean: the source, and the destination with its port."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from ipaddress import ip_address

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Document
from ...module_utils._base.core.wording import list_names
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState, addresses_of
from .._doctor.network_checks.checks_overlay import short_name

CLIENT = "client"
SHOWN = 8


@dataclass(frozen=True)
class Container:
    """A running container."""

    host: HostState
    document: Document

    @property
    def short(self) -> str:
        """Return "web.1" for a task of a replicated service, "agent" for one of a global service."""
        service, _dot, slot = short_name(self.document["name"]).partition(".")
        return f"{service}.{slot}" if slot.isdigit() else service

    @property
    def subject(self) -> str:
        """Return what the findings of the doctor call it."""
        return f"container {short_name(self.document['name'])}"

    @property
    def tcp_port(self) -> int:
        """Return the first TCP port on which a program listens. 0 if there is none."""
        found = self.host.container_namespace(self.document)
        ports = (found[1].get("listening") or {}) if found else {}
        return next((int(port.partition("/")[0]) for port in ports if port.endswith("/tcp")), 0)

    def __str__(self) -> str:
        return f"{self.short} on {self.host.name}"

    def has_name(self, word: str) -> bool:
        """Return whether a user can mean this container: "web.1", "agent.node2", its full name, or the begin of its ID."""
        name = str(self.document["name"])
        names = {name, self.short, short_name(name), f"{self.short}.{self.host.name}"}
        return word in names or (len(word) >= 4 and str(self.document["id"]).startswith(word[:12]))


@dataclass(frozen=True)
class Source:
    """Where the packet starts: a container, a host, or a client outside of the swarm (without a host). `task` is one that does not run."""

    label: str
    host: HostState | None = None
    container: Container | None = None
    task: Document | None = None


@dataclass(frozen=True)
class Destination:
    """Where the packet goes: a service, a container, an address, or a port that hosts publish. `task` is one that does not run.

    `tasks` says that the name is tasks.SERVICE, which resolves to the addresses of the tasks. With `hosts`, `address` is one of theirs.
    """

    label: str
    service: str = ""
    container: Container | None = None
    task: Document | None = None
    address: str = ""
    hosts: tuple[HostState, ...] = field(default=())
    tasks: bool = False
    port: int = 0
    protocol: str = "tcp"

    @property
    def named_port(self) -> str:
        """Return a text such as "8080/tcp", which is empty without a port."""
        return f"{self.port}/{self.protocol}" if self.port else ""


def containers(cluster: Cluster) -> Iterator[Container]:
    """Return all running containers."""
    return (Container(host, document) for host in cluster.hosts for document in host.evidence.get("containers") or ())


def service_names(cluster: Cluster) -> set[str]:
    """Return the services that a manager lists, or without a live manager those that the Engines know."""
    known = {name for host in cluster.hosts for network in host.networks.values() for name in network["services"]}
    return {service["name"] for service in cluster.services} | known - {""}


def find_task(cluster: Cluster, word: str) -> Document | None:
    """Return the newest task with a name such as "web.1"."""
    tasks = [task for task in cluster.tasks if word in (f"{task['service']}.{task['slot']}", task["id"])]
    return min(tasks, key=lambda task: (task["wanted"] != "running", not task["error"], task["age"]), default=None)


def find_sources(cluster: Cluster, word: str) -> tuple[Source, ...]:
    """Return what `from` names: a client, a task or container, all running tasks of a service, or a host. Raises SwarmError."""
    if word == CLIENT:
        return (Source(CLIENT),)
    found = [container for container in containers(cluster) if container.has_name(word) or container.document["service"] == word]
    if found:
        return tuple(Source(str(container), container.host, container) for container in found)
    host = find_host(cluster, word)
    if host:
        return (Source(host.name, host),)
    task = find_task(cluster, word)
    if task:
        return (Source(word, task=task),)
    raise SwarmError(f"from: {_unknown(cluster, word)}, or `client` for a host outside of the swarm.")


def find_host(cluster: Cluster, word: str) -> HostState | None:
    """Return a host by its name in the inventory, its hostname, or an address that only it has."""
    named = [host for host in cluster.hosts if word in {host.name, host.address, host.vtep, host.membership.get("hostname")} - {""}]
    owners = [host for host in cluster.hosts if any(_as_address(word) in addresses_of(link) for link in host.links.values())]
    return next(iter(named), owners[0] if len(owners) == 1 else None)


def _as_address(word: str) -> str:
    """Return an address as the kernel writes it, "" for a name."""
    try:
        return str(ip_address(word))
    except ValueError:
        return ""


def find_destination(cluster: Cluster, text: str) -> Destination:
    """Return what `to` names, such as api:8080, tasks.api, api.2, 10.20.1.7, 8080 or node2:8080/udp. Raises SwarmError."""
    words, slash, protocol = text.partition("/")
    if slash and protocol not in ("tcp", "udp"):
        raise SwarmError(f"to: {protocol} is not a protocol. Use tcp or udp, for example {words}/udp.")
    name, colon, number = _split(words)
    if colon and not number.isdigit():
        raise SwarmError(f"to: {number} is not a port. Use a number, for example {name or 'api'}:8080.")
    port = Destination(text, port=int(number or 0), protocol=protocol or "tcp")
    if not name:
        return replace(port, hosts=cluster.hosts)
    service, services = name[6:] if name.startswith("tasks.") else name, service_names(cluster)
    if service in services:
        return replace(port, service=service, tasks=service != name)
    found = next((container for container in containers(cluster) if container.has_name(name)), None)
    if found:
        return replace(port, container=found)
    host = find_host(cluster, name)
    if host and port.port:
        return replace(port, hosts=(host,), address=_as_address(name))
    if host:
        raise SwarmError(f"to: {name} is a host. Add a published port, for example {f'[{name}]' if ':' in name else name}:8080.")
    if _has_address(cluster, name):
        return replace(port, address=name)
    task = find_task(cluster, name)
    if task:
        return replace(port, task=task)
    raise SwarmError(f"to: {_unknown(cluster, name)}, or a published port.")


def _split(words: str) -> tuple[str, str, str]:
    """Return the name, ":" if there is one, and the port. An IPv6 address with a port is in brackets: [fd00::1]:8080."""
    if words.isdigit():
        return "", "", words
    if ":" not in words or (words.count(":") > 1 and "]:" not in words):
        return words.strip("[]"), "", ""
    name, colon, number = words.rpartition(":")
    return name.strip("[]"), colon, number


def _has_address(cluster: Cluster, address: str) -> bool:
    """Return whether it is the VIP of a service, or the address of a container on an overlay network."""
    return any(
        address in network["endpoints"]
        or any(address == service["vip"] or address in service["tasks"] for service in network["services"].values())
        for host in cluster.hosts
        for network in host.networks.values()
        if network["driver"] == "overlay"
    )


def _unknown(cluster: Cluster, word: str) -> str:
    services = list_names(sorted(service_names(cluster)), SHOWN)
    return f"{word} is no running container, service or host. Use one of {services}, one of their tasks, a host"
