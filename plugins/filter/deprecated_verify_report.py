# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wiring of the filter verify_report."""

from __future__ import annotations

DOCUMENTATION = r"""
name: verify_report
short_description: "Internal: Combine the results of the module probe from all hosts"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.verify.
author:
  - The meshwork.swarm contributors (@meshwork)
description:
  - Creates a report from the results of M(meshwork.swarm._probe) on each host, and from the return value of M(meshwork.swarm.cluster_info).
positional: untested, facts
options:
  _input:
    description: The return values of M(meshwork.swarm._probe), one for each host.
    type: list
    elements: dict
    required: true
  untested:
    description: The inventory hosts on which the module did not run. The report lists each as a failure.
    type: list
    elements: str
    required: true
  facts:
    description: The return value of M(meshwork.swarm.cluster_info) on a manager.
    type: dict
    required: true
"""

RETURN = r"""
_value:
  description:
    - C(nodes), C(networks), C(services) and C(tests) are tables. Each row is a flat dictionary.
    - C(summary) has the lines of C(tests) as text with aligned columns.
    - C(failed) has one line for each failure, with its cause and fix. C(skipped) has one line for each test that was not possible.
    - C(results) has the single results of all hosts.
    - C(untested_nodes) has the nodes on which the module did not run, each with C(node), C(os) and C(reason).
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.report import report


@plumbing("cluster_info and probe")
def verify_report(probed: Sequence[Mapping[str, Any]], untested: Sequence[str], facts: Mapping[str, Any]) -> dict[str, Any]:
    """Return the report of all hosts."""
    if isinstance(probed, (str, Mapping)) or not isinstance(probed, Sequence):
        raise AnsibleFilterError(f"verify_report: the input is a {type(probed).__name__}. Use a list of the return values of probe.")
    return report(probed, untested, facts)


FilterModule = filter_module(verify_report)
