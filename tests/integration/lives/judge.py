# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The judge of the table of changes, with the questions about members, former members and strangers."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from changes.judge import NO_ESP, OUTSIDE, PROBE, Expected, Judge, read
from changes.probe import CONNECTED, NOTHING
from changes.rows import CLIENT, Json
from stories.machines import Machines
from stories.wire import captured

from .hosts import members
from .inventory import variables
from .verdict import Fault
from .world import LIMITS, MANAGER, OPEN_PORT, World

MANAGER_PORT, GOSSIP_PORT = 2377, 7946
EACH_BRIDGE = "any"


def _state(node: Json) -> str:
    state = "ready" if node["Status"]["State"] == "ready" else "down"
    words = [node["Spec"]["Role"], node["Spec"]["Availability"], state]
    if node["Spec"]["Role"] == MANAGER and state == "ready":
        words.append(node.get("ManagerStatus", {}).get("Reachability", "without a vote"))
    return " ".join(words)


def wrong_nodes(machines: Machines, world: World) -> list[Fault]:
    """Compare the list of nodes with the world. Raises AssertionError if the manager has no leader."""
    listed = read(members(machines, world), "nodes")
    faults = []
    for name, host in world.hosts.items():
        words = [host.role, host.availability or "active", "ready" if host.up else "down"]
        if host.role == MANAGER and host.up:
            words.append("reachable")
        expected = [" ".join(words)] if host.role else []
        found = [_state(node) for node in listed if node["Description"].get("Hostname") == name]
        if found != expected:
            faults.append(Fault(f"the swarm lists {name} as {found}, instead of {expected}", (name,)))
    return faults


class LifeJudge(Judge):
    """Asks from all hosts at once. Each fault has the nodes on which a run could mend it."""

    def __init__(self, machines: Machines, world: World) -> None:
        entries = variables(world)
        super().__init__(members(machines, world), entries, entries["swarm_services"])
        self._world = world
        self._running = [task for task in self._running if self._hostnames.get(task["NodeID"]) in world.running]
        self._owners = {address: node for node in world.running for address in world.addresses(node)}
        for task in self._running:
            for attachment in task.get("NetworksAttachments", ()):
                self._owners[attachment["Addresses"][0].split("/")[0]] = self._hostnames[task["NodeID"]]

    def faults_by_node(self, folder: Path) -> list[Fault]:
        faults = [*wrong_nodes(self._machines, self._world), *self._wrong_tasks()]
        probes = list(self._probes())
        with captured(self._machines, folder / "packets", EACH_BRIDGE) as capture, ThreadPoolExecutor(len(probes)) as pool:
            for found in pool.map(lambda ask: ask(), probes):
                faults += found
        # between isolated nodes, there is no packet to encrypt. Nothing explains cleartext
        isolated = tuple(sorted({node for fault in faults for node in fault.nodes}))
        return [*faults, *(Fault(text, isolated if text == NO_ESP else ()) for text in self._cleartext(capture))]

    def _probes(self) -> Iterator[Callable[[], list[Fault]]]:
        yield partial(self._faults_from, OUTSIDE, "", self._of_outsiders())
        for node in self._world.outsiders:
            yield partial(self._faults_from, node, PROBE, self._of_outsiders())
        for node in self._world.running:
            yield partial(self._faults_from, node, PROBE, self._of_members())
            yield partial(self._missed_tasks, node)
            for pid in self._pids(CLIENT, node):
                yield partial(self._faults_from, node, f"nsenter --target {pid} --net {PROBE}", self._names())

    def _wrong_tasks(self) -> Iterator[Fault]:
        for node in self._world.running:
            running, requested = len(self._pids(CLIENT, node)), int(not self._world.hosts[node].drained)
            if running != requested:
                yield Fault(f"{node} runs {running} of {requested} tasks", (node,))

    def _of_members(self) -> Expected:
        """The ports of the swarm are the control of the questions of the outsiders."""
        expected = self._ports(from_outside=False)
        for node, address in self._machines.addresses.items():
            expected["connect", address, GOSSIP_PORT] = CONNECTED
            if node in self._world.managers:
                expected["connect", address, MANAGER_PORT] = CONNECTED
        return expected

    def _of_outsiders(self) -> Expected:
        limited = LIMITS[: self._world.limits]
        published = self._ports(from_outside=True)
        expected = {(kind, at, port): answer for (kind, at, port), answer in published.items() if kind == "tcp" and port not in limited}
        for node in self._world.running:
            for address in self._world.addresses(node):
                expected |= {("connect", address, port): NOTHING for port in (MANAGER_PORT, GOSSIP_PORT, *limited)}
        return expected

    def _faults_from(self, source: str, command: str, expected: Expected) -> list[Fault]:
        faults = []
        for question, answer in self._wrong_answers(source, command, expected).items():
            # the answer for a name lacks the addresses of some tasks
            addresses = [question[1], *sorted(set(expected[question].split()) - set(answer.split()))]
            nodes = [node for node in (source, *map(self._owners.get, addresses)) if node in self._world.running]
            faults.append(Fault(f"from {source}, {question}: {answer}, instead of {expected[question]}", tuple(nodes)))
        return faults

    def _missed_tasks(self, node: str) -> list[Fault]:
        """The routing mesh takes its tasks in turn, so a repeated request would hide one that it does not reach."""
        tasks = {task["Status"]["ContainerStatus"]["ContainerID"][:12]: self._hostnames[task["NodeID"]] for task in self._tasks(CLIENT)}
        # the other probes take turns, too
        for _request in range(5 * len(tasks)):
            page = self._machines.curl(f"http://{self._machines.addresses[node]}:{OPEN_PORT}/")
            if not page:
                return [Fault(f"the routing mesh of {node} loses requests", (node, *tasks.values()))]
            tasks.pop(page.split()[0], None)
            if not tasks:
                break
        return [Fault(f"the routing mesh of {node} leaves out the task on {other}", (node, other)) for other in tasks.values()]
