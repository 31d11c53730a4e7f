# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Injects faults into a swarm on the lab, and checks that `doctor` names them and that its advice ends: ``make fault-matrix``.

Usage: ``fault_matrix.py [--no-mend|--replay] [--minutes=N] [--record=NAME] [FAULT...]``, or
``fault_matrix.py inject|undo FAULT``, with the names or IDs in tests/faults/faults.yml. ``F28+F49`` injects two faults at once.
Each run saves the evidence of its faults. ``--replay`` judges it again with the current checks, without a lab.

Without a FAULT, all of them run. After ``--minutes``, no further fault begins, and the same command continues, as after an interruption.
Runs on several labs at the same time share the faults. A change of the code starts the matrix again, unless ``--record`` names it. To
repeat one fault, delete its file in .build/faults/records/.

The diagnosis of a fault also shows that nothing is left of the one before it. After a false finding or advice that does not end, the
swarm must recover first, and a second try decides.

The first round is `mend` if a finding has a repair. Each other round runs the commands of a new diagnosis.

Each fault has one line: whether its finding was the first one (``first``), one of several (``named``) or ``missed``, how the advice ended
and in which round, and the IDs of false findings. The last line is ``injected N named M healed R1+R2+R3 circles C false K``. The exit
status is 1 for a missed fault, a circle, a false finding, or a swarm that did not recover. Otherwise, it is 2 while faults are left.

