# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter repair_results."""

from __future__ import annotations

DOCUMENTATION = r"""
name: repair_results
short_description: "Internal: Find out which repairs helped"
version_added: 1.0.0
author: The meshwork.swarm contributors (@meshwork)
description:
  - Compares the findings and the tests before and after repairs. A repair helped if its finding is gone, and if no test fails that passed
    before.
positional: after, repairs
options:
  _input:
    description: C(findings) of M(meshwork.swarm._diagnosis) and C(results) of M(meshwork.swarm._probe) on all hosts, before the repairs.
    type: dict
    required: true
  after:
    description: The same after the repairs, and the C(failures) of M(meshwork.swarm._repair) on all hosts.
    type: dict
    required: true
  repairs:
    description: The repairs of each host, from the filter P(meshwork.swarm.repair_plan#filter).
    type: dict
    required: true
"""

RETURN = r"""
_value:
  description:
    - C(undo) has the option O(meshwork.swarm.repair#module:repairs) that reverts repairs that did not help, by host.
    - C(restarts) has the hosts on which a restart of Docker can help now, with the reason.
    - C(summary) has one line of text for each repair.
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import check_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing("diagnosis, probe and repair_plan")
def repair_results(
    before: Mapping[str, Any], after: Mapping[str, Any], repairs: Mapping[str, Sequence[Mapping[str, Any]]]
) -> dict[str, Any]:
    """Return what helped, and what is left to do."""
    return check_repairs(before, after, repairs)


FilterModule = filter_module(repair_results)
