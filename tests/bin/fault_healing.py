# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the fixes that `doctor` prints, on a swarm with another firewall on each node: ``fault_matrix.py --heal``.

    inject --> a client fails --> doctor --> run each printed command --> ask --> replace a task --> ask --> undo --> ask

While a client fails, `doctor` runs again, for at most three rounds.

The clients are beside the nodes, behind their router, and in each task (tests/faults/mixed.sh). A fault is ``healed`` if all of them get
their answers, a limited port stays limited, and the program that has caused the fault still serves its own clients.
A fix that has ``no command`` can heal ``by hand``, with the commands that the fault has
for its sentence. The output for each fault is in .build/faults/LAB_NAME/FAULT.txt.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from fault_record import Record, conclude, in_time
from fault_rounds import CONTROLLER, Rounds, Step, removals
from fault_swarm import RESULTS, Swarm
from fault_table import FAULTS, HEALED, HEALTHY, Fault, Outcome, judge, select

BY_HAND = "by hand"
_FIX = re.compile(r"^  fix {6}(.*(?:\n {11}.*)*)", re.MULTILINE)
REPEATED = "Fix first"
"""After these words, the report repeats its first fix."""
NEXT_COMMAND = "\n--- "
"""In the log, this begins the output of each command."""


def printed_steps(output: str) -> list[Step]:
    """The commands of all fixes in the output of `doctor`, in their order."""
    steps = []
    for fix in _FIX.findall(output.partition(REPEATED)[0]):
        places: list[str] = []
        for line in map(str.strip, fix.splitlines()):
            if line.startswith("# on "):
                places = line.removeprefix("# on ").split(", ")
            else:
                steps += [Step(place, line) for place in places]
    return steps


def follow(swarm: Swarm, fault: Fault, output: str) -> tuple[str, int]:
    """Follow the fixes in the output of `doctor`, and those of later diagnoses. Returns the result for the clients, and the rounds."""

    def next_advice() -> list[Step] | None:
        # before the new task, which alone would heal some faults
        if not swarm.shell("clients_succeed"):
            return None
        before = swarm.log.stat().st_size
        swarm.diagnose()
        return printed_steps(swarm.log.read_bytes()[before:].decode(errors="replace"))

    printed, rounds = printed_steps(output), Rounds(lambda command: swarm.shell(command, "-e"))
    by_hand = [Step(CONTROLLER, fault.by_hand)] if fault.by_hand else []
    result = rounds.follow(printed or by_hand, next_advice)
    if rounds.number and fault.keeps and swarm.shell(fault.keeps):
        return "harms other", rounds.number
    if result != HEALED:
        return result, rounds.number
    replacements = dict.fromkeys(map(_replacement, fault.parts or [fault]))
    if swarm.shell(" && ".join([*replacements, "clients_succeed"])):
        return "relapsed", rounds.number
    return HEALED if printed else BY_HAND, rounds.number


def _replacement(fault: Fault) -> str:
    """The command that replaces a task on the first node of a fault."""
    node = re.search(r"node\d", fault.inject)
    return f"on {node[0] if node else 'node3'} replace_task {fault.replaces}"


def examine(swarm: Swarm, fault: Fault) -> Outcome:
    """Inject a fault, diagnose it once, and follow its fix."""
    is_healthy = fault.name.startswith(HEALTHY)
    if swarm.shell(fault.inject, "-e"):
        return Outcome(fault.name, "-", "-", (), "not injected")
    if not is_healthy and swarm.shell("a_client_fails"):
        return Outcome(fault.name, "-", "-", (), "no client fails")
    if fault.keeps and swarm.shell(fault.keeps):
        return Outcome(fault.name, "-", "-", (), "the other program does not work")
    named, false = judge(fault, swarm.diagnose(fault.name)[0])
    output = swarm.log.read_text(encoding="utf-8", errors="replace")
    problem = max((_trace(swarm, part, is_healthy) for part in fault.parts or [fault] if part.trace), default="")
    if fault.never_says and fault.never_says in " ".join(output.split()):
        problem = "wrong hint"
    end, rounds = ("-", 0) if is_healthy else follow(swarm, fault, output)
    return Outcome(fault.name, named, end, false, problem, rounds)


def _trace(swarm: Swarm, fault: Fault, is_healthy: bool) -> str:
    """What is wrong with the result of `trace`. It must fail only for a fault, and have the same words as `doctor`."""
    before = swarm.log.stat().st_size
    arrives = swarm.shell(f"ansible-playbook meshwork.swarm.trace {fault.trace}") == 0
    said = " ".join(swarm.log.read_bytes()[before:].decode(errors="replace").split())
    return "" if arrives == is_healthy and all(words in said for words in fault.says) else "wrong trace"


def attempt(swarm: Swarm, fault: Fault) -> Outcome:
    """Examine a fault, and undo it. The file `injected` stays until the clients succeed again."""
    swarm.log = RESULTS / f"{fault.name}.txt"
    swarm.log.write_text("", encoding="utf-8")
    swarm.injected.write_text(fault.name, encoding="utf-8")
    try:
        outcome = examine(swarm, fault)
    finally:
        reports = swarm.log.read_text(encoding="utf-8", errors="replace").split(NEXT_COMMAND)
        for step in removals([step for report in reports for step in printed_steps(report)]):
            swarm.shell(str(step))
        swarm.shell(fault.undo)
    if swarm.shell("clients_succeed || { ansible-playbook meshwork.swarm.mend; clients_succeed; }"):
        return replace(outcome, problem="NOT UNDONE")
    swarm.injected.unlink()
    return outcome


def heal_all(selected: Sequence[Fault], record: Record, minutes: float, faults: Mapping[str, Fault]) -> int:
    """Print the outcome of each fault that the record lacks. Returns the exit status, which is 1 unless each one is named and heals."""
    swarm = Swarm()
    swarm.environment["ANSIBLE_INVENTORY"] += f",{FAULTS / 'mixed'}"
    swarm.environment["FAULT_KEEPS_EVIDENCE"] = "true"
    for interrupted in select(faults, [swarm.injected.read_text(encoding="utf-8")] if swarm.injected.exists() else []):
        swarm.shell(interrupted.undo)
    if swarm.shell("mixed_swarm; clients_succeed", "-e"):
        raise SystemExit(f"The swarm does not work before the first fault. See {swarm.log}.")
    swarm.injected.unlink(missing_ok=True)
    for fault in in_time(record, selected, minutes):
        outcome = attempt(swarm, fault)
        record.add(outcome)
        print(outcome, flush=True)
        if swarm.injected.exists():
            break
    return conclude(record, selected, lambda outcome: outcome.failed or outcome.mended not in ("-", HEALED, BY_HAND))
