# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The kinds of steps of a restore, an undo and a move. switches.py has their order."""

from collections.abc import Generator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ....module_utils._backups.restore_and_move.model import LocationRequest, RestoreRequest
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json

NO_RESTORE = RestoreRequest("", "", "")


@dataclass(frozen=True)
class Step:
    """One task. `tasks` is its file in the role move_volume.

    Ansible reports a change only for a step that `changes`.
    """

    tasks: str
    title: str
    host: str = ""
    options: Mapping[str, Any] = field(default_factory=dict)
    changes: bool = True


Steps = Generator[Step, Json, Json]
"""Yields steps, and gets the result of each. For a failed one, `yield` raises StepFailed."""


class StepFailed(SwarmError):
    """A step has failed. `result` is that of its task."""

    def __init__(self, *sentences: str, result: Mapping[str, Any] | None = None) -> None:
        super().__init__(" ".join(filter(None, sentences)))
        self.result = result or {}


@dataclass(frozen=True)
class Operation:
    """What the user has requested, with the history of the service. Its methods build the steps.

    A step that only `reads` has nothing to take back, so its failure ends the run at once.
    """

    location: LocationRequest
    manager: str
    seconds: int
    wait_timeout: int
    restore: RestoreRequest = NO_RESTORE
    test_command: tuple[str, ...] = ()
    check_mode: bool = False
    passed: tuple[str, ...] = ()
    """The ports and checks that passed when the run began."""

    def on_node(self, title: str, host: str, step: str, *, changes: bool = True, reads: bool = False, **options: Any) -> Step:
        """Build a step of the module `_data_node`."""
        options.update(step=step, purpose=self.location.purpose, seconds=self.seconds, wait_timeout=self.wait_timeout)
        return Step("read_node" if reads else "node", title, host, options, changes)

    def on_manager(self, title: str, step: str, *, changes: bool = True, reads: bool = False, **options: Any) -> Step:
        """Build a step of the module `_data_manager`."""
        options.update(step=step, wait_timeout=self.wait_timeout)
        return Step("read_manager" if reads else "manager", title, self.manager, options, changes)

    def service(self, title: str, state: str, switch: Json) -> Step:
        """Build the step that stops the service of a switch, or starts it on its new or its old data."""
        return self.on_manager(title, "service", state=state, switch=switch)

    def data(self, title: str, step: str, switch: Json) -> Step:
        """Build the step that replaces, reverts or confirms the data of a switch."""
        return self.on_node(title, switch["target"]["host"], step, switch=switch)


def checks(title: str, step: str, must_pass: Sequence[str] = (), restored: str = "") -> Step:
    """Build the step that notes what answers, or compares with that. `must_pass` adds to this baseline.

    The checks of the `restored` service must pass, too. If only these fail, and did so in the baseline, the result has `failed_before`.
    """
    return Step("checks", title, options={"step": step, "must_pass": list(must_pass), "restored": restored})


def show(title: str, changes: bool = False, **parts: Sequence[str]) -> Step:
    """Build the step that prints the options of the module `_show`."""
    return Step("show", title, options=parts, changes=changes)


def with_cleanup(work: Steps, cleanup: Sequence[Step]) -> Steps:
    """Run the work, and each step of the cleanup whatever has failed. Raises the first failure.

    This cannot be a `finally`: Python runs that also when it discards a generator.
    """
    failures = []
    result: Json = {}
    try:
        result = yield from work
    except StepFailed as failure:
        failures.append(failure)
    for step in cleanup:
        try:
            yield step
        except StepFailed as failure:
            failures.append(failure)
    if failures:
        raise failures[0]
    return result
