# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remembers the last run of each part of ``make test-release``, and the files with which it ran."""

import hashlib
import json
import subprocess
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from pathlib import Path

from phases import CHECKOUT

SHIPPED = ("examples", "extensions", "inventories", "meta", "playbooks", "plugins", "roles")
HARNESS = ("tests/integration", "tests/lab", "tests/conftest.py", "requirements")
"""What all parts share, but for the stories in it."""


def git(*words: str) -> str:
    return subprocess.run(["git", "-c", "safe.directory=*", *words], cwd=CHECKOUT, check=True, capture_output=True, text=True).stdout


def fingerprint(paths: Sequence[str]) -> str:
    """Return a hash of the collection and of a part with these paths, as the files are in the checkout."""
    shared = [path for path in _files(HARNESS) if not path.match("test_*.py")]
    digest = hashlib.sha256()
    for path in sorted({*_files(SHIPPED), *shared, *_files(paths)}):
        if path.is_file() and path.suffix != ".md":
            digest.update(bytes(path.relative_to(CHECKOUT)) + hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()


def _files(patterns: Sequence[str]) -> list[Path]:
    listed = git("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *patterns)
    return [CHECKOUT / name for name in listed.split("\0")]


@dataclass(frozen=True)
class LastRun:
    passed: bool
    fingerprint: str
    engine: str
    seconds: float
    commit: str


@dataclass(frozen=True)
class PassedParts:
    """A folder with one file for each part."""

    folder: Path

    def last_run(self, part: str) -> LastRun | None:
        path = self.folder / f"{part}.json"
        return LastRun(**json.loads(path.read_text())) if path.exists() else None

    def record(self, part: str, run: LastRun) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        # an interruption must not leave half a file
        written = self.folder / f"{part}.new"
        written.write_text(json.dumps(asdict(run)))
        written.replace(self.folder / f"{part}.json")
