# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults in tests/faults/faults.yml, and whether a diagnosis names them."""

import math
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import yaml
from phases import CHECKOUT

FAULTS = CHECKOUT / "tests" / "faults"
HEALTHY = "healthy"
"""The first word in the names of events that are no fault."""
FIRST_LINES = 10
"""The lines of the evidence in which the words of a fault count."""
OF_HEALING = ("area", "mixed", "trace", "by_hand", "replaces", "keeps", "never_says")
HEALED, CIRCLE, MAX_ROUNDS = "healed", "circle", 3
PAIRS = (
    "F04-esp-blocked+F49-ipvs-flushed",
    "F07-card-with-smaller-mtu+F111-image-missing",
    "F28-host-does-not-forward+F106-missing-neighbor",
    "F102-docker-stopped+F29-ipvs-without-conntrack",
)
"""The faults that a complete run also injects at the same time."""
Finding = Mapping[str, Any]


@dataclass(frozen=True)
class Fault:
    """One or several faults that are injected together. `ids` has the correct finding of each of them, and `says` words in these."""

    name: str
    ids: tuple[str, ...]
    inject: str
    undo: str
    says: tuple[str, ...] = ()
    area: str = ""
    mixed: bool = False
    trace: str = ""
    by_hand: str = ""
    replaces: str = "everywhere"
    keeps: str = ""
    never_says: str = ""
    before_engine: float = math.inf
    parts: tuple[Fault, ...] = ()


@dataclass(frozen=True)
class Outcome:
    """What `doctor` did with a fault, how its advice ended, and after how many `rounds`."""

    name: str
    named: str
    mended: str
    false: tuple[str, ...]
    problem: str = ""
    rounds: int = 0

    @property
    def failed(self) -> bool:
        return bool(self.named == "missed" or self.false or self.problem or self.mended == CIRCLE)

    def __str__(self) -> str:
        false = f"  false: {', '.join(self.false)}" if self.false else ""
        end = f"{self.mended} {self.rounds or ''}"
        return f"{self.name:<42} {self.named:<7} {end:<14}{false}{f'  {self.problem}' if self.problem else ''}".rstrip()


def read_faults(text: str) -> dict[str, Fault]:
    """The faults by name, from the content of faults.yml."""
    faults = {}
    for name, each in yaml.safe_load(text).items():
        ids = (each.get("finding", name.partition("-")[0]), *each.get("also", ()))
        of_healing = {key: each[key] for key in (*OF_HEALING, "before_engine") if key in each}
        faults[name] = Fault(name, ids, each["inject"], each["undo"], tuple(each.get("says", ())), **of_healing)
    return faults


def select(faults: Mapping[str, Fault], words: Iterable[str]) -> list[Fault]:
    """The faults with these names, IDs or areas. `A+B` injects both at once."""
    selected: list[Fault] = []
    for word in words:
        parts = [[each for name, each in faults.items() if part in (name, name.partition("-")[0], each.area)] for part in word.split("+")]
        if not all(parts):
            raise SystemExit(f"{word}: there is no such fault. The names are in {(FAULTS / 'faults.yml').relative_to(CHECKOUT)}.")
        selected += parts[0] if len(parts) == 1 else [together([found[0] for found in parts])]
    return selected


def together(faults: Sequence[Fault]) -> Fault:
    """Several faults as one. They are undone in the reverse order."""
    return Fault(
        "+".join(each.name for each in faults),
        tuple(identity for each in faults for identity in each.ids),
        "\n".join(each.inject for each in faults),
        "\n".join(each.undo for each in reversed(faults)),
        tuple(words for each in faults for words in each.says),
        keeps=" && ".join(f"{{ {each.keeps.strip()}; }}" for each in faults if each.keeps),
        parts=tuple(faults),
    )


def judge(fault: Fault, findings: Sequence[Finding]) -> tuple[str, tuple[str, ...]]:
    """Whether the findings name the fault (first, named or missed), and the IDs of the false ones."""
    found = [str(finding["id"]) for finding in findings]
    if fault.name.startswith(HEALTHY):
        return "-", tuple(found)
    correct = set(fault.ids)
    false = tuple(identity for identity in found if identity not in correct)
    shown = [{**finding, "evidence": finding.get("evidence", [])[:FIRST_LINES]} for finding in findings if finding["id"] in correct]
    said = " ".join(str(value) for finding in shown for value in finding.values())
    if not correct.issubset(found) or not all(words in said for words in fault.says):
        return "missed", false
    return "first" if found[0] in correct else "named", false


def totals(outcomes: Sequence[Outcome]) -> str:
    """The last line."""
    faults = [each for each in outcomes if not each.name.startswith(HEALTHY)]
    named = sum(each.named in ("first", "named") for each in faults)
    healed = [sum((each.mended, each.rounds) == (HEALED, number) for each in outcomes) for number in range(1, MAX_ROUNDS + 1)]
    circles = sum(each.mended == CIRCLE for each in outcomes)
    false = sum(len(each.false) for each in outcomes)
    return f"injected {len(faults)} named {named} healed {'+'.join(map(str, healed))} circles {circles} false {false}"
