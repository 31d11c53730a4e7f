# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the parts of ``make test``, ``make check`` and ``make test-all`` in parallel.

``test-all`` records each part. If you run it again, it continues with the parts that have not passed with the current files, also in
another clone. The last line has the counts of all tests, in the format of pytest.
"""

from __future__ import annotations

import argparse
import hashlib
import os
import re
import subprocess
import sys
import time
import xml.etree.ElementTree as ET
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from counts import read, report
from phases import CHECKOUT, Phase, Track, run
from record import Outcome, Record

RESULTS = CHECKOUT / ".build" / "results"
RECORD = Record(Path(os.environ.get("MESHWORK_LAB_CACHE") or "/var/cache/meshwork-lab") / "runs")
WITHOUT_EFFECT_ON_A_LAB = (
    *("docs/", "changelogs/", "tests/unit/", "tests/browser/", "tests/faults/", "LICENSE", "CHANGELOG.rst"),
    *("tests/integration/test_", "tests/integration/contract/"),
)
"""Files that do not change the result of a test on a lab, unless they are the test itself."""
HELPER = re.compile(r"tests/integration/(?:stories/(?!machines|playing|__)(\w+)\.py|(adopt|firewall)/.*)")
"""Files that only some parts use. These parts have the name in their command or in one of their files."""
LAB_NAME = os.environ.get("LAB_NAME") or "test"
STORIES = CHECKOUT / "tests" / "integration"
REMOVES_THE_CLUSTER = re.compile(r'\b(bare: None|building: list)|"(bare|building)"')
"""The fixtures of a story after which the next one must build the cluster again."""
STARTS_A_LAB = '"up",'
"""What the file of a story has if it starts a lab of its own."""
SLOWEST = 10
WITHOUT_LAB = ("sanity-all", "unit", "unit-playbooks", "unit-newest", "properties", "browser", "lint", "docs")

# The longest files run early, so that all labs finish at about the same time.
LONGEST_STORIES = (
    "test_backup",
    "test_engine",
    "test_network_replacement",
    "test_maintenance",
    "test_ingress",
    "test_node_upgrade",
    "test_credentials",
    "test_adopt",
    "test_containers",
    "test_states",
    "test_services",
    "test_addresses",
)


def make(target: str, title: str = "") -> Phase:
    """A phase that runs a target of the Makefile."""
    return Phase(title or target, ["make", "--no-print-directory", target], RESULTS / f"{target}.log")


def stories(name: str, *selection: str) -> Phase:
    """A phase that runs integration tests. ``selection`` are the arguments for pytest."""
    pytest = [str(Path(sys.executable).with_name("pytest")), f"--junitxml={RESULTS / name}.xml"]
    return Phase(f"integration tests: {name}", [*pytest, *selection], RESULTS / f"{name}.log")


def daily() -> list[list[Phase]]:
    """The phases of ``test``, in two lists that run at the same time."""
    on_the_lab = [make("lab-up", "lab"), make("molecule"), stories("test_life", "tests/integration/test_life.py")]
    return [on_the_lab, [make("lint-quick"), make("unit")]]


def slow() -> list[list[Phase]]:
    """The phases of ``check``, in two lists that run at the same time."""
    return [[make("unit-playbooks"), make("unit-newest")], [make("lint"), make("sanity"), make("docs")]]


def everything() -> list[Phase]:
    """All phases of ``test-all``. Each one creates what it needs on its lab."""
    files = [path.stem for path in sorted(STORIES.glob("test_*.py"))]
    files.sort(key=lambda name: LONGEST_STORIES.index(name) if name in LONGEST_STORIES else len(LONGEST_STORIES))
    # so each lab builds the cluster once for all stories that keep it
    files.sort(key=lambda name: not REMOVES_THE_CLUSTER.search((STORIES / f"{name}.py").read_text()))
    # these run first, so that the nodes of an idle lab do not take their time
    own_labs = [name for name in files if STARTS_A_LAB in (STORIES / f"{name}.py").read_text()]
    return [
        *(stories(name, f"tests/integration/{name}.py") for name in own_labs),
        make("molecule-ha"),
        make("firewall-matrix"),
        *(stories(name, f"tests/integration/{name}.py") for name in files if name not in own_labs),
        stories("contract", "tests/integration/contract", "-m", "lab"),
        stories("firewall-nftables", "tests/integration/firewall/test_nftables.py"),
        make("molecule"),
        *(make(target) for target in WITHOUT_LAB),
    ]


def git(*words: str) -> str:
    return subprocess.run(["git", "-c", "safe.directory=*", *words], cwd=CHECKOUT, check=True, capture_output=True, text=True).stdout


def version(command: Sequence[str]) -> str:
    """A hash of all files that can change the result of a command: those in git, and new files that are not ignored."""
    listed = git("ls-files", "-z", "--cached", "--others", "--exclude-standard")
    names = {name for name in listed.split("\0") if (CHECKOUT / name).is_file()}
    digest = hashlib.sha256()
    if command[-1] not in WITHOUT_LAB:
        digest.update(os.environ.get("LAB_ENGINE", "").encode())
    for name in sorted(names if command[-1] in WITHOUT_LAB else with_effect_on_a_lab(command, names)):
        digest.update(f"{name}\0{hashlib.sha256((CHECKOUT / name).read_bytes()).hexdigest()}\0".encode())
    return digest.hexdigest()[:16]


def with_effect_on_a_lab(command: Sequence[str], names: set[str]) -> set[str]:
    """Those of these files that can change the result of a command on a lab."""
    helpers = {name: found[1] or found[2] for name in names if (found := HELPER.fullmatch(name))}
    common = {name for name in names - helpers.keys() if not name.startswith(WITHOUT_EFFECT_ON_A_LAB) and not name.endswith(".md")}
    # stories run the commands of these pages
    common |= names & {"docs/get-started.md"} if "bare_hosts" in command[-1] else set()
    common |= names & {"docs/emergencies.md"}
    own = {name for name in names if name.startswith(tuple(word for word in command if word.startswith("tests/")))}
    while True:
        text = " ".join([*command, *((CHECKOUT / name).read_text(errors="replace") for name in own)])
        used = {name for name, word in helpers.items() if word in text}
        if used <= own:
            return common | own
        own |= used


def without_passed(phases: Iterable[Phase], started: dict[str, Outcome]) -> Iterator[Phase]:
    """The phases that have not passed with the current files. Notes their versions in ``started``, since files can change meanwhile."""
    for phase in phases:
        current = version(phase.command)
        if RECORD.has_passed(phase.log.stem, current):
            print(f"   passed  {phase.title}, in an earlier run with the same files")
            continue
        commit = git("describe", "--always", "--dirty", "--exclude=*").strip()
        started[phase.title] = Outcome(current, failed=False, commit=commit)
        phase.log.with_suffix(".xml").unlink(missing_ok=True)
        yield phase


def outcome_of(phase: Phase, started: Outcome) -> Outcome:
    """The outcome of a phase that has ended. pytest also exits with 0 if it has skipped all tests."""
    outcome = replace(started, failed=phase.failed, seconds=round(phase.seconds, 1))
    junit = phase.log.with_suffix(".xml")
    if not junit.exists():
        return replace(outcome, skipped=phase.log.read_text(errors="replace").startswith("Skipped:"))
    engines = {entry.get("value", "") for entry in ET.parse(junit).iterfind(".//property[@name='engine']")}
    return replace(outcome, skipped=not read(junit).passed, engine=" ".join(sorted(engines)))


def slowest(files: Iterable[Path]) -> list[str]:
    """One line for each of the slowest tests in all JUnit files."""
    cases = [case for path in files for case in ET.parse(path).getroot().iter("testcase")]
    cases.sort(key=lambda case: -float(case.get("time", 0)))
    return [f"{float(case.get('time', 0)):7.1f} s  {case.get('name')}" for case in cases[:SLOWEST]]


def run_lists(lists: list[list[Phase]]) -> bool:
    """Run lists of phases at the same time. Returns whether all have passed."""
    began = time.monotonic()
    for old in RESULTS.glob("*.xml"):
        old.unlink()
    tracks = [Track(phases, {**os.environ, "LAB_NAME": LAB_NAME}) for phases in lists]
    return summarize(list(run(sys.stdout, *tracks, keep_going=True)), began)


def run_recorded(phases: list[Phase], labs: int) -> bool:
    """Run the phases that have not passed yet, on labs that share one queue. Returns whether all have passed."""
    began = time.monotonic()
    started: dict[str, Outcome] = {}
    queue = without_passed(phases, started)
    tracks = [Track(queue, {**os.environ, "LAB_NAME": f"{LAB_NAME}-{number + 1}"}) for number in range(labs)]
    ended = []
    for phase in run(sys.stdout, *tracks, keep_going=True):
        RECORD.add(phase.log.stem, outcome_of(phase, started[phase.title]), phase.log)
        ended.append(phase)
    parts = [phase.log.stem for phase in phases]
    print("\nThe last run of each part", *map(RECORD.last_run, parts), sep="\n")
    print("\nFailures in all recorded runs", *(RECORD.failures(parts) or ["none"]), sep="\n")
    summarize(ended, began)
    return all(RECORD.outcomes(part)[-1].result == "passed" for part in parts)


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
    return report(files) and not failed


def main() -> bool:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target", choices=("test", "check", "test-all"))
    parser.add_argument("parts", nargs="*", help="parts of test-all, such as test_networks (default: all)")
    parser.add_argument("--labs", type=int, default=2)
    arguments = parser.parse_intermixed_args()
    if arguments.target == "test":
        return run_lists(daily())
    if arguments.target == "check":
        return run_lists(slow())
    phases = {phase.log.stem: phase for phase in everything()}
    for part in arguments.parts:
        if part not in phases:
            parser.error(f"there is no part {part}. Use {', '.join(phases)}.")
    return run_recorded([phases[part] for part in arguments.parts or phases], arguments.labs)


if __name__ == "__main__":
    sys.exit(0 if main() else 1)
