# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Back up the swarm state
  block:
    - name: Create the archive on the host
      meshwork.swarm.backup:
        path: "{{ backup_host_path }}"
        allow_interruption: "{{ backup_allow_interruption }}"
        wait_timeout: "{{ backup_wait_timeout }}"
      register: backup_result

    - name: Fetch the archive
      ansible.builtin.include_tasks: fetch.yml
  always:
    - name: Delete the archive on the host
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ backup_host_path }}", "{{ backup_host_path }}.part"]

    # the module starts Docker itself, unless it was killed
    - name: Start Docker
      ansible.builtin.systemd_service:
        name: docker.service
        state: started

- name: Wait for the routing mesh of this manager
  meshwork.swarm.cluster_info:
  register: backup_mesh
  until: backup_mesh.host.routing_mesh is not sameas false or backup_mesh.attempts >= 20
  retries: 20
  delay: 3

- name: Check that Docker has started with the routing mesh
  meshwork.swarm._show:
    error: >-
      {{ inventory_hostname }}: the backup is complete, but published ports do not answer on this manager, because Docker has started without its
      ingress sandbox. Run the playbook site with --tags cluster, which restores the routing mesh.
  when: backup_mesh.host.routing_mesh is sameas false
