# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ports in host mode whose rule leads to the address of an earlier task, because a tool has restored saved rules."""

from __future__ import annotations

import re

from .._base.core.bridge_subnets import GWBRIDGE
from .._base.core.commands import Command
from .._base.core.docker_names import PROXY
from .._base.system.host import Host
from .ruleset.docker_rules import published_ports
from .ruleset.iptables import from_iptables

_PROXY = re.compile(r"-proto (\w+) -host-ip 0\.0\.0\.0 -host-port (\d+) -container-ip ([\d.]+) ")


def read_misdirected(host: Host, saved: str) -> frozenset[tuple[int, str]]:
    """Return the ports whose rule in the output of iptables-save has another target than Docker's proxy for them."""
    rules = _first_targets(saved)
    if not rules or not host.has("pgrep"):
        return frozenset()
    proxies = _PROXY.findall(host.run(Command(("pgrep", "--list-full", "--exact", PROXY))).output)
    targets = {((int(port), protocol), address) for protocol, port, address in proxies}
    wrong = {port for port, _address in targets if port in rules and (port, rules[port]) not in targets}
    # Docker can have replaced a task since the rules were read.
    again = _first_targets(host.output(Command(("iptables-save",)))) if wrong else {}
    return frozenset(port for port in wrong if again.get(port) == rules[port])


def _first_targets(saved: str) -> dict[tuple[int, str], str]:
    targets: dict[tuple[int, str], str] = {}
    for port, protocol, rule in published_ports(from_iptables(saved)):
        if rule.value("incoming", negated=True) == GWBRIDGE and not rule.on("destination"):
            targets.setdefault((port, protocol), rule.to.address)
    return targets
