# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a diagnosis returns: findings, and repairs that are safe on one host."""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

Arguments = tuple[str, ...]
"""A program and its arguments, without a shell."""
UNKNOWN = "not known"
"""The beginning of a cause for which there is no evidence."""
ORIGIN_UNKNOWN = f"How this came about is {UNKNOWN}"
NOT_CHECKED, HINT = "not_checked", "hint"
LISTED = 5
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
class Finding:
    """One cause of problems.

    `id` is its row in docs/diagnosis/findings.md, `host` the host to repair (or "swarm"), and `subject` the object with the problem.
    `fix` is a command for this host, or an option of this collection. `explains` lists the other observations that have the same cause.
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

    def shown(self) -> dict[str, Any]:
        """Return the finding as JSON."""
        shown: dict[str, Any] = {**vars(self), "explains": list(self.explains), "evidence": list(self.evidence)}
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

    def shown(self) -> dict[str, str]:
        """Return the note as JSON."""
        return dict(vars(self))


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


def _lists(commands: Sequence[Arguments]) -> list[list[str]]:
    return [list(command) for command in commands]
