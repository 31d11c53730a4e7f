# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a diagnosis returns: findings, and repairs that are safe on one host."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

Arguments = tuple[str, ...]
"""A program and its arguments, without a shell."""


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

    `id` is its row in docs/diagnose.md, `host` the host to repair (or "swarm"), and `subject` the object with the problem. `fix` is a
    command for this host, or an option of this collection. `explains` lists the other observations that have the same cause.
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

    @property
    def key(self) -> tuple[str, str, str]:
        """What identifies the same finding in another diagnosis."""
        return self.id, self.host, self.subject

    def shown(self) -> dict[str, Any]:
        """The finding as JSON."""
        shown: dict[str, Any] = {**vars(self), "explains": list(self.explains)}
        if self.repair:
            shown["repair"] = {name: _lists(commands) for name, commands in vars(self.repair).items()}
        return shown


def _lists(commands: Sequence[Arguments]) -> list[list[str]]:
    return [list(command) for command in commands]
