# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module that holds the lock of a host or a swarm."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, fields
from typing import Any, Protocol

from .errors import SwarmError
from .formats import versioned
from .plan import Call

RESERVED_SECONDS = 15.0
"""How long a lock stays reserved for a playbook after a module, so that no other run starts between two tasks."""
STALE_SECONDS = 30.0
"""After so long without an update, the holder of the lock of a swarm has ended."""
OFFER_SECONDS = 10.0
"""After so long in a wait for services, a run offers its lock to a rollback. Most waits end sooner, and need no write for it."""
RENEWAL_SECONDS = 60.0
"""How long a manager keeps the locks between two modules before the controller must ask again. A killed run ends it at once."""
DEPLOYS = "deploys"
"""All deploys hold a lock under this name of a run. So they share it, and exclude all other runs."""
HELD = "held"
LOST = "lost"
"""The values of `lock` in the option `_run`, if the run keeps the lock of the swarm between its modules."""


class LockLost(SwarmError):
    """The run had the lock of the swarm. Another run has taken it, or a user has removed it."""

    def __init__(self, other: Holder | None = None) -> None:
        reason = f"Another run has it: {other.describe()}" if other and other.run else "It has expired, or a user has removed it"
        super().__init__(
            f"this swarm: the run has lost its lock, and starts no further step. {reason}."
            " To complete the work, run the same command again when no other run is in progress."
            " After a rollback, revert the inventory first."
        )


class LockCall(Call):
    """A call that changes the lock of a swarm. A module that only plans can send it, too."""


@dataclass(frozen=True)
class Holder:
    """A running module. All values are strings, so that they can be labels.

    `run` identifies a run of ansible or ansible-playbook, `user` is the user who started it (user@controller), `command` the command.
    `host`, `process` and `since` are where the module runs, its process ID, and when it started. `boot` identifies the boot of that host.
    """

    run: str = ""
    user: str = ""
    command: str = ""
    module: str = ""
    host: str = ""
    process: str = ""
    since: str = ""
    boot: str = ""

    @classmethod
    def read(cls, values: Mapping[str, Any] | None) -> Holder:
        """Parse labels, or the result of `shown`. A missing value is empty."""
        return cls(**{field.name: str((values or {}).get(field.name) or "") for field in fields(cls)})

    def shown(self) -> dict[str, str]:
        """Return the values to store. A lock of any version counts, so `read` refuses none."""
        return {name: str(value) for name, value in versioned("lock", asdict(self)).items()}

    def describe(self) -> str:
        """Name the run and its user."""
        return f"{self.command} by {self.user}, since {self.since}"

    def refusal(self, what: str) -> str:
        """Return the error for another run. A reserved lock has no process, and one between two modules no module."""
        if self.run == DEPLOYS:
            return f"{what}: a deploy is in progress: {self.describe()}. Run again when it has finished."
        if not self.module:
            return f"{what}: another run is in progress: {self.describe()}. Run again when it has finished."
        stop = f", or stop it with `kill {self.process}` on {self.host}" if self.process else ""
        return (
            f"{what}: another run is in progress: {self.command} by {self.user} (module {self.module} on {self.host}, since {self.since})."
            f" Run again when it has finished{stop}."
        )


class Lock(Protocol):
    """A lock that only one run can hold. `what` is the name of the locked object in messages."""

    what: str

    def take(self) -> Holder | None:
        """Take the lock, unless this module already has it. Returns the holder if another run has it. Raises SwarmError."""

    def resume(self, state: str) -> None:
        """Continue with the lock that the run has kept between its modules. `state` is HELD or LOST."""

    def confirm(self) -> None:
        """Raise LockLost if the module must not start another step."""

    def offer(self, only_waits: bool) -> None:
        """Note whether the run only waits, so that a rollback may take the lock. Raises LockLost if one has."""

    def release(self, reserve: bool) -> None:
        """Release the lock. With `reserve`, it stays reserved for the next module of this run."""


class Offer:
    """Offers locks to a rollback during one wait. Its methods raise LockLost if one has taken them."""

    def __init__(self, locks: Sequence[Lock]) -> None:
        self._locks = locks
        self._is_made = False

    def after(self, seconds: float) -> None:
        """Make or renew the offer, if the wait has lasted long enough."""
        if seconds >= OFFER_SECONDS:
            self.set(True)

    def withdraw(self) -> None:
        """End the offer, before the run acts on the result of its wait."""
        if self._is_made:
            self.set(False)

    def set(self, only_waits: bool) -> None:
        """Make or end the offer, also that of an earlier module."""
        self._is_made = only_waits
        for lock in self._locks:
            lock.offer(only_waits)
