# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  exec_service:
    description: The name of the service, with the prefix of its stack.
    type: str
    required: true
  exec_command:
    description: The program and its arguments, as a text or as a list. Without it, the playbook prints the command that opens a shell.
    type: raw
  exec_node:
    description: Use a task on this host.
    type: str
  exec_user:
    description: Run the command as this user, and not as the user of the service.
    type: str
  exec_timeout:
    description: How many seconds the playbook waits for the command.
    type: int
    default: 300
