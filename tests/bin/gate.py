# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""``make test-release``: runs the parts that have not passed with this code and this Engine, and prints a table of all parts."""

import os
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET
from collections.abc import Iterator, Sequence
from pathlib import Path

from parts import MAKE, Part, phase
from passed_parts import LastRun, PassedParts, fingerprint, git
from phases import CHECKOUT, Phase, Track, run

PASSED, FAILED, DUE = "passed", "FAILED", "due"
PACKAGED = "of Debian"
PROGRESS_SECONDS = 300.0
STORY_LOGS = CHECKOUT / ".build" / "stories"


def engine_of(part: Part) -> str:
    """Return the version of the Engine that the lab of a part gets."""
    folder = os.environ.get("LAB_ENGINE")
    if part.has_packaged_engine or not folder:
        return PACKAGED
    answer = subprocess.run([Path(folder, "dockerd"), "--version"], check=True, capture_output=True, text=True).stdout
    return re.findall(r"version ([^,\s]+)", answer)[0]


def flaws(results: Path) -> list[str]:
    """Why a run of pytest without a failure proves nothing: a test was skipped, or a fixture has repeated something."""
    if not results.exists():
        return []
    tree = ET.parse(results)
    skipped = [f"a test was skipped: {skip.get('message')}" for skip in tree.iterfind(".//testcase/skipped")]
    return skipped + [str(repair.get("value")) for repair in tree.iterfind(".//property[@name='repair']")]


def environment_of(lab: str) -> dict[str, str]:
    """In a part that calls make, a LAB_NAME in MAKEFLAGS would win. make also exports each variable of its command line."""
    return {name: value for name, value in os.environ.items() if name != "MAKEFLAGS"} | {"LAB_NAME": lab}


def keep_logs(lab: str, target: Path) -> None:
    """Copy the logs of Ansible, which the next part on this lab replaces."""
    if (STORY_LOGS / lab).is_dir():
        shutil.copytree(STORY_LOGS / lab, target, symlinks=True)
        print(f"The logs of Ansible are in {target}.", flush=True)


class Gate:
    """Runs parts on labs with the names LAB_NAME-1, LAB_NAME-2 and so on."""

    def __init__(self, parts: Sequence[Part], record: PassedParts, lab_name: str) -> None:
        self._parts, self._record, self._lab_name = parts, record, lab_name

    def state(self, part: Part) -> str:
        last = self._record.last_run(part.name)
        if last is None or (last.fingerprint, last.engine) != (fingerprint(part.paths), engine_of(part)):
            return DUE
        return PASSED if last.passed else FAILED

    def run(self, chosen: Sequence[str], labs: int) -> bool:
        """Run the chosen parts, or else all that have not passed. Returns whether these have passed now."""
        by_name = {part.name: part for part in self._parts}
        parts = [by_name[name] for name in chosen] or self._remaining()
        print(f"Running {len(parts) if labs else 0} of {len(self._parts)} parts.", flush=True)
        queue = iter(parts)
        names = [f"{self._lab_name}-{number}" for number in range(1, labs + 1)]
        tracks = [Track(self._phases(queue, name), environment_of(name)) for name in names]
        for ended in run(sys.stdout, *tracks, keep_going=True, progress_every=PROGRESS_SECONDS):
            if ended.failed:
                print(ended.failure("it failed"), flush=True)
        print(f"\n{self.table()}")
        return all(self.state(part) == PASSED for part in parts)

    def table(self) -> str:
        rows = [("Part", "State", "Engine", "Minutes", "Commit")]
        states, seconds = [], 0.0
        for part in self._parts:
            states.append(self.state(part))
            if last := self._record.last_run(part.name):
                rows.append((part.name, states[-1], last.engine, f"{last.seconds / 60:.1f}", last.commit))
                seconds += last.seconds
            else:
                rows.append((part.name, states[-1], "", "", ""))
        width = max(len(row[0]) for row in rows)
        lines = [f"{name:<{width}}  {state:<6}  {engine:<9}  {minutes:>7}  {commit}" for name, state, engine, minutes, commit in rows]
        total = f"{states.count(PASSED)} of {len(states)} parts have passed. The last runs took {seconds / 60:.0f} minutes."
        return "\n".join([*map(str.rstrip, lines), total])

    def _remaining(self) -> list[Part]:
        """Failed parts come last, so that they do not hold up the others."""
        states = {part.name: self.state(part) for part in self._parts}
        return [part for state in (DUE, FAILED) for part in self._parts if states[part.name] == state]

    def _phases(self, queue: Iterator[Part], lab: str) -> Iterator[Phase]:
        """Yield the phases of one lab, each after the end of the one before."""
        earlier: Part | None = None
        for part in queue:
            if not (earlier and part.can_follow(earlier)):
                yield phase(f"remove-{lab}", *MAKE, "lab-down")
            running = part.phase()
            results, kept_logs = running.log.with_suffix(".xml"), running.log.with_suffix(".stories")
            results.unlink(missing_ok=True)
            for logs in (STORY_LOGS / lab, kept_logs):
                shutil.rmtree(logs, ignore_errors=True)
            files, commit = fingerprint(part.paths), git("describe", "--always", "--dirty", "--exclude=*").strip()
            yield running
            reasons = flaws(results)
            for reason in reasons:
                print(f"{part.name}: {reason}", flush=True)
            passed = not (running.failed or reasons)
            self._record.record(part.name, LastRun(passed, files, engine_of(part), running.seconds, commit))
            if not passed:
                keep_logs(lab, kept_logs)
            earlier = part if passed else None
        yield phase(f"remove-{lab}", *MAKE, "lab-down")
