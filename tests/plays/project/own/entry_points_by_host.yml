# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- meshwork.swarm.networks: {scope: local, networks: [{name: legacy, driver: bridge, subnet: 172.30.9.0/24}]}
- {import_role: {name: meshwork.swarm.images, tasks_from: references}}
- {import_role: {name: meshwork.swarm.networks}}
- {import_role: {name: meshwork.swarm.containers}}
- {import_role: {name: meshwork.swarm.services}}
- {import_role: {name: meshwork.swarm.stacks}}
- import_role: {name: meshwork.swarm.networks}
  vars: {networks_list: [{name: back, state: absent}], networks_local: "{{ retired_networks }}"}
- {import_role: {name: meshwork.swarm.prune}}
