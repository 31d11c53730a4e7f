# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `open_ports`, for firewalld and ufw.

Each rule has a mark, so that the module closes only ports that it has opened itself. In ufw, the mark is a comment. firewalld does not
support comments, so there it is the priority of the rule. No reload is necessary, which would remove Docker's own rules.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from .._base.core.commands import Command, Commands
from .._base.core.plan import Plan, Problem, Step
from .._base.core.work import Reconciliation
from .._base.system.host import Host
from .backends.firewalld_policy import read_listing
from .read_backend import read_active
from .rules.open_ports import OpenPorts
from .rules.plan import join_words

PRIORITY = -1414
COMMENT = "meshwork.swarm open_ports"
_RICH_RULE = 'rule priority="{}" port port="{}" protocol="tcp" accept'
_OWN_RULE = re.compile(_RICH_RULE.format(PRIORITY, r"(\d+)"))
_UFW = re.compile(r"^ufw allow (\d+)(?:/tcp)?(?: comment '(.*)')?$", re.MULTILINE)
LAYERS: Mapping[str, tuple[str, ...]] = {"runtime": (), "permanent": ("--permanent",)}
LayerZone = tuple[str, str]
"""A layer and a zone of firewalld. ufw has neither, and uses ("", "")."""


@dataclass(frozen=True)
class Opened:
    """The active firewall ("" if it is neither firewalld nor ufw), the zone for new rules, and the ports that this module has opened.

    `others` are ports that users have opened in ufw. It does not add a second rule for the same port.
    """

    firewall: str
    zone: str
    ports: Mapping[LayerZone, tuple[int, ...]]
    zones: tuple[str, ...] = ()
    others: frozenset[int] = frozenset()


class OpenPortsWork(Reconciliation[Opened]):
    """Opens the requested ports, and closes other ports that an earlier run has opened."""

    deadline = 20.0

    def __init__(self, requested: OpenPorts, host: Host) -> None:
        self._requested = requested
        self._host = host

    def read(self) -> Opened:
        """Read the rules of this module. Raises CommandFailed."""
        active = read_active(self._host)
        if active.firewalld:
            return self._read_firewalld()
        if not active.ufw:
            return Opened("", "", {})
        rules = {int(port): comment for port, comment in _UFW.findall(self._host.output(Command(("ufw", "show", "added"))))}
        ours = tuple(sorted(port for port, comment in rules.items() if comment == COMMENT))
        return Opened("ufw", "", {("", ""): ours}, others=frozenset(rules) - frozenset(ours))

    def _read_firewalld(self) -> Opened:
        zone = self._requested.zone or self._host.output(Command(("firewall-cmd", "--get-default-zone"))).strip()
        ports: dict[LayerZone, tuple[int, ...]] = {}
        zones: set[str] = set()
        for layer, option in LAYERS.items():
            listing = read_listing(self._host.output(Command(("firewall-cmd", *option, "--list-all-zones"))))
            zones |= set(listing)
            for name, fields in listing.items():
                ours = [match[1] for rule in fields.get("rich rules", ()) if (match := _OWN_RULE.fullmatch(rule))]
                if ours or name == zone:
                    ports[layer, name] = tuple(sorted(map(int, ours)))
        return Opened("firewalld", zone, ports, tuple(sorted(zones)))

    def plan(self, found: Opened) -> Plan[Opened]:
        """Plan one step for each layer and zone whose ports change."""
        if found.firewall == "firewalld" and found.zone not in found.zones:
            return Plan(found, found, problems=(_no_zone(found),))
        requested = tuple(port for port in self._requested.ports if port not in found.others)
        after = {key: requested if key[1] == found.zone else () for key in found.ports}
        steps = [_step(found, key, after[key]) for key in after if after[key] != found.ports[key]]
        return Plan(found, replace(found, ports=after), tuple(steps))

    def apply(self, step: Step) -> None:
        """Apply one step. Raises CommandFailed."""
        self._host.do(step.call)

    def show(self, state: Opened) -> Mapping[str, Any]:
        """Return the ports by firewall, layer and zone."""
        return {" ".join(filter(None, (state.firewall, *key))): list(ports) for key, ports in state.ports.items() if ports}

    def results(self, state: Opened) -> Mapping[str, Any]:
        """Return the active firewall."""
        return {"firewall": state.firewall}


def _no_zone(found: Opened) -> Problem:
    return Problem("zone", f"firewalld has no zone {found.zone}", f"use one of {', '.join(found.zones)}")


def _step(found: Opened, key: LayerZone, ports: tuple[int, ...]) -> Step:
    opened = [port for port in ports if port not in found.ports[key]]
    closed = [port for port in found.ports[key] if port not in ports]
    layer, zone = key
    where = f"{layer}, zone {zone}: " if zone else ""
    changes = []
    for verb, numbers in (("open", opened), ("close", closed)):
        if numbers:
            names = [f"{port}/tcp" for port in numbers]
            changes.append(f"{verb} {join_words(names)}")
    commands = _firewalld(key, opened, closed) if found.firewall == "firewalld" else _ufw(opened, closed)
    return Step("ports", found.firewall, where + "; ".join(changes), Commands(commands))


def _firewalld(key: LayerZone, opened: list[int], closed: list[int]) -> tuple[Command, ...]:
    """Return one command for each kind of option: firewall-cmd accepts an option several times, but not different ones."""
    layer, zone = key
    base = ("firewall-cmd", *LAYERS[layer], f"--zone={zone}")
    commands = []
    for verb, ports in (("add", opened), ("remove", closed)):
        if ports:
            options = [f"--{verb}-rich-rule={_RICH_RULE.format(PRIORITY, port)}" for port in ports]
            commands.append(Command((*base, *options)))
    return tuple(commands)


def _ufw(opened: list[int], closed: list[int]) -> tuple[Command, ...]:
    opens = [Command(("ufw", "allow", f"{port}/tcp", "comment", COMMENT)) for port in opened]
    closes = [Command(("ufw", "delete", "allow", f"{port}/tcp")) for port in closed]
    return (*opens, *closes)
