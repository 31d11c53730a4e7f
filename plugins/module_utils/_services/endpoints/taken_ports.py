# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Published ports that a host uses itself.

The routing mesh redirects a port on all addresses of all nodes, also if a program listens there (moby/moby#39089). In host mode, the
program keeps its port, and the task fails. From Engine 29.8 on, the routing mesh needs a free port, too.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem
from ..._base.core.wording import list_names
from ..spec.labels import accepts, to_accept
from ..spec.listeners import Listeners
from ..spec.model import PREDEFINED
from ..spec.ports import Port, published_ports
from ..spec.scheduling import Candidates
from .engines import MISCOUNTS_TASKS, NEEDS_FREE_PORT, nodes_with

DNS_PORT = 53
OTHER_PORT = "Publish another port"
CLOSES_ALL = "From Engine 29.8 on, the routing mesh then opens no port of the service on that node"
REJECTS_SAME_PORT = "With Docker's firewall backend nftables, tasks reject each port of the routing mesh that equals its target port"
OTHER_TARGET = "Use two different ports, `mode: host`, or firewall-backend: iptables"
IF_MENDED = "If your Engine lacks this fault, set engine_allow_equal_ports: true"


def with_taken_ports(plan: Plan[Any], entries: Sequence[Item], hosts: Callable[[], Sequence[Listeners]]) -> Plan[Any]:
    """Return the plan of the services with the problems and warnings about the ports of its `entries`."""
    existing = {port for service in plan.before.items for port in published_ports(service)}
    before = {_name(port): port.mode for port in existing}
    after = {service.name: service for service in plan.after.items}
    specs = {step.name: step.call.body for step in plan.steps if step.action in ("create", "update")}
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
            is_new = before.get(_name(port)) != port.mode
            problem, taken = _vital_port(entry.where, port, affected)
            if not problem:
                is_accepted = not is_new or accepts(specs.get(entry.name, {}), _name(port))
                problem, taken = _used_port(entry.where, port, affected, strict, is_accepted)
                taken = [host for host in taken if service.values["replicas"] != 0 and _stays(host, port, has_host_tasks)]
            # Docker moves a task that fails to another node, if there is one
            cannot_move = port.mode == "ingress" or (nodes and (len(taken) == len(nodes) or service.values["mode"] == "global"))
            endangered = _endangered(service, port, affected, candidates) if _name(port) not in before else []
            if endangered:
                problems.append(_cuts_off(entry.where, port, endangered))
            elif problem and is_new and taken and cannot_move:
                problems.append(problem)
            elif problem:
                warnings.append(str(problem))
            elif is_new:
                warnings += _unread_ssh(entry.where, port, affected)
        rejecting = [host for host in hosts() if host.nftables and host.refuses and (not nodes or host.node_id in nodes)]
        problems += _same_ports(entry.where, [port for port in ports if port not in existing], rejecting)
    return replace(plan, problems=(*plan.problems, *problems), warnings=(*plan.warnings, *warnings))


def _same_ports(where: str, ports: Sequence[Port], hosts: Sequence[Listeners]) -> Iterator[Problem]:
    same = list_names([_name(port) for port in ports if port.mode == "ingress" and port.published == port.target])
    if same and hosts:
        reason = f"{same} will not reach tasks on {_names(hosts)}. {REJECTS_SAME_PORT}"
        yield Problem(where, reason, f"{OTHER_TARGET}. {IF_MENDED}")


def _name(port: Port) -> str:
    return f"{port.published}/{port.protocol}"


def _vital_port(where: str, port: Port, hosts: Sequence[Listeners]) -> tuple[Problem | None, list[Listeners]]:
    """Return the problem if SSH, the swarm or the nameserver of a node needs the port, and these hosts."""
    name = _name(port)
    ssh = [host for host in hosts if name in host.ssh and not host.unread]
    if ssh:
        reason = f"{name} is the SSH port of {_names(ssh)}. {_effect(port, 'SSH')}"
        return Problem(where, reason, f"{OTHER_PORT}, or first move sshd to another port on these hosts"), ssh
    members = [host for host in hosts if name in host.swarm_ports]
    if members:
        return Problem(where, f"the swarm itself uses {name}. {_effect(port, 'Docker')}", OTHER_PORT), members
    resolving = [host for host in hosts if port.published == DNS_PORT and host.nameserver and host.foreign_user(name)]
    if resolving:
        reason = f"{name} is the port of the nameserver {resolving[0].nameserver} of {_names(resolving)}. {_effect(port, 'it')}"
        fix = "first stop that nameserver (for systemd-resolved: DNSStubListener=no), and put another one into /etc/resolv.conf"
        return Problem(where, reason, f"{OTHER_PORT}, or {fix}"), [host for host in resolving if not host.outdated]
    return None, []


def _used_port(
    where: str, port: Port, hosts: Sequence[Listeners], strict: Collection[str], is_accepted: bool
) -> tuple[Problem | None, list[Listeners]]:
    """Return the problem if another program has the port, and its hosts. The routing mesh of the `strict` nodes cannot take it over."""
    users = [host for host in hosts if host.foreign_user(_name(port))]
    closed = [host for host in users if host.node_id in strict]
    fix = f"{OTHER_PORT}, or stop the program"
    if closed and port.mode == "ingress":
        return Problem(where, f"{_in_use(port, closed)}. {CLOSES_ALL}", fix), closed
    if not users or is_accepted:
        return None, []
    if port.mode == "ingress":
        fix += f". To take the port from it, {to_accept(_name(port))}"
    return Problem(where, f"{_in_use(port, users)}. {_effect(port, 'this program')}", fix), users


def _names(hosts: Sequence[Listeners]) -> str:
    return list_names([host.name for host in hosts])


def _effect(port: Port, program: str) -> str:
    if port.mode == "host":
        return "A task cannot start on a node on which its port is in use"
    return f"The routing mesh sends new connections to the service, so they do not reach {program}"


def _endangered(service: Item, port: Port, hosts: Sequence[Listeners], candidates: Candidates) -> list[Listeners]:
    """Return the hosts on which a task that fails at this port disconnects other tasks."""
    taken = [host for host in hosts if host.foreign_user(_name(port))]
    # a service can have thousands of ports
    if not taken:
        return []
    networks = _networks(service) - PREDEFINED
    is_in_mesh = any(other.mode == "ingress" for other in published_ports(service))
    if port.mode != "host" or service.values["replicas"] == 0 or not (networks or is_in_mesh):
        return []
    nodes = {node.id for node in nodes_with(MISCOUNTS_TASKS, candidates.active(service.values))}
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


def _cuts_off(where: str, port: Port, hosts: Sequence[Listeners]) -> Problem:
    reason = f"{_in_use(port, hosts)}. When a task fails at this port, Engine 29 disconnects other tasks from its network"
    return Problem(where, reason, f"{OTHER_PORT}, stop the program, or exclude the node with a placement constraint")


def _unread_ssh(where: str, port: Port, hosts: Sequence[Listeners]) -> Iterator[str]:
    unread = [host for host in hosts if host.unread and _name(port) in host.ssh]
    if unread:
        reason = f"{_name(port)} can be the SSH port of {_names(unread)}, which this run has not read. {_effect(port, 'SSH')}"
        yield str(Problem(where, reason, "Run on all hosts to check this"))
