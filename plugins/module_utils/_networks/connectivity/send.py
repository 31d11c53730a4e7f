# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the probes of one node: open the namespaces, start the capture, send the probes, and repeat those that fail."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any, Callable

from ..._base.core.context import DiagnosisContext
from ..._base.core.docker_names import INGRESS_SANDBOX, balancer_name
from ..._base.core.errors import SwarmError, sentence
from ..._base.core.node_names import Identity, match_names
from ..._base.core.read_inventory import HOSTS
from ..._base.engine.balancers import find_balancer, find_gwbridge, has_ingress_sandbox
from ..._base.engine.client import Engine
from ..._base.kernel import ipvs
from ..._base.kernel.host_network import interfaces
from ..._base.kernel.ipvs import Endpoint, backends
from ..._base.kernel.links import egress_interfaces, vteps
from ..._base.kernel.mounted_namespaces import mtu_by_address, namespace_names, overlay_namespaces, read_links
from ..._base.kernel.namespaces import Namespace, docker_namespace, has_namespace, in_namespace, namespace_path
from ..._base.system.host import Host
from ..._cluster.membership.ingress_sandbox import Sandbox, sandbox_problem
from ..._cluster.membership.model import read_membership
from ..._cluster.nodes.stale import stale_nodes
from ..._firewall.guard_service.read_networks import read_unprotected
from ..._firewall.rules import guard
from ..._hosts.settings.read import read_parameter
from ..definitions.read_overlays import read_vteps
from .attempts import parse_attempts
from .encryption import CapturedPackets, Peer, encryption_results, loss
from .model import ENCRYPTION, INGRESS, NODES, PING, ROUTING_MESH, ProbedCluster, Result, parse
from .plan import DnsProbe, EncryptionCheck, PingProbe, PortProbe, Probe, ProbePlan, Source, VipProbe, mesh_address, plan_probes
from .read_capture import Capture, decrypts_before_captures
from .send_attempts import send_attempts
from .send_loop import CONCURRENT, RequestLoop
from .send_probes import DnsRun, KernelState, PingRun, PortRun, ProbeRun, Timeouts, VipRun

PAUSE_SECONDS = 1.0
# For packets that arrive after the last request has ended, such as the acknowledgement of a closed connection.
LAST_PACKETS_SECONDS = 0.2
SWARM_CONNECTIONS = 3 * CONCURRENT
"""How many connections to tasks all nodes have at once. They test at the same time, and a task drops what exceeds its backlog."""
MIN_CONNECTIONS = 12
"""With fewer for a node, the timeouts of 200 dead ports would exceed the default deadline."""


