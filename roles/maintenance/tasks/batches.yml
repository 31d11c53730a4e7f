# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The roles reboot and upgrade. `__maintenance_role` is the name of the role, and `__maintenance_work` has its options for the module _upgrade.
- name: Take the nodes out of service in batches, and stop at the first failure
  any_errors_fatal: true
  block:
    - name: Wait for hosts that an interrupted run has rebooted
      ansible.builtin.wait_for_connection:
        timeout: 90
      check_mode: false
      # the next task reports why the host does not answer
      failed_when: false

    - name: Find a live manager
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: [nodes, services, overlays]
        live_manager_needs: [swarm, manager]

    - name: Find out what each host needs
      meshwork.swarm._upgrade:
        scope: "{{ __maintenance_work.scope }}"
        reboot: "{{ __maintenance_work.reboot }}"
        engine_version: "{{ engine_version | default(omit, true) }}"
        engine_packages: "{{ engine_packages | default(omit, true) }}"
        package_timeout: "{{ __maintenance_work.package_timeout | default(omit) }}"
        plan_only: true
      register: maintenance_work

    - name: Plan the batches
      meshwork.swarm._decide:
        what: "{{ __maintenance_role }}"
      register: maintenance_plan
      run_once: true

    - name: Show the plan
      ansible.builtin.import_tasks: show.yml
      vars:
        __maintenance_plan: "{{ maintenance_plan }}"

    - name: Process one batch
      ansible.builtin.include_tasks: batch.yml
      loop: "{{ maintenance_plan.steps }}"
      loop_control:
        loop_var: __maintenance_batch
        label: "{{ __maintenance_batch.hosts }}"

    - name: Spread the tasks evenly again
      ansible.builtin.include_role:
        name: meshwork.swarm.rebalance
        tasks_from: spread
      when: maintenance_plan.rebalance and not ansible_check_mode

    - name: Test the nodes, now that they have tasks
      ansible.builtin.include_tasks: in_service.yml
      when: maintenance_plan.steps | length > 0 and inventory_hostname in maintenance_plan.members

    - name: Delete the record of the reboot
      ansible.builtin.file:
        path: "{{ maintenance_plan.record }}"
        state: absent
      when: not ansible_check_mode
