# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The passes and the failures of the parts of ``make test-all``. Without the failures, a part that fails every third time looks green."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterable
from dataclasses import asdict, dataclass, replace
from pathlib import Path


@dataclass(frozen=True)
class Outcome:
    """One run of a part. ``version`` is a hash of its files, and ``log`` the copy of the log of a failure.

    A part is ``skipped`` if none of its tests has run. ``engine`` has the versions of Docker on the lab of a story.
    """

    version: str
    failed: bool
    log: str = ""
    skipped: bool = False
    seconds: float = 0.0
    commit: str = ""
    engine: str = ""

    @property
    def result(self) -> str:
        if self.failed:
            return "failed"
        return "skipped" if self.skipped else "passed"


@dataclass(frozen=True)
class Record:
    """A folder with a file for each part, which has a line for each run."""

    folder: Path

    def outcomes(self, part: str) -> list[Outcome]:
        path = self.folder / f"{part}.jsonl"
        return [Outcome(**json.loads(line)) for line in path.read_text().splitlines()] if path.exists() else []

    def add(self, part: str, outcome: Outcome, log: Path) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        # the next run of the part overwrites its log
        kept = shutil.copy(log, self.folder / f"{part}-{len(self.outcomes(part)) + 1}.log") if outcome.failed else ""
        with (self.folder / f"{part}.jsonl").open("a") as lines:
            print(json.dumps(asdict(replace(outcome, log=str(kept)))), file=lines)

    def has_passed(self, part: str, version: str) -> bool:
        """Whether the last run with these files has passed."""
        outcomes = [outcome for outcome in self.outcomes(part) if outcome.version == version]
        return bool(outcomes) and outcomes[-1].result == "passed"

    def last_run(self, part: str) -> str:
        """A line with the result, the duration, the commit and the Engine of the last run of a part."""
        last = self.outcomes(part)[-1]
        return f"{part:<28} {last.result:<8}{last.seconds:6.0f} s  {last.commit}  {last.engine}".rstrip()

    def failures(self, parts: Iterable[str]) -> list[str]:
        """A line for each part that has ever failed."""
        lines = []
        for part in parts:
            outcomes = self.outcomes(part)
            if logs := [each.log for each in outcomes if each.failed]:
                lines.append(f"{part:<28} {len(logs)} of {len(outcomes)} runs, last log: {logs[-1]}")
        return lines