class ProbeRunner:
    """Runs the probes of a plan on this node.

    Failed probes are repeated for `retry_seconds`, since a new task is known on all nodes only after a moment, and at least once.
    After `deadline_seconds`, no more probes are sent.
    """

    def __init__(
        self,
        engine: Engine,
        plan: ProbePlan,
        data_path_port: int,
        retry_seconds: float,
        deadline_seconds: float,
        timeouts: Timeouts,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._engine = engine
        self._plan = plan
        self._port = data_path_port
        self._clock = clock
        self._retries = retry_seconds > 0
        self._retry_until = clock() + retry_seconds
        self._until = clock() + deadline_seconds
        self._timeouts = timeouts
        self._host_namespace = Namespace()
        self._namespaces: dict[Source, Namespace] = {}
        self._results: dict[Probe, Result] = {}
        self._answered: dict[tuple[str, str], int] = {}
        self._mtus: dict[Source, dict[str, int]] = {}
        self._vteps: dict[str, dict[str, str]] = {}

    def run(self) -> list[Result]:
        """Return all results of this node. Raises SwarmError if it cannot send or capture packets."""
        stopped = self._open_namespaces()
        self._read_vteps()
        capture = Capture(self._interfaces(), self._port)
        loop = RequestLoop(capture, self._clock)
        try:
            self._run_probes(loop)
            loop.listen(LAST_PACKETS_SECONDS)
        finally:
            loop.close()
            dropped = capture.close()
            for namespace in (*self._namespaces.values(), self._host_namespace):
                namespace.close()
        captured = CapturedPackets(capture.counts, dropped, decrypts_before_captures())
        return [*self._plan.known, *stopped, *self._with_losses(captured), *self._encryption(captured)]

    def _with_losses(self, captured: CapturedPackets) -> Iterator[Result]:
        """Yield the results of the probes. If no ping to an address got a reply, the message also says where the packets were lost."""
        checks = {check.network: check for check in self._plan.encryption}
        for probe, result in self._results.items():
            if isinstance(probe, PingProbe) and not self._answered[(probe.network, probe.address)]:
                vtep = self._vteps[probe.network].get(probe.address, "")
                if vtep:
                    yield replace(result, detail=f"{result.detail} {loss(checks[probe.network], vtep, captured)}")
                    continue
            yield result

    def _encryption(self, captured: CapturedPackets) -> Iterator[Result]:
        for check in self._plan.encryption:
            yield from encryption_results(check, self._peers(check), captured, self._plan.hostname)

    def _open_namespaces(self) -> list[Result]:
        """Open the namespaces of all sources. Returns a failure for each container that has stopped in the meantime."""
        stopped = []
        for source in self._plan.sources:
            try:
                if source.namespace:
                    self._namespaces[source] = docker_namespace(find_balancer(source.namespace))
                else:
                    self._namespaces[source] = self._container_namespace(source.container_id)
            except SwarmError as error:
                if source.namespace:
                    # _ingress_sandbox reports this, with its cause
                    continue
                detail = f"{source.label}: {sentence(str(error))} The task has probably stopped in the meantime. Run again."
                stopped.append(Result(PING, source.label, self._plan.hostname, source.label, False, detail))
        return stopped

    def _container_namespace(self, container_id: str) -> Namespace:
        container = self._engine.get(f"/containers/{container_id}/json")
        return Namespace(container["NetworkSettings"]["SandboxKey"])

    def _read_vteps(self) -> None:
        namespaces = overlay_namespaces(read_links(namespace_names()))
        for check in self._plan.encryption:
            name = next((namespaces[vni] for vni in check.vnis if vni in namespaces), "")
            # Without the namespace, the packets show whether the network works.
            self._vteps[check.network] = vteps(name) if name else read_vteps(self._engine, check.network_id)

    def _interfaces(self) -> list[str]:
        """Return the interfaces through which this node reaches the others."""
        known = {vtep for by_address in self._vteps.values() for vtep in by_address.values() if vtep}
        found = egress_interfaces(sorted(known or set(self._plan.other_nodes)))
        return [interface for interface in found.values() if interface != "lo"]

    def _run_probes(self, loop: RequestLoop) -> None:
        pending: Sequence[Probe] = self._plan.probes
        is_first = True
        while pending:
            runs = [(probe, self._start(probe)) for probe in pending if self._has_namespace(probe)]
            began = self._clock()
            was_crowded = self._send(loop, runs)
            self._judge(runs)
            pending = [probe for probe, _run in runs if not self._results[probe].ok]
            # on an overloaded node, the first round can take all the time for retries
            until = self._until if is_first and self._retries else min(self._retry_until, self._until)
            if not pending or self._clock() + PAUSE_SECONDS >= until:
                return
            loop.listen(self._seconds_for_others(began) if is_first and was_crowded else PAUSE_SECONDS)
            is_first = False
            self._read_vteps()

    def _send(self, loop: RequestLoop, runs: Sequence[tuple[Probe, ProbeRun]]) -> bool:
        """Send one round. Returns whether it has more connections to tasks than this node may have at once."""
        limit = max(MIN_CONNECTIONS, SWARM_CONNECTIONS // (len(self._plan.other_nodes) + 1))
        to_ports = [request for probe, run in runs if isinstance(probe, PortProbe) and probe.open for request in run.requests]
        to_vips = [request for probe, run in runs if isinstance(probe, VipProbe) for request in run.requests]
        requests = [request for _probe, run in runs for request in run.requests]
        if limit >= min(CONCURRENT, len(to_ports) + len(to_vips)):
            loop.run(requests, self._until)
            return False
        to_tasks = {*to_ports, *to_vips}
        loop.run([request for request in requests if request not in to_tasks], self._until)
        # the VIPs come last, since IPVS soon forgets the backend of a closed connection
        loop.run([*to_ports, *to_vips], self._until, limit)
        return True

    def _judge(self, runs: Sequence[tuple[Probe, ProbeRun]]) -> None:
        is_late = self._clock() >= self._until
        kernel = KernelState(self._backends(), self._vteps)
        for probe, run in runs:
            result = run.result(kernel)
            # the deadline says less than the failure of an earlier round
            if result.ok or not is_late or probe not in self._results:
                self._results[probe] = result
            if isinstance(run, PingRun):
                target = (run.probe.network, run.probe.address)
                self._answered[target] = self._answered.get(target, 0) + run.answered

    def _seconds_for_others(self, began: float) -> float:
        """Return the pause in which nodes that began later end their first round. It leaves the time for another one."""
        now = self._clock()
        took = now - began
        return max(PAUSE_SECONDS, min(took, self._until - now - took))

    def _has_namespace(self, probe: Probe) -> bool:
        return isinstance(probe, PortProbe) or probe.source in self._namespaces

    def _start(self, probe: Probe) -> ProbeRun:
        if isinstance(probe, PortProbe):
            return PortRun(probe, self._host_namespace, self._timeouts, self._plan.hostname)
        namespace = self._namespaces[probe.source]
        if isinstance(probe, DnsProbe):
            return DnsRun(probe, namespace, self._timeouts)
        if isinstance(probe, VipProbe):
            return VipRun(probe, namespace, self._timeouts)
        if probe.source not in self._mtus:
            self._mtus[probe.source] = mtu_by_address(namespace)
        return PingRun(probe, namespace, self._timeouts, self._mtus[probe.source])

    def _backends(self) -> dict[str, Mapping[Endpoint, str]]:
        """Return the backends of this node's IPVS connections, by network."""
        found: dict[str, Mapping[Endpoint, str]] = {}
        for network, network_id in {(probe.network, probe.network_id) for probe in self._plan.vips}:
            try:
                load_balancer = docker_namespace(find_balancer(balancer_name(network_id)))
            except SwarmError:
                continue
            found[network] = backends(load_balancer)
            load_balancer.close()
        return found

    def _peers(self, check: EncryptionCheck) -> list[Peer]:
        """Return the other nodes on a network that were pinged."""
        by_address = self._vteps[check.network]
        return [
            Peer(hostname, by_address.get(address, ""), self._answered.get((check.network, address), 0))
            for hostname, address in check.peers
            if (check.network, address) in self._answered
        ]


def probe_node(engine: Engine, params: Mapping[str, Any]) -> dict[str, Any]:
    """Run the probes, and return the results of the module probe.

    Raises SwarmError if the facts are from another swarm, or if probes are not possible.
    """
    info = engine.get("/info")
    node_id, hostname = str(info["Swarm"].get("NodeID") or ""), str(info["Name"])
    shown = {"id": node_id, "hostname": hostname}
    state = read_membership(info).state
    if state != "active":
        detail = f"{hostname}: the host is not an active node of the swarm (state {state}). Run the playbook site, or exclude the host."
        return {"node": shown, "results": [Result(NODES, hostname, hostname, hostname, False, detail).shown()]}
    cluster = _with_inventory_names(parse(params["facts"]))
    here = cluster.node(node_id)
    if here is None:
        raise SwarmError(
            f"facts: this host ({hostname}, node {node_id}) is not in the list of nodes. "
            "Run cluster_info again, on a manager of the same swarm."
        )
    plan = plan_probes(cluster, here, params["tcp_ports"], params["limited_ports"], mesh_address(interfaces(), find_gwbridge(Host())))
    began = time.monotonic()
    # with half of the time at most, so that the other tests are not left without any
    outcomes = send_attempts(engine, parse_attempts(DiagnosisContext.of(params).attempts), params["retry_for"], params["deadline"] / 2)
    runner = ProbeRunner(
        engine, plan, cluster.data_path_port, params["retry_for"], params["deadline"] - (time.monotonic() - began), Timeouts()
    )
    firewall_backend = str((info.get("FirewallBackend") or {}).get("Driver") or "")
    found = runner.run() + _ingress_sandbox(engine, plan, cluster, firewall_backend) + _unprotected(plan.hostname)
    results = [result.shown() for result in found]
    return {"node": shown, "results": results, "_outcomes": outcomes}


def _with_inventory_names(cluster: ProbedCluster) -> ProbedCluster:
    """Return the cluster with the names of the inventory in place of the hostnames, which only messages use.

    Stale nodes are marked first, since that needs the hostnames.
    """
    stale = stale_nodes([vars(node) for node in cluster.nodes], {host.node_id for host in HOSTS.values()})
    names = match_names(HOSTS, [Identity(node.id, node.hostname, node.address, node.state == "ready") for node in cluster.nodes])
    nodes = tuple(replace(node, hostname=names.get(node.id, node.hostname), is_stale=node.id in stale) for node in cluster.nodes)
    return replace(cluster, nodes=nodes)


def probe_from_outside(params: Mapping[str, Any]) -> dict[str, Any]:
    """Send the attempts on a host that is not in the swarm. It needs neither Docker nor root."""
    return {"results": [], "_outcomes": send_attempts(None, parse_attempts(DiagnosisContext.of(params).attempts), 0, params["deadline"])}


def _unprotected(hostname: str) -> list[Result]:
    """Return a failure for each encrypted network that lacks the table of the guard. It is skipped if the kernel has no such tables."""
    host = Host()
    is_limit = host.exists(guard.NO_MARKS)
    fix = guard.JOURNAL_FIX if is_limit else guard.UNPROTECTED_FIX
    details = {name: f"{hostname}: {guard.unprotected_message([name], fix)}" for name in read_unprotected(host)}
    return [Result(ENCRYPTION, name, hostname, hostname, is_limit, detail, skipped=is_limit) for name, detail in details.items()]


def _ingress_sandbox(engine: Engine, plan: ProbePlan, cluster: ProbedCluster, firewall_backend: str) -> list[Result]:
    """Return a failure if the ingress sandbox of this node does not work. With the firewall backend nftables, Docker does not use IPVS."""
    if not any(network.ingress for network in cluster.overlays):
        return []
    uses_ipvs = any(probe.test == ROUTING_MESH for probe in plan.ports) and not firewall_backend.startswith("nftables")
    problem = sandbox_problem(read_ingress_sandbox(engine), uses_ipvs)
    detail = f"{plan.hostname}: published ports do not answer on this node. {problem}"
    return [Result(ROUTING_MESH, INGRESS, plan.hostname, plan.hostname, False, detail)] if problem else []


def read_ingress_sandbox(engine: Engine) -> Sandbox:
    """Return the state of the ingress sandbox, and of IP forwarding on the host. Raises SwarmError."""
    host_forwards = read_parameter("net/ipv4/ip_forward") != "0"
    services = None
    name = find_balancer(INGRESS_SANDBOX)
    if not has_namespace(name):
        return Sandbox(bool(has_ingress_sandbox(engine)), host_forwards=host_forwards)
    with in_namespace(name):
        with suppress(OSError):
            services = len(ipvs.services())
        return Sandbox(True, read_parameter("net/ipv4/ip_forward") != "0", host_forwards, services, namespace_path(name))
