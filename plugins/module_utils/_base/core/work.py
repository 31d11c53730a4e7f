# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interface that each module implements, and the progress of its steps."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from typing import Any, Callable, Generic, TypeVar

from .lock_holder import Holder, Lock
from .plan import Plan, Problem, Step
from .progress import Watch
from .read_controller import Controller
from .sensitive import hide_change
from .wording import list_names

State = TypeVar("State")
MAX_OBJECTS = 5


class Reconciliation(ABC, Generic[State]):
    """What a module manages: how to read, plan, apply and show it.

    `deadline` limits each wait, in seconds: after a step, and during the verification. `watch` is set if a user follows the progress.
    `uninterruptible` is set if a service is unavailable between the first and the last step. An interrupted module then still applies all
    steps. The module takes its `locks` before the first step.
    """

    deadline: float = 60.0
    timeout_name: str = ""
    """The option or variable that sets the deadline, for messages."""
    watch: Watch | None = None
    uninterruptible: bool = False
    yields_to_rollback: bool = False
    """Whether a rollback may take the locks while the module only waits for the result of its steps."""
    locks: Sequence[Lock] = ()
    controller: Controller | None = None

    def swarm_locks(self, holder: Holder) -> Sequence[Lock]:
        """Return the locks besides that of the host."""
        return ()

    def confirm_locks(self) -> None:
        """Raise LockLost if another run can have changed the swarm since the plan."""
        for lock in self.locks:
            lock.confirm()

    @abstractmethod
    def read(self) -> State:
        """Read the current state."""

    @abstractmethod
    def plan(self, found: State) -> Plan[State]:
        """Plan the way to the requested state. A pure function."""

    def examine(self, plan: Plan[State]) -> Plan[State]:
        """Return the plan that the run shows and applies, with what only its steps make worth asking, such as a registry."""
        return plan

    @abstractmethod
    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError."""

    @abstractmethod
    def show(self, state: State) -> Mapping[str, Any]:
        """Return the state for the diff: one entry per object, no secrets."""

    def pending(self, found: State) -> Sequence[str]:
        """Return what the module still waits for, such as tasks that start."""
        return ()

    def settled(self, awaited: str, found: State) -> bool:
        """Return whether the condition in a step's `awaits` is true."""
        return True

    def quick_check(self, awaited: str) -> str:
        """Return what a step still waits for, by a fast read. Empty if only a full read can tell."""
        return ""

    def unchanged(self) -> bool:
        """Return whether a fast read shows that the last result of `pending` still holds."""
        return False

    def wait_status(self, awaited: str, found: State) -> str:
        """Return in detail what a step still waits for."""
        return ""

    def progress_lines(self) -> Mapping[str, str]:
        """Return a line for each object that `pending` last found not ready."""
        return {}

    def rollback(self, found: State) -> tuple[Sequence[Step], Sequence[str]]:
        """Return the rollback's steps after a failed verification, and additions to the error."""
        return (), ()

    def apply_results(self) -> Mapping[str, Any]:
        """Return values that exist only after the steps, and not in check mode."""
        return {}

    def results(self, state: State) -> Mapping[str, Any]:
        """Return the results besides `changed`, `steps` and `diff`."""
        return {}

    def final_results(self, found: State) -> Mapping[str, Any]:
        """Return values that only the Engine knows after the run, such as a port that it has chosen."""
        return {}


def _objects(steps: Sequence[Step]) -> str:
    """Name the steps' objects for a diff's header."""
    return list_names(list(dict.fromkeys(step.item for step in steps)), MAX_OBJECTS)


class Outcome:
    """The planned and the applied steps of a run. A failed module returns them, too."""

    def __init__(self) -> None:
        self.steps: list[Step] = []
        self.done = 0
        self.warnings: tuple[str, ...] = ()
        self.faults: tuple[Problem, ...] = ()
        self.diff: list[dict[str, Any]] = []
        # the changed objects, with their real values
        self.before: dict[str, Any] = {}
        self.after: dict[str, Any] = {}
        self.returned: dict[str, Any] = {}
        self._doubtful: Sequence[Step] = ()

    def doubt(self) -> None:
        """Mark the remaining steps as doubtful, since the swarm lost its leader."""
        self._doubtful = self.steps[self.done :]

    def resolve(self, steps: Sequence[Step]) -> Sequence[Step]:
        """Return the doubtful steps that were applied: those that the new `steps` lack."""
        again = {(step.action, step.item) for step in steps}
        applied = [step for step in self._doubtful if (step.action, step.item) not in again]
        self.next(applied)
        self.done += len(applied)
        self._doubtful = ()
        return applied

    def planned(self, work: Reconciliation[State], plan: Plan[State]) -> None:
        """Add a new plan. It follows the applied steps, and replaces steps that were not applied."""
        self.resolve(plan.steps)
        if not self.done:
            self.diff, self.before, self.after = [], {}, {}
        self.next(plan.steps)
        self.warnings, self.faults = plan.warnings, plan.faults
        self.returned = dict(work.results(plan.after))
        before, after = work.show(plan.before), work.show(plan.after)
        changed = [name for name in {**before, **after} if before.get(name) != after.get(name)]
        if plan.steps:
            self.diff.append({"prepared": plan.table()})
            header = _objects(plan.steps)
            old = {name: before[name] for name in changed if name in before}
            new = {name: after[name] for name in changed if name in after}
            self.before = {**old, **self.before}
            self.after.update(new)
            old, new = hide_change(old, new)
            self.diff.append({"before": old, "after": new, "before_header": header, "after_header": header})

    def next(self, steps: Sequence[Step]) -> None:
        """Replace the steps after the applied ones."""
        self.steps = self.steps[: self.done] + list(steps)

    def applied(self, done: Sequence[Step], left: Sequence[Step]) -> None:
        """Record which next steps were applied, and which remain."""
        self.steps[self.done : self.done + len(done) + len(left)] = [*done, *left]
        self.done += len(done)

    def shown(self, checking: bool) -> dict[str, Any]:
        """Return the module's result, with the applied steps, or in check mode the planned ones."""
        steps = self.steps if checking else self.steps[: self.done]
        return {
            **self.returned,
            "changed": bool(steps),
            "steps": [step.shown() for step in steps],
            "diff": self.diff,
            **({"faults": [str(fault) for fault in self.faults]} if self.faults else {}),
        }


Module = tuple[Mapping[str, Any], Callable[[Any], Reconciliation[Any]]]
"""The argument spec of a module, and the function that builds its work."""
