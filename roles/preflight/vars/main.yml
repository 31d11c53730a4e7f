# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
__preflight_peers: >-
  {{
    ansible_play_hosts | map('extract', hostvars)
    | meshwork.swarm.preflight_peers(groups[cluster_managers_group | default('swarm_managers')] | default([]))
  }}
__preflight_networks: >-
  {{
    [{'name': 'ingress'} | combine(swarm_ingress | default({}, true))] + swarm_networks | default([], true)
    + swarm_stacks | default([], true) | meshwork.swarm.stack_networks
  }}
__preflight_encrypted: "{{ __preflight_networks | selectattr('encrypted', 'defined') | selectattr('encrypted') | list | length > 0 }}"
# The Python of the inventory can be missing until the role engine has created its virtual environment.
__preflight_python: >-
  {{
    live_manager_python | default(hostvars[inventory_hostname].ansible_python_interpreter)
    | default(ansible_facts.discovered_interpreter_python) | default('/usr/bin/python3')
  }}
# The port of the running swarm, which cannot change. 0 without a live manager.
__preflight_swarms_port: "{{ hostvars[live_manager_host].live_manager_info.membership.data_path_port if live_manager_host | default('') else 0 }}"
