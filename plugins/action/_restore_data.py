# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `_restore_data`."""

from __future__ import annotations

from typing import Any

from ansible_collections.meshwork.swarm.plugins.action import _switch_data


class ActionModule(_switch_data.ActionModule):
    """A lost node that does not answer is what a restore expects."""

    def without_answer(self, message: str) -> dict[str, Any]:
        if self._task.args.get("step") == "check_lost_node":
            return {"changed": False, "msg": message}
        return super().without_answer(message)
