# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The copy of DOCKER-USER and of the chains that it jumps to. Pure.

The guard copies these rules as text. It does not work out what they mean.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ..ruleset.docker_rules import OWN_CHAINS, USER_CHAIN
from ..ruleset.iptables import split_table
from .listing import Rules

JUMP = f"-j {USER_CHAIN}"
RETURN = "-j RETURN"
"""Before Engine 28.2, Docker adds this rule to an empty DOCKER-USER."""


class UserCopy(NamedTuple):
    """The `chains` as their owner has left them. With `is_lost`, a flush has taken them.

    If they cannot return, iptables has `refused` this rule with this `error`, and the `closed` ports wait for it.
    The text of the `unfaithful` chains differs from the rules that the kernel had. Such a chain is `refused` without an error.
    A copy that `is_of_3_0` closes no port, because that guard has left rules for this.
    """

    chains: Mapping[str, Sequence[str]] = {}
    is_lost: bool = False
    refused: str = ""
    error: str = ""
    closed: Sequence[str] = ()
    is_of_3_0: bool = False
    unfaithful: Sequence[str] = ()

    @property
    def closes_ports(self) -> bool:
        return bool(self.refused) and not self.is_of_3_0


def filter_table(saved: str) -> dict[str, Sequence[str]]:
    """Return the lines of each chain of the table filter in the output of iptables-save."""
    return {name: [line[len(f"-A {name} ") :] for line in chain.lines] for name, chain in split_table(saved, "filter").items()}


def called(line: str) -> str:
    """Return the target of a rule, unless it has options. A chain has none."""
    words = line.rsplit(" ", 2)
    return words[-1] if words[-2:-1] in (["-j"], ["-g"]) else ""


def is_of_owner(name: str) -> bool:
    """Return whether a chain belongs neither to Docker nor to this collection."""
    return name not in OWN_CHAINS and not name.startswith("MESHWORK")


def reached(table: Rules, lines: Iterable[str]) -> dict[str, list[str]]:
    """Return the chains of other programs to which these rules lead."""
    chains: dict[str, list[str]] = {}
    waiting = list(lines)
    for line in waiting:
        name = called(line)
        if name in table and name not in chains and is_of_owner(name):
            chains[name] = list(table[name])
            waiting += chains[name]  # pylint: disable=modified-iterating-list
    return chains


def is_empty(table: Rules) -> bool:
    """Return whether DOCKER-USER is missing, or has no rule of its owner."""
    return all(line == RETURN for line in table.get(USER_CHAIN, ()))


def user_chains(table: Rules) -> dict[str, list[str]]:
    """Return DOCKER-USER and the chains that it jumps to. An empty one needs no copy."""
    return {} if is_empty(table) else reached(table, [JUMP])


def observed(copy: UserCopy, table: Rules) -> UserCopy:
    """Return the copy while a tool can still be at work. A chain that has become empty can be the first step of a flush."""
    if is_empty(table):
        return checked(copy, table, has_loss=False) if _lacks_jump(table) else copy
    if any(lines and not table.get(name) for name, lines in copy.chains.items()):
        return copy
    return checked(copy, table, has_loss=False)


def checked(copy: UserCopy, table: Rules, has_loss: bool) -> UserCopy:
    """Return the copy after a tool has finished. With `has_loss`, Docker has lost rules, too."""
    if not copy.chains and _lacks_jump(table):
        # no packet passes this chain, as with `iptables: false`
        return copy
    is_flush = has_loss or copy.is_lost or _lacks_jump(table)
    if copy.chains and is_flush and is_empty(table):
        return copy._replace(is_lost=True)
    return UserCopy(user_chains(table))


def _lacks_jump(table: Rules) -> bool:
    """Docker never removes its jump to DOCKER-USER, so this shows a flush also while Docker is stopped."""
    return JUMP not in table.get("FORWARD", ())


def missing_chains(copy: UserCopy, table: Rules) -> dict[str, list[str]]:
    """Return the chains to load. One into which the tool has loaded rules stays as it is."""
    loaded = {name: lines for name, lines in table.items() if lines and name != USER_CHAIN}
    chains = reached({**copy.chains, **loaded}, [JUMP])
    return {name: lines for name, lines in chains.items() if name not in loaded}


def restore_lines(chains: Rules, table: Rules) -> list[str]:
    """Return the input of iptables-restore, which is one transaction."""
    lines = ["*filter"]
    lines += [f"-N {name}" for name in chains if name not in table]
    lines += [f"-D {USER_CHAIN} {RETURN}"] * len(table.get(USER_CHAIN, ()))
    for name, rules in chains.items():
        lines += [f"-A {name} {rule}" for rule in rules]
    return [*lines, "COMMIT"]


def refused_rule(lines: Sequence[str], errors: str) -> str:
    """Return the rule that an error of iptables-restore names. If only the commit has failed, that is the first one."""
    numbers = [int(number) for number in re.findall(r"\bline:? (\d+)", errors)]
    named = [line for number, line in enumerate(lines, 1) if number in numbers]
    return next(line for line in (*named, *lines) if line.startswith("-A "))
