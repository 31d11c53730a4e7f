# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the parts of ``make test``, ``make check`` and ``make test-release`` in parallel.

For the first two, the last line has the counts of all tests, in the format of pytest.
"""

import argparse
import os
import sys
import time
import xml.etree.ElementTree as ET
from collections.abc import Iterable, Sequence
from pathlib import Path

import parts
from counts import report
from gate import Gate
from parts import RESULTS
from passed_parts import PassedParts
from phases import Phase, Track, run

LAB_NAME = os.environ.get("LAB_NAME") or "test"
SLOWEST = 10
PROGRESS_SECONDS = 30.0


def slowest(files: Iterable[Path]) -> list[str]:
    """One line for each of the slowest tests in all JUnit files."""
    cases = [case for path in files for case in ET.parse(path).getroot().iter("testcase")]
    cases.sort(key=lambda case: -float(case.get("time", 0)))
    return [f"{float(case.get('time', 0)):7.1f} s  {case.get('name')}" for case in cases[:SLOWEST]]


def run_lists(lists: Sequence[Iterable[Phase]]) -> bool:
    """Run lists of phases at the same time. Returns whether all have passed."""
    began = time.monotonic()
    for old in RESULTS.glob("*.xml"):
        old.unlink()
    tracks = [Track(phases, {**os.environ, "LAB_NAME": LAB_NAME}) for phases in lists]
    return summarize(list(run(sys.stdout, *tracks, keep_going=True, progress_every=PROGRESS_SECONDS)), began)


def summarize(ended: list[Phase], began: float) -> bool:
    """Print the failures and the counts of all tests. Returns whether nothing has failed."""
    failed = [phase for phase in ended if phase.failed]
    for phase in failed:
        print(f"\n{phase.failure('it failed')}")
    files = sorted(RESULTS.glob("*.xml"))
    print("\nThe slowest tests", *slowest(files), sep="\n")
    for path in files:
        for repair in ET.parse(path).iterfind(".//property[@name='repair']"):
            print(f"{path.stem}: {repair.get('value')}")
    print(f"\n{time.monotonic() - began:7.1f} s  total")
    # parts such as lint have no tests to count
    return (not files or report(files)) and not failed


def main() -> bool:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target", choices=("test", "check", "test-release"))
    parser.add_argument("parts", nargs="*", help="only these parts, such as test_networks or sanity")
    parser.add_argument("--labs", type=int, default=2)
    arguments = parser.parse_intermixed_args()
    if arguments.target == "test-release":
        names = [part.name for part in parts.of_release()]
    else:
        lists = parts.of_test() if arguments.target == "test" else parts.of_check()
        names = [phase.title for phases in lists for phase in phases]
    for name in arguments.parts:
        if name not in names:
            parser.error(f"there is no part {name}. Use {', '.join(names)}.")
    if arguments.target == "test-release":
        return Gate(parts.of_release(), PassedParts(RESULTS / "parts"), LAB_NAME).run(arguments.parts, arguments.labs)
    chosen = arguments.parts or [name for name in names if name not in parts.ONLY_BY_NAME]
    return run_lists([[phase for phase in phases if phase.title in chosen] for phases in lists])


if __name__ == "__main__":
    sys.exit(0 if main() else 1)
