# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the Engine
  meshwork.swarm.daemon_config:
    settings: "{{ engine_daemon }}"
    swarm: "{{ engine_swarm }}"
    wait_timeout: "{{ engine_wait_timeout }}"
    _role:
      source: "{{ engine_source }}"
      packages: "{{ engine_packages }}"
      version: "{{ engine_version }}"
      repository_url: "{{ engine_repository_url }}"
      python: "{{ engine_python }}"
      python_packages: "{{ engine_python_packages }}"
      python_requirements: "{{ engine_python_requirements }}"
      venv: "{{ engine_venv }}"
      restart: "{{ engine_restart }}"
      registry_cas: "{{ engine_registry_cas }}"
      installed: "{{ __engine_installed | default(false) }}"
      up_to_date: "{{ __engine_up_to_date | default(false) }}"
  register: engine_config