``fault_matrix.py --heal [FAULT...]`` judges the printed fixes instead, on a new lab: see fault_healing.py. A FAULT can also be one of the
areas ``firewall``, ``routes``, ``dns`` and ``engine``.
"""

import json
import math
import signal
import sys
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from fault_healing import heal_all
from fault_record import Record, conclude, in_time, version
from fault_rounds import CONTROLLER, NOT_HEALED, Rounds, Step, removals, steps_of
from fault_swarm import EVIDENCE, PAUSE, RESULTS, Swarm
from fault_table import CIRCLE, FAULTS, HEALED, HEALTHY, PAIRS, Fault, Finding, Outcome, judge, read_faults, select, totals
from phases import CHECKOUT

SETTLE, NAME_WITHIN, HEALTHY_FOR = 5.0, 75.0, 45.0
"""Seconds until the first diagnosis, until a fault must be named, and during which `doctor` must find nothing on a healthy swarm."""
GONE_WITHIN = 45.0
"""Seconds after a fix in which the nodes learn of each other, and the tasks become stable."""
SETTLED = "for node in node1 node2 node3; do on $node wait_for runs everywhere; done; on node1 wait_for settled"
"""For some seconds after a restart of Docker, the manager still lists the old tasks of that node as running."""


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
    problem = recover(swarm) if swarm.shell(SETTLED, "-e") else ""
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


def next_advice(swarm: Swarm, followed: Sequence[Step]) -> list[Step] | None:
    """The commands of a new diagnosis, None if it finds nothing. A finding with new commands needs no wait."""
    until = time.monotonic() + GONE_WITHIN
    while findings := swarm.diagnose()[0]:
        steps = steps_of(findings)
        if time.monotonic() > until or not set(steps) <= set(followed):
            return steps
        time.sleep(PAUSE)
    return None


def follow(swarm: Swarm, fault: Fault, rounds: Rounds, findings: Sequence[Finding], mended: str) -> str:
    """How the advice of the findings ends. `mended` is the result of the `mend` that ran with their diagnosis."""
    steps: list[Step] | None = steps_of(findings)
    if mended != "-":
        rounds.number, rounds.followed = 1, steps_of([finding for finding in findings if finding["repair"]])
        # mend ends with a diagnosis of its own
        steps = None if mended == "mended" else next_advice(swarm, rounds.followed)
    if steps and fault.by_hand:
        steps.insert(0, Step(CONTROLLER, fault.by_hand))
    return HEALED if steps is None else rounds.follow(steps, lambda: next_advice(swarm, rounds.followed))


def attempt(swarm: Swarm, fault: Fault, mend: bool) -> Outcome:
    """Inject a fault, diagnose and repair it, and undo it."""
    swarm.injected.write_text(fault.name, encoding="utf-8")
    problems, end, rounds = [], "-", Rounds(lambda command: swarm.shell(command, "-e"))
    try:
        began = time.monotonic()
        problems.append("not injected" if swarm.shell(fault.inject, "-e") else "")
        time.sleep(SETTLE)
        findings, mended = ([], "-") if any(problems) else search(swarm, fault, mend, began)
        named, false = judge(fault, findings)
        # the advice of a false finding can take many minutes, and the fault has failed anyway
        if mend and named in ("first", "named") and not false:
            end = follow(swarm, fault, rounds, findings, mended)
    finally:
        for step in removals(rounds.pasted):
            swarm.shell(str(step))
        problems.append(undo(swarm, fault))
    return Outcome(fault.name, named, end, false, ", ".join(filter(None, problems)), rounds.number)


def examine(swarm: Swarm, fault: Fault, mend: bool) -> Outcome:
    """The outcome of a fault, which the one before it has made neither better nor worse."""
    # what is left of a fault with the same ID would pass for this one
    before = recover(swarm) if swarm.unconfirmed and not set(swarm.unconfirmed.ids).isdisjoint(fault.ids) else ""
    clean = swarm.unconfirmed is None
    outcome = attempt(swarm, fault, mend)
    if not clean and (outcome.false or outcome.problem or outcome.mended in (CIRCLE, NOT_HEALED)):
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


def run_all(faults: Sequence[Fault], record: Record, minutes: float, mend: bool) -> int:
    """Print the outcome of each fault that the record lacks. Returns the exit status."""
    swarm, is_prepared = Swarm(), False
    for fault in in_time(record, faults, minutes):
        if not is_prepared:
            swarm.prepare()
            is_prepared = True
        outcome = examine(swarm, fault, mend)
        record.add(outcome)
        print(outcome, flush=True)
    left = recover(swarm)
    print(left, end="\n" * bool(left))
    status = conclude(record, faults, lambda outcome: outcome.failed)
    return 1 if left else status


def undo_interrupted(faults: Mapping[str, Fault]) -> None:
    """Undo the fault of a run that was killed."""
    swarm = Swarm()
    if swarm.injected.exists():
        for fault in select(faults, [swarm.injected.read_text(encoding="utf-8")]):
            print(f"Undoing {fault.name} of an interrupted run: {undo(swarm, fault) or recover(swarm) or 'done'}", flush=True)


def main(arguments: Sequence[str]) -> int:
    RESULTS.mkdir(parents=True, exist_ok=True)
    # SIGTERM ends the program as Ctrl-C does, so that the fault is undone
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    faults = read_faults((FAULTS / "faults.yml").read_text(encoding="utf-8"))
    words = [word for word in arguments if not word.startswith("--")]
    options = dict(word.partition("=")[::2] for word in arguments if word.startswith("--"))
    if "--replay" in options:
        return replay(select(faults, words or [*faults, *PAIRS]))
    if words[:1] in (["inject"], ["undo"]):
        return max(Swarm().shell(getattr(fault, words[0]), "-e") for fault in select(faults, words[1:]))
    minutes = float(options.get("--minutes") or math.inf)
    # selected faults run each time
    name = options.get("--record") or (f"selected-{time.time_ns()}" if words else version())
    mode = "".join(option for option in ("--heal", "--no-mend") if option in options)
    record = Record(RESULTS.parent / "records" / f"{name}{mode}")
    if "--heal" in options:
        return heal_all(select(faults, words or [name for name, fault in faults.items() if fault.area]), record, minutes, faults)
    undo_interrupted(faults)
    engine = Swarm().engine()
    faults = {name: fault for name, fault in faults.items() if not fault.mixed and engine < fault.before_engine}
    selected = select(faults, words) if words else in_turns(select(faults, [*faults, *PAIRS]))
    return run_all(selected, record, minutes, mend="--no-mend" not in options)


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit("Interrupted. The next run continues.")
