# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A process on the controller that renews the lock of the swarm through one manager, for as long as the run lasts.

Ansible ends the process of each task, and a task on a worker can take hours. A process on the manager would not notice that the
run is killed. So a task forks the keeper, which uses the connection settings of this task.
"""

import os
import shutil
import signal
import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError

from ...module_utils._base.core.apply_lock import process_has_ended
from ...module_utils._base.core.lock_holder import HELD, LOST, RENEWAL_SECONDS
from ...module_utils._base.core.waiting import look_until
from .ansible_internals import discard_output

MODULE = "meshwork.swarm._lock"
RELEASED = "released"
CALL_SECONDS = 2 * RENEWAL_SECONDS
"""After so long, the connection of a call is dead, as after a power cut of the manager."""
RETRY_SECONDS = 2.0
DEPLOY_IDLE_SECONDS = 20.0
"""A deploy keeps its place for longer than this on its own, so a short one needs no renewal."""


class LockState:
    """Whether the run keeps the lock of the swarm. Tasks share no memory, so each new state is a line in a file."""

    def __init__(self) -> None:
        self.path = Path(constants.DEFAULT_LOCAL_TMP, "meshwork-lock")

    def begin(self, since: str) -> None:
        """Note that the run has the lock, and since when."""
        self.path.write_text(f"{since}\n{HELD}\n", encoding="ascii")

    def read(self) -> tuple[str, str]:
        """Return since when the run has the lock, and HELD or LOST. Both are empty if it keeps none."""
        try:
            since, *states = self.path.read_text(encoding="ascii").splitlines()
        except FileNotFoundError:
            return "", ""
        return since, LOST if LOST in states else HELD

    def end(self) -> None:
        """End the keepers. They have the file open."""
        with suppress(FileNotFoundError), open(os.open(self.path, os.O_WRONLY | os.O_APPEND), "w", encoding="ascii") as file:
            file.write(f"{RELEASED}\n")
        self.path.unlink(missing_ok=True)


class Keeper:
    """Renews the lock of the `run` on the host of a task. Each module that can take the lock there touches the file `activity`."""

    def __init__(self, action: Any, variables: Mapping[str, Any], run: Mapping[str, Any], activity: Path) -> None:
        self._action = action
        self._variables = variables
        self._run = run
        self._activity = activity
        self._ansible = os.getppid()
        self._state = os.open(LockState().path, os.O_RDWR | os.O_APPEND)

    def start(self) -> None:
        """Fork the process."""
        if os.fork():
            os.close(self._state)
            return
        try:
            self._detach()
            self._keep()
        finally:
            # all callers belong to the task
            os._exit(0)

    def _detach(self) -> None:
        os.setsid()
        # `_call` sends this signal to its process group, to end ssh
        signal.signal(signal.SIGHUP, lambda _number, _frame: None)
        # Ansible's handlers would end the process group of the task
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        discard_output()

    def _keep(self) -> None:
        while "deploy" in self._run and not self._is_idle() and not self._is_over():
            look_until(self._is_over, bool, RETRY_SECONDS)
        while not self._is_over():
            earliest = time.monotonic() + RETRY_SECONDS
            if self._call("renew") == LOST:
                os.write(self._state, f"{LOST}\n".encode())
            look_until(self._is_over, bool, earliest - time.monotonic())
        if _has_ended(self._ansible):
            # the queue has its own rule for a canceled deploy
            if self._is_held() and "deploy" not in self._run:
                self._call("abandon")
            # the run of a module creates this folder again
            shutil.rmtree(constants.DEFAULT_LOCAL_TMP, ignore_errors=True)

    def _is_idle(self) -> bool:
        try:
            return time.time() - self._activity.stat().st_mtime >= DEPLOY_IDLE_SECONDS
        except FileNotFoundError:
            return False

    def _is_held(self) -> bool:
        return os.pread(self._state, 4096, 0).decode().endswith(f"{HELD}\n")

    def _is_over(self) -> bool:
        return not self._is_held() or _has_ended(self._ansible)

    def _call(self, step: str) -> str:
        """Run the module, and return the state of the lock; "" if the manager does not answer."""
        returned = threading.Event()

        def watch() -> None:
            look_until(lambda: returned.is_set() or (step == "renew" and self._is_over()), bool, CALL_SECONDS)
            # the connection can try again
            while not returned.is_set():
                os.killpg(0, signal.SIGHUP)
                returned.wait(RETRY_SECONDS)

        threading.Thread(target=watch, daemon=True).start()
        shell = self._action._connection._shell
        shell.tmpdir = None
        try:
            result = self._action._execute_module(MODULE, {"step": step, "_run": self._run}, task_vars=self._variables)
        except AnsibleError, OSError:
            return ""
        finally:
            returned.set()
            with suppress(AnsibleError, OSError):
                self._action._remove_tmp_path(shell.tmpdir)
        return str(result.get("lock", ""))


def _has_ended(process: int) -> bool:
    """Whether a process has ended. In a container without an init process, it can stay a zombie."""
    with suppress(OSError):
        return Path(f"/proc/{process}/stat").read_bytes().rpartition(b") ")[2].startswith(b"Z")
    return process_has_ended(process)
