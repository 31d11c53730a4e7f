# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the test counts of several JUnit files, and their sum in the format of pytest."""

import xml.etree.ElementTree as ET
from collections.abc import Iterable
from dataclasses import astuple, dataclass
from pathlib import Path

FAILURE_LINES, MESSAGE_LENGTH = 10, 600


@dataclass(frozen=True)
class Counts:
    failed: int = 0
    passed: int = 0
    skipped: int = 0
    errors: int = 0
    seconds: float = 0.0

    def __add__(self, other: Counts) -> Counts:
        return Counts(*(mine + theirs for mine, theirs in zip(astuple(self), astuple(other), strict=True)))

    def __str__(self) -> str:
        named = {"failed": self.failed, "passed": self.passed, "skipped": self.skipped, "errors": self.errors}
        counts = ", ".join(f"{count} {name}" for name, count in named.items() if count) or "no tests ran"
        return f"{counts} in {self.seconds:.2f}s"


def read(path: Path) -> Counts:
    """The counts of a file that pytest has written with ``--junitxml``."""
    total = Counts()
    for suite in ET.parse(path).getroot().iter("testsuite"):
        tests, failed, errors, skipped = (int(suite.get(key, 0)) for key in ("tests", "failures", "errors", "skipped"))
        passed = tests - failed - errors - skipped
        total += Counts(failed, passed, skipped, errors, float(suite.get("time", 0)))
    return total


def failures(path: Path) -> list[str]:
    """Each test of a file that has failed, with the end of its traceback and the start of its message."""
    lines = []
    for case in ET.parse(path).getroot().iter("testcase"):
        for failure in (*case.iter("failure"), *case.iter("error")):
            place = (failure.text or "").strip().rpartition("\n")[2]
            lines += [f"FAILED {case.get('name')} at {place}", f"  {' '.join(failure.get('message', '').split())[:MESSAGE_LENGTH]}"]
    return lines


def report(paths: Iterable[Path]) -> bool:
    """Print the counts. Returns whether each file has passed tests, and no test failed."""
    total, complete, failed = Counts(), True, []
    for path in paths:
        counts = read(path)
        complete = complete and counts.passed > 0
        total += counts
        failed += failures(path)
        print(f"{path.stem:<24} {counts}")
    # at the end, since CI can keep only the last lines
    for line in failed[:FAILURE_LINES]:
        print(line)
    print(f" {total} ".center(80, "="))
    return complete and total.passed > 0 and not total.failed and not total.errors
