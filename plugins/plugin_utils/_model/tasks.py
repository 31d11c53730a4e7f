# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a function becomes a task. A row of phases.py names it, or YAML: in `_phase`, `what` of `_decide`, or `outcome` of `_show`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ...module_utils._base.core.table import Json
from .run import Run


@dataclass(frozen=True)
class ModuleTask[Options: Json | None]:
    """A task whose `function` returns the options of its module, or None if there is nothing to do."""

    function: Callable[[Run], Options]
    problems: Callable[[Run], Sequence[str]] = lambda _run: ()
    """Returns why the module must not run."""
    after: Callable[[Run, Json], Json] = lambda _run, result: result
    """Adds to the result of the module what the next tasks need."""
    without_plan: Callable[[Run, Json], Json] = lambda _run, result: result
    """Adds to the result what a plan would have reported. It runs before `after`, and only if the run has shown none."""
    on_manager: bool = False
    """True if it changes the whole swarm. It runs on one manager then."""
    variables: tuple[str, ...] = ()
    """These must be the same on all hosts, since only those of that manager count."""
    only_reads: bool = False
    """True if it continues with the valid variables. The plan reports the others later, all at once."""

    def __call__(self, run: Run) -> Options:
        """Return the options of the module."""
        return self.function(run)


@dataclass(frozen=True)
class Decision[Fields: Mapping[str, Any]]:
    """A task that runs on the controller alone. It fails if the result of its `function` has `problems`."""

    function: Callable[[Run], Fields]
    in_any_play: bool = False
    """True if it reads only the variables and results of its role. It works with `serial`, any strategy and any inventory then."""
    before_plan: bool = False
    """True if it continues with the valid variables. The plan reports the others later, or the task that needs them."""

    def __call__(self, run: Run) -> Fields:
        """Return the result."""
        return self.function(run)


@dataclass(frozen=True)
class Outcome:
    """What a playbook did, what it left out, and what to do next."""

    done: Sequence[str]
    omitted: Sequence[str] = ()
    following: Sequence[str] = ()


@dataclass(frozen=True)
class LastLines:
    """The last task of a playbook. One that `only_reads` does the same in check mode."""

    function: Callable[[Run], Outcome]
    only_reads: bool = False

    def __call__(self, run: Run) -> Outcome:
        """Return the outcome."""
        return self.function(run)


def module_task[Options: Json | None](**fields: Any) -> Callable[[Callable[[Run], Options]], ModuleTask[Options]]:
    """Declare a `ModuleTask`."""
    return lambda function: ModuleTask(function, **fields)


def decision[Fields: Mapping[str, Any]](**fields: Any) -> Callable[[Callable[[Run], Fields]], Decision[Fields]]:
    """Declare a `Decision`."""
    return lambda function: Decision(function, **fields)


def last_lines(only_reads: bool = False) -> Callable[[Callable[[Run], Outcome]], LastLines]:
    """Declare `LastLines`."""
    return lambda function: LastLines(function, only_reads)


def next_command(purpose: str, playbook: str) -> str:
    """Return a line for `following` of an outcome."""
    return f"{purpose}: ansible-playbook meshwork.swarm.{playbook}"


VERIFY = next_command("Test the swarm", "verify")
