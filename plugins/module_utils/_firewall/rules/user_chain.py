# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cuts the user's own rules for forwarded packets out of the output of iptables-save."""

from __future__ import annotations

from collections.abc import Sequence

from ..ruleset.docker_rules import USER_CHAIN, port_chains
from ..ruleset.iptables import from_iptables
from ..ruleset.model import Chain


def user_rules(saved: str) -> str:
    """Return DOCKER-USER with the chains that it calls, and Docker's rules that forward ports, in the format of iptables-save.

    Returns "" if none of these rules denies a packet.
    """
    ruleset = from_iptables(saved)
    starts = ruleset.find("filter", USER_CHAIN)
    if not starts or not ruleset.can_deny(starts[0]):
        return ""
    forwarding = [*ruleset.find("nat", "PREROUTING"), *port_chains(ruleset)]
    return _saved("nat", forwarding) + _saved("filter", ruleset.reachable(starts[0]))


def _saved(table: str, chains: Sequence[Chain]) -> str:
    lines = [f"*{table}"]
    lines += [f":{chain.name} {chain.policy if chain.hook else '-'} [0:0]" for chain in chains]
    lines += [rule.text for chain in chains for rule in chain.rules]
    return "".join(f"{line}\n" for line in lines)
