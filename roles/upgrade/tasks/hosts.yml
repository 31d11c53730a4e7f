# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The roles reboot and upgrade. `__upgrade_plan` names the decision that plans, and `__upgrade_work` has its options for the module _upgrade.
- name: Upgrade or reboot the hosts, and stop at the first failure
  any_errors_fatal: true
  block:
    - name: Wait for hosts that an interrupted run rebooted
      ansible.builtin.wait_for_connection:
        timeout: 90
      check_mode: false
      # the next task reports why the host does not answer
      failed_when: false

    - name: Find a live manager
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: [nodes, overlays]
        live_manager_needs: [swarm, manager]

    - name: Find out what each host needs
      meshwork.swarm._upgrade:
        scope: "{{ __upgrade_work.scope }}"
        reboot: "{{ __upgrade_work.reboot }}"
        engine_version: "{{ engine_version | default(omit, true) }}"
        engine_packages: "{{ engine_packages | default(omit, true) }}"
        engine_hold: "{{ engine_hold | default(omit, true) }}"
        package_timeout: "{{ __upgrade_work.package_timeout | default(omit) }}"
        plan_only: true
      # Python reads the result by this name
      register: maintenance_work  # noqa: var-naming[no-role-prefix]

    - name: Process the hosts in turn
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: operation
      vars:
        __maintenance_operation: "{{ __upgrade_plan }}"

    - name: Delete the record of the reboot
      ansible.builtin.file:
        path: "{{ maintenance_plan.record }}"
        state: absent
      when: not ansible_check_mode
