# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Bridges of Docker in another zone of firewalld than its own.

At its start, Docker adds each bridge to the zone docker, and firewalld answers with ZONE_CONFLICT (moby/moby#41609). For docker0, the
start fails. Any other bridge is lost, although Docker still lists its network. Newer Engines leave the bridge in its zone.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from ..._base.core.plan import Problem
from .series import release

OWN_ZONE = "docker"
ACCEPTS_OTHER_ZONES = (29, 9, 1)
RESTART, BOOT, RELOAD = "restart", "boot", "reload"
"""How Docker starts next: alone, with its host, or after firewalld has loaded its permanent configuration."""


@dataclass(frozen=True)
class Zones:
    """The foreign zone of each such bridge, in both configurations, the state of firewalld, and the `installed` version of Docker."""

    runtime: Mapping[str, str] = field(default_factory=dict)
    permanent: Mapping[str, str] = field(default_factory=dict)
    is_running: bool = False
    is_enabled: bool = False
    has_own_zone: bool = True
    installed: str = ""

    def harm(self, next_version: tuple[int, ...] = ()) -> bool:
        """Return whether other zones harm the Engine that starts next. Without `next_version`, that is the installed one."""
        return (next_version or release(self.installed)) < ACCEPTS_OTHER_ZONES

    def problems(self, starts: Collection[str] = (RESTART,), next_version: tuple[int, ...] = ()) -> list[Problem]:
        """Return a problem if Docker would meet a conflict at one of these starts."""
        # Docker reloads firewalld when it creates its zone
        reloads = RELOAD in starts or (RESTART in starts and self.is_running and not self.has_own_zone)
        conflicts: dict[str, str] = {}
        if reloads or (BOOT in starts and self.is_enabled):
            conflicts.update(self.permanent)
        if RESTART in starts:
            conflicts.update(self.runtime)
        if not (conflicts and self.harm(next_version)):
            return []
        places = " and ".join(f"{bridge} is in the zone {zone}" for bridge, zone in sorted(conflicts.items()))
        reason = f"{places}. At its next start, Docker would fail or lose such a bridge (ZONE_CONFLICT)"
        return [Problem("firewalld", reason, f"run `{'; '.join(self.commands())}` on this host, and run again")]

    def commands(self) -> list[str]:
        """Return the fix. It has no reload, which would remove rules of Docker."""
        program = "firewall-cmd --permanent" if self.is_running else "firewall-offline-cmd"
        commands = [f"{program} --zone={zone} --remove-interface={bridge}" for bridge, zone in sorted(self.permanent.items())]
        for bridge, zone in sorted(self.runtime.items()):
            # without a zone, the default zone would filter the traffic of the running containers
            change = f"--zone={OWN_ZONE} --change-interface" if self.has_own_zone else f"--zone={zone} --remove-interface"
            commands.append(f"firewall-cmd {change}={bridge}")
        return commands


def parse_active_zones(output: str) -> dict[str, str]:
    """Return the zone of each interface, from `firewall-cmd --get-active-zones`."""
    zones: dict[str, str] = {}
    zone = ""
    for line in filter(str.strip, output.splitlines()):
        first, *others = line.split()
        if not line[0].isspace():
            zone = first
        elif first == "interfaces:":
            zones.update(dict.fromkeys(others, zone))
    return zones
