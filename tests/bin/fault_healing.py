# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the fixes that `doctor` prints, on a swarm with another firewall on each node: ``fault_matrix.py --heal``.

    inject --> a client fails --> doctor --> run each printed command --> ask --> replace a task --> ask --> undo --> ask

The clients are beside the nodes, behind their router, and in each task (tests/faults/mixed.sh). A fault is ``healed`` if all of them get
their answers, a limited port stays limited, and the program that has caused the fault still serves its own clients.
A fix that has ``no command`` can heal ``by hand``, with the commands that the fault has
for its sentence. The output for each fault is in .build/faults/LAB_NAME/FAULT.txt.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from fault_swarm import RESULTS, Swarm
from fault_table import FAULTS, HEALTHY, Fault, Outcome, judge, totals

CONTROLLER = "the controller"
HEALED, BY_HAND, SECOND_FIX = "healed", "by hand", "second fix"
_FIX = re.compile(r"^  fix {6}(.*(?:\n {11}.*)*)", re.MULTILINE)
REPEATED = "Fix first"
"""After these words, the report repeats its first fix."""
ADDITIONS = {
    r"^(iptables\S*(?: -t \w+)?) -[IA] (\S+)(?: \d+)? ": r"\1 -D \2 ",
    r"^ip rule add ": "ip rule delete ",
    r"^ufw route prepend ": "ufw route delete ",
}
"""The commands that add an exception, and those that remove it."""


class Step(NamedTuple):
    """One printed command, and where it runs."""

    place: str
    line: str

    def __str__(self) -> str:
        return self.line if self.place == CONTROLLER else f"paste_on {self.place} {shlex.quote(self.line)}"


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


def removals(steps: Sequence[Step]) -> list[Step]:
    """The commands that remove the exceptions of a fix, which would hide a later fault."""
    found = []
    for place, line in reversed(steps):
        found += [Step(place, re.sub(addition, removal, line)) for addition, removal in ADDITIONS.items() if re.match(addition, line)]
    return found


def follow(swarm: Swarm, fault: Fault, output: str) -> str:
    """Follow the fixes in the output of `doctor`, and return the result for the clients."""
    printed = [str(step) for step in printed_steps(output)]
    if not (printed or fault.by_hand):
        return "no command"
    for command in printed or [fault.by_hand]:
        if swarm.shell(command, "-e"):
            return _follow_second(swarm, fault) if fault.uncovers else "fix failed"
    if fault.keeps and swarm.shell(fault.keeps):
        return "harms other"
    # before the new task, which alone would heal some faults
    if swarm.shell("clients_succeed"):
        return "not healed"
    replacements = dict.fromkeys(map(_replacement, fault.parts or [fault]))
    if swarm.shell(" && ".join([*replacements, "clients_succeed"])):
        return "relapsed"
    return HEALED if printed else BY_HAND


def _follow_second(swarm: Swarm, fault: Fault) -> str:
    """Run `doctor` again, as its first fix says. This result does not count as healed."""
    before = swarm.log.stat().st_size
    findings = swarm.diagnose()[0]
    if not any(fault.uncovers in finding["cause"] for finding in findings):
        return "fix failed"
    result = follow(swarm, replace(fault, uncovers=""), swarm.log.read_bytes()[before:].decode(errors="replace"))
    return SECOND_FIX if result == HEALED else result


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
    return Outcome(fault.name, named, "-" if is_healthy else follow(swarm, fault, output), false, problem)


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
        for step in removals(printed_steps(swarm.log.read_text(encoding="utf-8", errors="replace"))):
            swarm.shell(str(step))
        swarm.shell(fault.undo)
    if swarm.shell("clients_succeed || { ansible-playbook meshwork.swarm.mend; clients_succeed; }"):
        return replace(outcome, problem="NOT UNDONE")
    swarm.injected.unlink()
    return outcome


def heal_all(faults: Sequence[Fault]) -> int:
    """Print the outcome of each fault. Returns the exit status, which is 1 unless each one is named and heals."""
    swarm = Swarm()
    swarm.environment["ANSIBLE_INVENTORY"] += f",{FAULTS / 'mixed'}"
    swarm.environment["FAULT_KEEPS_EVIDENCE"] = "true"
    if swarm.shell("mixed_swarm; clients_succeed", "-e"):
        raise SystemExit(f"The swarm does not work before the first fault. See {swarm.log}.")
    outcomes = []
    for fault in faults:
        outcomes.append(attempt(swarm, fault))
        print(outcomes[-1], flush=True)
        if swarm.injected.exists():
            break
    print(totals(outcomes, HEALED))
    return int(any(outcome.failed or outcome.mended not in ("-", HEALED, BY_HAND) for outcome in outcomes))
