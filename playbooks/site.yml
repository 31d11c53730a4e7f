# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Reads all hosts, shows one plan, and then runs the phases that have steps. plugins/plugin_utils/_site/plan/phases.py has their order.
# The plan follows --tags and --skip-tags, so the tasks here always run.
- name: Configure the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='site') }}"
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Read the swarm membership of all hosts
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
        tasks_from: before_install
      vars:
        live_manager_needs: [swarm, members]

    - name: Read what else the plan needs
      ansible.builtin.include_role: &phase
        name: "meshwork.swarm.{{ site_phase.role }}"
        tasks_from: "{{ site_phase.tasks }}"
        rolespec_validate: false
      loop: "{{ __live_manager_hosts.before_plan }}"
      loop_control: &each
        loop_var: site_phase
        label: "{{ site_phase.tasks }}"

    - name: Plan the changes of each host
      meshwork.swarm.host_plan:
      register: site_host_plan

    - name: Show the plan
      meshwork.swarm.site_plan:
        path: "{{ site_plan_path | default(omit) }}"
      register: site_plan
      run_once: true
      delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"

    # After end_play, Ansible exits with 0 even if a host has failed. --list-tags shows the tags of this task
    - name: End the run if there is nothing to do
      ansible.builtin.meta: end_play
      when: site_plan._includes | length == 0 and ansible_play_hosts | length == ansible_play_hosts_all | length
      tags: [attachments, cluster, containers, engine, firewall, floating, host, images, ingress, networks, nodes, preflight, services, stacks,
             volume_backups, volumes]

    - name: Make the changes
      block:
        - name: Apply the plan
          ansible.builtin.include_role: *phase
          loop: "{{ site_plan._includes }}"
          loop_control: *each
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        playbook: site
      run_once: true
      when: site_plan._includes | length > 0
