# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The environment also has the packages of the system's Python, such as cryptography. pip changes nothing outside of it (PEP 668).
- name: Install the libraries in a virtual environment
  ansible.builtin.pip:
    name: "{{ [engine_python_requirements, __engine_install.more_requirements] | flatten }}"
    virtualenv: "{{ engine_venv }}"
    virtualenv_command: "{{ engine_config.python }} -m venv"
    virtualenv_site_packages: true
    extra_args: "{{ engine_pip_arguments | default(omit, true) }}"
    umask: "0022"

- name: Use the Python of the virtual environment for the rest of the run
  ansible.builtin.set_fact:
    ansible_python_interpreter: "{{ engine_venv }}/bin/python"
  when: engine_python == 'venv'
