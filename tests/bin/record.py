# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The passes and the failures of the parts of ``make test-all``. Without the failures, a part that fails every third time looks green."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterable
from dataclasses import asdict, dataclass
from pathlib import Path


@dataclass(frozen=True)
class Outcome:
    """One run of a part. ``version`` is a hash of its files, and ``log`` the copy of the log of a failure."""

    version: str
    failed: bool
    log: str


@dataclass(frozen=True)
class Record:
    """A folder with a file for each part, which has a line for each run."""

    folder: Path

    def outcomes(self, part: str) -> list[Outcome]:
        path = self.folder / f"{part}.jsonl"
        return [Outcome(**json.loads(line)) for line in path.read_text().splitlines()] if path.exists() else []

    def add(self, part: str, version: str, failed: bool, log: Path) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        # the next run of the part overwrites its log
        kept = shutil.copy(log, self.folder / f"{part}-{len(self.outcomes(part)) + 1}.log") if failed else ""
        with (self.folder / f"{part}.jsonl").open("a") as lines:
            print(json.dumps(asdict(Outcome(version, failed, str(kept)))), file=lines)

    def has_passed(self, part: str, version: str) -> bool:
        """Whether the last run with these files has passed."""
        return [each.failed for each in self.outcomes(part) if each.version == version][-1:] == [False]

    def failures(self, parts: Iterable[str]) -> list[str]:
        """A line for each part that has ever failed."""
        lines = []
        for part in parts:
            outcomes = self.outcomes(part)
            if logs := [each.log for each in outcomes if each.failed]:
                lines.append(f"{part:<28} {len(logs)} of {len(outcomes)} runs, last log: {logs[-1]}")
        return lines
