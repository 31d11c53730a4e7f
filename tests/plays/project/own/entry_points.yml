# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- {import_role: {name: meshwork.swarm.images, tasks_from: references}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.containers}}
- {import_role: {name: meshwork.swarm.networks}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.services}}
- {import_role: {name: meshwork.swarm.prune}, tags: [all_at_once]}
- {import_role: {name: meshwork.swarm.maintenance, tasks_from: forget}, vars: {maintenance_host: node1}}
