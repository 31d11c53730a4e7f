# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lock of a swarm: a config object that exists while a module changes the swarm, on any manager.

Names of configs are unique, so the module that creates the config has the lock. Its labels name the run. The module updates the config
every few seconds. Without updates the module was killed, and the next run removes the config. Clocks of hosts are not compared.

An operation keeps the config between its modules (see kept_lock.py).

Deploys share the config. One label has their queue, and the last one to leave removes the config.

A run that only waits for services says so in a label. A rollback takes the lock from such a run, which then ends without another step.
"""

from __future__ import annotations

import base64
import contextlib
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import replace

from ..core.apply_lock import has_ended
from ..core.deploy_queue import Expiry, Ticket, ahead_of, queue_labels, read_queue, with_ticket
from ..core.errors import EngineError, EngineUnreachable, NoControl, NoLeader, OutOfSequence, SwarmError
from ..core.lock_holder import DEPLOYS, LOST, RESERVED_SECONDS, STALE_SECONDS, Holder, LockCall, LockLost
from ..core.table import Document
from .client import Engine

NAME = "meshwork.swarm.lock"
CONTENT = base64.b64encode(b"The Ansible collection meshwork.swarm is changing this swarm. The labels show for whom.\n").decode()
WAITS = "waits."
"""The prefix of the label of a run that only waits. Each renewal of the lock removes the label, so it ends with the wait."""
UNAVAILABLE = 503
UPDATE_SECONDS = 10.0
NOT_FOUND = 404
ATTEMPTS = 10
"""How often a module writes the config again at once, if another run has written it first."""


class SwarmLock:
    """The lock of a swarm. Modules of the same run share it. A holder that is a Ticket queues."""

    what = "this swarm"

    def __init__(self, engine: Engine, holder: Holder) -> None:
        self._engine = engine
        self._holder = holder
        self._id = ""
        self._other = Holder()
        self._version = -1
        self._seen = self._reserved = self._written = float("-inf")
        self._expiry = Expiry(holder.boot)
        self._released = threading.Event()
        self._updates = threading.Thread(target=self._update, daemon=True)
        self._kept = False
        self._taken = False
        self._lost: LockLost | None = None

    def resume(self, state: str) -> None:
        """Continue with the lock that the run has kept between its modules."""
        self._kept = True
        self._lost = LockLost() if state == LOST else None

    def confirm(self) -> None:
        """Raise LockLost if the run no longer has the lock. While it cannot be read, no other run can take it through this manager."""
        if self._taken:
            with contextlib.suppress(EngineError, EngineUnreachable, NoControl):
                self._read_checked()
        if self._lost:
            raise self._lost

    def offer(self, only_waits: bool) -> None:
        """Note whether the run only waits, so that a rollback may take the lock. Raises LockLost if one has."""
        label = WAITS + self._holder.run
        with contextlib.suppress(EngineError, EngineUnreachable, NoControl):
            for _attempt in range(ATTEMPTS):
                config = self._read_checked()
                if not config or self._holder.run not in _runs_of(config) or (label in config["Spec"]["Labels"]) == only_waits:
                    return
                labels = {name: value for name, value in config["Spec"]["Labels"].items() if name != label}
                with contextlib.suppress(OutOfSequence):
                    self._relabel(config, {**labels, label: "true"} if only_waits else labels)
                    return

    def take_offer(self, is_needed: Callable[[], bool]) -> None:
        """Take the place of the runs that only wait, and that this deploy would wait for. Raises SwarmError."""
        config = self._read()
        if not config or not isinstance(self._holder, Ticket):
            return
        labels = config["Spec"]["Labels"]
        queue = _queue_of(config) or []
        obstacles = {ticket.run for ticket in queue if self._holder.conflicts_with(ticket)} if queue else _runs_of(config)
        waiting = {run for run in obstacles if WAITS + run in labels}
        if not waiting or not is_needed():
            return
        others = [ticket for ticket in queue if ticket.run not in waiting]
        # the version shows that the run still waits
        with contextlib.suppress(OutOfSequence):
            self._relabel(config, queue_labels(others))
            # this replaces the config of a single run, which removes it by its ID in the end
            self._reserved = float("-inf")
            self.take()

    def renew(self, write: bool, idle: bool = False) -> None:
        """Check the lock that the run has kept, and update it on request. Raises LockLost and other SwarmErrors."""
        config = self._read_checked()
        if not write or not config:
            return
        labels = config["Spec"]["Labels"]
        if isinstance(self._holder, Ticket) or has_ended(Holder.read(labels), self._holder):
            self._hold(idle)
        else:
            # the labels continue to name a module that runs
            self._write(config, labels)

    def end(self, only_idle: bool) -> bool:
        """Remove the lock that the run has kept. Returns False if it stays, because a module can still run. Raises SwarmError."""
        config = self._read()
        holder = Holder.read(config["Spec"]["Labels"] if config else None)
        if not config or holder.run != self._holder.run:
            return True
        if only_idle and not has_ended(holder, self._holder):
            return False
        self._remove(config["ID"])
        return True

    def discard_foreign(self) -> None:
        """Remove the lock of another run. A swarm that is just restored has that of its backup. Raises SwarmError."""
        config = self._read()
        if config and Holder.read(config["Spec"]["Labels"]).run != self._holder.run:
            self._remove(config["ID"])

    def take(self) -> Holder | None:
        """Take the lock, or return the other run that has it. A host that is not a manager has no swarm to lock. Raises SwarmError."""
        if self._updates.is_alive():
            return None
        try:
            other = self._hold()
        except (EngineError, EngineUnreachable) as error:
            # during an election, the holder cannot update the config either
            self._version = -1
            # a manager that still asks the lost leader has the status of a worker, too
            if not isinstance(error, EngineError) or isinstance(error, NoLeader) or error.status != UNAVAILABLE:
                raise
            return None
        if other is None:
            self._taken = True
            self._updates.start()
        return other

    def release(self, reserve: bool) -> None:
        """Release the lock. With `reserve`, a deploy keeps its place, and an operation its lock. After an error, the lock expires."""
        if not self._id:
            return
        if self._updates.is_alive():
            self._released.set()
            self._updates.join()
        with contextlib.suppress(SwarmError):
            if not isinstance(self._holder, Ticket):
                if not (self._kept and reserve):
                    self._remove(self._id)
            elif reserve:
                self._hold(idle=True)
            else:
                self.leave_queue()
        self._id = ""

    @property
    def is_taken(self) -> bool:
        """Return whether `take` found a swarm and locked it."""
        return self._taken

    def deploys(self) -> list[Ticket]:
        """Read the deploys that run or wait."""
        return self._expiry.valid(_queue_of(self._read()) or (), time.monotonic())

    def leave_queue(self) -> None:
        """Remove this deploy from the queue, and the config after the last one. Raises SwarmError."""
        for _attempt in range(ATTEMPTS):
            config = self._read()
            queue = _queue_of(config)
            if not queue:
                return
            valid = self._expiry.valid(queue, time.monotonic())
            others = [ticket for ticket in valid if ticket.run != self._holder.run]
            # Docker removes a config of any version. No deploy joins an empty queue, so none is lost.
            with contextlib.suppress(OutOfSequence):
                self._write(config, queue_labels(others))
                if not others:
                    self._remove(self._id)
                return

    def _update(self) -> None:
        while not self._released.wait(UPDATE_SECONDS):
            with contextlib.suppress(SwarmError):
                self._hold()

    def _hold(self, idle: bool = False) -> Holder | None:
        """Create or update the config, or return the run to wait for. A deploy is `idle` between modules."""
        for _attempt in range(ATTEMPTS):
            with contextlib.suppress(OutOfSequence):
                return self._try_to_hold(idle)
        return self._other

    def _read_checked(self) -> Document | None:
        """Read the config. Raises LockLost if the run had the lock, and the config does not have the run. A lost lock stays lost."""
        config = self._read()
        if self._lost:
            raise self._lost
        if self._lacks_run(config):
            config = self._read_after_start()
            if self._lacks_run(config):
                self._lost = LockLost(Holder.read(config["Spec"]["Labels"] if config else None))
                raise self._lost
        return config

    def _lacks_run(self, config: Document | None) -> bool:
        if self._holder.run in _runs_of(config) or not (self._kept or self._taken):
            return False
        # another module of the same run removes the config when it ends
        return bool(config) or self._kept or time.monotonic() - self._written >= STALE_SECONDS

    def _read_after_start(self) -> Document | None:
        """Raise NoLeader while the manager starts: it replays its log, and answers with past states."""
        if self._engine.get("/info")["Swarm"]["LocalNodeState"] == "pending":
            raise NoLeader("GET /configs", UNAVAILABLE, "the manager is still starting")
        return self._read()

    def _try_to_hold(self, idle: bool) -> Holder | None:
        config = self._read_checked()
        queue = _queue_of(config)
        if config and queue == []:
            self._remove(config["ID"])
            config = None
        if queue and isinstance(self._holder, Ticket):
            return self._queue(self._holder, config, idle)
        if config and Holder.read(config["Spec"]["Labels"]).run != self._holder.run:
            return self._held(config)
        if time.monotonic() < self._reserved:
            return self._other
        if isinstance(self._holder, Ticket):
            return self._queue(self._holder, config, idle)
        self._write(config, self._holder.shown())
        return None

    def _queue(self, ticket: Ticket, config: Document | None, idle: bool) -> Holder | None:
        """Add or renew the ticket. Returns the deploy that it must wait for."""
        now = time.monotonic()
        ticket = replace(ticket, renewed=now)
        ticket = replace(ticket, process="") if idle else replace(ticket, seconds=STALE_SECONDS)
        queue = self._expiry.valid(with_ticket(_queue_of(config) or (), ticket), now)
        ahead = ahead_of(ticket, queue)
        # a deploy that waits asks twice a second, and each write goes to the disks of all managers
        if idle or ahead is None or now - self._written >= UPDATE_SECONDS:
            self._write(config, queue_labels(queue))
        return ahead

    def _held(self, config: Document) -> Holder:
        """Return the other run that has the lock. Remove the config if it ended."""
        now = time.monotonic()
        self._other = Holder.read(config["Spec"]["Labels"])
        if self._version != config["Version"]["Index"]:
            self._version, self._seen = config["Version"]["Index"], now
        tickets = self._expiry.valid(_queue_of(config) or (), now)
        # the age of a ticket from another host is not known, and no module waits as long as it lasts
        if any(ticket.boot and ticket.boot == self._holder.boot for ticket in tickets):
            return self._other
        if now - self._seen >= STALE_SECONDS or has_ended(self._other, self._holder):
            self._remove(config["ID"])
            self._reserved = now
        elif self._other.run != DEPLOYS:
            # only deploys keep the config between two modules
            self._reserved = now + RESERVED_SECONDS
        return self._other

    def _read(self) -> Document | None:
        configs = self._engine.get("/configs", {"filters": {"name": [NAME]}}) or ()
        return next((config for config in configs if config["Spec"]["Name"] == NAME), None)

    def _write(self, config: Document | None, labels: Mapping[str, str]) -> None:
        """Create or update the config. Raises OutOfSequence if it has changed since it was read."""
        if config:
            self._relabel(config, labels)
        else:
            config = self._engine.do(LockCall("POST", "/configs/create", body={"Name": NAME, "Labels": labels, "Data": CONTENT}))
        self._id = str(config["ID"])
        self._written = time.monotonic()

    def _relabel(self, config: Document, labels: Mapping[str, str]) -> None:
        version = {"version": config["Version"]["Index"]}
        self._engine.do(LockCall("POST", f"/configs/{config['ID']}/update", version, {"Name": NAME, "Labels": labels}))

    def _remove(self, config_id: str) -> None:
        try:
            self._engine.do(LockCall("DELETE", f"/configs/{config_id}"))
        except EngineError as error:
            if error.status != NOT_FOUND:
                raise


def _runs_of(config: Document | None) -> set[str]:
    """Return the runs that have the lock, or a place in its queue."""
    holder = Holder.read(config["Spec"]["Labels"] if config else None)
    return {holder.run, *(ticket.run for ticket in _queue_of(config) or ())}


def _queue_of(config: Document | None) -> list[Ticket] | None:
    return read_queue(config["Spec"]["Labels"]) if config else None
