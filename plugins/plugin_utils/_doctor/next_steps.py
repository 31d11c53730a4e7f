# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the next step for a node from what was tried there.

a probe fails --> the fix of its cause --> restart Docker --> the node joins again --> say what was tried
"""

from collections.abc import Sequence
from dataclasses import replace

from ...module_utils._base.system.docker_process import IN_VAIN
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState
from .findings.cases import TASKS, Case
from .findings.model import UNKNOWN, Finding
from .findings.repairs import REMOVE, RESTART, RESTART_FIX
from .findings.restarts import RECENT_SECONDS, has_just_started, new_join, recent_join, steps_by_hand
from .host_checks.failed_units import unit_of
from .mend import needs_restart, reason


def with_next_steps(cluster: Cluster, cases: Sequence[Case], probes: Sequence[Case]) -> list[Case]:
    """Return the cases with the step that was not tried yet. `probes` are those that have failed."""
    suspects = {case.finding.host for case in cases if case.blames_node and _lacks_cause(case)}
    advised = []
    for case in cases:
        finding = case.finding
        candidates = [host for host in map(cluster.by_name.get, case.candidates) if host and host.active]
        if _lacks_cause(case) and case.blames_node:
            # several nodes that fail probably have a cause in common, so mend restarts none
            is_alone = len(suspects) == 1 and finding.host in cluster.by_name
            finding = replace(finding, fix=f"{finding.fix}. If that does not help: {RESTART_FIX}", repair=RESTART if is_alone else None)
        elif _lacks_cause(case) and candidates:
            finding = replace(finding, fix=f"{finding.fix}. {steps_by_hand(cluster, candidates)}")
        if finding.host in cluster.by_name and finding.repair:
            may_interrupt = finding.may_interrupt or case.blames_node or _has_failed_probe(case, probes)
            # to remove a container interrupts, too, and only a restart waits for a test that fails
            if not may_interrupt and any(command[:-1] == REMOVE for command in finding.repair.commands):
                finding = replace(finding, fix=RESTART_FIX, repair=RESTART)
            if needs_restart(finding.shown()):
                finding = _after_attempts(cluster, cluster.by_name[finding.host], replace(finding, may_interrupt=may_interrupt))
        advised.append(replace(case, finding=finding))
    return advised


def _lacks_cause(case: Case) -> bool:
    return case.finding.cause.startswith(UNKNOWN) and not case.finding.repair


def _has_failed_probe(case: Case, probes: Sequence[Case]) -> bool:
    """Return whether a probe fails on the host of a case. Tasks also fail on healthy nodes, so they count only for a possible cause."""
    counted = (probe for probe in probes if probe.kind != TASKS or case.explains(probe))
    return any(case.finding.host in probe.suspects.union(*probe.all_scopes) for probe in counted)


def _after_attempts(cluster: Cluster, host: HostState, finding: Finding) -> Finding:
    """Take the restart of Docker out of a finding that the last one has not repaired, and give it the step after that."""
    uptime = unit_of(host, "docker").get("uptime") or 0.0
    noted = host.evidence.get("unrepaired") or ()
    # a fault can have another finding after a restart
    is_noted = reason(vars(finding)) in noted or (bool(noted) and has_just_started(host))
    join = recent_join(host)
    if not is_noted and reason(vars(finding)) not in join.get("unrepaired", ()):
        return finding
    # the commands of a repair interrupt nothing, so mend can still try them
    harmless = finding.repair if finding.repair and finding.repair.commands else None
    tried = replace(finding, repair=harmless, outside_docker=bool(harmless))
    if finding.may_interrupt and (join or uptime < RECENT_SECONDS):
        return new_join(cluster, host, tried, "A restart of Docker did not help", IN_VAIN)
    return tried if harmless else replace(tried, fix=IN_VAIN, commands=())
