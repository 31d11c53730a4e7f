# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts and removes the bypass on one node."""

from __future__ import annotations

import io
import itertools
import socket
import tarfile
from collections.abc import Mapping, Sequence
from contextlib import closing, suppress
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed, EngineError, NotReady, SwarmError, sentence
from ..._base.core.plan import Call, Plan, Step
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.kernel import conntrack, netlink
from ..._base.kernel.namespaces import in_namespace
from ..._base.system.host import Host
from ..._cluster.membership.apply_manager import apply_call
from ..._networks.attachments.apply import clear_attempt, is_temporary
from ..._networks.definitions.read import inspect_object
from ..._networks.definitions.read_overlays import read_endpoints
from . import node
from .names import CHAIN, COMMENT, NAME, TABLE
from .node import BypassRoute, NodeBypass

CONNECT_SECONDS = 2.0
TCP_SECONDS, UDP_SECONDS = 30.0, 2.0
"""How long open connections and unanswered datagrams can stay on the previous path."""
WITHOUT_BYPASS = "To replace the ingress network with a gap instead, set `ingress_bypass: false`."


class BypassWork(Reconciliation[NodeBypass]):
    """The bypass on this node."""

    def __init__(self, module: Any) -> None:
        self._engine = client.connect(module.params)
        self._host = Host()
        self._warn = module.warn
        self.deadline = float(module.params["wait_timeout"])
        self._present = module.params["state"] == "present"
        routes = [BypassRoute(**route) for route in module.params["routes"]]
        self._routes = [route for route in routes if route.vip or not self._present]

    def read(self) -> NodeBypass:
        container = inspect_object(self._engine, f"/containers/{NAME}/json")
        backend = str((self._engine.get("/info").get("FirewallBackend") or {}).get("Driver") or "")
        started = None
        networks: frozenset[str] = frozenset()
        if container:
            started = container["State"]["StartedAt"] if container["State"]["Running"] else ""
            networks = frozenset(container["NetworkSettings"]["Networks"])
        return NodeBypass(
            image=bool(inspect_object(self._engine, f"/images/{NAME}/json")),
            started=started,
            networks=networks,
            nat=self._table("nat"),
            filter=self._table("filter"),
            folders=tuple(filter(self._host.exists, node.PROGRAM_FOLDERS)),
            nftables=backend.startswith("nftables"),
        )

    def plan(self, found: NodeBypass) -> Plan[NodeBypass]:
        return node.plan_start(self._routes, found) if self._present else node.plan_removal(found)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError."""
        try:
            if step.action == node.IMPORT:
                self._engine.transfer(step.call, self.deadline, empty_archive())
            elif step.action == node.FORWARD:
                self._forward(self.read())
            elif step.action == node.RELEASE:
                self._release(self.read())
            elif step.action in ("start", "connect"):
                attach(self._engine, step, self.deadline)
            else:
                apply_call(self._engine, step)
        except (EngineError, NotReady, OSError) as error:
            message = f"bypass: {sentence(str(error), capital=False)}"
            if self._present:
                message += f" {WITHOUT_BYPASS}"
            raise SwarmError(message.strip()) from None

    def show(self, state: NodeBypass) -> Mapping[str, Any]:
        return {}

    def _table(self, name: str) -> str:
        return self._host.output(Command(("iptables-save", "-t", name))) if self._host.has("iptables-save") else ""

    def _restore(self, text: str) -> None:
        self._host.output(Command(("iptables-restore", "--noflush", "--wait=10"), text))

    def _container(self) -> tuple[Mapping[str, Any], str]:
        """Return the container, and its address on docker_gwbridge. Raises NotReady if it has stopped."""
        container = self._engine.get(f"/containers/{NAME}/json")
        endpoint = (self._engine.get("/networks/docker_gwbridge").get("Containers") or {}).get(container["Id"])
        if not (container["State"]["Running"] and endpoint):
            raise NotReady(f"container {NAME} does not run on docker_gwbridge (exit code {container['State']['ExitCode']})")
        return container, str(endpoint["IPv4Address"]).partition("/")[0]

    def _forward(self, found: NodeBypass) -> None:
        container, address = self._container()
        namespace = container["NetworkSettings"]["SandboxKey"]
        with in_namespace(namespace):
            links = netlink.links()
            interface = next(name for name, link in links.items() if any(cidr.startswith(f"{address}/") for cidr in link["addresses"]))
            self._restore(node.container_rules(self._routes, address, interface))
        services = {route.service: route for route in self._routes if route.tasks}.values()
        silent = look_until(lambda: [route.service for route in services if not self._reaches(route, namespace)], _is_empty, self.deadline)
        if silent:
            raise NotReady(f"Timed out after {self.deadline:g} s: container {NAME} does not reach the tasks of {', '.join(silent)}")
        self._guard(container["State"]["Pid"])
        self._restore(node.host_rules(self._routes, found, address))
        if node.overtakes_chain(str(self._engine.get("/info").get("ServerVersion") or "")):
            self._add_early_table(address)
        mesh = node.mesh_targets(found.nat)
        for sandbox in {mesh.get((route.protocol, route.published)) for route in self._routes if route.protocol == "udp"}:
            if sandbox:
                _move_udp_flows(sandbox)

    def _add_early_table(self, address: str) -> None:
        """Forward the ports with nftables, too, or warn: without it, the gap is too short to stop the run.

        Docker's packages of Engine 29 depend on nftables.
        """
        reason = "Install the package nftables"
        if self._host.has("nft"):
            try:
                self._host.output(Command(("nft", "-f", "-"), node.early_table(self._routes, address)))
                return
            except CommandFailed as error:
                reason = f"{sentence(str(error))} Check that the kernel has nf_tables with NAT"
        self._warn(f"Without nftables, each port can refuse requests for a moment when this Engine publishes it again. {reason}.")

    def _remove_early_table(self) -> None:
        if self._host.has("nft") and self._host.run(Command(("nft", "list", "table", "ip", TABLE))).status == 0:
            self._host.output(Command(("nft", "delete", "table", "ip", TABLE)))

    def _reaches(self, route: BypassRoute, namespace: str) -> bool:
        """Return whether the container reaches all tasks of a service.

        A node that joins a network learns its tasks from the gossip, and the other nodes learn its load balancer.
        """
        network = read_endpoints(self._engine, route.network)
        listed = ((network.get("Services") or {}).get(route.service) or {}).get("Tasks") or ()
        tasks = route.tasks if network.get("ServicesUnknown") else len(listed)
        with in_namespace(namespace):
            # the load balancer takes the tasks in turn
            return bool(tasks) and all(_answers(route.vip, route.target) for _task in range(tasks))

    def _guard(self, process: int) -> None:
        """Start a unit that returns the ports to the routing mesh when the container ends.

        That can happen after an interrupted run, as in a restart of Docker.
        """
        if self._host.exists("/run/systemd/system"):
            remove = f"nft delete table ip {TABLE}; iptables -w -t nat -F {CHAIN}"
            script = f"tail --pid={process} --sleep-interval=0.2 -f /dev/null; ({remove}) 2>/dev/null; true"
            self._host.output(Command(("systemd-run", "--quiet", "--collect", f"--description={COMMENT}", "/bin/sh", "-c", script)))

    def _release(self, found: NodeBypass) -> None:
        if found.started and f"-A {CHAIN} " in found.nat:
            silent = look_until(self._missing_in_mesh, _is_empty, self.deadline)
            if silent:
                raise NotReady(
                    f"Timed out after {self.deadline:g} s: the routing mesh of this node does not answer on {', '.join(silent)}. "
                    "The bypass still forwards these ports. Restart Docker on this node, and run again"
                )
        self._remove_early_table()
        self._restore(node.without_nat_rules(found))
        if found.started:
            _container, address = self._container()
            _move_udp_flows(address)
            look_until(lambda: _busy(address, socket.IPPROTO_TCP), _is_empty, TCP_SECONDS)
        self._restore(node.without_filter_rules(found))

    def _missing_in_mesh(self) -> list[str]:
        mesh = node.mesh_targets(self._table("nat"))
        # one connection for each service is enough, and it can have thousands of ports
        expected = [route for route in self._routes if route.fixed and route.tasks]
        missing = [route for route in expected if (route.protocol, route.published) not in mesh]
        tried = {route.service: route for route in expected if route.protocol == "tcp"}.values()
        missing = missing or [route for route in tried if not _answers(mesh["tcp", route.published], route.published)]
        return [f"{route.published}/{route.protocol}" for route in missing]


def attach(engine: client.Engine, step: Step, seconds: float, container: str = NAME) -> None:
    """Start or connect the container, again and again for up to `seconds`. Raises EngineError.

    Docker cancels an attachment after 20 s. But before Engine 29.6, nodes that join a network at once can wait 30 s for each other.
    """
    attempts = itertools.count()

    def attempt() -> EngineError | None:
        repeated = next(attempts) > 0
        if repeated and step.action == "connect":
            clear_attempt(engine, step.call)
        elif repeated:
            # the same for the network with which the container starts
            with suppress(EngineError):
                engine.do(step.call)
                engine.do(Call("POST", f"/containers/{container}/stop"))
        try:
            apply_call(engine, step)
        except EngineError as error:
            if not is_temporary(error):
                raise
            return error
        return None

    failure = look_until(attempt, lambda error: error is None, seconds)
    if failure:
        raise failure


def _is_empty(found: Sequence[Any]) -> bool:
    return not found


def _answers(address: str, port: int) -> bool:
    """Return whether packets get there and back. A refused connection shows that, too: the program can use UDP, or not listen at all."""
    with closing(socket.socket()) as connection:
        connection.settimeout(CONNECT_SECONDS)
        try:
            connection.connect((address, port))
        except OSError as error:
            return isinstance(error, ConnectionRefusedError)
    return True


def _busy(address: str, protocol: int) -> list[conntrack.Connection]:
    return [connection for connection in conntrack.connections(address) if connection.protocol == protocol and connection.busy]


def _move_udp_flows(address: str) -> None:
    """Delete the conntrack entries of UDP clients. One that keeps its source port would stay on the previous path as long as it sends."""
    look_until(lambda: _busy(address, socket.IPPROTO_UDP), _is_empty, UDP_SECONDS)

    def forget() -> list[conntrack.Connection]:
        flows = [flow for flow in conntrack.connections(address) if flow.protocol == socket.IPPROTO_UDP]
        conntrack.forget(flows)
        return flows

    # a reply that was on its way creates the entry again
    look_until(forget, _is_empty, UDP_SECONDS)


def empty_archive() -> io.BytesIO:
    """Return the files of an image without programs."""
    archive, folder = io.BytesIO(), tarfile.TarInfo("usr")
    folder.type, folder.mode = tarfile.DIRTYPE, 0o755
    with tarfile.open(fileobj=archive, mode="w") as tar:
        tar.addfile(folder)
    archive.seek(0)
    return archive


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "routes": {"type": "list", "elements": "dict", "default": []},
    }
