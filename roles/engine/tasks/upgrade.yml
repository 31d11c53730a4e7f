# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Upgrade the packages of the Engine
  when: hostvars[engine_node.host].engine_config['_install'].upgrade | default([]) | length > 0
  block:
    - name: Upgrade the Engine
      ansible.builtin.import_tasks: packages.yml
      vars:
        __engine_target: "{{ engine_node.host }}"
        __engine_list: upgrade
      run_once: true
      delegate_to: "{{ engine_node.host }}"
  rescue:
    - name: Return the node to service, since its Engine still runs
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: finish

    - name: Report why the packages were not upgraded
      ansible.builtin.fail:
        msg: "{{ engine_node.host }}: the Engine was not upgraded. {{ ansible_failed_result.msg | default('') }}"
      run_once: true

- name: Restart the Engine
  meshwork.swarm.daemon_config:
    restart: true
    swarm: "{{ engine_swarm }}"
    wait_timeout: "{{ engine_wait_timeout }}"
  register: engine_restarted
  # the next task reports the reason: ansible-core 2.22 would show the condition instead
  failed_when: false
  run_once: true
  delegate_to: "{{ engine_node.host }}"

# After a rollback, the Engine runs with its previous settings. The node returns to service first, and the run fails after that.
- name: Report why the Engine was not restarted
  ansible.builtin.fail:
    msg: "{{ engine_node.host }}: {{ engine_restarted.msg }}"
  run_once: true
  when:
    - engine_restarted.msg is defined
    - not engine_restarted.rolled_back | default(false)
