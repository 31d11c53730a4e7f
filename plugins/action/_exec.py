# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The two steps of the playbook exec on a host: find its tasks, and run the command in the chosen one."""

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.module_utils._services.commands.apply import OUTPUT_LIMIT, pack
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.exec import (
    SSH_OPTIONS,
    command_words,
    printable,
    shell_line,
    timeout,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.operations import EXEC_CHOICE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import extra_variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable, show_result
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal


class ActionModule(ActionBase):
    """Without the option `container`, it only reads."""

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the tasks of the host, or the result of the command."""
        super().run(tmp, task_vars)
        step = self._run_command if "container" in self._task.args else self._find_tasks
        try:
            return step(task_vars or {})
        except SwarmError as error:
            return refusal(self, [str(error)])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)

    def _find_tasks(self, variables: Json) -> Json:
        """Return the tasks of this host. A host that cannot be read does not fail the run, since another one can have a task."""
        try:
            result = self._execute_module(task_vars=variables)
        except AnsibleError as error:
            return {"error": error.message}
        if result.get("failed"):
            return {"error": (result.get("module_stderr") or result["msg"]).strip()}
        return {**result, "become": self._connection.become is not None}

    def _run_command(self, variables: Json) -> Json:
        own = current_run(self, variables).own
        task, user = own.result(EXEC_CHOICE)["task"], own.text("exec_user")
        place = f"{task['service']} on {task['host']}"
        if "exec_command" not in variables:
            ssh = {name: self.get_connection_option(name) for name in SSH_OPTIONS}
            show_result([f"This line opens a shell in {place}."], following=[shell_line(task, user, ssh)])
            return {"changed": False}

        typed = extra_variables()
        # Braces on the command line are the user's own, as in an array of PostgreSQL.
        command = typed["exec_command"] if "exec_command" in typed else own.template(variables["exec_command"])
        words = command_words(command)
        seconds = timeout(own)
        if self._task.check_mode:
            show_result([f"Nothing was run. Without --check, the command runs in {place}."])
            return {"changed": False}

        options = {**self._task.args, "user": user, "timeout": seconds, "packed_command": pack(words)}
        result: Json = self._execute_module(module_args=options, task_vars=variables)
        if result.get("failed"):
            return result
        Display().display(printable(result["output"]), screen_only=True)
        omitted = [f"{result['omitted']} bytes of output after the first {OUTPUT_LIMIT // 1024} KiB."] if result["omitted"] else []
        if result["timed_out"]:
            failure = f"Timed out after {seconds} s (exec_timeout). Docker does not stop the command, so it can still run in {place}."
        elif result["exit_code"]:
            failure = f"The command has failed in {place}, with exit code {result['exit_code']}."
        else:
            show_result([f"The command has run in {place}."], omitted)
            return {"changed": True}
        left_out = [f"Left out: {line}" for line in omitted]
        return {**refusal(self, [failure, *left_out]), "changed": True}
