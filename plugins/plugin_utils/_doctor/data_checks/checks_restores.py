# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services that a restore or a move has stopped, and the temporary ones that it has left."""

import shlex
from collections.abc import Iterator

from ....module_utils._backups.restic.mounts import TEMPORARY_LABEL
from ....module_utils._backups.restore_and_move.commands import command, repeating_command, start_command
from ....module_utils._backups.restore_and_move.model import MISSING, UNDO, Cause
from ....module_utils._backups.restore_and_move.service import Stopped, read_stopped
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import Cluster
from ....module_utils._services.spec.local_data import AWAITS_LABEL, STOPPED_LABEL
from ..findings.cases import CHECK, TASKS, Case
from ..findings.model import Finding


def check_restores(cluster: Cluster) -> Iterator[Case]:
    """Report services that a restore left without a task. They have none on purpose, so nothing else reports them."""
    for service in cluster.services:
        finding = _finding(cluster, service)
        if finding:
            yield Case(finding, TASKS, causes=frozenset((TASKS, CHECK)), proven=True, services=frozenset((service["name"],)))


def _finding(cluster: Cluster, service: Document) -> Finding | None:
    name = service["name"]
    labels = service.get("restore") or {}
    if TEMPORARY_LABEL in labels:
        return None if cluster.running(name) and _is_recent(cluster, service) else _temporary(name)
    if service["replicas"]:
        return None
    if AWAITS_LABEL in labels:
        return _awaiting(name, _read(service, AWAITS_LABEL).replicas or 1)
    if STOPPED_LABEL not in labels:
        return None
    cause = _read(service, STOPPED_LABEL).cause
    return _awaiting(name, 0) if cause.purpose == MISSING else _stopped(name, cause)


def _is_recent(cluster: Cluster, service: Document) -> bool:
    """Return whether its run can still be loading the dump, within the default of restore_volume_timeout."""
    return bool(cluster.by_name[cluster.live].evidence["clock"] - service["updated"] < 3600)


def _read(service: Document, label: str) -> Stopped:
    try:
        return read_stopped({"Name": service["name"], "Labels": service["restore"]}, label)
    except SwarmError:
        return Stopped()


def _stopped(name: str, cause: Cause) -> Finding:
    operation = "a restore or a move"
    fix = "Unless that playbook still runs, repeat it"
    if cause.purpose:
        operation = f"the {cause.purpose} of backup {cause.backup}" if cause.backup else f"the move to {cause.host}"
        fix += f": `{repeating_command(name, cause)}`"
    if cause.backup and cause.purpose != UNDO:
        fix += f". To give it up, run `{command('undo_restore', cause.backup)}`"
    return Finding(
        id="F187",
        host="swarm",
        subject=f"service {name}",
        seen="it is stopped",
        expected="",
        cause=f"{operation} has stopped it, and is not complete",
        impact="it is down, and its volumes can have only a part of the data, so do not scale it",
        fix=fix,
    )


def _awaiting(name: str, replicas: int) -> Finding:
    return Finding(
        id="F188",
        host="swarm",
        subject=f"service {name}",
        seen="it is stopped",
        expected="",
        cause="its node has lacked its data, and it waits for a restore",
        impact="it is down, so that no client reaches empty data",
        fix="With restore_on_create, run the playbook site. Otherwise, run restore_volume for each of its backups. "
        f"To start it as it is, run `{start_command(name, replicas)}`",
    )


def _temporary(name: str) -> Finding:
    return Finding(
        id="F189",
        host="swarm",
        subject=f"service {name}",
        seen="this temporary service still exists",
        expected="",
        cause="a restore or a drill is not complete",
        impact="its copy of the data takes up disk space. No client reaches it",
        fix=f"Unless that playbook still runs, repeat it, which also removes the copy. Or run `docker service rm {shlex.quote(name)}`",
    )
