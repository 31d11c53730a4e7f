# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The base of the stateful tests. They extend the sweep: other commands and other clients act between an interruption and the next run.

A machine has one rule for each of our commands, which calls `run`, and one for each event of the world.
"""

import itertools
import sys
import tempfile
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, run_state_machine_as_test

from .engine import FakeEngine
from .refusal import NO_LEADER, Refusal
from .sweep import ENDINGS, Killed, Served, State, Writes, judge

ELECTION_READS = 2


@dataclass(frozen=True)
class Interruption:
    """Ends a run before its write with this index. A run with fewer writes completes."""

    write: int
    ending: str = "killed"


def interruptions(writes: int) -> st.SearchStrategy[Interruption | None]:
    """Return the strategy for a command with up to this number of writes."""
    return st.none() | st.builds(Interruption, st.integers(0, writes - 1), st.sampled_from(ENDINGS))


@dataclass(frozen=True)
class Outcome:
    """How a run has ended."""

    succeeded: bool
    was_interrupted: bool
    before: State
    after: State


@dataclass(frozen=True)
class _Ended:
    """A run that has ended, as the judge of the sweep reads it."""

    requested: Served | None
    after_failure: Served | None
    state: State

    def read(self) -> State:
        return self.state


class SwarmMachine(RuleBasedStateMachine):
    """One simulated swarm. A subclass sets `engine`, and lets `writes` watch it."""

    engine: FakeEngine

    def __init__(self) -> None:
        super().__init__()
        self._folder = tempfile.TemporaryDirectory()
        self.folder = Path(self._folder.name)
        self.monkeypatch = pytest.MonkeyPatch()
        self.writes = Writes(self.monkeypatch)
        self._election: range = range(0)
        self._has_run = False

    def teardown(self) -> None:
        try:
            has_failed = sys.exc_info()[0] is not None
            if self._has_run and not has_failed:
                self.finish()
        finally:
            self.monkeypatch.undo()
            self._folder.cleanup()

    def finish(self) -> None:
        """Run the command that ends each sequence. A fault in what is remembered shows only when a run acts on it."""
        raise NotImplementedError

    def read(self) -> State:
        """Return what the judge sees."""
        raise NotImplementedError

    def elect_during_next_run(self, first_read: int) -> None:
        """Let some reads of the next run fail, as they do without a leader."""
        self._election = range(first_read, first_read + ELECTION_READS)

    def _fail_reads(self, patch: pytest.MonkeyPatch, failing: range) -> None:
        read = self.engine._read
        numbers = itertools.count()

        def read_with_election(call: Call) -> object:
            if call.path != "/info" and next(numbers) in failing:
                raise Refusal(500, NO_LEADER)
            return read(call)

        patch.setattr(self.engine, "_read", read_with_election)

    def run(self, command: Callable[[], bool], interruption: Interruption | None) -> Outcome:
        """Run a command, which returns whether its exit code is 0."""
        self._has_run = True
        before = self.read()
        writes = self.writes
        writes.seen = []
        writes.is_killed = False
        writes.end_at = interruption.write if interruption else None
        writes.ending = interruption.ending if interruption else ""
        writes.is_counting = True
        succeeded = False
        with pytest.MonkeyPatch.context() as patch, suppress(Killed):
            self._fail_reads(patch, self._election)
            succeeded = command() and not writes.is_killed
        writes.is_counting = False
        self._election = range(0)
        self.settle()
        was_interrupted = interruption is not None and len(writes.seen) > interruption.write
        return Outcome(succeeded, was_interrupted, before, self.read())

    def settle(self) -> None:
        """Let Docker complete what it has begun."""
        for _read in range(self.engine.delays.task_start):
            self.engine.get("/info")


def broken_promises(outcome: Outcome, after_success: Collection[Served], after_failure: Collection[Served]) -> list[str]:
    """Ask the judge of the sweep. Several results can be right, since a run can complete or revert an interrupted one."""
    served = outcome.after.served
    requested = served if served in after_success else None
    tolerated = served if served in after_failure else None
    return judge(_Ended(requested, tolerated, outcome.after), outcome.before, outcome.succeeded, not outcome.was_interrupted)


def explore(machine: Callable[[], SwarmMachine], sequences: int, steps: int) -> None:
    """Run sequences of rules. They are always the same ones, except in the part properties of `make check`."""
    # the phase `explain` would trace each line of many further runs
    phases = (Phase.generate, Phase.shrink)
    limits = settings(max_examples=sequences, stateful_step_count=steps, phases=phases, suppress_health_check=list(HealthCheck))
    run_state_machine_as_test(machine, settings=limits)
