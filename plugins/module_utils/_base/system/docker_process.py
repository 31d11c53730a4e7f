# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The running dockerd, and the faults that were still there after it started as their repair.

The note of these faults names its process. After any other start of Docker or of the host, it no longer counts.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress

from ..core.commands import Command, WriteFile
from ..core.docker_names import PID_FILE
from ..core.errors import SwarmError
from .host import Host

DAEMON_FILE = "/etc/docker/daemon.json"
NOTE = "/run/meshwork-swarm-unrepaired.json"
OF_FIREWALL, OF_CLUSTER, OF_MEND = "firewall", "cluster", "mend"
"""The roles that restart Docker as a repair."""
IN_VAIN = "The last restart of Docker did not help, so no run repeats it. Read `journalctl -u docker`, remove the cause, and restart Docker"


def docker_pid(host: Host) -> str:
    """Return the ID of the process, "" if it does not run. The option `pidfile` can move its file."""
    process = (host.read(PID_FILE) or "").strip()
    if not process and host.has("systemctl"):
        process = host.run(Command(("systemctl", "show", "docker.service", "--property=MainPID", "--value"))).output.strip()
    return process if process.isdigit() and int(process) else ""


def writes_rules(host: Host, process: str, family: int = 4) -> bool:
    """Return whether the settings of a Docker let it write firewall rules for an address family."""
    return _is_on(host, process, "iptables" if family == 4 else "ip6tables", default=True)


def wants_policy(host: Host, process: str) -> bool:
    """Return whether the settings of a Docker let it set the policy of FORWARD to DROP."""
    if re.search(r"firewall-backend\W+nftables", _settings(host, process)):
        return False
    return _is_on(host, process, "ip-forward", default=True) and not _is_on(host, process, "ip-forward-no-drop", default=False)


def _is_on(host: Host, process: str, option: str, default: bool) -> bool:
    found = re.search(rf'--{option}(?![\w-])=?(\w?)|"{option}"\s*:\s*([tf])', _settings(host, process))
    return (found[1] or found[2] or "t") not in "fF0" if found else default


def _settings(host: Host, process: str) -> str:
    return f"{host.read(f'/proc/{process}/cmdline')} {host.read(DAEMON_FILE)}"


def docker_state(host: Host) -> str:
    """Return the state of its unit, such as "activating" until the end of its start."""
    return host.run(Command(("systemctl", "is-active", "docker.service"))).output.strip()


def read_unrepaired(host: Host) -> dict[str, list[str]]:
    """Return the faults by the role that has restarted Docker for them."""
    with suppress(SwarmError, ValueError):
        note = json.loads(host.read(NOTE) or "{}")
        if note and note["process"] == docker_pid(host):
            return dict(note["faults"])
    return {}


def write_unrepaired(host: Host, faults: Mapping[str, Sequence[str]]) -> None:
    """Note the faults of the running process. Raises CommandFailed."""
    host.write(WriteFile(NOTE, json.dumps({"process": docker_pid(host), "faults": faults})))
