# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the parts of ``make test``, ``make check``, ``make test-release`` and ``make test-all`` in parallel.

The last line has the counts of all tests, in the format of pytest.
"""

import argparse
import os
import re
import subprocess
import sys
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable, Iterable, Sequence
from itertools import chain
from pathlib import Path

from counts import read, report
from passed_parts import FAILED, PASSED, PassedParts
from phases import CHECKOUT, Phase, Track, run

RESULTS = CHECKOUT / ".build" / "results"
LAB_NAME = os.environ.get("LAB_NAME") or "test"
STORIES = CHECKOUT / "tests" / "integration"
REMOVES_THE_CLUSTER = re.compile(r'\b(bare: None|building: list)|"(bare|building)"')
"""The fixtures of a story after which the next one must build the cluster again."""
STARTS_A_LAB = re.compile(r'"up",|\brent\(|OWN_LAB')
"""What the file of a story has if it starts a lab of its own."""
SLOWEST = 10
PROGRESS_SECONDS = 30.0
BESIDE_A_LAB = 5
"""The niceness of the phases without a lab. They can use all cores later, but the lab takes one step after the other."""
WITHOUT_LAB = (
    "sanity",
    "unit",
    "unit-playbooks",
    "plays",
    "properties",
    "browser",
    "lint",
    "docs",
    "galaxy-import",
)

SCENARIOS = tuple(sorted(path.parent.name for path in CHECKOUT.glob("molecule/*/molecule.yml")))

SSH_ROLLBACK = ("firewall/test_rollback.py", "test_a_host_without_ssh_restores_its_previous_rules[iptables]")
"""It starts a lab with one node, and changes its firewall."""
EACH_PLAYBOOK = ("test_credentials.py",)
"""It leaves packages and an edge on the hosts, which those of a first run do not have."""
TAGS_AND_ROLES_ALONE = ("test_alone.py",)
"""It builds a swarm without services, and changes its members."""
WITH_NEW_CLUSTERS = (
    ("test_before_change.py", "test_a_stack_cannot_take_ssh"),
    ("test_first_run.py",),
)
"""The stories of a release that begin without a swarm. Each is a file, with the names of its tests if not all of them run."""
AFTER_THE_FIRST_RUN = (
    ("test_life.py",),
    ("test_data_stays.py", "test_a_killed_reboot_returns_data_containers_and_a_paused_node"),
)
"""The stories that use the cluster of test_first_run.py."""
ON_ONE_CLUSTER = (
    (
        # The credentials and the takeover have the drill, the dump and the undo, and the sweeps have the failures.
        "test_volume_backups.py",
        "test_site_installs_the_timers_and_shows_no_credentials",
        "test_a_worker_backs_up_and_a_killed_backup_ends_its_pause",
        "test_a_killed_move_is_completed_by_the_next_run",
        "test_a_restore_onto_another_node_keeps_what_it_replaces",
        "test_a_volume_on_a_disk_is_moved_and_site_restores_it_after_its_loss",
        "test_site_keeps_the_data_that_a_node_has_and_pins_the_service_there",
    ),
    ("test_trace.py",),
    ("test_new_ports.py",),
    ("test_macvlan_changes.py",),
    (
        "test_network_replacement.py",
        "test_a_client_and_its_server_lose_requests_only_to_the_engines_race",
        "test_a_refusal_lists_the_services_on_the_network",
    ),
    ("test_ingress.py", "test_the_role_replaces_the_network_while_a_client_works"),
    ("test_package_upgrade.py",),
)
"""The stories that use the cluster of molecule/default."""
ON_THEIR_OWN_LABS = (
    ("test_container_scenario.py",),
    ("test_stock_hosts.py",),
    ("test_lives.py",),
    ("test_changes.py",),
    ("test_drawn.py",),
    ("test_guard.py",),
    ("test_flushes.py",),
    ("test_takeover.py",),
    ("test_takeover_firewalld.py",),
    ("test_failed_cutover.py",),
    ("test_source_addresses.py",),
)
"""The next free lab takes each of these."""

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


def make(target: str, title: str = "", niceness: int = 0) -> Phase:
    """A phase that runs a target of the Makefile."""
    return Phase(title or target, ["make", "--no-print-directory", target], RESULTS / f"{target}.log", niceness=niceness)


def topologies() -> list[Phase]:
    """The scenarios of molecule but default. Each replaces the lab with one of its own size, and removes it."""
    phases = []
    for name in SCENARIOS:
        if name != "default":
            command = ["make", "--no-print-directory", "molecule", f"SCENARIO={name}"]
            phases.append(Phase(f"molecule: {name}", command, RESULTS / f"molecule-{name}.log"))
    return phases


def stories(name: str, *selection: str) -> Phase:
    """A phase that runs integration tests. ``selection`` are the arguments for pytest."""
    pytest = [str(Path(sys.executable).with_name("pytest")), f"--junitxml={RESULTS / name}.xml"]
    return Phase(f"integration tests: {name}", [*pytest, *selection], RESULTS / f"{name}.log")


def contract() -> Phase:
    """The contract tests with the real Engine. They take node1 out of its swarm."""
    return stories("contract", "tests/integration/contract", "-m", "lab")


def daily() -> list[list[Phase]]:
    """The phases of ``test``, in two lists that run at the same time."""
    on_the_lab = [make("lab-up", "lab"), make("molecule"), stories("test_life", "tests/integration/test_life.py")]
    # the lab ends before the unit tests
    return [[*on_the_lab, make("lint-quick")], [make("unit", niceness=BESIDE_A_LAB)]]


def slow() -> list[list[Phase]]:
    """The phases of ``check``, in two lists that run at the same time."""
    others = ("lint", "sanity", "plays", "docs", "galaxy-import")
    return [[make("unit-playbooks")], [make(target) for target in others]]


def everything() -> list[Phase]:
    """All phases of ``test-all``. Each one creates what it needs on its lab."""
    files = [path.stem for path in sorted(STORIES.glob("test_*.py"))]
    files.sort(key=lambda name: LONGEST_STORIES.index(name) if name in LONGEST_STORIES else len(LONGEST_STORIES))
    # so each lab builds the cluster once for all stories that keep it
    files.sort(key=lambda name: not REMOVES_THE_CLUSTER.search((STORIES / f"{name}.py").read_text()))
    # these run first, so that the nodes of an idle lab do not take their time
    own_labs = [name for name in files if STARTS_A_LAB.search((STORIES / f"{name}.py").read_text())]
    return [
        *(stories(name, f"tests/integration/{name}.py") for name in own_labs),
        *topologies(),
        make("firewall-matrix"),
        *(stories(name, f"tests/integration/{name}.py") for name in files if name not in own_labs),
        contract(),
        stories("test_nftables", "tests/integration/firewall/test_nftables.py"),
        make("molecule"),
        *(make(target, niceness=BESIDE_A_LAB) for target in WITHOUT_LAB),
    ]


def git(*words: str) -> str:
    return subprocess.run(["git", "-c", "safe.directory=*", *words], cwd=CHECKOUT, check=True, capture_output=True, text=True).stdout


def release() -> list[Iterable[Phase]]:
    """The phases of ``test-release`` for each lab. Both end with one queue, so that they finish at about the same time."""

    def story(selection: Sequence[str]) -> Phase:
        file, *tests = selection
        path = f"tests/integration/{file}"
        return stories(Path(file).stem, *([f"{path}::{test}" for test in tests] or [path]))

    def lab_down(name: str) -> Phase:
        return Phase(f"remove the lab: {name}", ["make", "--no-print-directory", "lab-down"], RESULTS / f"lab-down-{name}.log")

    alone = [story(SSH_ROLLBACK), contract(), story(EACH_PLAYBOOK), story(TAGS_AND_ROLES_ALONE)]
    on_new_labs = chain.from_iterable((phase, lab_down(phase.log.stem)) for phase in alone)
    queue = map(story, ON_THEIR_OWN_LABS)
    return [
        chain(on_new_labs, map(story, WITH_NEW_CLUSTERS + AFTER_THE_FIRST_RUN), [lab_down("first-run")], queue),
        chain(topologies(), [make("molecule")], map(story, ON_ONE_CLUSTER), [lab_down("molecule")], queue),
    ]


def clean_commit() -> str:
    """The commit of the checkout. Ends the program if a file differs from it."""
    if changes := git("status", "--porcelain"):
        sys.exit(f"A release is tested on a clean commit. Commit or remove these changes:\n{changes}")
    return git("rev-parse", "--short", "HEAD").strip()


def flaws(files: Iterable[Path]) -> list[str]:
    """Why a run without a failure proves no release: a test was skipped, or a fixture has repeated something."""
    found = []
    for path in files:
        tree = ET.parse(path)
        found += [f"{path.stem}: {case.get('name')} was skipped" for case in tree.iterfind(".//testcase[skipped]")]
        found += [f"{path.stem}: {repair.get('value')}" for repair in tree.iterfind(".//property[@name='repair']")]
    return found


def slowest(files: Iterable[Path]) -> list[str]:
    """One line for each of the slowest tests in all JUnit files."""
    cases = [case for path in files for case in ET.parse(path).getroot().iter("testcase")]
    cases.sort(key=lambda case: -float(case.get("time", 0)))
    return [f"{float(case.get('time', 0)):7.1f} s  {case.get('name')}" for case in cases[:SLOWEST]]


def passed_parts() -> PassedParts:
    return PassedParts(RESULTS / "parts")


def current_commit() -> str:
    commit = git("rev-parse", "--short", "HEAD").strip()
    return f"{commit} with changes" if git("status", "--porcelain") else commit


def recorder() -> Callable[[Phase], None]:
    """Return a function that records the end of a phase, if that is a whole part of ``test-all``."""
    commands = [phase.command for phase in everything()]
    at_start = current_commit()

    def record(phase: Phase) -> None:
        if phase.command not in commands:
            return
        part, results = phase.log.stem, phase.log.with_suffix(".xml")
        counts = read(results) if results.exists() else None
        # pytest also succeeds if it skips all tests
        if phase.failed or (counts and not counts.passed):
            passed_parts().record(part, FAILED)
            return
        commit = current_commit()
        if commit != at_start:
            commit = f"{at_start} to {commit}"
        if counts and counts.skipped:
            commit += f", {counts.skipped} skipped"
        passed_parts().record(part, PASSED, commit)

    return record


def run_lists(lists: Sequence[Iterable[Phase]], own_labs: bool = False, record: Callable[[Phase], None] | None = None) -> bool:
    """Run lists of phases at the same time, with ``own_labs`` each on its lab. Returns whether all have passed."""
    began = time.monotonic()
    for old in RESULTS.glob("*.xml"):
        old.unlink()
    tracks = []
    for number, phases in enumerate(lists, start=1):
        tracks.append(Track(phases, {**os.environ, "LAB_NAME": f"{LAB_NAME}-{number}" if own_labs else LAB_NAME}))
    ended = []
    for phase in run(sys.stdout, *tracks, keep_going=True, progress_every=PROGRESS_SECONDS):
        ended.append(phase)
        if record:
            record(phase)
    if record:
        print(f"\n{table_of_parts()}")
    return summarize(ended, began)


def all_parts() -> dict[str, Phase]:
    return {phase.log.stem: phase for phase in everything()}


def table_of_parts() -> str:
    return passed_parts().table(list(all_parts()))


def run_all(chosen: Sequence[str], labs: int, again: bool = False) -> bool:
    """Run the chosen parts, or else those that have not passed in this round. After a complete round, a new one begins."""
    phases, passed = all_parts(), passed_parts()
    names = list(phases)
    if again or not (chosen or passed.remaining(names)):
        passed.begin_round(names)
    parts = chosen or passed.remaining(names)
    print(f"Running {len(parts)} of {len(names)} parts.")
    queue = (phases[part] for part in parts)
    return run_lists([queue] * labs, own_labs=True, record=recorder())


def run_release() -> bool:
    """Return whether all phases of a release have passed at their first attempt, on one commit."""
    commit = clean_commit()
    passed = run_lists(release(), own_labs=True, record=recorder())
    reasons = flaws(sorted(RESULTS.glob("*.xml")))
    if clean_commit() != commit:
        reasons.append("The commit has changed during the run.")
    passed = passed and not reasons
    print(*reasons, f"Commit {commit} has {'passed' if passed else 'NOT passed'} the tests of a release.", sep="\n")
    return passed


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
    parser.add_argument("target", choices=("test", "check", "test-release", "test-all", "test-parts"))
    parser.add_argument("parts", nargs="*", help="parts of test-all, such as test_networks (default: the remaining ones)")
    parser.add_argument("--again", action="store_true", help="begin a new round of test-all")
    parser.add_argument("--labs", type=int, default=2)
    arguments = parser.parse_intermixed_args()
    if arguments.target == "test":
        return run_lists(daily())
    if arguments.target == "check":
        return run_lists(slow(), record=recorder())
    if arguments.target == "test-release":
        return run_release()
    if arguments.target == "test-parts":
        print(table_of_parts())
        return True
    phases = all_parts()
    for part in arguments.parts:
        if part not in phases:
            parser.error(f"there is no part {part}. Use {', '.join(phases)}.")
    return run_all(arguments.parts, arguments.labs, arguments.again)


if __name__ == "__main__":
    sys.exit(0 if main() else 1)
