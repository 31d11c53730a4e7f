# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The run of Ansible that a task belongs to. Modules name it in their locks, and end with it."""

import getpass
import multiprocessing
import os
import signal
import threading
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ansible import constants, context

from ...module_utils._base.core.apply_lock import BOOT_ID
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.lock_holder import HELD
from .._results.common import LIVE_MANAGER_INFO
from .._results.objects import STACKS_HOSTS, STACKS_SELECTION
from .lock_keeper import MODULE, Keeper, LockState
from .output import in_our_playbook, our_roles, warn

COLLECTION = "meshwork.swarm."
COMMON_TIMEOUT = "swarm_wait_timeout"
SHARED_ROLES = ("engine", "maintenance", "move_volume", "upgrade")
"""A role that includes one of these passes its own timeout to it."""
REPAIRING_ROLES = (f"{COLLECTION}mend", f"{COLLECTION}readdress")
"""These must work on a swarm that cannot be locked. `recover` and `restore` ask for no lock."""
FORKED_CONNECTIONS = ("ssh", "local")
"""These start a program for each command. Two processes cannot share the open socket of another kind of connection."""


def this_run(action: Any, variables: Mapping[str, Any] | None) -> dict[str, dict[str, Any]]:
    """Return the option `_run`, with which a module takes its locks, and record its host for their release."""
    variables = variables or {}
    if "inventory_hostname" in variables and not action._task.check_mode:
        lock_marker(action._task.delegate_to or variables["inventory_hostname"]).touch()
        keep_lock_here(action, variables)
    run = describe_run(variables)
    _since, state = LockState().read()
    if state:
        run["lock"] = state
    # the result of a job in the background does not pass the action plugin
    run["defers_faults"] = not action._task.async_val
    if "wait_timeout" in action._task.args:
        run["timeout_name"] = timeout_name(variables)
    return {"_run": run}


def timeout_name(variables: Mapping[str, Any], role: str = "") -> str:
    """Return what the user sets to change the option wait_timeout of a task; "" if its role has no such variable."""
    ours = [role] if role else our_roles(variables)
    if not ours:
        return "wait_timeout"
    role = ours[-1] if ours[0] in SHARED_ROLES else ours[0]
    name = f"{role}_wait_timeout"
    if name not in variables:
        return ""
    # the default of each role is a template with the common variable
    follows_common = COMMON_TIMEOUT in variables and COMMON_TIMEOUT in str(variables[name])
    return COMMON_TIMEOUT if follows_common else name


def begin_operation(action: Any, variables: Mapping[str, Any]) -> None:
    """Lock the swarm through the manager of this task, until the playbook releases its locks. Raises SwarmError.

    The single roles have no such last task, so there each module locks the swarm for itself.
    """
    is_ours = in_our_playbook(variables)
    if not is_ours or action._task.check_mode or action._connection.transport not in FORKED_CONNECTIONS or LockState().path.exists():
        return
    host = action._task.delegate_to or variables["inventory_hostname"]
    run = describe_run(variables)
    if "deploy" in run:
        # a deploy with steps has taken the lock with its plan
        result = {"lock": HELD if lock_marker(host).exists() else ""}
    else:
        repairs = any(role in REPAIRING_ROLES for role in variables.get("ansible_parent_role_names", ()))
        result = action._execute_module(MODULE, {"step": "take", "required": not repairs, "_run": run}, task_vars=variables)
    if result.get("failed"):
        raise SwarmError(str(result.get("msg")))
    if result.get("problem"):
        warn(f"{host}: {result['problem']} This playbook repairs the swarm, so it continues. Start no other run until it has ended.")
    if result.get("lock") == HELD:
        LockState().begin(result.get("since", ""))
        _start_keeper(action, variables, host)


def keep_lock_here(action: Any, variables: Mapping[str, Any]) -> None:
    """Renew the lock of an operation also through the manager of this task. The first one can restart or leave."""
    host = action._task.delegate_to
    if not host or not LockState().path.exists() or action._connection.transport not in FORKED_CONNECTIONS:
        return
    if keeper_marker(host).exists() or host not in variables["hostvars"] or "deploy" in describe_run(variables):
        return
    membership = (variables["hostvars"][host].get(LIVE_MANAGER_INFO.name) or {}).get("membership") or {}
    if membership.get("role") == "manager" or host == variables.get("live_manager_host"):
        _start_keeper(action, variables, host)


def _start_keeper(action: Any, variables: Mapping[str, Any], host: str) -> None:
    try:
        keeper_marker(host).touch(exist_ok=False)
    except FileExistsError:
        return
    lock_marker(host).touch()
    since, _state = LockState().read()
    Keeper(action, variables, {**describe_run(variables), "since": since}, lock_marker(host)).start()


def forget_locks(host: str) -> None:
    """End the keepers, and leave nothing on a host for the last task of the playbook to release."""
    lock_marker(host).unlink(missing_ok=True)
    LockState().end()
    keeper_marker(host).unlink(missing_ok=True)


def keeper_marker(host: str) -> Path:
    """Return the file that exists while this run renews the lock of the swarm through a host."""
    return Path(constants.DEFAULT_LOCAL_TMP, f"meshwork-kept-{quote(host, safe='')}")


def lock_marker(host: str) -> Path:
    """Return the file that exists while this run can have a lock on a host. Tasks share no memory."""
    return Path(constants.DEFAULT_LOCAL_TMP, f"meshwork-locked-{quote(host, safe='')}")


def describe_run(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the run of Ansible and its user, and for a deploy what it claims."""
    try:
        user = getpass.getuser()
    except KeyError, OSError:
        user = str(os.getuid())
    controller = os.uname().nodename
    playbook = "module_name" not in context.CLIARGS
    command = "ansible"
    if playbook:
        files = [os.path.basename(path) for path in context.CLIARGS.get("args") or ()]
        command = " ".join(["ansible-playbook", *files])
    # each run of Ansible has its own temporary folder
    run = f"{controller}/{os.path.basename(constants.DEFAULT_LOCAL_TMP)}"
    described = {"id": run, "user": f"{user}@{controller}", "command": command, "playbook": playbook}
    selection = variables.get(STACKS_SELECTION.name)
    # the result of an earlier play does not count
    if selection and "__stacks_kind" in variables:
        ticket = {**selection["ticket"], "controller": _process_table(), "controller_process": os.getppid()}
        ticket["claims"] = [*ticket["claims"], *variables[STACKS_HOSTS.name].get("claims", ())]
        described.update(command=selection["subject"], deploy=ticket)
        if selection.get("action") == "rollback":
            described["is_rollback"] = True
    return described


def _process_table() -> str:
    """Identify where our process IDs are valid, "" if unknown. Containers can share a hostname."""
    try:
        return f"{Path(BOOT_ID).read_text(encoding='ascii').strip()} {os.readlink('/proc/self/ns/pid')}"
    except OSError:
        return ""


def end_with_ansible() -> None:
    """End this worker process when Ansible ends. This closes the connection, so that the module ends, too.

    Ansible ends its workers on SIGINT and SIGTERM. After SIGKILL, or SIGHUP from a closed terminal, they would continue.
    """
    ansible = multiprocessing.parent_process()
    if ansible is None:
        return

    def watch() -> None:
        while os.getppid() == ansible.pid:
            ansible.join(1)
        os.kill(os.getpid(), signal.SIGTERM)

    threading.Thread(target=watch, daemon=True).start()
