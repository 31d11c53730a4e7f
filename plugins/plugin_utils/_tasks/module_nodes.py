# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's task with the module nodes can name a host of the inventory in place of its hostname."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.node_names import OPTION
from ...module_utils._base.core.table import Json
from .._site.model.node_names import identities
from .task import current_run


def inventory_option(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return the option with which the module recognizes such a name. Only a removal needs it: other entries fail without a node."""
    entries = action._task.args.get("nodes")
    if not isinstance(entries, list):
        return {}
    removed = [entry.get("id") or entry.get("name") for entry in entries if isinstance(entry, Mapping) and entry.get("state") == "absent"]
    hosts = [str(name) for name in removed if name in variables["groups"]["all"]]
    if not hosts:
        return {}
    run = current_run(action, variables)
    return {OPTION: identities(replace(run, targeted=[*run.targeted, *hosts]))}
