# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Replace docker_gwbridge on one node
  vars:
    maintenance_host: "{{ host_member.host }}"
    maintenance_node_id: "{{ host_member.node_id }}"
    maintenance_manager: "{{ host_member.manager }}"
    maintenance_reason: the new docker_gwbridge
    maintenance_availability: "{{ host_member.availability }}"
    maintenance_services: "{{ host_replacements.services }}"
    maintenance_wait_timeout: "{{ host_wait_timeout }}"
  block:
    - name: Drain the node
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
      when: host_member.differs

    - name: Recreate docker_gwbridge and restart Docker
      meshwork.swarm.gwbridge:
        _phase: drained_gwbridge
      register: host_member_result
      # Docker disconnects a container from the bridge some seconds after its task has ended. After the restart, a manager can be locked: the
      # module fails then, and succeeds the next time, since the bridge is complete.
      until: host_member_result is succeeded
      retries: 10
      delay: 3
      run_once: true
      delegate_to: "{{ host_member.host }}"
      when: host_member.differs
  always:
    - name: Return the node to service
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: finish
