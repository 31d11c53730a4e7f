# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  stack:
    description: The names of the stacks to deploy, separated by commas.
    type: list
    elements: str
    required: true
  file:
    description: The Compose files to deploy, separated by commas. They replace C(files) of the entry. The stack then needs no entry in C(swarm_stacks).
    type: str
  stack_options:
    description: Options that override the entry in this run. In C(env), only the variables that you name change.
    type: dict
  deploy_queue_timeout:
    description: How many seconds the playbooks C(stack) and C(service) wait for earlier deploys of the same objects.
    type: int
    default: 1800
    version_added: 1.4.0
