# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks all hosts before a swarm is created or gets new hosts, and shows one table. Runs on the controller only."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import preflight_summary, render_preflight
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role.tasks import check_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Reads the results of `preflight_host` from the variables of the hosts."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("peers", "networks", "encrypted", "default_addr_pool", "data_path_port", "ignore"))

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the results of all checks. Fails if one has an error that is not ignored."""
        super().run(tmp, task_vars)
        try:
            variables = task_vars or {}
            results = check_hosts(self._task.args, {host: variables["hostvars"].raw_get(host) for host in variables["ansible_play_hosts"]})
        except SwarmError as error:
            return {"failed": True, "msg": str(error)}
        for line, color in render_preflight(results):
            Display().display(line, color=color or None)
        errors = [result.name for result in results if result.state == "error"]
        if errors:
            return {"failed": True, "msg": preflight_summary(results)}
        return {"warned": [result.name for result in results if result.state == "warning"]}
