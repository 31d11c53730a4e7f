# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `firewall` for the role nodes: it closes the port of managers on a demoted host, and changes no other rule."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from .._base.core.plan import Plan
from .._base.system.host import Host
from .apply import FirewallWork
from .apply_guard_setup import pause_guard
from .read_backend import choose, read_active
from .rules.plan import Observed, last_options


class DemotionWork(FirewallWork):
    """Takes all options but `role` from the current rules. A host without rules of this module gets none."""

    def __init__(self, options: Mapping[str, Any], host: Host) -> None:
        active = read_active(host)
        backend, _problems = choose("auto", active, present=False)
        if active.ours and backend != "ufw" and backend not in active.ours:
            backend = active.ours[0]
        super().__init__({**options, "backend": backend}, host)

    def plan(self, found: Observed) -> Plan[Observed]:
        """Plan the rules of a worker, if the host has those of a manager."""
        last = last_options(found)
        if last.get("role") != "manager":
            return Plan(before=found, after=found)
        self._options = {**self._options, **last, "role": "worker"}
        planned = super().plan(replace(found, corrections=(), in_use={}, blocked=None))
        return replace(planned, warnings=(), faults=())


def build_demotion(module: Any) -> DemotionWork:
    """Pause the guard, unless in check mode, and choose the backend."""
    if not module.check_mode:
        pause_guard()
    return DemotionWork(module.params, Host())
