# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What the module daemon_config found missing on this host.
__engine_install: "{{ engine_config['_install'] }}"
# dnf cannot simulate the change of a locked package.
__engine_checks_upgrade: "{{ __engine_install.upgrade | length > 0 and (__engine_install.manager == 'apt' or not __engine_install.held) }}"
# The module hides the password in a URL.
__engine_repository: "{{ engine_repository_url | default(__engine_install.repository, true) }}"
# Ansible then skips each task with run_once for all hosts. After --start-at-task, there is no result.
__engine_first_host_skips: "{{ __live_manager_hosts | default({}) is skipped }}"
