# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Published ports that a host uses itself.

The routing mesh redirects a port on all addresses of all nodes, also if a program listens there (moby/moby#39089). In host mode, the
program keeps its port, and the task fails. From Engine 29.8 on, the routing mesh needs a free port, too.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem
from ..._base.core.wording import list_names
from ..spec.listeners import Listeners
from ..spec.model import PREDEFINED
from ..spec.ports import Port, published_ports, ranges
from ..spec.scheduling import Candidates
from .engines import MISCOUNTS_TASKS, NEEDS_FREE_PORT, nodes_with

OTHER_PORT = "Publish another port"
CLOSES_ALL = "From Engine 29.8 on, the routing mesh then opens no port of the service on that node"
REJECTS_SAME_PORT = "With Docker's firewall backend nftables, tasks reject each port of the routing mesh that equals its target port"
OTHER_TARGET = "Use two different ports, `mode: host`, or firewall-backend: iptables"
IF_MENDED = "If your Engine lacks this fault, set engine_allow_equal_ports: true"


def with_taken_ports(plan: Plan[Any], entries: Sequence[Item], hosts: Callable[[], Sequence[Listeners]], deploys: bool = True) -> Plan[Any]:
    """Return the plan of the services with the problems and warnings about the ports of its `entries`."""
    existing = {port for service in plan.before.items for port in published_ports(service)}
    before = {_name(port): port.mode for port in existing}
    after = {service.name: service for service in plan.after.items}
    candidates = Candidates(plan.before.nodes)
    strict = {node.id for node in nodes_with(NEEDS_FREE_PORT, plan.before.nodes)}
    has_host_tasks = any("host" in _networks(service) for service in plan.before.items)
    problems, warnings = [], []
    for entry in entries:
        ports = published_ports(after[entry.name]) if entry.name in after else []
        if not ports:
            continue
        service = after[entry.name]
        nodes = {node.id for node in candidates.active(service.values)}
        for port in ports:
            affected = [host for host in hosts() if port.mode == "ingress" or not nodes or host.node_id in nodes]
            problem, count = _vital_port(entry.where, port, affected)
            # Docker moves a task that fails to another node, if there is one
            certain = port.mode == "ingress" or (nodes and (count == len(nodes) or service.values["mode"] == "global"))
            closed = [host for host in affected if host.node_id in strict and host.foreign_user(_name(port))]
            if closed and port.mode == "ingress" and not problem:
                problem = Problem(entry.where, f"{_in_use(port, closed)}. {CLOSES_ALL}", f"{OTHER_PORT}, or stop the program")
                certain = service.values["replicas"] != 0 and any(_stays(host, port, has_host_tasks) for host in closed)
            if problem and certain and before.get(_name(port)) != port.mode:
                problems.append(problem)
            elif problem:
                warnings.append(str(problem))
            elif _name(port) not in before:
                endangered = _endangered(service, port, affected, candidates)
                problems += _cuts_off(entry.where, port, endangered)
                warnings += _other_programs(entry.where, port, [host for host in affected if host not in endangered])
        rejecting = [host for host in hosts() if host.nftables and (not nodes or host.node_id in nodes)]
        new = [port for port in ports if port not in existing]
        problems += _same_ports(entry.where, new, [host for host in rejecting if host.refuses])
        warnings += map(str, _same_ports(entry.where, new, [host for host in rejecting if not host.refuses]))
        if deploys:
            warnings += _earlier_senders(entry.where, [port for port in ports if before.get(_name(port)) != port.mode])
    all_problems = (*plan.problems, *problems)
    return replace(plan, problems=all_problems, warnings=(*plan.warnings, *warnings))


def _same_ports(where: str, ports: Sequence[Port], hosts: Sequence[Listeners]) -> Iterator[Problem]:
    same = list_names([_name(port) for port in ports if port.mode == "ingress" and port.published == port.target])
    if same and hosts:
        reason = f"{same} will not reach tasks on {list_names([host.name for host in hosts])}. {REJECTS_SAME_PORT}"
        yield Problem(where, reason, f"{OTHER_TARGET}. {IF_MENDED}" if hosts[0].refuses else OTHER_TARGET)


def _name(port: Port) -> str:
    return f"{port.published}/{port.protocol}"


def _vital_port(where: str, port: Port, hosts: Sequence[Listeners]) -> tuple[Problem | None, int]:
    """Return the problem if SSH or the swarm needs the port, and on how many hosts."""
    name = _name(port)
    ssh = [host.name for host in hosts if name in host.ssh and not host.unread]
    if ssh:
        reason = f"{name} is the SSH port of {list_names(ssh)}. {_effect(port, 'SSH')}"
        return Problem(where, reason, f"{OTHER_PORT}, or first move sshd to another port on these hosts"), len(ssh)
    count = sum(name in host.swarm_ports for host in hosts)
    if count:
        return Problem(where, f"the swarm itself uses {name}. {_effect(port, 'Docker')}", OTHER_PORT), count
    return None, 0


def _effect(port: Port, program: str) -> str:
    if port.mode == "host":
        return "A task cannot start on a node on which its port is in use"
    return f"The routing mesh sends new connections to the service, so they do not reach {program}"


def _endangered(service: Item, port: Port, hosts: Sequence[Listeners], candidates: Candidates) -> list[Listeners]:
    """Return the hosts on which a task that fails at this port disconnects other tasks."""
    networks = _networks(service) - PREDEFINED
    is_in_mesh = any(other.mode == "ingress" for other in published_ports(service))
    if port.mode != "host" or service.values["replicas"] == 0 or not (networks or is_in_mesh):
        return []
    nodes = {node.id for node in nodes_with(MISCOUNTS_TASKS, candidates.active(service.values))}
    taken = [host for host in hosts if host.foreign_user(_name(port))]
    return [host for host in taken if host.node_id in nodes and _stays(host, port, has_host_tasks=True)]


def _networks(service: Item) -> set[str]:
    return {network["name"] for network in service.values["networks"]}


def _stays(host: Listeners, port: Port, has_host_tasks: bool) -> bool:
    """Return whether the program will still have its port. One without a name can be a task on the network host, which the run replaces."""
    can_be_task = has_host_tasks and host.programs.get(_name(port)) == ""
    return not (host.outdated or can_be_task)


def _in_use(port: Port, hosts: Sequence[Listeners]) -> str:
    users = [f"{host.foreign_user(_name(port))} on {host.name}" for host in hosts]
    return f"{_name(port)} is in use by {list_names(users)}"


def _cuts_off(where: str, port: Port, hosts: Sequence[Listeners]) -> Iterator[Problem]:
    if hosts:
        reason = f"{_in_use(port, hosts)}. When a task fails at this port, Engine 29 disconnects other tasks from its network"
        yield Problem(where, reason, f"{OTHER_PORT}, stop the program, or exclude the node with a placement constraint")


def _other_programs(where: str, port: Port, hosts: Sequence[Listeners]) -> Iterator[str]:
    name = _name(port)
    users: dict[str, list[str]] = {}
    for host in hosts:
        if name in host.programs:
            users.setdefault(host.programs[name] or "a program", []).append(host.name)
    for program, names in users.items():
        reason = f"{program} listens on {name} on {list_names(names)}. {_effect(port, 'this program')}"
        yield str(Problem(where, reason, f"{OTHER_PORT}, or stop the program"))
    unread = [host.name for host in hosts if host.unread and name in host.ssh]
    if unread:
        reason = f"{name} can be the SSH port of {list_names(unread)}, which this run has not read. {_effect(port, 'SSH')}"
        yield str(Problem(where, reason, "Run on all hosts to check this"))


def _earlier_senders(where: str, new: Sequence[Port]) -> Iterator[str]:
    """Warn about clients that already send to a new UDP port.

    conntrack keeps a flow on its first path for as long as it sends (moby/moby#35135).
    """
    numbers = [port.published for port in new if (port.protocol, port.mode) == ("udp", "ingress")]
    if numbers:
        reason = f"clients that already send to {ranges(numbers)}/udp miss the service until their conntrack entries are deleted"
        command = f"conntrack -D -p udp --dport {numbers[0] if len(numbers) == 1 else 'PORT'}"
        fix = f"The playbooks and roles do so on their hosts. After a failed run, or on other nodes, run `{command}`"
        yield str(Problem(where, reason, fix))
