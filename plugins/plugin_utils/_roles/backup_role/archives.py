# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the roles backup and restore: where an archive of the swarm state is on the controller."""

from __future__ import annotations

import os
import re
from pathlib import PurePath

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._runtime.vault import is_vault_file

DEFAULT_FOLDER = "swarm-backups"


def check_folder(run: Run) -> Json:
    """Return a problem if the archive would not outlast the run."""
    folder = run.variable("backup_folder")
    current = run.variable("__backup_current")
    if not lost_with_the_job(folder, current, run.variable("__backup_job"), run.variable("__backup_job_folder")):
        return {}
    problem = f"backup_folder: AWX deletes {controller_path(folder, current)} at the end of the job, and the archive with it."
    fix = "Set backup_folder to the absolute path of a directory that is mounted into the execution environment."
    return {"problems": [f"{problem} {fix} Nothing was changed."]}


def backup_path(run: Run) -> Json:
    """Return the path of a new archive. The host reports the parts of its name, so these must not lead to another directory."""
    folder = controller_path(run.variable("backup_folder"), run.variable("__backup_current"))
    manifest = run.result("backup_result")["manifest"]
    name = re.sub("[^A-Za-z0-9-]", "", f"{manifest['cluster_id']}-{manifest['created']}")
    return {"path": f"{folder}/{name}.tar.gz"}


def restore_path(run: Run) -> Json:
    """Return the path of the archive to restore, and whether it is in the vault."""
    path = controller_path(run.variable("restore_archive"), run.variable("__restore_current"))
    return {"path": path, "is_vault": is_vault_file(path)}


def controller_path(path: str, current: str) -> str:
    """Resolve a path of the user from the `current` directory. Tasks on localhost run in the directory of the playbook instead."""
    return os.path.normpath(os.path.join(current, os.path.expanduser(path)))


def lost_with_the_job(folder: str, current: str, awx_job: object, awx_folder: str) -> bool:
    """Return whether AWX or Automation Controller removes a directory after the job: the default one, or another one of the job."""
    if not (awx_job or awx_folder):
        return False
    path = controller_path(folder, current)
    relative = not os.path.isabs(os.path.expanduser(folder))
    return relative or path == controller_path(DEFAULT_FOLDER, current) or PurePath(path).is_relative_to(awx_folder or "/runner")
