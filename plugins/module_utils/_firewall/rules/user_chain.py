# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cuts the user's own rules for forwarded packets out of the output of iptables-save."""

from __future__ import annotations

USER_CHAIN = "DOCKER-USER"


def user_rules(saved: str) -> str:
    """Return DOCKER-USER with the chains that it calls, and Docker's rules that forward ports, in the format of iptables-save.

    Returns "" if none of these rules denies a packet.
    """
    tables = {part.partition("\n")[0]: part.splitlines() for part in f"\n{saved}".split("\n*")}
    chains: dict[str, list[str]] = {}
    for line in tables.get("filter", ()):
        if line.startswith(":"):
            chains.setdefault(line[1:].split()[0], [])
        elif line.startswith("-A "):
            chains.setdefault(line.split()[1], []).append(line)
    called, waiting, rules = {USER_CHAIN}, [USER_CHAIN], []
    while waiting:
        for rule in chains.get(waiting.pop(0), ()):
            rules.append(rule)
            target = _target(rule)
            if target in chains and target not in called:
                called.add(target)
                waiting.append(target)
    if not any(_target(rule) in ("DROP", "REJECT") for rule in rules):
        return ""
    forwarding = [line for line in tables.get("nat", ()) if line.startswith((":PREROUTING ", "-A PREROUTING ", "-A DOCKER"))]
    # without its declaration, an empty chain would look like a verdict
    declarations = [f":{chain} - [0:0]" for chain in sorted(called)]
    return "\n".join(["*nat", *forwarding, "*filter", *declarations, *rules, ""])


def _target(rule: str) -> str:
    words = rule.replace(" -g ", " -j ").rpartition(" -j ")[2].split()
    return words[0]
