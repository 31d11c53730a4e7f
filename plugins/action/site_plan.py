# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows the plans of all hosts as one table. Runs on the controller only."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.review import Verdict, judge, read_review, reviewed_plan, write_plan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.site_plans import RESULT
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.table import render, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils.task import planning_run, refusal


class ActionModule(ActionBase):
    """Combines the results of `host_plan`."""

    _supports_check_mode = True
    _supports_async = False
    _requires_connection = False
    _VALID_ARGS = frozenset(("path",))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The plan. Fails if it has problems, if it is not the approved one, and on request if it has changes."""
        super().run(tmp, task_vars)
        run = planning_run(self, task_vars or {})
        plan = reviewed_plan(run)
        # Ansible shows the summary of a failure
        for line, color in render(plan, details=Display().verbosity > 0)[: -1 if plan.problems else None]:
            Display().display(line, color=color or None)
        found = [each for host in run.active for each in run.site[host].result(RESULT)["plans"].values()] if self._task.diff else []
        diffs = [diff for each in found for diff in each["diff"]]
        try:
            review = read_review(run, self._task.args.get("path") or "")
            verdict = Verdict(summary(plan)) if plan.problems else judge(review, plan)
            write_plan(review, plan, diffs, verdict.status)
        except SwarmError as error:
            return refusal(self, [f"{error} Nothing was changed."])
        if verdict.refusal:
            return refusal(self, [verdict.refusal])
        if verdict.warning:
            Display().warning(verdict.warning)
        if verdict.note:
            Display().display(verdict.note, color="green")
        return {
            "changed": bool(plan.changes) and self._task.check_mode,
            "roles": plan.roles,
            "_includes": [] if self._task.check_mode else plan.includes,
            "diff": diffs,
        }
