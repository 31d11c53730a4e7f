# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the module `cluster_info` returns beyond the report that a deploy needs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ..._base.system.host import Host
from ..._hosts.daemon.read_updates import read_updates
from .read_info import INTERFACES, read_info


def read_for_task(module: Any) -> Mapping[str, Any]:
    """Return the results for a task. In check mode, an earlier task can only have planned the swarm, whose tokens are then empty."""
    info = read_info(module.params)
    if INTERFACES in module.params["gather"] and module.params["docker_host"].startswith("unix:"):
        info = {**info, "_host_updates": asdict(read_updates(Host()))}
    if not module.check_mode or info["membership"]["state"] != "inactive":
        return info
    planned = {"join_tokens": {"manager": "", "worker": ""}, "unlock_key": ""}
    return {**info, **{part: empty for part, empty in planned.items() if part in module.params["gather"]}}
