# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml also has the variables whose defaults follow from the inventory.
services_exclusive: "{{ swarm_exclusive | default(false) }}"
services_manager: "{{ __live_manager_hosts.hosts.manager | default(inventory_hostname, true) }}"
services_allow_interruption: "{{ swarm_allow_interruption | default(false) }}"
services_supersede_updates: false
services_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
