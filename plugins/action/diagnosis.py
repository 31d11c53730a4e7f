# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the evidence of all hosts, and shows the findings. Runs on the controller only."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._core.formats import versioned
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import diagnose
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils.evidence import all_evidence


class ActionModule(ActionBase):
    """Reads the results of the module `evidence` from the variables of the hosts."""

    _supports_check_mode = True
    _supports_async = False
    _requires_connection = False
    _VALID_ARGS = frozenset(("confirm", "last", "path", "fail"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The findings. Fails if there are any, unless `fail` is false."""
        super().run(tmp, task_vars)
        evidence = all_evidence(task_vars or {})
        findings = diagnose(evidence)
        earlier = self._task.args.get("confirm")
        known = {(each["id"], each["host"], each["subject"]) for each in earlier or ()}
        confirmed = tuple(finding for finding in findings if finding.key in known)
        if findings and not confirmed and (earlier is None or not self._task.args.get("last", True)):
            return {"findings": [finding.shown() for finding in findings], "confirmed": False}
        findings = confirmed
        for line, color in render(findings, evidence, details=Display().verbosity > 0):
            Display().display(line, color=color or None)
        shown = [finding.shown() for finding in findings]
        if self._task.args.get("path"):
            stored = [versioned("report", each) for each in shown]
            Path(self._task.args["path"]).write_text(json.dumps(stored, indent=2) + "\n", encoding="utf-8")
        if findings and self._task.args.get("fail", True):
            # Ansible would print the findings again
            return {"failed": True, "msg": summary(findings, evidence)}
        return {"findings": shown, "confirmed": True}
