# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remembers on which commit each part of ``make test-all`` last passed, and which parts the current round must still run."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

DUE, FAILED, PASSED = "due", "FAILED", "passed"


@dataclass(frozen=True)
class PassedParts:
    """A folder with one file for each part, so that several targets can write at the same time."""

    folder: Path

    def state(self, part: str) -> str:
        return self._read(part)[0]

    def record(self, part: str, state: str, commit: str = "") -> None:
        """Set the state of a part. Without ``commit``, that of its last pass stays."""
        text = f"{state}\n{commit or self._read(part)[1]}\n"
        self.folder.mkdir(parents=True, exist_ok=True)
        (self.folder / part).write_text(text)

    def begin_round(self, parts: Sequence[str]) -> None:
        for part in parts:
            self.record(part, DUE)

    def remaining(self, parts: Sequence[str]) -> list[str]:
        """The parts that have not passed in this round. Failed ones come last, so that they do not hold up the others."""
        return [part for state in (DUE, FAILED) for part in parts if self.state(part) == state]

    def table(self, parts: Sequence[str]) -> str:
        rows = [("Part", "State", "Last passed on"), *((part, *self._read(part)) for part in parts)]
        width = max(len(row[0]) for row in rows)
        return "\n".join(f"{part:<{width}}  {state:<6}  {commit}" for part, state, commit in rows)

    def _read(self, part: str) -> tuple[str, str]:
        try:
            state, commit = (self.folder / part).read_text().splitlines()
        except FileNotFoundError, ValueError:
            return DUE, "never"
        return state, commit
