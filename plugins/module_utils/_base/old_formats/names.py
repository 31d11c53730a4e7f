# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The labels, files and units that earlier versions stored under another name."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from ..core.item import OUR_LABELS

RENAMED: Mapping[str, str] = {
    OUR_LABELS + "parked": OUR_LABELS + "suspended-ports",
    "/var/lib/meshwork-swarm/engine-restart": "/var/lib/meshwork-swarm/availability",
    "/var/lib/meshwork-swarm/daemon.json.before": "/var/lib/meshwork-swarm/daemon.json.previous",
    "/etc/meshwork-swarm/firewall/join-tables": "/etc/meshwork-swarm/firewall/other-tables.sh",
    "/run/meshwork-swarm/way-back.sh": "/run/meshwork-swarm/firewall-rollback.sh",
    "/run/meshwork-swarm/way-back-taken": "/run/meshwork-swarm/firewall-rollback-started.sh",
    "meshwork-swarm-way-back.service": "meshwork-swarm-firewall-rollback.service",
}


def stored_names(name: str) -> tuple[str, ...]:
    """Return today's name of a label, file or unit, then its old names."""
    return (name, *(old for old, new in RENAMED.items() if new == name))


def stored_name(name: str, exists: Callable[[str], bool]) -> str:
    """Return the name under which a label, file or unit exists, else today's."""
    return next(filter(exists, stored_names(name)), name)
