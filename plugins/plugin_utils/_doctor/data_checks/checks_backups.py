# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backups that have failed, are overdue, cannot be restored, or save other data than they should."""

import functools
from collections.abc import Iterator

from ....module_utils._backups.schedules.model import DRILL, unit
from ....module_utils._backups.schedules.report import SECOND_WRITER, SECOND_WRITER_FIX, BackupReport, backup_states
from ....module_utils._diagnosis.evidence.cluster import Cluster
from ..findings.cases import TASKS, Case
from ..findings.model import HINT, NOT_CHECKED, UNKNOWN, Finding, Note, duration


def _states(cluster: Cluster) -> list[BackupReport]:
    return backup_states({host.name: host.evidence for host in cluster.hosts})


def _is_unknown(cluster: Cluster, state: BackupReport) -> bool:
    """Return whether the host with the data can be one that the run has not read."""
    if state.host:
        return False
    return not cluster.live or any(node["state"] == "ready" and node["id"] not in cluster.by_node for node in cluster.nodes)


def _last_snapshot(state: BackupReport) -> str:
    if state.restore_only:
        return "it saves nothing because of restore_only"
    if state.age is None and state.in_repository:
        return f"its repository has the earlier snapshot {state.in_repository}"
    if state.age is None:
        return "no snapshot is known yet"
    return f"its last snapshot {state.snapshot} is {duration(state.age)} old"


def _last_validation(state: BackupReport) -> str:
    if state.proof_age is None:
        return "no drill has validated it yet"
    return f"it was last validated {duration(state.proof_age)} ago"


def _missed_backup(cluster: Cluster, state: BackupReport) -> str:
    """Say why there is no current snapshot, "" if there is one."""
    if state.error:
        return "its last run has failed"
    if state.obstacle:
        return "it cannot work"
    # a misspelled service would otherwise show only after the first night
    if state.service and cluster.live and all(service["name"] != state.service for service in cluster.services):
        return f"the swarm has no service {state.service}"
    return "it is overdue" if state.overdue else ""


def _missed_cause(state: BackupReport) -> str:
    if state.obstacle or state.error:
        return state.obstacle or state.error
    if state.host:
        return f"{UNKNOWN}. `systemctl status {unit(state.name, 'timer')}` shows whether its timer runs"
    if state.service:
        return f"no node runs a task of service {state.service}"
    return "no node has its volumes and folders"


def _findings(cluster: Cluster, state: BackupReport) -> Iterator[Finding]:
    finding = functools.partial(Finding, host=state.host or "swarm", subject=f"backup {state.name}", expected="", outside_docker=True)
    service = unit(state.name, "service")
    restore = f"restore_volume -e restore_volume_backup={state.name}"
    drill = f"`drill -e restore_volume_backup={state.name}`"
    missed = _missed_backup(cluster, state)
    if missed:
        yield finding(
            id="F134" if state.error or state.obstacle else "F135",
            seen=f"{missed}, and {_last_snapshot(state)}",
            cause=_missed_cause(state),
            impact="if the node is lost, all changes since the last snapshot are lost",
            fix=f"Read `journalctl -u {service}` on the node with the data, remove the cause, "
            f"and run `backup_volume -e backup_volume_backup={state.name}`",
        )
    if state.repository_error:
        yield finding(
            id="F181",
            seen="`restic check` has found errors in its repository",
            cause=state.repository_error,
            impact="snapshots can be impossible to restore, also new ones that share data with them",
            fix=f"Repair the repository with restic, or set a new one. Make a backup, and run {drill}",
        )
    elif state.test_error or (state.test_overdue and not missed):
        seen = "its last drill has failed" if state.test_error else "its drill is overdue"
        yield finding(
            id="F180",
            seen=f"{seen}, and {_last_validation(state)}",
            cause=state.test_error or f"{UNKNOWN}. `systemctl status {unit(state.name, 'timer', DRILL)}` shows whether its timer runs",
            impact="a restore can fail when it is needed",
            fix=f"Remove the cause, and run {drill}",
        )
    if state.unrestored:
        yield finding(
            id="F182",
            seen=f"service {state.service} runs on new data, and the repository has snapshot {state.unrestored} of earlier data",
            cause="the service has started on empty storage, for example on a new host",
            impact="clients do not see the earlier data, and a restore replaces what they write now",
            fix=f"Run `{restore}`. If the new data is meant, rename the backup, or wait until it has a week of snapshots",
        )
    if state.second_writer:
        yield finding(
            id="F184",
            seen=SECOND_WRITER.format(snapshot=state.second_writer),
            cause="two swarms have the same name and repository in swarm_backups, for example production and staging",
            impact="after the loss of all nodes, site cannot choose the snapshot to restore",
            fix=SECOND_WRITER_FIX,
        )
    if state.warning:
        yield finding(
            id="F183",
            seen="it has a warning",
            cause=state.warning,
            impact="the repository does not have the snapshots that swarm_backups suggests",
            fix="Change the service or its entry in swarm_backups, and run site",
        )


def check_backups(cluster: Cluster) -> Iterator[Case]:
    """Find the problems of each backup."""
    for state in _states(cluster):
        if _is_unknown(cluster, state):
            continue
        for finding in _findings(cluster, state):
            yield Case(finding, TASKS, frozenset(filter(None, (state.host,))), proven=True)


def backup_notes(cluster: Cluster) -> Iterator[Note]:
    """Give the age and the last validation of each backup."""
    for state in _states(cluster):
        subject = f"backup {state.name}"
        if _is_unknown(cluster, state):
            yield Note(NOT_CHECKED, "swarm", subject, "no host of this run has its data")
        elif not _missed_backup(cluster, state) and not state.unrestored:
            yield Note(HINT, state.host or "swarm", subject, f"{_last_snapshot(state)}, and {_last_validation(state)}")
        if state.is_unread:
            reason = "whether another swarm saves it, because its repository has not answered in time. Run the playbook list_snapshots"
            yield Note(NOT_CHECKED, state.host, subject, reason)
