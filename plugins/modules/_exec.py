#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_exec`. Its code is in module_utils/_services/commands/apply.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _exec
short_description: "Internal: Find the tasks of a host, or run a command in one"
description:
  - For the playbook C(exec). The module needs no Python library.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    support: full
    description: Runs no command.
  diff_mode:
    support: none
    description: What a command changes is not known.
options:
  docker_host:
    description: The socket of the Engine.
    type: str
    default: unix:///var/run/docker.sock
  timeout:
    description: How many seconds the module waits for the Engine or for the command.
    type: int
    default: 60
  container:
    description: The container for the command. Without it, the module lists the tasks.
    type: str
  user:
    description: The user in the container.
    type: str
    default: ""
  packed_command:
    description: The words of the command, as JSON in base64.
    type: str
"""

EXAMPLES = r"""
- name: Find the tasks
  meshwork.swarm._exec:
  register: result
"""

RETURN = r"""
tasks:
  description: The running tasks of this host.
  returned: without O(container)
  type: list
  elements: dict
exit_code:
  description: The exit code of the command.
  returned: with O(container)
  type: int
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._services.commands.apply import find_or_run, options


def main() -> None:
    """Run the module."""
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), find_or_run)


if __name__ == "__main__":
    main()
