# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lock of a swarm: a config object that exists while a module changes the swarm, on any manager.

Names of configs are unique, so the module that creates the config has the lock. Its labels name the run. The module updates the config
every few seconds. Without updates the module was killed, and the next run removes the config. Clocks of hosts are not compared.
"""

from __future__ import annotations

import base64
import contextlib
import threading
import time
from collections.abc import Mapping
from typing import Any

from .._core.apply_lock import has_ended
from .._core.errors import EngineError, OutOfSequence, SwarmError
from .._core.lock_holder import RESERVED_SECONDS, Holder
from .._core.plan import Call
from .client import Engine

NAME = "meshwork.swarm.lock"
CONTENT = base64.b64encode(b"The Ansible collection meshwork.swarm is changing this swarm. The labels show for whom.\n").decode()
UNAVAILABLE = 503
UPDATE_SECONDS = 10.0
STALE_SECONDS = 30.0
"""After so long without an update, the module has ended and its config is removed."""


class SwarmLock:
    """The lock of a swarm. Modules of the same run share it."""

    what = "this swarm"

    def __init__(self, engine: Engine, holder: Holder) -> None:
        self._engine = engine
        self._holder = holder
        self._id = ""
        self._other = Holder()
        self._version = -1
        self._seen = self._reserved = float("-inf")
        self._released = threading.Event()
        self._updates = threading.Thread(target=self._update, daemon=True)

    def take(self) -> Holder | None:
        """Take the lock, or return the other run that has it. A host that is not a manager has no swarm to lock. Raises SwarmError."""
        if self._id:
            return None
        try:
            other = self._hold()
        except EngineError as error:
            if error.status != UNAVAILABLE:
                raise
            return None
        if other is None:
            self._updates.start()
        return other

    def release(self, reserve: bool) -> None:
        """Remove the config. If that fails, the next run removes it."""
        if self._id:
            self._released.set()
            self._updates.join()
            with contextlib.suppress(SwarmError):
                self._engine.do(Call("DELETE", f"/configs/{self._id}"))
            self._id = ""

    def _update(self) -> None:
        while not self._released.wait(UPDATE_SECONDS):
            with contextlib.suppress(SwarmError):
                self._hold()

    def _hold(self) -> Holder | None:
        """Create the config, or update the one that a module of this run has created. Returns the other run that has the lock."""
        found = self._engine.get("/configs", {"filters": {"name": [NAME]}}) or ()
        config = next((each for each in found if each["Spec"]["Name"] == NAME), None)
        if config and Holder.read(config["Spec"]["Labels"]).run != self._holder.run:
            return self._held(config)
        if time.monotonic() < self._reserved:
            return self._other
        spec = {"Name": NAME, "Labels": self._holder.shown()}
        try:
            if config:
                self._engine.do(Call("POST", f"/configs/{config['ID']}/update", {"version": config["Version"]["Index"]}, spec))
            else:
                config = self._engine.do(Call("POST", "/configs/create", body={**spec, "Data": CONTENT}))
        except OutOfSequence:
            return self._other
        self._id = str(config["ID"])
        return None

    def _held(self, config: Mapping[str, Any]) -> Holder:
        """The other run that has the lock. Removes the config if that run has ended."""
        now = time.monotonic()
        self._other = Holder.read(config["Spec"]["Labels"])
        if self._version != config["Version"]["Index"]:
            self._version, self._seen = config["Version"]["Index"], now
        stale = now - self._seen >= STALE_SECONDS or has_ended(self._other, self._holder)
        if stale:
            self._engine.do(Call("DELETE", f"/configs/{config['ID']}"))
        self._reserved = now + (0 if stale else RESERVED_SECONDS)
        return self._other
