# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# In site, the module run of several phases can end before the firewall of a host.
- name: Install packages, start firewalld, or restore the rules of Docker
  ansible.builtin.include_tasks:
    file: finish.yml
    apply:
      tags: [always]
  when: firewall_result.left | default({}) | length > 0
