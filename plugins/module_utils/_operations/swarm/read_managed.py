# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what earlier runs have set up on a host, for the playbook `adopt`. The Engine does not show it."""

from __future__ import annotations

import glob
import re

from ..._base.core.errors import SwarmError
from ..._base.core.formats import FLOATING_SETTINGS
from ..._base.core.own_keys import own_settings
from ..._base.core.table import Json
from ..._base.system.host import Host
from ..._base.system.port_limits import read_limits
from ..._hosts.daemon.config_file import DEFAULT_FILE, read_settings
from ..._hosts.daemon.own_keys import RECORD_FILE, read_record, without_log_limit
from ..._hosts.haproxy.model import FOLDER as EDGE_FOLDER
from ..._hosts.settings import sysctl
from ..._hosts.settings.files import PRUNE_SCRIPT, PRUNE_SERVICE_FILE, SYSCTL_FILE
from ..._hosts.settings.model import REQUESTED

PATHS = {
    "The edge": EDGE_FOLDER,
    "swarm_floating_addresses": FLOATING_SETTINGS,
    "swarm_backups": "/etc/meshwork-swarm/backups/*",
    "engine_registry_cas": "/etc/docker/certs.d/*/ca.crt",
}
"""What has no entry in an adopted inventory, each with the files that show it."""


def read_managed(host: Host) -> Json:
    """Return the `variables` without which `site` would change this host, and the names of what is `left_out`."""
    try:
        return _read(host)
    except SwarmError:
        return {"left_out": ["The settings of the roles engine and host, whose files are not readable or not valid,"]}


def _read(host: Host) -> Json:
    settings = read_settings(host.read(DEFAULT_FILE), DEFAULT_FILE) or {}
    own = own_settings(settings, read_record(host.read(RECORD_FILE)))
    requested = (host.read(SYSCTL_FILE) or "").partition(f"# {REQUESTED}\n")[2].partition("\n#")[0]
    days = re.search(rf"{re.escape(PRUNE_SCRIPT)} (\d+)", host.read(PRUNE_SERVICE_FILE) or "")
    variables = {
        "engine_daemon": without_log_limit(own, settings),
        "host_sysctls": {sysctl.dotted(line.key): line.value for line in sysctl.read_settings(SYSCTL_FILE, requested)},
        "host_prune_days": int(days[1]) if days else None,
    }
    left_out = [name for name, pattern in PATHS.items() if glob.glob(pattern)]
    if others := sorted(name for name, value in settings.items() if own.get(name) != value):
        left_out.append(f"The keys {', '.join(others)} of daemon.json")
    if limits := read_limits(host):
        left_out.append(f"The limits of the ports {', '.join(str(limit['port']) for limit in limits)} (swarm_published)")
    return {"variables": variables, "left_out": left_out}
