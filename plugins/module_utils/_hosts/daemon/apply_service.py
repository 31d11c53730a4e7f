# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stops and starts the Docker service. Its socket stops, too, since systemd would start Docker again at the next connection."""

from __future__ import annotations

from ..._base.core.commands import Command
from ..._base.core.errors import SwarmError
from ..._base.system.host import Host
from .read_next_start import read_zones

STOP = Command(("systemctl", "stop", "docker.socket", "docker.service"))
START = Command(("systemctl", "start", "docker.service"))


def control(command: Command, timeout: float) -> None:
    """Run `systemctl` with a timeout in seconds. It does not stop a Docker that could not start again. Raises SwarmError."""
    host = Host(timeout)
    problems = read_zones(host).problems() if command != START else []
    if problems:
        raise SwarmError(f"{problems[0]} Docker was not stopped.")
    host.output(command)


def start_docker(timeout: float) -> None:
    """Start Docker, also after a failure. systemd would refuse a fourth start within a minute. Raises SwarmError."""
    Host(timeout).run(Command(("systemctl", "reset-failed", "docker.service", "docker.socket")))
    control(START, timeout)
