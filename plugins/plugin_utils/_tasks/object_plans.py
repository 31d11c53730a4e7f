# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads and plans on one manager for the playbook site, as a deploy does."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._plan.objects_alone import ALONE, inventory_needs_hosts, plan_needs_hosts, swarm_needs_hosts
from .._results.objects import STACKS_SELECTION
from .._runtime.role_calls import playbooks_of_user
from .planning import plan_alone, read_host
from .task import current_run


def plan_objects(action: Any, variables: Json) -> Json:
    """Return the `report` and the `plan` of the host of the task, and what was `compared`. Empty if the run must read all hosts."""
    # a later play of the user can need the reports of all hosts
    if any(playbooks_of_user()):
        return {}
    # the plan of all hosts reports an error
    with suppress(SwarmError):
        return _plan_objects(action, {**variables, STACKS_SELECTION.name: {}})
    return {}


def _plan_objects(action: Any, variables: Json) -> Json:
    inventory = current_run(action, variables, planning=True)
    if inventory_needs_hosts(inventory):
        return {}

    # the volumes of one host would be a part of the truth
    variables["ansible_skip_tags"] = [*inventory.skipped_tags, "volumes"]
    report = read_host(action, variables)
    if not report.get("membership", {}).get("live_manager"):
        return {}
    variables.update(live_manager_info=report, live_manager_host=inventory.host)
    if swarm_needs_hosts(current_run(action, variables)):
        return {}

    planned = plan_alone(action, variables)
    plan = planned.get("plan")
    if not plan or plan.get("failed") or plan_needs_hosts(inventory, plan):
        return {}
    notes = [*plan["notes"], *inventory.site.warnings]
    return {"report": report, "compared": planned["compared"], "plan": {**plan, "notes": notes, ALONE: True}}
