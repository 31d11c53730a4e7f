# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan as a value: the steps, their impact, the state before and after, and the problems that prevent them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from enum import Enum
from typing import Any, Generic, TypedDict, TypeVar

from .errors import about, sentence

State = TypeVar("State")
MAX_PROBLEMS = 100
EFFECTS = "_effects"
ROUTE_LABELS = "io.meshwork.edge."


@dataclass(frozen=True)
class Call:
    """One call of the Engine API. `body` can contain secrets and is never shown. Neither is `auth`, the credentials of a registry."""

    method: str
    path: str
    query: Mapping[str, Any] = field(default_factory=dict)
    body: Any = field(default=None, repr=False)
    auth: str = field(default="", repr=False)

    def __str__(self) -> str:
        return f"{self.method} {self.path}"


@dataclass(frozen=True)
class Wait:
    """A step without a call: it is complete when the condition in its `awaits` is true."""

    until: str

    def __str__(self) -> str:
        return f"wait until {self.until}"


class Verdict(Enum):
    """What the rule for new tasks says about a write of a service."""

    UNKNOWN = "unknown"
    """The rule has not seen it, so it must start no task."""
    JUDGED = "judged"
    """The rule has seen it with all facts, and the plan has the problems. Only the rule gives this verdict."""
    KNOWN_SPEC = "known spec"
    """It returns to a spec that the service has had, or completes an update that the swarm has accepted."""
    PLACES_DATA = "places data"
    """It belongs to a restore, a move or a drain, whose plan has chosen the node and the copy of the data."""


@dataclass(frozen=True)
class Step:
    """One change. `description` says what it does, `impact` what the users of the cluster notice.

    `call` is a Call of the Engine API, or another value that the module can apply and that is readable as text.
    `awaits` names a condition that must be true before the next step ("gone:ingress"). `parts` multiplies the deadline of that wait,
    since a service replaces its tasks in parts. `stopping` is added to each part: the seconds that old tasks can need to stop.
    Consecutive steps with the same `stage` (not 0) do not depend on each other and run in parallel.
    `name` is the name of the object without its kind ("web" for the item "service web"), if the module needs it.
    `restore` creates the object again that an earlier step has removed, if Docker refuses the new one.
    `verdict` is for the write of a service, if the module builds that only when it applies the step.
    """

    action: str
    item: str
    description: str
    call: Any
    impact: str = ""
    awaits: str = ""
    parts: int = 1
    stopping: float = 0
    stage: int = 0
    name: str = ""
    restore: Call | None = None
    replaces_tasks: bool = False
    verdict: Verdict = field(default=Verdict.UNKNOWN, compare=False)

    def shown(self) -> dict[str, str]:
        """Return the step for a module's result."""
        return {"action": self.action, "item": self.item, "description": self.description, "call": str(self.call), "impact": self.impact}


@dataclass(frozen=True)
class Problem:
    """Why a plan cannot be applied: the item, the reason and the fix."""

    item: str
    reason: str
    fix: str
    planned_option: str = ""
    """The option that declares the missing object for check mode."""

    def __str__(self) -> str:
        return about(self.item, f"{sentence(self.reason, capital=False)} {sentence(self.fix)}")


def capped(problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems to show: each once, and of one item only the first ones and the number of the others."""
    unique = {str(problem): problem for problem in problems}.values()
    totals = Counter(problem.item for problem in unique)
    seen: Counter[str] = Counter()
    shown = []
    for problem in unique:
        seen[problem.item] += 1
        if seen[problem.item] <= MAX_PROBLEMS:
            shown.append(problem)
        elif seen[problem.item] == totals[problem.item]:
            reason = f"{totals[problem.item] - MAX_PROBLEMS} of its problems are not shown"
            shown.append(Problem(problem.item, reason, f"Correct the first {MAX_PROBLEMS}, and run again"))
    return shown


MEND_INVENTORY = "Ansible has skipped a file of the inventory, which can have these lines. Correct the file that the warning names"


def kept_in_gap(item: str) -> Problem:
    """Return the fault for an object that stays only because the run may not remove."""
    return Problem(item, "it has no line, and the run keeps it", MEND_INVENTORY)


def empty_exclusive_list(kind: str, kept: Sequence[Any], removed: Sequence[str]) -> tuple[Problem, ...]:
    """Return a problem if `exclusive` would remove everything: a mistyped variable gives an empty list, too.

    `kept` are the entries with the state present, `removed` the names of the objects that `exclusive` would remove.
    """
    if kept or not removed:
        return ()
    reason = f"exclusive is true and the list is empty, so the module would remove all objects of this collection: {', '.join(removed)}"
    return (Problem(kind, reason, "check the variable that holds the list. To remove the objects, list each one with state: absent"),)


@dataclass(frozen=True)
class Plan(Generic[State]):
    """The steps from the state `before` to the state `after`. If there is a problem, the module changes nothing.

    A fault is still wrong after the steps. It stops no work, and the run fails at its end.
    """

    before: State
    after: State
    steps: tuple[Step, ...] = ()
    problems: tuple[Problem, ...] = ()
    warnings: tuple[str, ...] = ()
    faults: tuple[Problem, ...] = ()
    notes: tuple[str, ...] = ()
    """What the run keeps on purpose, although users can expect a change."""

    @property
    def changed(self) -> bool:
        return bool(self.steps)

    def table(self) -> str:
        """Return the steps as a table for the diff."""
        texts = [step.description + (f" ({step.impact})" if step.impact else "") for step in self.steps]
        return "".join(f"{number:>3}  {text}\n" for number, text in enumerate(texts, 1))


def planned(steps: Sequence[tuple[str, str]]) -> dict[str, Any]:
    """Return a plan of (action, description) steps, as the plan of a host has it."""
    shown = [{"action": action, "description": description} for action, description in steps]
    return {"steps": shown, "problems": [], "warnings": [], "pending": [], "results": {}, "diff": []}


class Workload(TypedDict):
    """The options that decide where a service or a container answers."""

    name: str
    publish: Sequence[Mapping[str, Any]]
    labels: Mapping[str, str]
    placement: Mapping[str, Any]


@dataclass(frozen=True)
class Side:
    """The changed objects at one end of a plan. The `peers` are those in force."""

    services: Sequence[Workload] = ()
    containers: Sequence[Workload] = ()
    peers: Sequence[str] = ()


@dataclass(frozen=True)
class Effects:
    """What the controller needs to know of plans. Unlike the diff, it has the real values, so no output may show it."""

    before: Side = Side()
    after: Side = Side()


def returned_effects(module: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return what a module adds to its result for these changed objects."""
    effects = Effects(_side(module, before), _side(module, after))
    return {} if effects == Effects() else {EFFECTS: asdict(effects)}


def _side(module: str, objects: Mapping[str, Any]) -> Side:
    if module == "firewall" and "in force" in objects:
        return Side(peers=objects["in force"]["peers"])
    if module == "services":
        return Side(services=tuple(map(_workload, objects, objects.values())))
    if module == "containers":
        return Side(containers=tuple(map(_workload, objects, objects.values())))
    return Side()


def _workload(name: str, options: Mapping[str, Any]) -> Workload:
    labels = options.get("labels") or {}
    routes = {label: str(text) for label, text in labels.items() if label.startswith(ROUTE_LABELS)}
    return Workload(name=name, publish=options.get("publish") or [], labels=routes, placement=options.get("placement") or {})
