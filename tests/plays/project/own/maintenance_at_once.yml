# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# All hosts run these tasks, and each names other nodes. Only the packages are installed on each host.
- {import_role: {name: meshwork.swarm.live_manager}}
- {import_role: {name: meshwork.swarm.maintenance, tasks_from: packages}}
- {import_role: {name: meshwork.swarm.maintenance}}
- {import_role: {name: meshwork.swarm.maintenance, tasks_from: finish}}
- {import_role: {name: meshwork.swarm.maintenance}}
- {import_role: {name: meshwork.swarm.maintenance, tasks_from: forget}}
