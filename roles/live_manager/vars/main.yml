# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ansible then skips each task with run_once for all hosts. After --start-at-task, there is no result.
__live_manager_first_host_skips: "{{ __live_manager_hosts | default({}) is skipped }}"
