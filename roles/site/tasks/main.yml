# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Reads all hosts, shows one plan, and then runs the phases that have steps. plugins/plugin_utils/_plan/phases.py has their order.
# The plan follows --tags and --skip-tags, so the tasks here always run.
- name: Configure the swarm
  tags: [always]
  # the run continues without an unreachable host, but only if Ansible takes it out of the play
  ignore_unreachable: false
  block:
    - name: Read the hosts, and plan their changes
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan_{{ 'objects' if ansible_run_tags is subset(['networks', 'services', 'stacks'])
                                   else 'hosts' }}.yml"

    - name: Show the plan
      meshwork.swarm._site_plan:
        path: "{{ site_plan_path | default(omit) }}"
      register: site_plan
      run_once: true
      delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"

    # After end_play, Ansible exits with 0 even if a host has failed. --list-tags shows the tags of this task
    - name: End the run if there is nothing to do
      ansible.builtin.meta: end_play
      when: __site_is_whole_play is defined and site_plan._includes | length == 0 and site_plan._unplanned | length == 0
      tags: [attachments, cluster, containers, engine, firewall, floating, host, images, ingress, networks, nodes, preflight, services, stacks,
             volume_backups, volumes]

    - name: Make the changes
      vars:
        # below a `rescue`, a host that has failed is still in ansible_play_hosts
        __site_is_rescued: "{{ site_plan._call | default('') not in ['', __site_completed | default('')] }}"
        __site_are_all_rescued: >-
          {{ __site_is_rescued
             and site_plan._call not in ansible_play_hosts | map('extract', hostvars) | map(attribute='__site_completed', default='') }}
      block:
        - name: Apply the plan
          ansible.builtin.include_role:
            name: "meshwork.swarm.{{ site_phase.role }}"
            tasks_from: "{{ site_phase.tasks }}"
            rolespec_validate: false
          loop: "{{ site_plan._files | default([]) }}"
          loop_control:
            loop_var: site_phase
            label: "{{ site_phase.tasks }}"
      always:
        # A container that has lost its ports must not outlast the failure of a service.
        - name: Judge the containers after a failure
          ansible.builtin.include_role:
            name: meshwork.swarm.containers
            tasks_from: ports
            rolespec_validate: false
            apply:
              # this host has failed already, and another failure would skip the release of the locks
              ignore_errors: true
              tags: [always]
          vars:
            site_phase: {role: containers, tasks: ports}
          when: (inventory_hostname not in ansible_play_hosts or __site_is_rescued) and 'containers' in site_plan.roles

        - name: Release the locks
          ansible.builtin.import_tasks: "{{ role_path }}/tasks/unlock.yml"
        - name: Show what a failed run has applied
          ansible.builtin.import_tasks: "{{ role_path }}/tasks/failure.yml"

    - name: Show the result
      meshwork.swarm._show:
        outcome: site_outcome
      run_once: true
      when: site_plan._includes | length > 0
