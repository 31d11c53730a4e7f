# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Published ports whose rule leads to an earlier address of a task or of the routing mesh, because a tool has restored saved rules."""

from __future__ import annotations

import re
from typing import NamedTuple

from .._base.core.bridge_subnets import GWBRIDGE
from .._base.core.commands import Command, Commands
from .._base.core.docker_names import PROXY
from .._base.core.plan import Step
from .._base.system.host import Host
from .backends.apply_iptables_boot import restore_command
from .ruleset.docker_rules import PortRule, is_for_bridge, published_ports
from .ruleset.iptables import from_iptables

_PROXY = re.compile(r"-proto (\w+) -host-ip 0\.0\.0\.0 -host-port (\d+) -container-ip ([\d.]+) ")
Port = tuple[int, str]


class Misdirected(NamedTuple):
    """The `stale` rules that hide Docker's own rule for their port, and the ports that have `lost` this rule."""

    stale: tuple[PortRule, ...] = ()
    lost: frozenset[Port] = frozenset()


def read_misdirected(host: Host, saved: str, bridge: str = GWBRIDGE) -> Misdirected:
    """Compare the rules in the output of iptables-save with the targets of Docker's proxies."""
    rules = _by_port(saved, bridge)
    if not rules or not host.has("pgrep"):
        return Misdirected()
    targets: dict[Port, set[str]] = {}
    for protocol, number, address in _PROXY.findall(host.run(Command(("pgrep", "--list-full", "--exact", PROXY))).output):
        targets.setdefault((int(number), protocol), set()).add(address)
    wrong = [port for port in rules if port in targets and rules[port][0].rule.to.address not in targets[port]]
    # Docker can have replaced a task since the rules were read.
    again = _by_port(host.output(Command(("iptables-save",))), bridge) if wrong else {}
    stale: list[PortRule] = []
    lost = set()
    for port in wrong:
        if _texts(again.get(port, [])) != _texts(rules[port]):
            continue
        others = [found for found in rules[port] if found.rule.to.address not in targets[port]]
        if others == rules[port]:
            lost.add(port)
        else:
            stale += others
    return Misdirected(tuple(stale), frozenset(lost))


def removal_step(stale: PortRule) -> Step:
    """Return the step that deletes a stale rule."""
    port, protocol, rule = stale
    description = f"remove a rule that leads {port}/{protocol} to {rule.to.address}, and not to its container"
    command = restore_command(4, f"*nat\n{rule.text.replace('-A', '-D', 1)}\nCOMMIT\n")
    return Step("remove", "Docker", description, Commands((command,)), "clients reach the container again")


def _by_port(saved: str, bridge: str) -> dict[Port, list[PortRule]]:
    """Return the rules that have the form of Docker's own. One for certain clients is that of an administrator."""
    rules: dict[Port, list[PortRule]] = {}
    ruleset = from_iptables(saved)
    for found in published_ports(ruleset):
        if is_for_bridge(ruleset, found.rule, bridge) and not found.rule.on("destination", "source"):
            rules.setdefault((found.port, found.protocol), []).append(found)
    return rules


def _texts(rules: list[PortRule]) -> list[str]:
    return [found.rule.text for found in rules]
