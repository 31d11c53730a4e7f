# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the inventory. Runs on the controller only."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import censored_message
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable, show_result, warn
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.check import validate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.report import counted


class ActionModule(ActionBase):
    """Prints the result of the validation."""

    _requires_connection = False

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print all messages. Fails if the inventory has a problem."""
        super().run(tmp, task_vars)
        run = current_run(self, task_vars or {})
        report = validate(run.site, run.caller, self._templar)
        for message in report.not_checked:
            Display().display(f"Not checked: {censored_message(message)}", color="cyan")
        for message in report.warnings:
            warn(message)
        for message in report.problems:
            Display().display(censored_message(message), color="red")
        if report.problems:
            return refusal(self, [f"The inventory has {counted(len(report.problems), 'problem')}. {report.summary}"])
        show_result([f"The inventory is valid. {report.summary}"])
        return {"changed": False}
