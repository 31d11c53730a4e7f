# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backups and the timers of jobs that the roles removal and reset take off a host."""

from pathlib import PurePosixPath

from ....module_utils._backups.restic.apply_state import SETTINGS as BACKUP_SETTINGS
from ....module_utils._base.core.table import Json
from ....module_utils._operations.job_timers.apply_run import SETTINGS as JOB_SETTINGS
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.operations import REMOVAL_SETTINGS


@decision()
def list_timers_to_remove(run: Run) -> Json:
    """Return the entries that remove the `backups` of each host, the hosts with timers of `jobs`, and the lines of the plan."""
    backups = {}
    jobs = []
    summary = []
    for host in run.active:
        if names := _names(run, host, BACKUP_SETTINGS):
            backups[host] = [{"name": name, "state": "absent"} for name in names]
            summary.append(f"{host}: remove the timers and the credentials of the backups {', '.join(names)}. Their snapshots stay.")
        if names := _names(run, host, JOB_SETTINGS):
            jobs.append(host)
            summary.append(f"{host}: remove the timers of the jobs {', '.join(names)}.")
    return {"backups": backups, "jobs": jobs, "summary": summary}


def _names(run: Run, host: str, folder: str) -> list[str]:
    paths = [PurePosixPath(file["path"]) for file in run.site[host].result(REMOVAL_SETTINGS).get("files", ())]
    return sorted(path.stem for path in paths if str(path.parent) == folder)
