# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a diagnosis returns: findings, and repairs that are safe on one host."""

import json
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

type Arguments = tuple[str, ...]
"""A program and its arguments, without a shell."""
UNKNOWN = "not known"
"""The beginning of a cause for which there is no evidence."""
ORIGIN_UNKNOWN = f"How this came about is {UNKNOWN}"
NOT_CHECKED, HINT = "not_checked", "hint"
LISTED = 5
ON_THIS_HOST = "Run on this host: "
LIMIT = "F140"
BLOCKED = "F141"
MOUNT = "F142"
IMAGE = "F143"
NAME = "F144"
ADDRESS = "F145"
FAILED_CHECK = "F146"
CERTIFICATE = "F149"


@dataclass(frozen=True)
class Repair:
    """A change on the host of a finding that removes its cause.

    `commands` make the change, and `undo` reverts it. Both contain only values with a strict pattern, so they are safe to run as root.
    Without commands, only a restart of Docker on the host helps. Drain the node before, and restart one node at a time.
    """

    commands: tuple[Arguments, ...] = ()
    undo: tuple[Arguments, ...] = ()

    @property
    def restarts_docker(self) -> bool:
        return not self.commands

    def __str__(self) -> str:
        return "; ".join(shlex.join(command) for command in self.commands) or "systemctl restart docker"


@dataclass(frozen=True)
class Command:
    """A line that the user pastes into a shell of root on each of the `hosts`. Without hosts, it is for the controller.

    It has no placeholder, and each value from a host is quoted. Unlike a repair, no playbook runs it.
    """

    hosts: tuple[str, ...]
    line: str

    @property
    def place(self) -> str:
        return ", ".join(self.hosts) or "the controller"


def run_on(hosts: str | Sequence[str], *commands: Sequence[str]) -> tuple[Command, ...]:
    """Return commands for one or several hosts, from the words of each."""
    names = (hosts,) if isinstance(hosts, str) else tuple(hosts)
    return tuple(Command(names, shlex.join(words)) for words in commands)


def run_playbook(name: str, *arguments: str) -> tuple[Command, ...]:
    """Return the command for a playbook of this collection."""
    return run_on((), ("ansible-playbook", f"meshwork.swarm.{name}", *arguments))


def variables(**values: object) -> tuple[str, str]:
    """Return the arguments that set variables for one run of a playbook."""
    return "-e", json.dumps(values)


def host_of(names: Sequence[str]) -> str:
    """Return the `host` of a finding about these hosts."""
    return names[0] if len(names) == 1 else "swarm"


def by_place(commands: Sequence[Command]) -> list[tuple[str, list[str]]]:
    """Return the lines in their order, under the hosts on which they run."""
    groups = groupby(commands, key=lambda command: command.place)
    return [(place, [command.line for command in group]) for place, group in groups]


@dataclass(frozen=True)
class Finding:
    """One cause of problems.

    `id` is its row in docs/diagnosis/findings.md, `host` the host to repair (or "swarm"), and `subject` the object with the problem.
    `fix` says what to do, and `commands` do it. `explains` lists the other observations that have the same cause.
    If the problem is `outside_docker`, a restart of Docker does not repair it. `evidence` has errors and differences between nodes.
    """

    id: str
    host: str
    subject: str
    seen: str
    expected: str
    cause: str
    impact: str
    fix: str
    repair: Repair | None = None
    explains: tuple[str, ...] = ()
    outside_docker: bool = False
    evidence: tuple[str, ...] = ()
    commands: tuple[Command, ...] = ()
    background: frozenset[str] = frozenset()
    """The lines of the evidence that have no known bearing on it."""
    may_interrupt: bool = False
    """Whether its repair may restart Docker: a probe fails on its host, or the repair closes a leak."""

    @property
    def advice(self) -> str:
        """The fix, unless it only spells out the repair."""
        return "" if self.fix == f"{ON_THIS_HOST}{self.repair}" else self.fix

    @property
    def steps(self) -> tuple[Command, ...]:
        """What the user runs: the commands, or else those of a repair that is the whole fix."""
        if self.commands or self.advice or not self.repair:
            return self.commands
        return run_on(self.host, *self.repair.commands)

    @property
    def whole_fix(self) -> str:
        """The fix with its commands in one line."""
        return _in_one_line(self.advice, self.steps, self.host)

    def shown(self) -> dict[str, Any]:
        """Return the finding as JSON."""
        shown: dict[str, Any] = {**vars(self), "explains": list(self.explains), "evidence": list(self.evidence)}
        del shown["background"]
        shown["fix"] = self.whole_fix
        shown["commands"] = [{"hosts": list(step.hosts), "line": step.line} for step in self.steps]
        if self.repair:
            shown["repair"] = {name: _lists(commands) for name, commands in vars(self.repair).items()}
        return shown


def same_problem(finding: Mapping[str, Any]) -> tuple[str, ...]:
    """Return what identifies a finding in another diagnosis. Tasks that fail can move to other nodes between them."""
    moves = finding["subject"].startswith(("service ", "published ports"))
    return finding["id"], "" if moves else finding["host"], finding["subject"]


@dataclass(frozen=True)
class Note:
    """Something that was `NOT_CHECKED`, or a `HINT`. `host` can list several hosts."""

    kind: str
    host: str
    subject: str
    text: str
    is_failure: bool = False
    """Whether it names traffic that fails now, be it on purpose."""
    commands: tuple[Command, ...] = ()
    ports: frozenset[tuple[str, str]] = frozenset()
    """The published ports that it is about, each with its host."""

    def shown(self) -> dict[str, str]:
        """Return the note as JSON."""
        return {"kind": self.kind, "host": self.host, "subject": self.subject, "text": _in_one_line(self.text, self.commands, self.host)}


def observed(state: str) -> str:
    """Return the cause for a wrong state that was read. A state does not show which program has made it."""
    return f"{state}. {ORIGIN_UNKNOWN}"


def listed(names: Sequence[str]) -> str:
    """Return the first names, and the number of the others."""
    return ", ".join(names[:LISTED]) + (f" and {len(names) - LISTED} more" if len(names) > LISTED else "")


def duration(seconds: float) -> str:
    """Return a time in the largest unit of which it has two."""
    units = ((86400, "days"), (3600, "h"), (60, "min"))
    unit, name = next(((length, label) for length, label in units if seconds >= 2 * length), (1, "s"))
    return f"{max(seconds, 0) / unit:.0f} {name}"


def _in_one_line(text: str, commands: Sequence[Command], host: str) -> str:
    sentences = [text] if text else []
    for place, lines in by_place(commands):
        beginning = ON_THIS_HOST if place == host else f"Run on {place}: "
        sentences.append(beginning + "; ".join(lines))
    return ". ".join(sentences)


def _lists(commands: Sequence[Arguments]) -> list[list[str]]:
    return [list(command) for command in commands]
