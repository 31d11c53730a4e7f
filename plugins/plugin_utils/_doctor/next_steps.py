# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the next step for a node from what was tried there.

a probe fails --> the fix of its cause --> restart Docker --> the node joins again --> say what was tried
"""

from __future__ import annotations

from collections.abc import Sequence, Set
from dataclasses import replace

from ...module_utils._base.system.docker_process import IN_VAIN
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState
from .findings.cases import Case
from .findings.model import UNKNOWN, Finding
from .findings.repairs import RESTART, RESTART_FIX
from .findings.restarts import RECENT_SECONDS, new_join, recent_join
from .host_checks.failed_units import unit_of
from .mend import needs_restart, reason

JUST_NOW_SECONDS = 900.0
"""A fault can have another finding after a restart. For so long, the restart counts for all findings of its node."""


def with_next_steps(cluster: Cluster, cases: Sequence[Case], failing: Set[str]) -> list[Case]:
    """Return the cases with the step that was not tried yet. A probe fails on the `failing` hosts."""
    suspects = {case.finding.host for case in cases if _lacks_cause(case)}
    advised = []
    for case in cases:
        finding = case.finding
        if _lacks_cause(case):
            # several nodes that fail probably have a cause in common, so mend restarts none
            is_alone = len(suspects) == 1 and finding.host in cluster.by_name
            finding = replace(finding, fix=f"{finding.fix}. If that does not help: {RESTART_FIX}", repair=RESTART if is_alone else None)
        if finding.host in cluster.by_name and needs_restart(finding.shown()):
            finding = replace(finding, may_interrupt=finding.may_interrupt or finding.host in failing)
            finding = _after_attempts(cluster, cluster.by_name[finding.host], finding)
        advised.append(replace(case, finding=finding))
    return advised


def _lacks_cause(case: Case) -> bool:
    return case.blames_node and case.finding.cause.startswith(UNKNOWN) and not case.finding.repair


def _after_attempts(cluster: Cluster, host: HostState, finding: Finding) -> Finding:
    """Take the restart of Docker out of a finding that the last one has not repaired, and give it the step after that."""
    uptime = unit_of(host, "docker").get("uptime") or 0.0
    noted = host.evidence.get("unrepaired") or ()
    is_noted = reason(vars(finding)) in noted or (bool(noted) and uptime < JUST_NOW_SECONDS)
    join = recent_join(host)
    if not is_noted and reason(vars(finding)) not in join.get("unrepaired", ()):
        return finding
    # the commands of a repair interrupt nothing, so mend can still try them
    harmless = finding.repair if finding.repair and finding.repair.commands else None
    tried = replace(finding, repair=harmless, outside_docker=bool(harmless))
    if finding.may_interrupt and (join or uptime < RECENT_SECONDS):
        return new_join(cluster, host, tried, "A restart of Docker did not help", IN_VAIN)
    return tried if harmless else replace(tried, fix=IN_VAIN, commands=())
