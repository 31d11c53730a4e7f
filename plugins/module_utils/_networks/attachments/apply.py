# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects the containers of this host to networks."""

from __future__ import annotations

import contextlib
import itertools
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.context import NetworksContext
from ..._base.core.errors import EngineError, NoLeader, NotReady, SwarmError, sentence
from ..._base.core.plan import Call, Plan, Step
from ..._base.core.table import argument_spec, dig, show
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.engine.client import Engine, connect
from ..definitions.model import TASK_LABEL
from ..definitions.read_containers import show_attachments, without_automatic_addresses
from ..definitions.read_overlays import container_name
from .model import ATTACHMENT, Container, attachment_name, parse_attachments, read_attachment, read_container
from .move import moved_attachments
from .plan import NEW, Attachments, Connect, plan_attachments
from .read import NetworkReader, addresses, network_options, swarm_wide

TIMED_OUT = "attaching to network failed"
TEMPORARY = (TIMED_OUT, "CreateEndpoint", " not found")
"""Errors of the Engine if the network was not ready on this node, or was removed by an earlier attempt."""
NOT_CONNECTED = ("not found", "is not connected to network")
PERMANENT = "Could not attach to network"


class AttachmentsWork(Reconciliation[Attachments]):
    """The requested attachments."""

    uninterruptible = True

    def __init__(self, module: Any) -> None:
        self.requested = parse_attachments(module.params["attachments"])
        self._exclusive = bool(module.params["exclusive"])
        self._has_gap = NetworksContext.of(module.params).has_gap
        self._move: Mapping[str, Any] = NetworksContext.of(module.params).move or {}
        self._former: Mapping[str, Container] = {}
        self.engine = connect(module.params)
        self._networks = NetworkReader(self.engine, module.params, module.check_mode)
        self.deadline = float(module.params["wait_timeout"])

    def read(self) -> Attachments:
        networks, complete = self._networks.read()
        containers = self._containers()
        if self._move:
            self.requested = parse_attachments([*moved_attachments(self._move, containers.values())])
        self._former = {**containers, **self._former}
        return Attachments(containers, networks, complete, self._former)

    def _containers(self) -> dict[str, Container]:
        """Return the requested containers. Each needs its own call, because the list has neither aliases nor start errors."""
        requested = {attachment.container for attachment in self.requested}
        listed = self.engine.get("/containers/json", {"all": "true"}) or ()
        if self._move:
            requested = {container_name(container) for container in listed if _moves(container, self._move["source"])}
        ids = {container_name(container): str(container["Id"]) for container in listed}
        documents = [self.engine.get(f"/containers/{ids[name]}/json") for name in sorted(requested & set(ids))]
        if self.engine.on_this_host:
            documents = [without_automatic_addresses(document) for document in documents]
        containers = [read_container(document, TASK_LABEL) for document in documents]
        return {container.name: container for container in containers}

    def plan(self, found: Attachments) -> Plan[Attachments]:
        return plan_attachments(self.requested, self._exclusive, found, self._has_gap)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError. If a container cannot be connected again, it gets its previous connection back."""
        self._networks.changed = True
        if step.action == "disconnect":
            self._disconnect(step)
            return
        try:
            self._connect(step)
        except NoLeader:
            raise
        except SwarmError as error:
            if not step.restore or step.restore == step.call:
                raise
            text = "The previous connection is restored."
            try:
                self._connect(replace(step, call=step.restore), repeated=True)
            except SwarmError as second:
                text = f"The previous connection could not be restored: {sentence(str(second), capital=False)}"
            raise SwarmError(f"{sentence(str(error))} {text}") from None

    def _connect(self, step: Step, repeated: bool = False) -> None:
        """Connect or start a container. Raises EngineError, or NotReady if the swarm does not register the attachment.

        The Engine cancels an attachment after 20 s, but a busy node can need longer for the first container on a network. So the module
        tries again until the deadline.
        """
        attempts = itertools.count(1 if repeated else 0)
        error = look_until(lambda: self._attempt(step, next(attempts) > 0), lambda failure: failure is None, self.deadline)
        if error is not None:
            raise error

    def _disconnect(self, step: Step) -> None:
        """Disconnect a container. It is no error if it is not on the network: a worker removes networks without containers."""
        try:
            self.engine.do(step.call)
        except EngineError as error:
            if not any(text in error.message for text in NOT_CONNECTED):
                raise named_error(step, error) from None

    def _attempt(self, step: Step, repeated: bool) -> SwarmError | None:
        """Connect or start a container. Returns an error if another attempt can succeed, and raises it otherwise."""
        connection = step.call if isinstance(step.call, Connect) else None
        try:
            if connection and repeated:
                clear_attempt(self.engine, connection)
            self.engine.do(step.call)
            if connection and self._networks.on_manager and not self._is_registered(connection):
                return NotReady(f'"{step.description}": the swarm has not registered the attachment')
        except EngineError as error:
            if is_temporary(error):
                return named_error(step, error)
            raise named_error(step, error) from None
        return None

    def _is_registered(self, connection: Connect) -> bool:
        """Return whether the swarm knows the attachment. It does not know those of local networks and of stopped containers."""
        container = connection.body["Container"]
        registered = addresses(show_attachments(self.engine))
        networks = self.engine.get("/networks") or ()
        network: Mapping[str, Any] = next((listed for listed in networks if listed["Name"] == connection.network), {})
        running = self.engine.get(f"/containers/{container}/json")["State"]["Running"]
        return not swarm_wide(network) or not running or container in registered.get(connection.network, {})

    def show(self, state: Attachments) -> Mapping[str, Any]:
        shown: dict[str, Any] = {}
        for name, container in state.containers.items():
            for network in container.networks:
                shown[attachment_name(name, network)] = show(ATTACHMENT, read_attachment(container, network).values)
        return shown

    def results(self, state: Attachments) -> Mapping[str, Any]:
        found: list[dict[str, Any]] = []
        for name, network, item in self.requested:
            container = state.containers.get(name)
            if container is not None and network in container.networks and item.state == "present":
                attachment = read_attachment(container, network)
                address = str(attachment.document.get("IPAddress") or "").replace(NEW, "")
                found.append({"container": name, "network": network, **show(ATTACHMENT, attachment.values), "address": address})
        return {"attachments": found}

    def final_results(self, found: Attachments) -> Mapping[str, Any]:
        return self.results(found)


def _moves(container: Mapping[str, Any], network: str) -> bool:
    """Return whether an entry of the list of containers is a standalone container on this network."""
    return network in (dig(container, ("NetworkSettings", "Networks")) or ()) and TASK_LABEL not in (container.get("Labels") or ())


def is_temporary(error: EngineError) -> bool:
    """Return whether another attempt to connect or start a container can succeed."""
    return PERMANENT not in error.message and any(text in error.message for text in TEMPORARY)


def clear_attempt(engine: Engine, call: Call) -> None:
    """Connect and disconnect the container of this call once, without a fixed address.

    After a cancelled attempt, the swarm also withdraws the next one, and assigns its address to others. The container stays connected
    (seen with Engine 20.10).
    """
    container = call.body["Container"]
    for path, body in (
        (call.path, {"Container": container}),
        (call.path.removesuffix("/connect") + "/disconnect", {"Container": container, "Force": True}),
    ):
        with contextlib.suppress(EngineError):
            engine.do(Call("POST", path, body=body))


def named_error(step: Step, error: EngineError) -> EngineError:
    """Return the same error with the step, and with possible causes of a time-out."""
    causes = ". Possible causes: the network is full, the address is in use, or this node is busy or has no connection to a manager"
    return type(error)(f'"{step.description}" ({step.call})', error.status, error.message + (causes if TIMED_OUT in error.message else ""))


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    suboptions: dict[str, Any] = {
        "container": {"type": "str", "required": True},
        "network": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "team": {"type": "str"},
        **argument_spec(ATTACHMENT),
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "attachments": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "exclusive": {"type": "bool", "default": False},
        **network_options(),
    }
