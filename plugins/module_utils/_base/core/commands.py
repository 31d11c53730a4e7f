# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Commands and changes of files as values, which a plan can hold and show."""

from __future__ import annotations

import shlex
from dataclasses import dataclass
from typing import Union

from .errors import CommandFailed


@dataclass(frozen=True)
class Command:
    """A program that runs without a shell. `stdin` is its input."""

    argv: tuple[str, ...]
    stdin: str = ""

    def __str__(self) -> str:
        lines = self.stdin.count("\n")
        return shlex.join(self.argv) + (f" <<< {lines} lines" if lines else "")


@dataclass(frozen=True)
class WriteFile:
    """A file with its new content."""

    path: str
    text: str

    def __str__(self) -> str:
        return f"write {self.path}"


@dataclass(frozen=True)
class RemoveFile:
    """A file to remove, if it exists."""

    path: str

    def __str__(self) -> str:
        return f"remove {self.path}"


@dataclass(frozen=True)
class RemoveFolder:
    """A folder to remove if it is empty."""

    path: str

    def __str__(self) -> str:
        return f"remove {self.path} if it is empty"


@dataclass(frozen=True)
class Work:
    """Work on the host itself, in place of an Engine call."""

    description: str

    def __str__(self) -> str:
        return self.description


Action = Union[Command, WriteFile, RemoveFile, RemoveFolder]


@dataclass(frozen=True)
class Commands:
    """The actions of one step, in their order."""

    actions: tuple[Action, ...]

    def __str__(self) -> str:
        return "; ".join(str(action) for action in self.actions)


@dataclass(frozen=True)
class Finished:
    """The result of a program."""

    status: int
    output: str
    errors: str


def failed(command: Command, done: Finished) -> CommandFailed:
    """Return the error of a failed program, with its last output."""
    lines = (done.errors.strip() or done.output.strip() or "no output").splitlines()
    return CommandFailed(f"`{command}` failed (status {done.status}): {' '.join(lines[-3:])}")
