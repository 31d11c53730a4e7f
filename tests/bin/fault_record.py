# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The outcomes of a fault matrix that runs in several parts, or on several labs."""

import hashlib
import json
import math
import os
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict
from pathlib import Path

from fault_table import Fault, Outcome, totals
from passed_parts import git

INCOMPLETE = 2
"""The exit status of a part after which faults are left."""


def version() -> str:
    """A hash of what decides the outcomes. An interrupted matrix continues only with the same code, faults and Engine."""
    folders = ("--", "plugins", "roles", "playbooks", "tests/faults", "tests/lab")
    state = git("ls-tree", "HEAD", *folders) + git("diff", "HEAD", *folders) + os.environ.get("LAB_ENGINE", "")
    return hashlib.sha256(state.encode()).hexdigest()[:16]


class Record:
    """The outcomes of all faults with the current files, for runs on any lab. Each fault has a file, which also shows who examines it."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        folder.mkdir(parents=True, exist_ok=True)

    def take(self, fault: Fault) -> bool:
        """Whether this process is to examine a fault: no process has done it, or does it now."""
        file = self._folder / f"{fault.name}.json"
        try:
            with file.open("x", encoding="utf-8") as taken:
                taken.write(str(os.getpid()))
            return True
        except FileExistsError:
            process = file.read_text(encoding="utf-8")
        if process.isdigit() and not Path("/proc", process).exists():
            file.write_text(str(os.getpid()), encoding="utf-8")
            return True
        return False

    def add(self, outcome: Outcome) -> None:
        """Store an outcome."""
        (self._folder / f"{outcome.name}.json").write_text(json.dumps(asdict(outcome)), encoding="utf-8")

    def outcomes(self) -> list[Outcome]:
        """All outcomes until now, by name."""
        texts = [file.read_text(encoding="utf-8") for file in sorted(self._folder.glob("*.json"))]
        found = [json.loads(text) for text in texts if text.startswith("{")]
        return [Outcome(**{**each, "false": tuple(each["false"])}) for each in found]


def in_time(
    record: Record, faults: Sequence[Fault], minutes: float = math.inf, clock: Callable[[], float] = time.monotonic
) -> Iterator[Fault]:
    """The faults that no run has examined. None begins after these `minutes`."""
    until = clock() + 60 * minutes
    for fault in faults:
        if clock() < until and record.take(fault):
            yield fault


def conclude(record: Record, faults: Sequence[Fault], has_failed: Callable[[Outcome], bool]) -> int:
    """Print the failures of all parts, and the totals. Returns the exit status."""
    names = {fault.name for fault in faults}
    outcomes = [outcome for outcome in record.outcomes() if outcome.name in names]
    failures = [f"failed: {outcome}" for outcome in outcomes if has_failed(outcome)]
    left = len(names) - len(outcomes)
    print(*failures, *[f"{left} of {len(names)} faults are left. The same command continues."] * bool(left), totals(outcomes), sep="\n")
    return 1 if failures else INCOMPLETE * bool(left)
