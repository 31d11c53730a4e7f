# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies a cutover, renews a virtual IP (see port_change.py), and waits for the ports of other services."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace

from ..._base.core.errors import NoLeader, NotReady, OutOfSequence, SwarmError, sentence
from ..._base.core.plan import Step, Verdict
from ..._base.core.table import Document, dig
from ..._base.core.waiting import look_until, pause_for
from ..._base.engine.balancers import OVERLAYS
from ..._base.engine.client import Engine
from ..._base.kernel.ports import listening
from ..._cluster.nodes.model import describe_tasks
from ..._cluster.nodes.read import tasks_held
from ..spec.model import stopping_seconds
from ..spec.names import aliases_of
from ..spec.suspended_ports import hold_tasks, holds_tasks, restore_ports
from ..spec.writes import write_service
from .conflicts import reused_ports
from .port_order import PortRelease
from .stopped import is_stopped, stopped, without_stops

ATTEMPTS = 5
ALLOCATION_SECONDS = 20.0
GOSSIP_SECONDS = 2.0
"""How long the other nodes get to learn that a task has ended. Docker assumes the same (moby: defaultGossipConvergeDelay)."""
MESH_SECONDS = 30.0
POLL_SECONDS = 0.25


class ServiceUpdates:
    """The updates of one service that a step needs besides its own."""

    def __init__(self, engine: Engine, service_id: str) -> None:
        self._engine = engine
        self._id = service_id

    def read(self, version: int | None = None) -> Document:
        """Return the service. Raises OutOfSequence if it is gone, or does not have this version."""
        found: Sequence[Document] = self._engine.get("/services", {"filters": {"id": [self._id]}})
        if not found or version not in (None, found[0]["Version"]["Index"]):
            raise OutOfSequence(f"POST /services/{self._id}/update", 500, "update out of sequence")
        return found[0]

    def send(self, change: Callable[[Document], Document], verdict: Verdict, auth: str = "", may_unpin: bool = False) -> None:
        """Apply a change to the current spec. The managers change the version of the service, too."""
        for attempt in range(ATTEMPTS):
            service = self.read()
            call = replace(write_service(service, change(service["Spec"]), verdict, may_unpin=may_unpin), auth=auth)
            try:
                self._engine.do(call)
                return
            except OutOfSequence:
                if attempt == ATTEMPTS - 1:
                    raise


def cut_over(engine: Engine, step: Step, service_id: str, seconds: float) -> None:
    """Stop all tasks of a service, and then send its update. If that fails, start it with its old spec.

    It does not look for an interruption, so a canceled run still starts the service.
    """
    updates = ServiceUpdates(engine, service_id)
    service = updates.read(step.call.query["version"])
    old = without_stops(service)["Spec"]
    if holds_tasks(old):
        old = restore_ports(old)
    # Docker deletes the stopped tasks, and then only the pin names the node with the data
    old = step.call.fallback(old)
    if not is_stopped(service["Spec"]):
        engine.do(write_service(service, stopped(old), Verdict.KNOWN_SPEC))

    def new_spec(current: Document) -> Document:
        if not is_stopped(current):
            raise OutOfSequence(str(step.call), 500, "another client has started the service")
        spec: Document = step.call.body
        return spec

    def old_tasks() -> str:
        if not is_stopped(updates.read()["Spec"]):
            return ""
        tasks, nodes = tasks_held(engine, engine.get("/tasks", {"filters": {"service": [service_id]}}) or ())
        return describe_tasks(tasks, {service_id: step.name}, nodes)

    seconds += stopping_seconds(service)
    try:
        left = look_until(old_tasks, lambda left: not left, seconds, POLL_SECONDS)
        if left:
            raise NotReady(f"timed out after {seconds:g} s waiting for its old tasks to stop: {left}")
        _await_nodes(engine, reused_ports(service, step.call.body), service)
        updates.send(new_spec, step.call.verdict, step.call.auth, may_unpin=True)
    except (NoLeader, OutOfSequence):
        # the run plans again, and finds the stopped service
        raise
    except SwarmError as error:
        # a call without an answer can have been applied
        if not is_stopped(updates.read()["Spec"]):
            raise
        updates.send(lambda _current: old, Verdict.KNOWN_SPEC)
        forget_stop(engine, service_id)
        raise SwarmError(f"{step.item}: {sentence(str(error), capital=False)} It starts again without the change.") from None


