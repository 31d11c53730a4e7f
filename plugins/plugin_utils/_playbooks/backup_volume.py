# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which backups the playbook backup_volume makes, and whether it has made them all."""

from ...module_utils._backups.restic.records import read_record
from ...module_utils._backups.schedules.report import Attempt
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.tasks import decision
from .._results.operations import BACKUP_VOLUME_CHOICE, BACKUP_VOLUME_MADE, BackupChoice
from .._roles.entries import present

CHOSEN_BACKUP = "backup_volume_backup"


@decision()
def choose_backups(run: Run) -> BackupChoice:
    """Return the names of the backups of each host, and the service of each backup. Raises SwarmError."""
    wanted = run.own.text(CHOSEN_BACKUP)
    known = set()
    backups: dict[str, list[str]] = {host: [] for host in run.active}
    services = {}
    for host in run.active:
        for entry in present(run.site[host].volume_backups_list):
            known.add(entry["name"])
            if wanted in ("", entry["name"]) and not entry.get("restore_only"):
                backups[host].append(entry["name"])
                services[entry["name"]] = entry.get("service") or ""
    if not known:
        raise SwarmError("swarm_backups: no host of this run has a backup. Add one, and run the playbook site.")
    if wanted and wanted not in known:
        raise SwarmError(
            f"{CHOSEN_BACKUP}: {wanted!r} is not the name of a backup in swarm_backups. Use one of {', '.join(sorted(known))}."
        )
    if not services:
        subject = f"backup {wanted}" if wanted else "each backup"
        raise SwarmError(f"swarm_backups: {subject} has `restore_only: true`, so nothing is saved. Add an entry with another name.")
    return {"backups": backups, "services": services}


@decision()
def judge_backups(run: Run) -> Json:
    """Sum up the attempts of all hosts. `failures` has each backup that has failed, or that no host has made."""
    missing = dict(run.result(BACKUP_VOLUME_CHOICE)["services"])
    lines = []
    warnings = []
    failures = []
    for host in run.active:
        for document in run.site[host].result(BACKUP_VOLUME_MADE).get("attempts", ()):
            attempt = read_record(Attempt, document)
            missing.pop(attempt.name, None)
            warnings += [f"backup {attempt.name}: {warning}." for warning in attempt.warnings]
            if attempt.error:
                failures.append(f"backup {attempt.name} on {host}: {attempt.error}.")
            elif attempt.snapshot:
                lines.append(f"Backup {attempt.name} is saved as snapshot {attempt.snapshot}, from {host}.")
            else:
                lines.append(f"Backup {attempt.name} would be saved from {host}.")
    for name, service in missing.items():
        reason = f"runs service {service}. Start it, or correct `service`" if service else "has its data. Check `volumes` and `folders`"
        failures.append(f"backup {name}: nothing was saved, because no host of this run {reason}.")
    return {"lines": lines, "warnings": warnings, "failures": failures}
