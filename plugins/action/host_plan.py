# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans all phases of the playbook `site` for one host, in one run of the module `host_plan`."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._interpreter import execute_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results import without_log
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.host_plans import explained, requested_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.review import compared_kinds
from ansible_collections.meshwork.swarm.plugins.plugin_utils._task import current_run

CRASHED = "The module host_plan has ended with an internal error. Please report this, with the versions of the collection and of Docker."
"""Without a log, Ansible hides the error of a module, which could quote a secret."""


class ActionModule(ActionBase):
    """Takes the options from the table of phases, and runs the module."""

    _supports_check_mode = True
    _supports_async = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The plans of this host, and on the manager those of the swarm."""
        super().run(tmp, task_vars)
        run = current_run(self, task_vars or {}, planning=True)
        requested = requested_plans(run)
        with without_log(self):
            options = {"plans": requested.entries, "_unlisted": compared_kinds(run)}
            result = execute_module(self, "meshwork.swarm.host_plan", options, task_vars or {}) if requested.entries else {"plans": {}}
        self._remove_tmp_path(self._connection._shell.tmpdir)
        if result.get("failed"):
            return {"failed": True, "msg": result.get("msg") or CRASHED}
        plans = explained(run, requested, result["plans"])
        # the module site_plan shows the plan
        messages = {"mistakes": requested.problems, "notes": requested.warnings}
        return {"plans": plans, **messages, "_unlisted": result.get("_unlisted", []), "_ansible_verbose_override": True}