def forget_stop(engine: Engine, service_id: str) -> None:
    """Make the current spec the previous one, too. Otherwise `docker service rollback` would stop the service."""
    ServiceUpdates(engine, service_id).send(lambda spec: spec, Verdict.UNKNOWN)


def renew_virtual_ip(engine: Engine, step: Step, service_id: str, mesh: str) -> Step:
    """Renew the address of a service on the ingress network `mesh`, and return the step for its new version.

    Docker releases the address with the last port, and then takes the next one. The tasks keep their ports in the meantime.
    The ports are restored before the step, so that a rollback returns to them. Raises OutOfSequence and NotReady.
    """

    def address(service: Document) -> str:
        addresses = dig(service, ("Endpoint", "VirtualIPs")) or ()
        return next((str(entry.get("Addr") or "") for entry in addresses if entry["NetworkID"] == mesh), "")

    updates = ServiceUpdates(engine, service_id)
    old = address(updates.read(step.call.query["version"]))
    # a new leader begins with the first free address, which can be the old one
    for _attempt in range(2):
        updates.send(lambda spec: dict(spec) if holds_tasks(spec) else hold_tasks(spec), Verdict.KNOWN_SPEC)
        without_ports = look_until(updates.read, lambda current: not address(current), ALLOCATION_SECONDS)
        updates.send(restore_ports, Verdict.KNOWN_SPEC)
        service = look_until(updates.read, lambda current: bool(address(current)), ALLOCATION_SECONDS)
        if not address(without_ports) and address(service) not in ("", old):
            return replace(step, call=replace(step.call, query={"version": service["Version"]["Index"]}))
    reason = "Docker gives it no new virtual IP, which its new ports need"
    raise NotReady(f"{step.item}: {reason}. Check that the ingress network has free addresses.")


def await_release(engine: Engine, release: PortRelease, tasks: Collection[str], seconds: float) -> None:
    """Wait until the `tasks` (IDs) that held a port have ended.

    If their update fails, the run continues: its wait then reports both services, and applies `on_failure`.
    """

    def is_over() -> bool:
        services = engine.get("/services", {"filters": {"id": list(release.services)}}) or ()
        states = {dig(service, ("UpdateStatus", "State")) for service in services}
        if states - {None, "updating", "completed"}:
            return True
        # the API cannot filter by a removed service
        held, _nodes = tasks_held(engine, [task for task in engine.get("/tasks") or () if task["ID"] in tasks])
        return not held

    look_until(is_over, bool, seconds)
    _await_nodes(engine, release.ports)


def _await_nodes(engine: Engine, ports: Collection[str], stopped_service: Document | None = None) -> None:
    """Wait until the ports and the names of tasks that have ended are gone. A busy node removes them much later.

    Only this node shows it. The others have the same work to do, and get as long again.
    """

    def is_behind() -> bool:
        if engine.on_this_host and listening().keys() & ports:
            return True
        return stopped_service is not None and _has_backlog(engine, stopped_service["Spec"])

    waited = 0.0
    while waited < MESH_SECONDS and is_behind():
        pause_for(POLL_SECONDS)
        waited += POLL_SECONDS
    pause_for(GOSSIP_SECONDS + waited)


def _has_backlog(engine: Engine, spec: Document) -> bool:
    """Return whether the gossip still lists a stopped service, or another one that has no load balancer here yet."""
    for network in engine.get("/networks", OVERLAYS) or ():
        if not network.get("Ingress") and network["Id"] not in aliases_of(spec, {}):
            continue
        services = engine.get(f"/networks/{network['Id']}", {"verbose": "true"}).get("Services") or {}
        # standalone containers are listed without a name
        if spec["Name"] in services or any(name and known.get("LocalLBIndex") == 0 for name, known in services.items()):
            return True
    return False
