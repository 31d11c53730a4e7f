# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `firewall` for a deploy: it adds the limits of the ports that the deploy publishes, and changes no other rule."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from .._base.core.context import FirewallContext
from .._base.core.plan import Plan, Problem
from .._base.engine.balancers import find_gwbridge
from .._base.system.host import Host
from .._base.system.port_limits import read_limits
from .apply import FirewallWork
from .apply_guard_setup import pause_guard
from .backends.apply_firewalld import RELOAD
from .blocked import Blocked
from .guard_service.read_lost_rules import read_backends, stored_limits
from .limits import unenforced, without
from .rules.model import parse_firewall, parse_published
from .rules.plan import Observed, current_published, last_options, plan

NEEDS_ROOT = "only root can change the firewall"


class LimitsWork(FirewallWork):
    """Takes all options but `published` from the current rules. A host without rules gets only the limits."""

    def __init__(self, options: Mapping[str, Any], host: Host) -> None:
        super().__init__(options, host)
        self._limits = parse_published(options["published"])
        self._lacks: list[str] = []
        self._blocked = Blocked()

    def plan(self, found: Observed) -> Plan[Observed]:
        """Plan the limits that are not in force."""
        current = parse_published(current_published(replace(found, permanent={})))
        lacking = unenforced(self._limits, current)
        self._lacks = [limit.subject for limit in lacking]
        self._blocked = found.blocked or Blocked()
        if not lacking:
            return Plan(before=found, after=found)
        last = last_options(found)
        unchanged = {**self._options, **last, "published": [limit.shown() for limit in current]}
        if found.previous or (last and plan(parse_firewall(unchanged), found, self._backend).steps):
            return _refused(found, "its rules differ from those of the last run of the role firewall")
        limits = [*without(current, lacking), *lacking]
        self._options = {**unchanged, "published": [limit.shown() for limit in limits]}
        planned = super().plan(replace(found, corrections=(), in_use={}, blocked=None))
        if self._missing:
            return _refused(found, f"it lacks the package {' and '.join(self._missing)}, which the role firewall installs")
        if any(step.action == RELOAD for step in planned.steps):
            return _refused(found, "the role firewall has not run on this host")
        return replace(planned, warnings=(), faults=())

    def results(self, state: Observed) -> Mapping[str, Any]:
        """Return the limits that the host lacked, and the ports that its other rules close."""
        results: dict[str, Any] = {"_lacks": self._lacks, "confirmation_pending": self._pending}
        if closed := [*self._blocked.in_use, *self._blocked.unused]:
            results["_closed_ports"] = closed
        return results


def _refused(found: Observed, reason: str) -> Plan[Observed]:
    problem = Problem("firewall", reason, "a deploy only adds limits")
    return Plan(before=found, after=found, problems=(problem,))


def _opens_ports(options: Mapping[str, Any], host: Host) -> bool:
    """Return whether the ports open on this host. Those of services open only on a node."""
    return FirewallContext.of(options).without_swarm or bool(find_gwbridge(host))


def can_limit(options: Mapping[str, Any], host: Host) -> bool:
    """Return whether this user can change the rules, and the host needs the limits."""
    return os.geteuid() == 0 and _opens_ports(options, host)


def check_limits(options: Mapping[str, Any], host: Host) -> dict[str, Any]:
    """Return the result of a run that cannot change the rules. Raises SwarmError."""
    if not _opens_ports(options, host):
        return {"_lacks": []}
    # only root can read the files of firewalld
    stored = parse_published(read_limits(host) or stored_limits(dict(read_backends(host))))
    lacks = [limit.subject for limit in unenforced(parse_published(options["published"]), stored)]
    return {"_lacks": lacks, "_error": NEEDS_ROOT if lacks else ""}


def build_limits(module: Any) -> LimitsWork:
    """Pause the guard, unless in check mode, and choose the backend."""
    if not module.check_mode:
        pause_guard()
    return LimitsWork(module.params, Host())
