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
from typing import Any

from ansible import constants, context


def this_run() -> dict[str, dict[str, Any]]:
    """The option `_run` of a module: the run of Ansible and its user."""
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
    return {"_run": {"id": run, "user": f"{user}@{controller}", "command": command, "playbook": playbook}}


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
