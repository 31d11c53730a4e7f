# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter repair_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: repair_plan
short_description: "Internal: Select the findings of a diagnosis that can be repaired"
version_added: 1.0.0
author: The meshwork.swarm contributors (@meshwork)
description:
  - Returns the repairs of each host. The role C(meshwork.swarm.mend) uses them.
options:
  _input:
    description: The findings of M(meshwork.swarm._diagnosis).
    type: list
    elements: dict
    required: true
"""

RETURN = r"""
_value:
  description:
    - C(repairs) has the option O(meshwork.swarm.repair#module:repairs) for each host, by its name.
    - C(restarts) has the hosts on which only a restart of Docker helps, with the reason.
    - C(summary) has one line of text for each finding, and C(remaining) one with its fix.
    - C(removed) has the IDs of the containers that the repairs remove.
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import plan_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing("diagnosis")
def repair_plan(findings: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the repairs of all hosts."""
    return plan_repairs(findings)


FilterModule = filter_module(repair_plan)
