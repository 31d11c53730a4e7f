# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the play and the variables
  meshwork.swarm._decide:
    what: compare_for_role
  register: __live_manager_hosts  # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Choose the Python for the installation
  ansible.builtin.include_tasks: prepare.yml
  when: __engine_first_host_skips or engine_python == 'venv'

# If nothing is missing, this is the only module that runs. It needs neither facts nor the package manager.
- name: Configure the Engine, or find out what is missing
  meshwork.swarm.daemon_config:
    _phase: configure_engine
  register: engine_config

- name: Check whether a host needs packages or a restart
  meshwork.swarm._decide:
    what: find_engine_work
  # Plays of users read this name. If there is work, restart.yml replaces the result.
  register: engine_waiting
  run_once: true

- name: Install, upgrade or restart Docker
  ansible.builtin.include_tasks: finish.yml
  when: engine_waiting.any | default(true)

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
