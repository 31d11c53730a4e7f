# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a play leaves on the controller: its reports, its archives, and the tables that it prints."""

import json
import re
import tarfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .catalog import REPORTS, Play
from .observe import Record, flat

SENTENCES = ("cause", "detail", "details", "evidence", "expected", "explains", "fix", "impact", "packets", "seen")
"""The texts of a report, and the numbers that depend on the speed of the machine."""
VARYING = re.compile(r"(\w+(?:_seconds|_not_checked)(?:\{.*\})?) [\d.]+")
"""The metrics whose value depends on the time or on this machine."""


def on_controller(play: Play, project: Path, output: str) -> Record:
    """Return the subjects for the files in the folder `project`, and for the `output`."""
    record = {f"report {path.name}": _report(path) for path in (project / REPORTS).iterdir()}
    for archive in project.glob("swarm-backups/*.tar.gz"):
        with tarfile.open(archive) as opened:
            record["archive"] = [*opened.getnames(), *flat(json.load(opened.extractfile("manifest.json")))]
    if play.prints:
        rows = re.findall(rf"^{play.prints}$", output, re.MULTILINE)
        record["output"] = [re.sub(r"\d+ \w+ ago", "just now", " ".join(row.split())) for row in rows]
    return record


def _report(path: Path) -> list[str]:
    if path.suffix == ".json":
        return sorted(_rows(_without_sentences(json.loads(path.read_text()))))
    return [VARYING.sub(r"\1", line) for line in path.read_text().splitlines() if not line.startswith("#")]


def _rows(report: Any, name: str = "finding") -> Iterator[str]:
    """Yield one line for each row of a table, so that a further row does not change the others."""
    if isinstance(report, dict):
        for key, value in report.items():
            yield from _rows(value, key)
    elif isinstance(report, list):
        yield from (f"{name}: {', '.join(flat(row))}" for row in report if isinstance(row, dict))
    else:
        yield f"{name}={report}"


def _without_sentences(value: Any) -> Any:
    if isinstance(value, list):
        return [_without_sentences(inner) for inner in value]
    if isinstance(value, dict):
        return {key: _without_sentences(inner) for key, inner in value.items() if key not in SENTENCES}
    return value
