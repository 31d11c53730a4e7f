# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_job_timers`. Its code is in module_utils/_operations/job_timers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _job_timers
short_description: "Internal: Manage the timers that start jobs with a schedule"
description:
  - Internal, for the playbooks that deploy services and stacks.
  - A manager gets a timer for each job with a schedule that the swarm has after the run.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
options:
  is_manager:
    description: Whether the host is a manager after the run. Another host has no timers.
    type: bool
    default: true
  schedules:
    description: The schedule of each job that the run deploys, by the name of its service.
    type: dict
    default: {}
  unscheduled:
    description: The services that the run removes, or deploys without a schedule.
    type: list
    elements: str
    default: []
  unchanged:
    description: The services whose labels the run leaves as they are.
    type: list
    elements: str
    default: []
  pruned:
    description: The stacks whose other services the run removes.
    type: list
    elements: str
    default: []
  exclusive:
    description: Whether the run removes the other services that this collection created.
    type: bool
    default: false
  exclusive_team:
    description: Limits O(exclusive) to the services of this team.
    type: str
  only_listed:
    description: Change only the timers of O(schedules) and O(unscheduled).
    type: bool
    default: false
  notifications:
    description: The URLs that jobs with a schedule call when they end.
    type: list
    elements: dict
    suboptions:
      name:
        description: The name of the service. In a stack, it begins with the name of the stack and C(_).
        type: str
        required: true
      healthchecks_url:
        description: The URL of a check of Healthchecks. A run that fails adds C(/fail) to it.
        type: str
      ntfy_url:
        description: The URL of a topic of ntfy, which gets a message if a run fails.
        type: str
"""

EXAMPLES = r"""
- name: Start a job each night
  meshwork.swarm._job_timers:
    schedules:
      shop_cleanup: "03:00"
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.apply import TimersWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), TimersWork)


if __name__ == "__main__":
    main()
