# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the guard of version 3.0 has stored about the rules of other programs. Pure.

That guard did not restore DOCKER-USER. It closed each port that a lost rule had limited, also for a rule in FORWARD.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..._base.core.table import Document
from .listing import Rules
from .subjects import Subject
from .user_chain import JUMP, UserCopy, reached, user_chains

AFTER_DOCKER = "FORWARD after Docker"


class OldLimits(NamedTuple):
    """The `closing` rules of that guard stay until the `lost` rules are back, each a chain and a text. They close these `ports`."""

    lost: Sequence[Sequence[str]] = ()
    ports: Sequence[str] = ()
    closing: Sequence[str] = ()


def user_copy(others: Document) -> UserCopy:
    """Return the newest rules that DOCKER-USER had. The copy lacks those that denied a source without naming a port."""
    if chains := user_chains(others["chains"]):
        return UserCopy(chains)
    for lost, _ports in reversed(others["limits"]):
        if chains := user_chains(lost):
            return UserCopy(chains, is_lost=True, is_of_3_0=True)
    return UserCopy()


def old_limits(others: Document) -> OldLimits:
    """Return the limits that other programs had lost."""
    lost: list[Sequence[str]] = []
    ports: set[str] = set()
    for chains, subjects in others["limits"]:
        lost += _denying(chains)
        ports.update(Subject(*subject).name for subject in subjects)
    return OldLimits(lost, sorted(ports))


def _denying(chains: Rules) -> Iterator[list[str]]:
    """Yield each rule before Docker's that denies packets, or leads to such a rule."""
    forward = [line for line in chains["FORWARD"] if line != JUMP]
    for name, lines in {"FORWARD": forward, **reached(chains, chains["FORWARD"])}.items():
        for line in lines:
            rules = [line, *(rule for rules in reached(chains, [line]).values() for rule in rules)]
            if any(re.search("-j (DROP|REJECT)", rule) for rule in rules):
                yield [name, line]


def still_lost(limits: OldLimits, table: Rules) -> list[Sequence[str]]:
    """Return the rules that no chain has. That guard noted a rule in a chain of Docker as one of FORWARD."""
    present = {line for lines in table.values() for line in lines}
    return [rule for rule in limits.lost if rule[1] not in present]


def forwarding_chains(others: Document) -> Rules:
    """Return the rules of other programs, with both parts of FORWARD in one chain."""
    chains = dict(others["chains"])
    if AFTER_DOCKER in chains:
        chains["FORWARD"] = [*chains["FORWARD"], *chains.pop(AFTER_DOCKER)]
    return chains
