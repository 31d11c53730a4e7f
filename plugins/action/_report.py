# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes results to a file. Runs on the controller only."""

import time
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.junit import verify_junit
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.page import render_page
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.sources import read_sources
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.diagnosis import VERIFY_REPORT
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.files import write_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal


class ActionModule(ActionBase):
    """Reads the results from the variables of the hosts."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("what", "path"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Write the file, also in check mode."""
        super().run(tmp, task_vars)
        run, path = current_run(self, task_vars or {}), self._task.args["path"]
        try:
            if self._task.args["what"] == "verify":
                untested = [host for host in run.targeted if host not in run.active]
                write_file(path, verify_junit(run.result(VERIFY_REPORT), untested), "the results")
                return {"changed": False}
            page, summary = render_page(read_sources(run, time.time()))
            write_file(path, page, "the report")
        except SwarmError as error:
            return refusal(self, [str(error)])
        Display().display(f"{summary}. The report is in {path}.")
        return {"changed": False, "summary": summary}
