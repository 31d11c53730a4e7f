# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the host
  tags: [host]
  block:
    - name: Check the play and the variables
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
        tasks_from: once

    - name: Configure the kernel
      ansible.builtin.import_tasks: kernel.yml

    - name: Create or update docker_gwbridge
      ansible.builtin.import_tasks: gwbridge.yml
