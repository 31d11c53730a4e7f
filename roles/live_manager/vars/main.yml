# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Older versions treat text from a host as a template, and run its expressions on the controller. Ansible itself only warns about them.
__live_manager_old_ansible: >-
  meshwork.swarm needs ansible-core 2.19 or newer, but this is {{ ansible_version.full }}. With older versions, a host could run commands on the
  controller. Nothing was changed.
__live_manager_phase: "{{ 'read' if ansible_version.full is version('2.19', '>=') else undef(hint=__live_manager_old_ansible) }}"
