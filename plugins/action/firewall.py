# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module, and then confirms the change over a new SSH connection.

A separate task would be too late: it starts after the slowest host, and the first host could have restored its previous rules by then.
"""

import uuid
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import CONFIRM, CONFIRM_COMMAND
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible, this_run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase

MODULE = "meshwork.swarm.firewall"
NEW_CONNECTION = "-o ControlMaster=no -o ControlPath=none"
"""Arguments for ssh to open a connection of its own. ssh uses the first value of each option."""
OWN_PROCESS = {"mitogen_task_isolation": "fork"}
"""The time for the confirmation begins when the process of the module ends. Otherwise, Mitogen keeps it for the whole run."""


class ActionModule(ActionBase):
    """Runs the module, and runs it again over a new connection if the change needs a confirmation."""

    _supports_async = True

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module. It has failed if the confirmation failed. Raises the errors of the connection."""
        super().run(tmp, task_vars)
        end_with_ansible()
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        options = {**self._task.args, **this_run(self, task_vars)}
        variables = task_vars if self._is_openssh() else {**(task_vars or {}), **OWN_PROCESS}
        try:
            result: dict[str, Any] = self._execute_module(MODULE, options, task_vars=variables, wrap_async=in_background)
        except AnsibleError as error:
            if not options.get("_only_limits"):
                raise
            # After an error of ssh or sudo on another node, the deploy decides whether it can continue.
            return {"failed": True, "msg": str(error)}
        if in_background:
            return result
        if self._needs_confirmation(result):
            with self._new_connection():
                result = merge(result, self._confirm(task_vars))
        self._remove_tmp_path(self._connection._shell.tmpdir)
        return result

    def _needs_confirmation(self, result: Mapping[str, Any]) -> bool:
        # A rollback would not restore the rules of Docker, and would delay their repair.
        is_applied = not result.get("failed") or bool(result.get("lost_docker_rules"))
        return bool(result.get("confirmation_pending")) and not self._task.check_mode and is_applied

    def _confirm(self, task_vars: dict[str, Any] | None) -> dict[str, Any]:
        """Cancel the rollback. If that fails, the module reports the reason."""
        if self._low_level_execute_command(CONFIRM_COMMAND)["rc"] == 0:
            return {"steps": [CONFIRM.shown()]}
        confirmation: dict[str, Any] = self._execute_module(
            MODULE, {"state": "confirmed", **this_run(self, task_vars)}, task_vars=task_vars, wrap_async=False
        )
        return confirmation

    def _is_openssh(self) -> bool:
        """Return whether each command starts ssh. Mitogen has the same options and transport, but stays connected, as libssh does."""
        return any(plugin.__module__.rpartition(".")[2] == "ssh" for plugin in type(self._connection).__mro__)

    @contextmanager
    def _new_connection(self) -> Iterator[None]:
        """Use a new connection inside the block. An established one can still work although the rules block new ones."""
        try:
            arguments = self._connection.get_option("ssh_args") or ""
        except KeyError:
            self._connection.reset()
            yield
            return
        # Mitogen keeps a connection for each set of arguments, and its reset closes none for root with become. ssh ignores a second path.
        own = NEW_CONNECTION if self._is_openssh() else f"{NEW_CONNECTION} -o ControlPath={uuid.uuid4().hex}"
        self._connection.set_option("ssh_args", f"{own} {arguments}".strip())
        try:
            if not self._is_openssh():
                self._connection.reset()
            yield
        finally:
            self._connection.set_option("ssh_args", arguments)


def merge(result: Mapping[str, Any], confirmation: Mapping[str, Any]) -> dict[str, Any]:
    """Return the result of the change, with the steps or the error of the confirmation."""
    if not confirmation.get("failed"):
        steps = [*result.get("steps", ()), *confirmation.get("steps", ())]
        return {**result, "steps": steps, "confirmation_pending": False}
    return {**result, "failed": True, "msg": confirmation.get("msg", "The change of the firewall could not be confirmed.")}
