# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the test suite in parallel: ``suite.py test`` and ``suite.py test-all``.

``test`` runs lint, sanity and unit tests. At the same time, molecule creates the cluster in a lab, and the daily integration tests use
it. ``test-all`` runs all integration tests in three labs. If you run it again, it continues with the parts that have not passed with
the current files, also in another clone. The last line has the counts of all tests, in the format of pytest.
"""

from __future__ import annotations

import hashlib
import os
import re
import subprocess
import sys
import time
import xml.etree.ElementTree as ET
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from counts import report
from phases import CHECKOUT, Phase, Track, run
from record import Record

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
SLOWEST = 10
WITHOUT_LAB = ("sanity-all", "unit", "unit-newest", "properties", "browser", "lint")
# The longest files run first, so that all labs finish at about the same time. The others follow.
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
    """The phases of ``test``, in three lists that run at the same time. With two, a core would be idle while the lab waits for Docker."""
    on_the_lab = [make("lab-up", "lab"), make("molecule"), stories("daily", "tests/integration", "-m", "daily")]
    return [on_the_lab, [make("unit")], [make("sanity"), make("lint"), make("unit-newest")]]


def everything() -> list[Phase]:
    """All phases of ``test-all``. Each one creates what it needs on its lab."""
    files = [path.stem for path in sorted(STORIES.glob("test_*.py"))]
    files.sort(key=lambda name: LONGEST_STORIES.index(name) if name in LONGEST_STORIES else len(LONGEST_STORIES))
    return [
        make("firewall-matrix"),
        make("molecule-ha"),
        *(stories(name, f"tests/integration/{name}.py") for name in files),
        stories("contract", "tests/integration/contract", "-m", "lab"),
        stories("firewall-nftables", "tests/integration/firewall/test_nftables.py"),
        make("molecule"),
        *(make(target) for target in WITHOUT_LAB),
    ]


def version(command: Sequence[str]) -> str:
    """A hash of all files that can change the result of a command: those in git, and new files that are not ignored."""
    listed = subprocess.run(
        ["git", "-c", "safe.directory=*", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
        cwd=CHECKOUT,
        check=True,
        capture_output=True,
        text=True,
    ).stdout
    names = {name for name in listed.split("\0") if (CHECKOUT / name).is_file()}
    digest = hashlib.sha256()
    for name in sorted(names if command[-1] in WITHOUT_LAB else with_effect_on_a_lab(command, names)):
        digest.update(f"{name}\0{hashlib.sha256((CHECKOUT / name).read_bytes()).hexdigest()}\0".encode())
    return digest.hexdigest()[:16]


def with_effect_on_a_lab(command: Sequence[str], names: set[str]) -> set[str]:
    """Those of these files that can change the result of a command on a lab."""
    helpers = {name: found[1] or found[2] for name in names if (found := HELPER.fullmatch(name))}
    common = {name for name in names - helpers.keys() if not name.startswith(WITHOUT_EFFECT_ON_A_LAB) and not name.endswith(".md")}
    # this story runs the commands of the page
    common |= names & {"docs/get-started.md"} if "bare_hosts" in command[-1] else set()
    own = {name for name in names if name.startswith(tuple(word for word in command if word.startswith("tests/")))}
    while True:
        text = " ".join([*command, *((CHECKOUT / name).read_text(errors="replace") for name in own)])
        used = {name for name, word in helpers.items() if word in text}
        if used <= own:
            return common | own
        own |= used


def without_passed(phases: Iterable[Phase], versions: dict[str, str]) -> Iterator[Phase]:
    """The phases that have not passed with the current files. Adds their versions, since files can change while a phase runs."""
    for phase in phases:
        versions[phase.title] = version(phase.command)
        if RECORD.has_passed(phase.log.stem, versions[phase.title]):
            print(f"   passed  {phase.title}, in an earlier run with the same files")
        else:
            yield phase


def slowest(files: Iterable[Path]) -> list[str]:
    """One line for each of the slowest tests in all JUnit files."""
    cases = [case for path in files for case in ET.parse(path).getroot().iter("testcase")]
    cases.sort(key=lambda case: -float(case.get("time", 0)))
    return [f"{float(case.get('time', 0)):7.1f} s  {case.get('name')}" for case in cases[:SLOWEST]]


def tracks(which: str, environment: Mapping[str, str], versions: dict[str, str]) -> list[Track]:
    """The tracks: one lab and the phases without a lab, or three labs that share one queue, since each lab often waits for Docker."""
    if which == "test":
        return [Track(phases, environment) for phases in daily()]
    queue = without_passed(everything(), versions)
    return [Track(queue, {**environment, "LAB_NAME": f"{LAB_NAME}-{number}"}) for number in (1, 2, 3)]


def main(which: str) -> int:
    began = time.monotonic()
    if which == "test":
        for old in RESULTS.glob("*.xml"):
            old.unlink()
    failed: list[Phase] = []
    versions: dict[str, str] = {}
    for phase in run(sys.stdout, *tracks(which, {**os.environ, "LAB_NAME": LAB_NAME}, versions), keep_going=True):
        if phase.failed:
            failed.append(phase)
        if which != "test":
            RECORD.add(phase.log.stem, versions[phase.title], phase.failed, phase.log)
    for phase in failed:
        print(f"\n{phase.failure('it failed')}")
    files = sorted(RESULTS.glob("*.xml"))
    print("\nThe slowest tests", *slowest(files), sep="\n")
    if which != "test":
        print("\nFailures in all recorded runs", *(RECORD.failures(phase.log.stem for phase in everything()) or ["none"]), sep="\n")
    print(f"\n{time.monotonic() - began:7.1f} s  total")
    return 0 if report(files) and not failed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
