# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the `Updates` of this host. What a user other than root cannot read counts as absent."""

from __future__ import annotations

import os
from contextlib import suppress

from ..._base.core.commands import Command
from ..._base.core.engine_changes import EngineVersion
from ..._base.core.errors import CommandFailed
from ..._base.system.distribution import has_apparmor
from ..._base.system.docker_process import docker_pid
from ..._base.system.host import Host
from .updates import RESTRICTS_UNCONFINED, Updates


def read_updates(host: Host) -> Updates:
    """Ask dockerd for its version only if its file was replaced, since each run reads this."""
    installed, restricts = "", False
    with suppress(OSError, CommandFailed):
        if os.readlink(f"/proc/{docker_pid(host) or 0}/exe").endswith(" (deleted)"):
            installed = str(EngineVersion.parse(host.output(Command(("dockerd", "--version")))))
    with suppress(CommandFailed):
        parameter = host.read(f"/proc/sys/{RESTRICTS_UNCONFINED.replace('.', '/')}") or ""
        restricts = parameter.strip() == "1" and has_apparmor(host)
    return Updates(installed, restricts)
