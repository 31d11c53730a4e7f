# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  rotate_secrets:
    description: What to replace.
    type: list
    elements: str
    choices: [worker_token, manager_token, unlock_key, ca]
    required: true
