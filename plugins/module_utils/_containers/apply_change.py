# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the steps for single containers. If one fails, the containers that it has replaced or stopped run again."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any

from .._attachments.apply import is_temporary, named_error
from .._attachments.aside import FAILED, REPLACED, aside
from .._core.errors import EngineError, NotReady, SwarmError, sentence
from .._core.item import Item
from .._core.plan import Call, Step
from .._core.reconcile import look_until
from .._core.table import Json, differences, dig
from .._engine.client import Engine
from .._services.container import SECOND
from .model import CONTAINER
from .plan import Change, unready
from .ports import ENDPOINTS
from .read import ContainerReader
from .spec import endpoint_settings

MONITOR_SECONDS = 2.0
"""A container that is still running after this time has started. Most mistakes in a command end it sooner."""
SEVERAL_ENDPOINTS = (1, 44)
"""Before this API version, a new container can have only one network."""


@dataclass
class _Trial:
    """A change that can be rolled back. `started` is the ID of its container, which has `existed` before or is new.

    `previous` is the container that it replaces.
    """

    entry: Item
    previous: Item | None
    started: str = ""
    existed: bool = False


class Changes:
    """The changes of one run. `displaced` are the containers that were stopped for another one, and have no successor yet, by ID.

    They cannot start while another container has their port. So the changes that involve them stay on trial until all have succeeded.
    """

    def __init__(self, engine: Engine, containers: ContainerReader, deadline: float) -> None:
        self._engine, self._containers, self._deadline = engine, containers, deadline
        self.displaced: dict[str, Item] = {}
        self._trials: list[_Trial] = []

    def apply(self, step: Step) -> None:
        """Apply a step whose call is a Change. Raises SwarmError, with the result of the rollback."""
        try:
            self._change(step.action, step.call)
        except SwarmError as error:
            if not self._trials and not self.displaced:
                raise
            cause = str(named_error(step, error) if isinstance(error, EngineError) else error)
            raise SwarmError(" ".join([sentence(cause), *self._roll_back(step.name)])) from None

    def _change(self, action: str, change: Change) -> None:
        entry, old = change.entry, change.old
        if old and action not in ("start", "wait"):
            self._stop(old)
        if action == "remove":
            self._engine.do(change)
        elif old and change.displaced:
            self.displaced[old.id] = old
        elif entry and old and action != "replace":
            with self._trial(change, _Trial(entry, change.previous, old.id, existed=not change.previous)):
                if action != "wait":
                    self._reconnect(old, change.stale)
                    self._start(old.id)
                self._await(old.id, entry)
        elif entry:
            with self._trial(change, _Trial(entry, old)) as trial:
                if old and old.name == entry.name:
                    self._post(old.id, "rename", name=aside(entry.name, REPLACED, old.id))
                    trial.previous = replace(old, name=aside(entry.name, REPLACED, old.id))
                self._create(change, trial)

    @contextmanager
    def _trial(self, change: Change, trial: _Trial) -> Iterator[_Trial]:
        """The previous container stays until the block has succeeded, and as long as a displaced one can need its rollback."""
        involved = bool(trial.previous and self.displaced.pop(trial.previous.id, None)) or change.displaces
        earlier = self._trials
        self._trials = [*earlier, trial] if involved or trial.previous else earlier
        yield trial
        ended, self._trials = ([], self._trials) if involved else ([trial], earlier)
        if not self.displaced:
            ended, self._trials = [*ended, *self._trials], []
        for each in ended:
            if each.previous:
                self._engine.do(Call("DELETE", f"/containers/{each.previous.id}"))

    def _roll_back(self, failed: str) -> list[str]:
        """Stop the new containers, which frees their ports, and start the previous ones. Returns the results as sentences."""
        results: list[str] = []
        for trial in self._trials:
            with _reported(results, f"The new container {trial.entry.name} could not be stopped"):
                self._withdraw(trial)
        for trial in reversed(self._trials):
            name = trial.entry.name
            previous = "The previous container" + ("" if name == failed else f" {name}")
            with _reported(results, f"{previous} could not be restored"):
                if trial.previous:
                    self._restore(trial.previous, trial.entry)
                    results.append(f"{previous} is restored.")
                elif trial.started and name != failed:
                    results.append(f"Container {name} is stopped, since it had the port or the address of another one.")
            if trial.started and not trial.existed and name == failed:
                results.append(f"See `docker logs {aside(name, FAILED, trial.started)}`.")
        for old in self.displaced.values():
            with _reported(results, f"Container {old.name} is down, and could not start again"):
                self._start(old.id)
                results.append(f"Container {old.name} runs again, unchanged.")
        return results

    def _withdraw(self, trial: _Trial) -> None:
        """A new container stays for its log, until the next run."""
        if trial.started:
            # Docker can refuse to update a container while it restarts it
            self._stop(self._containers.one(trial.started, trial.entry))
        if trial.started and not trial.existed:
            self._engine.do(Call("POST", f"/containers/{trial.started}/update", body={"RestartPolicy": {"Name": "no"}}))
            self._post(trial.started, "rename", name=aside(trial.entry.name, FAILED, trial.started))

    def _restore(self, previous: Item, entry: Item) -> None:
        """It also starts if it was not running, since an interrupted run can have stopped it."""
        if previous.name != entry.name:
            self._post(previous.id, "rename", name=entry.name)
        if entry.state == "present" or previous.document["State"].get("Running"):
            self._start(previous.id)

    def _create(self, change: Change, trial: _Trial) -> None:
        """Docker keeps a fixed MAC address only from the request that creates the container, so these networks are part of it."""
        entry, endpoints, host = trial.entry, dict(dig(change.body, ENDPOINTS)), change.body["HostConfig"]
        first = host["NetworkMode"] if host["NetworkMode"] in endpoints else next(iter(endpoints), host["NetworkMode"])
        several = self._engine.api >= SEVERAL_ENDPOINTS
        at_once = {name: each for name, each in endpoints.items() if name == first or (several and each.get("MacAddress"))}
        body = {**change.body["Config"], "HostConfig": {**host, "NetworkMode": first}, "NetworkingConfig": {"EndpointsConfig": at_once}}
        answer = self._engine.do(replace(change, body=body))
        trial.started = answer["Id"]
        for network, settings in endpoints.items():
            if network not in at_once:
                self._connect(trial.started, network, settings)
        if entry.state == "present":
            self._start(trial.started)
            self._await(trial.started, entry)
        for ignored in differences(CONTAINER, entry.values, self._containers.one(trial.started, entry).values):
            raise SwarmError(" ".join([f"{entry.where}: Docker has ignored an option: {ignored}.", *(answer.get("Warnings") or ())]))

    def _reconnect(self, old: Item, networks: tuple[str, ...]) -> None:
        for network in networks:
            self._engine.do(Call("POST", f"/networks/{network}/disconnect", body={"Container": old.id, "Force": True}))
            self._connect(old.id, network, endpoint_settings(dig(old.document, ENDPOINTS)[network]))

    def _connect(self, identity: str, network: str, settings: Json) -> None:
        self._engine.do(Call("POST", f"/networks/{network}/connect", body={"Container": identity, "EndpointConfig": settings}))

    def _post(self, identity: str, action: str, **query: Any) -> None:
        self._engine.do(Call("POST", f"/containers/{identity}/{action}", query))

    def _stop(self, container: Item) -> None:
        """Docker answers when the container has stopped."""
        self._engine.raw(Call("POST", f"/containers/{container.id}/stop"), container.values["stop_grace_period"] / SECOND + self._deadline)

    def _await(self, identity: str, entry: Item) -> None:
        """Wait until a container is healthy. Raises NotReady."""

        def look() -> str:
            return unready(self._containers.one(identity, entry))

        starting = f"container {entry.name} is starting"
        fault = look_until(look, lambda seen: seen not in ("", starting), MONITOR_SECONDS)
        if fault == starting:
            fault = look_until(look, lambda seen: seen != starting, self._deadline)
        if fault:
            raise NotReady(f"Timed out after {self._deadline:g} s: {fault}." if fault == starting else sentence(fault))

    def _start(self, identity: str) -> None:
        """The Engine waits 20 s for a network of the swarm, and a busy node can need longer. So the module tries until the deadline."""
        errors: list[EngineError] = []

        def attempt(action: str) -> bool:
            try:
                self._post(identity, action)
            except EngineError as error:
                if not is_temporary(error):
                    raise
                errors.append(error)
                return False
            return True

        if not look_until(lambda: attempt("start"), bool, self._deadline):
            raise errors[-1]
        # after a cancelled attempt, the swarm also withdraws the next one, and assigns its address to others
        if errors and not look_until(lambda: attempt("restart"), bool, self._deadline):
            raise errors[-1]


@contextmanager
def _reported(results: list[str], failure: str) -> Iterator[None]:
    """An error becomes one of the results, so that the other containers are still restored."""
    try:
        yield
    except SwarmError as error:
        results.append(f"{failure}: {sentence(str(error), capital=False)}")
