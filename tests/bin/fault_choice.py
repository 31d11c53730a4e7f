# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of ``make test-release``: each finding once, and each area and each firewall once with ``--heal``."""

import math
import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cache

from fault_table import HEALTHY, PAIRS, Fault, select

FIREWALLS = {"firewalld": r"firewall-cmd", "ufw": r"\bufw ", "iptables": r"on node3 .*\biptables "}
"""The commands of a fault in each firewall of tests/faults/mixed.sh."""
EVENTS = ("healthy-after-a-rolling-update", "healthy-after-a-restart-of-a-node", "healthy-with-programs-that-end")
"""What happens in each swarm, so a false finding would reach each user."""
EVENT_WITH_FIREWALLS = "healthy-with-mixed-firewalls"
DIAGNOSIS_SECONDS = 45
SLOW_COMMANDS = {
    r"ansible-playbook": 40,
    r"systemctl (?:re)?start docker|lab fault (?:kill|start)|\b(?:certificate|damage|repair) ": 20,
    r"\b(?:leave|forget|join|promote|demote)\b": 15,
    r"docker (?:service create|service update|rm) |\bstart(?:_proxy)? (?!docker|meshwork|node)": 10,
}
"""About the seconds of these commands on two idle cores."""
PART_SECONDS = 14 * 60
"""On idle cores. Beside another lab, a part takes half as long again."""


@cache
def seconds(fault: Fault) -> int:
    """Estimate the time of a fault from its commands."""
    commands = "\n".join((fault.inject, fault.by_hand, fault.undo))
    slow = sum(each * len(re.findall(pattern, commands)) for pattern, each in SLOW_COMMANDS.items())
    # a healthy swarm has several diagnoses
    diagnoses = DIAGNOSIS_SECONDS * (2 if fault.name.startswith(HEALTHY) else 1)
    return diagnoses + slow + sum(map(int, re.findall(r"\bsleep (\d+)\b", commands)))


def _ids(faults: Iterable[Fault]) -> set[str]:
    return {identity for fault in faults for identity in fault.ids}


def _cheapest(candidates: Iterable[Fault], chosen: Sequence[Fault]) -> Fault:
    """Prefer a fault with a finding that the chosen ones lack. Of equal faults, take the first."""
    proved = _ids(chosen)
    return min(candidates, key=lambda fault: (not proved.isdisjoint(fault.ids), seconds(fault)))


def _of_each_engine(faults: Mapping[str, Fault]) -> list[Fault]:
    return [fault for fault in faults.values() if fault.before_engine == math.inf and not fault.name.startswith(HEALTHY)]


def to_heal(faults: Mapping[str, Fault]) -> list[Fault]:
    """Return one fault for each firewall and for each area, after a healthy swarm."""
    candidates = [fault for fault in _of_each_engine(faults) if fault.area]
    chosen = [faults[EVENT_WITH_FIREWALLS]]
    for commands in FIREWALLS.values():
        chosen.append(_cheapest((fault for fault in candidates if re.search(commands, fault.inject)), chosen))
    for area in sorted({fault.area for fault in candidates} - {fault.area for fault in chosen[1:]}):
        chosen.append(_cheapest((fault for fault in candidates if fault.area == area), chosen))
    return chosen


def to_diagnose(faults: Mapping[str, Fault]) -> list[Fault]:
    """Return the events, one pair, and one fault for each finding that neither the pair nor `to_heal` has."""
    healed = to_heal(faults)
    chosen = [*select(faults, EVENTS), _cheapest(select(faults, PAIRS), healed)]
    candidates = [fault for fault in _of_each_engine(faults) if not fault.mixed]
    for identity in dict.fromkeys(fault.ids[0] for fault in candidates):
        if identity not in _ids([*healed, *chosen]):
            chosen.append(min((fault for fault in candidates if fault.ids[0] == identity), key=seconds))
    return chosen


def in_parts(faults: Sequence[Fault]) -> list[list[Fault]]:
    """Divide faults into parts of about the same time. In each part, they keep their order."""
    parts: list[list[Fault]] = [[] for _part in range(math.ceil(sum(map(seconds, faults)) / PART_SECONDS))]
    for fault in sorted(faults, key=seconds, reverse=True):
        min(parts, key=lambda part: sum(map(seconds, part))).append(fault)
    return [sorted(part, key=faults.index) for part in parts]
