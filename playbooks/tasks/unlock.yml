# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The last task of each playbook that changes something, also after a failure.
- name: Release the locks
  ansible.builtin.import_tasks: ../../roles/site/tasks/unlock.yml
