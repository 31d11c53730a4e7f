# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs on one host at a time.
- name: Restart Docker without losing the majority of the managers
  vars:
    maintenance_host: "{{ inventory_hostname }}"
    maintenance_node_id: "{{ live_manager_info.membership.node_id }}"
    maintenance_manager: "{{ firewall_restart.manager }}"
    maintenance_reason: "{{ firewall_restart.reason }}"
    maintenance_drain: "{{ firewall_restart.drain }}"
    maintenance_availability: "{{ firewall_restart.availability }}"
    maintenance_services: "{{ firewall_services.stable }}"
  # if Docker does not start on this host, it must not restart on the next one
  any_errors_fatal: true
  block:
    - name: Read the availability that an interrupted run has saved
      meshwork.swarm.daemon_config:
        swarm: false
      check_mode: true
      register: firewall_engine

    - name: Plan the restart
      meshwork.swarm._decide:
        what: firewall_restart
      register: firewall_restart

    - name: Read the services that run all their tasks
      meshwork.swarm.cluster_info:
        _phase: stable_services
      register: firewall_services
      delegate_to: "{{ maintenance_manager }}"
      when: firewall_restart.in_swarm

    - name: Show the plan
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: show
      vars:
        __maintenance_plan: "{{ firewall_restart }}"
      when: firewall_restart.in_swarm

    - name: Prepare the node for the restart
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
      when: firewall_restart.in_swarm

    - name: Start firewalld with the rules of the swarm
      ansible.builtin.include_tasks: rules.yml
      vars:
        firewall_starting: true
      when: firewall_result.left.start | default(false)

    - name: Reset the start limit of Docker, since systemd refuses a fourth start within a minute
      ansible.builtin.command: systemctl reset-failed docker.service
      changed_when: true

    - name: Restart Docker, which creates its rules again
      ansible.builtin.systemd_service:
        name: docker
        state: restarted

    - name: Return the node to service
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: finish
      when: firewall_restart.in_swarm
