# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record that this host has completed the plan
  ansible.builtin.set_fact:
    __site_completed: "{{ site_plan._call }}"
