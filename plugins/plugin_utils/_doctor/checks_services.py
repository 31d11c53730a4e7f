# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of services: tasks that do not run, each with the cause that its error shows."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from ...module_utils._evidence.cluster import WAITING_SECONDS, Cluster, Document
from ...module_utils._secrets.use import IN_PROGRESS
from .cases import BALANCER, RULES, TASKS, Case
from .model import Finding

WAITING = ("new", "pending")
STARTING_SECONDS = 90.0
"""How long a task can start, which includes the download of its image."""
LOOPBACK = frozenset(("127.0.0.1", "::1"))
FAILURES = 2
RECENT_SECONDS = 600.0
MOVED = "assigned node no longer meets constraints"
"""The error of a task whose node has another role or label now. It is no failure (swarmkit manager/orchestrator/constraintenforcer)."""


@dataclass(frozen=True)
class Known:
    """An error of a task that has a known cause."""

    pattern: str
    id: str
    cause: str
    fix: str


RECREATE = "Recreate the network with another subnet: set `subnets` and `replace: rolling` in swarm_networks"
ERRORS = (
    Known(
        r"host-mode port already in use",
        "F56",
        "each node can run only one task with this host-mode port",
        "Run fewer tasks, or set `order: stop-first`",
    ),
    Known(
        r"scheduling constraints not satisfied",
        "F112",
        "no node has the labels or the role in its placement constraints",
        "Correct the constraints, or set `swarm_labels` for a host",
    ),
    Known(
        r"insufficient resources",
        "F112",
        "no node has enough free CPU or memory for its reservations",
        "Lower the reservations, or add a node",
    ),
    Known(
        r"max replicas per node",
        "F112",
        "all nodes have the maximum number of its tasks",
        "Raise `placement.replicas_max_per_node`, or add a node",
    ),
    Known(r"no suitable node", "F112", "no active node can run it", "Set a node active with the playbook site, or correct the placement"),
    Known(r"Pool overlaps with other one", "F16", "a local network of the host has the same subnet as an overlay network", RECREATE),
    Known(
        r"vxlan interface: file exists",
        "F36",
        "an old VXLAN interface on the host has the VNI of the network",
        "Run the playbook site with `--tags host`, which deletes it",
    ),
    Known(
        r"vxlan interface: operation not supported",
        "F24",
        "the kernel does not support VXLAN",
        "Run the playbook site with `--tags host`, which names the missing package",
    ),
    Known(
        r"non-overlapping IPv4 address pool|error creating external connectivity",
        "F21",
        "docker_gwbridge cannot be created",
        "Set `swarm_gwbridge` with a free subnet",
    ),
    Known(
        r"addresses may be exhausted|could not find an available IP",
        "F19",
        "the network has no free address",
        "Recreate the network with a larger subnet",
    ),
    Known(
        r"container ingress-sbox is already present|network \S+ not found",
        "F54",
        "the host still has the state of a removed network",
        "Restart Docker on the host",
    ),
    Known(
        r"port is already allocated|address already in use",
        "F55",
        "another program on the host uses the published port",
        "Stop the program that `ss -ltnp` shows, or publish another port",
    ),
    Known(
        r"encryption keys not present|modules to install IPSEC",
        "F72",
        "the host cannot encrypt the network",
        "Run the playbook site with `--tags host`",
    ),
    Known(r"no space left on device", "F104", "the disk of the host is full", "Free space in /var/lib/docker and /var/lib/containerd"),
    Known(
        r"[Nn]o such image|pull access denied|manifest unknown|manifest for|repository does not exist",
        "F111",
        "the node cannot pull the image",
        "Correct the image. For a private registry, set `swarm_registries`",
    ),
    Known(
        r"unhealthy", "F110", "the health check of the container fails", "Read `docker service logs SERVICE`, and correct the health check"
    ),
    Known(
        r"non-zero exit|exit code|OCI runtime|executable file not found",
        "F110",
        "the program in the container fails",
        "Read `docker service logs SERVICE`",
    ),
)
"""Errors of tasks in the words of swarmkit and moby. The first match counts."""


def check_listeners(cluster: Cluster) -> Iterator[Case]:
    """Published ports on which dockerd could not listen in the last hour, because another program does."""
    published = {str(port["published"]): service["name"] for service in cluster.services for port in service["ports"]}
    for host in cluster.active:
        found = (host.evidence.get("journal") or {}).get("port_in_use") or {"values": (), "last": 0.0}
        uptime = ((host.evidence.get("units") or {}).get("docker") or {}).get("uptime")
        if uptime is not None and host.evidence["clock"] - found["last"] > uptime:
            # from before the last restart of Docker
            continue
        listening = host.evidence.get("listening") or ()
        # Engine 29.8 then creates neither the rules nor the IPVS service for the port
        causes = frozenset((TASKS, RULES, BALANCER) if host.version >= (29, 8) else (TASKS,))
        for port in found["values"]:
            if port in published and (f"{port}/tcp" in listening or f"{port}/udp" in listening):
                finding = Finding(
                    id="F55",
                    host=host.name,
                    subject=f"port {port}",
                    seen=f"dockerd cannot listen on the published port of {published[port]}",
                    expected="no other program uses it",
                    cause="another program listens on this port",
                    impact=f"connections to this host can reach the other program, and not {published[port]}",
                    fix=f"Stop the program that `ss -ltnp 'sport = :{port}'` shows, or publish another port",
                )
                yield Case(finding, TASKS, frozenset((host.name,)), causes=causes)


