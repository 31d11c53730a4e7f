# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects the containers of this host to networks."""

from __future__ import annotations

import contextlib
import itertools
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._core.errors import EngineError, NoLeader, NotReady, SwarmError, sentence
from .._core.plan import Call, Plan, Step
from .._core.reconcile import look_until
from .._core.table import argument_spec, show
from .._core.work import Reconciliation
from .._engine import client
from .._engine.client import connect
from .._membership.read import own_membership
from .._networks.model import read_network, subnets_of
from .._networks.read_containers import TASK_LABEL, container_name, show_attachments, without_automatic_addresses
from .model import ATTACHMENT, Container, attachment_name, parse_attachments, read_attachment, read_container
from .plan import NEW, Attachments, Connect, NetworkInfo, plan_attachments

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
        self._cluster_info: Mapping[str, Any] = module.params["cluster_info"] or {}
        planned = module.params["planned_networks"] if module.check_mode else ()
        self._planned = {name: NetworkInfo(attachable=True, swarm=True) for name in planned}
        self._changed = self._on_manager = False
        self._former: Mapping[str, Container] = {}
        self.engine = connect(module.params)
        self.deadline = float(module.params["wait_timeout"])

    def read(self) -> Attachments:
        networks, complete = self._networks()
        containers = self._containers()
        self._former = {**containers, **self._former}
        return Attachments(containers, {**self._planned, **networks}, complete, self._former)

    def _containers(self) -> dict[str, Container]:
        """The requested containers. Each needs its own call, because the list has neither aliases nor start errors."""
        requested = {attachment.container for attachment in self.requested}
        listed = self.engine.get("/containers/json", {"all": "true"}) or ()
        ids = {container_name(each): str(each["Id"]) for each in listed}
        documents = [self.engine.get(f"/containers/{ids[name]}/json") for name in sorted(requested & set(ids))]
        if self.engine.on_this_host:
            documents = [without_automatic_addresses(each) for each in documents]
        return {each.name: each for each in (read_container(document, TASK_LABEL) for document in documents)}

    def _networks(self) -> tuple[dict[str, NetworkInfo], bool]:
        """The networks that this Engine lists, and those of a manager. True if these are all networks."""
        items = [read_network(document) for document in self.engine.get("/networks") or ()]
        local = {
            item.name: NetworkInfo(_attachable(item.document), _swarm_wide(item.document), subnets_of(item), id=item.id) for item in items
        }
        self._on_manager = own_membership(self.engine).live_manager
        if self._on_manager:
            addresses = _addresses(show_attachments(self.engine))
            return {name: replace(each, addresses=addresses.get(name, {})) if each.swarm else each for name, each in local.items()}, True
        if "networks" not in self._cluster_info:
            return local, False
        # after a change by this run, the addresses in the option are out of date
        attachments = self._cluster_info.get("attachments")
        known = None if self._changed or attachments is None else _addresses(attachments)
        swarm_wide = {
            str(each["name"]): NetworkInfo(
                bool(each.get("attachable")) and not each.get("ingress"),
                True,
                tuple(str(pool["subnet"]) for pool in each.get("subnets") or ()),
                None if known is None else known.get(str(each["name"]), {}),
                str(each.get("id") or ""),
            )
            for each in self._cluster_info["networks"]
        }
        return {**local, **swarm_wide}, True

    def plan(self, found: Attachments) -> Plan[Attachments]:
        return plan_attachments(self.requested, self._exclusive, found)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError. If a container cannot be connected again, it gets its previous connection back."""
        self._changed = True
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
        attempts = itertools.count(int(repeated))
        error = look_until(lambda: self._attempt(step, next(attempts) > 0), lambda failure: failure is None, self.deadline)
        if error is not None:
            raise error

    def _disconnect(self, step: Step) -> None:
        """A container that is not on the network is no error: a worker removes networks without containers."""
        try:
            self.engine.do(step.call)
        except EngineError as error:
            if not any(text in error.message for text in NOT_CONNECTED):
                raise _named(step, error) from None

    def _attempt(self, step: Step, repeated: bool) -> SwarmError | None:
        """Connect or start a container. Returns an error if another attempt can succeed, and raises it otherwise."""
        connection = step.call if isinstance(step.call, Connect) else None
        try:
            if connection and repeated:
                self._clear_attempt(connection)
            self.engine.do(step.call)
            if connection and self._on_manager and not self._is_registered(connection):
                return NotReady(f'"{step.description}": the swarm has not registered the attachment')
        except EngineError as error:
            if PERMANENT not in error.message and any(text in error.message for text in TEMPORARY):
                return _named(step, error)
            raise _named(step, error) from None
        return None

    def _clear_attempt(self, connection: Connect) -> None:
        """Connect and disconnect the container once, without a fixed address.

        After a cancelled attempt, the swarm also withdraws the next one, and assigns its address to others. The container stays connected
        (seen with Engine 20.10).
        """
        container = connection.body["Container"]
        for path, body in (
            (connection.path, {"Container": container}),
            (connection.path.replace("/connect", "/disconnect"), {"Container": container, "Force": True}),
        ):
            with contextlib.suppress(EngineError):
                self.engine.do(Call("POST", path, body=body))

    def _is_registered(self, connection: Connect) -> bool:
        """Whether the swarm knows the attachment. It does not know those of local networks and of stopped containers."""
        container = connection.body["Container"]
        addresses = _addresses(show_attachments(self.engine))
        networks = self.engine.get("/networks") or ()
        network: Mapping[str, Any] = next((each for each in networks if each["Name"] == connection.network), {})
        running = self.engine.get(f"/containers/{container}/json")["State"]["Running"]
        return not _swarm_wide(network) or not running or container in addresses.get(connection.network, {})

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


def _named(step: Step, error: EngineError) -> EngineError:
    """The same error with the step, and with possible causes of a time-out."""
    causes = ". Possible causes: the network is full, the address is in use, or this node is busy or has no connection to a manager"
    return type(error)(f'"{step.description}" ({step.call})', error.status, error.message + (causes if TIMED_OUT in error.message else ""))


def _attachable(document: Mapping[str, Any]) -> bool:
    return not _swarm_wide(document) or (bool(document.get("Attachable")) and not document.get("Ingress"))


def _swarm_wide(document: Mapping[str, Any]) -> bool:
    return bool(document.get("Scope") == "swarm")


def _addresses(attachments: Sequence[Mapping[str, Any]]) -> dict[str, dict[str, str]]:
    """The addresses of containers by the name of the network and the ID of the container."""
    found: dict[str, dict[str, str]] = {}
    for each in attachments:
        found.setdefault(str(each["network"]), {})[str(each["container_id"])] = str(each["address"])
    return found


def options() -> dict[str, Any]:
    """The argument spec of the module."""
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
        "cluster_info": {"type": "dict"},
        "planned_networks": {"type": "list", "elements": "str", "default": []},
    }
