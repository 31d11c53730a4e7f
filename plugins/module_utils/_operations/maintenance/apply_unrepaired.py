# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_unrepaired`: it notes what a restart of Docker has not repaired, so that the next run does not repeat it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._base.core.table import Json
from ..._base.core.waiting import look_until
from ..._base.system.docker_process import OF_CLUSTER, OF_FIREWALL, OF_MEND, docker_pid, read_unrepaired, write_unrepaired
from ..._base.system.host import Host
from ..._firewall.read_backend import read_active
from ..._firewall.read_published_ports import read_docker_rules

OPTIONS = {
    "role": {"type": "str", "required": True, "choices": [OF_FIREWALL, OF_CLUSTER, OF_MEND]},
    "before": {"type": "dict"},
    "faults": {"type": "list", "elements": "str", "default": []},
}
SETTLE_SECONDS = 15.0
"""A node that has just started learns of the services within this time."""


def note_unrepaired(host: Host, options: Mapping[str, Any], check_mode: bool) -> Json:
    """Return the `state` of Docker. With the state `before` a restart, first note the faults that are left. Raises CommandFailed."""
    before, process = options["before"], docker_pid(host)
    has_restarted = before and process and process != before["process"]
    if has_restarted and not check_mode:
        faults = _lost_rules(host) if options["role"] == OF_FIREWALL else options["faults"]
        # Two roles would take turns with their restarts if each forgot the faults of the other.
        write_unrepaired(host, {**before["faults"], options["role"]: faults} if faults else {})
    return {"state": {"process": process, "faults": read_unrepaired(host)}}


def _lost_rules(host: Host) -> list[str]:
    active = read_active(host)

    def look() -> list[str]:
        return list(read_docker_rules(host, active.firewalld, active.docker).missing)

    return look_until(look, lambda lost: not lost, SETTLE_SECONDS, pause=3.0)
