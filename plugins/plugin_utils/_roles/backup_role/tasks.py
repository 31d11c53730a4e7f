# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role backup."""

import os
import re
import shlex
from collections import Counter
from pathlib import Path, PurePath

from ....module_utils._base.core.table import Json
from ..._members.rolling_restart import DRAINED
from ..._model.run import Run
from ..._model.tasks import Outcome, decision, last_lines, next_command
from ..._results.common import BACKUP_KEY
from ..._results.operations import BACKUP_RESULT, BACKUP_SWARM
from ..._runtime.ansible_internals import extra_variables, has_vault_password
from ..._runtime.encryption import encryption_problem
from ..maintenance_role.turns import Operation, plan_turns, reason_for_each_host
from .password import password_name, password_problem

DEFAULT_FOLDER = "swarm-backups"


@last_lines()
def backup_outcome(run: Run) -> Outcome:
    """Name the archive, and how to restore it."""
    host = run.own.text("backup_host")
    file, manifest = run.site[host].text("backup_file"), run.site[host].result(BACKUP_RESULT)["manifest"]
    done = [f"{file} contains the state of swarm {manifest['cluster_id']} at {manifest['created']}, from {host}."]
    keys = [f"the {password_name()}"] if _encrypts(run) else []
    if manifest["autolock"]:
        keys.append("the unlock key")
    done.append(f"To restore it, you need {' and '.join(keys)}." if keys else "It has the secrets and the CA key in cleartext.")
    restore = f"restore -e restore_node={host} -e restore_archive={shlex.quote(file)}"
    return Outcome(done, ["The data in volumes, which swarm_backups saves."], [next_command("After a total loss", restore)])


@decision(in_any_play=True)
def check_backup_folder(run: Run) -> Json:
    """Return a problem if the archive would not outlast the run."""
    folder = run.variable("backup_folder")
    current = run.variable("__backup_current")
    path = controller_path(folder, current)
    if lost_with_the_job(folder, current, run.variable("__backup_job"), run.variable("__backup_job_folder")):
        problem = f"backup_folder: AWX deletes {path} at the end of the job, and the archive with it."
    elif run.variable("__backup_in_container") and not is_on_a_mount(path):
        problem = f"backup_folder: {path} exists only in the container of this run, which ends with the archive in it."
    else:
        return {}
    fix = "Set backup_folder to the absolute path of a directory that is mounted into the execution environment."
    return {"problems": [f"{problem} {fix} Nothing was changed."]}


def _encrypts(run: Run) -> bool:
    return bool(run.own.value("backup_encrypt")) and has_vault_password()


@decision()
def check_backup_encryption(run: Run) -> Json:
    """Return a problem if nothing would protect the secrets in the archive, or if its owner could not open it."""
    problem = _unlock_key_problem(run) or _vault_problem(run)
    return {"problems": [f"{problem} Nothing was changed."] if problem else []}


def _has_autolock(run: Run) -> bool:
    return bool(run.info_of(run.live_manager).get("swarm", {}).get("autolock_managers"))


def _unlock_key_problem(run: Run) -> str:
    """Only a running manager shows the key, and a restore follows the loss of all of them."""
    if not _has_autolock(run):
        return ""
    saved = run.site[run.own.text("backup_host")].cluster_unlock_key.strip()
    if saved and saved == run.result(BACKUP_KEY).get("unlock_key"):
        return ""
    state = "is not the current key" if saved else "is not set"
    fix = "Save the output of `docker swarm unlock-key -q` as swarm_unlock_key."
    return f"swarm_unlock_key {state}. With autolock, no restore can open the archive without the key. {fix}"


def _vault_problem(run: Run) -> str:
    if not run.own.value("backup_encrypt") or (_has_autolock(run) and not has_vault_password()):
        return ""
    if problem := encryption_problem("The archive would have all secrets and the CA key of the swarm", "backup_encrypt"):
        return problem
    folder = Path(controller_path(run.variable("backup_folder"), run.variable("__backup_current")))
    swarm = _file_name(run.info_of(run.live_manager)["membership"]["cluster_id"])
    return password_problem(run.own.raw, list(folder.glob(f"{swarm}-*.tar.gz")))


def _file_name(text: str) -> str:
    return re.sub("[^A-Za-z0-9-]", "", text)


@decision(in_any_play=True)
def name_archive(run: Run) -> Json:
    """Return the path of a new archive. The host reports the parts of its name, so these must not lead to another directory."""
    folder = controller_path(run.variable("backup_folder"), run.variable("__backup_current"))
    manifest = run.result(BACKUP_RESULT)["manifest"]
    name = _file_name(f"{manifest['cluster_id']}-{manifest['created']}")
    return {"path": f"{folder}/{name}.tar.gz", "encrypt": _encrypts(run)}


def is_on_a_mount(folder: str) -> bool:
    """Return whether a directory, which need not exist yet, is outside of the root file system."""
    path = Path(folder).resolve()
    return any(parent.is_mount() for parent in (path, *path.parents) if parent != parent.parent)


def lost_with_the_job(folder: str, current: str, awx_job: object, awx_folder: str) -> bool:
    """Return whether AWX or Automation Controller removes a directory after the job: the default one, or another one of the job."""
    if not (awx_job or awx_folder):
        return False
    path = controller_path(folder, current)
    relative = not os.path.isabs(os.path.expanduser(folder))
    return relative or path == controller_path(DEFAULT_FOLDER, current) or PurePath(path).is_relative_to(awx_folder or "/runner")


@decision()
def choose_backup_manager(run: Run) -> Json:
    """Return the `host` for a backup.

    Services with local data are down while their manager stops, and a stop of the leader costs an election.
    """
    data = Counter(node for service in run.result(BACKUP_SWARM).get("services", {}).values() for node in service["data"])
    leaders = {node["id"] for node in run.info_of(run.live_manager)["nodes"] if node["leader"]}

    def cost(host: str) -> tuple[bool, int, bool]:
        node = run.info_of(host)["membership"]["node_id"]
        # --limit alone does not make the leader stop
        return host not in run.active or (run.limited and node in leaders), data[node], node in leaders

    best = min(run.view["managers"], key=cost)
    # an inventory can use this name for its backup server
    is_other = run.own.source("backup_node") == "backup_node" and run.own.text("backup_node") not in ("", *run.site.groups.managers)
    if is_other and "backup_node" not in extra_variables():
        return {"host": best}
    return {"host": run.own.value("backup_node") or best}


@decision()
def plan_backup_restart(run: Run) -> Json:
    """Plan the stop of Docker on one manager. The module backup already checked the majority."""
    host = run.own.text("backup_host")
    own = run.site[host]
    operation = Operation(
        "backup",
        "backup",
        "archive",
        reason_for_each_host(run, {host: "the backup"}),
        own.value("backup_wait_timeout"),
        descriptions={host: "stop Docker, create the archive, and start Docker"},
        method=DRAINED if own.value("backup_drain") else "direct",
        allow_interruption=bool(own.value("backup_allow_interruption")),
    )
    return plan_turns(run, operation)


def controller_path(path: str, current: str) -> str:
    """Resolve a path of the user from the `current` directory. Tasks on localhost run in the directory of the playbook instead."""
    return os.path.normpath(os.path.join(current, os.path.expanduser(path)))
