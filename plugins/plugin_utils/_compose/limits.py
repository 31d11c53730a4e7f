# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The limits for the files of a stack. docs/deploy/stacks.md lists them.

Aliases, variables, `include`, `extends` and port ranges all repeat something, so a short file can stand for billions of values. Whatever
repeats something counts it. Time and memory are then linear in what is counted.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from .inserted import Inserted

MIB = 2**20
MAX_FILE = 10 * MIB
MAX_TEXT = 50 * MIB
MAX_VALUES = 500_000
MAX_NAME = 1024
MAX_NESTING = 100
"""Levels of lists and mappings. The other levels are lower, since all of them together must fit into Python's recursion limit."""
MAX_LEVELS = 50
"""Levels of `include`, of `extends`, and of variables in the default of a variable."""
MAX_DOCUMENTS = 1000
MAX_MESSAGES = 100
_EXPANDED = "with aliases, variables, env files, port ranges, `include` and `extends` expanded. Remove repetitions, or split the stack."


class OverLimit(Exception):
    """Ends the load. It is no SwarmError, since those are collected while the work continues."""


@dataclass
class Tally:
    """What the files of a project have used of the limits, and the messages about them. `unset` has the warnings about variables."""

    warnings: list[str] = field(default_factory=list)
    unset: list[str] = field(default_factory=list)
    mistakes: list[str] = field(default_factory=list)
    values: int = 0
    characters: int = 0
    documents: int = 0
    inserted_names: set[str] = field(default_factory=set, repr=False)
    """The names after dollar signs that Jinja has put into a template. Each can be the rest of a password."""
    inserted: dict[str, list[Inserted]] = field(default_factory=dict, repr=False)
    """The values with special characters that Jinja has put into each template."""
    absent: set[str] = field(default_factory=set, repr=False)
    """The unset variables that the Compose files use, also those with a default."""
    encrypted: set[str] = field(default_factory=set)
    """The files that are in the vault."""

    def count(self, where: object, values: int = 0, characters: int = 0, documents: int = 0) -> None:
        """Add to the totals. Raises OverLimit if the project is then too large."""
        self.values += values
        self.characters += characters
        self.documents += documents
        if self.values > MAX_VALUES:
            raise OverLimit(f"{where}: the stack has more than {MAX_VALUES} values, {_EXPANDED}")
        if self.characters > MAX_TEXT:
            raise OverLimit(f"{where}: the stack has more than {MAX_TEXT // MIB} MiB of text, {_EXPANDED}")
        if self.documents > MAX_DOCUMENTS:
            raise OverLimit(f"{where}: the stack has more than {MAX_DOCUMENTS} Compose files and YAML documents. Split the stack.")

    def count_copy(self, where: object, value: Any) -> None:
        """Count a value that is used once more, with all values in it."""
        self.count(where, 1, len(value) if isinstance(value, str) else 0)
        if isinstance(value, dict):
            self.count(where, characters=sum(map(len, value)))
        if isinstance(value, (dict, list)):
            children = value.values() if isinstance(value, dict) else value
            for child in children:
                self.count_copy(where, child)

    def mistake(self, message: str) -> None:
        """Record a mistake. Raises OverLimit with the first mistakes if there are too many."""
        if len(self.mistakes) == MAX_MESSAGES:
            raise OverLimit("\n".join([*self.mistakes, f"The files have more than these {MAX_MESSAGES} mistakes. Correct these first."]))
        self.mistakes.append(message)

    def warn(self, message: str, unset: bool = False) -> None:
        """Add a warning, once."""
        if len(self.warnings) >= MAX_MESSAGES:
            message = f"The Compose files have more warnings than the first {MAX_MESSAGES}. Correct these first."
            unset = False
        if message not in self.warnings:
            self.warnings.append(message)
            self.unset += [message] if unset else []
