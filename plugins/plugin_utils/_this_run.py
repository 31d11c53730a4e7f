# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The run of Ansible that a task belongs to. Modules name it in their locks, and end with it."""

from __future__ import annotations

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

from ..module_utils._core.apply_lock import BOOT_ID


def this_run(action: Any, variables: Mapping[str, Any] | None) -> dict[str, dict[str, Any]]:
    """Return the option `_run`, with which a module takes its locks, and note its host for their release."""
    variables = variables or {}
    if "inventory_hostname" in variables and not action._task.check_mode:
        lock_marker(action._task.delegate_to or variables["inventory_hostname"]).touch()
    return {"_run": describe_run(variables)}


def lock_marker(host: str) -> Path:
    """Return the file that exists while this run can have a lock on a host. Tasks share no memory."""
    return Path(constants.DEFAULT_LOCAL_TMP, f"meshwork-locked-{quote(host, safe='')}")


def describe_run(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the run of Ansible and its user, and for a deploy what it claims."""
    try:
        user = getpass.getuser()
    except (KeyError, OSError):
        user = str(os.getuid())
    controller = os.uname().nodename
    playbook = "module_name" not in context.CLIARGS
    playbooks = [os.path.basename(path) for path in context.CLIARGS.get("args") or ()] if playbook else []
    # each run of Ansible has its own temporary folder
    run = f"{controller}/{os.path.basename(constants.DEFAULT_LOCAL_TMP)}"
    command = " ".join(["ansible-playbook", *playbooks]) if playbook else "ansible"
    described = {"id": run, "user": f"{user}@{controller}", "command": command, "playbook": playbook}
    selection = variables.get("__stacks_selection")
    # the result of an earlier play does not count
    if selection and "__stacks_kind" in variables:
        ticket = {**selection["ticket"], "controller": _process_table(), "controller_process": os.getppid()}
        ticket["claims"] = [*ticket["claims"], *variables["__stacks_hosts"].get("claims", ())]
        described.update(command=selection["subject"], deploy=ticket)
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
