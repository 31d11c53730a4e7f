# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows whether an upgrade has flushed the rules of Docker. A script of a package can reload a firewall without a restart."""

from __future__ import annotations

from .._base.core.commands import Command
from .._base.system.host import Host
from .ruleset.docker_rules import USER_CHAIN
from .ruleset.iptables import from_iptables


def read_jumps(host: Host) -> set[str]:
    """Return the built-in chains that lead to those of Docker. It does not rely on the names that an upgrade can change."""
    saved = host.run(Command(("iptables-save",))).output if host.has("iptables-save") else ""
    ruleset = from_iptables(saved)
    found = set()
    if any(rule.calls == USER_CHAIN for rule in ruleset.select("filter", "FORWARD")):
        found.add("FORWARD")
    for chain in ("PREROUTING", "OUTPUT"):
        if any(rule.value("destination_type") == "LOCAL" for rule in ruleset.select("nat", chain, "JUMP")):
            found.add(chain)
    return found
