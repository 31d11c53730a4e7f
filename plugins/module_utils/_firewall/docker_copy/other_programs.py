# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What other programs have accepted in the chain FORWARD, and the rules that stand in for its policy after a flush. Pure.

The guard does not restore their rules. So the policy DROP alone would block what they had accepted, such as the packets of a VPN.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ..ruleset.docker_rules import OWN_CHAINS
from ..ruleset.iptables import parse_rule
from .listing import Rules
from .subjects import subject_of
from .user_chain import called, reached


class Others(NamedTuple):
    """The rules of other programs that forwarded packets meet: the `chains` of the last check, and whether its policy `drops`.

    With `lost_policy`, `accepted` has the matches of their lost ACCEPT rules.
    """

    chains: Mapping[str, Sequence[str]] = {}
    drops: bool = False
    lost_policy: bool = False
    accepted: Sequence[str] = ()


def chains_of_others(table: Rules) -> dict[str, list[str]]:
    """Return their part of the table filter. FORWARD also has their rules inside of Docker's chains."""
    forward = [line for line in table.get("FORWARD", ()) if called(line) not in OWN_CHAINS]
    for name in OWN_CHAINS:
        forward += [line for line in table.get(name, ()) if not subject_of(f"filter {name}", line)]
    return {"FORWARD": forward, **reached(table, forward)}


def accepted_by(chains: Rules, bridges: Collection[str]) -> list[str]:
    """Return the matches of the rules that let other packets pass than those of Docker."""
    found = []
    for matches in dict.fromkeys(_accepting(chains, "FORWARD")):
        rule = parse_rule(f"-A FORWARD {matches}")
        # the kernel refuses a rule whose set is gone
        if rule.value("incoming") not in bridges and rule.value("outgoing") not in bridges and "--match-set" not in matches:
            found.append(matches)
    return found


def _accepting(chains: Rules, name: str) -> Iterator[str]:
    """Yield the matches of each accepting rule, or of the jump to one that has none. A VPN can accept by the mark of an earlier rule."""
    for line in chains.get(name, ()):
        matches = line[: max(line.rfind("-j "), line.rfind("-g "))]
        if called(line) in chains:
            yield from (inner or matches for inner in _accepting(chains, called(line)))
        elif called(line) == "ACCEPT" or "-j NFQUEUE" in line or (matches and "-j MARK" in line):
            yield matches


def in_place_of_policy(accepted: Sequence[str], bridges: Iterable[str]) -> list[str]:
    """Return the rules that drop what the policy has dropped."""
    return [*(f"-o {bridge} -j DROP" for bridge in sorted(bridges)), *(f"{matches}-j RETURN" for matches in accepted), "-j DROP"]
