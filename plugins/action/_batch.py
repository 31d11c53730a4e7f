# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies neighboring phases of `site` in one module run. plugin_utils/_plan/batches.py has their parts."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.batches import BATCHES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.batch import apply_batch


class ActionModule(ActionBase):
    """Runs the batch with the name `what`."""

    _VALID_ARGS = frozenset(("what",))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the steps of all parts, or the first failure. Each part registers its result as its own task would."""
        super().run(tmp, task_vars)
        end_with_ansible()
        try:
            return apply_batch(self, task_vars or {}, BATCHES[self._task.args["what"]])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
