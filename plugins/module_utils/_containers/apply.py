# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, recreates, starts and removes the containers of this host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._attachments.apply import is_temporary, named_error
from .._attachments.aside import FAILED, REPLACED, aside
from .._attachments.plan import Attachments
from .._attachments.read import NetworkReader, network_options
from .._core.commands import Commands
from .._core.errors import EngineError, NotReady, SwarmError, sentence
from .._core.item import Item
from .._core.plan import Call, Plan, Step
from .._core.reconcile import look_until
from .._core.table import Json, argument_spec, check_api, differences, dig, show
from .._core.work import Reconciliation
from .._engine import client
from .._services.container import SECOND
from .._services.mounts import without_defaults
from .._services.registry import credentials, registry_options
from .._system.host import Host
from .model import CONTAINER, STATES, parse_containers
from .plan import Change, Containers, RequestedContainers, is_running, plan_containers, unready
from .ports import ENDPOINTS
from .read import ContainerReader
from .spec import endpoint_settings

MONITOR_SECONDS = 2.0
"""A container that is still running after this time has started. Most mistakes in a command end it sooner."""


class ContainersWork(Reconciliation[Containers]):
    """The requested containers."""

    def __init__(self, module: Any) -> None:
        entries = module.params["containers"]
        recreate = frozenset(entry["name"] for entry in entries if entry["recreate"])
        logins = credentials(module.params["registries"])
        self.requested = RequestedContainers(parse_containers(entries), recreate, logins, module.params["_availability"])
        self.engine = client.connect(module.params)
        for item in self.requested.items:
            check_api(CONTAINER, {**item.values, "mounts": without_defaults(item.values.get("mounts") or ())}, self.engine.api, item.where)
        self.deadline = float(module.params["wait_timeout"])
        self._containers = ContainerReader(self.engine)
        self._networks = NetworkReader(self.engine, module.params, module.check_mode)

    def read(self) -> Containers:
        return replace(self._containers.all(self.requested.items), networks=Attachments({}, *self._networks.read()))

    def plan(self, found: Containers) -> Plan[Containers]:
        return plan_containers(self.requested, found)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError."""
        self._networks.changed = True
        try:
            if isinstance(step.call, Commands):
                Host().do(step.call)
            elif isinstance(step.call, Change):
                self._change(step.action, step.call)
            else:
                self.engine.transfer(step.call, self.deadline)
        except EngineError as error:
            raise named_error(step, error) from None

    def _change(self, action: str, change: Change) -> None:
        entry, old = change.entry, change.old
        if old and action != "start":
            # Docker answers when the container has stopped
            self.engine.raw(Call("POST", f"/containers/{old.id}/stop"), old.values["stop_grace_period"] / SECOND + self.deadline)
        if action == "remove":
            self.engine.do(change)
        elif entry and old and action == "replace":
            self._replace(change, entry, old)
        elif entry and old:
            for network in change.stale:
                self.engine.do(Call("POST", f"/networks/{network}/disconnect", body={"Container": old.id, "Force": True}))
                self._connect(old.id, network, endpoint_settings(dig(old.document, ENDPOINTS)[network]))
            self._run(old.id, entry)
        elif entry:
            self._create(change, entry, [])

    def _replace(self, change: Change, entry: Item, old: Item) -> None:
        """The old container stays until the new one runs. If that fails, the old one starts again."""
        created: list[str] = []
        if old.name == entry.name:
            self._post(old.id, "rename", name=aside(entry.name, REPLACED, old.id))
        try:
            self._create(change, entry, created)
        except SwarmError as error:
            cause = f"Docker refused the new container {entry.name}: {error.message}" if isinstance(error, EngineError) else str(error)
            raise SwarmError(f"{sentence(cause)} {self._restore(entry, old, created)}") from None
        self.engine.do(Call("DELETE", f"/containers/{old.id}"))

    def _restore(self, entry: Item, old: Item, created: Sequence[str]) -> str:
        """Bring back the old container, and return the result as text. The new one stays for its log, until the next run."""
        try:
            for identity in created:
                # Docker can refuse to update a container while it restarts it
                self._post(identity, "stop", t=1)
                self.engine.do(Call("POST", f"/containers/{identity}/update", body={"RestartPolicy": {"Name": "no"}}))
                self._post(identity, "rename", name=aside(entry.name, FAILED, identity))
            self._post(old.id, "rename", name=entry.name)
            if is_running(old) or (old.name != entry.name and entry.state == "present"):
                self._start(old.id)
        except SwarmError as error:
            return f"The previous container could not be restored: {sentence(str(error), capital=False)}"
        return "The previous container is restored." + "".join(f" See `docker logs {aside(entry.name, FAILED, each)}`." for each in created)

    def _create(self, change: Change, entry: Item, created: list[str]) -> None:
        """Adds the ID to `created` as soon as the container exists. Before API 1.44, a new container can have only one network."""
        endpoints, host = dict(dig(change.body, ENDPOINTS)), change.body["HostConfig"]
        first = host["NetworkMode"] if host["NetworkMode"] in endpoints else next(iter(endpoints), host["NetworkMode"])
        networking = {"EndpointsConfig": {first: endpoints.pop(first)} if endpoints else {}}
        body = {**change.body["Config"], "HostConfig": {**host, "NetworkMode": first}, "NetworkingConfig": networking}
        answer = self.engine.do(replace(change, body=body))
        created.append(answer["Id"])
        for network, settings in endpoints.items():
            self._connect(answer["Id"], network, settings)
        if entry.state == "present":
            self._run(answer["Id"], entry)
        for ignored in differences(CONTAINER, entry.values, self._containers.one(answer["Id"], entry).values):
            raise SwarmError(" ".join([f"{entry.where}: Docker has ignored an option: {ignored}.", *(answer.get("Warnings") or ())]))

    def _connect(self, identity: str, network: str, settings: Json) -> None:
        self.engine.do(Call("POST", f"/networks/{network}/connect", body={"Container": identity, "EndpointConfig": settings}))

    def _post(self, identity: str, action: str, **query: Any) -> None:
        self.engine.do(Call("POST", f"/containers/{identity}/{action}", query))

    def _run(self, identity: str, entry: Item) -> None:
        """Start a container, and wait until it is healthy. Raises NotReady."""

        def look() -> str:
            return unready(self._containers.one(identity, entry))

        self._start(identity)
        starting = f"container {entry.name} is starting"
        fault = look_until(look, lambda seen: seen not in ("", starting), MONITOR_SECONDS)
        if fault == starting:
            fault = look_until(look, lambda seen: seen != starting, self.deadline)
        if fault:
            raise NotReady(f"Timed out after {self.deadline:g} s: {fault}." if fault == starting else sentence(fault))

    def _start(self, identity: str) -> None:
        """The Engine waits 20 s for a network of the swarm, and a busy node can need longer. So the module tries until the deadline."""
        errors: list[EngineError] = []

        def attempt() -> bool:
            try:
                self._post(identity, "start")
            except EngineError as error:
                if not is_temporary(error):
                    raise
                errors.append(error)
                return False
            return True

        if not look_until(attempt, bool, self.deadline):
            raise errors[-1]
        if errors:
            # after a cancelled attempt, the swarm also withdraws the next one, and assigns its address to others
            self._post(identity, "restart")

    def pending(self, found: Containers) -> Sequence[str]:
        running = [found.items[each.name] for each in self.requested.items if each.state == "present" and each.name in found.items]
        return [*filter(None, map(unready, running))]

    def show(self, state: Containers) -> Mapping[str, Any]:
        return {name: {**show(CONTAINER, item.values), "running": is_running(item)} for name, item in state.items.items()}

    def results(self, state: Containers) -> Mapping[str, Any]:
        return {"containers": [{"name": name, **shown} for name, shown in self.show(state).items()]}

    def final_results(self, found: Containers) -> Mapping[str, Any]:
        return self.results(found)


def options() -> dict[str, Any]:
    """The argument spec of the module."""
    suboptions: dict[str, Any] = {
        **client.named_item(),
        "state": {"type": "str", "choices": list(STATES), "default": "present"},
        "recreate": {"type": "bool", "default": False},
        **argument_spec(CONTAINER),
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        **network_options(),
        "containers": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        "_availability": {"type": "str", "default": "active"},
    }
