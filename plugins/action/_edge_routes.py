# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the routes of the edge hosts with the swarm. Runs on the controller only."""

from collections.abc import Callable
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.answers import judge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.hosts import EdgeHosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.limits import blocked_edges
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import hosts_in_limit
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import censored_message
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import FOLLOWING, readable, remember, take, warn_once
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.role_gate import read_gate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal


class ActionModule(ActionBase):
    """Runs one `step`."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("step",))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the step."""
        super().run(tmp, task_vars)
        run = current_run(self, task_vars or {})
        hosts = EdgeHosts(run, hosts_in_limit(self._task), prepares="__edge_prepares" in run.own.raw)
        step = self._task.args["step"]
        problems, warnings = blocked_edges(run) if step == "limits" else ([], [])
        if step == "plan":
            problems = hosts.problems()
        if problems:
            return refusal(self, problems)
        warn_once(warnings)
        steps: dict[str, Callable[[], dict[str, Any]]] = {
            "limits": dict,
            "idle": lambda: {"hosts": hosts.idle_endpoints()},
            "plan": lambda: {"hosts": {} if read_gate(run).refusal else hosts.updates()},
            "report": lambda: _report(hosts),
            "judge": lambda: judge(hosts),
        }
        return {**steps[step](), "changed": False, "_ansible_verbose_override": True}


def _report(hosts: EdgeHosts) -> dict[str, Any]:
    report = hosts.report()
    for line in report.lines:
        Display().display(censored_message(line))
    warn_once(report.warnings)
    # only the last report of a run counts
    take(FOLLOWING)
    remember(FOLLOWING, map(censored_message, report.following))
    return {"serving": hosts.serving(), "faults": report.faults}
