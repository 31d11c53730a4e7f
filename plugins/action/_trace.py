# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows the path of a packet through the evidence of all hosts. Runs on the controller only."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.formats import versioned
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.model import Path as TracedPath
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.probe import plan_probe, with_counters
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.report import render, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.diagnosis import TRACE_AFTER, TRACE_ANSWERS, TRACE_BEFORE, TraceProbe
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.result import Result
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.evidence import all_evidence
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable


class ActionModule(ActionBase):
    """Reads the results of the module `evidence` from the variables of the hosts."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("from", "to", "probe", "path", "fail"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return all paths. Fails if the packet does not arrive on one of them, unless `fail` is false."""
        super().run(tmp, task_vars)
        variables, options = task_vars or {}, self._task.args
        try:
            paths = trace(all_evidence(variables), str(options.get("from") or "client"), str(options["to"]))
        except SwarmError as error:
            return {"failed": True, "msg": str(error)}
        if options.get("probe") == "plan":
            return {"probe": plan_probe(paths)}
        answers: list[dict[str, Any]] = []
        if options.get("probe") == "results":
            for result in _results(variables, TRACE_ANSWERS).values():
                answers += result.get("answers") or ()
            paths = with_counters(paths, _counters(variables, TRACE_BEFORE), _counters(variables, TRACE_AFTER))
        return self._show(paths, answers)

    def _show(self, paths: Sequence[TracedPath], answers: Sequence[dict[str, Any]]) -> dict[str, Any]:
        options = self._task.args
        for line, color in render(paths, answers, details=Display().verbosity > 0, probed=options.get("probe") == "results"):
            Display().display(line, color=color or None)
        shown = [path.shown() for path in paths]
        if options.get("path"):
            report = versioned("report", {"paths": shown, "answers": answers})
            Path(options["path"]).write_text(json.dumps(report, indent=2) + "\n", encoding="utf-8")
        arrives = all(path.arrives for path in paths) and not any(answer["errors"] for answer in answers)
        if not arrives and options.get("fail", True):
            # Ansible would print the paths again
            return {"failed": True, "msg": summary(paths, answers)}
        return {"arrives": arrives, "paths": shown, "answers": answers}


def _results(variables: dict[str, Any], result: Result[TraceProbe]) -> dict[str, TraceProbe]:
    """Return what a task registered on each host."""
    return {host: result.of(variables["hostvars"].raw_get(host)) for host in variables["ansible_play_hosts"]}


def _counters(variables: dict[str, Any], result: Result[TraceProbe]) -> dict[str, Any]:
    return {host: found.get("counters") or {} for host, found in _results(variables, result).items()}
