# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the steps for single containers. If one fails, the containers that it has replaced or stopped run again."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from typing import Any

from ..._base.core.errors import EngineError, InvalidEntry, NotReady, SwarmError, sentence
from ..._base.core.item import Item
from ..._base.core.plan import Call, Step, Verdict
from ..._base.core.table import Json, differences, dig
from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._networks.attachments.apply import is_temporary, named_error
from ..._networks.attachments.aside import FAILED, REPLACED, aside
from ..http_checks.silent_ports import SilentPort
from ..spec.container import SECOND
from .model import CONTAINER
from .plan import Change, is_broken, is_running, unready
from .ports import ENDPOINTS
from .read import ContainerReader
from .read_silent_ports import lost_ports, served_ports
from .spec import endpoint_settings

MONITOR_SECONDS = 2.0
"""A container that is still running after this time has started. Most mistakes in a command end it sooner."""
SEVERAL_ENDPOINTS = (1, 44)
"""Before this API version, a new container can have only one network."""
KEEPS_STARTING = "It keeps running, so wait, and run again without a change. A change recreates it, which can leave its data incomplete."
INTERRUPTED = "The rollback stops it, so check its volumes for an incomplete migration."
LONGER_WAIT = "For a longer wait, raise containers_wait_timeout."


class _StillStarting(NotReady):
    """The health check of a container has neither passed nor failed."""


@dataclass(eq=False)
class _Trial:
    """A change that can be rolled back. `started` is the ID of its container, which has `existed` before or is new.

    `previous` is the container that it replaces.
    """

    entry: Item
    previous: Item | None
    started: str = ""
    existed: bool = False
    involves_displaced: bool = False
    has_log: bool = False
    """Whether the failed container stays under another name."""
    is_open: bool = False
    """Whether the container has yet to serve the ports of the previous one. Its program can wait for a later object of the run."""


