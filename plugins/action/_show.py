# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prints a plan or a result, or fails with a message. Runs on the controller only."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import leave_out, readable, show_result
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.by_name import LAST_LINES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.outcomes import outcome_of
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal


class ActionModule(ActionBase):
    """Unlike ansible.builtin.debug, it prints plain lines, also with `display_ok_hosts = false`.

    Unlike ansible.builtin.fail, it prints an error once, and without the source of the task.
    """

    _requires_connection = False
    _VALID_ARGS = frozenset(("msg", "error", "result", "omitted", "next", "outcome"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the lines, and return them for callbacks."""
        super().run(tmp, task_vars)
        options = self._task.args
        if "error" in options:
            error = options["error"]
            return refusal(self, [error] if isinstance(error, str) else error)
        if "outcome" in options:
            outcome = outcome_of(LAST_LINES[options["outcome"]], current_run(self, task_vars or {}))
            options = {"result": outcome.done, "omitted": outcome.omitted, "next": outcome.following}
        lines = _lines(options.get("msg"))
        done = _lines(options.get("result"))
        omitted = _lines(options.get("omitted"))
        following = _lines(options.get("next"))
        if lines:
            Display().display("\n".join(lines))
        if done:
            show_result(done, omitted, following)
        else:
            leave_out(omitted)
        return {"changed": False, "msg": [*lines, *done, *omitted, *following], "_ansible_verbose_override": True}


def _lines(value: Any) -> list[str]:
    if isinstance(value, str):
        return value.splitlines()
    return [str(line) for line in value or ()]
