# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the users of a network that its entry does not allow."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from ..._base.core.item import STACK_LABEL
from ..._base.core.plan import Problem
from .access import ACCESS, TEAM_LABEL


@dataclass(frozen=True)
class AccessRule:
    """The only teams and stacks that may use a network."""

    teams: tuple[str, ...]
    stacks: tuple[str, ...]

    def __str__(self) -> str:
        allowed = [f"team {name}" for name in self.teams]
        allowed += [f"stack {name}" for name in self.stacks]
        return f"only {', '.join(allowed)}" if allowed else "no team and no stack"


@dataclass(frozen=True)
class User:
    """A service or a container, with the names of its networks. `where` begins the messages about it."""

    where: str
    networks: tuple[str, ...]
    team: str = ""
    stack: str = ""


def labeled_user(where: str, networks: Iterable[str], labels: Mapping[str, str]) -> User:
    """Return a service or a container of an Engine, from its labels."""
    return User(where, tuple(networks), labels.get(TEAM_LABEL, ""), labels.get(STACK_LABEL, ""))


def network_rules(networks: Iterable[Mapping[str, Any]]) -> dict[str, AccessRule]:
    """Return the rules in the entries of networks, by name. A network without any list has no rule. An empty list allows nothing."""
    rules = {}
    for network in networks:
        if network.get("state") == "absent" or all(network.get(row.option) is None for row in ACCESS):
            continue
        teams = network.get("allowed_teams") or ()
        stacks = network.get("allowed_stacks") or ()
        rules[str(network["name"])] = AccessRule(tuple(map(str, teams)), tuple(map(str, stacks)))
    return rules


def refused(rules: Mapping[str, AccessRule], users: Iterable[User]) -> Iterator[tuple[User, str, Problem]]:
    """Yield each user on a network that does not allow it, with the name of this network and the problem."""
    for user in users:
        for network in dict.fromkeys(user.networks):
            rule = rules.get(network)
            if rule and user.team not in rule.teams and user.stack not in rule.stacks:
                yield user, network, _problem(user, network, rule)


def _problem(user: User, network: str, rule: AccessRule) -> Problem:
    owners = []
    fixes = []
    if user.team:
        owners.append(f"team {user.team}")
        fixes.append(f"add {user.team} to `allowed_teams` of the network")
    else:
        fixes.append("set `team` to one in `allowed_teams` of the network")
    if user.stack:
        owners.append(f"stack {user.stack}")
        fixes.append(f"add {user.stack} to its `allowed_stacks`")
    mismatch = f"not {' or '.join(owners)}" if owners else "and no team is set"
    reason = f"network {network} allows {rule}, {mismatch}"
    return Problem(user.where, reason, f"{', '.join(fixes)}, or use another network")
