# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Injects faults into a swarm on the lab, and checks that `doctor` names them and that `mend` repairs them: ``make fault-matrix``.

Usage: ``fault_matrix.py [--no-mend|--replay] [FAULT...]``, or ``fault_matrix.py inject|undo FAULT``, with the names or IDs in
tests/faults/faults.yml. ``F28+F49`` injects two faults at once. Without a FAULT, all of them run, and an interrupted run continues. Runs on
several labs at the same time share the faults. Each run saves the evidence of its faults. ``--replay`` judges it again with the current
checks, without a lab.

The diagnosis of a fault also shows that nothing is left of the one before it. If it is not perfect, the swarm must recover first, and a
second try decides.

Each fault has one line: whether its finding was the first one (``first``), one of several (``named``) or ``missed``, whether `mend`
repaired it, and the IDs of false findings. The last line is ``injected N named M mended R false K``. The exit status is 1 if a fault was
missed, if there was a false finding, or if the swarm did not recover.

``fault_matrix.py --heal [FAULT...]`` judges the printed fixes instead, on a new lab: see fault_healing.py. A FAULT can also be one of the
areas ``firewall``, ``routes``, ``dns`` and ``engine``.
"""

from __future__ import annotations

import hashlib
import json
import os
import signal
import sys
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import asdict, replace
from pathlib import Path

from fault_healing import heal_all
from fault_swarm import EVIDENCE, PAUSE, RESULTS, Swarm
from fault_table import FAULTS, HEALTHY, Fault, Finding, Outcome, judge, read_faults, select, totals
from phases import CHECKOUT
from suite import git

SETTLE, NAME_WITHIN, HEALTHY_FOR = 5.0, 75.0, 45.0
"""Seconds until the first diagnosis, until a fault must be named, and during which `doctor` must find nothing on a healthy swarm."""
PAIRS = (
    "F04-esp-blocked+F49-ipvs-flushed",
    "F07-card-with-smaller-mtu+F111-image-missing",
    "F28-host-does-not-forward+F106-missing-neighbor",
    "F102-docker-stopped+F29-ipvs-without-conntrack",
)
"""The faults that a complete run also injects at the same time."""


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


def recover(swarm: Swarm) -> str:
    """Wait until `doctor` finds nothing. Returns what was necessary for that."""
    fault, swarm.unconfirmed = swarm.unconfirmed, None
    if fault is None or swarm.recovers():
        return ""
    # a restart of Docker in the commands can leave a real fault, such as a stale VXLAN interface
    if swarm.playbook("mend") == 0:
        return f"{fault.name} undone by mend"
    swarm.shell("for node in node1 node2 node3; do on $node systemctl restart docker; done")
    return f"{fault.name} {'undone by a restart of Docker' if swarm.recovers() else 'NOT UNDONE'}"


def undo(swarm: Swarm, fault: Fault) -> str:
    """Undo a fault, and wait until Docker lists all nodes and tasks. Returns what else was necessary."""
    swarm.shell(fault.undo)
    swarm.unconfirmed = fault
    problem = recover(swarm) if swarm.shell("on node1 wait_for settled") else ""
    swarm.injected.unlink()
    return problem


def search(swarm: Swarm, fault: Fault, mend: bool, began: float) -> tuple[list[Finding], str]:
    """The first diagnosis that names the fault, or that has a finding on a healthy swarm. Otherwise the last one."""
    healthy = fault.name.startswith(HEALTHY)
    until = time.monotonic() + HEALTHY_FOR if healthy else began + NAME_WITHIN
    while True:
        late = time.monotonic() > until
        findings, mended = swarm.diagnose(fault.name, fault.ids if mend else ())
        if late or mended != "-" or (findings if healthy else judge(fault, findings)[0] != "missed"):
            return findings, mended
        time.sleep(PAUSE)


def version() -> str:
    """A hash of what decides the outcomes. An interrupted matrix continues only with the same code, faults and Engine."""
    folders = ("--", "plugins", "roles", "playbooks", "tests/faults", "tests/lab")
    state = git("ls-tree", "HEAD", *folders) + git("diff", "HEAD", *folders) + os.environ.get("LAB_ENGINE", "")
    return hashlib.sha256(state.encode()).hexdigest()[:16]


def attempt(swarm: Swarm, fault: Fault, mend: bool) -> Outcome:
    """Inject a fault, diagnose and repair it, and undo it."""
    swarm.injected.write_text(fault.name, encoding="utf-8")
    problems = []
    try:
        began = time.monotonic()
        problems.append("not injected" if swarm.shell(fault.inject, "-e") else "")
        time.sleep(SETTLE)
        findings, mended = search(swarm, fault, mend, began)
    finally:
        problems.append(undo(swarm, fault))
    named, false = judge(fault, findings)
    return Outcome(fault.name, named, mended, false, ", ".join(filter(None, problems)))


def examine(swarm: Swarm, fault: Fault, mend: bool) -> Outcome:
    """The outcome of a fault, which the one before it has made neither better nor worse."""
    # what is left of a fault with the same ID would pass for this one
    before = recover(swarm) if swarm.unconfirmed and not set(swarm.unconfirmed.ids).isdisjoint(fault.ids) else ""
    clean = swarm.unconfirmed is None
    outcome = attempt(swarm, fault, mend)
    if not clean and (outcome.failed or outcome.mended == "not mended"):
        before = recover(swarm)
        outcome = attempt(swarm, fault, mend)
    return replace(outcome, problem=", ".join(filter(None, (before, outcome.problem))))


def in_turns(faults: Sequence[Fault]) -> list[Fault]:
    """The faults in an order in which those with the same ID are spread evenly."""
    sizes, seen = Counter(fault.ids for fault in faults), Counter[tuple[str, ...]]()
    places = {}
    for number, fault in enumerate(faults):
        places[fault.name] = (seen[fault.ids] + 0.5) / sizes[fault.ids] if sizes[fault.ids] > 1 else number / len(faults)
        seen[fault.ids] += 1
    return sorted(faults, key=lambda fault: places[fault.name])


def replayed(file: Path) -> list[Finding]:
    """The findings of the current checks in saved evidence, without those that need the inventory."""
    sys.path.append(str(CHECKOUT / ".build" / "collections"))
    from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
    from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
    from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.investigation import investigate
    from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.evidence import host_evidence

    saved = json.loads(file.read_text(encoding="utf-8"))
    cluster = read_cluster({host: host_evidence(result, counted) for host, (result, counted) in saved.items()})
    return [finding.shown() for finding in investigate(cluster, find_causes(cluster))]


def replay(faults: Sequence[Fault]) -> int:
    """Judge the faults that have saved evidence. Returns the exit status."""
    files = [(fault, EVIDENCE / f"{fault.name}.json") for fault in faults]
    # the evidence does not have the answers of checks, which F146 reports
    files = [(fault, file) for fault, file in files if "F146" not in fault.ids]
    judged = [(fault.name, *judge(fault, replayed(file))) for fault, file in files if file.exists()]
    outcomes = [Outcome(name, named, "-", false) for name, named, false in judged]
    print(*outcomes, totals(outcomes), sep="\n")
    return int(not outcomes or any(each.failed for each in outcomes))


def main(arguments: Sequence[str]) -> int:
    RESULTS.mkdir(parents=True, exist_ok=True)
    # SIGTERM ends the program as Ctrl-C does, so that the fault is undone
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    faults = read_faults((FAULTS / "faults.yml").read_text(encoding="utf-8"))
    words = [word for word in arguments if not word.startswith("--")]
    if "--replay" in arguments:
        return replay(select(faults, words or [*faults, *PAIRS]))
    if "--heal" in arguments:
        return heal_all(select(faults, words or [name for name, fault in faults.items() if fault.area]))
    swarm = Swarm()
    if words[:1] in (["inject"], ["undo"]):
        return max(swarm.shell(getattr(fault, words[0]), "-e") for fault in select(faults, words[1:]))
    if swarm.injected.exists():
        for fault in select(faults, [swarm.injected.read_text(encoding="utf-8")]):
            print(f"Undoing {fault.name} of an interrupted run: {undo(swarm, fault) or recover(swarm) or 'done'}", flush=True)
    faults = {name: fault for name, fault in faults.items() if not fault.mixed}
    selected = select(faults, words) if words else in_turns(select(faults, [*faults, *PAIRS]))
    record = Record(RESULTS.parent / version())
    outcomes = [] if words else record.outcomes()
    for outcome in outcomes:
        print(outcome)
    if len(outcomes) < len(selected):
        swarm.prepare()
    for fault in selected:
        if words or record.take(fault):
            outcome = examine(swarm, fault, mend="--no-mend" not in arguments)
            print(outcome, flush=True)
            outcomes.append(outcome)
            if not words:
                record.add(outcome)
    left = recover(swarm)
    outcomes = outcomes if words else record.outcomes()
    print(*filter(None, (left, totals(outcomes))), sep="\n")
    return int(bool(left) or any(each.failed for each in outcomes))


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit("Interrupted. The next run continues.")
