# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml also has the variables whose defaults follow from the inventory.
nodes_merge_labels: true
nodes_zone_label: zone
nodes_manager: ""
nodes_accept_data_loss: []
nodes_wait_timeout: "{{ swarm_wait_timeout | default(120) }}"
