# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows the advice of `doctor` to its end, for at most three rounds. Advice that was followed before is a circle."""

import re
import shlex
from collections.abc import Callable, Sequence
from typing import NamedTuple

from fault_table import CIRCLE, HEALED, MAX_ROUNDS, Finding

CONTROLLER = "the controller"
NO_COMMAND, IN_WORDS, NOT_HEALED = "no command", "in words", "not healed"
ADDITIONS = {
    r"^(iptables\S*(?: -t \w+)?) -[IA] (\S+)(?: \d+)? ": r"\1 -D \2 ",
    r"^ip rule add ": "ip rule delete ",
    r"^ufw route (?:prepend )?(?=allow )": "ufw route delete ",
}
"""The commands that add an exception, and those that remove it."""


class Step(NamedTuple):
    """One command of a fix, and where it runs."""

    place: str
    line: str

    def __str__(self) -> str:
        return self.line if self.place == CONTROLLER else f"paste_on {self.place} {shlex.quote(self.line)}"


def steps_of(findings: Sequence[Finding]) -> list[Step]:
    """The commands of all findings. One that several of them end with runs once, after all others."""
    commands = (command for finding in findings for command in finding.get("commands", ()))
    steps = [Step(place, command["line"]) for command in commands for place in command["hosts"] or [CONTROLLER]]
    return [*reversed(dict.fromkeys(reversed(steps)))]


def removals(steps: Sequence[Step]) -> list[Step]:
    """The commands that remove the exceptions of a fix, which would hide a later fault."""
    found = []
    for place, line in reversed(steps):
        found += [Step(place, re.sub(addition, removal, line)) for addition, removal in ADDITIONS.items() if re.match(addition, line)]
    return found


class Rounds:
    """The advice for one fault. Of the commands that were `followed`, `mend` has run those that were not `pasted`."""

    def __init__(self, run: Callable[[str], int]) -> None:
        self._run = run
        self.followed: list[Step] = []
        self.pasted: list[Step] = []
        self.number = 0

    def follow(self, steps: Sequence[Step], next_advice: Callable[[], Sequence[Step] | None]) -> str:
        """Follow the advice until there is none, and return how it ends. `next_advice` returns None when the swarm works again."""
        advised: list[list[Step]] = []
        while steps:
            if list(steps) in advised or set(steps) <= set(self.followed):
                return CIRCLE
            if self.number == MAX_ROUNDS:
                return NOT_HEALED
            self.number += 1
            advised.append(list(steps))
            for step in steps:
                self.followed.append(step)
                self.pasted.append(step)
                # a user stops at a command that fails, and asks the doctor again
                if self._run(str(step)):
                    break
            advice = next_advice()
            if advice is None:
                return HEALED
            steps = advice
        return IN_WORDS if self.number else NO_COMMAND
