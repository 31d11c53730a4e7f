# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints parametrized tests as a table, with a row for each test, a column for each parameter, and the sum.

Usage: ``matrix.py RESULTS.xml...`` with JUnit files of pytest. A cell is ``ok``, ``FAILED`` or ``-`` (skipped, with the reason below the
table). The last line is ``N passed, M failed``. The exit status is 1 if a test failed, a file is missing, or no test ran.
"""

import re
import sys
import xml.etree.ElementTree as ET
from collections.abc import Sequence
from pathlib import Path

OK, FAILED, SKIPPED = "ok", "FAILED", "-"
_NAME = re.compile(r"test_(?P<test>\w+)\[(?P<parameter>[^\]]+)\]")


def read(paths: Sequence[Path]) -> tuple[dict[tuple[str, str], str], list[str]]:
    """The cells by test and parameter, and the reasons of skipped tests."""
    cells: dict[tuple[str, str], str] = {}
    reasons: list[str] = []
    for case in (each for path in paths for each in ET.parse(path).getroot().iter("testcase")):
        name = _NAME.fullmatch(case.get("name", ""))
        if name is None:
            continue
        key = (name["test"].replace("_", " "), name["parameter"])
        skipped = case.find("skipped")
        failed = case.find("failure") is not None or case.find("error") is not None
        if skipped is not None and not failed:
            reasons.append(f"{SKIPPED} {key[0]}, {key[1]}: {skipped.get('message', '')}")
        # a test that fails in its teardown is listed twice
        if cells.get(key) != FAILED:
            cells[key] = FAILED if failed else SKIPPED if skipped is not None else OK
    return cells, reasons


def table(cells: dict[tuple[str, str], str]) -> list[str]:
    """The lines of the table, with the tests and parameters in their original order."""
    tests, parameters = (list(dict.fromkeys(key[index] for key in cells)) for index in (0, 1))
    width = max((len(test) for test in tests), default=0)
    lines = [" ".join([" " * width, *(f" {parameter}" for parameter in parameters)])]
    for test in tests:
        row = [f" {cells.get((test, parameter), ''):<{len(parameter)}}" for parameter in parameters]
        lines.append(" ".join([f"{test:<{width}}", *row]).rstrip())
    return lines


def main(*paths: Path) -> int:
    missing = [path for path in paths if not path.exists()]
    cells, reasons = read([path for path in paths if path.exists()])
    outcomes = list(cells.values())
    print("\n".join([*table(cells), *reasons, *(f"no results: {path} is missing" for path in missing)]))
    print(f"{outcomes.count(OK)} passed, {outcomes.count(FAILED)} failed")
    return 0 if OK in outcomes and FAILED not in outcomes and not missing else 1


if __name__ == "__main__":
    sys.exit(main(*map(Path, sys.argv[1:])))
