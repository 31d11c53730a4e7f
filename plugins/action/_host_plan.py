# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans all phases of the playbook `site` for one host, in one module run."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.planning import plan_host


class ActionModule(ActionBase):
    """Takes the options from the table of phases, and runs the module."""

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the plans of this host, and on the manager those of the swarm."""
        super().run(tmp, task_vars)
        result = plan_host(self, task_vars or {})
        self._remove_tmp_path(self._connection._shell.tmpdir)
        # the module site_plan shows the plan
        return result if result.get("failed") else {**result, "_ansible_verbose_override": True}