def check_services(cluster: Cluster) -> Iterator[Case]:
    """Services that do not run all their tasks."""
    by_service: dict[str, list[Document]] = {}
    for task in cluster.tasks:
        by_service.setdefault(task["service"], []).append(task)
    drained = {node["id"] for node in cluster.nodes if node["availability"] == "drain"}
    for service in cluster.services:
        tasks = by_service.get(service["name"], [])
        stuck = [task for task in tasks if task["wanted"] == "running" and _is_stuck(task)]
        # a global service has no new task on a drained node
        failing = _failing([task for task in tasks if task["slot"] or task["node"] not in drained])
        if stuck or failing or "paused" in service["updating"]:
            yield _case(cluster, service, tasks, stuck or failing)


def check_programs(cluster: Cluster) -> Iterator[Case]:
    """Published ports on which no program in a container listens."""
    ports = {
        service["name"]: {f"{port['target']}/{port['protocol']}" for port in service["ports"] if port["protocol"] != "sctp"}
        for service in cluster.services
        # during an update, old containers can have other ports
        if service["updating"] not in IN_PROGRESS
    }
    closed: dict[tuple[str, str], set[str]] = {}
    for host in cluster.active:
        for container in host.evidence["containers"]:
            wanted = ports.get(container["service"])
            settled = host.now - (container["created"] - host.skew) >= STARTING_SECONDS
            found = host.container_namespace(container) if wanted and settled and container["state"] == "running" else None
            if not wanted or found is None or "listening" not in found[1]:
                continue
            open_ports = {port for port, addresses in found[1]["listening"].items() if not LOOPBACK.issuperset(addresses)}
            # ranges of ports, as for FTP or RTP, are open only while they are used
            for port in wanted if wanted.isdisjoint(open_ports) else ():
                closed.setdefault((container["service"], port), set()).add(host.name)
    for (service, port), names in sorted(closed.items()):
        finding = Finding(
            id="F110",
            host=min(names) if len(names) == 1 else "swarm",
            subject=f"service {service}",
            seen=f"no program in its containers on {', '.join(sorted(names))} accepts connections of other hosts on {port}",
            expected="a program listens on each published port",
            cause="`target_port` is wrong, or the program has ended or listens on 127.0.0.1 only",
            impact=f"connections to the published port of {service} fail",
            fix=f"Correct `target_port`, or read `docker service logs {service}`",
        )
        yield Case(finding, TASKS, frozenset(names) if len(names) == 1 else frozenset())


def _is_stuck(task: Document) -> bool:
    if task["state"] in WAITING:
        return bool(task["age"] > WAITING_SECONDS)
    return bool(task["state"] != "running" and task["age"] > STARTING_SECONDS)


def _failing(tasks: Sequence[Document]) -> list[Document]:
    """Tasks that fail again and again: their place has several recent failures, and no task that has run for longer."""
    places: dict[tuple[int, str], list[Document]] = {}
    for task in tasks:
        places.setdefault((task["slot"], "" if task["slot"] else task["node"]), []).append(task)
    found = []
    for each in places.values():
        failures = [
            task for task in each if task["state"] in ("failed", "rejected") and task["age"] < RECENT_SECONDS and MOVED not in task["error"]
        ]
        # a task that runs for a few seconds only can be the next one that fails
        stable = any(task["state"] == "complete" or (task["state"] == "running" and task["age"] > WAITING_SECONDS) for task in each)
        found += failures if len(failures) >= FAILURES and not stable else []
    return found


def _inactive(cluster: Cluster, service: Document, error: str) -> Known | None:
    """The cause if tasks wait because all nodes that meet the placement constraints are drained or paused."""
    suitable = [node for node in cluster.nodes if node["id"] in (service.get("suitable") or ())]
    if "no suitable node" not in error or not suitable or any(node["availability"] == "active" for node in suitable):
        return None
    states = ", ".join(f"{cluster.host_name(node['id'])} ({node['availability']})" for node in suitable)
    return Known("", "F112", f"no other node meets its placement constraints: {states}", "Set the node active, or correct the constraints")


def _case(cluster: Cluster, service: Document, tasks: Sequence[Document], affected: Sequence[Document]) -> Case:
    running = sum(task["wanted"] == "running" and task["state"] == "running" for task in tasks)
    wanted = (
        service["replicas"] if service["mode"] == "replicated" else len({task["node"] for task in tasks if task["wanted"] == "running"})
    )
    errors = sorted((task for task in [*affected, *tasks] if task["error"]), key=lambda task: float(task["age"]))
    error = errors[0]["error"] if errors else ""
    nodes = sorted({cluster.host_name(task["node"]) for task in affected if task["node"]})
    known = _inactive(cluster, service, error) or next((each for each in ERRORS if re.search(each.pattern, error)), None)
    state = affected[0]["state"] if affected else "the update is paused"
    detail = f": {error}" if error else f" (state {state})"
    where = f" on {', '.join(nodes)}" if nodes else ""
    finding = Finding(
        id=known.id if known else "F110",
        host=nodes[0] if len(nodes) == 1 else "swarm",
        subject=f"service {service['name']}",
        seen=f"{running} of {max(wanted, running)} tasks run{where}{detail}",
        expected="all tasks run",
        cause=known.cause if known else "the error of the task shows it" if error else "the swarm does not report it",
        impact=f"service {service['name']} has less capacity" if running else f"service {service['name']} is down",
        fix=(known.fix if known else "Read `docker service ps --no-trunc SERVICE` on a manager").replace("SERVICE", service["name"]),
    )
    networks = frozenset(service["networks"]) if len(service["networks"]) == 1 else frozenset()
    return Case(finding, TASKS, frozenset(nodes) if len(nodes) == 1 else frozenset(), networks)