class Changes:
    """The changes of one run. `displaced` are the containers that were stopped for another one, and have no successor yet, by ID.

    They cannot start while another container has their port. So the changes that involve them stay on trial until all have succeeded.
    """

    def __init__(self, engine: Engine, containers: ContainerReader, deadline: float, compares: bool, served: Iterable[str]) -> None:
        self._engine = engine
        self._compares = compares and engine.on_this_host
        self.served = set(served)
        """The ports that answered before their containers were stopped."""
        self._containers = containers
        self._deadline = deadline
        self.displaced: dict[str, Item] = {}
        self.restored: list[str] = []
        self._trials: list[_Trial] = []
        self._has_waited = False
        """Whether the last change has already waited for its ports, so nothing that they can need has started since."""

    def apply(self, step: Step) -> None:
        """Apply a step whose call is a Change. Raises SwarmError, with the result of the rollback."""
        if step.action == "replace" and step.verdict is not Verdict.JUDGED:
            raise SwarmError(f"{step.item}: this step would recreate it without a check of its data. Please report this as a bug.")
        try:
            self._change(step.action, step.call)
        except SwarmError as error:
            with suppress(SwarmError):
                self._accept_serving(0)
            if not self._trials and not self.displaced:
                raise
            cause = str(named_error(step, error) if isinstance(error, EngineError) else error)
            cause = sentence(cause, capital=not isinstance(error, InvalidEntry))
            raise SwarmError(" ".join([cause, *self._roll_back(step.name)])) from None

    @property
    def waiting(self) -> dict[str, str]:
        """The containers whose ports are not judged yet, each with the ID of its previous one."""
        return {trial.entry.name: trial.previous.id for trial in self._trials if trial.is_open and trial.previous}

    def judge_ports(self) -> None:
        """Wait for the ports of the `waiting` containers, and restore the previous ones where they stay dead. Raises NotReady."""
        lost = self._accept_serving(0 if self._has_waited else self._deadline)
        if lost:
            raise NotReady(" ".join([self._loss(lost), *self._roll_back(self._trials[0].entry.name)]))

    def _accept_serving(self, seconds: float) -> list[SilentPort]:
        """Accept the `waiting` containers that serve their ports within `seconds`. Return the dead ports of the others."""
        waiting = [trial for trial in self._trials if trial.is_open]
        lost = look_until(lambda: {trial: self._lost_ports(trial, 0) for trial in waiting}, lambda seen: not any(seen.values()), seconds)
        self._accept([trial for trial in waiting if not lost[trial]])
        return [port for ports in lost.values() for port in ports]

    def _change(self, action: str, change: Change) -> None:
        old, self._has_waited = change.old, False
        if old and self._compares and action in ("replace", "stop") and is_running(old):
            self.served |= served_ports(self._engine, old)
        if old and action not in ("start", "wait"):
            self._stop(old)
        if action == "remove":
            self._engine.do(change)
        elif old and change.displaced:
            self.displaced[old.id] = old
        elif change.entry and old and action != "replace":
            self._run_existing(change, change.entry, old, start=action != "wait")
        elif change.entry:
            self._run_new(change, change.entry, old)

    def _run_existing(self, change: Change, entry: Item, container: Item, start: bool) -> None:
        """Wait until an existing container is healthy. It has a previous one if an interrupted run has created it."""
        trial = _Trial(entry, change.previous, container.id, existed=not change.previous)
        with self._on_trial(change, trial):
            if start:
                self._reconnect(container, change.stale)
                self._start(container.id)
            self._await(container.id, entry)
            trial.is_open = bool(trial.previous and self._lost_ports(trial, 0))

    def _run_new(self, change: Change, entry: Item, old: Item | None) -> None:
        """Create a container. The old one gets another name first, and stays for a rollback."""
        trial = _Trial(entry, old)
        with self._on_trial(change, trial):
            if old and old.name == entry.name:
                other_name = aside(entry.name, REPLACED, old.id)
                self._post(old.id, "rename", name=other_name)
                trial.previous = replace(old, name=other_name)
            try:
                self._create(change, trial)
            except _StillStarting as error:
                # a return to a container that did not work either would only cut the first start of this one
                if old and old.name == entry.name and is_broken(old) and not trial.involves_displaced:
                    self._accept([trial])
                elif old or trial.involves_displaced:
                    raise _StillStarting(f"{error} {INTERRUPTED} {LONGER_WAIT}") from None
                raise _StillStarting(f"{error} {KEEPS_STARTING} {LONGER_WAIT}") from None
            if entry.state == "present":
                self._await_ports(trial)

    @contextmanager
    def _on_trial(self, change: Change, trial: _Trial) -> Iterator[None]:
        """Keep the previous container until the block has succeeded, and as long as a displaced one can need its rollback."""
        trial.involves_displaced = change.displaces
        if trial.previous and trial.previous.id in self.displaced:
            del self.displaced[trial.previous.id]
            trial.involves_displaced = True
        if trial.involves_displaced or trial.previous:
            self._trials.append(trial)

        yield

        if not self.displaced:
            self._accept([other for other in self._trials if not other.is_open])
        elif not trial.involves_displaced and not trial.is_open:
            self._accept([trial])

    def _accept(self, accepted: list[_Trial]) -> None:
        """Delete the previous containers of these changes."""
        # first, so that a failed deletion does not roll back to a container that is gone
        self._trials = [trial for trial in self._trials if trial not in accepted]
        for trial in accepted:
            if trial.previous:
                self._engine.do(Call("DELETE", f"/containers/{trial.previous.id}"))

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
                    self.restored.append(name)
                    results.append(f"{previous} is restored.")
                elif trial.started and name != failed:
                    results.append(f"Container {name} is stopped, since it had the port or the address of another one.")
            if trial.has_log and name == failed:
                results.append(f"See `docker logs {aside(name, FAILED, trial.started)}`.")
        for old in self.displaced.values():
            with _reported(results, f"Container {old.name} is down, and could not start again"):
                self._start(old.id)
                self.restored.append(old.name)
                results.append(f"Container {old.name} runs again, unchanged.")
        return results

    def _withdraw(self, trial: _Trial) -> None:
        """Stop the container of a change. A new one stays for its log, until the next run."""
        if not trial.started:
            return
        if trial.existed:
            self._stop(self._containers.one(trial.started, trial.entry))
            return
        try:
            self._stop(self._containers.one(trial.started, trial.entry))
            self._engine.do(Call("POST", f"/containers/{trial.started}/update", body={"RestartPolicy": {"Name": "no"}}))
            self._post(trial.started, "rename", name=aside(trial.entry.name, FAILED, trial.started))
            trial.has_log = True
        except SwarmError:
            # Docker can refuse these calls while it restarts the container, and the previous one needs its name
            self._engine.do(Call("DELETE", f"/containers/{trial.started}", {"force": "true"}))

    def _restore(self, previous: Item, entry: Item) -> None:
        """Bring back a previous container. It also starts if it was not running, since an interrupted run can have stopped it."""
        if previous.name != entry.name:
            self._post(previous.id, "rename", name=entry.name)
        if entry.state == "present" or previous.document["State"].get("Running"):
            self._start(previous.id)

    def _create(self, change: Change, trial: _Trial) -> None:
        """Create a container, connect its networks, and start it."""
        entry = trial.entry
        endpoints = dict(dig(change.body, ENDPOINTS))
        first = change.body["HostConfig"]["NetworkMode"]
        if endpoints and first not in endpoints:
            first = next(iter(endpoints))
        at_once = {}
        for network, settings in endpoints.items():
            # Docker keeps a fixed MAC address only from the request that creates the container
            keeps_mac_address = self._engine.api >= SEVERAL_ENDPOINTS and settings.get("MacAddress")
            if network == first or keeps_mac_address:
                at_once[network] = settings
        body = {
            **change.body["Config"],
            "HostConfig": {**change.body["HostConfig"], "NetworkMode": first},
            "NetworkingConfig": {"EndpointsConfig": at_once},
        }
        answer = self._engine.do(replace(change, body=body))
        trial.started = answer["Id"]
        for network, settings in endpoints.items():
            if network not in at_once:
                self._connect(trial.started, network, settings)
        if entry.state == "present":
            self._start(trial.started)
            self._await(trial.started, entry)
        ignored = differences(CONTAINER, entry.values, self._containers.one(trial.started, entry).values)
        if ignored:
            warnings = answer.get("Warnings") or ()
            raise InvalidEntry(entry.where, " ".join([f"Docker has ignored an option: {ignored[0]}.", *warnings]))

    def _reconnect(self, old: Item, networks: tuple[str, ...]) -> None:
        for network in networks:
            self._engine.do(Call("POST", f"/networks/{network}/disconnect", body={"Container": old.id, "Force": True}))
            self._connect(old.id, network, endpoint_settings(dig(old.document, ENDPOINTS)[network]))

    def _connect(self, identity: str, network: str, settings: Json) -> None:
        self._engine.do(Call("POST", f"/networks/{network}/connect", body={"Container": identity, "EndpointConfig": settings}))

    def _post(self, identity: str, action: str, **query: Any) -> None:
        self._engine.do(Call("POST", f"/containers/{identity}/{action}", query))

    def _stop(self, container: Item) -> None:
        """Stop a container. Docker answers when it has stopped."""
        self._engine.raw(Call("POST", f"/containers/{container.id}/stop"), container.values["stop_grace_period"] / SECOND + self._deadline)

    def _await(self, identity: str, entry: Item) -> None:
        """Wait until a container is healthy. Raises NotReady."""

        def look() -> str:
            return unready(self._containers.one(identity, entry))

        starting = f"container {entry.name} is starting"
        fault = look_until(look, lambda seen: seen not in ("", starting), MONITOR_SECONDS)
        if fault == starting:
            fault = look_until(look, lambda seen: seen != starting, self._deadline)
        if fault == starting:
            raise _StillStarting(f"Timed out after {self._deadline:g} s: {fault}.")
        if fault:
            raise NotReady(sentence(fault))

    def _await_ports(self, trial: _Trial) -> None:
        """Give a container time to serve the ports that it has taken over, since the next one can need them. Raises NotReady."""
        lost = self._lost_ports(trial, self._deadline)
        if not lost:
            return
        # a later object could take a port or an address that the previous container needs for its return
        new = self._containers.one(trial.started, trial.entry)
        if not trial.previous or trial.involves_displaced or not _keeps_places(trial.previous, new):
            raise NotReady(self._loss(lost))
        trial.is_open = self._has_waited = True

    def _lost_ports(self, trial: _Trial, seconds: float) -> list[SilentPort]:
        return lost_ports(self._engine, self._containers.one(trial.started, trial.entry), self.served, seconds) if self.served else []

    def _loss(self, ports: Iterable[SilentPort]) -> str:
        advice = f"It answered before this run. For a program that needs more than {self._deadline:g} s, raise containers_wait_timeout."
        return " ".join([*(port.line for port in ports), advice])

    def _start(self, identity: str) -> None:
        """Start a container, with attempts until the deadline. The Engine waits only 20 s for a network, and a busy node needs longer."""
        errors: list[EngineError] = []

        def attempt(action: str) -> bool:
            try:
                self._post(identity, action)
            except EngineError as error:
                # its program has ended during the restart, which the wait then reports with the exit code
                if action == "restart" and "is not running" in error.message:
                    return True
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


def _keeps_places(old: Item, new: Item) -> bool:
    """Return whether a container has all published ports and fixed addresses of its previous one."""
    ports = [port for port in old.values["publish"] if port.published]
    fixed = [network for network in old.values["networks"] if network.get("ipv4_address") or network.get("ipv6_address")]
    return all(any(map(port.collides, new.values["publish"])) for port in ports) and all(each in new.values["networks"] for each in fixed)


@contextmanager
def _reported(results: list[str], failure: str) -> Iterator[None]:
    """Add an error to the results, so that the other containers are still restored."""
    try:
        yield
    except SwarmError as error:
        results.append(f"{failure}: {sentence(str(error), capital=False)}")
