# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads why a unit has failed."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.errors import SwarmError
from ..._base.system.host import Host
from ..._hosts.daemon.read_next_start import read_zones
from .last_start import last_error

JOURNAL = ("journalctl", "--quiet", "--no-pager", "--boot", "--output=json", "--all", "--lines=2000")
DOCKER = "docker.service"


def read_failure(host: Host, unit: str) -> dict[str, Any]:
    """Return the last `error` of a unit. For Docker, `zone_commands` take its bridges out of other zones of firewalld."""
    found: dict[str, Any] = {"error": ""}
    # the log drivers journald and syslog write the output of containers in the name of Docker's unit
    transport = ["_TRANSPORT=stdout"] if unit == DOCKER else []
    with suppress(SwarmError, ValueError):
        output = host.output(Command((*JOURNAL, f"_SYSTEMD_UNIT={unit}", *transport, "+", f"UNIT={unit}")))
        found["error"] = last_error(json.loads(line) for line in output.split("\n") if line)
    if unit == DOCKER:
        with suppress(SwarmError):
            found["zone_commands"] = read_zones(host).commands()
    return found
