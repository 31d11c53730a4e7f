# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  upgrade_node:
    description: The hosts to upgrade, separated by commas. By default all. Set it with C(-e); the playbook does not read it from the inventory.
    type: list
    elements: str
